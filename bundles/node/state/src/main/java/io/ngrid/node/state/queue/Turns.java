package io.ngrid.node.state.queue;

import io.ngrid.api.OfferOptions;
import io.ngrid.node.collect.SequenceSet;
import io.ngrid.node.collect.SequenceTree.Node;
import java.util.List;

/**
 * Chooses the elements of one poll or receive from a fair queue [Q58]. The elements without a key have no index. They are the ready ones that
 * the {@link Rotation} does not list, and are found by counting.
 */
public final class Turns {
    public static final long NONE = Long.MAX_VALUE;

    /** The number of elements with a key that a search passes one at a time, before it counts. */
    private static final int MAX_STEPS = 8;

    /** For each priority, a lower bound of the ready elements without a key. None becomes ready during a poll or receive. */
    private final long[] sharedFrom = new long[OfferOptions.MAX_PRIORITY + 1];

    /** The element whose turn it is at a log time, or {@link #NONE}. */
    public long next(ReadOnlyQueue queue, long now) {
        Rotation rotation = Fairness.of(queue).rotation();
        Node<Rotation.Turn> first = rotation.order().ceiling(0, now);
        int priority = sharedPriority(queue);
        long next = NONE;
        if (priority >= 0 && (first == null || Rotation.place(priority, rotation.sharedTurn()) < first.key)) {
            next = sharedFrom(queue, priority, sharedFrom[priority]);
            sharedFrom[priority] = next;
        } else if (first != null) {
            next = first.value.sequence();
        }
        // The next entry removes an expired element that the limit on transitions has left [Q39].
        return next == NONE || QueueTimes.deliverable(queue, List.of(next), now).isEmpty() ? NONE : next;
    }

    /** The element that a queue of any order delivers next. If every key has to wait, it is of the one that is due first. {@link #NONE} if none is ready. */
    public static long head(ReadOnlyQueue queue, long now) {
        if (queue.isFair() && !queue.isConverting()) {
            long next = new Turns().next(queue, Math.max(now, KeyDeliveries.earliest(queue)));
            if (next != NONE) {
                return next;
            }
        }
        return queue.size() == 0 ? NONE : queue.inDeliveryOrder(0, 1).getFirst();
    }

    /** Ends the turn of an element's key, or of the elements without one. The caller must then remove the element from the ready ones. */
    public static QueueState served(QueueState queue, long key) {
        return queue.with(queue.fairness().served(key));
    }

    /** The number of ready elements without a key. */
    static long sharedCount(ReadOnlyQueue queue) {
        return queue.size() - Fairness.of(queue).rotation().order().size();
    }

    /** Gives the elements without a key a turn if one has become ready, and takes it away if none is left. */
    static QueueState withSharedTurn(QueueState queue) {
        Rotation rotation = queue.fairness().rotation();
        boolean ready = sharedCount(queue) > 0;
        return ready == (rotation.sharedTurn() != 0)
                ? queue
                : queue.with(queue.fairness().with(rotation.withSharedTurn(ready)));
    }

    /** The highest priority of a ready element without a key; -1 if there is none. */
    private static int sharedPriority(ReadOnlyQueue queue) {
        List<SequenceSet> keyed = Fairness.of(queue).rotation().keyed();
        int priority = sharedCount(queue) > 0 ? OfferOptions.MAX_PRIORITY : -1;
        while (priority >= 0
                && QueueState.of(queue).readyCount(priority)
                        == keyed.get(priority).count()) {
            priority--;
        }
        return priority;
    }

    /** The lowest ready element without a key at or above a sequence, among those of one priority; {@link #NONE} if there is none. */
    private static long sharedFrom(ReadOnlyQueue queue, int priority, long sequence) {
        SequenceSet keyed = Fairness.of(queue).rotation().keyed().get(priority);
        long next = queue.readyWithPriority(priority, sequence);
        for (int steps = 0; next != NONE && keyed.contains(next); steps++) {
            if (steps == MAX_STEPS) {
                return sharedAt(queue, priority, sharedBelow(queue, priority, next));
            }
            next = queue.readyWithPriority(priority, next + 1);
        }
        return next;
    }

    /** The same element by its zero-based position. */
    private static long sharedAt(ReadOnlyQueue queue, int priority, long position) {
        long low = 0;
        long high = queue.tail();
        while (low < high) { // finds the highest sequence with at most that many below it
            long middle = high - (high - low) / 2;
            if (sharedBelow(queue, priority, middle) <= position) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low == queue.tail() ? NONE : low;
    }

    private static long sharedBelow(ReadOnlyQueue queue, int priority, long sequence) {
        return QueueState.of(queue).readyBelow(priority, sequence)
                - Fairness.of(queue).rotation().keyed().get(priority).countBelow(sequence);
    }
}
