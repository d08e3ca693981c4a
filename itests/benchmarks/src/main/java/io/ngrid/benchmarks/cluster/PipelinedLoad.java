package io.ngrid.benchmarks.cluster;

import io.ngrid.benchmarks.LoadGenerator;
import io.ngrid.benchmarks.LoadGenerator.Outcome;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * A single thread that keeps up to a thousand asynchronous offers in flight.
 *
 * @param bytes size of each element
 * @param calls maximum number of calls
 */
record PipelinedLoad(int bytes, long calls) {
    private static final int MAX_IN_FLIGHT = 1_000;

    Outcome run(Client caller, Duration duration) throws Exception {
        Histogram latencies = new ConcurrentHistogram(LoadGenerator.HIGHEST_NANOS, 3);
        Semaphore permits = new Semaphore(MAX_IN_FLIGHT);
        AtomicReference<Throwable> failure = new AtomicReference<>();
        long limit = duration.toNanos();
        long start = System.nanoTime();
        long sentCount = 0;
        for (; sentCount < calls && System.nanoTime() - start < limit && failure.get() == null; sentCount++) {
            permits.acquire();
            long sent = System.nanoTime();
            caller.offer(new byte[bytes]).whenComplete((result, error) -> {
                if (error != null) {
                    failure.set(error);
                }
                latencies.recordValue(Math.min(LoadGenerator.HIGHEST_NANOS, System.nanoTime() - sent));
                permits.release();
            });
        }
        permits.acquire(MAX_IN_FLIGHT);
        if (failure.get() != null) {
            throw new IllegalStateException("an offer failed", failure.get());
        }
        return new Outcome(sentCount, System.nanoTime() - start, latencies);
    }
}
