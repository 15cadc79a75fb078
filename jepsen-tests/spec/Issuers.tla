------------------------------ MODULE Issuers ------------------------------
(* When a changed rule is in force on an issuer: its lease, its polls, and gaps in the changes    *)
(* that a voter knows. Every log entry here changes the rule, so a generation is also an index.   *)
(* Voters have no state of their own: each poll may reach another one, with any part of history.  *)
EXTENDS Naturals

CONSTANTS
  GenerationMax,
  Lease,         \* in served time; a tick is 30 s
  Confirmable,   \* how much of the lease must be left for a confirmation
  Hold,          \* how long a confirmation lasts, in true time
  Step,          \* the largest step of served time
  LagMax,        \* how far replicated time can be behind
  Fault          \* which rule is broken; "none" is the protocol

VARIABLES
  generation,    \* of the rule in the log
  left,          \* what is left of the lease; 0 when the issuer is no longer listed
  lag,           \* of replicated time behind true time
  stale,         \* whether replicated time has advanced without catching up since it last did
  poll,          \* the issuer's one poll
  held,          \* the generation by which the issuer issues
  index,         \* the index that the issuer acknowledges, and polls from
  hold,          \* what is left of its confirmation; it issues while that is above 0
  inForce        \* the latest generation that was reported to be in force on the issuer

vars == <<generation, left, lag, stale, poll, held, index, hold, inForce>>
Min(a, b) == IF a < b THEN a ELSE b
Less(a, b) == IF a > b THEN a - b ELSE 0

Idle == [phase |-> "idle", hold |-> 0, index |-> 0, rule |-> 0, drops |-> FALSE]

Init ==
  /\ generation = 0 /\ left = Lease /\ lag = 0 /\ stale = FALSE
  /\ poll = Idle /\ held = 0 /\ index = 0 /\ hold = 0 /\ inForce = 0

Tick ==
  /\ lag' = Min(lag + 1, LagMax)
  /\ hold' = Less(hold, 1)
  /\ poll' = [poll EXCEPT !.hold = Less(@, 1)]
  /\ UNCHANGED <<generation, left, stale, held, index, inForce>>

(* A clock report advances replicated time. A slow clock or a delayed report leaves it behind.    *)
(* The model assumes that the next report that advances it then catches up.                       *)
Advance(ticks) ==
  /\ ticks = lag \/ ~stale \/ Fault = "time catches up in many steps"
  /\ lag' = lag - ticks
  /\ stale' = (ticks < lag)
  /\ left' = Less(left, Min(ticks, Step))
  /\ UNCHANGED <<generation, poll, held, index, hold, inForce>>

Renew ==
  /\ left > 0
  /\ left' = Lease
  /\ UNCHANGED <<generation, lag, stale, poll, held, index, hold, inForce>>

Change ==
  /\ generation < GenerationMax
  /\ generation' = generation + 1
  /\ UNCHANGED <<left, lag, stale, poll, held, index, hold, inForce>>

(* The read index is at least the generation at this time. *)
Send ==
  /\ poll.phase = "idle"
  /\ poll' = [Idle EXCEPT !.phase = "sent", !.hold = Hold, !.index = generation]
  /\ UNCHANGED <<generation, left, lag, stale, held, index, hold, inForce>>

(* A voter that has reached the read index, and knows the changes after `complete`, confirms.     *)
Confirm(read, complete) ==
  /\ poll.phase = "sent"
  /\ left >= IF Fault = "one step covered" THEN Confirmable - 1 ELSE Confirmable
  /\ LET gap == index < complete /\ ~(Fault = "gap ignored")
         changed == generation > index /\ generation > complete
     IN poll' = [poll EXCEPT !.phase = "confirmed", !.index = read, !.rule = generation,
                             !.drops = gap \/ changed]
  /\ index' = IF Fault = "acknowledged before applied" THEN read ELSE index
  /\ UNCHANGED <<generation, left, lag, stale, held, hold, inForce>>

Apply ==
  /\ poll.phase = "confirmed"
  /\ held' = IF poll.drops THEN poll.rule ELSE held
  /\ index' = poll.index
  /\ hold' = IF Fault = "hold counted from the response" THEN Hold ELSE poll.hold
  /\ poll' = Idle
  /\ UNCHANGED <<generation, left, lag, stale, inForce>>

(* The request or its response is lost, or the voter refuses. *)
GiveUp ==
  /\ poll' = Idle
  /\ UNCHANGED <<generation, left, lag, stale, held, index, hold, inForce>>

ReportInForce ==
  /\ index >= generation \/ left = 0
  /\ inForce' = generation
  /\ UNCHANGED <<generation, left, lag, stale, poll, held, index, hold>>

Next ==
  \/ Tick \/ Renew \/ Change \/ Send \/ Apply \/ GiveUp \/ ReportInForce
  \/ \E ticks \in 1 .. lag : Advance(ticks)
  \/ \E read \in poll.index .. generation, complete \in 0 .. generation : Confirm(read, complete)

Spec == Init /\ [][Next]_vars

(* The issuer never issues by a rule whose successor was reported to be in force. *)
InForceIsTrue == hold > 0 => held >= inForce

(* It has stopped issuing by the time that it is no longer listed. *)
UnlistedHasStopped == left = 0 => hold = 0
=============================================================================
