package io.ngrid.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.AtomicResult;
import io.ngrid.api.BatchListener;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueListener;
import io.ngrid.spi.settings.ListenerSettings;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Workers on a real node, directly and through a service. */
class WorkerPipeliningTest {
    private static final List<String> ELEMENTS =
            IntStream.range(0, 300).mapToObj(Integer::toString).toList();

    @TempDir
    Path directory;

    private final List<String> handled = new CopyOnWriteArrayList<>();

    /** The index of a new log entry, which is the version of the value that it puts. */
    private static long nextIndex(SingleNodeFixture grid) {
        grid.map("marks").put("mark", "");
        return grid.map("marks").getVersioned("mark").version();
    }

    private void awaitAllHandled() {
        await().atMost(Timeouts.HANG).until(() -> handled.size() >= ELEMENTS.size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void acknowledgementSharesALogEntryWithTheNextReceive(boolean service) {
        try (SingleNodeFixture grid = new SingleNodeFixture(directory)) {
            DistributedQueue<String> queue = service ? grid.queueService("jobs") : grid.queue("jobs");
            queue.offerAll(ELEMENTS);
            long first = nextIndex(grid);
            QueueConsumer consumer = QueueConsumer.start(queue, ConsumerSettings.DEFAULT, handled::add);
            awaitAllHandled();
            consumer.close();

            // Separate calls need two entries per element. The margin is for a worker that is descheduled between them.
            assertThat(nextIndex(grid) - first).isLessThan(ELEMENTS.size() * 3L / 2);
            assertThat(handled).isEqualTo(ELEMENTS);
            grid.node().deleteQueue("jobs", false); // fails while an element is in flight
        }
    }

    /** The elements are received on one node, and deleted on the next. */
    @Test
    void deliveriesAreCheckedOnTheCurrentNode() {
        try (SingleNodeFixture grid = new SingleNodeFixture(directory)) {
            DistributedQueue<String> queue = grid.queueService("jobs");
            queue.offerAll(List.of("running", "deleted", "kept"));
            CompletableFuture<Boolean> deleted = new CompletableFuture<>();
            CompletableFuture<Delivery<?>> running = new CompletableFuture<>();
            ConsumerSettings settings = ConsumerSettings.DEFAULT.withPrefetch(2).withLease(Delivery.MAX_LEASE);
            QueueConsumer consumer = QueueConsumer.start(queue, settings, element -> {
                running.complete(Delivery.current().orElseThrow());
                handled.add(element);
                deleted.get();
            });
            Delivery<?> delivery = running.join();
            await().atMost(Timeouts.HANG).until(queue::isEmpty);
            grid.replaceNode();
            assertThat(delivery.isHeld()).isTrue();
            queue.admin().delete(1);
            queue.admin().delete(2);
            await().atMost(Timeouts.HANG)
                    .until(() -> !delivery.isHeld() && queue.admin().get(2).isEmpty());
            deleted.complete(true);
            await().atMost(Timeouts.HANG).until(() -> handled.contains("kept"));
            consumer.close();

            assertThat(handled).containsExactly("running", "kept");
        }
    }

    @Test
    void duplicateOnTheNextNodeAndAnotherThreadIsAcknowledged() {
        try (SingleNodeFixture grid = new SingleNodeFixture(directory)) {
            DistributedQueue<String> queue = grid.queueService("jobs");
            OfferOptions once = OfferOptions.NONE.withDeduplicationKey("once");
            grid.queue("out").offer("earlier", once);
            AtomicPart duplicate = grid.queue("out").offering("again", once);
            queue.offer("a");
            CompletableFuture<AtomicPart> acking = new CompletableFuture<>();
            CompletableFuture<AtomicResult> result = new CompletableFuture<>();
            DeliveryListener<String> listener = delivery -> {
                handled.add(delivery.element());
                acking.complete(delivery.acking());
                result.get();
            };
            QueueConsumer consumer =
                    QueueConsumer.start(queue, ConsumerSettings.DEFAULT.withLease(Delivery.MAX_LEASE), listener);
            AtomicPart ack = acking.join();
            grid.replaceNode();
            result.complete(grid.node().atomically(ack, duplicate));
            await().atMost(Timeouts.HANG)
                    .until(() -> handled.size() > 1 || queue.admin().get(1).isEmpty());
            consumer.close();

            assertThat(result.join().status()).isEqualTo(AtomicResult.Status.DUPLICATE);
            assertThat(handled).containsExactly("a");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "20", "auto"})
    void noElementIsRepeatedWhenTheNodeIsReplaced(String prefetch) {
        try (SingleNodeFixture grid = new SingleNodeFixture(directory)) {
            DistributedQueue<String> queue = grid.queueService("jobs");
            queue.offerAll(ELEMENTS);
            CompletableFuture<Boolean> replaced = new CompletableFuture<>();
            ConsumerSettings settings = ListenerSettings.of(
                            Map.of("ngrid.queue", "jobs", "ngrid.prefetch", prefetch), "worker")
                    .consumer()
                    .withLease(Duration.ofHours(1))
                    .withShutdownGrace(Timeouts.HANG);
            QueueConsumer consumer = QueueConsumer.start(queue, settings, element -> {
                handled.add(element);
                if (element.equals("100")) {
                    replaced.get();
                }
            });
            await().atMost(Timeouts.HANG).until(() -> handled.contains("100"));
            grid.replaceNode();
            replaced.complete(true);
            awaitAllHandled();
            consumer.close();

            assertThat(handled).isEqualTo(ELEMENTS);
            grid.node().deleteQueue("jobs", false);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void addedPartsApplyOnceWhenTheNodeIsReplaced(boolean batches) {
        try (SingleNodeFixture grid = new SingleNodeFixture(directory)) {
            DistributedQueue<String> queue = grid.queueService("jobs");
            DistributedQueue<String> out = grid.queueService("out");
            queue.offerAll(ELEMENTS);
            CompletableFuture<Boolean> replaced = new CompletableFuture<>();
            DeliveryListener<String> single = delivery -> {
                delivery.addToAck(out.offering(delivery.element()));
                handled.add(delivery.element());
                if (delivery.element().equals("150")) {
                    replaced.get();
                }
            };
            BatchListener<String> batch = deliveries -> {
                for (Delivery<String> delivery : deliveries) {
                    single.onDelivery(delivery);
                }
            };
            ConsumerSettings settings = ConsumerSettings.DEFAULT
                    .withAutoPrefetch()
                    .withLease(Duration.ofHours(1))
                    .withShutdownGrace(Timeouts.HANG);
            QueueListener<String> listener = batches ? batch : single;
            QueueConsumer consumer = QueueConsumer.start(queue, settings, listener);

            await().atMost(Timeouts.HANG).until(() -> handled.contains("150"));
            grid.replaceNode();
            replaced.complete(true);
            await().atMost(Timeouts.HANG).until(() -> out.containsAll(ELEMENTS));
            consumer.close();

            assertThat(out).containsExactlyInAnyOrderElementsOf(ELEMENTS);
            grid.node().deleteQueue("jobs", false);
        }
    }
}
