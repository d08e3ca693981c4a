package io.ngrid.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.BatchListener;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.ElementState;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueAdmin;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueElement;
import io.ngrid.api.QueueSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The promises of docs/java/delivery-limits.md, with manual time [Q56]. */
@ExtendWith(NGridExtension.class)
@Timeout(120)
class LimitedQueueTest {
    private static final String RATE = "delivery.rate";
    private static final String IN_FLIGHT = "in.flight.max";
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration HANG = Duration.ofMinutes(1);

    /** A little more than the interval of the rate {@code 1/1m}. */
    private static final Duration INTERVAL = Duration.ofSeconds(61);

    private final List<String> seen = new CopyOnWriteArrayList<>();
    private TestNode grid;

    @BeforeEach
    void open(TestNode node) {
        grid = node;
    }

    @Test
    void aBatchReceiveGetsOnlyTheFreePlaces() throws InterruptedException {
        DistributedQueue<String> queue = queue(IN_FLIGHT, "3", 10);
        List<Delivery<String>> held = receiveAll(queue);
        assertThat(held).hasSize(3);
        assertThat(receiveAll(queue)).isEmpty();

        held.get(0).ack();
        held.get(1).nack(HOUR);
        held.get(2).reject("invalid");
        assertThat(receiveAll(queue)).extracting(Delivery::element).containsExactly("3", "4", "5");
    }

    @Test
    void anExpiredLeaseFreesItsPlaceForAWaitingReceive() throws Exception {
        DistributedQueue<String> queue = queue(IN_FLIGHT, "1", 2);
        assertThat(queue.receive(Duration.ZERO, Duration.ofSeconds(30))).isPresent();
        CompletableFuture<List<Delivery<String>>> waiting = queue.receiveAsync(5, HOUR, HOUR);

        grid.advance(INTERVAL);

        assertThat(waiting.get()).hasSize(1);
    }

    @Test
    void pollsIgnoreTheInFlightLimit() throws Exception {
        DistributedQueue<String> queue = queue(IN_FLIGHT, "1", 4);
        assertThat(receiveAll(queue)).hasSize(1);
        CompletableFuture<List<Delivery<String>>> waiting = queue.receiveAsync(1, HOUR, HOUR);
        assertThat(queue.pollBatch(10)).containsExactly("1", "2", "3");

        FutureTask<String> taken = takeInBackground(queue);
        queue.add("later");

        assertThat(taken.get()).isEqualTo("later");
        assertThat(waiting).isNotDone();
    }

    @Test
    void pollsAndReceivesShareTheRate() throws Exception {
        DistributedQueue<String> queue = queue(RATE, "1/1m", 10);
        assertThat(queue.poll()).isEqualTo("0");
        assertGrantsNothing(queue);

        grid.advance(INTERVAL);
        assertThat(queue.pollBatch(10)).containsExactly("1");
        grid.advance(INTERVAL);
        assertThat(queue.drainTo(new ArrayList<>())).isOne();
        grid.advance(INTERVAL);
        assertThat(receiveAll(queue)).hasSize(1);
        assertGrantsNothing(queue);

        FutureTask<String> taken = takeInBackground(queue);
        grid.advance(INTERVAL);
        assertThat(taken.get()).isEqualTo("4");
    }

    @Test
    void clearEmptiesAQueueWithARate() {
        DistributedQueue<String> queue = queue(RATE, "1/1m", 10);
        queue.clear();
        assertThat(queue.size()).isZero();
    }

    @Test
    void idleTimeAPauseAndARestartSaveNoGrants() throws InterruptedException {
        DistributedQueue<String> queue = queue(RATE, "1/1m", 10);
        grid.advance(HOUR);
        assertThat(queue.pollBatch(10)).hasSize(1);

        queue.admin().pause();
        grid.advance(HOUR);
        queue.admin().resume();
        assertThat(queue.pollBatch(10)).hasSize(1);

        grid.restart();
        assertGrantsNothing(queue);
        grid.advance(HOUR);
        assertThat(queue.pollBatch(10)).hasSize(1);
    }

