package io.ngrid.node.state;

import io.ngrid.node.collect.OrderedMap;
import io.ngrid.node.state.ExpiryIndex.Deadline;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.queue.DeliveryRecord;
import io.ngrid.node.state.queue.DeliveryState;
import io.ngrid.node.state.queue.QueueState;
import org.jspecify.annotations.Nullable;

/**
 * The earliest deadline of each queue and map, and the grace period during which nothing expires. Immutable.
 *
 * @param deadlines one deadline per queue or map, earliest first
 * @param graceStart start of the grace period; deadlines up to this time had already passed
 * @param graceEnd end of the grace period; later deadlines do not take effect before it [Q8]
 * @param held total number of in-flight, delayed and dead-lettered elements [Q16]
 * @param ordered total number of elements with an ordering key, except dead letters
 * @param dedupKeys total number of deduplication keys
 */
public record ExpiryIndex(
        OrderedMap<Deadline, Boolean> deadlines,
        long graceStart,
        long graceEnd,
        long held,
        long ordered,
        long dedupKeys) {
    public static final ExpiryIndex EMPTY = new ExpiryIndex(OrderedMap.empty(), 0, 0, 0, 0, 0);

    /** Prefix that distinguishes map names here. It cannot occur in a queue name. */
    static final String MAP_PREFIX = "/";

    /**
     * Nothing expires for this long after a no-op entry, so that consumers can acknowledge work finished while there
     * was no leader [Q8].
     */
    static final long GRACE_NANOS = 5_000_000_000L;

    /**
     * The next deadline in a queue or map.
     *
     * @param time log time
     * @param name the queue's name, or the map's name prefixed with {@link #MAP_PREFIX}
     */
    record Deadline(long time, String name) implements Comparable<Deadline> {
        @Override
        public int compareTo(Deadline other) {
            int order = Long.compare(time, other.time);
            return order != 0 ? order : name.compareTo(other.name);
        }
    }

    /** Starts or extends the grace period after a no-op entry. */
    ExpiryIndex withGracePeriod(long before, long now) {
        return new ExpiryIndex(
                deadlines, before < graceEnd ? graceStart : before, now + GRACE_NANOS, held, ordered, dedupKeys);
    }

    /** Whether a lease, delay or TTL has expired, allowing for the grace period. */
    boolean isExpired(long end, long now) {
        return now >= (end > graceStart ? Math.max(end, graceEnd) : end);
    }

    /** The log time at which the next deadline takes effect; {@link Long#MAX_VALUE} if there is none. */
    long next(long now) {
        var first = deadlines.iterator();
        return first.hasNext()
                // [Q7] log time has already reached now
                ? Math.max(now + 1, Math.max(first.next().getKey().time(), graceEnd))
                : Long.MAX_VALUE;
    }

    /** The queue or map with the earliest expired deadline, or null. */
    @Nullable
    String firstDue(long now) {
        var first = deadlines.iterator();
        if (now < graceEnd || !first.hasNext()) {
            return null;
        }
        Deadline due = first.next().getKey();
        return due.time() <= now ? due.name() : null;
    }

    /** Accounts for a change of a queue. A null argument means that it was created or deleted. */
    public ExpiryIndex changed(@Nullable QueueState before, @Nullable QueueState after) {
        long oldDeadline = before == null ? DeliveryRecord.NO_DEADLINE : before.deadline();
        long newDeadline = after == null ? DeliveryRecord.NO_DEADLINE : after.deadline();
        QueueState any = before == null ? after : before;
        return any == null
                ? this
                : changed(any.settings().name(), oldDeadline, newDeadline, heldIn(after) - heldIn(before))
                        .counted(before, after);
    }

    /** Accounts for a change of a map. A null argument means that it was created or deleted. */
    public ExpiryIndex changed(@Nullable MapState before, @Nullable MapState after) {
        MapState any = before == null ? after : before;
        return any == null
                ? this
                : changed(
                        MAP_PREFIX + any.settings().name(),
                        before == null
                                ? DeliveryRecord.NO_DEADLINE
                                : before.history().earliestDeadline(),
                        after == null
                                ? DeliveryRecord.NO_DEADLINE
                                : after.history().earliestDeadline(),
                        0);
    }

    private ExpiryIndex changed(String name, long oldDeadline, long newDeadline, long heldDelta) {
        if (oldDeadline == newDeadline && heldDelta == 0) {
            return this;
        }
        OrderedMap<Deadline, Boolean> changed = deadlines;
        if (oldDeadline != newDeadline && oldDeadline != DeliveryRecord.NO_DEADLINE) {
            changed = changed.remove(new Deadline(oldDeadline, name));
        }
        if (oldDeadline != newDeadline && newDeadline != DeliveryRecord.NO_DEADLINE) {
            changed = changed.put(new Deadline(newDeadline, name), true);
        }
        return new ExpiryIndex(changed, graceStart, graceEnd, held + heldDelta, ordered, dedupKeys);
    }

    private ExpiryIndex counted(@Nullable QueueState before, @Nullable QueueState after) {
        DeliveryState old = before == null ? DeliveryState.NONE : before.deliveries();
        DeliveryState next = after == null ? DeliveryState.NONE : after.deliveries();
        int moreOrdered = next.ordering().size() - old.ordering().size();
        int moreKeys = next.dedup().size() - old.dedup().size();
        return moreOrdered == 0 && moreKeys == 0
                ? this
                : new ExpiryIndex(deadlines, graceStart, graceEnd, held, ordered + moreOrdered, dedupKeys + moreKeys);
    }

    /** Blocked elements have a separate limit, because at this one receives are rejected and could not unblock them. */
    private static long heldIn(@Nullable QueueState queue) {
        return queue == null
                ? 0
                : queue.origin() == null
                        ? queue.deliveries().held().all()
                                - queue.deliveries().held().blocked()
                        : queue.totalSize();
    }
}
