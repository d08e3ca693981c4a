package io.ngrid.simulation;

import io.ngrid.runtime.Growth;
import io.ngrid.runtime.QueueTraits;
import io.ngrid.runtime.Standing;
import io.ngrid.simulation.HeldElement.Phase;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks how a worker isolates the elements of a failed batch [W7], and how long its batches wait [W8]. */
final class BatchRules {
    /** How long a batch waits for the end of other deliveries. */
    private static final long STALL_NANOS = SimulatedCluster.SECOND;

    private final WorkerLedger ledger;
    private final WorkerProfile profile;

    /** The sequences of the elements of failed batches, until each has started alone. */
    private final Set<Long> suspects = new HashSet<>();

    /** The deliveries that were suspects when they arrived. */
    private final Set<HeldElement> returnedSuspects = new HashSet<>();

    /** The elements whose batch has a reason to start although it is incomplete. */
    private final Set<HeldElement> excused = new HashSet<>();

    private boolean mayBeStrict = true;

    /** Each call that ends after the latest failure lets a worker with prefetch keep at most one further suspect. */
    private int callsSinceFailure;

    BatchRules(WorkerLedger ledger) {
        this.ledger = ledger;
        this.profile = ledger.profile;
    }

    void handled() {
        callsSinceFailure++;
    }

    void failed(List<HeldElement> unsettled) {
        callsSinceFailure = 0;
        unsettled.forEach(element -> suspects.add(element.delivery.ref.sequence()));
        excused.addAll(ledger.held(element -> element.phase == Phase.ARRIVED)); // they can be suspects now
    }

    /** An element that must be handled alone also ends the batch before it. */
    void received(List<HeldElement> elements, QueueTraits traits) {
        List<HeldElement> returned = elements.stream()
                .filter(element -> suspects.contains(element.delivery.ref.sequence()))
                .toList();
        returnedSuspects.addAll(returned);
        if (mayBeStrict || traits.isDeliveredAlone() || !returned.isEmpty()) {
            excuse(elements.getFirst().receiver);
        }
    }

    void orderRead(WorkerLedger.AgentView agent, @Nullable Boolean strict) {
        mayBeStrict = !Boolean.FALSE.equals(strict);
        if (mayBeStrict) {
            excuse(agent);
        }
    }

    /** The batch of an element that is released or has ended can have been complete. */
    void losing(HeldElement element) {
        if (element.isUnstarted()) {
            excuse(element.receiver);
        }
    }

    private void excuse(WorkerLedger.AgentView receiver) {
        excused.addAll(ledger.held(element -> element.isUnstarted() && element.receiver.equals(receiver)));
    }

    void inspecting(List<HeldElement> batch, long now) {
        ledger.require(
                now - batch.getFirst().phaseNanos < profile.batchWaitNanos(),
                "[W8]",
                () -> batch + " waits longer than batch.wait");
    }

    void inspected(List<HeldElement> batch, Standing first, Growth growth, long now) {
        boolean canGrow = switch (growth) {
            case UNKNOWN, POSSIBLE -> true;
            case AFTER_OTHER_DELIVERIES -> now - batch.getLast().arrivedNanos < STALL_NANOS;
            case AFTER_THIS_BATCH, KEY_BACKLOG -> false;
        };
        if (first != Standing.HELD || !canGrow) {
            excused.addAll(batch);
        }
    }

    void starting(List<HeldElement> call, long now) {
        ledger.require(call.size() <= profile.batchMax(), "[W6]", () -> "a call exceeds batch.max: " + call);
        ledger.require(
                call.size() == profile.batchMax()
                        || now - call.getFirst().arrivedNanos >= profile.batchWaitNanos()
                        || call.stream().anyMatch(excused::contains),
                "[W8]",
                () -> "an incomplete batch starts although further elements could join it: " + call);
        ledger.require(
                call.size() == 1 || call.stream().noneMatch(this::isSuspect),
                "[W7]",
                () -> "an element of a failed batch is not handled alone: " + call);
        List<HeldElement> kept = ledger.held(element -> element.phase == Phase.WAITING && isSuspect(element));
        long max = ledger.handlers() + Math.min(profile.prefetch(), callsSinceFailure);
        ledger.require(kept.size() <= max, "[W7]", () -> "the worker keeps more than " + max + " suspects: " + kept);
        if (call.size() == 1) {
            suspects.remove(call.getFirst().delivery.ref.sequence());
        }
    }

    private boolean isSuspect(HeldElement element) {
        return returnedSuspects.contains(element) && suspects.contains(element.delivery.ref.sequence());
    }
}
