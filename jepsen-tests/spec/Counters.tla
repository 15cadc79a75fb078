------------------------------ MODULE Counters ------------------------------
(* One line of an ordered counter, served from the leader's memory. Leaders are deposed without   *)
(* noticing, and refs move the mark through the log.                                              *)
EXTENDS Naturals, FiniteSets

CONSTANTS
  Voters,
  Leaders,       \* the voters that can be elected
  TermMax,
  RequestsMax,
  ConcurrentMax,
  RefsMax,
  Fault          \* which rule is broken; "none" is the protocol

VARIABLES
  term,          \* voter -> its current term
  leads,         \* the voters that believe that they lead, each in its own term
  mark,          \* the committed high-water mark
  applied,       \* leader -> the mark in its applied state
  held,          \* leader -> its range, and the term in which that was proposed
  requests,      \* a sequence of all requests
  refs,
  seen,          \* for the invariants: no response so far allows a value below this
  issued,
  wrong

vars == <<term, leads, mark, applied, held, requests, refs, seen, issued, wrong>>
Max(a, b) == IF a > b THEN a ELSE b
IsMajority(voters) == 2 * Cardinality(voters) > Cardinality(Voters)
LastTerm == CHOOSE t \in 1 .. TermMax : (\E v \in Voters : term[v] = t) /\ \A v \in Voters : term[v] <= t
IsLeader(n) == n \in leads /\ term[n] = LastTerm
Ids == DOMAIN requests
Done == [step |-> "done"]

Init ==
  /\ term = [v \in Voters |-> 1]
  /\ leads = {CHOOSE n \in Leaders : TRUE}
  /\ mark = 0
  /\ applied = [n \in Leaders |-> 0]
  /\ held = [n \in Leaders |-> [next |-> 0, end |-> 0, term |-> 0]]
  /\ requests = <<>>
  /\ refs = 0
  /\ seen = 0
  /\ issued = {}
  /\ wrong = {}

Elect(n, voters) ==
  /\ LastTerm < TermMax /\ ~IsLeader(n)
  /\ n \in voters /\ IsMajority(voters) /\ ~IsMajority(voters \ {n})
  /\ term' = [v \in Voters |-> IF v \in voters THEN LastTerm + 1 ELSE term[v]]
  /\ leads' = (leads \ voters) \cup {n}
  /\ applied' = [applied EXCEPT ![n] = mark]
  /\ UNCHANGED <<mark, held, requests, refs, seen, issued, wrong>>

(* The voters that may once have confirmed the term of n, which a broken variant counts again.    *)
Earlier(n) == {v \in Voters : term[v] >= term[n]}

FirstVotes(n) ==
  CASE Fault = "no confirmation" -> {Voters}
    [] Fault = "confirmed before the request" -> {{n} \cup Earlier(n)}
    [] Fault = "forwarded vote reused" -> {{n, v} : v \in Earlier(n)}
    [] OTHER -> {{n}}

Begin(n, kind) ==
  /\ n \in leads /\ Cardinality(Ids) < RequestsMax
  /\ Cardinality({i \in Ids : requests[i].step # "done"}) < ConcurrentMax
  /\ \E votes \in FirstVotes(n) :
       requests' = [i \in 1 .. Cardinality(Ids) + 1 |->
         IF i \in Ids THEN requests[i]
         ELSE [step |-> "voting", kind |-> kind, at |-> n, term |-> term[n], votes |-> votes,
               floor |-> seen, first |-> 0]]
  /\ UNCHANGED <<term, leads, mark, applied, held, refs, seen, issued, wrong>>

(* A voter reads its term after the request began, because it forwards it or is asked. With a     *)
(* majority, the leader applies its commit index; see Commit. A deposed one knows nothing new.    *)
Vote(i, v) ==
  /\ requests[i].step = "voting"
  /\ LET r == requests[i] IN
     /\ term[v] <= r.term /\ term[r.at] = r.term
     /\ requests' = IF IsMajority(r.votes \cup {v})
                    THEN [requests EXCEPT ![i].step = "queued", ![i].votes = {}]
                    ELSE [requests EXCEPT ![i].votes = @ \cup {v}]
  /\ UNCHANGED <<term, leads, mark, applied, held, refs, seen, issued, wrong>>

IsFirstInQueue(i) ==
  /\ requests[i].step = "queued"
  /\ held[requests[i].at].term <= requests[i].term
  /\ \A j \in Ids : requests[j].step = "reserving" =>
       requests[j].at # requests[i].at \/ requests[j].term # requests[i].term

IsUsable(r) ==
  /\ held[r.at].term = r.term \/ Fault = "range used in a later term"
  /\ held[r.at].end = applied[r.at] \/ Fault = "range used after its mark moved"
  /\ held[r.at].next < held[r.at].end

Respond(i, value) ==
  LET r == requests[i] IN
  /\ requests' = [requests EXCEPT ![i] = Done]
  /\ seen' = Max(seen, IF r.kind = "take" THEN value + 1 ELSE value)
  /\ issued' = IF r.kind = "take" THEN issued \cup {value} ELSE issued
  /\ wrong' = wrong \cup (IF value < r.floor THEN {"order"} ELSE {})
                    \cup (IF r.kind = "take" /\ value \in issued THEN {"duplicate"} ELSE {})

(* In a later term, the applied mark may be the end of a range that is still in use.              *)
Read(i) ==
  /\ IsFirstInQueue(i) /\ requests[i].kind = "read"
  /\ term[requests[i].at] = requests[i].term \/ Fault = "read answered in a later term"
  /\ LET r == requests[i] IN Respond(i, IF IsUsable(r) THEN held[r.at].next ELSE applied[r.at])
  /\ UNCHANGED <<term, leads, mark, applied, held, refs>>

Take(i) ==
  /\ IsFirstInQueue(i) /\ requests[i].kind = "take" /\ IsUsable(requests[i])
  /\ Respond(i, held[requests[i].at].next)
  /\ held' = [held EXCEPT ![requests[i].at].next = @ + 1]
  /\ UNCHANGED <<term, leads, mark, applied, refs>>

(* Whoever leads by now commits an entry.                                                         *)
Commit(count) ==
  /\ mark' = mark + count
  /\ applied' = [n \in Leaders |-> IF IsLeader(n) THEN mark' ELSE applied[n]]

Reserve(i) ==
  /\ IsFirstInQueue(i) /\ requests[i].kind = "take" /\ ~IsUsable(requests[i])
  /\ Commit(2)
  /\ requests' = [requests EXCEPT ![i].step = "reserving", ![i].first = mark]
  /\ UNCHANGED <<term, leads, held, refs, seen, issued, wrong>>

(* The reply serves the request that it was proposed for, without a check.                        *)
Receive(i) ==
  /\ requests[i].step = "reserving"
  /\ LET r == requests[i] IN
     /\ Respond(i, r.first)
     /\ held' = IF held[r.at].term > r.term THEN held
                ELSE [held EXCEPT ![r.at] = [next |-> r.first + 1, end |-> r.first + 2, term |-> r.term]]
  /\ UNCHANGED <<term, leads, mark, applied, refs>>

(* Any request through the log.                                                                   *)
Ref ==
  /\ refs < RefsMax
  /\ refs' = refs + 1
  /\ Commit(1)
  /\ seen' = mark + 1
  /\ issued' = issued \cup {mark}
  /\ UNCHANGED <<term, leads, held, requests, wrong>>

Next ==
  \/ \E n \in Leaders, voters \in SUBSET Voters : Elect(n, voters)
  \/ \E n \in Leaders, kind \in {"take", "read"} : Begin(n, kind)
  \/ \E i \in Ids : \/ \E v \in Voters : Vote(i, v)
                    \/ Read(i) \/ Take(i) \/ Reserve(i) \/ Receive(i)
  \/ Ref

Spec == Init /\ [][Next]_vars

NoDuplicate == "duplicate" \notin wrong

(* A request never gets less than any response before it has shown to be next.                    *)
Ordered == "order" \notin wrong
=============================================================================
