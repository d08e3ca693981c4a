package io.ngrid.node.state;

import io.ngrid.api.DeliveryId;
import io.ngrid.api.consumer.Standing;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.queue.Deadlines;
import io.ngrid.node.state.queue.DeliveryLimits;
import io.ngrid.node.state.queue.DeliveryRecord;
import io.ngrid.node.state.queue.KeyDeliveries;
import io.ngrid.node.state.queue.QueueState;
import io.ngrid.spi.settings.Settings;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Reads from a node's replica whether a delivery may still be started. The replica can be older than the delivery. */
public final class DeliveryStanding {
    /** Stands for a log time that the replica does not show. */
    public static final long UNKNOWN = Long.MIN_VALUE;

    /** The most by which a deadline is rounded up [Q7]. */
    private static final long ROUNDING_NANOS = Deadlines.roundUp(1);

    private DeliveryStanding() {}

    /**
     * Returns {@link Standing#HELD} unless the replica proves something else.
     *
     * @param logTime a lower bound of the current log time, which can be far ahead of the replica's last entry;
     *     asked only if the element has a TTL
     */
    public static Standing of(GridState replica, DeliveryRef id, LongSupplier logTime) {
        QueueState queue = queue(replica, id);
        if (queue == null) {
            // A dead-letter queue has the creation index of its source, but can be created later [Q21].
            boolean deleted = replica.appliedIndex() >= id.created()
                    && !replica.queues().values().exists(other -> other.created() == id.created());
            return deleted ? Standing.REMOVED : Standing.HELD;
        }
        if (queue.totals().receipts() < id.receipt()) {
            return Standing.HELD; // the replica has not applied the receive [Q2]
        }
        DeliveryRecord lease = lease(queue, id);
        if (lease == null) {
            return queue.contains(id.sequence()) ? Standing.LEASE_ENDED : Standing.REMOVED;
        }
        if (queue.isPaused()) {
            return Standing.PAUSED;
        }
        // Must not be stricter than DeliveryExecution, or a released element would be received again.
        long expiry = queue.expiry(id.sequence(), lease);
        boolean expired = expiry != DeliveryRecord.NO_DEADLINE
                && replica.expiry()
                        .isExpired(queue, id.sequence(), lease, Math.max(logTime.getAsLong(), replica.time()));
        return expired ? Standing.EXPIRED : Standing.HELD;
    }

    /**
     * A lower bound of the log time of a receive whose lease was never extended, or {@link #UNKNOWN}.
     *
     * @param leaseNanos the lease that the receive asked for
     */
    public static long receiveTime(GridState replica, DeliveryRef id, long leaseNanos) {
        QueueState queue = queue(replica, id);
        DeliveryRecord lease = queue == null ? null : lease(queue, id);
        // A deadline may have been moved to the end of a grace period [Q8].
        return lease == null || lease.deadline() <= replica.expiry().graceEnd()
                ? UNKNOWN
                : lease.deadline() - leaseNanos - ROUNDING_NANOS;
    }

    /** Whether the replica shows the last element of a receive from a queue as still leased to it. */
    public static boolean isLeased(GridState replica, String queue, Result.Received received) {
        QueueState state = replica.queue(queue);
        List<Long> sequences = received.sequences();
        return state != null
                && state.created() == received.queue()
                && lease(
                                state,
                                new DeliveryRef(
                                        queue,
                                        received.queue(),
                                        sequences.get(sequences.size() - 1),
                                        received.receipt()))
                        != null;
    }

    /** Whether an element may follow one of a queue's deliveries [Q41]. True if the replica is older than one of them. */
    public static boolean mayHaveFollower(GridState replica, String name, List<DeliveryId> held) {
        QueueState queue = replica.queue(name);
        QueueState indexed = queue == null ? null : queue.withIndexedKeys();
        for (DeliveryId id : held) {
            boolean may = indexed == null || indexed.created() != id.queue()
                    ? replica.appliedIndex() < id.queue()
                    : indexed.totals().receipts() < id.receipt() || hasFollower(indexed, id, replica.time());
            if (may) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasFollower(QueueState queue, DeliveryId id, long now) {
        DeliveryRecord lease = lease(queue, new DeliveryRef("", id.queue(), id.sequence(), id.receipt()));
        return lease != null
                && lease.orderingKey() != 0
                && !queue.isBlocked()
                && DeliveryLimits.rate(queue) == null // the consumers of a limited queue do not prefetch groups [Q56]
                && !Settings.IN_FLIGHT_MAX.isSet(queue.settings().deliveries())
                && KeyDeliveries.notBefore(queue, lease.orderingKey()) <= now
                && queue.origin() == null
                && Receives.follower(queue, lease.orderingKey(), now) != 0;
    }

    private static @Nullable DeliveryRecord lease(QueueState queue, DeliveryRef id) {
        DeliveryRecord record = queue.record(id.sequence());
        return record != null && record.receipt() == id.receipt() ? record : null;
    }

    private static @Nullable QueueState queue(GridState replica, DeliveryRef id) {
        QueueState queue = replica.queue(id.queue());
        return queue != null && queue.created() == id.created() ? queue : null;
    }
}
