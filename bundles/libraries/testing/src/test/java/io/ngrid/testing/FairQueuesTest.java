package io.ngrid.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.BatchListener;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OverloadedException;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueElement;
import io.ngrid.api.QueueScan;
import io.ngrid.api.QueueSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The promises of docs/java/fair-queues.md, with manual time. The first character of an element is its key. */
@ExtendWith(NGridExtension.class)
@Timeout(120)
class FairQueuesTest {
    private static final DeliverySettings FAIR = DeliverySettings.UNSET.withOption("order", "fair");
    private static final DeliverySettings TWO_SLOTS = FAIR.withOption("key.in.flight.max", "2");
    private static final DeliverySettings RATED = FAIR.withOption("key.rate", "1/1m");
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration INTERVAL = Duration.ofSeconds(61);

    private final List<String> seen = new CopyOnWriteArrayList<>();
    private TestNode grid;

    @BeforeEach
    void open(TestNode node) {
        grid = node;
    }

    @Test
    void aQuietTenantIsServedSecondUnderARate() {
        DistributedQueue<String> queue = queue(FAIR.withOption("delivery.rate", "1/1s"), "a1 a2 a3 a4 b1");
        grid.runUntilEmpty(queue, ConsumerSettings.DEFAULT.withConcurrency(4), seen::add);
        assertThat(seen).containsExactly("a1", "b1", "a2", "a3", "a4");
    }

    @Test
    void peeksPollsAndDrainsFollowTheTurns() {
        DistributedQueue<String> queue = queue(FAIR, "a1 a2 a3 b1 b2 c1");
        assertThat(queue.poll()).isEqualTo("a1");
        assertThat(queue.peek()).isEqualTo("b1");
        assertThat(queue.pollBatch(3)).containsExactly("b1", "c1", "a2");
        List<String> rest = new ArrayList<>();
        queue.drainTo(rest);
        assertThat(rest).containsExactly("b2", "a3");
    }

    @Test
    void aBrowseListsEachReadyElementOnce() {
        DistributedQueue<String> queue = queue(FAIR, "a1 a2");
        queue.addAll(List.of("first", "second"));
        offer(queue, "b1");
        assertThat(queue.browse(0, 20)).containsExactly("a1", "first", "second", "b1");
    }

    @Test
    void eachKeyHasItsOwnRateAcrossARestart() {
        DistributedQueue<String> queue = queue(RATED, "a1 a2 a3 b1 b2");
        grid.runUntilIdle(queue, seen::add);
        grid.restart();
        queue = grid.queue("calls", Codecs.string());
        grid.runUntilIdle(queue, seen::add);
        assertThat(seen).containsExactly("a1", "b1");
        assertThat(grid.runUntilEmpty(queue, seen::add)).isBetween(Duration.ofSeconds(110), Duration.ofSeconds(122));
        assertThat(seen).containsExactly("a1", "b1", "a2", "b2", "a3");
    }

    @Test
    void aBlockedTakeAndAScanAreWokenByTheKeysNextGrant() throws Exception {
        DistributedQueue<String> queue = queue(RATED, "a1 a2 a3");
        assertThat(queue.poll()).isEqualTo("a1");
        FutureTask<String> take = new FutureTask<>(queue::take);
        new Thread(take).start();
        grid.advance(INTERVAL);
        assertThat(take.get()).isEqualTo("a2");

        offer(queue, "b1");
        QueueScan<String> scan = queue.admin().scan();
        List<QueueElement<String>> found = scan.nextAsync(1, Duration.ZERO).get();
        assertThat(found).as("a key that waits hides no other").hasSize(1);
        assertThat(found.get(0).orderingKey()).contains("b");
        scan.skip(found.get(0).sequence());
        assertThat(scan.nextAsync(1, Duration.ZERO).get()).isEmpty();
        var waiting = scan.nextAsync(1, HOUR);
        grid.advance(INTERVAL);
        assertThat(waiting.get().get(0).orderingKey()).contains("a");
    }

    @Test
    void aReleaseHoldsTheKeyAcrossARestartUntilItsDelayEnds() {
        DistributedQueue<String> queue = queue(TWO_SLOTS, "a1 a2 a3 b1 b2");
        DeliveryListener<String> worker = delivery -> {
            seen.add(delivery.element() + "#" + delivery.attempt());
            if (seen.size() == 1) {
                delivery.release(HOUR);
            }
        };
        grid.runUntilIdle(queue, worker);
        grid.restart();
        queue = grid.queue("calls", Codecs.string());
        grid.advance(Duration.ofMinutes(59));
        grid.runUntilIdle(queue, worker);
        assertThat(seen).containsExactly("a1#1", "b1#1", "b2#1");
        grid.runUntilEmpty(queue, worker);
        assertThat(seen).endsWith("a1#1", "a2#1", "a3#1");
    }