    @Test
    void aBatchHasTheGrantsOfTwentyMillisecondsAtMost() throws InterruptedException {
        DistributedQueue<String> queue = queue(RATE, "1000/1s", 100);
        grid.advance(HOUR);
        assertThat(receiveAll(queue)).hasSizeBetween(2, 20);
    }

    @Test
    void releasesAndRetriesUseGrants() throws InterruptedException {
        DistributedQueue<String> queue = queue(RATE, "1/1m", 1);
        receiveAll(queue).get(0).release();
        assertGrantsNothing(queue);

        grid.advance(INTERVAL);
        receiveAll(queue).get(0).nack(Duration.ZERO);
        assertGrantsNothing(queue);
    }

    @ParameterizedTest
    @ValueSource(strings = {RATE, IN_FLIGHT})
    void deadLettersHaveNoLimit(String key) throws InterruptedException {
        DistributedQueue<String> queue = queue(key, key.equals(RATE) ? "1/1m" : "1", 3);
        for (int i = 0; i < 3; i++) {
            receiveAll(queue).get(0).reject("invalid");
            grid.advance(INTERVAL);
        }
        assertThat(receiveAll(grid.queue("calls.dlq", Codecs.string()))).hasSize(3);
    }

    @Test
    void aSubscriptionHasItsOwnLimit() {
        DistributedTopic<String> topic = grid.topic("news", Codecs.string());
        DistributedQueue<String> slow = topic.subscribe("slow", HeaderFilter.ALL);
        DistributedQueue<String> fast = topic.subscribe("fast", HeaderFilter.ALL);
        change(slow, RATE, "1/1m");
        numbers(3).forEach(topic::publish);

        assertThat(fast.pollBatch(10)).hasSize(3);
        assertThat(slow.pollBatch(10)).hasSize(1);
        assertThat(topic.subscribe("slow", HeaderFilter.ALL).pollBatch(10)).isEmpty();
    }

    @Test
    void aQueueFileSetsBothLimits(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(
                directory.resolve("io.ngrid.queue-calls.cfg"),
                "name = calls\ncodec = string\ndelivery.rate = 1/1m\nin.flight.max = 2\n");
        DistributedQueue<String> queue = grid.queue(file, Codecs.string());
        queue.addAll(numbers(5));

        for (int expected : List.of(1, 1, 0)) {
            assertThat(receiveAll(queue)).hasSize(expected);
            grid.advance(INTERVAL);
        }
    }

    @Test
    void aLowerLimitTakesNothingBackAndAHigherOneWakesAReceive() throws Exception {
        DistributedQueue<String> queue = queue(IN_FLIGHT, "3", 10);
        List<Delivery<String>> held = receiveAll(queue);
        change(queue, IN_FLIGHT, "1");
        held.get(0).ack();
        assertThat(receiveAll(queue)).isEmpty();
        assertThat(inFlight(queue)).isEqualTo(2);

        CompletableFuture<List<Delivery<String>>> waiting = queue.receiveAsync(10, HOUR, HOUR);
        change(queue, IN_FLIGHT, "4");
        assertThat(waiting.get()).hasSize(2);
    }

    @Test
    void removingTheRateWakesAReceive() throws Exception {
        DistributedQueue<String> queue = queue(RATE, "1/1d", 10);
        assertThat(queue.poll()).isNotNull();
        CompletableFuture<List<Delivery<String>>> waiting = queue.receiveAsync(10, HOUR, HOUR);

        change(queue, RATE, null);

        assertThat(waiting.get()).hasSize(9);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0/1s", "-1/1s", "5", "5/", "/1s", "1/999ms", "1/367d", "1000000001/1s", "1.5/1s"})
    void anInvalidRateIsRefused(String rate) {
        assertThatThrownBy(() -> queue(RATE, rate, 1)).hasMessageContaining(RATE);
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "100, 0", "auto, 0", "100, 60", "auto, 60"})
    void aBusyWorkerLeavesTheOtherPlaceFree(String prefetch, int finished) throws InterruptedException {
        DistributedQueue<String> queue = queue(IN_FLIGHT, "2", 100);
        assertLeavesAPlaceFree(queue, prefetching(prefetch), finished);
    }

