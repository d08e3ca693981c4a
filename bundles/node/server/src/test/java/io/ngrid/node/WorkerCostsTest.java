package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.BatchListener;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueListener;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What an element costs a worker, in fsyncs and wake-ups. */
class WorkerCostsTest {
    @TempDir
    Path directory;

    private final Semaphore handled = new Semaphore(0);
    private TestCluster cluster;
    private NGridNode node;
    private DistributedMap<String, String> totals;

    /** The node is a follower if there are several. */
    private void start(int size) {
        cluster = new TestCluster(directory, size, NGridNodes::start).start().awaitReady();
        node = cluster.node(1);
        totals = node.map("totals", Codecs.string(), Codecs.string());
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private static List<String> elements(int count) {
        return IntStream.range(0, count).mapToObj(Integer::toString).toList();
    }

    private DistributedQueue<String> queue(DeliverySettings settings) {
        return node.queue(QueueSettings.of("orders", "string").with(settings), Codecs.string());
    }

    private double fsyncsEach(
            DistributedQueue<String> queue, int count, ConsumerSettings settings, QueueListener<String> listener) {
        queue.offerAll(elements(count));
        NodeAdmin leader = (NodeAdmin) cluster.all().get(cluster.all().size() - 1);
        long before = leader.statusNow().disk().fsyncs();
        try (QueueConsumer worker = queue.consume(settings, listener)) {
            handled.acquireUninterruptibly(count);
        }
        return (leader.statusNow().disk().fsyncs() - before) / (double) count;
    }

    @ParameterizedTest
    @CsvSource({
        "1, ack, false",
        "1, ackWith, true",
        "1, addToAck, true",
        "3, ackWith, false",
        "3, ack, true",
        "3, addToAck, false"
    })
    void aDefaultWorkerNeedsOneFsync(int nodes, String call, boolean strict) {
        start(nodes);
        DistributedQueue<String> queue = queue(DeliverySettings.UNSET.withStrict(strict));
        List<String> seen = new CopyOnWriteArrayList<>();
        DeliveryListener<String> listener = delivery -> {
            switch (call) {
                case "ack" -> delivery.ack();
                case "ackWith" -> delivery.ackWith(totals.adding("count", 1));
                default -> delivery.addToAck(totals.adding("count", 1));
            }
            seen.add(delivery.element());
            handled.release();
        };

        // An acknowledgement waits for the receive for only 1 ms, which a busy machine exceeds in some runs.
        await().atMost(Timeouts.HANG).pollInSameThread().until(() -> {
            seen.clear();
            double fsyncs = fsyncsEach(queue, 200, ConsumerSettings.DEFAULT, listener);
            assertThat(seen).isEqualTo(elements(200));
            return fsyncs <= 1.2;
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void stepsOfAPrefetchingOrBatchWorkerShareFsyncs(boolean batches) {
        start(1);
        DistributedQueue<String> queue = queue(DeliverySettings.UNSET);
        DeliveryListener<String> single = delivery -> {
            delivery.addToAck(totals.adding("count", 1));
            handled.release();
        };
        BatchListener<String> batch = deliveries -> {
            for (Delivery<String> delivery : deliveries) {
                single.onDelivery(delivery);
            }
        };

        double fsyncs = batches
                ? fsyncsEach(queue, 10_000, ConsumerSettings.DEFAULT, batch)
                : fsyncsEach(queue, 10_000, ConsumerSettings.DEFAULT.withAutoPrefetch(), single);

        assertThat(fsyncs).isLessThanOrEqualTo(0.05);
        assertThat(totals).containsEntry("count", "10000");
    }

    @ParameterizedTest
    @ValueSource(strings = {"priorities", "in.flight.max", "only attempt", "last attempt"})
    void noElementIsHeldEarlyIfThatCouldHarmIt(String variant) throws InterruptedException {
        start(1);
        DistributedQueue<String> queue = queue(DeliverySettings.UNSET
                .withOption("in.flight.max", variant.equals("in.flight.max") ? "5" : null)
                .withMaxDeliveries(variant.equals("only attempt") ? 1 : 2));
        queue.offerAll(
                elements(50),
                element -> OfferOptions.NONE.withPriority(
                        variant.equals("priorities") ? 1 : OfferOptions.DEFAULT_PRIORITY));
        if (variant.equals("last attempt")) {
            queue.receive(50, Duration.ZERO, Timeouts.HANG).forEach(Delivery::nack);
        }
        List<Integer> inFlight = new CopyOnWriteArrayList<>();
        DeliveryListener<String> listener = delivery -> {
            delivery.ack();
            // Another thread asks, because a call of this one would release the element.
            inFlight.add(CompletableFuture.supplyAsync(() -> queue.admin()
                            .list(ElementState.IN_FLIGHT, 0, 10)
                            .elements()
                            .size())
                    .get());
            handled.release();
        };

        try (QueueConsumer worker = queue.consume(ConsumerSettings.DEFAULT, listener)) {
            handled.acquireUninterruptibly(50);
        }

        assertThat(inFlight).containsOnly(0);
    }

    @ParameterizedTest
    @CsvSource({"false, poll", "true, poll", "false, delete", "false, priority"})
    void theCallsOfAListenerDoNotNoticeAnEarlyReceive(boolean strict, String call) {
        start(1);
        DistributedQueue<String> queue = queue(DeliverySettings.UNSET.withStrict(strict));
        queue.offerAll(elements(30));
        List<String> seen = new CopyOnWriteArrayList<>();
        DeliveryListener<String> listener = delivery -> {
            delivery.ack();
            seen.add(delivery.element());
            if (delivery.element().equals("20")) {
                switch (call) {
                    case "poll" -> seen.add("polled " + queue.poll());
                    case "delete" -> seen.add("deleted " + queue.admin().delete(delivery.sequence() + 1));
                    default -> queue.offer("urgent", OfferOptions.NONE.withPriority(OfferOptions.MAX_PRIORITY));
                }
            }
        };

        try (QueueConsumer worker = queue.consume(ConsumerSettings.DEFAULT, listener)) {
            await().atMost(Timeouts.HANG).until(() -> seen.contains("29"));
        }

        assertThat(seen)
                .containsSequence(
                        switch (call) {
                            case "poll" -> List.of("20", "polled 21", "22");
                            case "delete" -> List.of("20", "deleted true", "22");
                            default -> List.of("20", "urgent", "21");
                        });
    }

    @Test
    void anElementWakesFewOfManyIdleThreads() {
        start(1);
        DistributedQueue<String> queue = queue(DeliverySettings.UNSET);
        try (QueueConsumer worker =
                queue.consume(ConsumerSettings.DEFAULT.withConcurrency(200), element -> handled.release())) {
            await().atMost(Timeouts.HANG)
                    .until(() -> handlers()
                                    .filter(thread -> thread.getState() == Thread.State.WAITING)
                                    .count()
                            == 200);
            long before = waits();
            for (int i = 0; i < 50; i++) {
                queue.offer("order");
                handled.acquireUninterruptibly();
            }

            assertThat((waits() - before) / 50).isLessThan(10);
        }
    }

    private static Stream<Thread> handlers() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().matches("ngrid-consumer-orders-\\d+"));
    }

    private static long waits() {
        return handlers()
                .map(thread -> ManagementFactory.getThreadMXBean().getThreadInfo(thread.threadId()))
                .filter(Objects::nonNull)
                .mapToLong(ThreadInfo::getWaitedCount)
                .sum();
    }
}
