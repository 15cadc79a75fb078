------------------------------ MODULE Counters ------------------------------
(* One line of an ordered counter, served through the log and from the leader's memory. Leaders   *)
(* are deposed without noticing, replies are lost, and refs and SETs move the mark.               *)
(*                                                                                                *)
(* A request that only needs the log is one step: to begin later or end earlier only strengthens  *)
(* what Ordered demands. Any request may go to the leader at any time, which covers those that    *)
(* the log has sent there.                                                                        *)
EXTENDS Naturals, FiniteSets, Sequences

CONSTANTS
  Voters,
  Leaders,       \* the voters that can be elected
  TermMax,
  RangeSize,     \* how many values the leader reserves
  Kinds,         \* the requests that take several steps: "take", "read", "set" and "retry"
  Targets,       \* the next values that a SET can ask for
  RequestsMax,   \* of those that take several steps
  ConcurrentMax,
  MovesMax,      \* how many other requests move the mark
  Fault          \* which rule is broken; "none" is the protocol

VARIABLES
  term,          \* voter -> its current term
  leads,         \* the voters that believe that they lead, each in its own term
  leader,        \* the one with the last term
  line,          \* the committed line; see Init
  applied,       \* leader -> what it needs of the line in its applied state
  held,          \* leader -> its range, the term in which that was proposed, and whether the value
                 \* before the next one left by a take
  requests,      \* a sequence of those that take several steps
  moves,
  seen,          \* for the invariants: no response so far allows a value below this
  issued,
  won,           \* the targets of the SETs that succeeded, each with whether it skipped values
  wrong

cluster == <<term, leads, leader>>
history == <<seen, issued, won, wrong>>
vars == <<cluster, line, applied, held, requests, moves, history>>
Max(a, b) == IF a > b THEN a ELSE b
IsMajority(voters) == 2 * Cardinality(voters) > Cardinality(Voters)
Ids == DOMAIN requests
Done == [step |-> "done"]
Applied(l) == [mark |-> l.mark, shows |-> l.shows]

Init ==
  /\ term = [v \in Voters |-> 1]
  /\ leader = CHOOSE n \in Leaders : TRUE
  /\ leads = {leader}
  /\ line = [mark |-> 0,
             shows |-> FALSE,  \* the last range is a leader's, of this term, and ends at the mark
             last |-> 0,       \* the first value of the last range
             nonce |-> 0,      \* the request that reserved it, if that one can be retried
             gap |-> FALSE]    \* the gap of a SET ends at the mark
  /\ applied = [n \in Leaders |-> Applied(line)]
  /\ held = [n \in Leaders |-> [next |-> 0, end |-> 0, term |-> 0, taken |-> FALSE]]
  /\ requests = <<>>
  /\ moves = 0
  /\ seen = 0
  /\ issued = {}
  /\ won = {}
  /\ wrong = {}

(* The new leader's first entry ends the range that the line shows.                               *)
Elect(n, voters) ==
  /\ term[leader] < TermMax /\ n # leader
  /\ n \in voters /\ IsMajority(voters) /\ ~IsMajority(voters \ {n})
  /\ term' = [v \in Voters |-> IF v \in voters THEN term[leader] + 1 ELSE term[v]]
  /\ leads' = (leads \ voters) \cup {n}
  /\ leader' = n
  /\ line' = [line EXCEPT !.shows = FALSE]
  /\ applied' = [applied EXCEPT ![n] = Applied(line')]
  /\ UNCHANGED <<held, requests, moves, history>>

(* Whoever leads by now commits an entry.                                                         *)
Commit(changed) ==
  /\ line' = changed
  /\ applied' = [applied EXCEPT ![leader] = Applied(changed)]

CommitRange(count, shows, nonce) ==
  Commit([mark |-> line.mark + count, shows |-> shows, last |-> line.mark, nonce |-> nonce,
          gap |-> FALSE])

-----------------------------------------------------------------------------
(* Responses. The floor is what was seen when the request began.                                  *)

Unless(holds, violation) == IF holds THEN {} ELSE {violation}

Issue(value, floor) ==
  /\ seen' = Max(seen, value + 1)
  /\ issued' = issued \cup {value}
  /\ wrong' = wrong \cup Unless(value >= floor, "order") \cup Unless(value \notin issued, "duplicate")
  /\ UNCHANGED won

Report(next, floor) ==
  /\ seen' = Max(seen, next)
  /\ wrong' = wrong \cup Unless(next >= floor, "order")
  /\ UNCHANGED <<issued, won>>

Succeed(to, skips, floor) ==
  /\ seen' = Max(seen, to)
  /\ won' = won \cup {<<to, skips>>}
  /\ wrong' = wrong \cup Unless(to >= floor, "order")
                    \cup Unless(<<to, TRUE>> \notin won /\ (skips => <<to, FALSE>> \notin won), "set")
  /\ UNCHANGED issued

