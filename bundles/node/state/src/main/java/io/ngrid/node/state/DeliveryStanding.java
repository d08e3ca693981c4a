package io.ngrid.node.state;

import io.ngrid.api.DeliveryId;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.queue.Deadlines;
import io.ngrid.node.state.queue.DeliveryLimits;
import io.ngrid.node.state.queue.DeliveryRecord;
import io.ngrid.node.state.queue.KeyOrder;
import io.ngrid.node.state.queue.QueueState;
import io.ngrid.node.state.queue.QueueTimes;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.runtime.Standing;
import java.util.ArrayList;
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
        ReadOnlyQueue queue = queue(replica, id);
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
        long expiry = QueueTimes.expiry(queue, id.sequence(), lease);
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
        ReadOnlyQueue queue = queue(replica, id);
        DeliveryRecord lease = queue == null ? null : lease(queue, id);
        // A deadline may have been moved to the end of a grace period [Q8].
        return lease == null || lease.deadline() <= replica.expiry().graceEnd()
                ? UNKNOWN
                : lease.deadline() - leaseNanos - ROUNDING_NANOS;
    }

    /** Whether the replica shows that the job of a delivery has been replaced or cancelled [Q62]. */
    public static boolean isSuperseded(GridState replica, DeliveryRef id) {
        ReadOnlyQueue queue = queue(replica, id);
        DeliveryRecord lease = queue == null ? null : lease(queue, id);
        return lease != null && lease.isSuperseded();
    }

    /** Whether the replica shows the last element of a receive from a queue as still leased to it. */
    public static boolean isLeased(GridState replica, String queue, Result.Received received) {
        ReadOnlyQueue state = replica.queue(queue);
        List<Long> sequences = received.sequences();
        return state != null
                && state.created() == received.queue()
                && lease(state, new DeliveryRef(queue, received.queue(), sequences.getLast(), received.receipt()))
                        != null;
    }

    /**
     * The elements that can follow a queue's deliveries [Q41].
     *
     * @param isDue whether one of them may be received now; also true if the replica is older than one of the deliveries
     * @param waiting otherwise those that a rate or hold delays at the time of the replica [Q59]. Only the leader knows whether it still does
     */
    public record Followers(boolean isDue, List<Long> waiting) {
        private static final Followers DUE = new Followers(true, List.of());
    }

    public static Followers followers(GridState replica, String name, List<DeliveryId> held) {
        ReadOnlyQueue queue = replica.queue(name);
        ReadOnlyQueue indexed = queue == null ? null : KeyOrder.withIndexedKeys(QueueState.of(queue));
        List<Long> waiting = new ArrayList<>();
        for (DeliveryId id : held) {
            if (indexed == null || indexed.created() != id.queue()) {
                if (replica.appliedIndex() < id.queue()) {
                    return Followers.DUE;
                }
                continue;
            }
            long follower = follower(indexed, id, replica.time());
            if (indexed.totals().receipts() < id.receipt()
                    || (follower != 0 && isDue(indexed, follower, replica.time()))) {
                return Followers.DUE;
            } else if (follower != 0) {
                waiting.add(follower);
            }
        }
        return new Followers(false, waiting);
    }

    private static long follower(ReadOnlyQueue queue, DeliveryId id, long now) {
        DeliveryRecord lease = lease(queue, new DeliveryRef("", id.queue(), id.sequence(), id.receipt()));
        // A gateway would prefetch the groups of a limited queue [Q56]. In a fair one, it follows them only if no other
        // element is ready.
        boolean isFollowed = queue.isFair() ? DeliveryLimits.inFlightRoom(queue) > 0 : !DeliveryLimits.applyTo(queue);
        return lease != null && lease.orderingKey() != 0 && isFollowed && !queue.isBlocked() && queue.origin() == null
                ? Receives.follower(queue, lease.orderingKey(), now)
                : 0;
    }

    private static boolean isDue(ReadOnlyQueue queue, long sequence, long now) {
        return DeliveryLimits.nextDelivery(queue, List.of(sequence), now) <= now;
    }

    private static @Nullable DeliveryRecord lease(ReadOnlyQueue queue, DeliveryRef id) {
        DeliveryRecord record = queue.record(id.sequence());
        return record != null && record.receipt() == id.receipt() ? record : null;
    }

    private static @Nullable ReadOnlyQueue queue(GridState replica, DeliveryRef id) {
        ReadOnlyQueue queue = replica.queue(id.queue());
        return queue != null && queue.created() == id.created() ? queue : null;
    }
}
