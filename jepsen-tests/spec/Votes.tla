------------------------------- MODULE Votes -------------------------------
(* Elections while the members change, and while a node that lost its disk returns under its name. *)
(* Node d is added, c is removed, and c is added again. As in Ratis, a change is a joint entry and  *)
(* then a final one, and a new leader begins by appending the new half of its configuration.       *)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS
  TermMax,
  LogMax,
  Fault          \* which rule is broken; "none" is the protocol

VARIABLES
  term,          \* of each node. An election is one step, so a term also stands for the vote in it
  log,           \* of each node; every entry names the configuration that is in force
  leaders,       \* the nodes that believe that they lead
  admission,     \* of each node: the term and index that a candidate must have reached
  waiting,       \* the empty nodes that have not been admitted
  committed,     \* the longest log that was committed
  lost           \* whether a leader was elected, or has committed, without all of that

vars == <<term, log, leaders, admission, waiting, committed, lost>>

Nodes == {"a", "b", "c", "d"}
Voters == <<{"a", "b", "c"}, Nodes, {"a", "b", "d"}, Nodes>>
Origin == [term |-> 0, index |-> 0]

Entry(t, old, new) == [term |-> t, old |-> old, new |-> new]
Last(l) == l[Len(l)]
End(l) == IF l = <<>> THEN Origin ELSE [term |-> Last(l).term, index |-> Len(l)]
Reaches(p, q) == p.term > q.term \/ (p.term = q.term /\ p.index >= q.index)
IsPrefix(k, l) == Len(k) <= Len(l) /\ SubSeq(l, 1, Len(k)) = k
IsMajority(s, step) == 2 * Cardinality(s \cap Voters[step]) > Cardinality(Voters[step])
IsQuorum(s, l) == IsMajority(s, Last(l).old) /\ IsMajority(s, Last(l).new)
Lists(l, n) == l # <<>> /\ n \in Voters[Last(l).new]
LastChange(l) == CHOOSE i \in 1..Len(l) : l[i].new = Last(l).new /\ l[i].old # l[i].new
Runs(n) == n \notin waiting \/ Fault = "empty node votes"

\* Configurations up to the admission describe the node's predecessor.
Campaigns(n) ==
  /\ Lists(log[n], n)
  /\ Len(log[n]) > admission[n].index \/ Fault = "campaign as the predecessor"
  /\ Fault = "no campaign while joint" => n \in Voters[Last(log[n]).old]

Grants(v, n) ==
  /\ Runs(v)
  /\ Reaches(End(log[n]), End(log[v]))
  /\ CASE Fault = "admission ignored" -> TRUE
       [] Fault = "admission by index only" -> Len(log[n]) >= admission[v].index
       [] OTHER -> Reaches(End(log[n]), admission[v])
  /\ Fault = "voter consults its configuration" => Lists(log[v], n) /\ Lists(log[v], v)

Init ==
  /\ committed = <<Entry(1, 1, 1)>>
  /\ term = [n \in Nodes |-> 1]
  /\ log = [n \in Nodes |-> committed]
  /\ leaders = {"a"}
  /\ admission = [n \in Nodes |-> IF n = "d" THEN End(committed) ELSE Origin]
  /\ waiting = {}
  /\ lost = FALSE

Elect(n, others) ==
  LET t == term[n] + 1
      all == others \cup {n}
  IN /\ t <= TermMax /\ Len(log[n]) < LogMax
     /\ Campaigns(n) /\ IsQuorum(all, log[n])
     /\ \A v \in others : term[v] < t /\ Grants(v, n) /\ ~IsQuorum(all \ {v}, log[n])
     /\ term' = [v \in Nodes |-> IF v \in all THEN t ELSE term[v]]
     /\ log' = [log EXCEPT ![n] = Append(@, Entry(t, Last(@).new, Last(@).new))]
     /\ leaders' = (leaders \ others) \cup {n}
     /\ lost' = (lost \/ (t >= Last(committed).term /\ ~IsPrefix(committed, log[n])))
     /\ UNCHANGED <<admission, waiting, committed>>

\* A refusal tells a candidate the voter's term.
LearnTerm(n, v) ==
  /\ Campaigns(n) /\ term[v] > term[n]
  /\ term' = [term EXCEPT ![n] = term[v]]
  /\ leaders' = leaders \ {n}
  /\ UNCHANGED <<log, admission, waiting, committed, lost>>

\* Only a node that catches up after its admission stops partway, which keeps the model small.
Replicate(n, v, length) ==
  /\ Runs(v) /\ term[v] <= term[n]
  /\ length = Len(log[n]) \/ length <= admission[v].index
  /\ ~IsPrefix(SubSeq(log[n], 1, length), log[v])
  /\ log' = [log EXCEPT ![v] = SubSeq(log[n], 1, length)]
  /\ term' = [term EXCEPT ![v] = term[n]]
  /\ leaders' = leaders \ {v}
  /\ UNCHANGED <<admission, waiting, committed, lost>>

