package io.ngrid.node.state.queue;

import io.ngrid.node.collect.SequenceTree.Node;
import io.ngrid.spi.ReplayLevels;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Applies log time to the state of a queue: the offer times and TTLs of its elements [Q11], and its deadlines [Q7]. */
public final class QueueTimes {
    private QueueTimes() {}

    /** An upper bound on the log time at which an element was offered; {@link Long#MAX_VALUE} if unknown [Q11]. */
    public static long offeredBy(ReadOnlyQueue queue, long sequence) {
        return DeliveryState.of(queue).offerTimes().offeredBy(sequence);
    }

    private static long ttlStart(ReadOnlyQueue queue, long sequence, @Nullable DeliveryRecord record) {
        return record == null || record.options().due() == 0
                ? offeredBy(queue, sequence)
                : record.options().due();
    }

    /** The number of elements whose TTL has begun by a log time, except those that are in flight or never expire. Visits every record. */
    public static long countOfferedBy(ReadOnlyQueue queue, long time) {
        long count = 0;
        for (long first = queue.elementFrom(0), end; first != Long.MAX_VALUE; first = queue.elementFrom(end)) {
            DeliveryRecord record = queue.record(first);
            end = record == null ? expiryRunEnd(queue, first) : first + 1;
            boolean exempt =
                    record != null && (record.ttlExempt() || record.status() == DeliveryRecord.Status.IN_FLIGHT);
            count += exempt || ttlStart(queue, first, record) > time ? 0 : end - first;
        }
        return count;
    }

    /** Whether a TTL would end an element before its next delivery. Visits the records up to the first such element. */
    public static boolean wouldExpire(ReadOnlyQueue queue, long ttlNanos, long now) {
        for (long first = queue.elementFrom(0), end; first != Long.MAX_VALUE; first = queue.elementFrom(end)) {
            DeliveryRecord record = queue.record(first);
            end = record == null ? expiryRunEnd(queue, first) : first + 1;
            long start = ttlStart(queue, first, record);
            long due = record == null
                    ? now
                    : switch (record.status()) {
                        case READY, IN_FLIGHT -> now;
                        case DELAYED, RETURNED, BLOCKED ->
                            record.deadline() == DeliveryRecord.NO_DEADLINE ? now : Math.max(now, record.deadline());
                    };
            if ((record == null || !record.ttlExempt()) && (start == Long.MAX_VALUE ? now : start) + ttlNanos <= due) {
                return true;
            }
        }
        return false;
    }

    /** The log time at which the TTL of an element without a record expires; {@link DeliveryRecord#NO_DEADLINE} if it has none. */
    public static long expiry(ReadOnlyQueue queue, long sequence) {
        return queue.ttlNanos() == 0 ? DeliveryRecord.NO_DEADLINE : ttlEnd(queue, offeredBy(queue, sequence));
    }

    private static long ttlEnd(ReadOnlyQueue queue, long start) {
        long ttl = queue.ttlNanos();
        return ttl == 0 || start == Long.MAX_VALUE ? DeliveryRecord.NO_DEADLINE : Deadlines.roundUp(start + ttl);
    }

    /** The log time at which an element expires, by its own time to live [Q39] or that of the queue. */
    public static long expiry(ReadOnlyQueue queue, long sequence, DeliveryRecord record) {
        return record.ttlExempt()
                ? DeliveryRecord.NO_DEADLINE
                : Math.min(
                        record.options().due() == 0
                                ? expiry(queue, sequence)
                                : ttlEnd(queue, record.options().due()),
                        record.options().expires());
    }

    /** The ready delayed publication that was due first, if the queue's TTL ends it by the given time; otherwise {@link Long#MAX_VALUE}. */
    public static long firstExpiredPublication(ReadOnlyQueue queue, long time) {
        long due = options(queue).readyDue().aggregate();
        return due == Long.MAX_VALUE || ttlEnd(queue, due) > time
                ? Long.MAX_VALUE
                : Objects.requireNonNull(options(queue).readyDue().ceiling(0, due)).key;
    }

    /** Lets the TTL of the elements from a sequence, which were just appended with a delay, count from the end of that delay [Q11]. */
    public static QueueState withTtlFromDueTime(QueueState queue, long first) {
        DeliveryState changed = queue.deliveries();
        for (Iterator<RecordedElement> added = queue.recordsFrom(first); added.hasNext(); ) {
            RecordedElement element = added.next();
            changed = changed.with(
                    element.sequence(), element.record().dueAt(element.record().deadline()));
        }
        return queue.with(changed);
    }

    /** The lowest element that is not in flight and whose own time to live ends by the given time; {@link Long#MAX_VALUE} if there is none. */
    public static long firstExpired(ReadOnlyQueue queue, long time) {
        Node<Long> first = options(queue).expiries().ceiling(0, time);
        return first == null ? Long.MAX_VALUE : first.key;
    }

    /** Omits the ready elements that must not be delivered: expired ones, and those that follow a damaged one in a strict queue. */
    public static List<Long> deliverable(ReadOnlyQueue queue, List<Long> sequences, long time) {
        long end = queue.isStrict() ? queue.damagedFrom(0) : Long.MAX_VALUE;
        return unexpired(
                queue,
                end == Long.MAX_VALUE
                        ? sequences
                        : sequences.stream().filter(sequence -> sequence < end).toList(),
                time);
    }

