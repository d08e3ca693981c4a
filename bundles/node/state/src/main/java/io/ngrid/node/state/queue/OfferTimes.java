package io.ngrid.node.state.queue;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Approximate offer times of a queue's elements [Q11]. There are at most {@value #MAX_STAMPS} timestamps, and each
 * covers the elements from its sequence up to that of the next. A timestamp is never earlier than the actual offer, so
 * no element expires early. Immutable.
 */
final class OfferTimes {
    /** At this limit, neighbouring timestamps are merged in pairs and the resolution becomes coarser. */
    static final int MAX_STAMPS = 1_024;

    private static final long INITIAL_RESOLUTION_NANOS = 10_000_000;

    static final OfferTimes NONE = new OfferTimes(new long[0], new long[0], INITIAL_RESOLUTION_NANOS);

    private final long[] sequences;
    private final long[] times;
    private final long resolution;

    private OfferTimes(long[] sequences, long[] times, long resolution) {
        this.sequences = sequences;
        this.times = times;
        this.resolution = resolution;
    }

    static OfferTimes of(long[] sequences, long[] times, long resolution) {
        if (sequences.length != times.length || sequences.length > MAX_STAMPS || resolution < 1) {
            throw new IllegalArgumentException(
                    sequences.length + " sequences with " + times.length + " times, " + resolution + " ns apart");
        }
        return new OfferTimes(sequences, times, resolution);
    }

    long[] sequences() {
        return sequences;
    }

    long[] times() {
        return times;
    }

    long resolution() {
        return resolution;
    }

    /** Whether elements offered now need a new timestamp. */
    boolean isDue(long now) {
        return times.length == 0 || now > times[times.length - 1];
    }

    /** Whether the last timestamp is accurate for an element that was offered at the given time. */
    boolean covers(long time) {
        return !isDue(time) && times[times.length - 1] - time <= resolution;
    }

    /**
     * Adds a timestamp for the next elements.
     *
     * @param sequence the next element's sequence
     * @param now log time
     * @param lowest the lowest sequence still in the queue
     * @param ttl the queue's TTL, or 0; determines the resolution
     */
    OfferTimes with(long sequence, long now, long lowest, long ttl) {
        int from = Math.max(0, at(lowest));
        long spacing = ttl > 0 ? Math.max(1, ttl / 1_000) : resolution;
        // The last timestamp is replaced if no element was offered since it was added.
        boolean replaces = sequences.length > 0 && sequences[sequences.length - 1] == sequence;
        int to = replaces ? sequences.length : sequences.length + 1;
        long[] kept = Arrays.copyOfRange(sequences, from, to);
        long[] until = Arrays.copyOfRange(times, from, to);
        if (kept.length > MAX_STAMPS) {
            int half = MAX_STAMPS / 2;
            for (int i = 0; i < half; i++) { // keep the later time, so that no element expires early
                kept[i] = kept[2 * i];
                until[i] = Math.max(until[2 * i], until[2 * i + 1]);
            }
            kept = Arrays.copyOf(kept, half + 1);
            until = Arrays.copyOf(until, half + 1);
            spacing = ttl > 0 ? spacing : 2 * spacing;
        }
        kept[kept.length - 1] = sequence;
        until[until.length - 1] = now + spacing;
        return new OfferTimes(kept, until, spacing);
    }

    /** Only the last timestamp, which must exist. */
    OfferTimes last() {
        return new OfferTimes(
                new long[] {sequences[sequences.length - 1]}, new long[] {times[times.length - 1]}, resolution);
    }

    /** The position of the timestamp that covers a sequence; -1 if the sequence precedes all of them. */
    private int at(long sequence) {
        int found = Arrays.binarySearch(sequences, sequence);
        return found >= 0 ? found : -found - 2;
    }

    /** An upper bound on the log time at which an element was offered; {@link Long#MAX_VALUE} if unknown. */
    long offeredBy(long sequence) {
        return times.length == 0 ? Long.MAX_VALUE : times[Math.max(0, at(sequence))];
    }

    /** The first sequence with a later timestamp than the given one; {@link Long#MAX_VALUE} if there is none. */
    long nextStamp(long sequence) {
        int next = Math.max(0, at(sequence)) + 1;
        return next < sequences.length ? sequences[next] : Long.MAX_VALUE;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof OfferTimes stamps
                && resolution == stamps.resolution
                && Arrays.equals(sequences, stamps.sequences)
                && Arrays.equals(times, stamps.times);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(sequences) * 31 + Arrays.hashCode(times);
    }

    @Override
    public String toString() {
        return sequences.length + " stamps";
    }
}
