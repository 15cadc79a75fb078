---------------------------- MODULE Transactions ----------------------------
(* Numbers that belong to transactions, and the gaps that they leave. Requests are retried,       *)
(* delayed and reordered: each may be committed to the log at any time and any number of times.   *)
(* Expiry is lazy: a later command may notice it, or none may.                                    *)
EXTENDS Naturals, FiniteSets

CONSTANTS
  Ids,           \* transactions, and documents by their refs
  ValuesMax,     \* the line's last value
  TimeMax,       \* replicated time is 0 .. TimeMax
  Fault          \* which rule is broken; "none" is the protocol

VARIABLES
  mark,          \* the first value that was never reserved
  time,          \* replicated time
  state,         \* id -> its state in the cluster
  number,        \* id -> its value; 0 as long as it has none
  end,           \* id -> when it expires
  gaps,          \* values that belong to no document and have a recorded reason
  told           \* for the invariants: id -> the values returned to its callers as final

vars == <<mark, time, state, number, end, gaps, told>>
Times == 0 .. TimeMax
Values == 1 .. ValuesMax

Init ==
  /\ mark = 1
  /\ time = 0
  /\ state = [i \in Ids |-> "new"]
  /\ number = [i \in Ids |-> 0]
  /\ end = [i \in Ids |-> 0]
  /\ gaps = {}
  /\ told = [i \in Ids |-> {}]

(* The transactions that get their value at commit.                                               *)
Promised == {i \in Ids : state[i] = "open" /\ number[i] = 0}
Left == ValuesMax + 1 - mark
Free == IF Fault = "promise not counted" THEN Left ELSE Left - Cardinality(Promised)

IsOver(i) ==
  state[i] = "open" /\ IF Fault = "expired by one clock" THEN TRUE ELSE end[i] <= time

(* Opens a transaction; early if its value is needed at once. *)
Reserve(i, early, until) ==
  /\ state[i] = "new"
  /\ Free >= 1
  /\ until > time
  /\ state' = [state EXCEPT ![i] = "open"]
  /\ end' = [end EXCEPT ![i] = until]
  /\ IF early
     THEN /\ number' = [number EXCEPT ![i] = mark]
          /\ gaps' = gaps \cup {mark}
          /\ mark' = mark + 1
     ELSE UNCHANGED <<number, gaps, mark>>
  /\ told' = IF Fault = "number before the commit" /\ ~early
             THEN [told EXCEPT ![i] = @ \cup {mark}]
             ELSE told
  /\ UNCHANGED time

(* Assigns the promised value, or returns the same value again on a retry.                        *)
Commit(i) ==
  \/ /\ state[i] = "open"
     /\ ~IsOver(i)
     /\ number[i] # 0 \/ Left >= 1
     /\ state' = [state EXCEPT ![i] = "committed"]
     /\ IF number[i] = 0
        THEN /\ number' = [number EXCEPT ![i] = mark]
             /\ mark' = mark + 1
             /\ UNCHANGED gaps
        ELSE /\ gaps' = gaps \ {number[i]}
             /\ UNCHANGED <<number, mark>>
     /\ told' = [told EXCEPT ![i] = @ \cup {number'[i]}]
     /\ UNCHANGED <<time, end>>
  \/ /\ state[i] = "committed"
     /\ told' = [told EXCEPT ![i] = @ \cup {number[i]}]
     /\ UNCHANGED <<mark, time, state, number, end, gaps>>

(* Voids a transaction. If its opening is still in flight, it can never be opened.                *)
Void(i) ==
  /\ state[i] = "new" \/ (state[i] = "open" /\ ~IsOver(i))
  /\ state' = [state EXCEPT ![i] = "voided"]
  /\ gaps' = IF Fault = "gap not explained" THEN gaps \ {number[i]} ELSE gaps
  /\ UNCHANGED <<mark, time, number, end, told>>

Expire(i) ==
  /\ IsOver(i)
  /\ state' = [state EXCEPT ![i] = "expired"]
  /\ UNCHANGED <<mark, time, number, end, gaps, told>>

(* A record may be deleted only if no client will retry. In this model, every client does.        *)
Forget(i) ==
  /\ Fault = "forgotten early"
  /\ state[i] = "committed"
  /\ state' = [state EXCEPT ![i] = "new"]
  /\ number' = [number EXCEPT ![i] = 0]
  /\ UNCHANGED <<mark, time, end, gaps, told>>

Pass ==
  /\ time < TimeMax
  /\ time' = time + 1
  /\ UNCHANGED <<mark, state, number, end, gaps, told>>

Next ==
  \/ Pass
  \/ \E i \in Ids :
       \/ \E early \in BOOLEAN, until \in Times : Reserve(i, early, until)
       \/ Commit(i) \/ Void(i) \/ Expire(i) \/ Forget(i)

Spec == Init /\ [][Next]_vars

(* A transaction has one number, however often it is committed, and no two have the same. *)
OneNumber ==
  /\ \A i \in Ids : Cardinality(told[i]) <= 1
  /\ \A i, j \in Ids : i # j => told[i] \cap told[j] = {}

(* A returned number is final: a committed transaction is never voided or expired.                *)
ToldIsCommitted == \A i \in Ids : told[i] # {} => state[i] = "committed"

(* Every value below the mark belongs to a document or to a gap, never to both.                   *)
EveryValueAccountedFor ==
  LET given == {number[i] : i \in {j \in Ids : state[j] = "committed"}}
  IN /\ given \cap gaps = {}
     /\ given \cup gaps = 1 .. mark - 1

(* No commit fails because the line has run out of values.                                        *)
PromisesAreKept == Cardinality(Promised) <= Left

ExpiredInTime == \A i \in Ids : state[i] = "expired" => end[i] <= time
=============================================================================
