package io.ngrid.node.state;

import io.ngrid.node.command.Command;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.FailureText;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.queue.DeliveryRecord;
import io.ngrid.node.state.queue.QueueState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Sets aside the elements that no reachable member can read, and reinstates repaired ones [D7]. */
final class DamageExecution {

    private final Execution execution;

    DamageExecution(Execution execution) {
        this.execution = execution;
    }

    /** Returns the number of elements that have changed. */
    Result mark(Command.MarkDamaged command) {
        long changed = 0;
        for (long sequence : command.sequences()) {
            QueueState queue = queue(command.queue(), command.created());
            if (queue == null || !queue.contains(sequence)) {
                continue;
            }
            DeliveryRecord record = queue.record(sequence);
            if (command.damaged() && (record == null || !record.isDamaged())) {
                execution.store(queue, queue.setAside(sequence));
                changed++;
            } else if (!command.damaged() && record != null && record.isDamaged()) {
                reinstate(queue, sequence, record.withDamage(false));
                changed++;
            }
        }
        return new Result.Count(changed);
    }

    private void reinstate(QueueState queue, long sequence, DeliveryRecord repaired) {
        if (repaired.awaitsRepair()) {
            execution.deliveries().requeue(queue, sequence, repaired, repaired.attempts(), 0, FailureText.NONE);
        } else {
            execution.store(queue, queue.withHeld(sequence, repaired));
        }
    }

    /** Ends the leases of unreadable elements without counting the attempt, and returns the deliveries that remain. */
    Result amend(Result.Received received, ElementAction.ReturnDamaged action) {
        Set<Long> damaged = new HashSet<>(action.sequences());
        DeliveryExecution deliveries = execution.deliveries();
        for (int position : returned(received, action.queue(), damaged)) {
            long sequence = received.sequences().get(position);
            QueueState queue = execution.queue(action.queue());
            DeliveryRecord lease =
                    queue == null ? null : deliveries.validLease(queue, received.queue(), sequence, received.receipt());
            if (queue != null && lease != null) {
                deliveries.endAttempt(
                        queue,
                        sequence,
                        damaged.contains(sequence) ? lease.withDamage(true) : lease,
                        false,
                        0,
                        FailureText.NONE);
            }
        }
        return deliveries.stillValid(action.queue(), received);
    }

    /** Puts unreadable elements back into their queue, and returns the result that replaces the stored one. */
    Result amend(Result.Polled polled, ElementAction.ReturnDamaged action) {
        Set<Long> damaged = new HashSet<>(action.sequences());
        List<Long> remaining = new ArrayList<>(polled.sequences());
        for (int position : returned(polled, action.queue(), damaged)) {
            long sequence = remaining.set(position, Result.Polled.RETURNED);
            PolledElements.returnAfterDamage(execution, action.queue(), polled, position, damaged.contains(sequence));
        }
        return new Result.Polled(polled.queue(), remaining, polled.orderingKeys(), polled.options());
    }

    /**
     * The positions of the damaged elements in a result. Those that follow one return too if the queue is strict or fair, or if they are leased:
     * the result of a receive has no placeholders, and its remaining bodies must keep their positions.
     */
    private List<Integer> returned(Result result, String name, Set<Long> damaged) {
        QueueState queue = queue(name, result.elementQueue());
        boolean withRest = result instanceof Result.Received || (queue != null && (queue.isStrict() || queue.isFair()));
        List<Integer> positions = new ArrayList<>();
        for (int position = 0; position < result.elements().size(); position++) {
            long sequence = result.elements().get(position);
            if (sequence != Result.Polled.RETURNED
                    && (damaged.contains(sequence) || (withRest && !positions.isEmpty()))) {
                positions.add(position);
            }
        }
        return positions;
    }

    private @Nullable QueueState queue(String name, long created) {
        QueueState queue = execution.queue(name);
        return queue != null && queue.created() == created ? queue : null;
    }
}
