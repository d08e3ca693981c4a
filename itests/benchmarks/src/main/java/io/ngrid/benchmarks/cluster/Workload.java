package io.ngrid.benchmarks.cluster;

import io.ngrid.benchmarks.LoadGenerator;
import io.ngrid.benchmarks.LoadGenerator.Outcome;
import java.time.Duration;
import java.util.Collections;
import org.HdrHistogram.Histogram;

/** The workloads of the cluster benchmark. */
public enum Workload {
    /** Sixteen threads of blocking offers on a follower. */
    OFFER_16("offer, 16 threads, 100 B", 16, 100, (cluster, number) -> offer(cluster.follower(), 100)),
    /** Sixteen threads of blocking offers on the leader. */
    OFFER_LEADER("the same at the leader", 16, 100, (cluster, number) -> offer(cluster.leader(), 100)),
    /** One thread of blocking offers. */
    OFFER_1("offer, 1 thread, 100 B", 1, 100, (cluster, number) -> offer(cluster.follower(), 100)),
    /** A thousand pipelined offers. */
    IN_FLIGHT("1,000 offers in flight, 100 B", 100),
    /** A thousand pipelined offers of larger elements. */
    IN_FLIGHT_1K("1,000 offers in flight, 1 KiB", 1 << 10),
    /** Elements large enough that bytes matter more than calls. */
    OFFER_64K("offer, 16 threads, 64 KiB", 16, 64 << 10, (cluster, number) -> offer(cluster.follower(), 64 << 10)),
    /** A hundred elements per call. */
    BATCHES(
            "batches of 100, 16 threads, 100 B",
            16,
            100 * 100,
            (cluster, number) -> cluster.follower().offerAll(Collections.nCopies(100, new byte[100]))),
    /** Four consumers. */
    POLL_4("poll, 4 threads, 100 B", 4, 100, (cluster, number) -> take(cluster.follower())),
    /** Sixteen consumers. */
    POLL_16("poll, 16 threads, 100 B", 16, 100, (cluster, number) -> take(cluster.follower())),
    /** Sixteen consumers that make two calls per element: receive and acknowledge. */
    RECEIVE_16(
            "receive and ack, 16 threads, 100 B",
            16,
            100,
            (cluster, number) -> cluster.follower().receiveAndAck()),
    /** Offers on one follower and polls on the other. */
    THROUGH("offer here, poll there, 4 threads, 100 B", 4, 100, (cluster, number) -> {
        offer(cluster.follower(), 100);
        take(cluster.secondFollower());
    }),
    /** Offers on the leader and polls on a follower. */
    THROUGH_LEADER("offer at the leader, poll there, 4 threads, 100 B", 4, 100, (cluster, number) -> {
        offer(cluster.leader(), 100);
        take(cluster.secondFollower());
    }),
    /** Writes to ten thousand keys. */
    PUT_16(
            "put, 16 threads, 100 B",
            16,
            100,
            (cluster, number) -> cluster.follower().put(key(number), new byte[100])),
    /** Reads the same keys. */
    GET_16(
            "get, 16 threads, 100 B",
            16,
            100,
            (cluster, number) -> cluster.follower().get(key(number))),
    /** A fixed rate that even the slowest product can sustain. */
    PACED("1,000 offers per second, 16 threads, 100 B", 16, 100, (cluster, number) -> offer(cluster.follower(), 100));

    private static final int KEYS = 10_000;
    private static final long PER_SECOND = 1_000;

    /**
     * The queue is cleared at this size, because some products keep three in-memory copies of every element in one JVM.
     */
    private static final long BYTES = 128L << 20;

    private static final int POLLS = 10_000;

    @FunctionalInterface
    private interface Operation {
        void run(Cluster cluster, long number) throws Exception;
    }

    private final String title;
    private final int threads;
    private final int bytes;
    private final Operation operation;

    Workload(String title, int threads, int bytes, Operation operation) {
        this.title = title;
        this.threads = threads;
        this.bytes = bytes;
        this.operation = operation;
    }

    /** A workload of pipelined offers from one thread. */
    Workload(String title, int bytes) {
        this(title, 0, bytes, (cluster, number) -> offer(cluster.follower(), bytes));
    }

    private static void offer(Client caller, int bytes) throws Exception {
        caller.offerOne(new byte[bytes]);
    }

    private static void take(Client caller) throws Exception {
        if (caller.poll() == null) {
            throw new IllegalStateException("poll returned nothing from a non-empty queue");
        }
    }

    private static String key(long number) {
        return "key-" + number * 7 % KEYS;
    }

    /**
     * Runs for the given total time. Each pass starts with an empty queue, or with one that is full enough for the
     * polls.
     */
    Measurement run(Cluster cluster, long millis) throws Exception {
        Histogram latencies = new Histogram(LoadGenerator.HIGHEST_NANOS, 3);
        long calls = 0;
        long nanos = 0;
        long limit = Duration.ofMillis(millis).toNanos();
        while (nanos < limit) {
            cluster.follower().clear();
            if (consumes()) {
                cluster.follower().fill(threads * POLLS + 1);
            }
            operation.run(cluster, 0); // throws here if the product does not support the operation
            Outcome outcome = runPass(cluster, Duration.ofNanos(limit - nanos));
            calls += outcome.calls();
            nanos += outcome.nanos();
            latencies.add(outcome.latencies());
        }
        return Measurement.of(new Outcome(calls, nanos, latencies));
    }

    private boolean consumes() {
        return this == POLL_4 || this == POLL_16 || this == RECEIVE_16;
    }

    private Outcome runPass(Cluster cluster, Duration duration) throws Exception {
        if (threads == 0) {
            return new PipelinedLoad(bytes, BYTES / bytes).run(cluster.follower(), duration);
        }
        long calls = consumes() ? POLLS : BYTES / bytes / threads;
        return new LoadGenerator(threads, duration, calls, this == PACED ? PER_SECOND : 0)
                .run((thread, number) -> operation.run(cluster, thread * 31L + number));
    }

    @Override
    public String toString() {
        return title;
    }
}
