------------------------------- MODULE NGrid -------------------------------
(***************************************************************************)
(* The safety core of the NGrid protocol: elections with quorum E, commits *)
(* with quorum C, responses with W disks, fsync and crashes, the           *)
(* candidate's log fetch, and confirmed reads. Tags refer to protocol.md.  *)
(*                                                                         *)
(* Messages are not modelled individually. History variables record every  *)
(* vote request, every leader's log and every acknowledgement, and a step  *)
(* may use any part of them. This covers delayed, duplicated, reordered    *)
(* and lost messages. Timers, sticky leaders [E2], pre-votes [E3], ID      *)
(* priority [E4] and leadership transfer [E6] only restrict who campaigns  *)
(* when; here any node may campaign at any time.                           *)
(*                                                                         *)
(* An entry is represented by its epoch: with one leader per epoch,        *)
(* (epoch, index) identifies it.                                           *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets

CONSTANTS
  Node, W, MaxEpoch, MaxLen,
  Parts,     \* optional parts of the protocol that Next includes:
             \* "adopt"  an epoch may be learnt from any message   "down"  a leader may step down
             \* "late"   requests of past candidates are granted   "fetch" LOG_FETCH
             \* "follow" followers learn the commit index          "read"  confirmed reads
             \* "point"  a restart begins from a checkpoint        "batch" requests of many entries, partial flushes
             \* "fetches" several LOG_FETCH responses in flight
             \* "install" snapshots   "count" a follower commits from its own and the leader's disk
  Mutant     \* "none", or the name of one injected bug

Max(a, b) == IF a > b THEN a ELSE b
Min(a, b) == IF a < b THEN a ELSE b

(* A configuration has one half (voters and W), or an old and a new half while it is joint. Members are storages, so a node *)
(* with a replaced disk is a different member. *)
Half(voters, w) == [voters |-> voters, w |-> w]
N(half) == Cardinality(half.voters)
E(half) == LET e == N(half) - half.w + 1 IN IF Mutant = "no-majority-floor" THEN e ELSE Max(e, (N(half) \div 2) + 1)
C(half) == N(half) - E(half) + 1
Disks(half) == half.w

(* Models with membership changes override these two definitions. *)
First == Half(Node, W)     \* the initial configuration
Halves == {First}          \* the possible targets of a change
AllHalves == {half \in [voters : SUBSET Node, w : 1..Cardinality(Node)] : half.w <= N(half)}

Epoch == 1..MaxEpoch
None == "none"

VARIABLES
  epoch, voted,        \* durable epoch and vote [E1]
  log, flushed,        \* the log and its durable length [R1]
  stale,               \* logs that may be on disk instead, until a truncation is synced [R3]
  role, votes,         \* "follower", "candidate", "leader"; votes given to a candidate
  verified,            \* highest index that this epoch's requests have verified here
  commit,              \* volatile commit index
  asked,               \* history: <<epoch, candidate, last epoch, length>> of every candidacy ("late" only)
  leaderLog,           \* epoch -> its leader's longest log (history: requests in flight)
  leaderCommit,        \* epoch -> its leader's highest commit index
  configs,             \* history: the entries that are configurations, with their epoch and index
  acked,               \* epoch -> node -> highest index it ever acknowledged in that epoch
  shown,               \* epoch -> its leader, and the durable index that it reported
  fetch,               \* LOG_FETCH responses in flight; at most one without "fetches"
  read,                \* one read in progress, or <<>>
  committed,           \* history: <<index, epoch, epoch of the leader that committed it first>>
  answered,            \* history: every <<index, epoch>> acknowledged to a caller
  badRead              \* TRUE once a read was answered from a stale state

node == <<epoch, voted, log, flushed, stale, role, votes, verified, commit>>
hist == <<asked, leaderLog, leaderCommit, configs, acked, committed, answered, badRead, shown>>
vars == <<node, hist, fetch, read>>

LastEpoch(l) == IF l = <<>> THEN 0 ELSE l[Len(l)]
(* Whether a log ending at a = (epoch, length) is more up to date than one ending at b. *)
Ahead(a, b) == a[1] > b[1] \/ (a[1] = b[1] /\ a[2] > b[2])
End(l) == <<LastEpoch(l), Len(l)>>
Newer(a, b) == Ahead(End(a), End(b))

(* [E7] The latest configuration in a log, committed or not. *)
Latest(found) == CHOOSE c \in found : \A d \in found : d.index <= c.index
Config(l) == Latest({c \in configs : c.index = 0 \/ (c.index <= Len(l) /\ l[c.index] = c.epoch)})

(* c2 replaces the storage of c, under the same node ID, if a change removes only c and adds only c2. *)
SameNode(c, c2) == \E joint \in {j \in configs : Len(j.halves) = 2} :
  LET old == joint.halves[1].voters  new == joint.halves[2].voters IN {old \ new, new \ old} = {{c}, {c2}}

(* The members that n counts in a half: its voters. *)
Counted(n, members, half) ==
  CASE Mutant = "learner-counts" -> members
    [] Mutant = "removed-leader-counts" -> members \cap (half.voters \cup {n})
    [] Mutant = "replaced-disk-counts" -> {m \in half.voters : \E old \in members : old = m \/ SameNode(old, m)}
    [] OTHER -> members \cap half.voters

(* A quorum must hold in each half of the latest configuration in n's log. *)
Enough(n, members, Size(_)) == LET halves == Config(log[n]).halves IN
  \A i \in DOMAIN halves : Cardinality(Counted(n, members, halves[i])) >= Size(halves[i])

Init ==
  /\ epoch = [n \in Node |-> 0] /\ voted = [n \in Node |-> None]
  /\ log = [n \in Node |-> <<>>] /\ flushed = [n \in Node |-> 0] /\ stale = [n \in Node |-> {}]
  /\ role = [n \in Node |-> "follower"] /\ votes = [n \in Node |-> {}]
  /\ verified = [n \in Node |-> 0] /\ commit = [n \in Node |-> 0]
  /\ asked = {}
  /\ leaderLog = [e \in Epoch |-> <<>>] /\ leaderCommit = [e \in Epoch |-> 0]
  /\ configs = {[epoch |-> 0, index |-> 0, halves |-> <<First>>]}
  /\ acked = [e \in Epoch |-> [n \in Node |-> 0]]
  /\ shown = [e \in Epoch |-> [index |-> 0, by |-> None]]
  /\ fetch = {} /\ read = <<>>
  /\ committed = {} /\ answered = {} /\ badRead = FALSE

-----------------------------------------------------------------------------
(* Elections *)

Highest == CHOOSE e \in 0..MaxEpoch : (\E n \in Node : epoch[n] = e) /\ (\A n \in Node : epoch[n] <= e)

Stand(n, e) ==
  /\ role[n] # "leader" /\ e > epoch[n]
  /\ epoch' = [epoch EXCEPT ![n] = e]
  /\ voted' = [voted EXCEPT ![n] = n]
  /\ role' = [role EXCEPT ![n] = "candidate"]
  /\ votes' = [votes EXCEPT ![n] = {n}]
  /\ verified' = [verified EXCEPT ![n] = 0]
  /\ asked' = IF "late" \in Parts THEN asked \cup {<<e, n, LastEpoch(log[n]), Len(log[n])>>} ELSE asked
  /\ UNCHANGED <<log, flushed, stale, commit, leaderLog, leaderCommit, configs, acked, committed, answered, badRead, shown, fetch, read>>

(* m votes for n, which requested the vote in epoch e with a log ending at last. *)
Grant(m, n, e, last) ==
  /\ m # n
  /\ \/ epoch[m] < e
     \/ epoch[m] = e /\ (voted[m] = None \/ (Mutant = "vote-names-node" /\ SameNode(voted[m], n)))
  /\ Mutant = "no-log-check" \/ ~Ahead(End(log[m]), last)
  /\ epoch' = [epoch EXCEPT ![m] = e]
  /\ voted' = [voted EXCEPT ![m] = n]
  /\ role' = [role EXCEPT ![m] = "follower"]
  /\ votes' = [votes EXCEPT ![m] = {}, ![n] = IF role[n] = "candidate" /\ epoch[n] = e THEN @ \cup {m} ELSE @]
  /\ verified' = [verified EXCEPT ![m] = IF epoch[m] < e THEN 0 ELSE @]
  /\ UNCHANGED <<log, flushed, stale, commit, hist, fetch, read>>

GrantAsked(m, n, e) == \E a \in asked : a[1] = e /\ a[2] = n /\ Grant(m, n, e, <<a[3], a[4]>>)

(* A message carries an epoch that some node is in, was in, or was persisting when its disk failed [D1]. *)
Adopt(m, e) ==
  /\ epoch[m] < e /\ e <= Highest + 1
  /\ epoch' = [epoch EXCEPT ![m] = e]
  /\ voted' = [voted EXCEPT ![m] = None]
  /\ role' = [role EXCEPT ![m] = "follower"]
  /\ votes' = [votes EXCEPT ![m] = {}]
  /\ verified' = [verified EXCEPT ![m] = 0]
  /\ UNCHANGED <<log, flushed, stale, commit, hist, fetch, read>>

Lead(n) ==
  /\ role[n] = "candidate" /\ Enough(n, votes[n], E)
  /\ role' = [role EXCEPT ![n] = "leader"]
  /\ votes' = [votes EXCEPT ![n] = {}]
  /\ log' = [log EXCEPT ![n] = Append(@, epoch[n])]          \* the no-op [R2]
  /\ leaderLog' = [leaderLog EXCEPT ![epoch[n]] = log'[n]]
  /\ leaderCommit' = [leaderCommit EXCEPT ![epoch[n]] = commit[n]]
  /\ UNCHANGED <<epoch, voted, flushed, stale, verified, commit, asked, configs, acked, committed, answered, badRead, shown, fetch, read>>

(* [E5] *)
StepDown(n) ==
  /\ role[n] = "leader"
  /\ role' = [role EXCEPT ![n] = "follower"]
  /\ UNCHANGED <<epoch, voted, log, flushed, stale, votes, verified, commit, hist, fetch, read>>

Common(a, b) == CHOOSE k \in 0..Min(Len(a), Len(b)) :
  /\ \A i \in 1..k : a[i] = b[i]
  /\ k = Min(Len(a), Len(b)) \/ a[k + 1] # b[k + 1]

(* The logs that n's disk may hold after an unsynced truncation to the given length. *)
Uncut(n, length) == stale[n] \cup {SubSeq(log[n], 1, k) : k \in Max(flushed[n], length + 1)..Len(log[n])}

(* [E4] A node fetches a more up-to-date log. It moves to a higher epoch if that truncates entries that it may have *)
(* acknowledged in the current one. *)
Fetch(x, y) ==
  /\ fetch = {} \/ "fetches" \in Parts
  /\ role[x] # "leader" /\ Newer(log[y], log[x])
  /\ fetch' = fetch \cup {[to |-> x, asked |-> epoch[x], sender |-> epoch[y], log |-> log[y]]}
  /\ UNCHANGED <<node, hist, read>>

UseFetch(f) ==
  /\ f \in fetch
  /\ LET x == f.to
         ok == /\ role[x] # "leader"
               /\ Mutant = "late-fetch" \/ f.asked = epoch[x]
               /\ Mutant = "late-fetch" \/ Newer(f.log, log[x])
         same == Common(log[x], f.log)
         own == IF same < Len(log[x]) /\ Mutant # "fetch-cuts-acked" THEN epoch[x] + 1 ELSE epoch[x]
         e == IF Mutant = "fetch-keeps-epoch" THEN epoch[x] ELSE Max(own, f.sender)
     IN IF ok /\ e <= MaxEpoch
        THEN /\ epoch' = [epoch EXCEPT ![x] = e]
             /\ voted' = [voted EXCEPT ![x] = IF e > epoch[x] THEN None ELSE @]
             /\ role' = [role EXCEPT ![x] = "follower"]
             /\ votes' = [votes EXCEPT ![x] = {}]
             /\ verified' = [verified EXCEPT ![x] = IF e > epoch[x] THEN 0 ELSE Min(@, same)]  \* decreases only for "late-fetch"
             /\ log' = [log EXCEPT ![x] = f.log]
             /\ flushed' = [flushed EXCEPT ![x] = Min(@, same)]
             /\ stale' = [stale EXCEPT ![x] = Uncut(x, same)]
             /\ UNCHANGED <<commit, hist, read>>
        ELSE UNCHANGED <<node, hist, read>>
  /\ fetch' = fetch \ {f}

-----------------------------------------------------------------------------
(* Replication *)

Write(n, k, new) ==
  /\ role[n] = "leader"
  /\ log' = [log EXCEPT ![n] = @ \o [i \in 1..k |-> epoch[n]]]
  /\ leaderLog' = [leaderLog EXCEPT ![epoch[n]] = log'[n]]
  /\ configs' = configs \cup new
  /\ UNCHANGED <<epoch, voted, flushed, stale, role, votes, verified, commit, asked, leaderCommit, acked, committed, answered, badRead, shown, fetch, read>>

Offer(n, k) == Write(n, k, {})

(* A REPLICATION_REQUEST of epoch e with entries p+1..k reaches m at any time; p = k = 0 models a heartbeat's commit index c. *)
Replicate(m, e, p, k, c) ==
  LET L == leaderLog[e]
      conflict == {i \in p + 1..Min(k, Len(log[m])) : log[m][i] # L[i]}
      first == CHOOSE i \in conflict : \A j \in conflict : i <= j
      base == IF conflict = {} THEN log[m] ELSE SubSeq(log[m], 1, first - 1)
      rest == IF Mutant = "tail-kept" /\ conflict # {} THEN SubSeq(log[m], k + 1, Len(log[m])) ELSE <<>>
      v == Max(IF e > epoch[m] THEN 0 ELSE verified[m], k)
      seen == IF Mutant = "commit-unverified" THEN Len(log[m]) ELSE v
  IN
  /\ e >= epoch[m] \/ Mutant = "old-epoch-obeyed"
  /\ L # <<>> /\ ~(role[m] = "leader" /\ e <= epoch[m])
  /\ k <= Len(L) /\ p <= Len(log[m])
  /\ (IF p = 0 \/ Mutant = "index-alone" THEN TRUE ELSE log[m][p] = L[p])       \* [R3]
  /\ epoch' = [epoch EXCEPT ![m] = Max(@, e)]
  /\ voted' = [voted EXCEPT ![m] = IF e > epoch[m] THEN None ELSE @]
  /\ role' = [role EXCEPT ![m] = "follower"]
  /\ votes' = [votes EXCEPT ![m] = {}]
  /\ log' = [log EXCEPT ![m] = IF k > Len(base) THEN base \o SubSeq(L, Len(base) + 1, k) \o rest ELSE base]
  /\ flushed' = [flushed EXCEPT ![m] = Min(@, Len(base))]
  /\ stale' = [stale EXCEPT ![m] = IF conflict = {} THEN @ ELSE Uncut(m, Len(base))]
  /\ verified' = [verified EXCEPT ![m] = v]
  /\ commit' = [commit EXCEPT ![m] = Max(@, Min(c, Min(seen, Len(log'[m]))))]
  /\ UNCHANGED <<hist, fetch, read>>

