package io.ngrid.node.collect;

/**
 * Packs columns of numbers into one array, with random access. A column stores each value as its distance from the column's minimum,
 * divided by the greatest common divisor of the distances, in as few bits as the largest needs. {@link Long#MAX_VALUE}, which usually means
 * "none", has a separate code. A column of zeros takes no space.
 *
 * <p>The first word has a bit for each stored column. Each of those then has two words: its minimum, and a descriptor with the width, a flag
 * for the separate code, the position of its bits and the divisor. Checkpoints contain these arrays, so the layout must not change.
 */
final class Columns {
    private static final int WIDTH_MASK = 0x7f;
    private static final long HAS_MAX = 0x80;
    private static final int OFFSET_SHIFT = 8;
    private static final int OFFSET_MASK = 0xffff;
    private static final int DIVISOR_SHIFT = 24;

    private Columns() {}

    /** Packs at most 64 columns of equal length. */
    static long[] pack(long[][] columns) {
        long[] header = new long[1 + 2 * columns.length];
        int next = 1;
        int words = 0;
        for (int column = 0; column < columns.length; column++) {
            describe(columns[column], header, next);
            int width = (int) header[next + 1] & WIDTH_MASK;
            if (header[next] != 0 || width != 0) {
                header[0] |= 1L << column;
                words += words(width, columns[column].length);
                next += 2;
            }
        }
        long[] packed = new long[next + words];
        System.arraycopy(header, 0, packed, 0, next);
        int at = 1;
        for (long stored = header[0]; stored != 0; stored &= stored - 1, at += 2) {
            long[] values = columns[Long.numberOfTrailingZeros(stored)];
            packed[at + 1] |= (long) next << OFFSET_SHIFT;
            fill(packed, next, values, packed[at], packed[at + 1]);
            next += words((int) packed[at + 1] & WIDTH_MASK, values.length);
        }
        return packed;
    }

    private static void describe(long[] values, long[] header, int at) {
        long min = Long.MAX_VALUE;
        long max = Long.MIN_VALUE;
        boolean hasMax = false;
        for (long value : values) {
            hasMax |= value == Long.MAX_VALUE;
            min = Math.min(min, value);
            max = value == Long.MAX_VALUE ? max : Math.max(max, value);
        }
        header[at] = min;
        if (min == Long.MAX_VALUE || (min == max && !hasMax)) {
            header[at + 1] = 0;
        } else if (max - min < 0) { // the distances need all bits
            header[at + 1] = 1L << DIVISOR_SHIFT | Long.SIZE;
        } else {
            long divisor = divisor(values, min);
            int width = Long.SIZE - Long.numberOfLeadingZeros((max - min) / divisor + (hasMax ? 1 : 0));
            header[at + 1] = divisor << DIVISOR_SHIFT | (hasMax ? HAS_MAX : 0) | width;
        }
    }

    private static long divisor(long[] values, long min) {
        long divisor = 0;
        for (int i = 0; i < values.length && divisor != 1; i++) {
            long other = values[i] == Long.MAX_VALUE ? 0 : values[i] - min;
            while (divisor != 0 && other != 0) {
                long rest = other % divisor;
                other = rest == 0 ? 0 : divisor;
                divisor = rest == 0 ? divisor : rest;
            }
            divisor = Math.max(divisor, other);
        }
        return divisor == 0 || divisor >>> (Long.SIZE - DIVISOR_SHIFT) != 0 ? 1 : divisor;
    }

    private static void fill(long[] packed, int offset, long[] values, long min, long descriptor) {
        int width = (int) descriptor & WIDTH_MASK;
        long divisor = descriptor >>> DIVISOR_SHIFT;
        for (int row = 0; width > 0 && row < values.length; row++) {
            long distance = values[row] - min;
            long code = values[row] == Long.MAX_VALUE && (descriptor & HAS_MAX) != 0
                    ? mask(width)
                    : divisor == 1 ? distance : distance / divisor;
            int bit = row * width;
            int shift = bit % Long.SIZE;
            packed[offset + bit / Long.SIZE] |= code << shift;
            if (shift + width > Long.SIZE) {
                packed[offset + bit / Long.SIZE + 1] |= code >>> (Long.SIZE - shift);
            }
        }
    }

    static long get(long[] packed, int column, int row) {
        long stored = packed[0];
        if ((stored >>> column & 1) == 0) {
            return 0;
        }
        int at = 1 + 2 * Long.bitCount(stored & ((1L << column) - 1));
        long descriptor = packed[at + 1];
        int width = (int) descriptor & WIDTH_MASK;
        if (width == 0) {
            return packed[at];
        }
        int bit = row * width;
        int word = ((int) (descriptor >>> OFFSET_SHIFT) & OFFSET_MASK) + (bit >>> 6);
        int shift = bit & (Long.SIZE - 1);
        long code = packed[word] >>> shift;
        if (shift + width > Long.SIZE) {
            code |= packed[word + 1] << (Long.SIZE - shift);
        }
        code &= mask(width);
        return code == mask(width) && (descriptor & HAS_MAX) != 0
                ? Long.MAX_VALUE
                : packed[at] + code * (descriptor >>> DIVISOR_SHIFT);
    }

    private static long mask(int width) {
        return -1L >>> (Long.SIZE - width);
    }

    private static int words(int width, int rows) {
        return (width * rows + Long.SIZE - 1) / Long.SIZE;
    }
}
