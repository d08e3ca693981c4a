package io.ngrid.management.status;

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
public final class QueueHistory {
    public static final long INTERVAL_SECONDS = 2;
    static final int SAMPLES = 300;
    private static final int FIGURES = 7;

    private final long[] times = new long[SAMPLES];
    private final Series total = new Series();
    private Map<String, Series> queues = new HashMap<>();
    private long count;

    public synchronized void add(long timeMillis, List<QueueSummary> summaries) {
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

    public synchronized List<Sample> of(String queue) {
        Series series = queues.get(queue);
        return series == null ? List.of() : samples(series);
    }

    public synchronized List<Sample> total() {
        return samples(total);
    }

    private List<Sample> samples(Series series) {
        return LongStream.range(count - series.length, count)
                .mapToInt(position -> (int) (position % SAMPLES))
                .mapToObj(slot -> series.get(slot, times[slot]))
                .toList();
    }

    /**
     * The samples of one queue. A figure has a ring buffer only while its samples differ, because most of thousands of
     * queues are usually idle.
     */
    private static final class Series {
        private final float[] latest = new float[FIGURES];
        private final @Nullable Ring[] rings = new Ring[FIGURES];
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
                sample[6] += (float) queue.blocked();
            }
            for (int figure = 0; figure < FIGURES; figure++) {
                set(slot, figure, sample[figure]);
            }
            length = Math.min(length + 1, SAMPLES);
        }

        private void set(int slot, int figure, float value) {
            boolean changed = length > 0 && value != latest[figure];
            Ring ring = rings[figure];
            if (ring == null && changed) {
                ring = new Ring(latest[figure]);
            }
            latest[figure] = value;
            if (ring != null) {
                ring.values[slot] = value;
                ring.equalSamples = changed ? 1 : ring.equalSamples + 1;
                rings[figure] = ring.equalSamples < SAMPLES ? ring : null;
            }
        }

        Sample get(int slot, long timeMillis) {
            return new Sample(
                    timeMillis,
                    (long) value(slot, 0),
                    (long) value(slot, 1),
                    rate(value(slot, 2)),
                    rate(value(slot, 3)),
                    (long) value(slot, 4),
                    (long) value(slot, 5),
                    (long) value(slot, 6));
        }

        private float value(int slot, int figure) {
            Ring ring = rings[figure];
            return ring == null ? latest[figure] : ring.values[slot];
        }

        private static double rate(float value) {
            return Math.round(value * 100.0) / 100.0;
        }
    }

    private static final class Ring {
        final float[] values = new float[SAMPLES];

        /** How many of the latest samples have the same value. */
        int equalSamples;

        Ring(float earlier) {
            Arrays.fill(values, earlier);
        }
    }
}
