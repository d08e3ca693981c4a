package io.ngrid.storage.checkpoint;

import io.ngrid.spi.HeapSizes;
import io.ngrid.storage.file.Records;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The bodies of one queue that are held in memory until the next checkpoint. A batch shares the array it arrived in
 * if it fills half of it. The array is freed with the last body. Reads are lock-free [C2].
 */
final class PendingBodies {
    /** Estimated heap size of a batch, excluding its array. */
    static final int OVERHEAD = 100;

    /** Receives a body, and its offset in the payload of its entry or {@link BodyLocator#NOT_FOUND}. */
    interface Reader {
        void read(long sequence, ByteBuffer body, int payloadOffset) throws IOException;
    }

    /** The live bodies of one batch within a range of sequences. */
    static final class Batch {
        private final Chunk chunk;
        private final long first;
        private final long last;

        private Batch(Chunk chunk, long first, long last) {
            this.chunk = chunk;
            this.first = first;
            this.last = last;
        }

        /** The sequence of the first body. */
        long first() {
            return first;
        }

        /** The index of the entry that contains its large bodies; 0 if there is none. */
        long entry() {
            return chunk.origin == null ? 0 : chunk.origin.index();
        }

        /** The size of the bodies that were found in the entry. */
        long bytesInEntry() {
            long bytes = 0;
            for (int at = (int) (first - chunk.first); at <= last - chunk.first; at++) {
                if (!chunk.released[at] && chunk.payloadOffset(at) != BodyLocator.NOT_FOUND) {
                    bytes += chunk.ends[at] - chunk.starts[at];
                }
            }
            return bytes;
        }

        /** The size of its records in a segment. */
        long recordBytes() {
            long bytes = 0;
            for (int at = (int) (first - chunk.first); at <= last - chunk.first; at++) {
                bytes += chunk.released[at] ? 0 : Records.size(chunk.ends[at] - chunk.starts[at]);
            }
            return bytes;
        }

        void read(Reader reader) throws IOException {
            for (int at = (int) (first - chunk.first); at <= last - chunk.first; at++) {
                if (!chunk.released[at]) {
                    reader.read(
                            chunk.first + at,
                            ByteBuffer.wrap(chunk.data, chunk.starts[at], chunk.ends[at] - chunk.starts[at]),
                            chunk.payloadOffset(at));
                }
            }
        }
    }

    /** Limits the copies of an array to its own size. Only a publication to several subscriptions can reach that [Q36]. */
    static final class Copies {
        private byte @Nullable [] source;
        private long bytes;

        @SuppressWarnings("ArrayEquals") // identifies the array
        private boolean tryAdd(byte[] data, int length) {
            bytes = length + (data == source ? bytes : 0);
            source = data;
            return bytes <= data.length;
        }
    }

    private static final class Chunk {
        final long first;
        final byte[] data;
        final int[] starts;
        final int[] ends;
        final BodyLocator.@Nullable Origin origin;
        private final boolean[] released;
        private int remaining;

        /** The part of the array that counts as this chunk's memory. */
        private final int dataBytes;

        Chunk(long first, byte[] data, int dataBytes, int[] starts, int[] ends, BodyLocator.@Nullable Origin origin) {
            this.dataBytes = dataBytes;
            this.origin = origin;
            this.first = first;
            this.data = data;
            this.starts = starts;
            this.ends = ends;
            this.remaining = starts.length;
            this.released = new boolean[remaining];
        }

        long bytes() {
            return OVERHEAD + HeapSizes.ofArray(dataBytes) + (origin == null ? 9L : 13L) * released.length;
        }

        int payloadOffset(int at) {
            return origin == null ? BodyLocator.NOT_FOUND : origin.offsets()[at];
        }

        boolean has(long sequence) {
            return sequence - first < released.length && !released[(int) (sequence - first)];
        }

        byte[] get(long sequence) {
            int at = (int) (sequence - first);
            return starts[at] == 0 && ends[at] == data.length ? data : Arrays.copyOfRange(data, starts[at], ends[at]);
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
    void put(long first, byte[] data, int[] starts, int[] ends, BodyLocator.@Nullable Origin origin, Copies copies) {
        int length = 0;
        for (int i = 0; i < starts.length; i++) {
            length += ends[i] - starts[i];
        }
        // Otherwise a command that alternates between queues would count towards the memory limit once per element.
        boolean small = length < data.length / 2;
        Chunk chunk = small && copies.tryAdd(data, length)
                ? copy(first, data, starts, ends, length, origin)
                : new Chunk(first, data, small ? length : data.length, starts, ends, origin);
        chunks.put(first, chunk);
        bytes.addAndGet(chunk.bytes());
    }

    private static Chunk copy(
            long first, byte[] data, int[] starts, int[] ends, int length, BodyLocator.@Nullable Origin origin) {
        Chunk chunk =
                new Chunk(first, new byte[length], length, new int[starts.length], new int[starts.length], origin);
        for (int i = 0; i < starts.length; i++) {
            chunk.starts[i] = i == 0 ? 0 : chunk.ends[i - 1];
            chunk.ends[i] = chunk.starts[i] + ends[i] - starts[i];
            System.arraycopy(data, starts[i], chunk.data, chunk.starts[i], ends[i] - starts[i]);
        }
        return chunk;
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

    /** Returns the bodies in {@code (after, last]} in ascending order. */
    List<Batch> batches(long after, long last) {
        List<Batch> batches = new ArrayList<>();
        for (Chunk chunk : chunks.headMap(last, true).values()) {
            long first = Math.max(after + 1, chunk.first);
            long end = Math.min(last, chunk.last());
            while (first <= end && !chunk.has(first)) {
                first++;
            }
            if (first <= end) {
                batches.add(new Batch(chunk, first, end));
            }
        }
        return batches;
    }

    /** The heap that the bodies use. Takes time per batch. */
    long heapBytes() {
        return chunks.values().stream().mapToLong(Chunk::bytes).sum();
    }

    boolean isEmpty() {
        return chunks.isEmpty();
    }
}
