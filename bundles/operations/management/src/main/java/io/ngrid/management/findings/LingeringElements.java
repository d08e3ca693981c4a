package io.ngrid.management.findings;

import io.ngrid.spi.view.NodeStatus.Blocker;
import io.ngrid.spi.view.NodeStatus.DeliveryView;

/**
 * Follows the two elements of a queue that can stay behind while it completes others: the next one, which no selector may match, and the
 * oldest, which may return without a failed attempt. The cluster records neither, so this compares samples. Not thread-safe.
 */
final class LingeringElements {
    private long observedAt;

    private long next = -1;
    private long nextMillis;

    /** The number of elements that have expired or were dropped. */
    private long discarded;

    /** The time for which the next element has changed only by being discarded, while the clients had nothing to do. */
    private long discardingMillis;

    private long oldest = -1;
    private int failures;

    /** The time for which the oldest has been the next. Unlike {@link #nextMillis}, it only pauses while higher priorities overtake it. */
    private long oldestNextMillis;

    private long delivery;
    private int deliveries;
    private long firstDeliveryAt;
    private long lastDeliveryAt;

    LingeringElements(long now) {
        observedAt = now;
    }

    /** @param selective whether all clients of the queue have selectors */
    void observe(DeliveryView queue, Blocker element, boolean selective, long now) {
        long unselectedMillis = selective && next >= 0 && queue.next() == next ? now - observedAt : 0;
        observeDiscards(queue, selective, now - observedAt);
        observedAt = now;
        nextMillis = queue.next() == next ? nextMillis + unselectedMillis : 0;
        next = queue.next();
        if (element.sequence() != oldest || QueueProgress.failures(element) != failures) {
            oldest = element.sequence();
            failures = QueueProgress.failures(element);
            oldestNextMillis = 0;
            deliveries = 0;
        }
        oldestNextMillis += next == oldest ? unselectedMillis : 0;
        if (queue.oldestDelivery() != 0 && queue.oldestDelivery() != delivery) {
            delivery = queue.oldestDelivery();
            oldestNextMillis = 0;
            firstDeliveryAt = deliveries == 0 ? now : firstDeliveryAt;
            lastDeliveryAt = now;
            deliveries++;
        }
    }

    /** Clients that hold elements may merely be too slow, so that time does not count. */
    private void observeDiscards(DeliveryView queue, boolean selective, long elapsedMillis) {
        long total = queue.expired() + queue.dropped();
        if (!selective || next < 0 || queue.next() < 0 || (queue.next() != next && total <= discarded)) {
            discardingMillis = 0;
        } else if (queue.inFlight() == 0 && (total > discarded || discardingMillis > 0)) {
            discardingMillis += elapsedMillis;
        }
        discarded = total;
    }

    /** Whether elements have kept expiring or being dropped for the given time, although clients with selectors were idle. */
    boolean discardsUnselected(long millis) {
        return discardingMillis >= millis;
    }

    /** The element that clients with selectors have left first in line for the given time; -1 if there is none. */
    long unselected(long millis) {
        if (oldestNextMillis >= millis) {
            return oldest;
        }
        return nextMillis >= millis ? next : -1;
    }

    /** Whether the oldest element has kept returning for the given time, and has also been delivered within it. */
    boolean keepsReturning(long millis) {
        return deliveries >= StuckQueues.FAILURES
                && lastDeliveryAt - firstDeliveryAt >= millis
                && observedAt - lastDeliveryAt < millis;
    }
}
