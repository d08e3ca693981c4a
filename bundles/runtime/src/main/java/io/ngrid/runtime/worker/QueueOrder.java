package io.ngrid.runtime.worker;

import io.ngrid.api.DistributedQueue;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether the queue is strictly ordered. A strict queue delivers one batch at a time but does not order
 * processing within a batch, so a consumer must hold only one of its elements. The setting can change at any time, even
 * while a receive is waiting.
 */
final class QueueOrder {
    private static final Logger LOG = LoggerFactory.getLogger(QueueOrder.class);
    private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final DistributedQueue<?> queue;
    private volatile boolean strict = true;
    private volatile long refreshNanos = System.nanoTime();

    QueueOrder(DistributedQueue<?> queue) {
        this.queue = queue;
    }

    boolean isStrict() {
        return strict;
    }

    /** Returns how many elements to request. */
    int limit(int wanted) {
        return strict ? 1 : wanted;
    }

    /** Returns how many elements of a newly received batch the consumer may keep. */
    int usable(int received, int wanted) {
        boolean limited = received > 0 && limit(wanted) < wanted;
        boolean refresh = received > 1 || (limited && System.nanoTime() - refreshNanos >= 0);
        return refresh && isStrictNow() ? 1 : received;
    }

    /** Queries the cluster. On failure, assumes strict order, which is safe for every queue. */
    boolean isStrictNow() {
        boolean result = true;
        try {
            result = queue.isStrictlyOrdered();
            refreshNanos = System.nanoTime() + REFRESH_NANOS;
        } catch (RuntimeException e) {
            LOG.debug("queue={}: cannot read its order", queue.name(), e);
            refreshNanos = System.nanoTime();
        }
        strict = result;
        return result;
    }
}
