package io.ngrid.api.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.OperationTimeoutException;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueListener;
import io.ngrid.api.StaleDeliveryException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ConsumptionTest {
    private static final Consumption.Patience SHORT =
            new Consumption.Patience(Duration.ofMillis(20), Duration.ofMinutes(2));

    private final FakeQueue orders = new FakeQueue();
    private final List<QueueConsumer> consumers = new ArrayList<>();

    private QueueConsumer consume(ConsumerSettings settings, QueueListener<String> listener) {
        return consume(settings, listener, Consumption.Patience.USUAL);
    }

    private QueueConsumer consume(
            ConsumerSettings settings, QueueListener<String> listener, Consumption.Patience patience) {
        QueueConsumer consumer = Consumption.start(orders.queue(), settings, listener, patience);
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
    void what_the_listener_returns_from_is_acknowledged_in_order() {
        List<String> seen = Collections.synchronizedList(new ArrayList<>());
        consume(ConsumerSettings.DEFAULT, seen::add);
        orders.offer("a", "b", "c");
        awaitLog("ack a", "ack b", "ack c");
        assertThat(seen).containsExactly("a", "b", "c");
    }

    @Test
    void what_it_throws_at_comes_again_later_whatever_it_throws() {
        consume(ConsumerSettings.DEFAULT, element -> {
            throw new AssertionError("no " + element);
        });
        orders.offer("a");
        awaitLog("nack a java.lang.AssertionError: no a");
        orders.endPauses();
        awaitLog("nack a java.lang.AssertionError: no a", "nack a java.lang.AssertionError: no a");
    }

    @Test
    void it_works_on_as_many_at_once_as_it_may() {
        CyclicBarrier three = new CyclicBarrier(3);
        consume(ConsumerSettings.DEFAULT.withConcurrency(3), element -> three.await());
        orders.offer("a", "b", "c", "d", "e", "f");
        await().forever().untilAsserted(() -> assertThat(orders.log()).hasSize(6));
    }

    @Test
    void nothing_waits_here_but_what_is_prefetched() {
        CountDownLatch go = new CountDownLatch(1);
        consume(ConsumerSettings.DEFAULT, element -> go.await());
        orders.offer("a", "b", "c", "d");
        await().forever().until(() -> orders.lent().equals(List.of("a")));
        assertThat(orders.ready()).containsExactly("b", "c", "d");

        consume(ConsumerSettings.DEFAULT.withPrefetch(2), element -> go.await());
        await().forever().until(() -> orders.lent().equals(List.of("a", "b", "c", "d")));
        go.countDown();
    }

    @Test
    void closing_gives_back_what_has_not_begun_and_waits_for_what_has() throws Exception {
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch go = new CountDownLatch(1);
        QueueConsumer consumer = consume(ConsumerSettings.DEFAULT.withPrefetch(1), element -> {
            begun.countDown();
            go.await();
        });
        orders.offer("a", "b");
        begun.await();
        await().forever().until(() -> orders.lent().size() == 2);
        Thread closing = new Thread(consumer::close);
        closing.start();
        awaitLog("release b");
        assertThat(closing.isAlive()).isTrue();
        go.countDown();
        closing.join();
        assertThat(orders.log()).containsExactly("release b", "ack a");
        assertThat(orders.ready()).containsExactly("b");
    }

    @Test
    void a_listener_that_does_not_end_in_time_is_interrupted_and_its_element_given_back_uncounted() {
        List<Integer> attempts = Collections.synchronizedList(new ArrayList<>());
        CountDownLatch never = new CountDownLatch(1);
        CountDownLatch begun = new CountDownLatch(1);
        DeliveryListener<String> listener = delivery -> {
            attempts.add(delivery.attempt());
            begun.countDown();
            never.await();
        };
        QueueConsumer consumer = consume(ConsumerSettings.DEFAULT, listener, SHORT);
        orders.offer("a");
        await().forever().until(() -> begun.getCount() == 0);
        consumer.close();
        assertThat(orders.log()).containsExactly("release a");
        consume(ConsumerSettings.DEFAULT, listener, SHORT);
        await().forever().until(() -> attempts.size() == 2);
        assertThat(attempts).containsExactly(1, 1);
    }

    @Test
    void a_listener_that_ignores_the_interrupt_keeps_its_element_until_it_returns() {
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch go = new CountDownLatch(1);
        QueueConsumer consumer = consume(
                ConsumerSettings.DEFAULT,
                element -> {
                    begun.countDown();
                    awaitWithoutInterruption(go);
                },
                new Consumption.Patience(Duration.ofMillis(20), Duration.ofMillis(20)));
        orders.offer("a");
        await().forever().until(() -> begun.getCount() == 0);
        consumer.close();
        List<String> lentAfterClose = orders.lent();
        go.countDown();
        assertThat(lentAfterClose).containsExactly("a");
        await().forever()
                .until(() -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(thread -> thread.getName().equals("ngrid-consumer-orders-1")));
        assertThat(orders.log()).containsExactly("release a");
    }

    private static void awaitWithoutInterruption(CountDownLatch latch) {
        while (true) {
            try {
                latch.await();
                return;
            } catch (InterruptedException e) {
                // that is the point
            }
        }
    }

    @Test
    void a_listener_may_close_its_own_consumer() {
        AtomicReference<QueueConsumer> own = new AtomicReference<>();
        CountDownLatch known = new CountDownLatch(1);
        own.set(consume(ConsumerSettings.DEFAULT, element -> {
            known.await();
            own.get().close();
        }));
        known.countDown();
        orders.offer("a", "b");
        awaitLog("ack a");
        own.get().close();
        assertThat(orders.ready()).containsExactly("b");
    }

    @Test
    void work_that_was_done_while_the_cluster_did_not_answer_counts() {
        consume(ConsumerSettings.DEFAULT, element -> {
            orders.failNext(new NoQuorumException("not executed: no leader"));
            orders.failNext(new OperationTimeoutException("outcome unknown: no answer"));
        });
        orders.offer("a");
        awaitLog("ack a");
    }

    @Test
    void it_goes_on_after_trouble_with_receiving() {
        orders.failNext(new NoQuorumException("not executed: no leader"));
        orders.failNext(new UnsupportedOperationException("receive"));
        consume(ConsumerSettings.DEFAULT, element -> {});
        orders.offer("a");
        awaitLog("ack a");
    }

    @Test
    void a_delivery_whose_lease_ended_is_left_to_others() {
        List<String> seen = Collections.synchronizedList(new ArrayList<>());
        consume(ConsumerSettings.DEFAULT, element -> {
            if (seen.isEmpty()) {
                orders.endLeases();
            }
            seen.add(element);
        });
        orders.offer("a");
        awaitLog("ack a");
        assertThat(seen).containsExactly("a", "a");
    }

    @Test
    void what_the_listener_has_settled_itself_stays_so() {
        consume(ConsumerSettings.DEFAULT, (DeliveryListener<String>) delivery -> {
            delivery.reject("unreadable");
            throw new IllegalStateException("after all");
        });
        consume(ConsumerSettings.DEFAULT, (DeliveryListener<String>) delivery -> delivery.reject("unreadable"));
        orders.offer("a", "b");
        await().forever()
                .untilAsserted(() -> assertThat(orders.log())
                        .containsExactlyInAnyOrder("reject a unreadable", "reject b unreadable"));
        assertThat(orders.lent()).isEmpty();
    }

    @Test
    void an_element_whose_step_did_not_happen_comes_again_uncounted() {
        List<Integer> attempts = Collections.synchronizedList(new ArrayList<>());
        orders.letSteps(false);
        consume(ConsumerSettings.DEFAULT, (DeliveryListener<String>) delivery -> {
            attempts.add(delivery.attempt());
            delivery.ackWith();
        });
        orders.offer("a");
        awaitLog("release a");
        orders.letSteps(true);
        orders.endPauses();
        awaitLog("release a", "ack a");
        assertThat(attempts).containsExactly(1, 1);
    }

    @Test
    void a_stale_delivery_tells_its_listener() {
        List<Throwable> told = Collections.synchronizedList(new ArrayList<>());
        consume(ConsumerSettings.DEFAULT, (DeliveryListener<String>) delivery -> {
            if (delivery.attempt() == 1) {
                orders.endLeases();
            }
            try {
                delivery.ack();
            } catch (StaleDeliveryException e) {
                told.add(e);
                throw e;
            }
        });
        orders.offer("a");
        awaitLog("ack a");
        assertThat(told).hasSize(1);
    }
}