(* [R1] The log is synced up to k, including any truncation that preceded those entries. *)
Flush(n, k) ==
  /\ flushed[n] < k /\ k <= Len(log[n])
  /\ flushed' = [flushed EXCEPT ![n] = k]
  /\ stale' = [stale EXCEPT ![n] = IF Mutant = "cut-not-forced" THEN @ ELSE {l \in @ : Common(l, log[n]) >= k}]
  /\ UNCHANGED <<epoch, voted, log, role, votes, verified, commit, hist, fetch, read>>

AckOf(m) ==
  LET disk == IF Mutant = "ack-before-fsync" THEN Len(log[m]) ELSE flushed[m]
  IN IF role[m] = "leader" \/ Mutant = "ack-unverified" THEN disk ELSE Min(disk, verified[m])

(* The leader's own disk is counted through this step too. *)
Ack(m, i) ==
  /\ epoch[m] > 0 /\ role[m] # "candidate" /\ i <= AckOf(m) /\ i > acked[epoch[m]][m]
  /\ acked' = [acked EXCEPT ![epoch[m]][m] = i]
  /\ UNCHANGED <<node, asked, leaderLog, leaderCommit, configs, committed, answered, badRead, shown, fetch, read>>

Holders(e, j) == {m \in Node :
  IF Mutant = "ack-any-epoch" THEN \E a \in 1..e : acked[a][m] >= j ELSE acked[e][m] >= j}

(* [R2] *)
Commit(n, j) ==
  /\ role[n] = "leader" /\ j \in commit[n] + 1..Len(log[n])
  /\ Enough(n, Holders(epoch[n], j), C)
  /\ \/ log[n][j] = epoch[n]
     \/ Mutant = "older-epoch"
     \/ Mutant = "no-op-local" /\ LastEpoch(log[n]) = epoch[n]
  /\ commit' = [commit EXCEPT ![n] = j]
  /\ leaderCommit' = [leaderCommit EXCEPT ![epoch[n]] = j]
  /\ committed' = committed \cup {<<i, log[n][i], epoch[n]>> :
       i \in {i \in commit[n] + 1..j : ~\E c \in committed : c[1] = i /\ c[2] = log[n][i]}}
  /\ UNCHANGED <<epoch, voted, log, flushed, stale, role, votes, verified, asked, leaderLog, configs, acked, answered, badRead, shown, fetch, read>>

