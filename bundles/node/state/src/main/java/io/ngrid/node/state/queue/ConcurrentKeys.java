package io.ngrid.node.state.queue;

import java.util.Objects;

/**
 * Keeps the invariant of a key that may have several elements in flight [Q59]: its first due element is ready while it has a free slot, and
 * its other due elements are blocked. Its delayed elements are not blocked, and block nothing.
 */
final class ConcurrentKeys {
    private ConcurrentKeys() {}

    /** Restores the invariant for the keys that have changed. */
    static QueueState settle(QueueState queue, long now, int level) {
        QueueState after = queue;
        if (!queue.fairness().conversion().firstPass()) { // otherwise the second pass settles every key
            for (long key : queue.fairness().changed().reverse()) {
                after = settle(after, key, now, level);
            }
        }
        // Blocking a key's only ready element has released the key, which has a ready element again.
        return after.with(after.deliveries()
                .with(after.deliveries().ordering().withoutReleased())
                .with(after.fairness().withoutChanged()));
    }

    private static QueueState settle(QueueState queue, long key, long now, int level) {
        Fairness fairness = queue.fairness();
        boolean hasSlot = fairness.slots().usedBy(key) < fairness.maxSlots();
        long ready = fairness.rotation().get(key).ready();
        QueueState after = queue;
        if (ready != 0) {
            DeliveryRecord record = Objects.requireNonNull(queue.record(ready));
            if (hasSlot && !isPreceded(queue, ready, record)) {
                return queue;
            }
            after = queue.taken(ready, record, record.blocked());
        }
        if (!hasSlot) {
            return after;
        }
        after = KeyOrder.withIndexedKeys(after);
        // An expired element also ends the loop. Its removal changes the key again, so the limit on transitions applies
        // [Q7].
        for (long next = firstBlocked(after, key); next != 0; next = firstBlocked(after, key)) {
            after = KeyOrder.activated(after, next, now, level);
            if (!Objects.requireNonNull(after.record(next)).awaitsRepair()) {
                break;
            }
        }
        return after;
    }

    /** Whether a returned or redriven element has to be delivered before the ready one. */
    private static boolean isPreceded(ReadOnlyQueue queue, long ready, DeliveryRecord record) {
        long next = firstBlocked(queue, record.orderingKey());
        if (next == 0) {
            return false;
        }
        boolean redriven = Objects.requireNonNull(queue.record(next)).ttlExempt();
        return redriven == record.ttlExempt() ? next < ready : redriven;
    }

    /** The element of a key that is delivered next, ready or not; 0 if none is due. The keys must be indexed. */
    static long next(ReadOnlyQueue queue, long key) {
        long ready = Fairness.of(queue).rotation().get(key).ready();
        return ready != 0 ? ready : firstBlocked(queue, key);
    }

    private static long firstBlocked(ReadOnlyQueue queue, long key) {
        OrderingKeys.Key elements = DeliveryState.of(queue).ordering().get(key);
        return elements == null ? 0 : elements.next(true);
    }
}