    @Test
    void aWorkersOwnBackoffHoldsNoOtherElement() {
        grid.runUntilIdle(queue(TWO_SLOTS, "a1 a2 a3"), element -> {
            seen.add(element);
            if (element.equals("a1")) {
                throw new OverloadedException("refused");
            } else if (element.equals("a2")) {
                throw new IOException("failed");
            }
        });
        assertThat(seen).containsExactly("a1", "a2", "a3");
    }

    @ParameterizedTest
    @CsvSource({"1, b1", "2, a2"})
    void aBusyWorkerPrefetchesNothing(String slots, String next) throws InterruptedException {
        DistributedQueue<String> queue = queue(FAIR.withOption("key.in.flight.max", slots), "a1 " + next);
        CountDownLatch finish = new CountDownLatch(1);
        try (QueueConsumer worker = queue.consume(ConsumerSettings.DEFAULT.withPrefetch(10), element -> {
            seen.add(element);
            finish.await();
        })) {
            await().until(() -> !seen.isEmpty());
            try {
                assertThat(queue.receive(Duration.ofSeconds(30), HOUR).map(Delivery::element))
                        .contains(next);
            } finally {
                finish.countDown();
            }
        }
    }

    @Test
    void aBatchCanHaveAsManyElementsOfAKeyAsItHasSlots() {
        DistributedQueue<String> queue = queue(TWO_SLOTS, "a1");
        List<List<String>> batches = new CopyOnWriteArrayList<>();
        BatchListener<String> listener =
                batch -> batches.add(batch.stream().map(Delivery::element).toList());
        try (QueueConsumer worker =
                queue.consume(ConsumerSettings.DEFAULT.withBatch(2, Duration.ofSeconds(30)), listener)) {
            await().until(() ->
                    !queue.admin().list(ElementState.IN_FLIGHT, 0, 1).elements().isEmpty());
            offer(queue, "a2");
            await().until(() -> !batches.isEmpty());
        }
        assertThat(batches).containsExactly(List.of("a1", "a2"));
    }

    @Test
    void theOrderCanBeChangedAndChangedBack() {
        DistributedQueue<String> queue = queue(DeliverySettings.UNSET.withStrict(true), "a1 a2 a3 a4 b1 b2");
        change(settings -> settings.withOption("order", "fair").withOption("key.rate", "1/1m"));
        assertThat(queue.pollBatch(9)).containsExactly("a1", "b1");
        assertThatThrownBy(() -> change(settings -> settings.withStrict(false)))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("key.rate = none");
        change(settings -> settings.withStrict(false).withOption("key.rate", null));
        grid.runUntilIdle(queue, seen::add);
        assertThat(seen).containsExactly("a2", "a3", "a4", "b2");
    }

    @Test
    void aFileNeedsTheFairOrderForALimitPerKey(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("io.ngrid.queue-calls.cfg");
        Files.writeString(file, "name = calls\norder = normal\nkey.rate = 1/1m\n");
        assertThatThrownBy(() -> grid.queue(file, Codecs.string()))
                .hasMessageContaining("only together with order = fair");
        Files.writeString(file, "name = calls\norder = fair\nkey.in.flight.max = none\n");
        assertThatThrownBy(() -> grid.queue(file, Codecs.string()))
                .hasMessageContainingAll("key.in.flight.max", "from 1");
        Files.writeString(file, "name = calls\norder = Fair\nkey.rate = 1/1m\n");
        DistributedQueue<String> queue = grid.queue(file, Codecs.string());
        offer(queue, "a1 a2 b1");
        assertThat(queue.pollBatch(9)).containsExactly("a1", "b1");
    }

    private DistributedQueue<String> queue(DeliverySettings settings, String elements) {
        DistributedQueue<String> queue =
                grid.queue(QueueSettings.of("calls", "string").with(settings), Codecs.string());
        offer(queue, elements);
        return queue;
    }

    private static void offer(DistributedQueue<String> queue, String elements) {
        queue.offerAll(
                List.of(elements.split(" ")), element -> OfferOptions.NONE.withOrderingKey(element.substring(0, 1)));
    }

    private void change(UnaryOperator<DeliverySettings> change) {
        QueueSettings settings = grid.node().queueSettings("calls").orElseThrow();
        grid.node().changeQueue(settings.with(change.apply(settings.deliveries())));
    }
}
