------------------------------ MODULE Archive ------------------------------
(* The archive: leaders claim segment numbers, retention frees them, and a restore fences the     *)
(* next one. Several clusters can share one archive: the original, copies of its disks, and       *)
(* successors. A deposed leader keeps writing, and no cluster stops unless it halts itself.       *)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS
  ClustersMax,
  ElectionsMax,  \* of all clusters together, like the next two
  GrantsMax,
  ChangesMax,    \* entries that change the mode
  NumberMax,     \* of a segment or fence
  Events,        \* which of "copy", "restore" and "retention" can happen
  Fault          \* which rule is broken; "none" is the protocol

VARIABLES
  logs,          \* each cluster's committed entries
  archived,      \* for each cluster, the highest index that one of its writers took as archived
  halted,        \* the clusters that met a fence or another history
  writers,       \* by token. A token is random, so the model uses <<cluster, term>>
  objects,       \* the segments and fences in the store, by number
  bases,         \* the complete bases in the store, each as the log that produced it
  replayed,      \* how far a running restore has read
  files          \* the exact backups that restores wrote

vars == <<logs, archived, halted, writers, objects, bases, replayed, files>>

Max(set) == CHOOSE x \in set : \A y \in set : x >= y
Last(log) == log[Len(log)]
Prefix(log, index) == SubSeq(log, 1, index)
IsPrefix(a, b) == Len(a) <= Len(b) /\ a = Prefix(b, Len(a))
With(map, key, value) == [k \in DOMAIN map \cup {key} |-> IF k = key THEN value ELSE map[k]]

