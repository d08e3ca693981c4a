package io.ngrid.node;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.BatchListener;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueListener;
import io.ngrid.api.QueueSettings;
import io.ngrid.election.CoreElectionFactory;
import io.ngrid.node.loop.NodeDependencies;
import io.ngrid.node.loop.lanes.ThreadLanes;
import io.ngrid.replication.CoreReplicationFactory;
import io.ngrid.storage.NqueueStorageFactory;
import io.ngrid.testkit.MemoryDisk;
import io.ngrid.testkit.Timeouts;
import io.ngrid.transport.NettyTransportFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The fsyncs of the log that an element of a backlog costs each kind of worker.
 *
 * <p>Two things keep the figures independent of the machine. Every fsync takes the same time, which is long compared with the work between
 * two of them. And each figure is the median of consecutive windows, so neither the worker's start nor a delayed thread changes it.
 */
class WorkerFsyncsTest {
    private static final long FSYNC_NANOS = MILLISECONDS.toNanos(5);
    private static final int WINDOWS = 25;

    private static final AtomicInteger FSYNCS = new AtomicInteger();
    private static final AtomicInteger QUEUES = new AtomicInteger();
    private static RunningNode node;
    private static DistributedMap<String, String> totals;

    /** The value of {@link #FSYNCS} at each call of the handler. */
    private final List<Integer> fsyncsAtElement = new ArrayList<>();