Commit(n) ==
  /\ IsQuorum({v \in Nodes : term[v] = term[n] /\ log[v] = log[n]}, log[n])
  /\ ~IsPrefix(log[n], committed)
  /\ IF IsPrefix(committed, log[n])
       THEN committed' = log[n] /\ UNCHANGED lost
       ELSE lost' = TRUE /\ UNCHANGED committed
  /\ UNCHANGED <<term, log, leaders, admission, waiting>>

\* A node is added once it has caught up, and a leader never removes itself.
Change(n) ==
  LET e == Last(log[n])
      next == IF e.old = e.new THEN e.new + 1 ELSE e.new
  IN /\ IsPrefix(log[n], committed) /\ Len(log[n]) < LogMax
     /\ next <= Len(Voters) /\ n \in Voters[next]
     /\ \A v \in Voters[next] \ Voters[e.new] : admission[v] # Origin /\ log[v] = log[n]
     /\ log' = [log EXCEPT ![n] = Append(@, Entry(term[n], e.new, next))]
     /\ UNCHANGED <<term, leaders, admission, waiting, committed, lost>>

\* Only the first leader writes ordinary entries: many, so that its log is long when it is deposed,
\* or one while d is being added, so that d can have the longest log.
Write(n) ==
  /\ \/ /\ log[n] = <<Entry(1, 1, 1)>>
        /\ log' = [log EXCEPT ![n] = [i \in 1..(LogMax - 1) |-> Entry(1, 1, 1)]]
     \/ /\ log[n] = <<Entry(1, 1, 1), Entry(1, 1, 2)>>
        /\ log' = [log EXCEPT ![n] = Append(@, Last(@))]
  /\ UNCHANGED <<term, leaders, admission, waiting, committed, lost>>

LoseDisk ==
  /\ waiting = {} /\ admission["c"] = Origin
  /\ waiting' = {"c"}
  /\ term' = [term EXCEPT !["c"] = 0]
  /\ log' = [log EXCEPT !["c"] = <<>>]
  /\ leaders' = leaders \ {"c"}
  /\ UNCHANGED <<admission, committed, lost>>

Admit(n, v) ==
  /\ v \in waiting
  /\ IsPrefix(log[n], committed) /\ ~Lists(log[n], v)
  /\ waiting' = waiting \ {v}
  /\ admission' = [admission EXCEPT ![v] = [term |-> term[n], index |-> LastChange(log[n])]]
  /\ term' = [term EXCEPT ![v] = IF Fault = "admission term forgotten" THEN 0 ELSE term[n]]
  /\ UNCHANGED <<log, leaders, committed, lost>>

\* A node that restarts before it has reached its admission discards its log, and keeps its term.
StartOver(v) ==
  /\ Len(log[v]) < admission[v].index
  /\ log' = [log EXCEPT ![v] = <<>>]
  /\ term' = [term EXCEPT ![v] = IF Fault = "term discarded with the log" THEN 0 ELSE @]
  /\ UNCHANGED <<leaders, admission, waiting, committed, lost>>

Next ==
  \/ LoseDisk
  \/ \E n \in Nodes :
       \/ StartOver(n)
       \/ \E others \in SUBSET (Nodes \ {n}) : Elect(n, others)
       \/ \E v \in Nodes : LearnTerm(n, v)
  \/ \E n \in leaders :
       \/ Commit(n) \/ Change(n) \/ Write(n)
       \/ \E v \in Nodes \ {n} : Admit(n, v) \/ \E length \in 1..Len(log[n]) : Replicate(n, v, length)

Spec == Init /\ [][Next]_vars

NothingLost == ~lost

OneLeaderPerTerm == \A m, n \in leaders : term[m] = term[n] => m = n

\* If the running nodes are a quorum by the best log among them, one of them can win an election.
\* The exception is a best log that only a voter on its way out has: Ratis can't make it a candidate.
\* LeavingVoter prevents that state. The model allows it, so that safety doesn't rest on that rule.
Electable ==
  \A up \in SUBSET (Nodes \ waiting) :
    (\E m \in up : /\ IsPrefix(committed, log[m]) /\ IsQuorum(up, log[m]) /\ Lists(log[m], m)
                   /\ \A v \in up : Reaches(End(log[m]), End(log[v])))
      => \E n \in up : Campaigns(n) /\ IsQuorum({v \in up : v = n \/ Grants(v, n)}, log[n])
=============================================================================
