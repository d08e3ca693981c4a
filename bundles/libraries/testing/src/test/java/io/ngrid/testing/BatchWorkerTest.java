package io.ngrid.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.BatchListener;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueElement;
import io.ngrid.api.QueueSettings;
import io.ngrid.testlog.LogCapture;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The promises of docs/java/batches.md. */
@Timeout(120)
class BatchWorkerTest {
    private static final ConsumerSettings WAITING =
            ConsumerSettings.DEFAULT.withBatch(3, ConsumerSettings.MAX_BATCH_WAIT);

    @AutoClose
    private final TestNode grid = TestNode.start();

    /** Each call, as the elements with their attempts. */
    private final BlockingQueue<String> calls = new LinkedBlockingQueue<>();

    private final BatchListener<String> recorder = batch -> calls.add(
            batch.stream().map(each -> each.element() + each.attempt()).collect(Collectors.joining(" ")));

    private DistributedQueue<String> queue(DeliverySettings settings, String... elements) {
        DistributedQueue<String> queue =
                grid.queue(QueueSettings.of("orders", "string").with(settings), Codecs.string());
        queue.offerAll(List.of(elements));
        return queue;
    }

    private BatchListener<String> recording(BatchListener<String> handler) {
        return batch -> {
            recorder.onBatch(batch);
            handler.onBatch(batch);
        };
    }

    private static void awaitInFlight(DistributedQueue<?> queue, int count) {
        await().forever()
                .until(() -> queue.admin()
                                .list(ElementState.IN_FLIGHT, 0, 100)
                                .elements()
                                .size()
                        == count);
    }

    private static void failFor(String element, List<Delivery<String>> batch) {
        if (batch.stream().anyMatch(each -> each.element().equals(element))) {
            throw new IllegalStateException("invalid");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 150, 10_000})
    void aBacklogArrivesInFullBatchesAndInOrder(int prefetch) {
        List<String> elements =
                IntStream.range(0, 1_250).mapToObj(Integer::toString).toList();
        DistributedQueue<String> orders = queue(DeliverySettings.UNSET, elements.toArray(String[]::new));
        List<List<String>> batches = new CopyOnWriteArrayList<>();
        BatchListener<String> listener = batch -> {
            assertThat(Delivery.current()).isEmpty();
            batches.add(batch.stream().map(Delivery::element).toList());
        };

        var _ = grid.runUntilEmpty(orders, ConsumerSettings.DEFAULT.withPrefetch(prefetch), listener);

        assertThat(batches.stream().flatMap(List::stream)).containsExactlyElementsOf(elements);
        assertThat(batches.subList(0, 12)).allMatch(batch -> batch.size() == ConsumerSettings.DEFAULT_BATCH_MAX);
    }

    @Test
    void aFailedBatchIsRepeatedOneByOneAndOnlyThoseFailuresCount() {
        DistributedQueue<String> orders = queue(DeliverySettings.UNSET.withMaxDeliveries(2), "a", "bad", "c", "d", "e");
        try (LogCapture log = LogCapture.start()) {
            var _ = grid.runUntilEmpty(orders, WAITING, recording(batch -> failFor("bad", batch)));

            assertThat(log.text()).contains("sequence=1 attempt=1 batch_size=3", "is called with each element alone");
        }
        assertThat(calls).containsExactly("a1 bad1 c1", "a1", "bad1", "c1", "d1 e1", "bad2");
        assertThat(orders.deadLetters(0, 10)).hasSize(1);
    }

    @Test
    void settledElementsAreNeitherRepeatedNorAcknowledged() {
        DistributedQueue<String> orders = queue(DeliverySettings.UNSET, "acked", "rejected", "open", "nacked", "rest");

        grid.runUntilIdle(orders, WAITING, recording(batch -> {
            if (batch.size() == 3) {
                batch.get(0).ack();
                batch.get(1).reject("invalid");
                throw new IllegalStateException("afterwards");
            } else if (batch.size() == 2) {
                batch.get(0).nack(Duration.ofHours(1));
            }
        }));

        assertThat(calls).containsExactly("acked1 rejected1 open1", "open1", "nacked1 rest1");
        assertThat(orders.deadLetters(0, 10)).hasSize(1);
        assertThat(orders.admin().list(ElementState.DELAYED, 0, 10).elements()).hasSize(1);
    }

    @Test
    void aStaleElementDoesNotPreventTheOtherAcknowledgements() {
        DistributedQueue<String> orders = queue(DeliverySettings.UNSET, "a", "deleted", "c");

        Duration waited =
                grid.runUntilEmpty(orders, recording(batch -> orders.admin().delete(2)));

        assertThat(calls).containsExactly("a1 deleted1 c1");
        assertThat(waited).isZero();
    }

