package io.ngrid.management.service;

import io.ngrid.spi.admin.QueueSummary;
import io.ngrid.spi.admin.Sample;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Ten minutes of samples of each queue, so that a chart is complete when it is opened. Thread-safe. */
final class QueueHistory {
    static final long INTERVAL_SECONDS = 2;
    static final int SAMPLES = 300;
    private static final int FIGURES = 6;

    private final long[] times = new long[SAMPLES];
    private final Series total = new Series();
    private Map<String, Series> queues = new HashMap<>();
    private long count;

    synchronized void add(long timeMillis, List<QueueSummary> summaries) {
        int slot = (int) (count++ % SAMPLES);
        times[slot] = timeMillis;
        Map<String, Series> existing = new HashMap<>();
        for (QueueSummary queue : summaries) {
            Series series = Objects.requireNonNullElseGet(queues.get(queue.name()), Series::new);
            series.set(slot, List.of(queue));
            existing.put(queue.name(), series);
        }
        queues = existing;
        total.set(
                slot,
                summaries.stream().filter(queue -> queue.source().isEmpty()).toList());
    }

    synchronized List<Sample> of(String queue) {
        Series series = queues.get(queue);
        return series == null ? List.of() : samples(series);
    }

    synchronized List<Sample> total() {
        return samples(total);
    }

    private List<Sample> samples(Series series) {
        return LongStream.range(count - series.length, count)
                .mapToInt(position -> (int) (position % SAMPLES))
                .mapToObj(slot -> series.get(slot, times[slot]))
                .toList();
    }

    /** A ring buffer of 7 KiB, allocated when a figure is first non-zero, since most of a thousand queues are usually idle. */
    private static final class Series {
        private float @Nullable [] figures;
        private int length;

        void set(int slot, List<QueueSummary> queues) {
            float[] sample = new float[FIGURES];
            for (QueueSummary queue : queues) {
                sample[0] += (float) queue.ready();
                sample[1] += (float) queue.inFlight();
                sample[2] += (float) queue.offeredPerSecond();
                sample[3] += (float) queue.takenPerSecond();
                sample[4] = Math.max(sample[4], (float) queue.oldestMillis());
                sample[5] = Math.max(sample[5], (float) queue.handlingP99Micros());
            }
            length = Math.min(length + 1, SAMPLES);
            if (figures == null && !Arrays.equals(sample, new float[FIGURES])) {
                figures = new float[SAMPLES * FIGURES];
            }
            if (figures != null) {
                System.arraycopy(sample, 0, figures, slot * FIGURES, FIGURES);
            }
        }

        Sample get(int slot, long timeMillis) {
            float[] sample = figures == null
                    ? new float[FIGURES]
                    : Arrays.copyOfRange(figures, slot * FIGURES, (slot + 1) * FIGURES);
            return new Sample(
                    timeMillis,
                    (long) sample[0],
                    (long) sample[1],
                    rate(sample[2]),
                    rate(sample[3]),
                    (long) sample[4],
                    (long) sample[5]);
        }

        private static double rate(float value) {
            return Math.round(value * 100.0) / 100.0;
        }
    }
}
