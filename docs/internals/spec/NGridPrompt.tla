---------------------------- MODULE NGridPrompt ----------------------------
(***************************************************************************)
(* A change of voters or W takes so many steps that random walks through   *)
(* NGrid rarely begin one. Here fsyncs, acknowledgements, commits and      *)
(* responses take priority over all other steps, and no node crashes.      *)
(* Every behaviour is also one of NGrid.                                   *)
(***************************************************************************)
EXTENDS NGrid

(* Nodes with a pending flush or acknowledgement, and the indexes that a leader may commit and answer. *)
Flushes == {n \in Node : flushed[n] < Len(log[n])}
Acks == {n \in Node : epoch[n] > 0 /\ role[n] # "candidate" /\ AckOf(n) > acked[epoch[n]][n]}
Own(n, from, to) == {i \in from..to : role[n] = "leader" /\ log[n][i] = epoch[n]}
Commits(n) == {i \in Own(n, commit[n] + 1, Len(log[n])) : Enough(n, Holders(epoch[n], i), C)}
Answers(n) == {i \in Own(n, 1, commit[n]) : <<i, epoch[n]>> \notin answered /\ Enough(n, Holders(epoch[n], i), Disks)}

Idle == Flushes = {} /\ Acks = {} /\ \A n \in Node : Commits(n) = {} /\ Answers(n) = {}

(* Pending steps run in a fixed order, because their order does not matter. *)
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
