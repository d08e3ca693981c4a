package io.ngrid.node.state.queue;

import io.ngrid.spi.settings.Settings;

/** Applies {@code key.capacity} to the state of a fair queue [Q63]. Keys are hashes, and 0 stands for none. */
public final class KeyCapacity {
    private KeyCapacity() {}

    /** The limit of a key; {@link Long#MAX_VALUE} if it has none. */
    public static long of(ReadOnlyQueue queue, long key) {
        Long limit = key == 0 || !queue.isFair()
                ? null
                : Settings.KEY_CAPACITY.get(queue.settings().deliveries());
        return limit == null ? Long.MAX_VALUE : limit;
    }

    /** The number of elements of a key, except dead letters. It scans the arrivals, so a queue with a limit should keep its keys indexed. */
    public static long count(ReadOnlyQueue queue, long key) {
        DeliveryState deliveries = DeliveryState.of(queue);
        return deliveries.ordering().count(key) + deliveries.detached().of(key).size();
    }

    /** The element of a key that would be delivered next, if it is due; otherwise 0. The keys must be indexed. */
    public static long nextDue(ReadOnlyQueue queue, long key, long now) {
        long next = ConcurrentKeys.next(queue, key);
        DeliveryRecord record = next == 0 ? null : queue.record(next);
        return record != null && (record.status() == DeliveryRecord.Status.READY || record.blockedOnlyFrom() <= now)
                ? next
                : 0;
    }
}
