package io.ngrid.itests.processes;

import io.ngrid.node.loop.lanes.Lane;
import io.ngrid.node.loop.lanes.Lanes;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.jspecify.annotations.Nullable;

/**
 * Measures pauses of a node's apply lane [C2]. An empty task is scheduled every 5 ms, and its delay is measured from
 * its due time, which avoids coordinated omission. The same task also goes to an idle lane, whose delay is caused by
 * the JVM and the machine.
 */
final class InstrumentedLanes implements Lanes {
    /**
     * Pauses of the apply lane, in milliseconds.
     *
     * @param count number of samples
     * @param p99 99th percentile
     * @param max maximum
     * @param ownP99 99th percentile of the excess over the idle lane
     * @param ownMax maximum excess over the idle lane
     */
    record Pauses(long count, double p99, double max, double ownP99, double ownMax) {
        static Pauses parse(String[] words, int from) {
            return new Pauses(
                    Long.parseLong(words[from]),
                    Double.parseDouble(words[from + 1]),
                    Double.parseDouble(words[from + 2]),
                    Double.parseDouble(words[from + 3]),
                    Double.parseDouble(words[from + 4]));
        }

        private String words() {
            return String.format(Locale.ROOT, "%d %.1f %.1f %.1f %.1f", count, p99, max, ownP99, ownMax);
        }

        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT,
                    "p99 %.1f max %.1f ms, excess over the idle lane p99 %.1f max %.1f ms (%d)",
                    p99,
                    max,
                    ownP99,
                    ownMax,
                    count);
        }
    }

    /** Pauses overall and during checkpoints. */
    record Report(Pauses all, Pauses checkpoints) {
        static Report of(PlainProcess node) {
            String[] words = node.query("stops").split(" ");
            return new Report(Pauses.parse(words, 0), Pauses.parse(words, 5));
        }

        @Override
        public String toString() {
            return all + "; during checkpoints " + checkpoints;
        }
    }

    private static final long INTERVAL_NANOS = 5_000_000;

    private final Lanes lanes;
    private final Histograms all = new Histograms();
    private final Histograms checkpoints = new Histograms();
    private final AtomicInteger checkpointTasks = new AtomicInteger();
    private final LongAdder turns = new LongAdder();
    private volatile @Nullable Lane apply;
    private @Nullable ScheduledExecutorService sampler;
    private long dueNanos;

    InstrumentedLanes(Lanes lanes) {
        this.lanes = lanes;
    }

    @Override
    public Lane start(String role, Lane.Tick original, Consumer<Throwable> failed) {
        Lane.Tick tick = now -> {
            turns.increment();
            return original.run(now);
        };
        if (role.equals("checkpoint")) {
            return new CheckpointLane(lanes.start(role, now -> counted(() -> tick.run(now)), failed));
        }
        Lane lane = lanes.start(role, tick, failed);
        if (role.equals("apply")) {
            apply = lane;
        }
        return lane;
    }

    @Override
    public long nanoTime() {
        return lanes.nanoTime();
    }

    /** How often the threads of the lanes have woken up. */
    long turns() {
        return turns.sum();
    }

    /** Returns the numbers of a {@link Report} since the previous call. The first call starts the sampling. */
    String pauses() {
        if (sampler == null) {
            Lane idle = lanes.start("idle", now -> Long.MAX_VALUE, e -> {});
            sampler = Executors.newSingleThreadScheduledExecutor(task -> {
                Thread thread = new Thread(task, "watch");
                thread.setDaemon(true);
                return thread;
            });
            dueNanos = System.nanoTime();
            sampler.scheduleAtFixedRate(() -> probe(idle), 0, INTERVAL_NANOS, TimeUnit.NANOSECONDS);
        }
        return all.take().words() + " " + checkpoints.take().words();
    }

    private void probe(Lane idle) {
        Lane watched = apply;
        if (watched != null) {
            Probe probe = new Probe(dueNanos, checkpointTasks.get() > 0);
            watched.execute(probe::applied);
            idle.execute(probe::idled);
        }
        dueNanos += INTERVAL_NANOS;
    }

    private long counted(LongSupplier task) {
        checkpointTasks.incrementAndGet();
        try {
            return task.getAsLong();
        } finally {
            checkpointTasks.decrementAndGet();
        }
    }

    private static final class Histograms {
        private final Recorder stops = new Recorder(3);
        private final Recorder own = new Recorder(3);

        void count(long pauseNanos, long ownNanos) {
            stops.recordValue(pauseNanos);
            own.recordValue(ownNanos);
        }

        Pauses take() {
            Histogram taken = stops.getIntervalHistogram();
            Histogram takenOwn = own.getIntervalHistogram();
            return new Pauses(
                    taken.getTotalCount(),
                    taken.getValueAtPercentile(99) / 1e6,
                    taken.getMaxValue() / 1e6,
                    takenOwn.getValueAtPercentile(99) / 1e6,
                    takenOwn.getMaxValue() / 1e6);
        }
    }

    private final class Probe {
        private final long due;
        private boolean checkpoint;
        private long applied = -1;
        private long idled = -1;

        Probe(long due, boolean checkpoint) {
            this.due = due;
            this.checkpoint = checkpoint;
        }

        synchronized void applied() {
            applied = Math.max(0, System.nanoTime() - due);
            checkpoint |= checkpointTasks.get() > 0;
            count();
        }

        synchronized void idled() {
            idled = Math.max(0, System.nanoTime() - due);
            count();
        }

        private void count() {
            if (applied < 0 || idled < 0) {
                return;
            }
            long own = Math.max(0, applied - idled);
            all.count(applied, own);
            if (checkpoint) {
                checkpoints.count(applied, own);
            }
        }
    }

    /** Queued tasks count too, because the apply lane captures the checkpoint's state just before it submits one. */
    private final class CheckpointLane implements Lane {
        private final Lane lane;

        CheckpointLane(Lane lane) {
            this.lane = lane;
        }

        @Override
        public boolean execute(Runnable task) {
            checkpointTasks.incrementAndGet();
            boolean taken = lane.execute(() -> {
                try {
                    task.run();
                } finally {
                    checkpointTasks.decrementAndGet();
                }
            });
            if (!taken) {
                checkpointTasks.decrementAndGet();
            }
            return taken;
        }

        @Override
        public void wake() {
            lane.wake();
        }

        @Override
        public void stop() {
            lane.stop();
        }
    }
}