-----------------------------------------------------------------------------
(* The replicated state, as a function of the log. `token` identifies an entry's leader.          *)

Entry(kind, token, argument) == [kind |-> kind, token |-> token, argument |-> argument]
Indexes(log, kinds) == {i \in DOMAIN log : log[i].kind \in kinds}
Clusters == DOMAIN logs
Leads(token) == Last(logs[token[1]]).token = token /\ token[1] \notin halted
Logged(kinds) == UNION {{<<logs[c][i].token, i>> : i \in Indexes(logs[c], kinds)} : c \in Clusters}

(* "leave" and "open" are the two entries that end the mode sync. The model starts in sync.       *)
Changes == {"sync", "leave", "open"}
LastChange(log) == Max(Indexes(log, Changes) \cup {0})
Mode(log) == IF LastChange(log) = 0 THEN "sync" ELSE log[LastChange(log)].kind
Gated(log) == Mode(log) # "open"
Exact(log) == IF Fault = "exact while leaving" THEN Gated(log) ELSE Mode(log) = "sync"

EndOfTerm(log, token) == Max({i \in DOMAIN log : log[i].token = token})

(* What a writer has applied: nothing of a later term. *)
Applied(token) == Prefix(logs[token[1]], EndOfTerm(logs[token[1]], token))

(* A claim names the term of the tail that its writer saw, and drops the tokens before that.      *)
Tokens(log) ==
  LET claims == {i \in Indexes(log, {"claim"}) : \A r \in Indexes(log, {"restored"}) : r < i}
      Kept(i) == IF Fault = "late segment not expected"
                   THEN log[i].token[2] = log[Max(claims)].argument \/ i = Max(claims)
                   ELSE log[i].token[2] >= log[Max(claims)].argument
  IN {log[i].token : i \in {j \in claims : Kept(j)}}

OwnFence(log) == Max({log[i].argument : i \in Indexes(log, {"restored"})} \cup {0})

-----------------------------------------------------------------------------
(* A segment holds the entries of `log` after the index `after`, and names the base at the index  *)
(* `base`. Writers read only its token and its indexes: they may lack the entries to compare.     *)

Segment(token, after, log, base) == [token |-> token, after |-> after, log |-> log, base |-> base]
Fence == Segment(<<0, 0>>, 0, <<>>, 0)
Highest == Max(DOMAIN objects)
Segments == {n \in DOMAIN objects : objects[n] # Fence}
LastSegment == objects[Max(Segments)]

OwnsTail(log) ==
  LET tail == objects[Highest] IN
  IF tail = Fence THEN Highest = OwnFence(log) \/ Fault = "fence ignored"
  ELSE \/ /\ tail.token \in Tokens(log)
          /\ Len(tail.log) <= IF Fault = "token outlasts its term" THEN Len(log)
                              ELSE EndOfTerm(log, tail.token)
       \/ Fault = "cluster id trusted" /\ Len(tail.log) <= Len(log)

(* A writer that has to list the archive before it can put. *)
MustList == [number |-> 0, term |-> 0, index |-> 0, base |-> 0, paused |-> FALSE]

(* A writer that continues after an object. *)
After(number, object) ==
  [number |-> number, term |-> object.token[2], index |-> Len(object.log), base |-> object.base,
   paused |-> FALSE]

NoRestore == [number |-> 0, log |-> <<>>]

Init ==
  LET token == <<1, 1>>
      log == <<Entry("claim", token, 0)>>
      segment == Segment(token, 1, log, 1)
  IN /\ logs = <<log>> /\ archived = <<1>> /\ halted = {}
     /\ writers = [t \in {token} |-> After(1, segment)]
     /\ objects = <<segment>> /\ bases = {log}
     /\ replayed = NoRestore /\ files = {}

-----------------------------------------------------------------------------
(* The log *)

Commit(token, kind, argument) ==
  /\ Leads(token)
  /\ logs' = [logs EXCEPT ![token[1]] = Append(@, Entry(kind, token, argument))]
  /\ UNCHANGED <<archived, halted, writers, objects, bases, replayed, files>>

Grant(token) == Cardinality(Logged({"grant"})) < GrantsMax /\ Commit(token, "grant", 0)

(* The second entry can commit long after it was proposed, so it names the first. *)
MayOpen(c) ==
  \E first \in Indexes(logs[c], {"leave"}) :
    /\ first <= archived[c] \/ Fault = "forced despite the promise"
    /\ first = LastChange(logs[c]) \/ Fault = "second entry names no first"

ChangeMode(token) ==
  /\ Cardinality(Logged(Changes)) < ChangesMax
  /\ \/ Commit(token, IF Mode(logs[token[1]]) = "sync" THEN "leave" ELSE "sync", 0)
     \/ Mode(logs[token[1]]) = "leave" /\ MayOpen(token[1]) /\ Commit(token, "open", 0)

(* Each term begins with an entry, and has a writer of its own. *)
BeginTerm(c, log, kind, argument) ==
  LET token == <<c, Last(log).token[2] + 1>> IN
  /\ logs' = With(logs, c, Append(log, Entry(kind, token, argument)))
  /\ writers' = With(writers, token, MustList)
  /\ UNCHANGED <<halted, objects, bases, replayed, files>>

Elect(c) ==
  /\ c \notin halted /\ Cardinality(Logged({"elected"})) < ElectionsMax
  /\ BeginTerm(c, logs[c], "elected", 0)
  /\ UNCHANGED archived

NewCluster(log, kind, argument) ==
  /\ Len(archived) < ClustersMax
  /\ BeginTerm(Len(archived) + 1, log, kind, argument)
  /\ archived' = Append(archived, 0)

(* Disks are cloned or rolled back. The copy has the same cluster id, and reuses terms. *)
Copy(c) == "copy" \in Events /\ NewCluster(logs[c], "copied", 0)

-----------------------------------------------------------------------------
(* The writer *)

Reach(token, index) == archived' = [archived EXCEPT ![token[1]] = Max({@, index})]

List(token) ==
  /\ writers[token] = MustList /\ OwnsTail(Applied(token))
  /\ writers' = [writers EXCEPT ![token] = After(Highest, objects[Highest])]
  /\ Reach(token, Len(objects[Highest].log))
  /\ UNCHANGED <<logs, halted, objects, bases, replayed, files>>

(* A deposed leader doesn't know the later tokens, so its verdict must not count. *)
Halt(token) ==
  /\ writers[token] = MustList /\ ~OwnsTail(Applied(token))
  /\ Leads(token) \/ Fault = "deposed leader halts"
  /\ halted' = halted \cup {token[1]}
  /\ UNCHANGED <<logs, archived, writers, objects, bases, replayed, files>>

Claimed(token) == token \in Tokens(Applied(token))

Claim(token) ==
  writers[token] # MustList /\ ~Claimed(token) /\ Commit(token, "claim", writers[token].term)

(* A put lands, however long ago it was sent. A lost response only delays the writer, which       *)
(* repeats the put and finds its own bytes.                                                       *)
Put(token, segment) ==
  LET number == writers[token].number + 1
      free == number \notin DOMAIN objects
  IN /\ number <= NumberMax
     /\ objects' = IF free THEN With(objects, number, segment) ELSE objects
     /\ IF free /\ (~writers[token].paused \/ Fault = "no listing after a pause")
          THEN /\ writers' = [writers EXCEPT ![token] = After(number, segment)]
               /\ Reach(token, Len(segment.log))
          ELSE writers' = [writers EXCEPT ![token] = MustList] /\ UNCHANGED archived
     /\ UNCHANGED <<logs, halted, replayed, files>>

(* The next entries, or a new base in their place. After a fence there is no base to build on.    *)
Write(token) ==
  LET writer == writers[token] IN
  /\ writer # MustList /\ Claimed(token)
  /\ \E index \in writer.index + 1 .. Len(Applied(token)) :
       LET log == Prefix(logs[token[1]], index) IN
       \/ /\ writer.base > 0
          /\ Put(token, Segment(token, writer.index, log, writer.base))
          /\ UNCHANGED bases
       \/ /\ writer.base = 0 \/ "retention" \in Events
          /\ Last(log).token = token
          /\ Put(token, Segment(token, index, log, index))
          /\ bases' = IF Fault = "base named early" THEN bases ELSE bases \cup {log}

(* Retention deletes a segment that is a day old. A writer that still wants its number has        *)
(* therefore not completed a put for over a minute.                                               *)
Expire(number) ==
  /\ "retention" \in Events
  /\ number < Max(Segments) /\ Len(objects[number].log) <= LastSegment.base
  /\ objects' = [n \in DOMAIN objects \ {number} |-> objects[n]]
  /\ writers' = [t \in DOMAIN writers |->
                   [writers[t] EXCEPT !.paused = @ \/ writers[t].number \in 1 .. number - 1]]
  /\ UNCHANGED <<logs, archived, halted, bases, replayed, files>>

-----------------------------------------------------------------------------
(* The restore. It can start again at any time, and then reuses a trailing fence.                 *)

Replay ==
  /\ "restore" \in Events
  /\ replayed' = [number |-> Max(Segments), log |-> LastSegment.log]
  /\ UNCHANGED <<logs, archived, halted, writers, objects, bases, files>>

PutFence ==
  LET number == replayed.number + 1
      last == number >= Highest \/ Fault = "no listing after the fence"
  IN /\ replayed # NoRestore /\ number <= NumberMax /\ number \notin Segments
     /\ objects' = With(objects, number, Fence)
     /\ files' = IF last /\ Exact(replayed.log)
                   THEN files \cup {[log |-> replayed.log, fence |-> number]} ELSE files
     /\ replayed' = NoRestore
     /\ UNCHANGED <<logs, archived, halted, writers, bases>>

(* One file can start any number of clusters. *)
StartSuccessor(file) == NewCluster(file.log, "restored", file.fence)

Next ==
  \/ \E t \in DOMAIN writers : Grant(t) \/ ChangeMode(t) \/ List(t) \/ Halt(t) \/ Claim(t) \/ Write(t)
  \/ \E c \in Clusters : Elect(c) \/ Copy(c)
  \/ \E number \in Segments : Expire(number)
  \/ Replay \/ PutFence
  \/ \E file \in files : StartSuccessor(file)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* The gate lets a reply or a read show the state at an index. *)
Passes(c, index) ==
  index <= archived[c] \/ ~Gated(Prefix(logs[c], index)) \/ Fault = "reply before archiving"

(* The grants that callers may have seen, each as the log that ends with it. *)
Shown(c) ==
  LET passed == Max({i \in DOMAIN logs[c] : Passes(c, i)} \cup {0})
  IN {Prefix(logs[c], i) : i \in Indexes(Prefix(logs[c], passed), {"grant"})}
AllShown == UNION {Shown(c) : c \in Clusters}
Value(grant) == Cardinality(Indexes(grant, {"grant"}))

NoDuplicate == Cardinality({Value(grant) : grant \in AllShown}) = Cardinality(AllShown)

(* An exact file has every grant that any cluster ever shows, except those of its successors.     *)
NothingLost ==
  \A file \in files : \A grant \in AllShown :
    IsPrefix(grant, file.log) \/ OwnFence(grant) >= file.fence

(* The last segment's base exists, and an unbroken chain of one history leads from it.            *)
Restorable ==
  /\ Prefix(LastSegment.log, LastSegment.base) \in bases
  /\ \E first \in Segments :
       /\ objects[first].after <= LastSegment.base
       /\ first .. Max(Segments) \subseteq Segments
       /\ \A n \in first .. Max(Segments) - 1 :
            objects[n].log = Prefix(objects[n + 1].log, objects[n + 1].after)

(* A cluster that has the archive to itself never halts. *)
HaltsForAReason == halted # {} => Len(archived) > 1 \/ Segments # DOMAIN objects
=============================================================================