Answer(n, i) ==
  /\ role[n] = "leader" /\ i \in 1..commit[n]
  /\ IF Mutant = "answer-any-ack" THEN Enough(n, Holders(epoch[n], i), Disks)
     ELSE \E j \in i..commit[n] : log[n][j] = epoch[n] /\ Enough(n, Holders(epoch[n], j), Disks)
  /\ answered' = answered \cup {<<i, log[n][i]>>}
  /\ UNCHANGED <<node, asked, leaderLog, leaderCommit, configs, acked, committed, badRead, shown, fetch, read>>

(* [R5] The leader reports its durable index to followers. *)
Show(n, i) ==
  /\ role[n] = "leader" /\ i > shown[epoch[n]].index /\ i <= acked[epoch[n]][n]
  /\ shown' = [shown EXCEPT ![epoch[n]] = [index |-> i, by |-> n]]
  /\ UNCHANGED <<node, asked, leaderLog, leaderCommit, configs, acked, committed, answered, badRead, fetch, read>>

(* If two disks suffice, the follower with the second copy commits and responds to its own callers. *)
Count(n, j) ==
  LET now == Config(log[n]) IN
  /\ role[n] = "follower" /\ epoch[n] > 0 /\ shown[epoch[n]].by # n
  /\ j \in 1..Min(acked[epoch[n]][n], shown[epoch[n]].index)
  /\ log[n][j] = epoch[n] \/ Mutant = "count-older-epoch"
  /\ Len(now.halves) = 1 /\ now.halves[1].w <= 2 /\ {n, shown[epoch[n]].by} \subseteq now.halves[1].voters
  /\ commit' = [commit EXCEPT ![n] = Max(@, j)]
  /\ committed' = committed \cup {<<i, log[n][i], epoch[n]>> :
       i \in {i \in commit[n] + 1..j : ~\E c \in committed : c[1] = i /\ c[2] = log[n][i]}}
  /\ answered' = answered \cup {<<i, log[n][i]>> : i \in 1..j}
  /\ UNCHANGED <<epoch, voted, log, flushed, stale, role, votes, verified, asked, leaderLog, leaderCommit, configs, acked, badRead, shown, fetch, read>>

