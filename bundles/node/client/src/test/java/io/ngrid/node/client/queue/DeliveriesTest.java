package io.ngrid.node.client.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.DeadLetter;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OperationId;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.StaleDeliveryException;
import io.ngrid.node.client.Application;
import io.ngrid.node.client.OneNodeGrid;
import io.ngrid.testkit.Timeouts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DeliveriesTest {
    private static final Duration NONE = Duration.ZERO;
    private static final Duration LONG = Timeouts.HANG;
    private static final Duration LEASE = Duration.ofSeconds(30);

    private final OneNodeGrid grid = new OneNodeGrid();
    private final ClusterQueue<String> queue = grid.queue("q");

    @AfterEach
    void close() {
        grid.close();
    }

    private Delivery<String> receive() throws InterruptedException {
        return queue.receive(NONE, LEASE).orElseThrow();
    }

    @Test
    void elementIsLeasedUntilAcknowledged() throws Exception {
        queue.offerAll(List.of("a", "b"));
        Delivery<String> first = receive();
        assertThat(first.element()).isEqualTo("a");
        assertThat(first.attempt()).isEqualTo(1);
        assertThat(queue).containsExactly("b");
        first.ack();
        assertThat(queue.poll()).isEqualTo("b");
        assertThat(queue.receive(NONE, LEASE)).isEmpty();
        assertThatThrownBy(first::ack)
                .isInstanceOf(StaleDeliveryException.class)
                .hasMessageContaining("element 1 of queue q");
    }

    @Test
    void elementReturnsToItsPositionWhenLeaseExpires() throws Exception {
        queue.offerAll(List.of("a", "b"));
        Delivery<String> late = receive();
        grid.advanceLogTime(LEASE.minusSeconds(1));
        assertThat(queue).containsExactly("b");
        late.extend(LEASE);
        grid.advanceLogTime(LEASE.minusSeconds(1));
        assertThat(queue).containsExactly("b");
        grid.advanceLogTime(Duration.ofSeconds(2));
        assertThat(queue).containsExactly("a", "b");
        late.nack();
        late.release();
        assertThatThrownBy(() -> late.extend(LEASE)).isInstanceOf(StaleDeliveryException.class);
        assertThatThrownBy(() -> late.reject("no")).isInstanceOf(StaleDeliveryException.class);
        assertThatThrownBy(() -> late.ackAsync().get())
                .isInstanceOf(ExecutionException.class)
                .hasCauseInstanceOf(StaleDeliveryException.class);
        assertThat(receive().attempt()).isEqualTo(2);
    }

    @Test
    void nackCountsAnAttemptAndReleaseDoesNot() throws Exception {
        queue.offer("a");
        receive().nack();
        Delivery<String> second = receive();
        assertThat(second.attempt()).isEqualTo(2);
        second.release();
        Delivery<String> again = receive();
        assertThat(again.attempt()).isEqualTo(2);
        again.nack(Duration.ofMinutes(1));
        assertThat(queue.receive(NONE, LEASE)).isEmpty();
        grid.advanceLogTime(Duration.ofSeconds(61));
        assertThat(receive().attempt()).isEqualTo(3);
    }

    @Test
    void leasedAndDelayedElementsCountAgainstCapacity() throws Exception {
        ClusterQueue<String> bounded = grid.queue("bounded", 4);
        bounded.offerAll(List.of("a", "b", "c"));
        assertThat(bounded.remainingCapacity()).isEqualTo(1);
        Delivery<String> first = bounded.receive(NONE, LEASE).orElseThrow();
        bounded.receive(NONE, LEASE).orElseThrow().nack(Duration.ofMinutes(1));
        assertThat(bounded.remainingCapacity()).isEqualTo(1);
        bounded.offerDelayed("d", Duration.ofMinutes(1));
        assertThat(bounded.remainingCapacity()).isZero();
        assertThat(bounded.offer("e")).isFalse();
        first.ack();
        assertThat(bounded.remainingCapacity()).isEqualTo(1);
        assertThat(bounded.offer("e")).isTrue();
    }

    @Test
    void receiveWaitsForElement() throws Exception {
        FutureTask<Optional<Delivery<String>>> receive = new FutureTask<>(() -> queue.receive(LONG, LEASE));
        new Thread(receive).start();
        Awaitility.await().until(() -> grid.waiters("q") == 1);
        queue.offer("a");
        assertThat(receive.get().orElseThrow().element()).isEqualTo("a");
    }

    @Test
    void waitingReceiveGetsNackedElement() throws Exception {
        queue.offer("a");
        Delivery<String> first = receive();
        FutureTask<Optional<Delivery<String>>> receive = new FutureTask<>(() -> queue.receive(LONG, LEASE));
        new Thread(receive).start();
        Awaitility.await().until(() -> grid.waiters("q") == 1);
        first.nack();
        assertThat(receive.get().orElseThrow().attempt()).isEqualTo(2);
    }

    @Test
    void interruptedReceiveLeasesNothing() throws Exception {
        FutureTask<Optional<Delivery<String>>> receive = new FutureTask<>(() -> queue.receive(LONG, LEASE));
        Thread thread = new Thread(receive);
        thread.start();
        Awaitility.await().until(() -> grid.waiters("q") == 1);
        thread.interrupt();
        assertThatThrownBy(receive::get).hasCauseInstanceOf(InterruptedException.class);
        queue.offer("a");
        assertThat(queue.size()).isEqualTo(1);
    }

    @Test
    void rejectsArgumentsOutOfRange() {
        for (Duration lease :
                List.of(Duration.ZERO, Duration.ofHours(1).plusNanos(1), Duration.ofSeconds(Long.MAX_VALUE))) {
            assertThatThrownBy(() -> queue.receive(NONE, lease))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("at most 1 hour");
        }
        for (int max : new int[] {0, 1_001}) {
            assertThatThrownBy(() -> queue.receive(max, NONE, LEASE)).hasMessageContaining("1 to 1000");
        }
        for (Duration delay : List.of(Duration.ofNanos(-1), Duration.ofDays(366).plusNanos(1))) {
            assertThatThrownBy(() -> queue.offerDelayed("a", delay)).hasMessageContaining("0 to 366 days");
        }
    }

    @Test
    void deadLetterRecordsReasonAndCanBeRedriven() throws Exception {
        ClusterQueue<String> limited = new ClusterQueue<>(
                OneNodeGrid.settings("twice", 10).with(DeliverySettings.UNSET.withMaxDeliveries(2)),
                Codecs.string(),
                grid.client,
                grid.timeoutNanos,
                (worker, listener) -> {},
                Application.UNTRACKED);
        limited.offerAll(List.of("a", "b"));
        limited.receive(NONE, LEASE).orElseThrow().nack(NONE, "first");
        limited.receive(NONE, LEASE).orElseThrow().nack(NONE, "x".repeat(300));
        limited.receive(NONE, LEASE).orElseThrow().reject("unreadable");
        assertThat(limited.deadLetters(0, 10))
                .extracting(DeadLetter::sequence, DeadLetter::attempts, DeadLetter::reason, DeadLetter::node)
                .containsExactly(
                        org.assertj.core.groups.Tuple.tuple(1L, 2, "x".repeat(200), "n1"),
                        org.assertj.core.groups.Tuple.tuple(2L, 1, "unreadable", "n1"));
        assertThat(grid.queue("twice.dlq")).containsExactly("a", "b");
        assertThat(limited.redrive(1)).isEqualTo(1);
        assertThat(limited.redrive(Long.MAX_VALUE)).isEqualTo(1);
        assertThat(limited.receive(NONE, LEASE).orElseThrow().attempt()).isEqualTo(1);
    }

    @Test
    void namesDeadLetterQueueOnlyForLastAttempt() {
        QueueSettings settings = OneNodeGrid.settings("twice", 10).with(DeliverySettings.UNSET.withMaxDeliveries(2));
        new ClusterQueue<>(
                        settings,
                        Codecs.string(),
                        grid.client,
                        grid.timeoutNanos,
                        (worker, listener) -> {},
                        Application.UNTRACKED)
                .offer("a");
        assertThat(grid.client.deadLettersAfter("twice", 1)).isNull();
        assertThat(grid.client.deadLettersAfter("twice", 2)).isEqualTo("twice.dlq");
        assertThat(grid.client.deadLettersAfter("twice.dlq", 100)).isNull();
        assertThat(grid.client.deadLettersAfter("unknown", 100)).isNull();
    }

    /** A handle that cannot decode elements that start with "x". */
    private ClusterQueue<String> incompatibleConsumer() {
        Codec<String> codec = new Codec<>() {
            @Override
            public String name() {
                return "string";
            }

            @Override
            public byte[] encode(String object) {
                throw new AssertionError("only reads");
            }

            @Override
            public String decode(byte[] stored) {
                if (stored[0] == 'x') {
                    throw new IllegalArgumentException("class is missing");
                }
                return new String(stored, java.nio.charset.StandardCharsets.UTF_8);
            }
        };
        return new ClusterQueue<>(
                OneNodeGrid.settings("q", Long.MAX_VALUE),
                codec,
                grid.client,
                grid.timeoutNanos,
                (worker, listener) -> {},
                Application.UNTRACKED);
    }

    @Test
    void receiveDeadLettersUndecodableElementsAndContinues() throws Exception {
        queue.offerAll(List.of("x1", "x2", "a", "x3"));
        assertThat(incompatibleConsumer().receive(NONE, LEASE).orElseThrow().element())
                .isEqualTo("a");
        assertThat(incompatibleConsumer().receive(NONE, LEASE)).isEmpty();
        assertThat(queue.deadLetters(0, 10))
                .hasSize(3)
                .allSatisfy(letter -> assertThat(letter.reason()).endsWith(": class is missing [cannot be decoded]"));
    }

    @Test
    void consumerThatDecodesNothingDoesNotEmptyQueue() throws Exception {
        for (int i = 0; i < 30; i++) {
            queue.offer("x" + i);
        }
        ClusterQueue<String> consumer = incompatibleConsumer();
        assertThat(consumer.receive(30, NONE, LEASE)).isEmpty();
        assertThat(consumer.receive(30, Duration.ofMillis(10), LEASE)).isEmpty();
        assertThat(queue.deadLetters(0, 100)).hasSize(DecodeFailureGuard.FAILURE_THRESHOLD);
        assertThat(queue.size()).isEqualTo(20);
    }

    @Test
    void manyBadElementsDoNotDelayGoodOne() throws Exception {
        for (int bad : new int[] {DecodeFailureGuard.FAILURE_THRESHOLD, 35, 350}) {
            for (int i = 0; i < bad; i++) {
                queue.offer("x" + i);
            }
            queue.offer("a" + bad);
            Delivery<String> good =
                    incompatibleConsumer().receive(3, LONG, LEASE).get(0);
            assertThat(good.element()).isEqualTo("a" + bad);
            good.ack();
            assertThat(queue.deadLetters(0, 1_000)).hasSize(bad);
            grid.queue("q.dlq").clear();
        }
    }

    @Test
    void badElementsDoNotDelayAGoodOneWithTheirOrderingKey() throws Exception {
        OfferOptions key = OfferOptions.NONE.withOrderingKey("customer");
        for (int bad : new int[] {35, 150}) {
            for (int i = 0; i < bad; i++) {
                queue.offer("x" + i, key);
            }
            queue.offer("a" + bad, key);
            Delivery<String> good =
                    incompatibleConsumer().receive(3, LONG, LEASE).get(0);
            assertThat(good.element()).isEqualTo("a" + bad);
            good.ack();
        }
    }

    @Test
    void receivesGoodElementSoonAfterRunOfBadOnes() throws Exception {
        ClusterQueue<String> consumer = incompatibleConsumer();
        for (int i = 0; i < DecodeFailureGuard.FAILURE_THRESHOLD; i++) {
            queue.offer("x" + i);
        }
        assertThat(consumer.receive(NONE, LEASE)).isEmpty();
        FutureTask<Optional<Delivery<String>>> receive = new FutureTask<>(() -> consumer.receive(LONG, LEASE));
        new Thread(receive).start();
        Awaitility.await().until(() -> grid.waiters("q") == 1);
        queue.offerAll(List.of("x", "a"));
        assertThat(receive.get().orElseThrow().element()).isEqualTo("a");
    }

    @Test
    void pausedConsumerResumesOnceAnElementDecodes() throws Exception {
        ClusterQueue<String> consumer = incompatibleConsumer();
        for (int i = 0; i < 30; i++) {
            queue.offer("x" + i);
        }
        assertThat(consumer.receive(30, Duration.ofMillis(400), LEASE)).isEmpty();
        assertThat(queue.deadLetters(0, 100)).hasSize(DecodeFailureGuard.FAILURE_THRESHOLD);
        queue.offer("a");
        assertThat(consumer.receive(LONG, LEASE).orElseThrow().element()).isEqualTo("a");
    }

    @Test
    void pollDeadLettersUndecodableElement() {
        queue.offerAll(List.of("x1", "a"));
        assertThatThrownBy(incompatibleConsumer()::poll).hasMessageContaining("; kept");
        assertThat(incompatibleConsumer().poll()).isEqualTo("a");
        assertThat(queue.deadLetters(0, 10)).hasSize(1);
        assertThat(queue.redrive(10)).isEqualTo(1);
        assertThat(queue.poll()).isEqualTo("x1");
    }

    @Test
    void delayedOfferKeepsItsPosition() {
        assertThat(queue.offerDelayed("a", Duration.ofMinutes(1))).isTrue();
        queue.offer("b");
        assertThat(queue).containsExactly("b");
        grid.advanceLogTime(Duration.ofSeconds(61));
        assertThat(queue).containsExactly("a", "b");
        assertThat(queue.offerDelayed("c", NONE)).isTrue();
        assertThat(queue).containsExactly("a", "b", "c");
    }

    @Test
    void offerWithIdIsIdempotent() {
        OperationId id = new OperationId("shop", 1);
        assertThat(queue.offer("a", id)).isTrue();
        assertThat(queue.offer("a", id)).isTrue();
        assertThat(queue.offerAll(List.of("b", "c"), id.next())).isTrue();
        assertThat(queue).containsExactly("a", "b", "c");
        assertThatThrownBy(() -> queue.offer("a", id)).isInstanceOf(OutcomeUnknownException.class);
        assertThatThrownBy(() -> grid.queue("other").offer("b", id.next()))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> queue.offerAll(List.of(), id.next().next()))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
