package io.ngrid.management.search;

import io.ngrid.spi.view.ElementStore.Stamped;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/** The matches of a search in ascending order, without their content. Not thread-safe. */
final class Matches {
    static final int BYTES_EACH = 2 * Long.BYTES;
    /** Memory grows in steps of this many matches, and is never copied. */
    static final int BLOCK = 1_024;

    private final List<long[]> blocks = new ArrayList<>();
    private long size;

    long size() {
        return size;
    }

    void add(long sequence, long stamp) {
        int index = (int) (size % BLOCK);
        if (index == 0) {
            blocks.add(new long[2 * BLOCK]);
        }
        long[] block = blocks.getLast();
        block[2 * index] = sequence;
        block[2 * index + 1] = stamp;
        size++;
    }

    /** Up to {@code max} matches from a position on. */
    List<Stamped> range(long from, int max) {
        long start = Math.min(from, size);
        return LongStream.range(start, Math.min(size, start + max))
                .mapToObj(this::get)
                .toList();
    }

    boolean contains(long sequence) {
        long low = 0;
        long high = size;
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (get(middle).sequence() < sequence) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low < size && get(low).sequence() == sequence;
    }

    private Stamped get(long position) {
        long[] block = blocks.get((int) (position / BLOCK));
        int index = (int) (position % BLOCK);
        return new Stamped(block[2 * index], block[2 * index + 1]);
    }
}
