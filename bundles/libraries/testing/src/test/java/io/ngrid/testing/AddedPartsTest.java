package io.ngrid.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.AtomicResult;
import io.ngrid.api.BatchListener;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DeadLetter;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.HeldLock;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OperationId;
import io.ngrid.api.QueueListener;
import io.ngrid.api.QueueSettings;
import io.ngrid.testlog.LogCapture;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The promises of docs/java/atomic-steps.md on {@code addToAck}. */
@Timeout(120)
class AddedPartsTest {
    /** Each sends its acknowledgements differently. */
    enum Kind {
        DEFAULT,
        PREFETCH,
        BATCH,
        BATCH_WITH_PREFETCH
    }

    @AutoClose
    private final TestNode grid = TestNode.start();

    private final DistributedQueue<String> orders = grid.queue(
            QueueSettings.of("orders", "string").with(DeliverySettings.UNSET.withMaxDeliveries(2)), Codecs.string());
    private final DistributedQueue<String> invoices =
            grid.queue(QueueSettings.of("invoices", "string").withCapacity(300), Codecs.string());
    private final DistributedMap<String, String> totals = grid.map("totals", Codecs.string(), Codecs.string());
    private final List<String> calls = new CopyOnWriteArrayList<>();

    private void run(Kind kind, boolean untilEmpty, DeliveryListener<String> handler) {
        DeliveryListener<String> single = delivery -> {
            calls.add(delivery.element() + delivery.attempt());
            handler.onDelivery(delivery);
        };
        BatchListener<String> batches = batch -> {
            for (Delivery<String> delivery : batch) {
                single.onDelivery(delivery);
            }
        };
        QueueListener<String> listener = kind == Kind.DEFAULT || kind == Kind.PREFETCH ? single : batches;
        ConsumerSettings settings =
                ConsumerSettings.DEFAULT.withPrefetch(kind == Kind.DEFAULT || kind == Kind.BATCH ? 0 : 200);
        if (untilEmpty) {
            var _ = grid.runUntilEmpty(orders, settings, listener);
        } else {
            grid.runUntilIdle(orders, settings, listener);
        }
    }

    private List<String> reasons() {
        return orders.deadLetters(0, 10).stream().map(DeadLetter::reason).toList();
    }

    @ParameterizedTest
    @EnumSource
    void partsApplyOnceAndInOrder(Kind kind) {
        List<String> elements =
                IntStream.range(0, 250).mapToObj(Integer::toString).toList();
        orders.offerAll(elements);

        run(kind, true, order -> {
            order.addToAck(invoices.offering(order.element()), totals.putting("last", "none"));
            order.addToAck(totals.adding("count", 1), totals.putting("last", order.element()));
        });

        assertThat(invoices).containsExactlyElementsOf(elements);
        assertThat(totals).containsEntry("count", "250").containsEntry("last", "249");
    }

    @ParameterizedTest
    @EnumSource
    void partsDoNotApplyBeforeTheListenerReturnsOrIfItThrows(Kind kind) {
        orders.offerAll(List.of("a", "bad", "c"));

        run(kind, true, order -> {
            order.addToAck(invoices.offering(order.element()));
            assertThat(invoices).doesNotContain(order.element());
            if (order.element().equals("bad")) {
                throw new IllegalStateException("invalid");
            }
        });

        assertThat(invoices).containsExactly("a", "c");
        assertThat(reasons()).singleElement().asString().contains("invalid");
    }

    @ParameterizedTest
    @EnumSource
    void aStepThatIsNotAppliedAffectsOnlyItsElementAndCostsNoAttempt(Kind kind) {
        DistributedQueue<String> full =
                grid.queue(QueueSettings.of("full", "string").withCapacity(1), Codecs.string());
        OfferOptions once = OfferOptions.NONE.withDeduplicationKey("once");
        full.offer("earlier", once);
        orders.offerAll(List.of("full", "duplicate", "plain", "changed", "done"));
        DeliveryListener<String> handler = order -> {
            switch (order.element()) {
                case "full" -> order.addToAck(full.offering("full"));
                case "duplicate" -> order.addToAck(invoices.offering("never"), full.offering("again", once));
                case "changed" -> order.addToAck(totals.expecting("k", totals.isEmpty() ? 7 : 0));
                case "done" -> order.addToAck(invoices.offering("done"));
                default -> {}
            }
        };

        run(kind, false, handler);
        assertThat(invoices).containsExactly("done");
        assertThat(full.poll()).isEqualTo("earlier");
        totals.put("other", "");
        run(kind, true, handler);

        assertThat(full).containsExactly("full");
        assertThat(calls)
                .containsExactlyInAnyOrder("full1", "duplicate1", "plain1", "changed1", "done1", "full1", "changed1");
    }

