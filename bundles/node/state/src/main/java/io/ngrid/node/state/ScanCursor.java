package io.ngrid.node.state;

import io.ngrid.api.OfferOptions;
import io.ngrid.node.state.queue.DeliveryLimits;
import io.ngrid.node.state.queue.DeliveryRecord;
import io.ngrid.node.state.queue.KeyDeliveries;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.node.state.queue.RecordedElement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/**
 * The elements that one scan of a queue has skipped [Q42]. They are kept as ranges for each priority, which also span the sequences in between
 * that can never become ready. A search therefore takes one step per range, however many elements were skipped. Not thread-safe.
 */
public final class ScanCursor {
    private static final long NONE = Long.MAX_VALUE;

    /** For each priority, the exclusive end of each range by its first sequence. */
    private final List<TreeMap<Long, Long>> skipped = Stream.generate(TreeMap<Long, Long>::new)
            .limit(OfferOptions.MAX_PRIORITY + 1L)
            .toList();

    private long created = -1;
    private boolean bySequence;

    /**
     * Finds the first elements that could be leased and are not skipped, in delivery order.
     *
     * @param state not older than in the previous call
     * @param newlySkipped the elements that were skipped since that call
     * @param unwanted whether an element counts as skipped
     */
    public List<Long> next(
            GridState state, ReadOnlyQueue queue, List<Long> newlySkipped, LongPredicate unwanted, int max) {
        boolean sameQueue = created == queue.created();
        boolean ignoresPriorities = queue.isStrict() || queue.origin() != null;
        if (!sameQueue || bySequence != ignoresPriorities) {
            skipped.forEach(Map::clear);
            created = queue.created();
            bySequence = ignoresPriorities;
        }
        if (sameQueue) {
            newlySkipped.forEach(sequence -> skip(queue, sequence));
        }
        Candidates found = new Candidates(queue, state.time(), max);
        boolean delivers = !queue.isBlocked() && DeliveryLimits.inFlightRoom(queue) > 0;
        for (int priority = highestPriority(); priority >= 0 && delivers; priority--) {
            collect(state, queue, priority, unwanted, found);
        }
        return found.sequences();
    }

    /**
     * The result of one search. The time of a replica is that of its last entry, so only the leader knows whether the rate or hold of a key
     * has ended since [Q59]. The elements that may still wait therefore come last, earliest first.
     */
    private static final class Candidates {
        private record Waiting(long notBefore, long sequence) {}

        private final ReadOnlyQueue queue;
        private final long now;
        private final int max;
        private final List<Long> due = new ArrayList<>();
        private final TreeSet<Waiting> waiting =
                new TreeSet<>(Comparator.comparingLong(Waiting::notBefore).thenComparingLong(Waiting::sequence));

        Candidates(ReadOnlyQueue queue, long now, int max) {
            this.queue = queue;
            this.now = now;
            this.max = max;
        }

        boolean isFull() {
            return due.size() >= max;
        }

        void add(long sequence) {
            long notBefore = KeyDeliveries.notBeforeElement(queue, sequence);
            if (notBefore <= now) {
                due.add(sequence);
            } else if (waiting.add(new Waiting(notBefore, sequence)) && waiting.size() > max) {
                waiting.pollLast();
            }
        }

        List<Long> sequences() {
            return Stream.concat(due.stream(), waiting.stream().map(Waiting::sequence))
                    .limit(max)
                    .toList();
        }
    }

    /** The number of ranges, which determines the memory and the cost of a search. */
    int ranges() {
        return skipped.stream().mapToInt(Map::size).sum();
    }

    private int highestPriority() {
        return bySequence ? 0 : OfferOptions.MAX_PRIORITY;
    }

    private long readyFrom(ReadOnlyQueue queue, int priority, long sequence) {
        return bySequence ? queue.readyFrom(sequence) : queue.readyWithPriority(priority, sequence);
    }

    private void skip(ReadOnlyQueue queue, long sequence) {
        for (int priority = highestPriority(); priority >= 0; priority--) {
            if (readyFrom(queue, priority, sequence) == sequence) {
                Map.Entry<Long, Long> range = skipped.get(priority).floorEntry(sequence);
                if (range == null || range.getValue() <= sequence) {
                    skipped.get(priority).put(sequence, sequence + 1);
                }
                return;
            }
        }
    }

    /** Also joins the ranges that it passes, and forgets those without a ready element. */
    private void collect(GridState state, ReadOnlyQueue queue, int priority, LongPredicate unwanted, Candidates found) {
        TreeMap<Long, Long> ranges = skipped.get(priority);
        long previous = NONE; // the start of the range that ends at from
        long from = 0;
        while (!found.isFull()) {
            long next = readyFrom(queue, priority, from);
            Map.Entry<Long, Long> range = ranges.floorEntry(next);
            boolean isSkipped = range != null && range.getValue() > next;
            if (!isSkipped && next != NONE && unwanted.test(next)) {
                long limit = Objects.requireNonNullElse(ranges.higherKey(next), NONE);
                long end = next + 1;
                while (end < limit && readyFrom(queue, priority, end) == end && unwanted.test(end)) {
                    end++;
                }
                ranges.put(next, end);
            } else if (range == null || !isSkipped) {
                ranges.subMap(from, next).clear();
                if (next == NONE) {
                    return;
                }
                found.add(next);
                previous = NONE;
                from = next + 1;
            } else if (queue.isStrict()) {
                return;
            } else {
                long start = range.getKey();
                ranges.subMap(from, start).clear();
                if (previous != NONE && !canReturn(state, queue, from, start)) {
                    ranges.remove(start);
                    ranges.put(previous, range.getValue());
                } else {
                    previous = start;
                }
                from = range.getValue();
            }
        }
    }

    /** Whether an element in a range is held, or can arrive with its sequence from the dead-letter queue or its source. */
    private static boolean canReturn(GridState state, ReadOnlyQueue queue, long from, long end) {
        if (from == end) {
            return false;
        }
        String partner = queue.origin() != null ? queue.origin() : queue.deadLetters();
        if (partner != null && Objects.requireNonNull(state.queue(partner)).elementFrom(from) < end) {
            return true;
        }
        for (Iterator<RecordedElement> records = queue.recordsFrom(from); records.hasNext(); ) {
            RecordedElement next = records.next();
            if (next.sequence() >= end || next.record().status() != DeliveryRecord.Status.READY) {
                return next.sequence() < end;
            }
        }
        return false;
    }
}
