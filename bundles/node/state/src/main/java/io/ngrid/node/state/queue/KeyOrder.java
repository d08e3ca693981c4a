package io.ngrid.node.state.queue;

import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.ReplayLevels;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Keeps the elements of each ordering key of a queue in order, by blocking those that have to wait and activating the next [Q27]. */
public final class KeyOrder {
    private KeyOrder() {}

    /** Takes a polled element back. It precedes the other elements of its ordering key, except one that is already in flight. */
    public static QueueState unpolled(QueueState queue, long sequence, DeliveryRecord record) {
        OrderingKeys.Key key = keyOf(queue, record);
        DeliveryRecord active = key == null ? null : queue.record(key.active());
        QueueState after = withIndexedKeys(insert(queue, sequence, record)).polled(-1);
        return key == null
                        || active == null
                        || queue.hasConcurrentKeys()
                        || active.status() == DeliveryRecord.Status.IN_FLIGHT
                ? after
                : after.taken(key.active(), active.blocked());
    }

    /** The number of elements with an ordering key, except dead letters. */
    public static int orderedCount(ReadOnlyQueue queue) {
        return keys(queue).size();
    }

    /** The lowest element that waits only for its ordering key at the given time; {@link Long#MAX_VALUE} if there is none. */
    public static long firstBlocked(ReadOnlyQueue queue, long time) {
        return DeliveryState.of(queue).firstBlocked(time);
    }

    /** The element that a blocked one waits for: the first of its ordering key. For a concurrent key, it is the ready one, or 0 if no slot is free. */
    public static long blocker(ReadOnlyQueue queue, DeliveryRecord blocked) {
        if (queue.hasConcurrentKeys()) {
            return Fairness.of(queue).rotation().get(blocked.orderingKey()).ready();
        }
        return Objects.requireNonNull(keys(queue).get(blocked.orderingKey())).active();
    }

    /** Like {@link #insert}, for an element that is offered, moved or restored. In a fair queue, its delay blocks nothing [Q61]. */
    public static QueueState insertNew(QueueState queue, long sequence, DeliveryRecord record, int level) {
        boolean detaches = level >= FeatureLevel.DETACHED_DELAYS
                && queue.isFair()
                && record.isOrdered()
                && record.isScheduled()
                && !record.wasDelivered();
        return insert(queue, sequence, detaches ? record.detached(true) : record);
    }

    /** Adds an element at a sequence that the queue has already used. It is blocked if its ordering key is in use [Q27]. */
    public static QueueState insert(QueueState queue, long sequence, DeliveryRecord record) {
        boolean waitsAlone = queue.hasConcurrentKeys() && record.status() != DeliveryRecord.Status.READY;
        DeliveryRecord blocked = waitsAlone ? null : keys(queue).blocked(record);
        if (blocked != null) {
            return queue.with(queue.deliveries().with(sequence, blocked));
        }
        return record.status() == DeliveryRecord.Status.READY
                ? queue.ready(sequence, record)
                : queue.with(queue.deliveries().with(sequence, record));
    }

    /**
     * Blocks the active element of an ordering key if it has no counted attempt and a redriven dead letter must precede it [Q27].
     * {@link #unblock} then activates that one.
     */
    public static QueueState yieldToRedriven(QueueState queue, long orderingKey) {
        OrderingKeys.Key key = orderingKey == 0 ? null : keys(queue).get(orderingKey);
        if (key == null || key.redriven().isEmpty() || queue.hasConcurrentKeys()) {
            return queue;
        }
        DeliveryRecord active = queue.record(key.active());
        if (active == null || !key.yieldsToRedriven(key.active(), active)) {
            return queue;
        }
        return active.status() == DeliveryRecord.Status.READY
                ? queue.taken(key.active(), active.blocked())
                : queue.with(queue.deliveries().with(key.active(), active.blocked()));
    }

    /**
     * Blocks an element that has just returned if an earlier one of its key is blocked. It has overtaken that one while the key was
     * concurrent [Q60], or before a poll was undone.
     */
    public static QueueState yieldToEarlier(QueueState queue, long sequence, long orderingKey) {
        OrderingKeys.Key key = orderingKey == 0 || queue.hasConcurrentKeys()
                ? null
                : keys(queue).get(orderingKey);
        DeliveryRecord active = key == null || key.active() != sequence ? null : queue.record(sequence);
        return key != null && active != null && key.hasOvertaken(sequence, active)
                ? queue.taken(sequence, active, active.blocked())
                : queue;
    }

    /** Prepares for {@link #follower}. */
    public static QueueState withIndexedKeys(QueueState queue) {
        return queue.with(queue.deliveries().with(keys(queue).indexed()));
    }

