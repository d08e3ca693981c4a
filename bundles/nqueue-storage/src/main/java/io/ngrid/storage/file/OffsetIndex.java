package io.ngrid.storage.file;

import java.util.Arrays;

/** A sparse index from record number (log index or sequence) to offset in a segment. Thread-safe. */
public final class OffsetIndex {
    private static final int STRIDE = 8 << 10;

    private final int stride;
    private long[] numbers = new long[16];
    private long[] offsets = new long[16];
    private int count;

    public OffsetIndex() {
        this(STRIDE);
    }

    /** @param stride the minimum distance between indexed records; 0 indexes all that are added */
    public OffsetIndex(int stride) {
        this.stride = stride;
    }

    /** Indexes a record if it is at least one stride after the last indexed one. Numbers must increase. */
    public synchronized void maybeAdd(long number, long offset) {
        if (count > 0 && offset - offsets[count - 1] < stride) {
            return;
        }
        if (count == numbers.length) {
            numbers = Arrays.copyOf(numbers, count * 2);
            offsets = Arrays.copyOf(offsets, count * 2);
        }
        numbers[count] = number;
        offsets[count++] = offset;
    }

    /** Returns the offset of the last indexed record at or before the given number, or the default. */
    public synchronized long floor(long number, long defaultOffset) {
        int found = Arrays.binarySearch(numbers, 0, count, number);
        int slot = found >= 0 ? found : -found - 2;
        return slot < 0 ? defaultOffset : offsets[slot];
    }

    /** Returns the offset of a record, or -1 if it is not indexed. */
    public synchronized long get(long number) {
        int found = Arrays.binarySearch(numbers, 0, count, number);
        return found < 0 ? -1 : offsets[found];
    }

    /** Returns the distance from the first indexed record after the given number to the last indexed record. */
    public synchronized long spanAfter(long number) {
        int found = Arrays.binarySearch(numbers, 0, count, number);
        int slot = found >= 0 ? found + 1 : -found - 1;
        return slot < count ? offsets[count - 1] - offsets[slot] : 0;
    }

    /** Removes the entries from the given number onwards. */
    public synchronized void truncate(long fromNumber) {
        while (count > 0 && numbers[count - 1] >= fromNumber) {
            count--;
        }
    }

    public synchronized int count() {
        return count;
    }

    public synchronized long number(int slot) {
        return numbers[slot];
    }

    public synchronized long offset(int slot) {
        return offsets[slot];
    }
}
