package io.ngrid.storage.checkpoint;

import io.ngrid.spi.LogEntry;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Finds large element bodies in the payload of the entry that added them. Storage does not know the format of commands, so
 * it compares bytes; any range with equal bytes serves. Apply thread only.
 */
final class BodyLocator {
    static final int NOT_FOUND = -1;

    /** After a partial match of this length, the search skips the matched bytes, so that it takes linear time. */
    private static final int LONG_MATCH_BYTES = 64;

    private final int largeBodyBytes;
    private long index;
    private byte[] payload = new byte[0];

    /** Commands list their bodies in order, so each search continues after the previous match. */
    private int position;

    /** The last body that was searched for, and its offset. A publication adds the same one to each subscription [Q36]. */
    private byte[] lastData = payload;

    private int lastStart;
    private int lastEnd;
    private int lastOffset;

    /**
     * The location of a batch of bodies.
     *
     * @param offsets the offset of each body in the entry's payload, or {@link #NOT_FOUND}
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Origin(long index, int[] offsets) {}

    BodyLocator(int largeBodyBytes) {
        this.largeBodyBytes = largeBodyBytes;
    }

    void applying(LogEntry entry) {
        index = entry.index();
        payload = entry.payload();
        position = 0;
        lastData = payload;
    }

    /** Returns null if no large body of the batch was found. */
    @Nullable
    Origin locate(byte[] data, int[] starts, int[] ends) {
        int[] offsets = null;
        for (int i = 0; i < starts.length; i++) {
            int offset = ends[i] - starts[i] < largeBodyBytes
                    ? NOT_FOUND
                    : data == payload ? starts[i] : find(data, starts[i], ends[i]);
            if (offset != NOT_FOUND) {
                if (offsets == null) {
                    offsets = new int[starts.length];
                    Arrays.fill(offsets, NOT_FOUND);
                }
                offsets[i] = offset;
                position = offset + ends[i] - starts[i];
            }
        }
        return offsets == null ? null : new Origin(index, offsets);
    }

    private int find(byte[] data, int from, int to) {
        if (data != lastData || from != lastStart || to != lastEnd) {
            lastData = data;
            lastStart = from;
            lastEnd = to;
            lastOffset = search(data, from, to);
        }
        return lastOffset;
    }

    private int search(byte[] data, int from, int to) {
        int length = to - from;
        while (position <= payload.length - length) {
            int mismatch = payload[position] == data[from]
                    ? Arrays.mismatch(payload, position, position + length, data, from, to)
                    : 0;
            if (mismatch < 0) {
                return position;
            }
            position += mismatch < LONG_MATCH_BYTES ? 1 : mismatch;
        }
        return NOT_FOUND;
    }
}