    @Test
    void aBusyWorkerLeavesTheOtherPlaceFreeWithARateToo() throws InterruptedException {
        DistributedQueue<String> queue = queue(IN_FLIGHT, "2", 100);
        change(queue, RATE, "1000000/1s");
        assertLeavesAPlaceFree(queue, prefetching("100"), 60);
    }

    /** The handler finishes some elements, and then blocks. A second worker must be able to handle all later ones. */
    private void assertLeavesAPlaceFree(DistributedQueue<String> queue, ConsumerSettings settings, int finished)
            throws InterruptedException {
        CountDownLatch blocked = new CountDownLatch(1);
        CountDownLatch end = new CountDownLatch(1);
        QueueConsumer worker = queue.consume(settings, element -> {
            if (Integer.parseInt(element) >= finished) {
                blocked.countDown();
                end.await();
            }
        });
        try {
            blocked.await();
            try (QueueConsumer second = queue.consume(ConsumerSettings.DEFAULT, seen::add)) {
                await().atMost(HANG).until(() -> seen.contains("99"));
            }
            assertThat(seen).isEqualTo(numbers(100).subList(finished + 1, 100));
        } finally {
            end.countDown();
            worker.close();
        }
    }

    @Test
    void aBusyBatchWorkerLeavesTheOtherPlacesFree() throws InterruptedException {
        DistributedQueue<String> queue = queue(IN_FLIGHT, "6", 100);
        CountDownLatch blocked = new CountDownLatch(1);
        CountDownLatch end = new CountDownLatch(1);
        BatchListener<String> listener = batch -> {
            blocked.countDown();
            end.await();
        };
        QueueConsumer worker = queue.consume(prefetching("100").withBatch(3, Duration.ZERO), listener);
        try {
            blocked.await();
            try (QueueConsumer second = queue.consume(ConsumerSettings.DEFAULT, seen::add)) {
                await().atMost(HANG).until(() -> seen.contains("99"));
            }
            assertThat(seen).isEqualTo(numbers(100).subList(3, 100));
        } finally {
            end.countDown();
            worker.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"100", "auto"})
    void aWorkerPrefetchesAgainOnceTheLimitIsRemoved(String prefetch) {
        DistributedQueue<String> queue = queue(IN_FLIGHT, "2", 500);
        AtomicInteger mostInFlight = new AtomicInteger();
        try (QueueConsumer worker = queue.consume(prefetching(prefetch), element -> {
            if (element.equals("20")) {
                change(queue, IN_FLIGHT, null);
            } else if (element.endsWith("0")) {
                mostInFlight.accumulateAndGet(inFlight(queue), Math::max);
            }
        })) {
            await().atMost(HANG).until(() -> mostInFlight.get() > 2);
        }
    }

    @Test
    void aNewWorkerPrefetchesAtMostOneElementOfAHighRate() throws InterruptedException {
        DistributedQueue<String> queue = queue(RATE, "5000/1s", 100);
        BlockingQueue<String> blocked = new LinkedBlockingQueue<>();
        CountDownLatch end = new CountDownLatch(1);
        QueueConsumer worker = queue.consume(prefetching("100"), element -> {
            blocked.add(element);
            end.await();
        });
        try {
            blocked.take();
            assertThat(inFlight(queue)).isLessThanOrEqualTo(2);
        } finally {
            end.countDown();
            worker.close();
        }
    }

