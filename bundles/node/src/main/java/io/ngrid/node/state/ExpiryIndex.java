package io.ngrid.node.state;

import io.ngrid.node.collect.OrderedMap;
import io.ngrid.node.state.ExpiryIndex.Deadline;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.queue.DeliveryRecord;
import io.ngrid.node.state.queue.QueueState;
import org.jspecify.annotations.Nullable;

/**
 * When something in the state ends by itself, and when nothing does. Immutable.
 *
 * @param dues the queues and maps in which something ends, the earliest first
 * @param quietSince what had ended by this time has ended
 * @param quietUntil nothing else ends before this time [Q8]
 * @param held elements of all queues that are in flight, wait, or are dead letters [Q16]
 */
public record ExpiryIndex(OrderedMap<Deadline, Boolean> dues, long quietSince, long quietUntil, long held) {
    /** Nothing has an end. */
    public static final ExpiryIndex EMPTY = new ExpiryIndex(OrderedMap.empty(), 0, 0, 0);

    /** What the name of a map begins with here; no queue's does. */
    static final String MAP = "/";

    /** After an empty entry nothing ends for so long: whoever finished while nobody led can still say so [Q8]. */
    static final long QUIET_NANOS = 5_000_000_000L;

    /**
     * The end that comes next in a queue or map.
     *
     * @param time log time
     * @param queue name of the queue, or of the map behind {@link #MAP}
     */
    record Deadline(long time, String queue) implements Comparable<Deadline> {
        @Override
        public int compareTo(Deadline other) {
            int order = Long.compare(time, other.time);
            return order != 0 ? order : queue.compareTo(other.queue);
        }
    }

    /** After an empty entry. */
    ExpiryIndex quiet(long before, long now) {
        return new ExpiryIndex(dues, before < quietUntil ? quietSince : before, now + QUIET_NANOS, held);
    }

    /** Whether a lease, a delay or a time to live is over. */
    boolean isOver(long end, long now) {
        return now >= (end > quietSince ? Math.max(end, quietUntil) : end);
    }

    /** When the next entry changes something by itself; {@link Long#MAX_VALUE} for never. */
    long next(long now) {
        var first = dues.iterator();
        return first.hasNext()
                ? Math.max(now + 1, Math.max(first.next().getKey().time(), quietUntil)) // [Q7] the log has reached now
                : Long.MAX_VALUE;
    }

    /** The queue or map in which something ended first, or null if nothing has. */
    @Nullable
    String firstDue(long now) {
        var first = dues.iterator();
        if (now < quietUntil || !first.hasNext()) {
            return null;
        }
        Deadline due = first.next().getKey();
        return due.time() <= now ? due.queue() : null;
    }

    /** A queue has changed; null where there was or is none. */
    public ExpiryIndex changed(@Nullable QueueState before, @Nullable QueueState after) {
        long was = before == null ? DeliveryRecord.NO_END : before.deadline();
        long is = after == null ? DeliveryRecord.NO_END : after.deadline();
        QueueState any = before == null ? after : before;
        return any == null ? this : changed(any.settings().name(), was, is, heldIn(after) - heldIn(before));
    }

    /** A map has changed; null where there was or is none. */
    public ExpiryIndex changed(@Nullable MapState before, @Nullable MapState after) {
        MapState any = before == null ? after : before;
        return any == null
                ? this
                : changed(
                        MAP + any.settings().name(),
                        before == null
                                ? DeliveryRecord.NO_END
                                : before.history().earliestEnd(),
                        after == null ? DeliveryRecord.NO_END : after.history().earliestEnd(),
                        0);
    }

    private ExpiryIndex changed(String name, long was, long is, long more) {
        if (was == is && more == 0) {
            return this;
        }
        OrderedMap<Deadline, Boolean> changed = dues;
        if (was != is && was != DeliveryRecord.NO_END) {
            changed = changed.remove(new Deadline(was, name));
        }
        if (was != is && is != DeliveryRecord.NO_END) {
            changed = changed.put(new Deadline(is, name), true);
        }
        return new ExpiryIndex(changed, quietSince, quietUntil, held + more);
    }

    private static long heldIn(@Nullable QueueState queue) {
        return queue == null
                ? 0
                : queue.origin() == null ? queue.deliveries().held().all() : queue.present();
    }
}
