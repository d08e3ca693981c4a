--------------------------- MODULE NGridDirected ---------------------------
(***************************************************************************)
(* Some bugs appear only after several elections, too deep for a short     *)
(* search from the initial state. This module first runs a script of steps *)
(* that NGrid allows, and then explores all of NGrid.                      *)
(***************************************************************************)
EXTENDS NGridSteps

VARIABLE at

DirectedInit == Init /\ at = 1

DirectedNext(script) ==
  IF at <= Len(script) THEN Step(script[at]) /\ at' = at + 1
  ELSE Next /\ UNCHANGED at

=============================================================================