    @Test
    void aRunningWorkerPrefetchesNothingOnceTheQueueHasALimit() throws InterruptedException {
        DistributedQueue<String> queue = queue(IN_FLIGHT, null, 1);
        BlockingQueue<String> begun = new LinkedBlockingQueue<>();
        CountDownLatch end = new CountDownLatch(1);
        QueueConsumer worker = queue.consume(prefetching("100"), element -> {
            begun.add(element);
            if (element.equals("later")) {
                end.await();
            }
        });
        try {
            assertThat(begun.take()).isEqualTo("0");
            change(queue, IN_FLIGHT, "50");
            queue.addAll(Collections.nCopies(100, "later"));
            assertThat(begun.take()).isEqualTo("later");

            try (QueueConsumer second = queue.consume(ConsumerSettings.DEFAULT, seen::add)) {
                await().atMost(HANG).until(() -> seen.size() == 99);
            }
        } finally {
            end.countDown();
            worker.close();
        }
    }

    @Test
    void runUntilIdleHandlesOnlyWhatTheRateGrantsNow() {
        DistributedQueue<String> queue = queue(RATE, "1/1m", 3);
        grid.runUntilIdle(queue, seen::add);
        grid.runUntilIdle(queue, seen::add);
        assertThat(seen).containsExactly("0");

        grid.advance(INTERVAL);
        grid.runUntilIdle(queue, seen::add);
        assertThat(seen).containsExactly("0", "1");
    }