-----------------------------------------------------------------------------
(* [M3] Changes of the voters and of W. A learner is in no half; it replicates and votes, but is not counted. *)

(* [R5] *)
Serves(n) == role[n] = "leader" /\ commit[n] > 0 /\ log[n][commit[n]] = epoch[n]

Configure(n, halves) == Write(n, 1, {[epoch |-> epoch[n], index |-> Len(log[n]) + 1, halves |-> halves]})

Change(n, new) ==
  LET now == Config(log[n]) IN
  /\ Serves(n) /\ Len(now.halves) = 1 /\ now.index <= commit[n] /\ new # now.halves[1]
  /\ Configure(n, IF Mutant = "no-joint" THEN <<new>> ELSE <<now.halves[1], new>>)

(* A change completes with the new half, or aborts with the old one, once an entry of the leader's epoch is committed under *)
(* the joint configuration and is on W disks of the remaining half. The initiating leader may abort at any time. *)
Settle(n, which) ==
  LET now == Config(log[n])
      half == now.halves[which]
      last == IF Mutant = "settled-uncommitted" THEN Len(log[n]) ELSE commit[n]
  IN
  /\ role[n] = "leader" /\ Len(now.halves) = 2
  /\ \/ \E k \in now.index..last :
          /\ log[n][k] = epoch[n] \/ Mutant = "settled-by-older"
          /\ Cardinality(Counted(n, Holders(epoch[n], k), half)) >= half.w \/ Mutant = "settled-on-few"
     \/ which = 1 /\ (now.epoch = epoch[n] \/ Mutant = "taken-back-later")
  /\ Configure(n, <<half>>)

-----------------------------------------------------------------------------
(* [L1] A read records the index that it must see, collects echoes, and is answered. *)

Newest == LET indexes == {leaderCommit[e] : e \in Epoch} \cup {a[1] : a \in answered} IN CHOOSE i \in indexes : \A j \in indexes : j <= i

(* A follower may have answered up to the durable index that the leader reported. *)
Served(n) == IF Mutant = "read-behind-follower" THEN commit[n] ELSE Max(commit[n], shown[epoch[n]].index)

ReadStart(n) ==
  /\ read = <<>> /\ Serves(n)
  /\ read' = <<[at |-> n, epoch |-> epoch[n], index |-> Served(n), must |-> Newest, echoed |-> {n}]>>
  /\ UNCHANGED <<node, hist, fetch>>

Echo(m) ==
  /\ read # <<>> /\ m \notin read[1].echoed /\ epoch[m] = read[1].epoch
  /\ read' = <<[read[1] EXCEPT !.echoed = @ \cup {m}]>>
  /\ UNCHANGED <<node, hist, fetch>>

Echoes(half) == IF Mutant = "read-unconfirmed" THEN 1 ELSE IF Mutant = "read-one-short" THEN C(half) - 1 ELSE C(half)

Confirmed(r) == role[r.at] = "leader" /\ epoch[r.at] = r.epoch /\ Enough(r.at, r.echoed, Echoes)

(* An unconfirmed read is dropped. *)
ReadEnd ==
  /\ read # <<>>
  /\ badRead' = (badRead \/ (Confirmed(read[1]) /\ read[1].index < read[1].must))
  /\ read' = <<>>
  /\ UNCHANGED <<node, asked, leaderLog, leaderCommit, configs, acked, committed, answered, shown, fetch>>

-----------------------------------------------------------------------------
MayBeFound(n) == stale[n] \cup {SubSeq(log[n], 1, k) : k \in flushed[n]..Len(log[n])}

(* After a power failure, n restarts with log l and a state applied up to c. *)
Crash(n, l, c) ==
  /\ l \in MayBeFound(n) /\ c <= commit[n] /\ c <= flushed[n]
  /\ log' = [log EXCEPT ![n] = l]
  /\ flushed' = [flushed EXCEPT ![n] = Len(l)]
  /\ stale' = [stale EXCEPT ![n] = {}]
  /\ role' = [role EXCEPT ![n] = "follower"]
  /\ votes' = [votes EXCEPT ![n] = {}]
  /\ verified' = [verified EXCEPT ![n] = 0]
  /\ commit' = [commit EXCEPT ![n] = c]
  /\ voted' = [voted EXCEPT ![n] = IF Mutant = "vote-forgotten" THEN None ELSE @]
  /\ UNCHANGED <<epoch, hist, fetch, read>>

(* [C1] n installs a leader's checkpoint at committed index i. It keeps its log if entry i is on disk, and otherwise restarts *)
(* the log after i. *)
Install(n, e, i, kept) ==
  LET L == leaderLog[e]
      has == IF i > Len(log[n]) THEN FALSE ELSE log[n][i] = L[i]
  IN
  /\ role[n] # "leader" /\ e <= epoch[n] /\ i > commit[n]
  /\ i <= (IF Mutant = "install-uncommitted" THEN Len(L) ELSE leaderCommit[e])
  /\ IF kept THEN has ELSE ~has \/ i > flushed[n] \/ Mutant = "install-drops-tail"
  /\ log' = [log EXCEPT ![n] = IF kept THEN @ ELSE SubSeq(L, 1, i)]
  /\ flushed' = [flushed EXCEPT ![n] = IF kept THEN Max(@, i) ELSE i]
  /\ stale' = [stale EXCEPT ![n] = IF kept THEN {l \in @ : Common(l, log[n]) >= i} ELSE {}]
  /\ role' = [role EXCEPT ![n] = "follower"]
  /\ votes' = [votes EXCEPT ![n] = {}]
  /\ verified' = [verified EXCEPT ![n] = 0]
  /\ commit' = [commit EXCEPT ![n] = i]
  /\ UNCHANGED <<epoch, voted, hist, fetch, read>>

-----------------------------------------------------------------------------
Has(part) == part \in Parts

(* State-dependent sets and one disjunct per kind of step make random walks choose uniformly among the kinds. *)
Elect ==
  \/ \E n \in Node : \E e \in {epoch[n] + 1, Highest + 1} : e <= MaxEpoch /\ Stand(n, e)
  \/ \E m \in Node : \E n \in {n \in Node : role[n] = "candidate" /\ m \notin votes[n]} : Grant(m, n, epoch[n], End(log[n]))
  \/ Has("late") /\ \E m \in Node : \E a \in asked : Grant(m, a[2], a[1], <<a[3], a[4]>>)
  \/ Has("adopt") /\ \E m \in Node : \E e \in epoch[m] + 1..Min(Highest + 1, MaxEpoch) : Adopt(m, e)
  \/ Has("down") /\ \E n \in Node : StepDown(n)
  \/ \E n \in Node : Len(log[n]) < MaxLen /\ Lead(n)
  \/ Has("fetch") /\ ((\E f \in fetch : UseFetch(f)) \/ \E x \in Node : \E y \in {y \in Node : Newer(log[y], log[x])} : Fetch(x, y))

Request(m, e) ==
  \E p \in 0..Len(leaderLog[e]) :
  \E k \in p..(IF Has("batch") THEN Len(leaderLog[e]) ELSE Min(p + 1, Len(leaderLog[e]))) :
  \E c \in {0} \cup (IF Has("follow") THEN {leaderCommit[e]} ELSE {}) : Replicate(m, e, p, k, c) /\ node' # node

Replication ==
  \/ \E n \in Node : Len(log[n]) < MaxLen /\ Offer(n, 1)
  \/ \E m \in Node, e \in Epoch : Request(m, e)
  \/ \E n \in Node : \E k \in (IF Has("batch") THEN flushed[n] + 1..Len(log[n]) ELSE {Len(log[n])}) : Flush(n, k)
  \/ \E n \in Node : Ack(n, AckOf(n))
  \/ \E n \in Node : \E j \in commit[n] + 1..Len(log[n]) : Commit(n, j)
  \/ \E n \in Node : \E j \in 1..commit[n] : Answer(n, j) /\ answered' # answered
  \/ Has("count") /\ \E n \in Node : (epoch[n] > 0 /\ Show(n, acked[epoch[n]][n])) \/ \E j \in commit[n] + 1..Len(log[n]) : Count(n, j)

Changing == \E n \in {n \in Node : role[n] = "leader" /\ Len(log[n]) < MaxLen} :
  (\E new \in Halves : Change(n, new)) \/ \E which \in 1..2 : Settle(n, which)

Reading == Has("read") /\ (ReadEnd \/ \E n \in Node : ReadStart(n) \/ Echo(n))

Installing == Has("install") /\ \E n \in Node, e \in Epoch : \E i \in commit[n] + 1..Len(leaderLog[e]) :
  \E kept \in BOOLEAN : Install(n, e, i, kept)

Crashing == \E n \in Node : \E l \in MayBeFound(n) :
  \E c \in {0} \cup (IF Has("point") THEN {Min(commit[n], flushed[n])} ELSE {}) : Crash(n, l, c) /\ node' # node

Next == Elect \/ Replication \/ Changing \/ Reading \/ Installing \/ Crashing

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
OneLeaderAnEpoch == \A a, b \in Node : role[a] = "leader" /\ role[b] = "leader" /\ epoch[a] = epoch[b] => a = b

(* No index is ever committed with two entries. *)
Agreement == \A a, b \in committed : a[1] = b[1] => a[2] = b[2]

(* The leader of any later epoch has every committed entry. *)
Completeness == \A n \in Node : role[n] = "leader" =>
  \A c \in committed : c[3] < epoch[n] => IF Len(log[n]) < c[1] THEN FALSE ELSE log[n][c[1]] = c[2]

(* Every index that a node considers committed is committed. *)
CommitIsTrue == \A n \in Node : \A i \in 1..commit[n] : IF i > Len(log[n]) THEN FALSE ELSE \E c \in committed : c[1] = i /\ c[2] = log[n][i]

(* Every acknowledged write stays on W disks of the voters (no disk is lost here). While a joint configuration is committed, *)
(* one half suffices, because a leader needs votes from both. *)
OnDisks ==
  LET halves == Latest({c \in configs : c.index = 0 \/ \E d \in committed : d[1] = c.index /\ d[2] = c.epoch}).halves
      OnDisk(m, a) == IF flushed[m] < a[1] THEN FALSE ELSE log[m][a[1]] = a[2]
  IN \A a \in answered : \E i \in DOMAIN halves : Cardinality({m \in halves[i].voters : OnDisk(m, a)}) >= halves[i].w

(* A node keeps what it acknowledged for the rest of that epoch, so the leader's match index never decreases [R1]. *)
AckedIsKept == \A n \in Node : epoch[n] > 0 =>
  LET i == acked[epoch[n]][n] IN i <= flushed[n] /\ Common(leaderLog[epoch[n]], log[n]) >= i

Linearizable == ~badRead

EpochsGrow == \A n \in Node : \A i \in 1..Len(log[n]) : log[n][i] <= epoch[n] /\ (i > 1 => log[n][i - 1] <= log[n][i])

(* A restart always finds the flushed entries. *)
FlushedIsKept == \A n \in Node : flushed[n] <= Len(log[n]) /\ \A l \in MayBeFound(n) : Common(l, log[n]) >= flushed[n]

=============================================================================
