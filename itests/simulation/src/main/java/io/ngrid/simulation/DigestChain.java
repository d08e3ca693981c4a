package io.ngrid.simulation;

import io.ngrid.spi.LogEntry;
import java.util.Arrays;

/**
 * A log as a hash chain. Equal digests at an index imply equal logs up to that index, so two logs of any length can be
 * compared in constant time.
 */
final class DigestChain {
    /** A run of consecutive entries, copied from the end of a chain. */
    record Slice(long[] epochs, long[] digests) {
        int size() {
            return epochs.length;
        }

        Slice range(int from, int to) {
            return new Slice(Arrays.copyOfRange(epochs, from, to), Arrays.copyOfRange(digests, from, to));
        }
    }

    private long[] digests = new long[256];
    private long[] epochs = new long[256];
    private int end;

    DigestChain() {}

    DigestChain(DigestChain other) {
        digests = other.digests.clone();
        epochs = other.epochs.clone();
        end = other.end;
    }

    /** Index of the last entry. */
    int end() {
        return end;
    }

    /** Digest of the log up to and including an index. */
    long digest(long index) {
        if (index > end) {
            throw new IndexOutOfBoundsException(index + " is past the end " + end);
        }
        return digests[(int) index];
    }

    /** Epoch of the entry at an index, or 0 for index 0. */
    long epoch(long index) {
        if (index > end) {
            throw new IndexOutOfBoundsException(index + " is past the end " + end);
        }
        return epochs[(int) index];
    }

    /** Whether both logs reach an index and are identical up to it. */
    boolean matches(DigestChain other, long index) {
        return index <= end && index <= other.end && digests[(int) index] == other.digests[(int) index];
    }

    /** Length of the longest prefix that both logs share. */
    long commonPrefix(DigestChain other) {
        int same = 0;
        int differs = Math.min(end, other.end) + 1;
        while (same + 1 < differs) {
            int middle = (same + differs) >>> 1;
            if (digests[middle] == other.digests[middle]) {
                same = middle;
            } else {
                differs = middle;
            }
        }
        return same;
    }

    void append(LogEntry entry) {
        add(
                entry.epoch(),
                mix(
                        mix(
                                mix(mix(digests[end], entry.epoch()), entry.time()),
                                entry.kind().code()),
                        Arrays.hashCode(entry.payload())));
    }

    Slice last(int count) {
        return new Slice(
                Arrays.copyOfRange(epochs, end - count + 1, end + 1),
                Arrays.copyOfRange(digests, end - count + 1, end + 1));
    }

    void append(Slice slice) {
        for (int i = 0; i < slice.epochs.length; i++) {
            add(slice.epochs[i], slice.digests[i]);
        }
    }

    /** Extends this log with the entries of another one, up to an index. */
    void append(DigestChain other, long upTo) {
        while (end < upTo) {
            add(other.epoch(end + 1), other.digest(end + 1));
        }
    }

    void truncate(long fromIndex) {
        end = (int) Math.min(end, fromIndex - 1);
    }

    private void add(long epoch, long digest) {
        if (end + 1 == digests.length) {
            digests = Arrays.copyOf(digests, 2 * digests.length);
            epochs = Arrays.copyOf(epochs, 2 * epochs.length);
        }
        end++;
        digests[end] = digest;
        epochs[end] = epoch;
    }

    private static long mix(long a, long b) {
        long x = (a ^ b) * 0x9e3779b97f4a7c15L + b;
        return (x ^ (x >>> 29)) * 0xbf58476d1ce4e5b9L;
    }
}