    @Test
    void aBatchHasOneElementPerKey() {
        DistributedQueue<String> orders = queue(DeliverySettings.UNSET);
        for (String element : List.of("ax", "ay", "bx", "az", "by", "cx")) {
            orders.offer(element, OfferOptions.NONE.withOrderingKey(element.substring(0, 1)));
        }

        var _ = grid.runUntilEmpty(orders, recorder);

        assertThat(calls).containsExactly("ax1 bx1 cx1", "ay1 by1", "az1");
    }

    @Test
    void theSuccessorOfADeletedElementDoesNotJoinItsBatch() throws InterruptedException {
        DistributedQueue<String> orders = queue(DeliverySettings.UNSET);
        OfferOptions key = OfferOptions.NONE.withOrderingKey("key");
        orders.offer("a", key);
        try (QueueConsumer consumer = orders.consume(WAITING, recorder)) {
            awaitInFlight(orders, 1);
            orders.admin().delete(1);
            orders.offerAll(List.of("b", "c", "d"), element -> element.equals("b") ? key : OfferOptions.NONE);

            assertThat(calls.take()).isEqualTo("b1 c1 d1");
        }
    }

    @Test
    void aStrictQueueHasOneElementPerBatchAndDoesNotWait() throws InterruptedException {
        DistributedQueue<String> orders = queue(DeliverySettings.UNSET.withStrict(true), "a", "b");
        try (QueueConsumer consumer = orders.consume(WAITING.withConcurrency(2), recorder)) {
            assertThat(List.of(calls.take(), calls.take())).containsExactly("a1", "b1");
        }
    }

    @Test
    void limitsBoundABatch() {
        DistributedQueue<String> orders =
                queue(DeliverySettings.UNSET.withOption("in.flight.max", "2"), "a", "b", "c", "d", "e");

        var _ = grid.runUntilEmpty(orders, recorder);

        assertThat(calls).containsExactly("a1 b1", "c1 d1", "e1");
    }

