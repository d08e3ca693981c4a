package io.ngrid.node.state.queue;

import io.vavr.collection.List;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * New blocked elements, in the order of their offers. Adding each one to its ordering key at once would miss the processor's cache several
 * times, so they are added in groups when the buffer is full or another change needs them. Immutable.
 */
final class Arrivals {
    static final Arrivals NONE = new Arrivals(List.empty(), new long[0]);

    private static final int CHUNK_ELEMENTS = 16;

    /** Bounds the pause in which the state machine adds them to their keys. */
    private static final int MAX_CHUNKS = 1_024;

    /** Newest first. Each chunk consists of pairs of a key and a sequence. */
    private final List<long[]> full;

    private final long[] last;

    private Arrivals(List<long[]> full, long[] last) {
        this.full = full;
        this.last = last;
    }

    boolean isEmpty() {
        return this == NONE;
    }

    long memoryBytes() {
        return full.size() * (40L + 16 * CHUNK_ELEMENTS) + 8L * last.length;
    }

    /** The limit is a chunk for each key, on average. */
    boolean isFull(int keys) {
        return full.size() >= Math.min(keys, MAX_CHUNKS);
    }

    Arrivals with(long key, long sequence) {
        long[] longer = Arrays.copyOf(last, last.length + 2);
        longer[last.length] = key;
        longer[last.length + 1] = sequence;
        return longer.length < 2 * CHUNK_ELEMENTS
                ? new Arrivals(full, longer)
                : new Arrivals(full.prepend(longer), NONE.last);
    }

    int count(long key) {
        int count = 0;
        for (long[] chunk : full.prepend(last)) {
            for (int i = 0; i < chunk.length; i += 2) {
                count += chunk[i] == key ? 1 : 0;
            }
        }
        return count;
    }

    /** The sequences of each key, oldest first. */
    Map<Long, LongStream.Builder> byKey() {
        Map<Long, LongStream.Builder> groups = new LinkedHashMap<>();
        for (long[] chunk : full.prepend(last).reverse()) {
            for (int i = 0; i < chunk.length; i += 2) {
                groups.computeIfAbsent(chunk[i], key -> LongStream.builder()).add(chunk[i + 1]);
            }
        }
        return groups;
    }
}