    @BeforeAll
    static void start() {
        MemoryDisk disk = new MemoryDisk(1);
        disk.onForce(path -> {
            if (path.contains("/log/")) {
                FSYNCS.incrementAndGet();
                long end = System.nanoTime() + FSYNC_NANOS;
                while (end - System.nanoTime() > 0) {
                    LockSupport.parkNanos(end - System.nanoTime());
                }
            }
        });
        NGridConfig config = Timeouts.config().nodeId("node-1").port(0).build();
        node = new RunningNode(
                config,
                new NodeDependencies(
                        new NettyTransportFactory(),
                        new CoreElectionFactory(),
                        new CoreReplicationFactory(),
                        new NqueueStorageFactory(),
                        () -> disk,
                        new ThreadLanes(config.nodeId()),
                        new Random(1)));
        node.start();
        totals = node.map("totals", Codecs.string(), Codecs.string());
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    /** The listener {@code returns} leaves the acknowledgement to the worker. A window is a number of elements. */
    @ParameterizedTest(name = "{0} worker, listener {1}, {2} queue")
    @CsvSource(delimiter = '|', textBlock = """
            # worker      | listener | queue              | window | max
            default       | returns  | plain              |      1 | 1
            default       | ack      | plain              |      1 | 1
            default       | ackWith  | plain              |      1 | 1
            default       | addToAck | plain              |      1 | 1
            concurrency 4 | returns  | plain              |     16 | 0.65
            prefetch 100  | returns  | plain              |    200 | 0.05
            prefetch 100  | ack      | plain              |      1 | 1
            prefetch 100  | ackWith  | plain              |      1 | 1
            prefetch 100  | addToAck | plain              |    200 | 0.06
            auto prefetch | returns  | plain              |   1000 | 0.01
            auto prefetch | addToAck | plain              |    500 | 0.025
            batch 10      | returns  | plain              |     10 | 0.1
            batch 10      | addToAck | plain              |     10 | 0.1
            default       | returns  | 10 keys            |      1 | 1
            concurrency 4 | returns  | 10 keys            |     16 | 0.65
            prefetch 100  | returns  | 10 keys            |     20 | 0.35
            batch 10      | returns  | 10 keys            |     10 | 0.1
            default       | returns  | strict             |      1 | 1
            prefetch 100  | returns  | strict             |      1 | 1
            batch 10      | returns  | strict             |     10 | 1.2
            default       | returns  | in.flight.max      |      1 | 1
            default       | ack      | in.flight.max      |      1 | 2
            prefetch 100  | returns  | in.flight.max      |      1 | 1
            default       | returns  | wrapped            |      1 | 1
            default       | ack      | wrapped            |      1 | 1
            prefetch 100  | returns  | wrapped            |    200 | 0.05
            batch 10      | returns  | wrapped            |     10 | 0.1
            default       | returns  | wrapped deliveries |      1 | 2
            default       | ack      | wrapped deliveries |      1 | 2
            default       | addToAck | wrapped deliveries |      1 | 2
            prefetch 100  | returns  | wrapped deliveries |      1 | 1
            batch 10      | returns  | wrapped deliveries |     10 | 1.1
            """)
    void anElementCostsAtMost(String worker, String listener, String kind, int window, double max)
            throws InterruptedException {
        int count = (WINDOWS + 1) * window;
        DistributedQueue<String> queue = queue(kind, count);
        CountDownLatch remaining = new CountDownLatch(count);
        DeliveryListener<String> single = delivery -> {
            recordFsyncs();
            settle(delivery, listener, queue.name());
            remaining.countDown();
        };

        try (QueueConsumer _ = queue.consume(settings(worker), worker.startsWith("batch") ? batches(single) : single)) {
            assertThat(remaining.await(Timeouts.HANG.toSeconds(), SECONDS)).isTrue();
        }

        List<Double> windows = fsyncsPerElement(window);
        assertThat(windows.get(WINDOWS / 2)).as("the median of %s", windows).isLessThanOrEqualTo(max);
        assertThat(fsyncsAtElement).as("the calls of the handler").hasSize(count);
    }

    private static DistributedQueue<String> queue(String kind, int count) {
        DeliverySettings settings = DeliverySettings.UNSET
                .withStrict(kind.equals("strict"))
                .withOption("in.flight.max", kind.equals("in.flight.max") ? "5" : null);
        DistributedQueue<String> queue = node.queue(
                QueueSettings.of("orders-" + QUEUES.incrementAndGet(), "string").with(settings), Codecs.string());
        Function<String, OfferOptions> options = element -> kind.equals("10 keys")
                ? OfferOptions.NONE.withOrderingKey("key-" + Integer.parseInt(element) % 10)
                : OfferOptions.NONE;
        IntStream.range(0, count)
                .mapToObj(Integer::toString)
                .gather(Gatherers.windowFixed(5_000))
                .forEach(elements -> queue.offerAll(elements, options));
        return switch (kind) {
            case "plain", "10 keys", "strict", "in.flight.max" -> queue;
            case "wrapped" -> QueueWrapper.around(queue, false);
            case "wrapped deliveries" -> QueueWrapper.around(queue, true);
            default -> throw new IllegalArgumentException(kind);
        };
    }

    private static ConsumerSettings settings(String worker) {
        ConsumerSettings base = ConsumerSettings.DEFAULT;
        return switch (worker) {
            case "default" -> base;
            case "concurrency 4" -> base.withConcurrency(4);
            case "prefetch 100" -> base.withPrefetch(100);
            case "auto prefetch" -> base.withAutoPrefetch();
            case "batch 10" -> base.withBatch(10, Duration.ZERO);
            default -> throw new IllegalArgumentException(worker);
        };
    }

    private static QueueListener<String> batches(DeliveryListener<String> single) {
        return (BatchListener<String>) deliveries -> {
            for (Delivery<String> delivery : deliveries) {
                single.onDelivery(delivery);
            }
        };
    }

    private static void settle(Delivery<String> delivery, String listener, String counter) {
        switch (listener) {
            case "returns" -> {}
            case "ack" -> delivery.ack();
            case "ackWith" -> delivery.ackWith(totals.adding(counter, 1));
            case "addToAck" -> delivery.addToAck(totals.adding(counter, 1));
            default -> throw new IllegalArgumentException(listener);
        }
    }

    private synchronized void recordFsyncs() {
        fsyncsAtElement.add(FSYNCS.get());
    }

    /** The figure of each window, in ascending order. */
    private synchronized List<Double> fsyncsPerElement(int window) {
        return IntStream.range(0, WINDOWS)
                .map(index -> fsyncsAtElement.get((index + 1) * window) - fsyncsAtElement.get(index * window))
                .sorted()
                .mapToObj(fsyncs -> fsyncs / (double) window)
                .toList();
    }
}
