package io.ngrid.simulation;

import io.ngrid.runtime.worker.core.Outcome;
import io.ngrid.runtime.worker.core.Verdict;
import io.ngrid.simulation.HeldElement.Phase;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks that each element gets the settlement that its verdict calls for, until that has a definite result [W1] [W3] [W7]. */
final class SettlementRules {
    /** What the worker owes for an element whose listener has ended. */
    private enum Duty {
        ACK,
        STEP,
        /** Its step was sent, so nothing may follow before the result. */
        STEP_RESULT,
        COUNTED_RETURN,
        UNCOUNTED_RETURN,
        /** Its batch has failed. */
        RELEASE,
        NONE
    }

    private final WorkerLedger ledger;
    private final Map<HeldElement, Duty> duties = new HashMap<>();

    /** The elements whose settlement has failed, alone or in a group. */
    private final Set<HeldElement> failed = new HashSet<>();

    /** Those of them that have not been sent again, with the agent that has learned of the failure. */
    private final Map<HeldElement, WorkerLedger.AgentView> unrepeated = new LinkedHashMap<>();

    private boolean hasGraceEnded;

    SettlementRules(WorkerLedger ledger) {
        this.ledger = ledger;
    }

    void handled(List<HeldElement> call, List<Verdict> verdicts, long now) {
        for (int i = 0; i < call.size(); i++) {
            call.get(i).enter(Phase.HANDLED, now);
            stepEnded(call.get(i), verdicts.get(i));
        }
    }

    void stepEnded(HeldElement element, Verdict verdict) {
        owe(
                element,
                switch (verdict) {
                    case DONE -> Duty.ACK;
                    case DONE_WITH_PARTS -> Duty.STEP;
                    case FAILED -> Duty.COUNTED_RETURN;
                    case UNFINISHED, REFUSED, INTERRUPTED -> Duty.UNCOUNTED_RETURN;
                    case SETTLED -> Duty.NONE;
                });
    }

    void batchFailed(List<HeldElement> call, List<HeldElement> unsettled, long now) {
        for (HeldElement element : call) {
            element.enter(Phase.HANDLED, now);
            owe(element, unsettled.contains(element) ? Duty.RELEASE : Duty.NONE);
        }
    }

    private void owe(HeldElement element, Duty duty) {
        duties.put(element, duty);
        if (duty == Duty.NONE) {
            ledger.end(element);
        }
    }

    void acknowledging(List<HeldElement> elements, boolean withParts) {
        for (HeldElement element : elements) {
            requireDuty(element, withParts ? Duty.STEP : Duty.ACK);
            ledger.require(
                    elements.size() == 1 || !(withParts || element.delivery.isWrapped),
                    "[W1]",
                    () -> element + " must be acknowledged alone, but is one of " + elements);
            if (withParts) {
                owe(element, Duty.STEP_RESULT);
            }
        }
    }

    void returning(HeldElement element, boolean counted) {
        requireDuty(element, counted ? Duty.COUNTED_RETURN : Duty.UNCOUNTED_RETURN);
    }

    void releasing(HeldElement element) {
        if (element.phase == Phase.HANDLED) {
            requireDuty(element, Duty.RELEASE);
        }
    }

    private void requireDuty(HeldElement element, Duty action) {
        unrepeated.remove(element);
        Duty duty = duties.getOrDefault(element, Duty.NONE);
        ledger.require(
                duty == action,
                duty == Duty.RELEASE ? "[W7]" : "[W1]",
                () -> "the worker sends " + action + " instead of " + duty + " for " + element);
    }

    /** The failure of a group is no result for its elements. */
    void settled(WorkerLedger.AgentView agent, List<HeldElement> elements, Outcome outcome) {
        if (outcome == Outcome.DONE || (elements.size() == 1 && !outcome.isTransient())) {
            elements.forEach(element -> owe(element, Duty.NONE));
        } else {
            failed.addAll(elements);
            elements.forEach(element -> unrepeated.put(element, agent));
        }
    }

    /** The agent turns to its next call, or has nothing left to do. */
    void continuing(WorkerLedger.AgentView agent) {
        unrepeated.forEach((element, owner) -> ledger.require(
                element.hasEnded || !owner.equals(agent),
                "[W1]",
                () -> "a failed settlement is not repeated for " + element));
    }

    void endGrace() {
        hasGraceEnded = true;
    }

    void givingUp(HeldElement element) {
        ledger.require(
                hasGraceEnded && failed.contains(element), "[W1]", () -> "the worker gives up too early on " + element);
        owe(element, Duty.NONE);
    }

    /** A closed worker does not repeat a failed release, but warns of it. */
    void terminated() {
        for (HeldElement element : ledger.held(each -> each.phase != Phase.RELEASING)) {
            ledger.require(false, "[W3]", () -> "the worker has neither settled nor released " + element);
        }
    }
}
