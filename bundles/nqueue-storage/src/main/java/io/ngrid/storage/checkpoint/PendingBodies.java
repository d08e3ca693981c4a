package io.ngrid.storage.checkpoint;

import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The bodies of one queue that are held in memory until the next checkpoint. A batch shares the array it arrived in,
 * which is freed with its last body. Reads are lock-free [C2].
 */
final class PendingBodies {
    /** Estimated heap size of a batch, excluding its array. */
    static final int OVERHEAD = 100;

    interface Reader<E extends Exception> {
        void read(long sequence, byte[] body) throws E;
    }

    private static final class Chunk {
        final long first;
        final byte[] data;
        final int[] bounds;
        private final boolean[] released;
        private int remaining;

        Chunk(long first, byte[] data, int[] bounds) {
            this.first = first;
            this.data = data;
            this.bounds = bounds;
            this.remaining = bounds.length - 1;
            this.released = new boolean[remaining];
        }

        long bytes() {
            return OVERHEAD + data.length + 5L * released.length;
        }

        boolean has(long sequence) {
            return sequence - first < released.length && !released[(int) (sequence - first)];
        }

        byte[] get(long sequence) {
            int at = (int) (sequence - first);
            return bounds[at] == 0 && bounds[at + 1] == data.length
                    ? data
                    : Arrays.copyOfRange(data, bounds[at], bounds[at + 1]);
        }

        long last() {
            return first + released.length - 1;
        }

        /** Removes the bodies in {@code [from, to]} and returns how many were present. */
        synchronized int remove(long from, long to) {
            int before = remaining;
            int end = (int) (Math.min(to, last()) - first);
            for (int at = (int) (Math.max(from, first) - first); at <= end; at++) {
                remaining -= released[at] ? 0 : 1;
                released[at] = true;
            }
            return before - remaining;
        }

        synchronized boolean isEmpty() {
            return remaining == 0;
        }
    }

    private final ConcurrentNavigableMap<Long, Chunk> chunks = new ConcurrentSkipListMap<>();
    private final AtomicLong bytes;

    /**
     * @param bytes a shared counter of the heap used by bodies
     */
    PendingBodies(AtomicLong bytes) {
        this.bytes = bytes;
    }

    /** Adds a batch of bodies with consecutive sequences. */
    void put(long first, byte[] data, int[] bounds) {
        Chunk chunk = new Chunk(first, data, bounds);
        chunks.put(first, chunk);
        bytes.addAndGet(chunk.bytes());
    }

    private @Nullable Chunk findChunk(long sequence) {
        Map.Entry<Long, Chunk> entry = chunks.floorEntry(sequence);
        return entry == null || !entry.getValue().has(sequence) ? null : entry.getValue();
    }

    boolean contains(long sequence) {
        return findChunk(sequence) != null;
    }

    byte @Nullable [] get(long sequence) {
        Chunk chunk = findChunk(sequence);
        return chunk == null ? null : chunk.get(sequence);
    }

    /** Removes the bodies in {@code [from, to]} and returns how many were present. */
    long remove(long from, long to) {
        Map.Entry<Long, Chunk> at = chunks.floorEntry(from);
        long removed = 0;
        for (Chunk chunk :
                chunks.subMap(at == null ? from : at.getKey(), true, to, true).values()) {
            int count = chunk.remove(from, to);
            removed += count;
            if (count > 0
                    && chunk.isEmpty()
                    && chunks.remove(chunk.first, chunk)) { // another thread may remove the rest concurrently
                bytes.addAndGet(-chunk.bytes());
            }
        }
        return removed;
    }

    /** Passes the bodies in {@code (after, last]} to the reader in ascending order. */
    <E extends Exception> void read(long after, long last, Reader<E> reader) throws E {
        for (Chunk chunk : chunks.headMap(last, true).values()) {
            long end = Math.min(last, chunk.last());
            for (long sequence = Math.max(after + 1, chunk.first); sequence <= end; sequence++) {
                if (chunk.has(sequence)) {
                    reader.read(sequence, chunk.get(sequence));
                }
            }
        }
    }

    boolean isEmpty() {
        return chunks.isEmpty();
    }
}
