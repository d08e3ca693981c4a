package io.ngrid.node.client.queue;

import static java.time.Duration.ZERO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.ElementState;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueElement;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.Application;
import io.ngrid.node.client.OneNodeGrid;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.rpc.Request;
import io.ngrid.spi.FeatureLevel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Asynchronous receives and calls on many deliveries, while the test controls the leader, the clock and the codec. */
class AsyncDeliveriesTest {
    private static final Duration LEASE = Duration.ofMinutes(10);
    private static final Duration LONG = Duration.ofDays(1);
    private static final OfferOptions KEY = OfferOptions.NONE.withOrderingKey("k");

    private final OneNodeGrid grid = new OneNodeGrid();
    private final ClusterQueue<String> queue = grid.queue("q");

    @BeforeEach
    void create() {
        queue.clear();
    }

    @AfterEach
    void close() {
        grid.close();
    }

    private ClusterQueue<String> decodingWith(Consumer<String> observer) {
        Codec<String> codec = new Codec<>() {
            @Override
            public String name() {
                return "string";
            }

            @Override
            public byte[] encode(String element) {
                return Codecs.string().encode(element);
            }

            @Override
            public String decode(byte[] bytes) {
                String element = Codecs.string().decode(bytes);
                observer.accept(element);
                return element;
            }
        };
        return new ClusterQueue<>(
                QueueSettings.of("q", "string"),
                codec,
                grid.client,
                grid.timeoutNanos,
                (worker, listener) -> {},
                Application.UNTRACKED);
    }

    private ClusterQueue<String> failingOnBad() {
        return decodingWith(element -> {
            if (element.startsWith("bad")) {
                throw new IllegalStateException("cannot decode " + element);
            }
        });
    }

    private void assertIsReleased() throws InterruptedException {
        assertThat(queue.receive(LONG, LEASE).orElseThrow().attempt()).isOne();
    }

    @Test
    void waitOutlastsTheOperationTimeout() {
        var received = queue.receiveAsync(1, LONG, LEASE);
        await().until(() -> grid.waiters("q") == 1);
        long writes = grid.count(Request.Write.class);
        grid.skipTimeout();
        await().until(() -> grid.count(Request.Write.class) > writes && grid.waiters("q") == 1);
        queue.offer("a");
        assertThat(received.join()).extracting(Delivery::element).containsExactly("a");
    }

    @Test
    void cancellingEndsTheWait() {
        var received = queue.receiveAsync(1, LONG, LEASE);
        await().until(() -> grid.waiters("q") == 1);
        assertThat(received.cancel(false)).isTrue();
        await().until(() -> grid.pending() == 0);
    }

    @Test
    void elementsOfACancelledRequestInFlightAreReleased() throws InterruptedException {
        queue.offer("a");
        for (boolean chosen : List.of(false, true)) {
            grid.silence(true);
            long writes = grid.count(Request.Write.class);
            var received = chosen ? queue.receiveChosenAsync(List.of(1L), LEASE) : queue.receiveAsync(1, LONG, LEASE);
            await().until(() -> grid.count(Request.Write.class) > writes);
            received.cancel(false);
            grid.silence(false);
            await().until(() -> queue.size() == 1);
            assertThat(queue.admin().get(1).orElseThrow().attempts()).isZero();
        }
        assertIsReleased();
    }

    @Test
    void elementsAreReleasedIfTheCallerCompletesTheFutureDuringDecoding() throws InterruptedException {
        CompletableFuture<Boolean> decoding = new CompletableFuture<>();
        CompletableFuture<Boolean> gate = new CompletableFuture<>();
        queue.offer("a");
        var received = decodingWith(element -> {
                    decoding.complete(true);
                    gate.join();
                })
                .receiveAsync(1, LONG, LEASE);
        decoding.join();
        assertThat(received.complete(List.of())).isTrue();
        gate.complete(true);
        assertIsReleased();
    }

    @Test
    void closingTheNodeFailsTheWait() {
        var received = queue.receiveAsync(1, LONG, LEASE);
        await().until(() -> grid.waiters("q") == 1);
        grid.close();
        assertThat(received.handle((none, error) -> error).join()).isInstanceOf(NodeClosedException.class);
    }

    @Test
    void consumerThatDecodesNothingPausesUntilAProbeSucceeds() {
        ClusterQueue<String> failing = failingOnBad();
        for (int i = 0; i < DecodeFailureGuard.FAILURE_THRESHOLD + 5; i++) {
            queue.offer("bad" + i);
        }
        assertThat(failing.receiveAsync(1, ZERO, LEASE).join()).isEmpty();
        assertThat(queue.size()).isEqualTo(5);
        var received = failing.receiveAsync(1, LONG, LEASE);
        queue.offer("good");
        assertThat(received.join()).extracting(Delivery::element).containsExactly("good");
    }

