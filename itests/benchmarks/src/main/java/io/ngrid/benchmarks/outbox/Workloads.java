package io.ngrid.benchmarks.outbox;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueConsumer;
import io.ngrid.benchmarks.LoadGenerator;
import io.ngrid.testkit.Timeouts;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.Histogram;
import org.awaitility.Awaitility;

/** Runs one round of a workload, and checks that each committed offer has become one element. */
final class Workloads implements AutoCloseable {
    /** What a transaction does, and until when it counts. */
    enum Workload {
        ROW("the row alone"),
        TWO_INSERTS("both inserts, no relay"),
        OUTBOX("outbox, until queued"),
        WORKER("outbox, until handled");

        private final String label;

        Workload(String label) {
            this.label = label;
        }

        @Override
        public String toString() {
            return label;
        }
    }

    private final Shop unrelayed;
    private final Shop relayed;
    private final DistributedQueue<byte[]> stored;
    private final DistributedQueue<byte[]> handled;
    private final QueueConsumer worker;
    private final Map<Long, Long> handledNanos = new ConcurrentHashMap<>();
    private final AtomicLong deliveries = new AtomicLong();

    Workloads(NGridNode node, Shop unrelayed, Shop relayed) {
        this.unrelayed = unrelayed;
        this.relayed = relayed;
        unrelayed.stopRelay();
        stored = node.queue("stored", Codecs.bytes());
        handled = node.queue("handled", Codecs.bytes());
        worker = handled.consume(ConsumerSettings.DEFAULT.withPrefetch(1_000), element -> {
            handledNanos.put(Shop.idOf(element), System.nanoTime());
            deliveries.incrementAndGet();
        });
    }

    /**
     * Returns the transactions per second.
     *
     * @param delays gets the nanoseconds from each commit to its handler, if the workload has one
     */
    double run(Workload workload, LoadGenerator load, Histogram delays) throws Exception {
        return switch (workload) {
            case ROW -> load.run((thread, number) -> unrelayed.order(null)).perSecond();
            case TWO_INSERTS ->
                load.run((thread, number) -> unrelayed.order(stored)).perSecond();
            case OUTBOX -> untilQueued(load);
            case WORKER -> untilHandled(load, delays);
        };
    }

    private double untilQueued(LoadGenerator load) throws Exception {
        LoadGenerator.Outcome commits = load.run((thread, number) -> relayed.order(stored));
        double perSecond = perSecondUntil(commits, () -> stored.sizeAsLong() >= commits.calls());
        await(relayed::isOutboxEmpty);
        check(stored.sizeAsLong() == commits.calls(), commits, stored.sizeAsLong());
        stored.clear();
        return perSecond;
    }

    private double untilHandled(LoadGenerator load, Histogram delays) throws Exception {
        Map<Long, Long> committedNanos = new ConcurrentHashMap<>();
        LoadGenerator.Outcome commits =
                load.run((thread, number) -> committedNanos.put(relayed.order(handled), System.nanoTime()));
        double perSecond = perSecondUntil(commits, () -> deliveries.get() >= commits.calls());
        await(() -> relayed.isOutboxEmpty() && handled.isEmpty());
        long count = deliveries.getAndSet(0);
        check(count == commits.calls() && handledNanos.keySet().equals(committedNanos.keySet()), commits, count);
        // A handler can run before the committing thread is scheduled again.
        committedNanos.forEach(
                (id, nanos) -> delays.recordValue(Math.max(0, handledNanos.getOrDefault(id, nanos) - nanos)));
        handledNanos.clear();
        return perSecond;
    }

    private static double perSecondUntil(LoadGenerator.Outcome commits, Callable<Boolean> arrived) {
        long start = System.nanoTime();
        await(arrived);
        return commits.calls() * 1e9 / (commits.nanos() + System.nanoTime() - start);
    }

    private static void await(Callable<Boolean> condition) {
        Awaitility.await()
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(2))
                .atMost(Timeouts.HANG)
                .until(condition);
    }

    private static void check(boolean isExact, LoadGenerator.Outcome commits, long elements) {
        if (!isExact) {
            throw new IllegalStateException(
                    "the " + elements + " elements are not those of the " + commits.calls() + " transactions");
        }
    }

    @Override
    public void close() {
        worker.close();
    }
}