Finish(i) == requests' = [requests EXCEPT ![i] = Done]

HasRoom ==
  /\ Len(requests) < RequestsMax
  /\ Cardinality({i \in Ids : requests[i].step # "done"}) < ConcurrentMax

-----------------------------------------------------------------------------
(* Requests through the log.                                                                      *)

(* A direct increment is rejected while the line shows a range. A ref, a fallback or the leader's *)
(* exact reservation ends that range.                                                             *)
Increment(route) ==
  /\ moves < MovesMax /\ moves' = moves + 1
  /\ route = "direct" => ~line.shows
  /\ CommitRange(1, FALSE, 0)
  /\ Issue(line.mark, seen)
  /\ UNCHANGED <<cluster, held, requests>>

LoseReply ==
  /\ "retry" \in Kinds /\ HasRoom /\ ~line.shows
  /\ CommitRange(1, FALSE, Len(requests) + 1)
  /\ requests' = Append(requests, [step |-> "lost", floor |-> seen])
  /\ UNCHANGED <<cluster, held, moves, history>>

(* After another reservation, a retry is like a new request.                                      *)
Retry(i) ==
  /\ requests[i].step = "lost"
  /\ line.nonce = i \/ Fault = "retry gets another range"
  /\ Issue(line.last, requests[i].floor) /\ Finish(i)
  /\ UNCHANGED <<cluster, line, applied, held, moves>>

ReadMark ==
  /\ ~line.shows \/ Fault = "read ignores the range"
  /\ Report(line.mark, seen)
  /\ UNCHANGED <<cluster, line, applied, held, requests, moves>>

SetAboveMark(to) ==
  /\ moves < MovesMax /\ moves' = moves + 1
  /\ to > line.mark
  /\ Commit([line EXCEPT !.mark = to, !.shows = FALSE, !.gap = TRUE])
  /\ Succeed(to, TRUE, seen)
  /\ UNCHANGED <<cluster, held, requests>>

SetToMark(to) ==
  /\ to = line.mark
  /\ ~line.shows \/ Fault = "set ignores the range"
  /\ ~line.gap \/ Fault = "set ignores the gap"
  /\ Succeed(to, FALSE, seen)
  /\ UNCHANGED <<cluster, line, applied, held, requests, moves>>

-----------------------------------------------------------------------------
(* Requests to the leader.                                                                        *)

(* The voters that may once have confirmed the term of n, which a broken variant counts again.    *)
Earlier(n) == {v \in Voters : term[v] >= term[n]}

FirstVotes(n) ==
  CASE Fault = "no confirmation" -> {Voters}
    [] Fault = "confirmed before the request" -> {{n} \cup Earlier(n)}
    [] Fault = "forwarded vote reused" -> {{n, v} : v \in Earlier(n)}
    [] OTHER -> {{n}}

(* A SET notes the line's term before it asks. A term that was noted still earlier only makes     *)
(* RecordSkip fail.                                                                               *)
Begin(n, kind) ==
  /\ n \in leads /\ HasRoom
  /\ \E votes \in FirstVotes(n), to \in IF kind = "set" THEN Targets ELSE {0} :
       /\ kind = "set" => line.shows
       /\ requests' = Append(requests,
            [step |-> "voting", kind |-> kind, at |-> n, term |-> term[n], votes |-> votes,
             floor |-> seen, first |-> 0, to |-> to,
             noted |-> IF kind = "set" THEN term[leader] ELSE 0])
  /\ UNCHANGED <<cluster, line, applied, held, moves, history>>

(* A voter reads its term after the request began, because it forwards it or is asked. With a     *)
(* majority, the leader applies its commit index; see Commit. A deposed one knows nothing new.    *)
Vote(i) ==
  /\ requests[i].step = "voting"
  /\ LET r == requests[i] IN
     /\ term[r.at] = r.term
     /\ \E v \in Voters :
          /\ term[v] <= r.term
          /\ requests' = IF IsMajority(r.votes \cup {v})
                         THEN [requests EXCEPT ![i].step = "queued", ![i].votes = {}]
                         ELSE [requests EXCEPT ![i].votes = @ \cup {v}]
  /\ UNCHANGED <<cluster, line, applied, held, moves, history>>

(* In a later term, the applied mark may be the end of a range that is still in use.              *)
IsFirstInQueue(i) ==
  /\ requests[i].step = "queued"
  /\ term[requests[i].at] = requests[i].term \/ Fault = "read answered in a later term"
  /\ held[requests[i].at].term <= requests[i].term
  /\ \A j \in Ids : requests[j].step = "reserving" =>
       requests[j].at # requests[i].at \/ requests[j].term # requests[i].term

IsUsable(r) ==
  LET range == held[r.at]
      state == applied[r.at]
  IN /\ range.next < range.end
     /\ IF range.term # r.term
        THEN range.end = state.mark /\ Fault = "range used in a later term"
        ELSE IF range.end # state.mark
        THEN Fault = "range used after its mark moved"
        ELSE state.shows \/ Fault = "range used but not shown"

NextValue(r) == IF IsUsable(r) THEN held[r.at].next ELSE applied[r.at].mark

Read(i) ==
  /\ requests[i].kind = "read"
  /\ Report(NextValue(requests[i]), requests[i].floor) /\ Finish(i)
  /\ UNCHANGED <<cluster, line, applied, held, moves>>

Take(i) ==
  LET r == requests[i] IN
  /\ r.kind = "take" /\ IsUsable(r)
  /\ Issue(held[r.at].next, r.floor) /\ Finish(i)
  /\ held' = [held EXCEPT ![r.at].next = @ + 1, ![r.at].taken = TRUE]
  /\ UNCHANGED <<cluster, line, applied, moves>>

(* The broken variant reserves ahead without telling the line.                                    *)
Reserve(i) ==
  /\ requests[i].kind = "take" /\ ~IsUsable(requests[i])
  /\ \E shows \in {TRUE, ~(Fault = "range used but not shown")} : CommitRange(RangeSize, shows, 0)
  /\ requests' = [requests EXCEPT ![i].step = "reserving", ![i].first = line.mark]
  /\ UNCHANGED <<cluster, held, moves, history>>

(* The reply serves the request that it was proposed for. The code declines it if the term has    *)
(* ended, but a deposed leader may not know that, so nothing here depends on it.                  *)
Receive(i) ==
  /\ requests[i].step = "reserving"
  /\ LET r == requests[i] IN
     /\ Issue(r.first, r.floor) /\ Finish(i)
     /\ held' = IF held[r.at].term > r.term THEN held
                ELSE [held EXCEPT ![r.at] = [next |-> r.first + 1, end |-> r.first + RangeSize,
                                             term |-> r.term, taken |-> TRUE]]
  /\ UNCHANGED <<cluster, line, applied, moves>>

Skip(i) ==
  LET r == requests[i] IN
  /\ r.kind = "set" /\ IsUsable(r) /\ held[r.at].next < r.to /\ r.to <= held[r.at].end
  /\ held' = [held EXCEPT ![r.at].next = r.to, ![r.at].taken = FALSE]
  /\ requests' = [requests EXCEPT ![i].step = "skipped"]
  /\ UNCHANGED <<cluster, line, applied, moves, history>>

(* In a later term, an equal SET may have succeeded by SetToMark.                                 *)
RecordSkip(i) ==
  /\ requests[i].step = "skipped"
  /\ LET r == requests[i] IN
     /\ r.noted = term[leader] \/ Fault = "skip recorded in any term"
     /\ Commit([line EXCEPT !.gap = @ \/ r.to = line.mark])
     /\ Succeed(r.to, TRUE, r.floor) /\ Finish(i)
  /\ UNCHANGED <<cluster, held, moves>>

(* The line can't tell yet whether a SET has put the counter here, but the leader can.            *)
SetToNext(i) ==
  LET r == requests[i]
      range == held[r.at]
  IN /\ r.kind = "set" /\ r.to = NextValue(r)
     /\ \/ range.term = r.term /\ range.next = r.to /\ range.taken
        \/ Fault = "set ignores the last take"
     /\ Succeed(r.to, FALSE, r.floor) /\ Finish(i)
     /\ UNCHANGED <<cluster, line, applied, held, moves>>

(* A request that fails takes no more steps.                                                      *)
Next ==
  \/ \E n \in Leaders, voters \in SUBSET Voters : Elect(n, voters)
  \/ \E route \in {"direct", "any"} : Increment(route)
  \/ LoseReply \/ ReadMark
  \/ \E to \in Targets : SetAboveMark(to) \/ SetToMark(to)
  \/ \E n \in Leaders, kind \in Kinds \ {"retry"} : Begin(n, kind)
  \/ \E i \in Ids :
       \/ Retry(i) \/ Vote(i) \/ Receive(i) \/ RecordSkip(i)
       \/ IsFirstInQueue(i) /\ (Read(i) \/ Take(i) \/ Reserve(i) \/ Skip(i) \/ SetToNext(i))

Spec == Init /\ [][Next]_vars

NoDuplicate == "duplicate" \notin wrong

(* A request never gets less than any increment, read or SET before it has shown to be next.      *)
Ordered == "order" \notin wrong

(* If a SET succeeds by skipping values, no equal one succeeds, before or after it. Those that    *)
(* find the counter at their target for another reason can all succeed.                           *)
OneSetWins == "set" \notin wrong
=============================================================================
