package io.ngrid.runtime.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.QueueConsumer;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A default worker whose listener acknowledges. Each test acts on the first element whose successor is received early. */
@Timeout(120)
class EarlyReceiveTest {
    private static final List<String> ELEMENTS =
            IntStream.range(0, 100).mapToObj(Integer::toString).toList();

    private final FakeQueue orders = new FakeQueue();
    private final List<String> handled = new CopyOnWriteArrayList<>();
    private final CompletableFuture<String> successor = new CompletableFuture<>();
    private final CompletableFuture<Boolean> gate = new CompletableFuture<>();
    private final CompletableFuture<QueueConsumer> consumer = new CompletableFuture<>();

    @AfterEach
    void close() {
        gate.complete(true);
        consumer.join().close();
    }

    private void consume(DeliveryListener<String> handler) {
        orders.offer(ELEMENTS.toArray(String[]::new));
        consumer.complete(
                QueueConsumer.start(orders.queue(), ConsumerSettings.DEFAULT, (DeliveryListener<String>) delivery -> {
                    handled.add(delivery.element());
                    handler.onDelivery(delivery);
                }));
    }

    private void consumeUntilEarlyReceive(DeliveryListener<String> then) {
        consume(delivery -> {
            delivery.ack();
            List<String> leased = orders.leased();
            if (!leased.isEmpty() && successor.complete(leased.get(0))) {
                then.onDelivery(delivery);
            }
        });
    }

    private void awaitEmpty() {
        await().forever().until(() -> orders.log().contains("ack 99"));
    }

    @Test
    void theNextElementDoesNotOvertakeOneWhoseStepHasFailed() {
        consume(delivery -> {
            orders.allowStartedSteps(gate.isDone()); // only a step that precedes an early receive is started
            if (!delivery.ackWith(new AtomicPart.Remove("totals", new byte[1])).isDone()) {
                gate.complete(true);
                delivery.release();
            }
        });
        awaitEmpty();

        assertThat(handled).hasSize(ELEMENTS.size() + 1).isSortedAccordingTo(Comparator.comparing(Integer::valueOf));
    }

    @Test
    void aListenerThatContinuesForLongLosesTheNextElement() {
        consumeUntilEarlyReceive(delivery -> gate.get());

        await().forever().until(() -> orders.log().contains("release " + successor.join()));
        assertThat(orders.leased()).isEmpty();
        gate.complete(true);
        awaitEmpty();
        assertThat(handled).isEqualTo(ELEMENTS);
    }

    @Test
    void closingReleasesTheNextElement() {
        consumeUntilEarlyReceive(delivery -> {
            consumer.get().close();
            gate.complete(true);
        });

        gate.join();

        assertThat(orders.leased()).isEmpty();
        assertThat(handled).doesNotContain(successor.join());
    }
}