    /** Omits the elements whose own time to live ends by the given time. Returns the same list if the queue has none. */
    private static List<Long> unexpired(ReadOnlyQueue queue, List<Long> sequences, long time) {
        return firstExpired(queue, time) == Long.MAX_VALUE
                ? sequences
                : sequences.stream()
                        .filter(sequence -> Objects.requireNonNullElse(
                                        options(queue).expiries().get(sequence), Long.MAX_VALUE)
                                > time)
                        .toList();
    }

    /** Whether a time to live has ended by the given time for an element that its deadline has yet to remove. */
    public static boolean hasExpiredBy(ReadOnlyQueue queue, long time) {
        if (firstExpired(queue, time) != Long.MAX_VALUE) {
            return true;
        }
        long next = queue.ttlNanos() == 0 ? Long.MAX_VALUE : nextToExpire(queue);
        return (next != Long.MAX_VALUE && expiry(queue, next) <= time)
                || firstExpiredPublication(queue, time) != Long.MAX_VALUE;
    }

    /** The earliest deadline of a lease, delay or TTL; {@link DeliveryRecord#NO_DEADLINE} if there is none. */
    public static long deadline(ReadOnlyQueue queue) {
        if (queue.isAdapting()) {
            return 0; // overdue, so that ticks finish what one entry could not [Q50] [Q60]
        }
        long end = Math.min(
                DeliveryState.of(queue).earliestDeadline(),
                options(queue).expiries().aggregate());
        end = Math.min(end, KeyDeliveries.grantsDeadline(queue));
        if (queue.settings().deliveries().elementTtl() == null) {
            return end;
        }
        end = Math.min(end, ttlEnd(queue, options(queue).readyDue().aggregate()));
        long next = nextToExpire(queue);
        return next == Long.MAX_VALUE ? end : Math.min(end, expiry(queue, next));
    }

    /** The lowest element whose lease or delay expires by the given time, or null. */
    public static @Nullable RecordedElement nextDue(ReadOnlyQueue queue, long time) {
        return DeliveryState.of(queue).firstDue(time);
    }

    /** The lowest ready element that the expiry scan has not passed; {@link Long#MAX_VALUE} if there is none. */
    public static long nextToExpire(ReadOnlyQueue queue) {
        return queue.readyFrom(DeliveryState.of(queue).scan().expiredBelow());
    }

    /**
     * The exclusive end of the consecutive ready elements that expire together with the given one: they share its offer time and have no
     * record. The state hash includes such ends, so they must not depend on the representation.
     */
    public static long expiryRunEnd(ReadOnlyQueue queue, long first) {
        long end = Math.min(
                queue.runEnd(first), DeliveryState.of(queue).offerTimes().nextStamp(first));
        Node<DeliveryRecord> next = DeliveryState.of(queue).records().ceiling(first + 1);
        return next == null ? end : Math.min(end, next.key);
    }

    /** Removes consecutive ready elements, counts them as expired, and moves the expiry scan past them. */
    public static QueueState expiredReady(QueueState queue, long first, long count) {
        QueueState rest = queue.withoutReady(first, count);
        return rest.with(rest.deliveries().counted(0, count).expiredBelow(first + count));
    }

    /** Moves the expiry scan past an element whose TTL does not count from its offer. */
    public static QueueState skipExpiry(QueueState queue, long sequence) {
        return queue.with(queue.deliveries().expiredBelow(sequence + 1));
    }

    /** Records when the delay of an element ended, if it is {@linkplain DeliveryRecord#isScheduled scheduled} and stops waiting now [Q20]. */
    public static QueueState withDueTime(
            QueueState queue, long sequence, @Nullable DeliveryRecord record, long now, int level) {
        return record != null && record.isScheduled() && level >= ReplayLevels.DIAGNOSIS
                ? queue.with(queue.deliveries().withDueTime(sequence, Math.min(now, record.deadline())))
                : queue;
    }

    /** Records the offer time of the next elements, unless the last timestamp covers them [Q11]. */
    public static QueueState stamped(QueueState queue, long now) {
        return queue.deliveries().offerTimes().isDue(now) ? withStamp(queue, now) : queue;
    }

    /** Records the offer time of restored elements, which can be older than the elements before them. */
    public static QueueState backdated(QueueState queue, long offeredAt) {
        return queue.deliveries().offerTimes().covers(offeredAt) ? queue : withStamp(queue, offeredAt);
    }

    private static QueueState withStamp(QueueState queue, long now) {
        long lowest = Math.min(queue.lowestSequence(), queue.tail());
        OfferTimes times = queue.deliveries().offerTimes().with(queue.tail(), now, lowest, queue.ttlNanos());
        return queue.with(queue.deliveries().with(times));
    }

    /** Drops the offer times of an empty queue, except the last, which may also cover the next elements. */
    public static QueueState withoutUnusedStamps(QueueState queue) {
        OfferTimes times = queue.deliveries().offerTimes();
        return times.times().length > 1 && queue.totalSize() == 0
                ? queue.with(queue.deliveries().with(times.last()))
                : queue;
    }

    /** After a change of settings, gives a timestamp to elements that have none and restarts the expiry scan. */
    public static QueueState restamped(QueueState queue, long now) {
        if (queue.settings().deliveries().elementTtl() == null) {
            return queue;
        }
        QueueState stamped = stamped(queue, now);
        return stamped.with(stamped.deliveries().expiredBelow(0));
    }

    private static OptionIndex options(ReadOnlyQueue queue) {
        return DeliveryState.of(queue).records().options();
    }
}
