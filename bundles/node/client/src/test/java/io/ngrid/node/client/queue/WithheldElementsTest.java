package io.ngrid.node.client.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.OneNodeGrid;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.QueueCounts;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.state.GridState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A worker starts only elements that are still its own. Its first handler waits at a gate while the test changes the
 * queue or the time. The lease is so long that it is never renewed.
 */
class WithheldElementsTest {
    private static final Duration LEASE = Duration.ofHours(1);
    private static final Duration TTL = Duration.ofMinutes(10);
    private static final List<String> THREE = List.of("a", "b", "c");

    private final OneNodeGrid grid = new OneNodeGrid();
    private final ClusterQueue<String> queue = grid.queue("jobs");
    private final List<QueueConsumer> consumers = new ArrayList<>();
    private final CompletableFuture<Boolean> gate = new CompletableFuture<>();

    /** The element and the attempt of each start. */
    private final List<String> started = new CopyOnWriteArrayList<>();

    @BeforeEach
    void create() {
        queue.clear();
    }

    @AfterEach
    void close() {
        gate.complete(true);
        grid.silence(false);
        consumers.forEach(QueueConsumer::close);
        grid.close();
    }

    private void consume(int prefetch) {
        DeliveryListener<String> listener = delivery -> {
            started.add(delivery.element() + delivery.attempt());
            gate.join();
        };
        consumers.add(QueueConsumer.start(
                queue, ConsumerSettings.DEFAULT.withLease(LEASE).withPrefetch(prefetch), listener));
    }

    /** Returns when "a" is running, "b" and "c" are prefetched, and the worker wants no more. */
    private void prefetch() {
        queue.offerAll(THREE);
        consume(2);
        await().until(() -> started.size() == 1 && counts().inFlight() == 3);
    }

    private QueueCounts counts() {
        GridState state = grid.state();
        return state.counts(Objects.requireNonNull(state.queue("jobs")));
    }

    private void write(Action action) {
        grid.client.write(action, grid.timeoutNanos).join();
    }

    private void set(DeliverySettings settings) {
        write(new CatalogAction.DefineQueue(QueueSettings.of("jobs", "string").with(settings), true));
    }

    /** Offers one more element and lets the worker continue until it has started that one. */
    private void assertStartsBeforeNewElement(String... expected) {
        queue.offer("z");
        gate.complete(true);
        await().until(() -> started.contains("z1"));
        assertThat(started.subList(0, started.size() - 1)).containsExactly(expected);
    }

    @Test
    void purgedElementsDoNotStart() {
        prefetch();
        queue.clear();
        assertStartsBeforeNewElement("a1");
    }

    @Test
    void elementsOfADeletedQueueDoNotStart() {
        prefetch();
        write(new CatalogAction.DeleteQueue("jobs", "jobs.dlq", true));
        write(new CatalogAction.DefineQueue(QueueSettings.of("jobs", "string"), false));
        assertStartsBeforeNewElement("a1");
    }

    @Test
    void deletedElementDoesNotStart() {
        prefetch();
        queue.admin().delete(2);
        assertStartsBeforeNewElement("a1", "c1");
    }

    @Test
    void movedElementDoesNotStart() {
        grid.queue("other").clear();
        prefetch();
        queue.admin().move(3, "other");
        assertStartsBeforeNewElement("a1", "b1");
    }

    @Test
    void pauseReturnsPrefetchedElementsUncountedAndInOrder() {
        prefetch();
        queue.admin().pause();
        gate.complete(true);
        await().until(() -> counts().inFlight() == 0 && grid.waiters("jobs") == 1);
        assertThat(queue).containsExactly("b", "c");

        queue.admin().resume();
        assertStartsBeforeNewElement("a1", "b1", "c1");
    }

    @Test
    void pauseRestoresTheOrderOfAKeyWhileTheHandlerIsBusy() throws Exception {
        OfferOptions key = OfferOptions.NONE.withOrderingKey("key");
        queue.offer("first", key);
        queue.receive(Duration.ZERO, LEASE).orElseThrow().reject("by mistake");
        queue.offer("slow");
        long deleted = queue.offer("deleted", OfferOptions.NONE).sequence();
        queue.offer("second", key);
        consume(2);
        await().until(() -> started.size() == 1 && counts().inFlight() == 3);
        queue.admin().delete(deleted);

        queue.admin().pause();
        await().until(() -> counts().inFlight() == 1);
        queue.redrive(1);
        queue.admin().resume();
        gate.complete(true);

        await().until(() -> started.size() == 3);
        assertThat(started).containsExactly("slow1", "first1", "second1");
    }

