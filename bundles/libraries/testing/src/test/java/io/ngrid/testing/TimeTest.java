package io.ngrid.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.ClusterSingleton;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedLock;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.HeldLock;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueListener;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.StaleDeliveryException;
import io.ngrid.api.TemporaryQueue;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(NGridExtension.class)
class TimeTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration MILLI = Duration.ofMillis(1);

    private TestNode grid;
    private DistributedQueue<String> queue;

    @BeforeEach
    void open(TestNode node) {
        grid = node;
        queue = grid.queue("orders", Codecs.string());
    }

    @Test
    void delayEndsOnlyWhenTimeAdvances() throws InterruptedException {
        queue.offerDelayed("a", HOUR);
        grid.advance(HOUR.minus(MILLI));
        assertThat(queue.poll(50, TimeUnit.MILLISECONDS)).isNull();
        grid.advance(MILLI);
        assertThat(queue).containsExactly("a");
    }

    @Test
    void allDeadlinesHaveTakenEffectOnReturn() {
        for (int i = 0; i < 3_500; i++) {
            var _ = queue.offerAsync("e" + i, OfferOptions.NONE.withDelay(HOUR));
        }
        grid.advance(HOUR);
        assertThat(queue.size()).isEqualTo(3_500);
    }

    @Test
    void leaseExpires() throws InterruptedException {
        queue.add("a");
        Delivery<String> delivery = queue.receive(Duration.ZERO, SECOND).orElseThrow();
        grid.advance(SECOND.minus(MILLI));
        assertThat(delivery.isHeld()).isTrue();
        grid.advance(MILLI);
        assertThat(delivery.isHeld()).isFalse();
        assertThatThrownBy(delivery::ack).isInstanceOf(StaleDeliveryException.class);
        assertThat(queue.receive(Duration.ZERO, SECOND).orElseThrow().attempt()).isEqualTo(2);
    }

    @Test
    void elementsAndEntriesExpire() {
        DistributedMap<String, String> map = grid.map("prices", Codecs.string(), Codecs.string());
        map.put("k", "v", HOUR);
        queue.offer("a", OfferOptions.NONE.withTimeToLive(HOUR));
        grid.advance(HOUR.minus(MILLI));
        assertThat(map).containsKey("k");
        assertThat(queue).hasSize(1);
        grid.advance(MILLI);
        assertThat(map.getLocal("k")).isNull();
        assertThat(queue).isEmpty();
    }

    @Test
    void pastDeadlineNeedsNoAdvance() {
        queue.add("a");
        grid.advance(HOUR);
        grid.node()
                .changeQueue(QueueSettings.of("orders", "string").with(DeliverySettings.UNSET.withElementTtl(SECOND)));
        await().until(queue::isEmpty);
    }

    @Test
    void deduplicationWindowEnds() {
        OfferOptions key = OfferOptions.NONE.withDeduplicationKey("k");
        queue.offer("first", key);
        grid.advance(Duration.ofMinutes(4));
        queue.offer("duplicate", key);
        grid.advance(Duration.ofMinutes(2));
        queue.offer("second", key);
        assertThat(queue).containsExactly("first", "second");
    }

    @Test
    void ownersKeepLocksAndTemporaryQueues() throws InterruptedException {
        try (HeldLock lock = grid.node().lock("job", SECOND).acquire();
                TemporaryQueue<String> replies = grid.node().temporaryQueue(Codecs.string())) {
            grid.advance(Duration.ofDays(2));
            assertThat(lock.isHeld()).isTrue();
            assertThat(grid.node()
                            .atomically(lock.holding(), replies.queue().offering("a"))
                            .isDone())
                    .isTrue();
        }
    }

    @Test
    void runningWorkerLosesNoLease() {
        List<Integer> attempts = new CopyOnWriteArrayList<>();
        DeliveryListener<String> listener = delivery -> attempts.add(delivery.attempt());
        try (QueueConsumer consumer = queue.consume(ConsumerSettings.DEFAULT.withPrefetch(10), listener)) {
            for (int i = 0; i < 200; i++) {
                queue.add("e" + i);
                grid.advance(HOUR);
            }
            await().until(() -> attempts.size() >= 200);
        }
        assertThat(attempts).hasSize(200).containsOnly(1);
    }

    @Test
    void runningWorkerGetsElementsBeforeTheyExpire() {
        DistributedQueue<String> brief = grid.queue(
                QueueSettings.of("brief", "string").with(DeliverySettings.UNSET.withElementTtl(Duration.ofMinutes(30))),
                Codecs.string());
        List<String> handled = new CopyOnWriteArrayList<>();
        Instant start = grid.clock().instant();
        QueueListener<String> listener = element -> handled.add(
                element + Duration.between(start, grid.clock().instant()).toMinutes());
        try (QueueConsumer first = queue.consume(ConsumerSettings.DEFAULT.withPrefetch(10), listener);
                QueueConsumer second = brief.consume(ConsumerSettings.DEFAULT, listener)) {
            queue.offer(
                    "a", OfferOptions.NONE.withDelay(Duration.ofMinutes(10)).withTimeToLive(Duration.ofMinutes(30)));
            brief.offer("b", OfferOptions.NONE.withDelay(Duration.ofMinutes(20)));

            grid.advance(HOUR);

            assertThat(handled).containsExactly("a10", "b20");
        }
    }

    @Test
    void clockFollowsWithinTheLimits() {
        Instant start = grid.clock().instant();
        grid.advance(Duration.ofDays(36_000));
        assertThatThrownBy(() -> grid.advance(Duration.ofDays(501))).hasMessageContaining("100 years");
        assertThatThrownBy(() -> grid.advance(MILLI.negated())).hasMessageContaining("only forward");
        assertThat(grid.clock().instant()).isEqualTo(start.plus(Duration.ofDays(36_000)));
    }

    @Test
    void restartKeepsDeadlines() throws InterruptedException {
        queue.add("leased");
        assertThat(queue.receive(Duration.ZERO, HOUR)).isPresent();
        queue.offerDelayed("delayed", SECOND);
        grid.advance(SECOND.minus(MILLI));
        grid.restart();
        assertThat(queue).isEmpty();
        grid.advance(MILLI);
        assertThat(queue).containsExactly("delayed");
        grid.advance(HOUR.minus(SECOND));
        assertThat(queue).containsExactly("leased", "delayed");
    }

    @Test
    void lockOfAStoppedNodeExpires() throws InterruptedException {
        DistributedLock lock = grid.node().lock("job", Duration.ofMinutes(1));
        HeldLock held = lock.acquire();
        grid.restart();
        assertThat(held.isHeld()).isFalse();
        assertThat(lock.tryAcquire()).isEmpty();
        grid.advance(Duration.ofMinutes(1));
        try (HeldLock next = lock.tryAcquire().orElseThrow()) {
            assertThat(next.token()).isGreaterThan(held.token());
        }
    }

    @Test
    void abandonedTemporaryQueueExpires() {
        TemporaryQueue<String> replies = grid.node().temporaryQueue(Codecs.string());
        String name = replies.queue().name();
        replies.abandon();
        grid.advance(HOUR);
        assertThat(grid.node().queueSettings(name)).isEmpty();
    }

    @Test
    void singletonKeepsItsLockUntilItsStopFails() {
        CompletableFuture<HeldLock> started = new CompletableFuture<>();
        DistributedLock lock = grid.node().lock("job", SECOND);
        ClusterSingleton singleton = new ClusterSingleton() {
            @Override
            public void start(HeldLock held) {
                started.complete(held);
            }

            @Override
            public void stop() {
                throw new IllegalStateException("planted");
            }
        };
        try (var registration = grid.node().singleton("job", SECOND, HOUR, singleton)) {
            assertThat(started.join().isHeld()).isTrue();
            grid.advance(HOUR);
            assertThat(lock.tryAcquire()).isEmpty();
        }
        await().until(() -> !started.join().isHeld());
        assertThat(lock.tryAcquire()).isEmpty();
        grid.advance(SECOND);
        lock.tryAcquire().orElseThrow().close();
    }

    @Test
    void deadlineWithinAnAdvanceTakesEffectAtItsOwnTime() throws InterruptedException {
        DistributedQueue<String> once = grid.queue(
                QueueSettings.of("once", "string").with(DeliverySettings.UNSET.withMaxDeliveries(1)), Codecs.string());
        once.add("a");
        assertThat(once.receive(Duration.ZERO, Duration.ofMinutes(1))).isPresent();
        grid.advance(HOUR);
        assertThat(once.deadLetters(0, 1).get(0).age()).hasMinutes(59);
    }

    @Test
    void waitingCallGetsAnElementThatExpiresLaterInTheAdvance() {
        var waiting = queue.receiveAsync(1, HOUR, HOUR);
        queue.offer("a", OfferOptions.NONE.withDelay(SECOND).withTimeToLive(Duration.ofMinutes(1)));
        grid.advance(Duration.ofMinutes(2));
        await().until(waiting::isDone);
        assertThat(waiting.join()).hasSize(1);
    }

    @Test
    void interruptEndsALongAdvance() throws InterruptedException {
        try (HeldLock lock = grid.node().lock("job").acquire()) {
            Thread.currentThread().interrupt();
            Throwable thrown = catchThrowable(() -> grid.advance(Duration.ofDays(30)));
            assertThat(Thread.interrupted()).isTrue();
            assertThat(thrown).isInstanceOf(AssertionError.class).hasMessageContaining("interrupted");
            assertThat(lock.isHeld()).isTrue();
        }
    }
}