    @ParameterizedTest
    @EnumSource
    void anExceptionOfTheStepIsAFailedAttempt(Kind kind) {
        totals.put("text", "no number");
        orders.offerAll(List.of("rejected", "invalid", "good"));
        OfferOptions once = OfferOptions.NONE.withDeduplicationKey("once");

        run(kind, true, order -> {
            switch (order.element()) {
                case "rejected" -> order.addToAck(invoices.offering("never"), totals.adding("text", 1));
                case "invalid" -> order.addToAck(invoices.offering("a", once), invoices.offering("b", once));
                default -> order.addToAck(invoices.offering("good"));
            }
        });

        assertThat(invoices).containsExactly("good");
        assertThat(calls).containsExactlyInAnyOrder("rejected1", "invalid1", "good1", "rejected2", "invalid2");
        assertThat(reasons()).hasSize(2).anyMatch(reason -> reason.contains("same deduplication key"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"nack", "reject", "isHeld"})
    void partsAreDiscardedIfTheElementIsNotAcknowledged(String call) {
        orders.offer("a");

        run(Kind.DEFAULT, true, order -> {
            order.addToAck(invoices.offering("never"));
            switch (call) {
                case "nack" -> order.nack();
                case "reject" -> order.reject("invalid");
                default -> {
                    orders.clear();
                    assertThat(order.isHeld()).isFalse();
                }
            }
        });

        assertThat(invoices).isEmpty();
    }

    @Test
    void theLogDoesNotBlameTheListenerForItsStep() {
        totals.put("text", "no number");
        orders.offerAll(List.of("deleted", "rejected"));
        try (LogCapture log = LogCapture.start()) {
            run(Kind.DEFAULT, false, order -> {
                orders.admin().delete(1);
                order.addToAck(totals.adding("text", 1));
            });

            assertThat(log.text())
                    .contains("sequence=1 attempt=1: cannot acknowledge", "its parts from addToAck failed")
                    .doesNotContain("its listener failed");
        }
    }

    @Test
    void noOtherAcknowledgementCanDropTheParts() {
        orders.offer("a");

        run(Kind.DEFAULT, true, order -> {
            Delivery.current().orElseThrow().addToAck(invoices.offering("kept"));
            for (Runnable call : List.<Runnable>of(
                    order::ack,
                    order::ackAsync,
                    order::ackWith,
                    order::acking,
                    () -> grid.node().atomically(new AtomicPart.Ack("orders", order.id())))) {
                assertThatThrownBy(call::run)
                        .isInstanceOf(IllegalStateException.class)
                        .hasMessageContaining("after addToAck");
            }
        });

        assertThat(invoices).containsExactly("kept");
    }

    @Test
    void partsThatCouldNeverApplyAreRefused() throws InterruptedException {
        orders.offerAll(List.of("received", "settled", "used", "returned"));
        AtomicPart part = invoices.offering("never");
        Delivery<String> received =
                orders.receive(Duration.ZERO, Duration.ofHours(1)).orElseThrow();
        assertThatThrownBy(() -> received.addToAck(part)).hasMessageContaining("use ackWith instead");
        List<Delivery<String>> returned = new CopyOnWriteArrayList<>();

        run(Kind.DEFAULT, false, order -> {
            switch (order.element()) {
                case "settled" -> {
                    order.ack();
                    assertThatThrownBy(() -> order.addToAck(part)).hasMessageContaining("it is settled");
                }
                case "used" -> {
                    var _ = order.acking();
                    assertThatThrownBy(() -> order.addToAck(part)).hasMessageContaining("another step");
                }
                default -> {
                    returned.add(order);
                    assertThatThrownBy(() -> order.addToAck(received.acking()))
                            .isInstanceOf(IllegalArgumentException.class);
                }
            }
        });

        assertThatThrownBy(() -> returned.get(0).addToAck(part)).hasMessageContaining("its listener has returned");
        assertThat(invoices).isEmpty();
    }

    @Test
    void aLockThatTheListenerHasReleasedIsReported() {
        orders.offer("a");
        try (LogCapture log = LogCapture.start()) {
            run(Kind.DEFAULT, false, order -> {
                try (HeldLock lock = grid.node().lock("billing").acquire()) {
                    order.addToAck(lock.holding(), invoices.offering("never"));
                }
            });

            assertThat(log.text()).contains("use ackWith instead of addToAck");
        }
        assertThat(invoices).isEmpty();
        assertThat(orders.admin().get(1).orElseThrow().attempts()).isZero();
    }

    private AtomicPart invoice(String key) {
        return invoices.offering(key, OfferOptions.NONE.withDeduplicationKey(key));
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void stepWithSomeDuplicateKeysFailsItsElementButARepetitionDoesNot(Kind kind) {
        orders.addAll(List.of("first", "first", "second"));

        run(kind, true, order -> order.addToAck(invoice("customer"), invoice(order.element())));

        assertThat(invoices).containsExactly("customer", "first");
        assertThat(orders).isEmpty();
        assertThat(orders.deadLetters(0, 10)).hasSize(1);
        assertThat(calls).containsExactly("first1", "first1", "second1", "second2");
    }

    @Test
    void everyFormOfAStepRefusesSomeDuplicateKeys() {
        NGridNode node = grid.node();
        AtomicPart event =
                grid.topic("events", Codecs.string()).publishing("e", OfferOptions.NONE.withDeduplicationKey("e"));
        List<AtomicPart> repeated = List.of(invoice("old"), event);
        assertThat(node.atomically(repeated).isDone()).isTrue();

        assertThat(node.atomically(repeated).status()).isEqualTo(AtomicResult.Status.DUPLICATE);
        assertThat(node.atomicallyAsync(repeated).join().status()).isEqualTo(AtomicResult.Status.DUPLICATE);
        for (List<AtomicPart> mixed : List.of(List.of(event, invoice("new")), List.of(invoice("new"), event))) {
            assertThatThrownBy(() -> node.atomically(mixed))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContainingAll("queue invoices is new", "withDuplicateOmitted()");
            assertThatThrownBy(node.atomicallyAsync(mixed)::join).hasCauseInstanceOf(IllegalStateException.class);
            assertThatThrownBy(() -> node.atomically(new OperationId("producer", 1), mixed))
                    .isInstanceOf(IllegalStateException.class);
        }
        assertThat(invoices).containsExactly("old");
    }
}
