package io.ngrid.storage.checkpoint;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * The releases that wait for a checkpoint's publication, in order. A purge can release millions of scattered bodies
 * meanwhile, so a range is stored as three varints relative to the previous one. Not thread-safe.
 */
final class DeferredReleases {
    private static final int BLOCK_BYTES = 8 << 10;
    private static final Range ORIGIN = new Range(0, 0, 0);

    record Range(long queue, long first, long last) {}

    // The oldest range may be partly taken, and the newest may still grow. Those between them are encoded.
    private @Nullable Range oldest;
    private final Deque<byte[]> blocks = new ArrayDeque<>();
    private @Nullable Range newest;

    private long encodedRanges;
    private Range lastWritten = ORIGIN;
    private Range lastRead = ORIGIN;
    private int writeOffset = BLOCK_BYTES;
    private int readOffset;

    void add(long queue, long first, long last) {
        Range previous = newest;
        if (previous != null && previous.queue == queue && previous.last + 1 == first) {
            newest = new Range(queue, previous.first, last);
            return;
        }
        if (previous != null) {
            write(previous.queue - lastWritten.queue);
            write(previous.first - lastWritten.last);
            write(previous.last - previous.first);
            lastWritten = previous;
            encodedRanges++;
        }
        newest = new Range(queue, first, last);
    }

    /** Removes up to the given number of bodies from the oldest range. Returns null if there is none. */
    @Nullable
    Range take(long maxBodies) {
        Range range = oldest == null ? next() : oldest;
        if (range == null || range.last - range.first < maxBodies) {
            oldest = null;
            return range;
        }
        oldest = new Range(range.queue, range.first + maxBodies, range.last);
        return new Range(range.queue, range.first, range.first + maxBodies - 1);
    }

    /** The heap used by the encoded ranges. */
    long bytes() {
        return (long) blocks.size() * BLOCK_BYTES;
    }

    private @Nullable Range next() {
        if (encodedRanges == 0) {
            Range range = newest;
            newest = null;
            return range;
        }
        encodedRanges--;
        long queue = lastRead.queue + read();
        long first = lastRead.last + read();
        lastRead = new Range(queue, first, first + read());
        return lastRead;
    }

    private void write(long signed) {
        long rest = (signed << 1) ^ (signed >> 63);
        do {
            if (writeOffset == BLOCK_BYTES) {
                blocks.add(new byte[BLOCK_BYTES]);
                writeOffset = 0;
            }
            blocks.getLast()[writeOffset++] = (byte) (rest >>> 7 == 0 ? rest : rest | 0x80);
            rest >>>= 7;
        } while (rest != 0);
    }

    private long read() {
        long value = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = blocks.getFirst()[readOffset++];
            if (readOffset == BLOCK_BYTES) {
                blocks.removeFirst();
                readOffset = 0;
            }
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return (value >>> 1) ^ -(value & 1);
            }
        }
    }
}
