package io.ngrid.benchmarks;

import java.time.Duration;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/**
 * An append workload.
 *
 * @param threads number of threads
 * @param size bytes per element
 * @param batch elements per call
 */
record Load(int threads, int size, int batch) {
    /**
     * The result of a run.
     *
     * @param elements number of elements appended
     * @param nanos time from the first call to the last completion
     * @param latencies call latencies in nanoseconds
     */
    record Outcome(long elements, long nanos, Histogram latencies) {
        double perSecond() {
            return elements * 1e9 / nanos;
        }
    }

    /** Appends as fast as possible. Each thread makes at least one call, however long that takes. */
    Outcome runFor(Store store, Duration duration) throws Exception {
        return run(store, new LoadGenerator(threads, duration));
    }

    /** Appends a fixed number of elements, with at least one call per thread. */
    Outcome count(Store store, long elements) throws Exception {
        return run(store, new LoadGenerator(threads, Duration.ofDays(1), Math.max(1, elements / threads / batch), 0));
    }

    /** Appends at a fixed rate; see {@link LoadGenerator#run}. */
    Outcome paced(Store store, Duration duration, long callsPerSecond) throws Exception {
        return run(store, new LoadGenerator(threads, duration, Long.MAX_VALUE, callsPerSecond));
    }

    private Outcome run(Store store, LoadGenerator callers) throws Exception {
        Bodies[] bodies =
                IntStream.range(0, threads).mapToObj(t -> new Bodies(size)).toArray(Bodies[]::new);
        LoadGenerator.Outcome outcome = callers.run((thread, number) -> {
            if (batch == 1) {
                store.append(bodies[thread].create(thread, number));
            } else {
                store.appendAll(bodies[thread].create(thread, number * batch, batch));
            }
        });
        return new Outcome(outcome.calls() * batch, outcome.nanos(), outcome.latencies());
    }

    @Override
    public String toString() {
        return threads + (threads == 1 ? " thread, " : " threads, ") + size + " B"
                + (batch == 1 ? "" : ", batches of " + batch);
    }
}