    @Test
    void expiredElementsAreDroppedLikeReadyOnes() {
        set(DeliverySettings.UNSET.withElementTtl(TTL));
        prefetch();
        grid.advanceLogTime(TTL.multipliedBy(2));
        assertStartsBeforeNewElement("a1");
        await().until(() -> counts().expired() == 2);
        assertThat(counts().dead()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void elementDoesNotStartAfterItsOwnTimeToLive(boolean entryMarksTheTime) {
        queue.offerAll(
                THREE, element -> element.equals("b") ? OfferOptions.NONE.withTimeToLive(TTL) : OfferOptions.NONE);
        consume(2);
        await().until(() -> started.size() == 1 && counts().inFlight() == 3);
        if (entryMarksTheTime) {
            grid.advanceLogTime(TTL.multipliedBy(2));
            assertStartsBeforeNewElement("a1", "c1");
            await().until(() -> counts().expired() == 1);
            assertThat(counts().dead()).isZero();
        } else {
            grid.silence(true);
            grid.skip(TTL.multipliedBy(2));
            gate.complete(true);
            await().until(() -> started.contains("c1"));
            assertThat(started).containsExactly("a1", "c1");
        }
    }

    @Test
    void onlyPrefetchedElementsPrecedeALaterOneWithAHigherPriority() {
        prefetch();
        queue.offer("d");
        queue.offer("urgent", OfferOptions.NONE.withPriority(9));
        assertStartsBeforeNewElement("a1", "b1", "c1", "urgent1", "d1");
    }

    /** No entry marks the expiry of an element in flight, so the replica's log time is old. */
    @Test
    void expiryIsNoticedWhileNothingIsWritten() {
        set(DeliverySettings.UNSET.withElementTtl(TTL));
        prefetch();
        grid.silence(true);
        grid.skip(TTL.multipliedBy(2));
        long writes = grid.count(Request.Write.class);
        gate.complete(true);
        await("an acknowledgement and two releases").until(() -> grid.count(Request.Write.class) >= writes + 3);
        assertThat(started).containsExactly("a1");
    }

    @Test
    void redrivenElementStartsAfterItsTimeToLive() throws Exception {
        set(DeliverySettings.UNSET.withElementTtl(TTL));
        queue.offer("a");
        queue.receive(Duration.ZERO, LEASE).orElseThrow().reject("by mistake");
        grid.advanceLogTime(TTL.multipliedBy(2));
        queue.redrive(1);
        consume(2);
        assertStartsBeforeNewElement("a1");
    }

    @Test
    void cutOffWorkerStartsNothingAfterItsLeaseAndKeepsTheOrderOfKeys() {
        for (String element : List.of("a", "b", "c", "A", "B", "C")) {
            String key = String.valueOf(Character.toLowerCase(element.charAt(0)));
            queue.offer(element, OfferOptions.NONE.withOrderingKey(key));
        }
        consume(2);
        await().until(() -> started.size() == 1 && counts().inFlight() == 3);
        grid.silence(true);
        grid.skip(LEASE);
        long writes = grid.count(Request.Write.class);
        gate.complete(true);
        await("an acknowledgement and two releases").until(() -> grid.count(Request.Write.class) >= writes + 3);
        assertThat(started).containsExactly("a1");

        grid.silence(false);
        await().until(() -> counts().acked() == 6);
        assertThat(started).hasSize(6).containsSubsequence("a1", "A1");
        assertThat(started).containsSubsequence("b1", "B1").containsSubsequence("c1", "C1");
    }

    @Test
    void listenerThatStopsAtALostLeaseDoesNotAcknowledge() {
        List<Boolean> held = new CopyOnWriteArrayList<>();
        queue.offer("a");
        consumers.add(QueueConsumer.start(queue, ConsumerSettings.DEFAULT.withLease(LEASE), element -> {
            held.add(Delivery.current().orElseThrow().isHeld());
            gate.join();
            held.add(Delivery.current().orElseThrow().isHeld());
        }));
        await().until(() -> held.size() == 1);
        assertThat(Delivery.current()).isEmpty();
        grid.skip(LEASE); // the cluster would still accept an acknowledgement
        gate.complete(true);
        await().until(() -> counts().inFlight() == 0);
        assertThat(held).containsExactly(true, false);
        assertThat(counts().acked()).isZero();
        assertThat(counts().waiting()).isOne();
    }

    @Test
    void elementsThatTheClusterHasRedeliveredDoNotStart() throws Exception {
        prefetch();
        grid.advanceLogTime(LEASE.multipliedBy(2));
        assertThat(queue.receive(3, Duration.ZERO, LEASE))
                .extracting(Delivery::element)
                .isEqualTo(THREE);
        assertStartsBeforeNewElement("a1");
    }
}
