package io.ngrid.benchmarks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;

/**
 * A closed-loop load generator: each thread makes its next call when the previous one returns.
 *
 * @param threads number of threads
 * @param duration how long they run; each makes at least one call, however long that takes
 * @param calls maximum number of calls per thread
 * @param perSecond total target rate, or 0 for as fast as possible
 */
public record LoadGenerator(int threads, Duration duration, long calls, long perSecond) {
    /** The highest latency that the histogram can record. */
    public static final long HIGHEST_NANOS = 60_000_000_000L;

    /** The operation to measure. */
    @FunctionalInterface
    public interface Call {
        /**
         * Makes one blocking call.
         *
         * @param thread index of the calling thread, from 0
         * @param number how many calls that thread has made before
         * @throws Exception if the call fails
         */
        void run(int thread, long number) throws Exception;
    }

    /**
     * The result of a run.
     *
     * @param calls number of completed calls
     * @param nanos time from the first call to the last completion
     * @param latencies call latencies in nanoseconds
     */
    public record Outcome(long calls, long nanos, Histogram latencies) {
        /** The throughput in calls per second. */
        public double perSecond() {
            return calls * 1e9 / nanos;
        }
    }

    /** Creates threads that call as fast as possible. */
    public LoadGenerator(int threads, Duration duration) {
        this(threads, duration, Long.MAX_VALUE, 0);
    }

    /**
     * Runs the load. With a target rate, latency is measured from each call's scheduled time, which avoids coordinated
     * omission. Only a sleeping thread's wake-up delay is excluded.
     *
     * @param call the operation
     * @return the result
     * @throws Exception if a call fails
     */
    public Outcome run(Call call) throws Exception {
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        try {
            CyclicBarrier start = new CyclicBarrier(threads);
            List<Future<Outcome>> parts = new ArrayList<>();
            for (int t = 0; t < threads; t++) {
                int thread = t;
                Callable<Outcome> task = () -> {
                    start.await();
                    return calls(call, thread);
                };
                parts.add(pool.submit(task));
            }
            Histogram latencies = new Histogram(HIGHEST_NANOS, 3);
            long completed = 0;
            long nanos = 1;
            for (Future<Outcome> part : parts) {
                completed += part.get().calls;
                nanos = Math.max(nanos, part.get().nanos);
                latencies.add(part.get().latencies);
            }
            return new Outcome(completed, nanos, latencies);
        } finally {
            pool.shutdownNow();
        }
    }

    private Outcome calls(Call call, int thread) throws Exception {
        Histogram latencies = new Histogram(HIGHEST_NANOS, 3);
        long interval = perSecond == 0 ? 0 : threads * 1_000_000_000L / perSecond;
        long limit = duration.toNanos();
        long startNanos = System.nanoTime();
        long now = startNanos;
        long completed = 0;
        for (; completed < calls && (completed == 0 || now - startNanos < limit); completed++) {
            long due = now;
            if (interval > 0) {
                due = startNanos + thread * interval / threads + completed * interval;
                due = now < due ? sleepUntil(due) : due;
            }
            call.run(thread, completed);
            now = System.nanoTime();
            latencies.recordValue(Math.min(HIGHEST_NANOS, now - due));
        }
        return new Outcome(completed, now - startNanos, latencies);
    }

    /** Returns the actual wake-up time. */
    private static long sleepUntil(long dueNanos) {
        long now = System.nanoTime();
        while (now < dueNanos) {
            LockSupport.parkNanos(dueNanos - now);
            now = System.nanoTime();
        }
        return now;
    }
}
