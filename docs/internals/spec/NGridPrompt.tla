---------------------------- MODULE NGridPrompt ----------------------------
(***************************************************************************)
(* A change of members or of W takes so many steps that hardly a walk      *)
(* through NGrid begins one.  Here disks, acknowledgements, commits and    *)
(* answers are prompt: while one of them is due, nothing else happens, and *)
(* nothing crashes.  All that happens here is allowed by NGrid.            *)
(***************************************************************************)
EXTENDS NGrid

(* Nodes that have something to flush or acknowledge, and what a leader may commit and answer. *)
Flushes == {n \in Node : flushed[n] < Len(log[n])}
Acks == {n \in Node : epoch[n] > 0 /\ role[n] # "candidate" /\ AckOf(n) > acked[epoch[n]][n]}
Own(n, from, to) == {i \in from..to : role[n] = "leader" /\ log[n][i] = epoch[n]}
Commits(n) == {i \in Own(n, commit[n] + 1, Len(log[n])) : Enough(n, Holders(epoch[n], i), C)}
Answers(n) == {i \in Own(n, 1, commit[n]) : <<i, epoch[n]>> \notin answered /\ Enough(n, Holders(epoch[n], i), Disks)}

Idle == Flushes = {} /\ Acks = {} /\ \A n \in Node : Commits(n) = {} /\ Answers(n) = {}

(* What is due, one after the other: their order makes no difference. *)
Due ==
  LET One(S) == CHOOSE x \in S : TRUE IN
  IF Flushes # {} THEN LET n == One(Flushes) IN Flush(n, Len(log[n]))
  ELSE IF Acks # {} THEN LET n == One(Acks) IN Ack(n, AckOf(n))
  ELSE \E n \in Node : \/ \E i \in Commits(n) : Commit(n, i)
                       \/ Commits(n) = {} /\ \E i \in Answers(n) : Answer(n, i)

PromptNext ==
  \/ Due
  \/ Idle /\ Elect
  \/ Idle /\ \E m \in Node, e \in Epoch : Request(m, e)
  \/ Idle /\ Changing
  \/ Idle /\ Reading
  \/ Idle /\ Installing

=============================================================================
