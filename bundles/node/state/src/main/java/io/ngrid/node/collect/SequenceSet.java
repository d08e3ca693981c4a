package io.ngrid.node.collect;

import io.ngrid.node.collect.SequenceTree.Node;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An immutable set of sequences, stored as runs so that a contiguous range takes constant space. Adjacent runs are
 * merged, so equal sets have equal runs.
 *
 * @param lengths the length of each run, by its first sequence
 */
public record SequenceSet(PackedMap<Long> lengths) {
    public static final SequenceSet NONE = new SequenceSet(new PackedMap<>(RowLayout.NUMBERS));

    /** The number of sequences. */
    public long count() {
        return lengths.aggregate();
    }

    public boolean isEmpty() {
        return lengths.isEmpty();
    }

    public long memoryBytes() {
        return lengths.memoryBytes();
    }

    /** The highest sequence plus 1; 0 if the set is empty. */
    public long end() {
        Node<Long> last = lengths.floor(Long.MAX_VALUE);
        return last == null ? 0 : last.key + last.value;
    }

    /** The first sequence of the last run. The set must not be empty. */
    public long lastRun() {
        return found(lengths.floor(Long.MAX_VALUE)).key;
    }

    public boolean contains(long sequence) {
        Node<Long> run = lengths.floor(sequence);
        return run != null && sequence < run.key + run.value;
    }

    /** The lowest sequence at or above the given one; {@link Long#MAX_VALUE} if there is none. */
    public long ceiling(long sequence) {
        if (contains(sequence)) {
            return sequence;
        }
        Node<Long> next = lengths.ceiling(sequence);
        return next == null ? Long.MAX_VALUE : next.key;
    }

    /** Adds the members from a sequence on to a list, in order, until it has {@code max} items. */
    public void addTo(List<Long> list, long from, int max) {
        Node<Long> first = lengths.floor(from);
        Iterator<Node<Long>> runs = lengths.from(first == null ? from : first.key);
        while (list.size() < max && runs.hasNext()) {
            Node<Long> run = runs.next();
            for (long next = Math.max(from, run.key); next < run.key + run.value && list.size() < max; next++) {
                list.add(next);
            }
        }
    }

    /** See {@link SequenceTree#editing}. */
    public SequenceSet editing(@Nullable Object editor) {
        return new SequenceSet(lengths.editing(editor));
    }

    /** The number of members below a sequence. */
    public long countBelow(long sequence) {
        Node<Long> run = lengths.floor(sequence);
        return run == null ? 0 : lengths.sumBelow(run.key) + Math.min(run.value, sequence - run.key);
    }

    /** The sequence at a zero-based position; {@link Long#MAX_VALUE} if there are too few. */
    public long at(long position) {
        if (position >= count()) {
            return Long.MAX_VALUE;
        }
        // Finds the highest sequence whose earlier runs have at most position members. The wanted run starts there.
        long low = ceiling(0);
        long high = lastRun();
        while (low < high) {
            long middle = high - (high - low) / 2;
            if (lengths.sumBelow(middle) <= position) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low + position - lengths.sumBelow(low);
    }

    /** Adds a range, which must be disjoint from the set. */
    public SequenceSet with(long first, long count) {
        if (count == 0) {
            return this;
        }
        PackedMap<Long> changed = lengths;
        long from = first;
        long end = first + count;
        Node<Long> before = lengths.floor(first);
        if (before != null && before.key + before.value == first) {
            from = before.key;
        }
        Long after = lengths.get(end);
        if (after != null) {
            changed = changed.without(end);
            end += after;
        }
        return new SequenceSet(changed.with(from, end - from));
    }

    /** Removes a range, which must be contained in the set. */
    public SequenceSet without(long first, long count) {
        if (count == 0) {
            return this;
        }
        Node<Long> run = found(lengths.floor(first));
        long end = run.key + run.value;
        PackedMap<Long> changed = first == run.key ? lengths.without(run.key) : lengths.with(run.key, first - run.key);
        if (first + count < end) {
            changed = changed.with(first + count, end - first - count);
        }
        return new SequenceSet(changed);
    }

    private static Node<Long> found(@Nullable Node<Long> run) {
        if (run == null) {
            throw new IllegalStateException("the set does not contain the sequence");
        }
        return run;
    }
}
