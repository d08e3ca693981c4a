package io.ngrid.api.consumer;

import io.ngrid.api.AtomicPart;
import java.util.Comparator;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.QueueConsumer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A default worker whose listener acknowledges. Each test acts on the first element whose successor is received early. */
@Timeout(120)
class EarlyReceiveTest {
    private static final List<String> ELEMENTS = IntStream.range(0, 100).mapToObj(Integer::toString).toList();

    private final FakeQueue orders = new FakeQueue();
    private final List<String> handled = new CopyOnWriteArrayList<>();
    private final CompletableFuture<String> chosen = new CompletableFuture<>();
    private final CompletableFuture<Boolean> gate = new CompletableFuture<>();
    private @Nullable QueueConsumer consumer;

    @AfterEach
    void close() {
        gate.complete(true);
        if (consumer != null) {
            consumer.close();
        }
    }

    /** @param afterConflict runs once, when a step has failed, and the next element is in flight */
    private QueueConsumer consume(DeliveryListener<String> afterConflict) {
        orders.offer(ELEMENTS.toArray(String[]::new));
        consumer = QueueConsumer.start(orders.queue(), ConsumerSettings.DEFAULT, (DeliveryListener<String>) delivery -> {
            handled.add(delivery.element());
            // Only an acknowledgement that precedes an early receive is started, and so fails.
            orders.allowStartedSteps(chosen.isDone());
            if (!delivery.ackWith(new AtomicPart.Remove("totals", new byte[1])).isDone()) {
                orders.allowStartedSteps(true);
                await().forever().until(() -> orders.log().contains("release " + successor(delivery)) || orders.leased().size() == 2);
                chosen.complete(delivery.element());
                afterConflict.onDelivery(delivery);
            }
        });
        return consumer;
    }

    private static String successor(Delivery<String> delivery) {
        return ELEMENTS.get(ELEMENTS.indexOf(delivery.element()) + 1);
    }

    private void awaitEmpty() {
        await().forever().until(() -> orders.log().contains("ack 99"));
    }

    @Test
    void theNextElementDoesNotOvertakeOneThatTheListenerReturns() {
        consume(Delivery::release);
        awaitEmpty();

        assertThat(handled).hasSize(ELEMENTS.size() + 1).isSortedAccordingTo(Comparator.comparing(Integer::valueOf));
    }

    @Test
    void aRepeatedStepKeepsTheOrder() {
        consume(delivery -> delivery.ackWith());
        awaitEmpty();

        assertThat(handled).isEqualTo(ELEMENTS);
    }

    @Test
    void aListenerThatContinuesForLongLosesTheNextElement() {
        consume(delivery -> {
            delivery.ack();
            gate.get();
        });
        String next = ELEMENTS.get(ELEMENTS.indexOf(chosen.join()) + 1);

        await().forever().until(() -> orders.log().contains("release " + next));
        assertThat(orders.leased()).isEmpty();
        gate.complete(true);
        awaitEmpty();
        assertThat(handled).isEqualTo(ELEMENTS);
    }

    @Test
    void closingReleasesTheNextElement() {
        CompletableFuture<QueueConsumer> started = new CompletableFuture<>();
        started.complete(consume(delivery -> {
            delivery.ack();
            started.get().close();
            gate.complete(true);
        }));

        gate.join();

        assertThat(orders.leased()).isEmpty();
        assertThat(handled).last().isEqualTo(chosen.join());
    }
}
