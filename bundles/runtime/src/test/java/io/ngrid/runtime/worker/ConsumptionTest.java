package io.ngrid.runtime.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.OperationTimeoutException;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueListener;
import io.ngrid.api.StaleDeliveryException;
import io.ngrid.runtime.Standing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ConsumptionTest {
    private static final Consumption.CloseTimeouts SHORT =
            new Consumption.CloseTimeouts(Duration.ofMillis(20), Duration.ofMinutes(2));

    private final FakeQueue orders = new FakeQueue();
    private final List<QueueConsumer> consumers = new ArrayList<>();

    private QueueConsumer consume(ConsumerSettings settings, QueueListener<String> listener) {
        return consume(settings, listener, Consumption.CloseTimeouts.of(settings));
    }

    private QueueConsumer consume(
            ConsumerSettings settings, QueueListener<String> listener, Consumption.CloseTimeouts timeouts) {
        QueueConsumer consumer = Consumption.start(orders.queue(), settings, listener, timeouts);
        consumers.add(consumer);
        return consumer;
    }

    @AfterEach
    void close() {
        consumers.forEach(QueueConsumer::close);
        assertThat(Thread.getAllStackTraces().keySet())
                .extracting(Thread::getName)
                .noneMatch(name -> name.startsWith("ngrid-consumer-orders-") && !name.endsWith("-lease"));
    }

    private void awaitLog(String... expected) {
        await().forever().untilAsserted(() -> assertThat(orders.log()).containsExactly(expected));
    }

    @Test
    void acknowledgesInOrderWhenListenerReturns() {
        List<String> received = Collections.synchronizedList(new ArrayList<>());
        consume(ConsumerSettings.DEFAULT, received::add);
        orders.offer("a", "b", "c");
        awaitLog("ack a", "ack b", "ack c");
        assertThat(received).containsExactly("a", "b", "c");
    }

    @Test
    void redeliversAfterAnyThrowable() {
        consume(ConsumerSettings.DEFAULT, element -> {
            throw new AssertionError("no " + element);
        });
        orders.offer("a");
        awaitLog("nack a AssertionError: no a");
        orders.expireDelays();
        awaitLog("nack a AssertionError: no a", "nack a AssertionError: no a");
    }

    @Test
    void processesElementsConcurrently() {
        CyclicBarrier three = new CyclicBarrier(3);
        consume(ConsumerSettings.DEFAULT.withConcurrency(3), element -> three.await());
        orders.offer("a", "b", "c", "d", "e", "f");
        await().forever().untilAsserted(() -> assertThat(orders.log()).hasSize(6));
    }

    @Test
    void buffersNoMoreThanPrefetch() {
        CountDownLatch proceed = new CountDownLatch(1);
        consume(ConsumerSettings.DEFAULT, element -> proceed.await());
        orders.offer("a", "b", "c", "d");
        await().forever().until(() -> orders.leased().equals(List.of("a")));
        assertThat(orders.ready()).containsExactly("b", "c", "d");

        consume(ConsumerSettings.DEFAULT.withPrefetch(2), element -> proceed.await());
        await().forever().until(() -> orders.leased().equals(List.of("a", "b", "c", "d")));
        proceed.countDown();
    }

    @Test
    void closeReleasesPrefetchedAndWaitsForRunningElements() throws Exception {
        CountDownLatch started = new CountDownLatch(1);
        CountDownLatch proceed = new CountDownLatch(1);
        QueueConsumer consumer = consume(ConsumerSettings.DEFAULT.withPrefetch(1), element -> {
            started.countDown();
            proceed.await();
        });
        orders.offer("a", "b");
        started.await();
        await().forever().until(() -> orders.leased().size() == 2);
        Thread closing = new Thread(consumer::close);
        closing.start();
        awaitLog("release b");
        assertThat(closing.isAlive()).isTrue();
        proceed.countDown();
        closing.join();
        assertThat(orders.log()).containsExactly("release b", "ack a");
        assertThat(orders.ready()).containsExactly("b");
    }

    @Test
    void closeInterruptsSlowListenerWithoutCountingAttempt() {
        List<Integer> attempts = Collections.synchronizedList(new ArrayList<>());
        CountDownLatch never = new CountDownLatch(1);
        CountDownLatch started = new CountDownLatch(1);
        DeliveryListener<String> listener = delivery -> {
            attempts.add(delivery.attempt());
            started.countDown();
            never.await();
        };
        QueueConsumer consumer = consume(ConsumerSettings.DEFAULT, listener, SHORT);
        orders.offer("a");
        await().forever().until(() -> started.getCount() == 0);
        consumer.close();
        assertThat(orders.log()).containsExactly("release a");
        consume(ConsumerSettings.DEFAULT, listener, SHORT);
        await().forever().until(() -> attempts.size() == 2);
        assertThat(attempts).containsExactly(1, 1);
    }

    @Test
    void listenerThatIgnoresInterruptKeepsElementUntilItReturns() {
        CountDownLatch started = new CountDownLatch(1);
        CountDownLatch proceed = new CountDownLatch(1);
        QueueConsumer consumer = consume(
                ConsumerSettings.DEFAULT,
                element -> {
                    started.countDown();
                    awaitUninterruptibly(proceed);
                },
                new Consumption.CloseTimeouts(Duration.ofMillis(20), Duration.ofMillis(20)));
        orders.offer("a");
        await().forever().until(() -> started.getCount() == 0);
        consumer.close();
        List<String> lentAfterClose = orders.leased();
        proceed.countDown();
        assertThat(lentAfterClose).containsExactly("a");
        await().forever()
                .until(() -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(thread -> thread.getName().equals("ngrid-consumer-orders-1")));
        assertThat(orders.log()).containsExactly("release a");
    }

    private static void awaitUninterruptibly(CountDownLatch latch) {
        while (true) {
            try {
                latch.await();
                return;
            } catch (InterruptedException e) {
                // deliberately ignored
            }
        }
    }

    @Test
    void listenerMayCloseItsOwnConsumer() {
        AtomicReference<QueueConsumer> self = new AtomicReference<>();
        CountDownLatch published = new CountDownLatch(1);
        self.set(consume(ConsumerSettings.DEFAULT, element -> {
            published.await();
            self.get().close();
        }));
        published.countDown();
        orders.offer("a", "b");
        awaitLog("ack a");
        self.get().close();
        assertThat(orders.ready()).containsExactly("b");
    }

    @Test
    void retriesAcknowledgementDuringOutage() {
        consume(ConsumerSettings.DEFAULT, element -> {
            orders.failNext(new NoQuorumException("not executed: no leader"));
            orders.failNext(new OperationTimeoutException("outcome unknown: no answer"));
        });
        orders.offer("a");
        awaitLog("ack a");
    }

    @Test
    void retriesAfterReceiveFailures() {
        orders.failNext(new NoQuorumException("not executed: no leader"));
        orders.failNext(new UnsupportedOperationException("receive"));
        consume(ConsumerSettings.DEFAULT, element -> {});
        orders.offer("a");
        awaitLog("ack a");
    }

    @Test
    void expiredDeliveryIsRedelivered() {
        List<String> received = Collections.synchronizedList(new ArrayList<>());
        consume(ConsumerSettings.DEFAULT, element -> {
            if (received.isEmpty()) {
                orders.expireLeases();
            }
            received.add(element);
        });
        orders.offer("a");
        awaitLog("ack a");
        assertThat(received).containsExactly("a", "a");
    }

    @Test
    void keepsSettlementMadeByListener() {
        consume(ConsumerSettings.DEFAULT, (DeliveryListener<String>) delivery -> {
            delivery.reject("unreadable");
            throw new IllegalStateException("after all");
        });
        consume(ConsumerSettings.DEFAULT, (DeliveryListener<String>) delivery -> delivery.reject("unreadable"));
        orders.offer("a", "b");
        await().forever()
                .untilAsserted(() -> assertThat(orders.log())
                        .containsExactlyInAnyOrder("reject a unreadable", "reject b unreadable"));
        assertThat(orders.leased()).isEmpty();
    }

    @Test
    void redeliversWithoutCountingAttemptAfterAtomicConflict() {
        List<Integer> attempts = Collections.synchronizedList(new ArrayList<>());
        orders.allowAtomicOperations(false);
        consume(ConsumerSettings.DEFAULT, (DeliveryListener<String>) delivery -> {
            attempts.add(delivery.attempt());
            delivery.ackWith();
        });
        orders.offer("a");
        awaitLog("release a");
        orders.allowAtomicOperations(true);
        orders.expireDelays();
        awaitLog("release a", "ack a");
        assertThat(attempts).containsExactly(1, 1);
    }

    /** The backoff keeps the receiver thread in a timed wait outside the queue. Its length is not asserted. */
    @Test
    void backsOffWhileElementsCannotStart() {
        List<Integer> attempts = Collections.synchronizedList(new ArrayList<>());
        orders.setStanding(Standing.LEASE_ENDED);
        orders.offer("a");
        consume(ConsumerSettings.DEFAULT, (DeliveryListener<String>) delivery -> attempts.add(delivery.attempt()));
        await().forever().until(() -> orders.log().size() >= 2 && isReceiverBackingOff());
        assertThat(attempts).isEmpty();

        orders.setStanding(Standing.HELD);
        await().forever().until(() -> orders.log().contains("ack a"));
        assertThat(attempts).containsExactly(1);
    }

    private static boolean isReceiverBackingOff() {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(thread -> thread.getKey().getName().equals("ngrid-consumer-orders-receive"))
                .map(thread -> Arrays.stream(thread.getValue())
                        .map(StackTraceElement::getMethodName)
                        .toList())
                .anyMatch(methods -> methods.contains("parkNanos") && !methods.contains("receive"));
    }

    @Test
    void listenerSeesStaleDeliveryException() {
        List<Throwable> errors = Collections.synchronizedList(new ArrayList<>());
        consume(ConsumerSettings.DEFAULT, (DeliveryListener<String>) delivery -> {
            if (delivery.attempt() == 1) {
                orders.expireLeases();
            }
            try {
                delivery.ack();
            } catch (StaleDeliveryException e) {
                errors.add(e);
                throw e;
            }
        });
        orders.offer("a");
        awaitLog("ack a");
        assertThat(errors).hasSize(1);
    }
}
