package io.ngrid.node.collect;

import io.ngrid.node.collect.SequenceTree.Node;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * An immutable sorted set of sequences that rarely form runs. All but the first and last few are stored as the distances
 * between neighbours, which take one or two bytes each. Equality is by members.
 */
public final class ScatteredSequences {
    private static final long[] EMPTY = new long[0];
    private static final int MAX_CHUNK = 32;

    /** The header of a chunk's array, and its entry in the tree. */
    private static final int CHUNK_OVERHEAD_BYTES = 20 + 52;

    public static final ScatteredSequences NONE =
            of(SequenceTree.empty(SequenceTree.Aggregator.sum(chunk -> CHUNK_OVERHEAD_BYTES + chunk.length)), 0);

    /** The lowest sequences, from {@link #from} on. With {@link #tail}, it keeps the tree out of first-in-first-out use. */
    private final long[] head;

    private final int from;

    /** {@linkplain #pack Packed} arrays, each by a lower bound of its members that exceeds all members of the previous one. */
    private final SequenceTree<byte[]> chunks;

    /** The highest sequences. */
    private final long[] tail;

    private final int size;

    private ScatteredSequences(long[] head, int from, SequenceTree<byte[]> chunks, long[] tail, int size) {
        this.head = head;
        this.from = from;
        this.chunks = chunks;
        this.tail = tail;
        this.size = size;
    }

    private static ScatteredSequences of(SequenceTree<byte[]> chunks, int size) {
        return new ScatteredSequences(EMPTY, 0, chunks, EMPTY, size);
    }

    /** The estimated heap that the set retains; 0 if it is empty. */
    public long memoryBytes() {
        return size == 0 ? 0 : 32 + bytes(head) + bytes(tail) + (chunks.isEmpty() ? 0 : 40 + chunks.aggregate());
    }

    private static long bytes(long[] members) {
        return members.length == 0 ? 0 : 16 + 8L * members.length;
    }

    public int size() {
        return size;
    }

    public boolean isEmpty() {
        return size == 0;
    }

    /** The lowest sequence; 0 if the set is empty. */
    public long first() {
        return from < head.length ? head[from] : size == 0 ? 0 : nextChunk()[0];
    }

    private long[] nextChunk() {
        Node<byte[]> chunk = chunks.ceiling(0);
        return chunk == null ? tail : unpack(chunk.value);
    }

    /** The highest sequence. The set must not be empty. */
    public long last() {
        if (tail.length > 0) {
            return tail[tail.length - 1];
        }
        Node<byte[]> chunk = chunks.floor(Long.MAX_VALUE);
        long[] highest = chunk == null ? head : unpack(chunk.value);
        return highest[highest.length - 1];
    }

    public ScatteredSequences with(long sequence) {
        if (size > 0 && sequence <= last()) {
            return insert(sequence);
        }
        if (tail.length == MAX_CHUNK) {
            return new ScatteredSequences(
                    head, from, chunks.with(tail[0], pack(tail)), new long[] {sequence}, size + 1);
        }
        long[] longer = Arrays.copyOf(tail, tail.length + 1);
        longer[tail.length] = sequence;
        return new ScatteredSequences(head, from, chunks, longer, size + 1);
    }

    public ScatteredSequences without(long sequence) {
        if (size == 0 || sequence != first()) {
            return remove(sequence);
        }
        if (size == 1) {
            return NONE;
        }
        if (from < head.length) {
            return new ScatteredSequences(head, from + 1, chunks, tail, size - 1);
        }
        Node<byte[]> next = chunks.ceiling(0);
        return next == null
                ? new ScatteredSequences(tail, 1, chunks, EMPTY, size - 1)
                : new ScatteredSequences(unpack(next.value), 1, chunks.without(next.key), tail, size - 1);
    }

    private SequenceTree<byte[]> allChunks() {
        SequenceTree<byte[]> all = from == head.length
                ? chunks
                : chunks.with(head[from], pack(Arrays.copyOfRange(head, from, head.length)));
        return tail.length == 0 ? all : all.with(tail[0], pack(tail));
    }

    private ScatteredSequences insert(long sequence) {
        SequenceTree<byte[]> all = allChunks();
        Node<byte[]> chunk = all.floor(sequence);
        if (chunk == null) {
            return of(all.with(sequence, pack(new long[] {sequence})), size + 1);
        }
        long[] before = unpack(chunk.value);
        int at = -Arrays.binarySearch(before, sequence) - 1;
        if (at < 0) {
            return this;
        }
        long[] members = Arrays.copyOf(before, before.length + 1);
        System.arraycopy(before, at, members, at + 1, before.length - at);
        members[at] = sequence;
        int half = MAX_CHUNK / 2;
        return of(
                members.length <= MAX_CHUNK
                        ? all.with(chunk.key, pack(members))
                        : all.with(chunk.key, pack(Arrays.copyOf(members, half)))
                                .with(members[half], pack(Arrays.copyOfRange(members, half, members.length))),
                size + 1);
    }

    private ScatteredSequences remove(long sequence) {
        SequenceTree<byte[]> all = allChunks();
        Node<byte[]> chunk = all.floor(sequence);
        long[] before = chunk == null ? EMPTY : unpack(chunk.value);
        int at = Arrays.binarySearch(before, sequence);
        if (chunk == null || at < 0) {
            return this;
        }
        long[] members = Arrays.copyOf(before, before.length - 1);
        System.arraycopy(before, at + 1, members, at, members.length - at);
        return of(members.length == 0 ? all.without(chunk.key) : all.with(chunk.key, pack(members)), size - 1);
    }

    /** The number of members, then each one's distance from the previous one as a varint. */
    private static byte[] pack(long[] members) {
        byte[] packed = new byte[1 + 10 * members.length];
        packed[0] = (byte) members.length;
        int length = 1;
        long previous = 0;
        for (long member : members) {
            long rest = member - previous;
            for (; rest >>> 7 != 0; rest >>>= 7) {
                packed[length++] = (byte) (rest | 0x80);
            }
            packed[length++] = (byte) rest;
            previous = member;
        }
        return Arrays.copyOf(packed, length);
    }

    private static long[] unpack(byte[] packed) {
        long[] members = new long[packed[0]];
        long member = 0;
        int count = 0;
        int shift = 0;
        for (int at = 1; at < packed.length; at++) {
            member += (packed[at] & 0x7fL) << shift;
            shift += 7;
            if (packed[at] >= 0) {
                members[count++] = member;
                shift = 0;
            }
        }
        return members;
    }

    long[] toArray() {
        long[] all = new long[size];
        int count = 0;
        for (Node<byte[]> chunk : allChunks()) {
            long[] members = unpack(chunk.value);
            System.arraycopy(members, 0, all, count, members.length);
            count += members.length;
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
