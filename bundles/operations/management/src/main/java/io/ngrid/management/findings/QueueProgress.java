package io.ngrid.management.findings;

import io.ngrid.spi.admin.KeyWaits;
import io.ngrid.spi.view.ConsumerReport;
import io.ngrid.spi.view.NodeStatus.Blocker;
import io.ngrid.spi.view.NodeStatus.DeliveryView;
import io.ngrid.spi.view.NodeStatus.QueueView;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Since when a queue has completed nothing, and since when its blocker has been failing. The age of elements shows
 * neither, because a busy queue with a backlog has old elements too.
 *
 * @param completed the number of elements that consumers had completed or turned into dead letters at {@code idleSince}
 * @param redelivered the number of redeliveries at that time
 * @param blocker the sequence of a blocker that is known to have been returned; otherwise -1
 */
record QueueProgress(long idleSince, long completed, long redelivered, long blocker, long blockerSince) {
    /**
     * Continues an earlier observation. A wait for the rate or the hold of a key restarts it, because such a wait can have any length.
     *
     * @return null if the queue is not expected to make progress
     */
    static @Nullable QueueProgress next(
            @Nullable QueueProgress before, QueueView queue, List<ConsumerReport> consumers, KeyWaits waits, long now) {
        DeliveryView deliveries = queue.deliveries();
        boolean lacksConsumer = consumers.isEmpty() && queue.size() > 0;
        if (queue.paused() || lacksConsumer || queue.size() + deliveries.inFlight() + deliveries.delayed() == 0) {
            return null;
        }
        long completed = queue.polled() + deliveries.acked() + deliveries.dead() + deliveries.deadDropped();
        boolean idle = before != null
                && !waits.all()
                && before.completed == completed
                && (queue.size() + deliveries.inFlight() > 0 || before.isRetrying(queue, consumers));
        Blocker blocker = waits.blocker() ? null : deliveries.blocker();
        long sequence = blocker == null ? -1 : blocker.sequence();
        boolean sameBlocker = before != null && before.blocker == sequence;
        return new QueueProgress(
                idle && before != null ? before.idleSince : now,
                completed,
                idle && before != null ? before.redelivered : deliveries.redelivered(),
                sameBlocker || (blocker != null && wasReturned(blocker, queue)) ? sequence : -1,
                sameBlocker && before != null ? before.blockerSince : now);
    }

    /** A release counts no attempt, but leaves a due element that is neither ready nor in flight. */
    private static boolean wasReturned(Blocker blocker, QueueView queue) {
        return failures(blocker) > 0 || (blocker.ageMillis() > 0 && !blocker.inFlight() && queue.size() == 0);
    }

    static int failures(Blocker element) {
        return element.attempts() - (element.inFlight() ? 1 : 0);
    }

    /** Whether deliveries have ended without completing their element. Released ones do not count as redeliveries. */
    boolean isRetrying(QueueView queue, List<ConsumerReport> consumers) {
        return queue.deliveries().redelivered() > redelivered
                || consumers.stream().anyMatch(consumer -> consumer.handling().samples() > 0);
    }
}
