package io.ngrid.node.state.queue;

import io.ngrid.node.collect.SequenceTree.Node;
import io.ngrid.node.state.queue.DeliveryRecord.Status;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.LongUnaryOperator;

/**
 * Finds how long a queue's elements have waited, and which one holds up others [Q20]. Monitoring asks every second, so each answer takes a
 * few searches, however many elements there are.
 */
public final class Backlog {
    public static final long NONE = Long.MAX_VALUE;

    /** The number of elements in each state that are examined as blockers. */
    private static final int CANDIDATES = 16;

    /** One failure is common in a healthy queue. */
    private static final int REPEATED_FAILURES = 2;

    private final ReadOnlyQueue queue;
    private final long now;
    private final WaitIndex waits;

    /** For the ready, in-flight and retrying elements, the lowest one at or above a sequence. */
    private final List<LongUnaryOperator> states;

    /** @param now log time */
    public Backlog(ReadOnlyQueue queue, long now) {
        this.queue = queue;
        this.now = now;
        waits = DeliveryState.of(queue).records().waits();
        states = List.of(queue::readyFrom, this::leaseFrom, waits.retrying()::ceiling);
    }

    private long leaseFrom(long sequence) {
        Node<DeliveryRecord> lease = DeliveryState.of(queue).records().leases().ceiling(sequence);
        return lease == null ? NONE : lease.key;
    }

    /**
     * The element that has been due for the longest time; {@link #NONE} if none is due. A blocked element is represented by its blocker, so
     * it is not old while that is scheduled for the future.
     */
    public long oldest() {
        Node<Long> due = waits.dueTimes().ceiling(0, waits.dueTimes().aggregate());
        long oldest = due == null ? NONE : due.key;
        for (LongUnaryOperator state : states) {
            long first = firstWithoutDueTime(state);
            if (oldest == NONE || (first != NONE && byAge().compare(first, oldest) > 0)) {
                oldest = first;
            }
        }
        return oldest;
    }

    /** The steps grow, because millions of elements with a due time may precede it. It can therefore find a later one. */
    private long firstWithoutDueTime(LongUnaryOperator state) {
        long sequence = state.applyAsLong(0);
        for (int steps = 0; sequence != NONE && waits.dueTimes().get(sequence) != null; steps++) {
            sequence = state.applyAsLong(sequence + (1L << (steps / 2)));
        }
        return sequence;
    }

    /** The time for which an element has been due; 0 while it is scheduled for the future, and for {@link #NONE}. */
    public long ageNanos(long sequence) {
        long since = sequence == NONE ? NONE : dueSince(sequence);
        return since == NONE ? 0 : Math.max(0, now - since);
    }

    /** The receipt of an element's lease, or else the end of its delay; 0 if it is ready. */
    public long delivery(long sequence) {
        DeliveryRecord record = queue.record(sequence);
        if (record == null || record.status() == Status.READY) {
            return 0;
        }
        return record.status() == Status.IN_FLIGHT ? record.receipt() : record.deadline();
    }

    private long dueSince(long sequence) {
        DeliveryRecord record = queue.record(sequence);
        return record != null && record.isScheduled()
                ? NONE
                : Objects.requireNonNullElse(waits.dueTimes().get(sequence), QueueTimes.offeredBy(queue, sequence));
    }

    private Comparator<Long> byAge() {
        return Comparator.comparingLong(this::dueSince)
                .thenComparing(Comparator.naturalOrder())
                .reversed();
    }

    /**
     * The element that most needs attention among those that block others; {@link #NONE} if there is none. One that keeps failing precedes
     * an older one, which may only be the head of a long backlog.
     */
    public long blocker() {
        long blocked = KeyOrder.firstBlocked(queue, DeliveryRecord.NO_DEADLINE - 1);
        if (blocked == NONE || queue.hasConcurrentKeys()) {
            return NONE;
        }
        List<Long> blockers = new ArrayList<>();
        blockers.add(KeyOrder.blocker(queue, Objects.requireNonNull(queue.record(blocked))));
        for (LongUnaryOperator state : states) {
            long sequence = state.applyAsLong(0);
            for (int left = CANDIDATES; left > 0 && sequence != NONE; left--) {
                if (blocksOthers(sequence)) {
                    blockers.add(sequence);
                }
                sequence = state.applyAsLong(sequence + 1);
            }
        }
        // In a fair queue, a ready element merely waits for its turn or for its key's rate.
        blockers.removeIf(sequence -> queue.isFair() && queue.isReady(sequence) && !keepsFailing(sequence));
        return blockers.isEmpty()
                ? NONE
                : Collections.max(
                        blockers, Comparator.comparing(this::keepsFailing).thenComparing(byAge()));
    }

    private boolean blocksOthers(long sequence) {
        DeliveryRecord record = queue.record(sequence);
        OrderingKeys.Key key = record == null || !record.isOrdered()
                ? null
                : DeliveryState.of(queue).ordering().get(record.orderingKey());
        return key != null && key.active() == sequence && key.hasBlocked();
    }

    private boolean keepsFailing(long sequence) {
        DeliveryRecord record = Objects.requireNonNull(queue.record(sequence));
        return record.attempts() - (record.status() == Status.IN_FLIGHT ? 1 : 0) >= REPEATED_FAILURES;
    }
}
