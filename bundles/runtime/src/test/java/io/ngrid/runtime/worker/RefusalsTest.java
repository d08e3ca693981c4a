package io.ngrid.runtime.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.CodecException;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OperationTimeoutException;
import io.ngrid.api.OverloadedException;
import io.ngrid.api.PermissionDeniedException;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueListener;
import io.ngrid.api.StorageFullException;
import io.ngrid.runtime.CapacityReachedException;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A refusal that passes does not count as an attempt; any other failure does. */
class RefusalsTest {
    private static final StorageFullException FULL = new StorageFullException("not executed: storage full");

    private final FakeQueue orders = new FakeQueue();

    static List<Exception> refusals() {
        return List.of(
                FULL,
                new OverloadedException("not executed"),
                new NoQuorumException("not executed"),
                new PermissionDeniedException("not executed"),
                new IllegalStateException("Queue full", new CapacityReachedException("invoices")),
                new Exception("cannot invoice", new CompletionException(FULL)));
    }

    static List<Exception> otherFailures() {
        Exception cycle = new Exception("cycle");
        cycle.initCause(new Exception(cycle));
        return List.of(
                new NotExecutedException("not executed: no such queue"),
                new OperationTimeoutException("outcome unknown"),
                new CodecException("too large"),
                new IllegalStateException("Queue full"),
                cycle);
    }

    private String firstSettlement(QueueListener<String> listener) {
        try (QueueConsumer unused = QueueConsumer.start(orders.queue(), ConsumerSettings.DEFAULT, listener)) {
            orders.offer("a");
            return await().forever().until(orders::log, log -> !log.isEmpty()).get(0);
        }
    }

    @ParameterizedTest
    @MethodSource("refusals")
    void refusalDoesNotCountAsAttempt(Exception refusal) {
        List<Integer> attempts = new CopyOnWriteArrayList<>();
        DeliveryListener<String> listener = delivery -> {
            attempts.add(delivery.attempt());
            if (attempts.size() < 3) {
                throw refusal;
            }
        };
        try (QueueConsumer unused = QueueConsumer.start(orders.queue(), ConsumerSettings.DEFAULT, listener)) {
            orders.offer("a");
            await().forever().until(() -> {
                orders.expireDelays();
                return orders.log().size() == 3;
            });
        }
        assertThat(orders.log()).containsExactly("release a", "release a", "ack a");
        assertThat(attempts).containsExactly(1, 1, 1);
    }

    @ParameterizedTest
    @MethodSource("otherFailures")
    void otherFailureCountsAsAttempt(Exception failure) {
        assertThat(firstSettlement(element -> {
                    throw failure;
                }))
                .startsWith("nack a");
    }

    @Test
    void refusedStepDoesNotCountEvenIfListenerHidesTheCause() {
        DeliveryListener<String> listener = delivery -> {
            orders.failNext(FULL);
            try {
                delivery.ackWith();
            } catch (StorageFullException e) {
                throw new IllegalStateException("cannot invoice");
            }
        };
        assertThat(firstSettlement(listener)).isEqualTo("release a");
    }
}