    /** The element that can be leased behind the in-flight ones of an ordering key, or 0 [Q41]. Disregards the key's rate and hold. */
    public static long follower(ReadOnlyQueue queue, long orderingKey, long now) {
        OrderingKeys.Key key = keys(queue).get(orderingKey);
        long next = key == null ? 0 : ConcurrentKeys.next(queue, orderingKey);
        DeliveryRecord record =
                key == null || next <= (queue.hasConcurrentKeys() ? 0 : key.last()) ? null : queue.record(next);
        return record != null
                        && !record.isDamaged()
                        && (record.status() == DeliveryRecord.Status.READY || record.blockedOnlyFrom() <= now)
                        && QueueTimes.expiry(queue, next, record) > now
                ? next
                : 0;
    }

    /**
     * Ends the leases that follow an in-flight element in its ordering key, without counting their attempts [Q41]. The leases of a concurrent
     * key are independent, and remain.
     *
     * @param dropped receives the superseded leases, which leave the queue [Q62]
     */
    public static QueueState withoutFollowers(
            QueueState queue, long sequence, DeliveryRecord record, LongConsumer dropped) {
        QueueState after = queue;
        for (long last = lastUnblocked(queue, record); last > sequence; last = lastUnblocked(after, record)) {
            DeliveryRecord lease = Objects.requireNonNull(after.record(last));
            if (lease.status() != DeliveryRecord.Status.IN_FLIGHT) { // the key was concurrent [Q60]
                after = after.taken(last, lease, lease.blocked());
                continue;
            } else if (lease.isSuperseded()) {
                dropped.accept(last);
                after = after.withoutHeld(last);
                continue;
            }
            lease = lease.lastError().forClient() ? lease.seen() : lease; // [Q45]
            after = after.withHeld(last, lease.ready(lease.attempts() - 1).blocked());
        }
        return after;
    }

    private static long lastUnblocked(ReadOnlyQueue queue, DeliveryRecord record) {
        OrderingKeys.Key key = keyOf(queue, record);
        return key == null || queue.hasConcurrentKeys() ? 0 : key.last();
    }

    /**
     * Gives a held element the record with which it waits for its next delivery. It is blocked if it follows another lease [Q41]. In a
     * concurrent key, it is blocked if it is due, and {@link #unblock} then chooses the ready element.
     */
    public static QueueState requeued(QueueState queue, long sequence, DeliveryRecord record) {
        if (record.isDetached()) {
            return insert(queue, sequence, record.detached(false));
        }
        OrderingKeys.Key key = keyOf(queue, record);
        if (key != null
                && (queue.hasConcurrentKeys()
                        ? record.status() == DeliveryRecord.Status.READY
                        : key.active() != sequence || !key.followers().isEmpty())) {
            return queue.withHeld(sequence, record.blocked());
        }
        return record.status() == DeliveryRecord.Status.READY
                ? queue.ready(sequence, record)
                : queue.withHeld(sequence, record);
    }

    /** Activates the next element of each ordering key that has lost its active element [Q27], or that has a free slot [Q59]. */
    public static QueueState unblock(QueueState queue, long now, int level) {
        QueueState after = withSuccessors(queue, now, level);
        if (!queue.isFair()) {
            return after;
        }
        return Turns.withSharedTurn(
                after.fairness().changed().isEmpty() ? after : ConcurrentKeys.settle(after, now, level));
    }

    private static QueueState withSuccessors(QueueState queue, long now, int level) {
        if (keys(queue).released().isEmpty()) {
            return queue;
        }
        boolean redrivenFirst = level >= ReplayLevels.BLOCKED_ELEMENTS;
        QueueState after = queue.with(queue.deliveries().with(keys(queue).withoutReleased()));
        for (long key : keys(queue).released()) {
            long sequence = keys(after).successor(key, redrivenFirst);
            after = sequence == 0 ? after : activated(after, sequence, now, level);
        }
        return after;
    }

    /** Makes a blocked element ready, or lets it wait for its own delay. */
    static QueueState activated(QueueState queue, long sequence, long now, int level) {
        DeliveryRecord record = Objects.requireNonNull(queue.record(sequence));
        long due = record.deadline() == DeliveryRecord.NO_DEADLINE ? now : Math.max(now, record.deadline());
        // The expiry scan has passed over blocked elements, so an expired one is left to the processing of deadlines.
        boolean waits = due > now || QueueTimes.expiry(queue, sequence, record) <= now;
        boolean stopsQueue =
                level >= ReplayLevels.STRICT_RETRIES && queue.isStrict() && due > now && record.wasDelivered(); // [Q6]
        DeliveryRecord.Status status = stopsQueue ? DeliveryRecord.Status.RETURNED : DeliveryRecord.Status.DELAYED;
        return waits
                ? queue.with(queue.deliveries().with(sequence, record.waiting(status, due)))
                : QueueTimes.withDueTime(queue, sequence, record, now, level)
                        .ready(sequence, record.ready(record.attempts()));
    }

    private static OrderingKeys.@Nullable Key keyOf(ReadOnlyQueue queue, DeliveryRecord record) {
        return record.isOrdered() ? keys(queue).get(record.orderingKey()) : null;
    }

    private static OrderingKeys keys(ReadOnlyQueue queue) {
        return DeliveryState.of(queue).ordering();
    }
}
