package io.ngrid.node.metrics;

import io.ngrid.spi.view.Latency;
import io.ngrid.spi.view.LatencyHistogram;
import java.util.Arrays;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.IntCountsHistogram;
import org.jspecify.annotations.Nullable;

/** The distribution of a duration, over the last minute and since the start. Thread-safe. */
public final class LatencyRecorder {
    private static final int SLICES = 4;
    private static final long SLICE_NANOS = 15_000_000_000L;
    private static final long MAX_MICROS = 3_600_000_000L;

    /** Values are accurate to 1/16, and a slice takes 2 KiB, which matters with a recorder per queue. */
    private static final int SIGNIFICANT_DIGITS = 1;

    private static final long[] BOUNDS =
            LatencyHistogram.BOUNDS_MICROS.stream().mapToLong(Long::longValue).toArray();

    private final @Nullable IntCountsHistogram[] slices = new IntCountsHistogram[SLICES];
    private final long[] sliceNumbers = new long[SLICES];
    private final long[] counts = new long[BOUNDS.length + 1];
    private long sumMicros;

    public synchronized void record(long nanos, long nowNanos) {
        long micros = Math.clamp(nanos / 1_000, 0, MAX_MICROS);
        long number = Math.floorDiv(nowNanos, SLICE_NANOS);
        int index = Math.floorMod(number, SLICES);
        IntCountsHistogram slice = slices[index];
        if (slice == null) {
            slice = new IntCountsHistogram(MAX_MICROS, SIGNIFICANT_DIGITS);
            slices[index] = slice;
        } else if (sliceNumbers[index] != number) {
            slice.reset();
        }
        sliceNumbers[index] = number;
        slice.recordValue(micros);
        int bucket = 0;
        while (bucket < BOUNDS.length && micros > BOUNDS[bucket]) {
            bucket++;
        }
        counts[bucket]++;
        sumMicros += micros;
    }

    /** The samples of the last 45 to 60 seconds. */
    public synchronized Latency recent(long nowNanos) {
        long number = Math.floorDiv(nowNanos, SLICE_NANOS);
        Histogram all = null;
        for (int i = 0; i < SLICES; i++) {
            IntCountsHistogram slice = slices[i];
            if (slice != null && number - sliceNumbers[i] < SLICES) {
                all = all == null ? new Histogram(MAX_MICROS, SIGNIFICANT_DIGITS) : all;
                all.add(slice);
            }
        }
        return all == null
                ? Latency.NONE
                : new Latency(
                        all.getTotalCount(),
                        all.getValueAtPercentile(50),
                        all.getValueAtPercentile(90),
                        all.getValueAtPercentile(99),
                        all.getMaxValue());
    }

    public synchronized LatencyHistogram histogram(LatencyHistogram.Kind kind, String subject) {
        return new LatencyHistogram(kind, subject, Arrays.stream(counts).boxed().toList(), sumMicros);
    }
}