    @Test
    void followersOfAReturnedUndecodableElementAreWithheld() throws InterruptedException {
        ClusterQueue<String> failing = failingOnBad();
        queue.offerAll(List.of("first", "bad", "last"), element -> KEY);
        List<Delivery<String>> first = queue.receive(1, ZERO, LEASE);
        queue.offerAll(Collections.nCopies(DecodeFailureGuard.FAILURE_THRESHOLD, "bad"));
        assertThat(failing.receive(100, ZERO, LEASE)).isEmpty();

        assertThat(failing.receiveFollowingAsync(first, 10, LEASE).join()).isEmpty();
        assertThat(queue.admin().list(ElementState.DELAYED, 0, 10).elements())
                .extracting(QueueElement::element)
                .containsExactly("bad", "last");
    }

    @Test
    void interruptedCodecCountsTheAttemptOfItsElementOnly() throws InterruptedException {
        queue.offerAll(List.of("first", "second", "slow"), element -> KEY);
        List<Delivery<String>> first = queue.receive(1, ZERO, LEASE);
        ClusterQueue<String> interrupted = decodingWith(element -> {
            if (element.equals("slow")) {
                throw new IllegalStateException(new InterruptedException());
            }
        });
        assertThatThrownBy(interrupted.receiveFollowingAsync(first, 10, LEASE)::join)
                .hasCauseInstanceOf(InterruptedException.class);
        assertThat(queue.admin().list(ElementState.DELAYED, 0, 10).elements())
                .extracting(QueueElement::attempts)
                .containsExactly(0, 1);
    }

    @Test
    void extensionOfManyOutlastsTheFirstLeaseInTheClusterAndLocally() throws InterruptedException {
        queue.offerAll(List.of("a", "b", "c"));
        List<Delivery<String>> held = queue.receive(3, ZERO, LEASE);
        held.get(1).ack();
        assertThat(queue.extendAllAsync(held, LEASE.multipliedBy(3)).join()).containsExactly(held.get(1));
        grid.advanceLogTime(LEASE.multipliedBy(2));
        grid.skip(LEASE.multipliedBy(2));
        assertThat(held).extracting(Delivery::isHeld).containsExactly(true, false, true);
    }

    @Test
    void workerDoesNotAcknowledgeWhatItsListenerHasReturnedWithOthers() {
        queue.offer("a");
        CompletableFuture<List<Delivery<String>>> stale = new CompletableFuture<>();
        DeliveryListener<String> listener = delivery -> stale.complete(
                queue.nackAllAsync(List.of(delivery), LONG, "later").join());
        try (QueueConsumer worker = queue.consume(ConsumerSettings.DEFAULT, listener)) {
            assertThat(stale.join()).isEmpty();
        }
        grid.close();
        assertThat(grid.sentRequests)
                .noneMatch(request ->
                        request instanceof Request.Write write && write.action() instanceof DeliveryAction.Ack);
    }

    @Test
    void callOnManyIsNotExecutedOnlyIfNoneOfItWas() throws InterruptedException {
        queue.offerAll(IntStream.range(0, 2_000).mapToObj(Integer::toString).toList());
        List<Delivery<String>> held = new ArrayList<>(queue.receive(1_000, ZERO, LEASE));
        held.addAll(queue.receive(1_000, ZERO, LEASE));
        grid.loseLeader();
        var unsent = queue.releaseAllAsync(held);
        await().until(() -> grid.pending() == held.size());
        grid.skipTimeout();
        assertThatThrownBy(unsent::join).hasCauseInstanceOf(NotExecutedException.class);

        grid.restoreLeader();
        grid.silence(true);
        var partlySent = queue.releaseAllAsync(held); // more than the window of writes in flight
        await().until(() -> grid.pending() == held.size());
        grid.skipTimeout();
        assertThatThrownBy(partlySent::join)
                .cause()
                .isInstanceOf(OutcomeUnknownException.class)
                .hasMessageContaining("safe to repeat");
    }

    @Test
    void worksAtTheOldestServedLevel() {
        try (OneNodeGrid older = new OneNodeGrid()) {
            older.startAt(FeatureLevel.OLDEST_SERVED);
            ClusterQueue<String> jobs = older.queue("jobs");
            jobs.offer("a");

            List<Delivery<String>> held = jobs.receiveAsync(1, ZERO, LEASE).join();

            assertThat(jobs.extendAllAsync(held, LEASE).join()).isEmpty();
            assertThat(jobs.releaseAllAsync(held).join()).isEmpty();
            assertThat(jobs.nackAllAsync(held, ZERO, "").join()).isEqualTo(held).hasSize(1);
        }
    }
}
