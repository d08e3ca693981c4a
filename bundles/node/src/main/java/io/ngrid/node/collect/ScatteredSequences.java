package io.ngrid.node.collect;

import io.ngrid.node.collect.SequenceTree.Node;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * An immutable sorted set of sequences that rarely form runs. They are packed into small arrays, so that the garbage collector
 * need not trace an object for each. Equality is by members.
 */
public final class ScatteredSequences {
    public static final ScatteredSequences NONE =
            new ScatteredSequences(SequenceTree.empty(SequenceTree.Aggregator.sum(chunk -> chunk.length)));

    private static final int MAX_CHUNK = 32;

    /** Sorted arrays, each by a lower bound of its members that exceeds all members of the previous one. */
    private final SequenceTree<long[]> chunks;

    private ScatteredSequences(SequenceTree<long[]> chunks) {
        this.chunks = chunks;
    }

    public long size() {
        return chunks.aggregate();
    }

    public boolean isEmpty() {
        return chunks.isEmpty();
    }

    /** The lowest sequence; 0 if the set is empty. */
    public long first() {
        Node<long[]> chunk = chunks.ceiling(0);
        return chunk == null ? 0 : chunk.value[0];
    }

    public ScatteredSequences with(long sequence) {
        Node<long[]> chunk = chunks.floor(sequence);
        if (chunk == null || (chunk.value.length == MAX_CHUNK && sequence > chunk.value[MAX_CHUNK - 1])) {
            return new ScatteredSequences(chunks.with(sequence, new long[] {sequence}));
        }
        int at = -Arrays.binarySearch(chunk.value, sequence) - 1;
        if (at < 0) {
            return this;
        }
        long[] members = Arrays.copyOf(chunk.value, chunk.value.length + 1);
        System.arraycopy(chunk.value, at, members, at + 1, chunk.value.length - at);
        members[at] = sequence;
        int half = MAX_CHUNK / 2;
        return new ScatteredSequences(
                members.length <= MAX_CHUNK
                        ? chunks.with(chunk.key, members)
                        : chunks.with(chunk.key, Arrays.copyOf(members, half))
                                .with(members[half], Arrays.copyOfRange(members, half, members.length)));
    }

    public ScatteredSequences without(long sequence) {
        Node<long[]> chunk = chunks.floor(sequence);
        int at = chunk == null ? -1 : Arrays.binarySearch(chunk.value, sequence);
        if (chunk == null || at < 0) {
            return this;
        }
        long[] members = Arrays.copyOf(chunk.value, chunk.value.length - 1);
        System.arraycopy(chunk.value, at + 1, members, at, members.length - at);
        return new ScatteredSequences(
                members.length == 0 ? chunks.without(chunk.key) : chunks.with(chunk.key, members));
    }

    long[] toArray() {
        long[] all = new long[Math.toIntExact(size())];
        int count = 0;
        for (Node<long[]> chunk : chunks) {
            System.arraycopy(chunk.value, 0, all, count, chunk.value.length);
            count += chunk.value.length;
        }
        return all;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other == this || (other instanceof ScatteredSequences set && Arrays.equals(toArray(), set.toArray()));
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(toArray());
    }

    @Override
    public String toString() {
        return Arrays.toString(toArray());
    }
}
