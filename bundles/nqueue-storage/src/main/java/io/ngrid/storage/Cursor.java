package io.ngrid.storage;

import io.ngrid.spi.storage.CorruptionException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tracks the consumed elements of a queue: everything before the head, plus ranges released out of order after it. The
 * encoded form fits in one slot of the cursor file.
 */
final class Cursor {
    /** Maximum number of released ranges that fit in a slot. */
    static final int MAX_RANGES = 4000;

    static final int SLOT_BYTES = 64 << 10;
    private static final int HEADER_BYTES = Long.BYTES + Integer.BYTES;

    private long head = 1;
    private final TreeMap<Long, Long> ranges = new TreeMap<>(); // first -> last; ranges are never adjacent

    long head() {
        return head;
    }

    boolean isConsumed(long sequence) {
        Map.Entry<Long, Long> range = ranges.floorEntry(sequence);
        return sequence < head || (range != null && sequence <= range.getValue());
    }

    /** Returns the lowest unconsumed sequence at or after the given one. */
    long nextUnconsumed(long sequence) {
        long from = Math.max(sequence, head);
        Map.Entry<Long, Long> range = ranges.floorEntry(from);
        return range == null ? from : Math.max(from, range.getValue() + 1);
    }

    /** Returns the lowest consumed sequence after an unconsumed one, or {@link Long#MAX_VALUE}. */
    long nextConsumed(long unconsumed) {
        Long first = ranges.higherKey(unconsumed);
        return first == null ? Long.MAX_VALUE : first;
    }

    /** Marks an unconsumed element as consumed. */
    void consume(long sequence) {
        Map.Entry<Long, Long> before = ranges.floorEntry(sequence);
        Map.Entry<Long, Long> after = ranges.higherEntry(sequence);
        boolean joinsBefore = before != null && before.getValue() == sequence - 1;
        boolean joinsAfter = after != null && after.getKey() == sequence + 1;
        if (sequence != head && !joinsBefore && !joinsAfter && ranges.size() >= MAX_RANGES) {
            throw new IllegalStateException(
                    "more than " + MAX_RANGES + " gaps in the queue: release elements at the head first");
        }
        long first = joinsBefore ? before.getKey() : sequence;
        long last = joinsAfter ? after.getValue() : sequence;
        if (joinsAfter) {
            ranges.remove(after.getKey());
        }
        ranges.put(first, last);
        Map.Entry<Long, Long> lowest = ranges.firstEntry();
        if (lowest != null && lowest.getKey() == head) {
            ranges.remove(head);
            head = lowest.getValue() + 1;
        }
    }

    /** Advances the head. All elements below the new head count as consumed. */
    void advance(long toHead) {
        if (toHead <= head) {
            return;
        }
        head = toHead;
        for (Map.Entry<Long, Long> first = ranges.firstEntry();
                first != null && first.getKey() <= head;
                first = ranges.firstEntry()) {
            head = Math.max(head, first.getValue() + 1);
            ranges.pollFirstEntry();
        }
    }

    /** Returns whether a released range overlaps {@code [first, last]}. */
    boolean hasRanges(long first, long last) {
        Map.Entry<Long, Long> range = ranges.floorEntry(last);
        return range != null && range.getValue() >= first;
    }

    /** Returns whether any element in {@code [first, last]} may have been consumed. */
    boolean mayHaveConsumed(long first, long last) {
        return first < head || hasRanges(first, last);
    }

    /** Discards the released ranges from the given sequence onwards. Returns whether there were any. */
    boolean truncate(long fromSequence) {
        Map.Entry<Long, Long> last = ranges.lastEntry();
        if (last == null || last.getValue() < fromSequence) {
            return false;
        }
        ranges.tailMap(fromSequence, true).clear();
        last = ranges.lastEntry();
        if (last != null && last.getValue() >= fromSequence) {
            ranges.put(last.getKey(), fromSequence - 1);
        }
        return true;
    }

    byte[] encode() {
        ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + ranges.size() * 2 * Long.BYTES);
        out.putLong(head).putInt(ranges.size());
        ranges.forEach((first, last) -> out.putLong(first).putLong(last));
        return out.array();
    }

    static Cursor decode(String path, byte[] bytes) {
        Cursor cursor = new Cursor();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        cursor.head = in.getLong();
        int ranges = in.getInt();
        if (in.remaining() != ranges * 2 * Long.BYTES) {
            throw new CorruptionException(path, 0, ranges + " ranges in " + bytes.length + " bytes");
        }
        for (int i = 0; i < ranges; i++) {
            long first = in.getLong();
            long last = in.getLong();
            cursor.ranges.put(first, last);
        }
        return cursor;
    }
}
