package io.ngrid.runtime.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueListener;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WorkersTest {
    private static final Duration LONG = Duration.ofMinutes(2);
    private static final Duration SHORT = Duration.ofMillis(20);

    /** Longer than the test timeout, so waiting for it fails the test. */
    private static final Duration NEVER = Duration.ofHours(1);

    private final Workers<String> workers = new Workers<>();
    private final FakeQueue orders = new FakeQueue();
    private final CountDownLatch started = new CountDownLatch(1);
    private final CompletableFuture<Boolean> gate = new CompletableFuture<>();

    @AfterEach
    void close() {
        gate.complete(true);
        workers.closeAll();
        await().atMost(LONG)
                .until(() -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(thread -> thread.getName().startsWith("ngrid-consumer-orders-")));
    }

    private QueueConsumer consume(FakeQueue queue, int prefetch, Duration grace, QueueListener<String> listener) {
        QueueConsumer consumer = Consumption.start(
                queue.queue(),
                ConsumerSettings.DEFAULT.withPrefetch(prefetch),
                listener,
                new Consumption.CloseTimeouts(grace, NEVER));
        workers.add(consumer, "owner");
        return consumer;
    }

    private void block(String element) throws Exception {
        started.countDown();
        gate.get();
    }

    private static void awaitLog(FakeQueue queue, String... expected) {
        await().atMost(LONG).untilAsserted(() -> assertThat(queue.log()).containsExactly(expected));
    }

    @Test
    void drainReleasesPrefetchedElementsAndWaitsForRunningOnes() throws Exception {
        orders.offer("a", "b");
        consume(orders, 1, NEVER, this::block);
        started.await();
        await().atMost(LONG).until(() -> orders.leased().size() == 2);

        Thread draining = new Thread(workers::drain);
        draining.start();
        awaitLog(orders, "release b");
        assertThat(draining.isAlive()).isTrue();
        gate.complete(true);
        draining.join();
        assertThat(orders.log()).containsExactly("release b", "ack a");
        assertThat(orders.ready()).containsExactly("b");

        workers.resume();
        awaitLog(orders, "release b", "ack a", "ack b");
    }

    @Test
    void listenerThatExceedsDrainGracePeriodKeepsItsElement() throws Exception {
        orders.offer("a");
        consume(orders, 0, SHORT, this::block);
        started.await();
        workers.drain();
        assertThat(orders.leased()).containsExactly("a");

        workers.resume();
        gate.complete(true);
        awaitLog(orders, "ack a");
    }

    @Test
    void closeInterruptsAllListenersBeforeItWaitsForAny() throws Exception {
        List<FakeQueue> queues = List.of(orders, new FakeQueue());
        CountDownLatch running = new CountDownLatch(queues.size());
        CyclicBarrier interrupted = new CyclicBarrier(queues.size());
        for (FakeQueue queue : queues) {
            queue.offer("a");
            consume(queue, 0, SHORT, element -> {
                running.countDown();
                try {
                    gate.get();
                } catch (InterruptedException e) {
                    interrupted.await();
                }
            });
        }
        running.await();
        workers.closeAll();
        assertThat(queues).allSatisfy(queue -> assertThat(queue.log()).containsExactly("release a"));
    }

    @Test
    void eachConsumerGetsItsOwnGracePeriod() throws Exception {
        FakeQueue impatient = new FakeQueue();
        CountDownLatch running = new CountDownLatch(2);
        for (FakeQueue queue : List.of(orders, impatient)) {
            queue.offer("a");
            Duration grace = queue == orders ? ConsumerSettings.MAX_SHUTDOWN_GRACE : Duration.ZERO;
            workers.add(
                    QueueConsumer.start(queue.queue(), ConsumerSettings.DEFAULT.withShutdownGrace(grace), element -> {
                        running.countDown();
                        gate.get();
                    }),
                    "owner");
        }
        running.await();

        Thread closing = new Thread(workers::closeAll);
        closing.start();
        awaitLog(impatient, "release a");
        assertThat(closing.isAlive()).isTrue();
        gate.complete(true);
        closing.join();

        assertThat(orders.log()).containsExactly("ack a");
    }

    @Test
    void listenerMayDrainAndCloseAllWorkers() {
        consume(orders, 0, NEVER, element -> {
            workers.drain();
            workers.closeAll();
        });
        orders.offer("a");
        awaitLog(orders, "ack a");
    }

    @Test
    void listenerMayCloseAnotherConsumerWhileBothAreClosing() throws Exception {
        QueueConsumer other = consume(new FakeQueue(), 0, NEVER, element -> {});
        orders.offer("a", "b");
        consume(orders, 1, NEVER, element -> {
            block(element);
            other.close();
        });
        started.await();
        await().atMost(LONG).until(() -> orders.leased().size() == 2);

        Thread closing = new Thread(workers::closeAll);
        closing.start();
        awaitLog(orders, "release b");
        gate.complete(true);
        closing.join();
        assertThat(orders.log()).containsExactly("release b", "ack a");
    }

    @Test
    void closesConsumerAddedAfterCloseAll() {
        workers.closeAll();
        workers.add(() -> gate.complete(true), "owner");
        assertThat(gate).isDone();
    }

    @Test
    void stopsTrackingClosedConsumer() {
        QueueConsumer consumer = consume(orders, 0, NEVER, element -> {});
        assertThat(workers.hasAny("owner")).isTrue();
        consumer.close();
        await().atMost(LONG).until(() -> !workers.hasAny("owner"));
    }
}
