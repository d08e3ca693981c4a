package io.ngrid.node.state.queue;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * When the elements of a queue were offered: not a time for each, but some {@value #MOST} stamps, each for all elements from its sequence
 * to the next one's [Q11]. An element is never older than its stamp says. Immutable.
 */
public final class OfferTimes {
    /** Most stamps; beyond, every other one goes, and those that come are farther apart. */
    public static final int MOST = 1_024;

    private static final long FIRST_GRAIN_NANOS = 10_000_000;

    static final OfferTimes NONE = new OfferTimes(new long[0], new long[0], FIRST_GRAIN_NANOS);

    private final long[] sequences;
    private final long[] times;
    private final long grain;

    private OfferTimes(long[] sequences, long[] times, long grain) {
        this.sequences = sequences;
        this.times = times;
        this.grain = grain;
    }

    public static OfferTimes of(long[] sequences, long[] times, long grain) {
        if (sequences.length != times.length || sequences.length > MOST || grain < 1) {
            throw new IllegalArgumentException(
                    sequences.length + " sequences with " + times.length + " times, " + grain + " ns apart");
        }
        return new OfferTimes(sequences, times, grain);
    }

    public long[] sequences() {
        return sequences;
    }

    public long[] times() {
        return times;
    }

    public long grain() {
        return grain;
    }

    /** Whether elements offered now need a stamp of their own. */
    boolean isDue(long now) {
        return times.length == 0 || now > times[times.length - 1];
    }

    /** Whether the last stamp is accurate for an element that was offered at the given time. */
    boolean covers(long time) {
        return !isDue(time) && times[times.length - 1] - time <= grain;
    }

    /**
     * With a stamp for the elements that come from now on.
     *
     * @param sequence the next element's sequence
     * @param now log time
     * @param lowest no element with a lower sequence is there any more
     * @param ttl the queue's time to live, or 0: it decides how far stamps are apart
     */
    OfferTimes with(long sequence, long now, long lowest, long ttl) {
        int from = Math.max(0, at(lowest));
        long apart = ttl > 0 ? Math.max(1, ttl / 1_000) : grain;
        long[] kept = Arrays.copyOfRange(sequences, from, sequences.length);
        long[] until = Arrays.copyOfRange(times, from, times.length);
        if (kept.length > 0 && kept[kept.length - 1] == sequence) { // nothing came since
            until[until.length - 1] = now + apart;
            return new OfferTimes(kept, until, apart);
        }
        if (kept.length >= MOST) {
            int half = MOST / 2;
            for (int i = 0; i < half; i++) { // the later time of two: nothing gets too old
                kept[i] = kept[2 * i];
                until[i] = Math.max(until[2 * i], until[2 * i + 1]);
            }
            kept = Arrays.copyOf(kept, half);
            until = Arrays.copyOf(until, half);
            apart = ttl > 0 ? apart : 2 * apart;
        }
        kept = Arrays.copyOf(kept, kept.length + 1);
        until = Arrays.copyOf(until, until.length + 1);
        kept[kept.length - 1] = sequence;
        until[until.length - 1] = now + apart;
        return new OfferTimes(kept, until, apart);
    }

    /** Position of the stamp of a sequence; -1 if it is older than all. */
    private int at(long sequence) {
        int found = Arrays.binarySearch(sequences, sequence);
        return found >= 0 ? found : -found - 2;
    }

    /** Log time at which an element had been offered at the latest; {@link Long#MAX_VALUE} if nothing is known. */
    public long offeredBy(long sequence) {
        return times.length == 0 ? Long.MAX_VALUE : times[Math.max(0, at(sequence))];
    }

    /** The sequence from which on elements have a later stamp than a given one; {@link Long#MAX_VALUE} if none have. */
    public long nextStamp(long sequence) {
        int next = Math.max(0, at(sequence)) + 1;
        return next < sequences.length ? sequences[next] : Long.MAX_VALUE;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof OfferTimes stamps
                && grain == stamps.grain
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
