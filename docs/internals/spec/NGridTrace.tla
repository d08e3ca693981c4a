----------------------------- MODULE NGridTrace -----------------------------
(***************************************************************************)
(* Checks recorded runs against the specification. Each run is a single    *)
(* path from a newly formed cluster [M1], with no hidden steps; its next   *)
(* step is taken if NGrid allows it. For each run, TLC prints "accepted",  *)
(* or "rejected" with the step and the specified state of the node.        *)
(***************************************************************************)
EXTENDS NGridSteps, TLC

VARIABLES run, at

(* All nodes hold the formation entry of epoch 1, which has no leader or candidate. This is equivalent to a leader having *)
(* replicated its no-op to all disks and stepped down. *)
Formed ==
  /\ epoch = [n \in Node |-> 1] /\ voted = [n \in Node |-> None]
  /\ log = [n \in Node |-> <<1>>] /\ flushed = [n \in Node |-> 1] /\ stale = [n \in Node |-> {}]
  /\ role = [n \in Node |-> "follower"] /\ votes = [n \in Node |-> {}]
  /\ verified = [n \in Node |-> 0] /\ commit = [n \in Node |-> 0]
  /\ asked = {}
  /\ leaderLog = [e \in Epoch |-> <<>>] /\ leaderCommit = [e \in Epoch |-> 0]
  /\ configs = {[epoch |-> 0, index |-> 0, halves |-> <<First>>]}
  /\ acked = [e \in Epoch |-> [n \in Node |-> 0]]
  /\ shown = [e \in Epoch |-> [index |-> 0, by |-> None]]
  /\ fetch = {} /\ read = <<>>
  /\ committed = {} /\ answered = {} /\ badRead = FALSE

(* Runs: a sequence of runs, each a sequence of steps. *)
TraceInit(Runs) == Formed /\ run \in 1..Len(Runs) /\ at = 1

Seen(s) ==
  LET n == s[2] IN
  [role |-> role[n], epoch |-> epoch[n], voted |-> voted[n], last |-> End(log[n]), flushed |-> flushed[n],
   verified |-> verified[n], commit |-> commit[n], votes |-> votes[n], acked |-> acked[epoch[n]],
   leaderLog |-> End(leaderLog[epoch[n]]), read |-> read]

(* The invariants are checked at the end of a run, since the history variables retain all commits and responses. *)
Holds == Agreement /\ Completeness /\ CommitIsTrue /\ OnDisks /\ EpochsGrow /\ FlushedIsKept

TraceNext(Runs) ==
  IF at > Len(Runs[run])
  THEN /\ PrintT((IF Holds THEN "accepted " ELSE "broken ") \o ToString(run))
       /\ FALSE
  ELSE LET s == Runs[run][at] IN
       \/ Step(s) /\ at' = at + 1 /\ UNCHANGED run
       \/ /\ ~ENABLED Step(s)
          /\ PrintT("rejected " \o ToString(run) \o " " \o ToString(at) \o " has " \o ToString(Seen(s)))
          /\ FALSE

Place == <<run, at>>

=============================================================================
