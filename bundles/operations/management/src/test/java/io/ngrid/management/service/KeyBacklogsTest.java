package io.ngrid.management.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Durability;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.KeyBacklogs;
import io.ngrid.spi.admin.KeyBacklogs.Backlog;
import io.ngrid.spi.admin.KeyBacklogs.Cause;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.admin.NotFoundException;
import io.ngrid.spi.admin.QueueOperations;
import io.ngrid.spi.view.Actor;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The largest ordering keys of a queue, and what holds each back, on a real node. */
class KeyBacklogsTest {
    private static final Duration HOUR = Duration.ofHours(1);

    private static NGridNode node;
    private static ManagementService service;
    private static QueueOperations queues;

    @BeforeAll
    static void start(@TempDir Path directory) {
        node = NGridNodes.start(Timeouts.config()
                .port(Ports.free(1)[0])
                .durability(Durability.OS)
                .dataDirectory(directory)
                .build());
        await().atMost(Timeouts.HANG).until(node::canServe);
        service = new ManagementService((NodeAdmin) node);
        queues = service.queues(new Actor("alice", Actor.Channel.HTTP));
    }

    @AfterAll
    static void stop() {
        service.close();
        node.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"normal", "strict", "fair"})
    void ranksTheKeysAndCountsTheElementsWithoutOne(String order) {
        DistributedQueue<String> queue = create(order, Map.of("order", order), "b", "a", "a", "c", "a", "c", "d");
        queue.addAll(List.of("no key", "no key"));
        queue.offer("later", OfferOptions.NONE.withDelay(HOUR));

        assertThat(queues.keys(order, 3))
                .isEqualTo(new KeyBacklogs(
                        4,
                        2,
                        List.of(
                                new Backlog("a", 3, 0, 2, Cause.TURN, -1),
                                new Backlog("c", 2, 0, 4, Cause.TURN, -1),
                                new Backlog("b", 1, 0, 1, Cause.TURN, -1))));
    }

    /** With many keys, the state adds new elements to their keys only in groups. */
    @Test
    void countsTheLatestOffersAmongManyKeys() {
        DistributedQueue<String> queue = create("many", Map.of());
        for (int i = 0; i < 100; i++) {
            offer(queue, "key-" + i, "key-" + i);
        }
        offer(queue, "new", "new", "new", "new", "key-7");

        KeyBacklogs keys = queues.keys("many", 2);
        assertThat(keys.keys()).isEqualTo(101);
        assertThat(keys.largest())
                .extracting(Backlog::key, Backlog::elements)
                .containsExactly(tuple("new", 4L), tuple("key-7", 3L));
    }

    @Test
    void aKeyOfANormalQueueWaitsForItsFirstElement() throws InterruptedException {
        DistributedQueue<String> queue = create("first", Map.of(), "a", "a");
        Delivery<String> first = receive(queue);
        assertFirst("first", 1, 1, Cause.IN_FLIGHT);

        first.nack(HOUR);
        assertFirstForAnHour("first", 1, Cause.RETRY);

        queues.deleteElement("first", 1);
        receive(queue);
        assertFirst("first", 1, 2, Cause.NOTHING);

        queues.purge("first");
        queue.offer("later", OfferOptions.NONE.withOrderingKey("a").withDelay(HOUR));
        assertFirstForAnHour("first", 3, Cause.DELAY);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aKeyOfAFairQueueWaitsForItsSlotsAndItsHold(int slots) throws InterruptedException {
        String name = "slots-" + slots;
        DistributedQueue<String> queue =
                create(name, Map.of("order", "fair", "key.in.flight.max", "" + slots), "a", "a", "a");
        List<Delivery<String>> held = queue.receive(slots, Duration.ZERO, HOUR);
        assertFirst(name, slots, 1, Cause.KEY_IN_FLIGHT_MAX);

        held.get(0).release(HOUR);
        long sequence = assertFirstForAnHour(name, slots == 1 ? 1 : 3, Cause.RELEASE);

        queues.deliverElement(name, sequence);
        assertFirst(name, slots - 1, 1, Cause.TURN); // the released element is due too
    }

    @Test
    void aConcurrentKeyWithoutDueElementsWaitsForARetry() throws InterruptedException {
        DistributedQueue<String> queue = create("retry", Map.of("order", "fair", "key.in.flight.max", "5"), "a", "a");
        queue.receive(2, Duration.ZERO, HOUR).get(1).nack(HOUR);

        assertFirstForAnHour("retry", 2, Cause.RETRY);
    }

    @Test
    void aKeyWaitsForItsRate() throws InterruptedException {
        DistributedQueue<String> queue = create("rate", Map.of("order", "fair", "key.rate", "1/1h"), "a", "a");
        receive(queue).ack();

        assertFirstForAnHour("rate", 2, Cause.KEY_RATE);
    }

    @Test
    void aReadyKeyWaitsForTheLimitsOfItsQueue() throws InterruptedException {
        DistributedQueue<String> queue = create("limits", Map.of("in.flight.max", "1"), "a", "b", "b", "b");
        Delivery<String> other = receive(queue);
        assertFirst("limits", 0, 2, Cause.IN_FLIGHT_MAX);

        queues.set("limits", Map.of("in.flight.max", "none", "order", "strict"));
        assertFirst("limits", 0, 2, Cause.STRICT_ORDER);

        other.ack();
        queues.set("limits", Map.of("order", "fair", "delivery.rate", "1/1h"));
        receive(queue).ack();
        assertFirst("limits", 0, 3, Cause.DELIVERY_RATE);

        queues.pause("limits");
        assertFirst("limits", 0, 3, Cause.PAUSE);
    }

    @Test
    void aSubscriptionHasKeysAndItsDeadLettersHaveNone() throws InterruptedException {
        var topic = node.topic("news", Codecs.string());
        DistributedQueue<String> queue = topic.subscribe("all", HeaderFilter.ALL);
        topic.publish("first", OfferOptions.NONE.withOrderingKey("a"));
        topic.publish("second", OfferOptions.NONE.withOrderingKey("a"));
        receive(queue).reject("invalid");

        assertThat(queues.keys("news.all", 20).largest()).containsExactly(new Backlog("a", 1, 0, 2, Cause.TURN, -1));
        assertThat(queues.keys("news.all.dlq", 20).largest()).isEmpty();
    }

    @Test
    void aKeyWhoseElementsAreBeingConsumedIsAlwaysListed() {
        DistributedQueue<String> queue = create("busy", Map.of("order", "fair"), "a", "a");
        CompletableFuture<Void> turnover = CompletableFuture.runAsync(() -> {
            for (int i = 0; i < 1_000; i++) {
                offer(queue, "a");
                assertThat(queue.poll()).isNotNull();
            }
        });
        do {
            assertThat(queues.keys("busy", 20).largest())
                    .extracting(Backlog::key)
                    .containsExactly("a");
        } while (!turnover.isDone());
        turnover.join();
    }

    @Test
    void refusesAnUnknownQueueAndTooManyKeys() {
        create("empty", Map.of());
        assertThat(queues.keys("empty", 100)).isEqualTo(new KeyBacklogs(0, 0, List.of()));
        assertThatThrownBy(() -> queues.keys("empty", 101)).hasMessage("max = 101 is not allowed: 1 to 100");
        assertThatThrownBy(() -> queues.keys("empty", 0)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> queues.keys("missing", 1)).isInstanceOf(NotFoundException.class);
    }

    private static void assertFirst(String queue, long inFlight, long sequence, Cause cause) {
        assertThat(queues.keys(queue, 1).largest())
                .extracting(Backlog::inFlight, Backlog::sequence, Backlog::heldBackBy, Backlog::remainingMillis)
                .containsExactly(tuple(inFlight, sequence, cause, -1L));
    }

    private static long assertFirstForAnHour(String queue, long sequence, Cause cause) {
        Backlog first = queues.keys(queue, 1).largest().get(0);
        assertThat(first).extracting(Backlog::sequence, Backlog::heldBackBy).containsExactly(sequence, cause);
        assertThat(first.remainingMillis()).isBetween(HOUR.toMillis() / 2, HOUR.toMillis() * 2);
        return first.sequence();
    }

    private static DistributedQueue<String> create(String name, Map<String, String> settings, String... keys) {
        queues.create(name, settings);
        DistributedQueue<String> queue = node.queue(name, Codecs.string());
        offer(queue, keys);
        return queue;
    }

    private static void offer(DistributedQueue<String> queue, String... keys) {
        for (String key : keys) {
            queue.offer("element", OfferOptions.NONE.withOrderingKey(key));
        }
    }

    private static Delivery<String> receive(DistributedQueue<String> queue) throws InterruptedException {
        return queue.receive(Timeouts.HANG, HOUR).orElseThrow();
    }
}