    @Test
    void aBatchWaitsUntilItIsFull() throws InterruptedException {
        DistributedQueue<String> orders = queue(DeliverySettings.UNSET, "a", "b", "c", "d");
        try (QueueConsumer consumer = orders.consume(WAITING, recorder)) {
            assertThat(calls.take()).isEqualTo("a1 b1 c1");
            awaitInFlight(orders, 1);
            orders.offer("e");
            awaitInFlight(orders, 2);
            orders.offerAll(List.of("f", "g"));

            assertThat(calls.take()).isEqualTo("d1 e1 f1");
        }
        // Closing has released the incomplete batch, without an attempt.
        assertThat(calls).isEmpty();
        assertThat(orders.admin().list(ElementState.READY, 0, 10).elements())
                .extracting(QueueElement::attempts)
                .containsExactly(0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBatchDoesNotWaitForElementsThatWaitForIt(boolean keys) throws InterruptedException {
        DistributedQueue<String> orders = queue(DeliverySettings.UNSET.withOption("in.flight.max", keys ? null : "2"));
        orders.offerAll(
                List.of("ax", "bx", "ay", "by", "az"),
                element -> keys ? OfferOptions.NONE.withOrderingKey(element.substring(0, 1)) : OfferOptions.NONE);
        try (QueueConsumer consumer = orders.consume(WAITING, recorder)) {
            assertThat(List.of(calls.take(), calls.take())).containsExactly("ax1 bx1", "ay1 by1");
        }
    }

    @Test
    void pausingTheQueueReleasesAWaitingBatch() {
        DistributedQueue<String> orders = queue(DeliverySettings.UNSET, "a");
        try (QueueConsumer consumer = orders.consume(WAITING, recorder)) {
            awaitInFlight(orders, 1);
            orders.admin().pause();
            awaitInFlight(orders, 0);
        }
        assertThat(calls).isEmpty();
    }

    @Test
    void anIncompleteBatchStartsWhenItsWaitEnds() throws InterruptedException {
        DistributedQueue<String> orders = queue(DeliverySettings.UNSET, "a", "b");
        try (QueueConsumer consumer = orders.consume(WAITING.withBatch(3, Duration.ofMillis(20)), recorder)) {
            assertThat(calls.take()).isEqualTo("a1 b1");
        }
    }

    @Test
    void aBatchOfLargeElementsStopsWaiting() throws InterruptedException {
        DistributedQueue<byte[]> files = grid.queue("files", Codecs.bytes());
        BatchListener<byte[]> listener = batch -> calls.add("" + batch.size());
        try (QueueConsumer consumer =
                files.consume(WAITING.withBatch(100, ConsumerSettings.MAX_BATCH_WAIT), listener)) {
            for (int i = 0; i < 16; i++) {
                files.offer(new byte[1 << 20]);
            }
            assertThat(calls.take()).isEqualTo("16");
        }
    }

    @Test
    void anElementThatMayCrashItsWorkerIsHandledAlone() throws InterruptedException {
        DistributedQueue<String> orders = queue(DeliverySettings.UNSET.withMaxDeliveries(2), "a", "suspect", "c", "d");
        List<Delivery<String>> first = orders.receive(2, Duration.ZERO, Duration.ofHours(1));
        first.get(0).release();
        first.get(1).nack();
        try (QueueConsumer consumer = orders.consume(WAITING.withBatch(2, ConsumerSettings.MAX_BATCH_WAIT), recorder)) {
            assertThat(List.of(calls.take(), calls.take(), calls.take())).containsExactly("a1", "suspect2", "c1 d1");
        }
    }

    @Test
    void aBatchThatExceedsHandlingMaxIsRepeatedOneByOne() throws InterruptedException {
        DistributedQueue<String> orders = queue(DeliverySettings.UNSET, "a", "b", "c");
        ConsumerSettings settings = WAITING.withLease(Duration.ofSeconds(3)).withHandlingMax(Duration.ofSeconds(3));
        try (QueueConsumer consumer =
                orders.consume(settings, recording(batch -> new CountDownLatch(batch.size() - 1).await()))) {
            assertThat(List.of(calls.take(), calls.take(), calls.take(), calls.take()))
                    .containsExactly("a1 b1 c1", "a1", "b1", "c1");
        }
    }

    @Test
    void closingReleasesAnInterruptedBatchWithoutAnAttempt() throws InterruptedException {
        DistributedQueue<String> orders = queue(DeliverySettings.UNSET, "a", "b", "c");
        try (QueueConsumer consumer = orders.consume(
                WAITING.withShutdownGrace(Duration.ZERO), recording(batch -> new CountDownLatch(1).await()))) {
            assertThat(calls.take()).isEqualTo("a1 b1 c1");
        }
        awaitInFlight(orders, 0);

        grid.runUntilIdle(orders, recorder);

        assertThat(calls).containsExactly("a1 b1 c1");
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "false, 6", "true, 0", "true, 6"})
    void aHealthyWorkerGetsTheRestOfAFailedBatch(boolean hangs, int prefetch) throws InterruptedException {
        DistributedQueue<String> orders = queue(DeliverySettings.UNSET, "a", "b", "c", "d", "e", "f");
        ConsumerSettings settings = WAITING.withPrefetch(prefetch).withShutdownGrace(Duration.ZERO);
        CountDownLatch isBlocked = new CountDownLatch(1);
        CompletableFuture<Boolean> end = new CompletableFuture<>();
        BatchListener<String> sick = batch -> {
            if (batch.size() == 1) {
                isBlocked.countDown();
                end.join();
            } else if (hangs) {
                end.get();
            }
            throw new IllegalStateException("no connection is available");
        };
        Duration limit = Duration.ofSeconds(hangs ? 3 : 3_600);
        try (QueueConsumer _ =
                orders.consume(settings.withLease(Duration.ofSeconds(3)).withHandlingMax(limit), sick)) {
            isBlocked.await();
            try (QueueConsumer _ = orders.consume(WAITING.withBatch(5, ConsumerSettings.MAX_BATCH_WAIT), recorder)) {
                assertThat(calls.take()).isEqualTo("b1 c1 d1 e1 f1");
            } finally {
                end.complete(true);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void aBadElementMakesNoDeadLetterOfAnotherAmongSeveralWorkers(int concurrency) {
        DistributedQueue<String> orders = queue(
                DeliverySettings.UNSET.withMaxDeliveries(1),
                IntStream.range(0, 300)
                        .mapToObj(i -> i % 70 == 9 ? "bad" : "good")
                        .toArray(String[]::new));
        AtomicInteger handled = new AtomicInteger();
        BatchListener<String> listener = batch -> {
            failFor("bad", batch);
            handled.addAndGet(batch.size());
        };
        ConsumerSettings settings =
                ConsumerSettings.DEFAULT.withBatch(40, Duration.ZERO).withConcurrency(concurrency);
        try (QueueConsumer _ = orders.consume(settings, listener);
                QueueConsumer _ = orders.consume(settings.withAutoPrefetch(), listener)) {
            await().forever()
                    .until(() -> handled.get() + orders.deadLetters(0, 300).size() >= 300);
        }
        assertThat(handled).hasValue(295);
        assertThat(orders.deadLetters(0, 300)).hasSize(5);
    }

    @Test
    void aFailedBatchRepeatsNoElementOfAHeldKey() {
        DistributedQueue<String> orders =
                queue(DeliverySettings.UNSET.withOption("order", "fair").withOption("key.in.flight.max", "2"));
        orders.offerAll(
                List.of("ax", "ay", "bx"), element -> OfferOptions.NONE.withOrderingKey(element.substring(0, 1)));

        grid.runUntilIdle(orders, WAITING, recording(batch -> {
            if (batch.size() == 3) {
                batch.getFirst().release(Duration.ofHours(1));
                throw new IllegalStateException("the tenant's limit is reached");
            }
        }));

        assertThat(calls).hasSize(2).last().isEqualTo("bx1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"capacity", "bytes", "drop-oldest", "delayed", "in.flight.max"})
    void aBatchStartsWhenNothingMoreCanArrive(String limit) throws InterruptedException {
        QueueSettings plain = QueueSettings.of("orders", "string");
        DistributedQueue<String> orders = grid.queue(
                switch (limit) {
                    case "capacity" -> plain.withCapacity(2);
                    case "bytes" -> plain.with(DeliverySettings.UNSET.withCapacityBytes(2_500L));
                    case "drop-oldest" -> plain.withCapacity(2).withFullPolicy(FullPolicy.DROP_OLDEST);
                    case "delayed" -> plain.withCapacity(3);
                    default -> plain.with(DeliverySettings.UNSET.withOption("in.flight.max", "2"));
                },
                Codecs.string());
        String element = "x".repeat(1_000);
        if (limit.equals("delayed")) {
            orders.offer(element, OfferOptions.NONE.withDelay(Duration.ofDays(1)));
        }
        BatchListener<String> listener = batch -> calls.add("" + batch.size());
        try (QueueConsumer _ = orders.consume(WAITING, listener)) {
            orders.add(element);
            awaitInFlight(orders, 1);
            orders.add(element);

            assertThat(calls.take()).isEqualTo("2");
        }
    }

    @Test
    void batchesThatTogetherFillTheirQueueStart() throws InterruptedException {
        DistributedQueue<String> orders =
                grid.queue(QueueSettings.of("orders", "string").withCapacity(2), Codecs.string());
        orders.add("a");
        Delivery<String> ofAnotherBatch =
                orders.receive(Duration.ZERO, Duration.ofHours(1)).orElseThrow();
        orders.add("b");
        try (QueueConsumer _ = orders.consume(WAITING, recorder)) {
            assertThat(calls.take()).isEqualTo("b1");
        }
        ofAnotherBatch.ack();
    }

    @Test
    void aBatchOfAFullQueueWaitsForAnElementThatIsDueSoon() throws InterruptedException {
        DistributedQueue<String> orders =
                grid.queue(QueueSettings.of("orders", "string").withCapacity(2), Codecs.string());
        orders.offer("late", OfferOptions.NONE.withDelay(Duration.ofMinutes(1)));
        orders.add("a");
        try (QueueConsumer _ = orders.consume(WAITING, recorder)) {
            awaitInFlight(orders, 1);
            grid.advance(Duration.ofMinutes(1));

            assertThat(calls.take().split(" ", -1)).containsExactlyInAnyOrder("a1", "late1");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBatchWaitsForOtherKeysWhileOneIsBlocked(boolean byAnotherConsumer) throws InterruptedException {
        DistributedQueue<String> orders = queue(DeliverySettings.UNSET);
        OfferOptions key = OfferOptions.NONE.withOrderingKey("key");
        orders.offerAll(byAnotherConsumer ? List.of("w", "x", "y", "z") : List.of("a", "x"), _ -> key);
        if (byAnotherConsumer) {
            orders.receive(Duration.ZERO, Duration.ofHours(1)).orElseThrow().nack(Duration.ofHours(1));
            orders.add("a");
        }
        try (QueueConsumer _ = orders.consume(WAITING, recorder)) {
            awaitInFlight(orders, 1);
            orders.add("b");
            awaitInFlight(orders, 2);
            orders.add("c");

            assertThat(calls.take()).isEqualTo("a1 b1 c1");
        }
    }

    @Test
    void otherListenersRefuseTheSettings() {
        DistributedQueue<String> orders = queue(DeliverySettings.UNSET);

        assertThatThrownBy(() -> orders.consume(WAITING, element -> {}))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("implement io.ngrid.api.BatchListener");
        assertThatThrownBy(() -> WAITING.withBatch(1_001, Duration.ZERO)).hasMessageContaining("batch.max = 1001");
        assertThatThrownBy(() -> WAITING.withBatch(1, Duration.ofSeconds(301))).hasMessageContaining("0s to 5m");
    }
}
