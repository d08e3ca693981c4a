package io.ngrid.storage.segment;

import io.ngrid.storage.file.Records;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * A lower bound on the size of a segment's live elements, including their record headers. A release names only
 * sequences and may not perform I/O, and the heap has no room for every element's size. A release therefore counts as
 * the largest element that it could be, and a {@link Measurement} makes the bound exact again. The measurement also
 * remembers the few largest elements, so that one outlier does not make the next one due immediately.
 */
final class LiveBytes {
    private static final long[] NO_SEQUENCES = {};
    private static final int[] NO_SIZES = {};

    // The elements whose sizes are remembered, by ascending sequence, and the total size of the live ones.
    private long[] sequences = NO_SEQUENCES;
    private int[] sizes = NO_SIZES;
    private long rememberedBytes;
    private long rememberedCount;

    // Bounds on all other elements.
    private long otherBytes;
    private long smallest = Integer.MAX_VALUE;
    private long largest;

    /** A bound for elements of which only the total size is known. */
    static LiveBytes ofTotal(long elements, long bodyBytes) {
        LiveBytes total = new LiveBytes();
        total.otherBytes = elements * Records.HEADER + bodyBytes;
        total.smallest = Records.HEADER;
        total.largest = Integer.MAX_VALUE;
        return total;
    }

    void add(int bodyBytes) {
        long size = (long) Records.HEADER + bodyBytes;
        otherBytes += size;
        smallest = Math.min(smallest, size);
        largest = Math.max(largest, size);
    }

    /** Removes elements of a known size, none of which is remembered. */
    void remove(long elements, long bodyBytes) {
        otherBytes = Math.max(0, otherBytes - elements * Records.HEADER - bodyBytes);
    }

    /** Removes the elements in {@code [first, last]}, which are all live. */
    void release(long first, long last) {
        long others = last - first + 1;
        int found = Arrays.binarySearch(sequences, first);
        for (int at = found < 0 ? -found - 1 : found; at < sequences.length && sequences[at] <= last; at++) {
            rememberedBytes -= Records.HEADER + sizes[at];
            rememberedCount--;
            others--;
        }
        otherBytes = Math.max(0, otherBytes - others * largest);
    }

    long atLeast(long liveElements) {
        return rememberedBytes + Math.max(otherBytes, (liveElements - rememberedCount) * smallest);
    }

    /** Collects the live elements of a segment. */
    static final class Measurement {
        /** One element is remembered per this many bytes of the segment, which takes less heap than its index. */
        private static final int BYTES_PER_REMEMBERED = 16 << 10;

        private record Sized(long sequence, int bodyBytes) {}

        private final LiveBytes result = new LiveBytes();
        private final PriorityQueue<Sized> largest = new PriorityQueue<>(Comparator.comparingInt(Sized::bodyBytes));
        private final long limit;

        Measurement(long segmentLength) {
            limit = 1 + segmentLength / BYTES_PER_REMEMBERED;
        }

        void add(long sequence, int bodyBytes) {
            if (largest.size() == limit && bodyBytes <= largest.element().bodyBytes) {
                result.add(bodyBytes);
                return;
            }
            largest.add(new Sized(sequence, bodyBytes));
            if (largest.size() > limit) {
                result.add(largest.remove().bodyBytes);
            }
        }

        LiveBytes finish() {
            List<Sized> sorted = largest.stream()
                    .sorted(Comparator.comparingLong(Sized::sequence))
                    .toList();
            result.sequences = sorted.stream().mapToLong(Sized::sequence).toArray();
            result.sizes = sorted.stream().mapToInt(Sized::bodyBytes).toArray();
            result.rememberedCount = sorted.size();
            result.rememberedBytes = sorted.stream()
                    .mapToLong(element -> Records.HEADER + element.bodyBytes)
                    .sum();
            return result;
        }
    }
}
