package io.ngrid.node.state;

import io.ngrid.node.collect.OrderedMap;
import io.ngrid.node.state.ExpiryIndex.Deadline;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.map.StoredValue;
import io.ngrid.node.state.queue.Deduplication;
import io.ngrid.node.state.queue.DeliveryRecord;
import io.ngrid.node.state.queue.KeyOrder;
import io.ngrid.node.state.queue.QueueTimes;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.FeatureLevel;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * The earliest deadlines of each queue and map, and the grace periods during which they do not take effect [Q8]. Immutable.
 *
 * @param deadlines the earliest deadline of a lease, delay or TTL in each queue or map, earliest first
 * @param windows the earliest end of a deduplication window or an owner's lease in each queue, earliest first
 * @param leaseGrace the grace period of leases, locks and deduplication windows
 * @param timerGrace the grace period of delays and TTLs, which only an unplanned election below feature level 16 starts
 * @param ordered total number of elements with an ordering key, except dead letters
 * @param dedupKeys total number of deduplication keys
 * @param firstEffect the log time at which the first deadline or window takes effect. Every entry needs it, so it is stored
 */
public record ExpiryIndex(
        OrderedMap<Deadline, Boolean> deadlines,
        OrderedMap<Deadline, Boolean> windows,
        Grace leaseGrace,
        Grace timerGrace,
        long ordered,
        long dedupKeys,
        QueueMemory memory,
        long firstEffect) {
    public static final ExpiryIndex EMPTY = of(new Grace(0, 0), new Grace(0, 0));

    /** Prefix that distinguishes map names here. It cannot occur in a queue name. */
    static final String MAP_PREFIX = "/";

    /**
     * The length of a grace period, in which consumers can acknowledge work finished while there was no leader [Q8].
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

    /**
     * A grace period.
     *
     * @param start deadlines up to this time had already passed when it began
     * @param end later deadlines do not take effect before this time
     */
    public record Grace(long start, long end) {
        private Grace restarted(long before, long now) {
            return new Grace(before < end ? start : before, now + GRACE_NANOS);
        }

        private boolean isExpired(long deadline, long now) {
            return now >= (deadline > start ? Math.max(deadline, end) : deadline);
        }

        /** When the first of some deadlines takes effect. */
        private long firstEffect(OrderedMap<Deadline, Boolean> deadlines) {
            Deadline first = deadlines.firstKey();
            return first == null ? Long.MAX_VALUE : Math.max(first.time(), end);
        }

        /** The first of some deadlines, except the skipped ones, if it has taken effect; otherwise null. */
        private @Nullable Deadline firstDue(
                OrderedMap<Deadline, Boolean> deadlines, long now, Predicate<String> skipped) {
            Deadline first = now < end ? null : deadlines.firstKey();
            while (first != null && first.time() == 0 && skipped.test(first.name())) {
                var later = deadlines.after(first);
                first = later.hasNext() ? later.next().getKey() : null;
            }
            return first != null && first.time() <= now ? first : null;
        }
    }

    /** Derives {@link #firstEffect}. */
    public ExpiryIndex(
            OrderedMap<Deadline, Boolean> deadlines,
            OrderedMap<Deadline, Boolean> windows,
            Grace leaseGrace,
            Grace timerGrace,
            long ordered,
            long dedupKeys,
            QueueMemory memory) {
        this(
                deadlines,
                windows,
                leaseGrace,
                timerGrace,
                ordered,
                dedupKeys,
                memory,
                Math.min(timerGrace.firstEffect(deadlines), leaseGrace.firstEffect(windows)));
    }

    /** An index without queues and maps. */
    public static ExpiryIndex of(Grace leaseGrace, Grace timerGrace) {
        return new ExpiryIndex(OrderedMap.empty(), OrderedMap.empty(), leaseGrace, timerGrace, 0, 0, QueueMemory.NONE);
    }

    /**
     * Starts or extends the grace periods after a no-op entry.
     *
     * @param onlyLeases whether delays and TTLs keep running
     */
    ExpiryIndex withGracePeriod(long before, long now, boolean onlyLeases) {
        Grace timers = onlyLeases ? timerGrace : timerGrace.restarted(before, now);
        return new ExpiryIndex(
                deadlines, windows, leaseGrace.restarted(before, now), timers, ordered, dedupKeys, memory);
    }

    /** The end of the grace period of leases, locks and deduplication windows. */
    long graceEnd() {
        return leaseGrace.end;
    }

    /** Whether the lease of an element or a lock has expired, allowing for the grace period. */
    boolean isExpired(long end, long now) {
        return leaseGrace.isExpired(end, now);
    }

    /** Whether a TTL has expired, allowing for the grace period. */
    boolean isTtlExpired(long end, long now) {
        return timerGrace.isExpired(end, now);
    }

    /** Whether a map entry has expired, and counts as absent although the limit per entry has left it [Q7]. */
    boolean isExpired(StoredValue value, long now, int level) {
        return value.deadline() != StoredValue.NO_DEADLINE
                && value.deadline() <= now
                && level >= FeatureLevel.PROMPT_TIMERS
                && isTtlExpired(value.deadline(), now);
    }

    /** Whether an element has expired. The grace period does not apply to its own time to live [Q39]. */
    boolean isExpired(ReadOnlyQueue queue, long sequence, DeliveryRecord record, long now) {
        return record.options().expires() <= now || isTtlExpired(QueueTimes.expiry(queue, sequence, record), now);
    }

    /** The deadline of a new lease. Only {@link #timerGrace} holds {@link #deadlines} back, so it must include the rest of its own. */
    long leaseDeadline(long end) {
        return leaseGrace.end > timerGrace.end ? Math.max(end, leaseGrace.end) : end;
    }

    /** The log time at which the next deadline takes effect; {@link Long#MAX_VALUE} if there is none. */
    long next(long now) {
        return Math.max(now + 1, firstEffect); // [Q7] log time has already reached now
    }

    /** The names that have the deadline 0, which includes the queues that {@linkplain ReadOnlyQueue#isAdapting are adapting}. */
    Stream<String> overdue() {
        return StreamSupport.stream(deadlines.spliterator(), false)
                .map(Map.Entry::getKey)
                .takeWhile(deadline -> deadline.time() == 0)
                .map(Deadline::name);
    }

    /** Whether a queue still has elements whose TTL ended before the last election. An outage can leave more than one entry removes [Q8]. */
    boolean isExpiring(ReadOnlyQueue queue) {
        return timerGrace.end <= electionTime() && QueueTimes.hasExpiredBy(queue, electionTime());
    }

    /** The same for the entries of a map. */
    boolean isExpiring(MapState map) {
        return timerGrace.end <= electionTime() && map.history().earliestDeadline() <= electionTime();
    }

    private long electionTime() {
        return leaseGrace.end - GRACE_NANOS;
    }

    /**
     * The queue or map with the earliest expired deadline, or null.
     *
     * @param skipped selects those of the {@link #overdue} names that do not count
     */
    @Nullable
    String firstDue(long now, Predicate<String> skipped) {
        if (now < firstEffect) {
            return null;
        }
        Deadline timer = timerGrace.firstDue(deadlines, now, skipped);
        Deadline window = leaseGrace.firstDue(windows, now, skipped);
        Deadline due = timer == null || (window != null && window.compareTo(timer) < 0) ? window : timer;
        return due == null ? null : due.name();
    }

    /** Accounts for a change of a queue. A null argument means that it was created or deleted. */
    public ExpiryIndex changed(@Nullable ReadOnlyQueue before, @Nullable ReadOnlyQueue after) {
        ReadOnlyQueue any = before == null ? after : before;
        if (any == null) {
            return this;
        }
        long oldDeadline = before == null ? DeliveryRecord.NO_DEADLINE : QueueTimes.deadline(before);
        long newDeadline = after == null ? DeliveryRecord.NO_DEADLINE : QueueTimes.deadline(after);
        return changed(any.settings().name(), oldDeadline, newDeadline)
                .keysChanged(any.settings().name(), before, after)
                .with(memory.changed(before, after));
    }

    @SuppressWarnings("ReferenceEquality") // all instances are equal
    private ExpiryIndex with(QueueMemory changed) {
        return changed == memory
                ? this
                : new ExpiryIndex(deadlines, windows, leaseGrace, timerGrace, ordered, dedupKeys, changed, firstEffect);
    }

    /** Accounts for a change of a map. A null argument means that it was created or deleted. */
    public ExpiryIndex changed(@Nullable MapState before, @Nullable MapState after) {
        MapState any = before == null ? after : before;
        return any == null
                ? this
                : changed(
                        MAP_PREFIX + any.settings().name(),
                        before == null ? DeliveryRecord.NO_DEADLINE : before.earliestDeadline(),
                        after == null ? DeliveryRecord.NO_DEADLINE : after.earliestDeadline());
    }

    private ExpiryIndex changed(String name, long oldDeadline, long newDeadline) {
        return oldDeadline == newDeadline
                ? this
                : with(moved(deadlines, name, oldDeadline, newDeadline), windows, 0, 0);
    }

    private ExpiryIndex keysChanged(String name, @Nullable ReadOnlyQueue before, @Nullable ReadOnlyQueue after) {
        int moreOrdered = (after == null ? 0 : KeyOrder.orderedCount(after))
                - (before == null ? 0 : KeyOrder.orderedCount(before));
        int moreKeys = (after == null ? 0 : Deduplication.keyCount(after))
                - (before == null ? 0 : Deduplication.keyCount(before));
        long oldWindow = before == null ? DeliveryRecord.NO_DEADLINE : windowEnd(before);
        long newWindow = after == null ? DeliveryRecord.NO_DEADLINE : windowEnd(after);
        return moreOrdered == 0 && moreKeys == 0 && oldWindow == newWindow
                ? this
                : with(deadlines, moved(windows, name, oldWindow, newWindow), moreOrdered, moreKeys);
    }

    private static long windowEnd(ReadOnlyQueue queue) {
        return Math.min(Deduplication.deadline(queue), queue.ownerDeadline());
    }

    /** Most changes affect only the counters, and need no search for the first deadline. */
    private ExpiryIndex with(
            OrderedMap<Deadline, Boolean> newDeadlines,
            OrderedMap<Deadline, Boolean> newWindows,
            long moreOrdered,
            long moreKeys) {
        return new ExpiryIndex(
                newDeadlines,
                newWindows,
                leaseGrace,
                timerGrace,
                ordered + moreOrdered,
                dedupKeys + moreKeys,
                memory,
                newDeadlines == deadlines && newWindows == windows
                        ? firstEffect
                        : Math.min(timerGrace.firstEffect(newDeadlines), leaseGrace.firstEffect(newWindows)));
    }

    private static OrderedMap<Deadline, Boolean> moved(
            OrderedMap<Deadline, Boolean> index, String name, long from, long to) {
        if (from == to) {
            return index;
        }
        OrderedMap<Deadline, Boolean> rest =
                from == DeliveryRecord.NO_DEADLINE ? index : index.remove(new Deadline(from, name));
        return to == DeliveryRecord.NO_DEADLINE ? rest : rest.put(new Deadline(to, name), true);
    }
}
