package io.ngrid.node.client.session;

import io.ngrid.api.DistributedQueue;
import io.ngrid.node.command.DeliveryAction;
import java.util.HashMap;
import java.util.Map;

/**
 * Lowers the maximum of receives from a queue whose batches take too long to arrive [R8]. On a slow link, every such receive would otherwise
 * outlast its timeout or its lease, and use up the attempts of its elements. Event loop only.
 */
final class ReceiveSizes {
    /** Bounds the entries of queues that are no longer used. */
    private static final int MAX_QUEUES = 1_000;

    private final long targetNanos;
    private final Map<String, Integer> limits = new HashMap<>();

    ReceiveSizes(long targetNanos) {
        this.targetNanos = targetNanos;
    }

    int limit(PendingWrite write) {
        Integer limit = write.action instanceof DeliveryAction.Receive receive ? limits.get(receive.queue()) : null;
        return limit == null ? Integer.MAX_VALUE : limit;
    }

    /** Called for each part of a response except the last, so that a receive that times out is measured too. */
    void onPart(PendingWrite write, int receivedElements, long nanos) {
        if (write.action instanceof DeliveryAction.Receive receive && write.attempts == 1 && nanos > targetNanos) {
            if (limits.size() >= MAX_QUEUES) {
                limits.clear();
            }
            limits.put(receive.queue(), (int) Math.max(1, receivedElements * targetNanos / nanos));
        }
    }

    /** Doubles a limit that a receive has reached without a late part. */
    void onReceived(PendingWrite write, int elements) {
        if (write.action instanceof DeliveryAction.Receive receive && elements == limit(write)) {
            limits.compute(
                    receive.queue(),
                    (queue, limit) -> 2 * elements < DistributedQueue.MAX_RECEIVE ? 2 * elements : null);
        }
    }
}