    @Test
    void runUntilIdleHandlesEverythingWithinTheInFlightLimit() {
        grid.runUntilIdle(queue(IN_FLIGHT, "1", 20), ConsumerSettings.DEFAULT.withConcurrency(4), seen::add);
        assertThat(seen).isEqualTo(numbers(20));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "100", "auto"})
    void runUntilEmptyAdvancesToEachGrant(String prefetch) {
        Duration simulated = grid.runUntilEmpty(queue(RATE, "10/1h", 11), prefetching(prefetch), seen::add);
        assertThat(seen).isEqualTo(numbers(11));
        assertThat(simulated).isBetween(HOUR.minusSeconds(1), HOUR.plusSeconds(1));
    }

    @Test
    void runUntilEmptyFollowsAHighRate() {
        Duration simulated = grid.runUntilEmpty(queue(RATE, "1000/1s", 60), seen::add);
        assertThat(seen).isEqualTo(numbers(60));
        assertThat(simulated).isBetween(Duration.ofMillis(40), Duration.ofMillis(70));
    }

    @Test
    void runUntilEmptySpacesRetries() {
        DistributedQueue<String> queue = queue(RATE, "1/1h", 1);
        Duration simulated = grid.runUntilEmpty(queue, element -> {
            seen.add(element);
            if (seen.size() < 4) {
                throw new IOException("refused");
            }
        });
        assertThat(simulated).isBetween(Duration.ofMinutes(179), Duration.ofMinutes(181));
    }

    @Test
    void runUntilEmptyWaitsForALeaseThatFillsTheLimit() throws InterruptedException {
        DistributedQueue<String> queue = queue(IN_FLIGHT, "1", 2);
        assertThat(receiveAll(queue)).hasSize(1);
        assertThat(grid.runUntilEmpty(queue, seen::add)).isGreaterThanOrEqualTo(HOUR);
        assertThat(seen).containsExactlyInAnyOrder("0", "1");
    }

    @Test
    void aWorkerReceivesWhatTheRateGrantsBeforeTheElementsExpire() {
        DistributedQueue<String> queue = queue(RATE, "1/1m", 0);
        queue.offerAll(numbers(10), element -> OfferOptions.NONE.withTimeToLive(Duration.ofSeconds(210)));
        QueueConsumer worker = queue.consume(ConsumerSettings.DEFAULT, seen::add);
        try {
            await().until(() -> seen.size() == 1); // an advance would release an element that has just been granted
            grid.advance(HOUR);
        } finally {
            worker.close();
        }
        assertThat(seen).isEqualTo(numbers(4));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "auto"})
    void aRunningWorkerReceivesWhatTheRateGrantsDuringAnAdvance(String prefetch) {
        QueueConsumer worker = queue(RATE, "1/1m", 10).consume(prefetching(prefetch), seen::add);
        try {
            await().until(() -> seen.size() == 1);

            grid.advance(Duration.ofSeconds(210));
            assertThat(seen).isEqualTo(numbers(4));

            grid.advance(HOUR);
            assertThat(seen).isEqualTo(numbers(10));
        } finally {
            worker.close();
        }
    }

    @Test
    void aScanWaitsForTheGrant() throws Exception {
        DistributedQueue<String> queue = queue(RATE, "1/1m", 3);
        assertThat(queue.poll()).isNotNull();
        CompletableFuture<List<QueueElement<String>>> found =
                queue.admin().scan().nextAsync(1, HOUR);
        assertThat(queue.admin().scan().nextAsync(1, Duration.ZERO).get()).isEmpty();
        assertThat(queue.receiveChosenAsync(List.of(2L, 3L), HOUR).get()).isEmpty();
        assertThat(found).isNotDone();

        grid.advance(INTERVAL);

        assertThat(found.get()).extracting(QueueElement::element).containsExactly("1");
    }

    @Test
    void aScanWaitsForAFreePlace() throws Exception {
        DistributedQueue<String> queue = queue(IN_FLIGHT, "1", 3);
        Delivery<String> held = receiveAll(queue).get(0);
        CompletableFuture<List<QueueElement<String>>> found =
                queue.admin().scan().nextAsync(1, HOUR);
        assertThat(queue.admin().scan().nextAsync(1, Duration.ZERO).get()).isEmpty();
        assertThat(found).isNotDone();

        held.ack();

        assertThat(found.get()).extracting(QueueElement::element).containsExactly("1");
    }

    private DistributedQueue<String> queue(String key, String value, int size) {
        DistributedQueue<String> queue = grid.queue(
                QueueSettings.of("calls", "string").with(DeliverySettings.UNSET.withOption(key, value)),
                Codecs.string());
        queue.addAll(numbers(size));
        return queue;
    }

    private void change(DistributedQueue<String> queue, String key, String value) {
        QueueSettings settings = grid.node().queueSettings(queue.name()).orElseThrow();
        grid.node().changeQueue(settings.with(settings.deliveries().withOption(key, value)));
    }

    private static ConsumerSettings prefetching(String prefetch) {
        return prefetch.equals("auto")
                ? ConsumerSettings.DEFAULT.withAutoPrefetch()
                : ConsumerSettings.DEFAULT.withPrefetch(Integer.parseInt(prefetch));
    }

    private static void assertGrantsNothing(DistributedQueue<String> queue) throws InterruptedException {
        assertThat(queue.size()).isPositive();
        assertThat(queue.poll()).isNull();
        assertThat(queue.pollBatch(10)).isEmpty();
        assertThat(queue.drainTo(new ArrayList<>())).isZero();
        assertThat(receiveAll(queue)).isEmpty();
    }

    private static List<Delivery<String>> receiveAll(DistributedQueue<String> queue) throws InterruptedException {
        return queue.receive(100, Duration.ZERO, HOUR);
    }

    private static FutureTask<String> takeInBackground(DistributedQueue<String> queue) {
        FutureTask<String> task = new FutureTask<>(queue::take);
        new Thread(task).start();
        return task;
    }

    private static int inFlight(DistributedQueue<String> queue) {
        return queue.admin()
                .list(ElementState.IN_FLIGHT, 0, QueueAdmin.MAX_PAGE)
                .elements()
                .size();
    }

    private static List<String> numbers(int count) {
        return IntStream.range(0, count).mapToObj(Integer::toString).toList();
    }
}
