package io.ngrid.node.client.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.AtomicResult;
import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DeadLetter;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.Application;
import io.ngrid.node.client.AtomicSteps;
import io.ngrid.node.client.OneNodeGrid;
import io.ngrid.node.command.QueueCounts;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.queue.DeliveryRecord;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of a worker's element after its atomic steps. Delays end only when a test advances log time. */
class WorkerOutcomesTest {
    private static final OfferOptions ONCE = OfferOptions.NONE.withDeduplicationKey("once");

    private final OneNodeGrid grid = new OneNodeGrid();
    private final ClusterQueue<String> queue = grid.queue("jobs");
    private final ClusterQueue<String> out = grid.queue("out", 1);
    private final List<QueueConsumer> consumers = new ArrayList<>();
    private final List<Integer> attempts = new CopyOnWriteArrayList<>();

    @BeforeEach
    void create() {
        queue.offer("a");
        out.offer("earlier", ONCE);
    }

    @AfterEach
    void close() {
        consumers.forEach(QueueConsumer::close);
        grid.close();
    }

    private void consume(DeliveryListener<String> listener) {
        consumers.add(QueueConsumer.start(queue, ConsumerSettings.DEFAULT, (DeliveryListener<String>) delivery -> {
            attempts.add(delivery.attempt());
            listener.onDelivery(delivery);
        }));
    }

    @Test
    void theReasonOfADeadLetterNamesTheRootCauseAndTheNode() {
        ClusterQueue<String> once = new ClusterQueue<>(
                new QueueSettings(
                        "once",
                        "string",
                        List.of(),
                        Long.MAX_VALUE,
                        FullPolicy.REJECT,
                        DeliverySettings.UNSET.withMaxDeliveries(1)),
                Codecs.string(),
                grid.client,
                grid.timeoutNanos,
                (worker, listener) -> {},
                Application.UNTRACKED);
        once.offer("a");
        consumers.add(QueueConsumer.start(once, ConsumerSettings.DEFAULT, element -> {
            throw new IllegalStateException("no customer", new IOException("the real cause"));
        }));
        await().untilAsserted(() -> assertThat(once.deadLetters(0, 1))
                .extracting(DeadLetter::reason)
                .containsExactly("IOException: the real cause; wrapped in IllegalStateException: no customer"));
    }

    private AtomicResult atomically(AtomicPart... parts) {
        return new AtomicSteps(grid.client, grid.timeoutNanos).run(null, List.of(parts));
    }

    private QueueCounts counts(String name) {
        GridState state = grid.state();
        return state.counts(Objects.requireNonNull(state.queue(name)));
    }

    /** Waits until the first element of a queue waits for a retry, ends that delay, and returns its length. */
    private Duration endDelay(String name) {
        await().until(() -> counts(name).waiting() == 1);
        GridState state = grid.state();
        DeliveryRecord record =
                Objects.requireNonNull(Objects.requireNonNull(state.queue(name)).record(1));
        Duration delay = Duration.ofNanos(record.deadline() - state.time());
        grid.advanceLogTime(delay);
        return delay;
    }

    private void assertDelaysGrow(String name) {
        for (long nominal : new long[] {100, 200, 400, 800, 1_600, 3_200, 5_000, 5_000}) {
            assertThat(endDelay(name).toMillis()).isBetween(nominal * 8 / 10 - 1, nominal * 12 / 10 + 10);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"second step", "ackWith elsewhere", "atomically elsewhere", "new part", "unused part"})
    void duplicateIsAcknowledged(String variant) {
        AtomicPart duplicate = out.offering("again", ONCE);
        AtomicPart audit = grid.map("audit").putting("a", "skipped");
        consume(delivery -> {
            switch (variant) {
                case "second step" -> {
                    delivery.ackWith(duplicate);
                    atomically(audit);
                }
                case "ackWith elsewhere" ->
                    CompletableFuture.runAsync(() -> delivery.ackWith(duplicate))
                            .get();
                case "atomically elsewhere" ->
                    CompletableFuture.runAsync(() -> atomically(delivery.acking(), duplicate))
                            .get();
                case "new part" -> atomically(new AtomicPart.Ack("jobs", delivery.id()), duplicate);
                default -> {
                    delivery.ackWith(duplicate);
                    delivery.acking();
                }
            }
        });
        await().until(() -> counts("jobs").acked() + counts("jobs").waiting() == 1);
        assertThat(counts("jobs").acked()).isOne();
        assertThat(attempts).hasSize(1);
        assertThat(out).containsExactly("earlier");
    }

    @ParameterizedTest
    @ValueSource(strings = {"FULL", "CHANGED", "LOCK_LOST", "never submitted", "new part", "FULL after DUPLICATE"})
    @Tag("slow")
    void stepThatIsNotAppliedBacksOffUncounted(String variant) {
        AtomicPart full = out.offering("no room");
        AtomicPart changed = grid.map("totals").expecting("a", 7);
        AtomicPart duplicate = out.offering("again", ONCE);
        consume(delivery -> {
            switch (variant) {
                case "FULL" -> delivery.ackWith(full);
                case "CHANGED" -> atomically(delivery.acking(), changed);
                case "LOCK_LOST" -> delivery.ackWith(new AtomicPart.Holding("lock", 1));
                case "never submitted" -> delivery.acking();
                case "new part" -> atomically(new AtomicPart.Ack("jobs", delivery.id()), full);
                default -> {
                    delivery.ackWith(duplicate);
                    atomically(delivery.acking(), full);
                }
            }
        });
        assertDelaysGrow("jobs");
        assertThat(attempts).containsOnly(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void addingToAFullQueueCostsNoAttempt(boolean all) {
        consume(delivery -> assertThat(all ? out.addAll(List.of("no room")) : out.add("no room"))
                .isTrue());

        endDelay("jobs");

        await().until(() -> attempts.size() == 2);
        assertThat(attempts).containsOnly(1);
    }

    private void makeDeadLetter() throws InterruptedException {
        queue.receive(Duration.ZERO, Delivery.MAX_LEASE).orElseThrow().reject("first");
    }

    /** A dead-letter queue has no other place for a rejected element. */
    @Test
    void deadLetterThatAWorkerRejectsBacksOff() throws Exception {
        makeDeadLetter();
        DeliveryListener<String> rejecting = delivery -> delivery.reject("again");
        consumers.add(QueueConsumer.start(grid.queue("jobs.dlq"), ConsumerSettings.DEFAULT, rejecting));
        assertDelaysGrow("jobs.dlq");
    }

    @Test
    void undecodableDeadLetterBacksOff() throws Exception {
        ClusterQueue<byte[]> bytes = grid.bytesQueue("raw");
        bytes.offer(new byte[] {-1});
        bytes.receive(Duration.ZERO, Delivery.MAX_LEASE).orElseThrow().reject("first");
        ClusterQueue<byte[]> letters = new ClusterQueue<>(
                QueueSettings.of("raw.dlq", "bytes"),
                new UnreadableBytes(),
                grid.client,
                grid.timeoutNanos,
                (worker, listener) -> {},
                Application.UNTRACKED);
        consumers.add(QueueConsumer.start(letters, ConsumerSettings.DEFAULT, element -> {}));
        assertDelaysGrow("raw.dlq");
    }

    private static final class UnreadableBytes implements Codec<byte[]> {
        @Override
        public String name() {
            return Codecs.bytes().name();
        }

        @Override
        public byte[] encode(byte[] value) {
            return value;
        }

        @Override
        public byte[] decode(byte[] bytes) {
            throw new IllegalArgumentException("unreadable");
        }
    }
}
