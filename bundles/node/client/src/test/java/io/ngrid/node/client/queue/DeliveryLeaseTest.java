package io.ngrid.node.client.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Delivery;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.OneNodeGrid;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.state.DeliveryStanding;
import io.ngrid.node.state.GridState;
import io.ngrid.runtime.Standing;
import io.ngrid.runtime.WorkerDelivery;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.LogEntry;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a delivery knows of its lease. The node's clock and log time are advanced separately. */
class DeliveryLeaseTest {
    /** It counts as held for 40 minutes. */
    private static final Duration LEASE = Duration.ofMinutes(50);

    /** Shorter than the timeout of a call, so that it can end while one is pending. */
    private static final Duration SHORT_LEASE = Duration.ofSeconds(90);

    private final OneNodeGrid grid = new OneNodeGrid();
    private final ClusterQueue<String> queue = grid.queue("jobs");

    @BeforeEach
    void create() {
        queue.clear();
    }

    @AfterEach
    void close() {
        grid.close();
    }

    private Delivery<String> deliver(Duration lease) throws InterruptedException {
        queue.offer("a");
        return queue.receive(Duration.ZERO, lease).orElseThrow();
    }

    private Future<Delivery<String>> startReceive() {
        FutureTask<Delivery<String>> receive =
                new FutureTask<>(() -> queue.receive(LEASE, SHORT_LEASE).orElseThrow());
        new Thread(receive).start();
        return receive;
    }

    private static DeliveryRef ref(Delivery<?> delivery) {
        return new DeliveryRef(
                "jobs",
                delivery.id().queue(),
                delivery.sequence(),
                delivery.id().receipt());
    }

    @Test
    void isHeldForFourFifthsOfTheLeaseAndAgainAfterAnExtension() throws Exception {
        Delivery<String> delivery = deliver(LEASE);
        grid.skip(Duration.ofMinutes(35));
        delivery.extend(Duration.ofSeconds(1));
        grid.skip(Duration.ofSeconds(1));
        assertThat(delivery.isHeld()).as("never shortened").isTrue();
        grid.skip(Duration.ofMinutes(5));
        assertThat(delivery.isHeld()).isFalse();
        delivery.extendAsync(LEASE).get();
        assertThat(delivery.isHeld()).isTrue();
        delivery.ack();
        assertThat(delivery.isHeld()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ack", "ackAsync", "ackWith", "nack", "release", "reject"})
    void settledDeliveryIsNotHeldEvenIfTheReplicaLags(String call) throws Exception {
        Delivery<String> delivery = deliver(LEASE);
        switch (call) {
            case "ack" -> delivery.ack();
            case "ackAsync" -> delivery.ackAsync().get();
            case "ackWith" -> delivery.ackWith();
            case "nack" -> delivery.nack();
            case "release" -> delivery.release();
            default -> delivery.reject("unreadable");
        }
        grid.fakeLocalQueue(QueueSettings.of("jobs", "string"));
        assertThat(delivery.isHeld()).isFalse();
    }

    @Test
    void waitForAnElementDoesNotCount() throws Exception {
        Future<Delivery<String>> receive = startReceive();
        await().until(() -> grid.waiters("jobs") == 1);
        grid.skip(SHORT_LEASE);
        queue.offer("a");
        assertThat(receive.get().isHeld()).isTrue();
    }

    @Test
    void waitForTheResponseCounts() throws Exception {
        queue.offer("a");
        grid.silence(true);
        long sent = grid.count(Request.Write.class);
        Future<Delivery<String>> receive = startReceive();
        await().until(() -> grid.count(Request.Write.class) > sent);
        grid.skip(SHORT_LEASE);
        grid.silence(false);
        assertThat(receive.get().isHeld()).isFalse();
    }

    @Test
    void extensionCountsFromItsSending() throws Exception {
        Delivery<String> delivery = deliver(SHORT_LEASE);
        grid.silence(true);
        CompletableFuture<Void> extension = delivery.extendAsync(SHORT_LEASE);
        grid.skip(SHORT_LEASE);
        grid.silence(false);
        extension.get();
        assertThat(delivery.isHeld()).isFalse();
    }

    /** The proxy stands for a delivery of a node bundle that has been replaced. */
    @Test
    void resumedDeliveryKeepsItsRemainingLease() throws Exception {
        Delivery<String> original = deliver(LEASE);
        @SuppressWarnings("unchecked")
        Delivery<String> foreign = (Delivery<String>) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Delivery.class, WorkerDelivery.class},
                (proxy, method, args) -> method.invoke(original, args));
        grid.skip(Duration.ofMinutes(30));
        Delivery<String> resumed = queue.resume(foreign);
        assertThat(resumed.isHeld()).isTrue();
        grid.skip(Duration.ofMinutes(10));
        assertThat(resumed.isHeld()).isFalse();
    }

    @Test
    void replicaCountsOnlyOnceItHasAppliedTheReceive() throws Exception {
        GridState empty = grid.state();
        queue.admin().pause();
        GridState paused = grid.state();
        queue.admin().resume();
        Delivery<String> delivery = deliver(LEASE);
        for (GridState old : new GridState[] {GridState.EMPTY, empty, paused}) {
            assertThat(DeliveryStanding.of(old, ref(delivery), () -> 0)).isEqualTo(Standing.HELD);
        }

        queue.admin().pause();
        assertThat(WorkerDelivery.of(delivery).standing()).isEqualTo(Standing.PAUSED);
        assertThat(delivery.isHeld()).isTrue();
        grid.client
                .write(new CatalogAction.DeleteQueue("jobs", "jobs.dlq", true), grid.timeoutNanos)
                .join();
        assertThat(WorkerDelivery.of(delivery).standing()).isEqualTo(Standing.REMOVED);
    }

    @Test
    void deadlineShowsTheTimeOfTheReceiveUnlessAGracePeriodCoversIt() throws Exception {
        Duration lease = Duration.ofSeconds(1);
        grid.advanceLogTime(Duration.ofMinutes(1));
        DeliveryRef id = ref(deliver(lease));
        GridState state = grid.state();
        assertThat(DeliveryStanding.receiveTime(state, id, lease.toNanos()))
                .isBetween(state.time() - Duration.ofMillis(10).toNanos(), state.time());
        assertThat(DeliveryStanding.receiveTime(afterElection(state), id, lease.toNanos()))
                .isEqualTo(DeliveryStanding.UNKNOWN);
    }

    private static GridState afterElection(GridState state) {
        return state.apply(new LogEntry(state.appliedIndex() + 1, 2, state.time(), EntryKind.NO_OP, new byte[0]))
                .state();
    }

    /** At level 15, the cluster would not expire a released element yet, but deliver it again [Q8]. */
    @ParameterizedTest
    @CsvSource({"15, HELD", "16, EXPIRED"})
    void timeToLiveWaitsForTheGracePeriodOnlyAtLevel15(int level, Standing inGracePeriod) throws Exception {
        QueueSettings expiring =
                QueueSettings.of("jobs", "string").with(DeliverySettings.UNSET.withElementTtl(Duration.ofSeconds(1)));
        DeliveryRef id;
        GridState before;
        try (OneNodeGrid atLevel = new OneNodeGrid()) {
            atLevel.startAt(level);
            atLevel.client
                    .write(new CatalogAction.DefineQueue(expiring, false), atLevel.timeoutNanos)
                    .join();
            ClusterQueue<String> jobs = atLevel.queue("jobs");
            jobs.offer("a");
            id = ref(jobs.receive(Duration.ZERO, LEASE).orElseThrow());
            before = atLevel.state();
        }
        GridState elected = afterElection(before);
        long soon = before.time() + Duration.ofSeconds(2).toNanos();
        long later = before.time() + Duration.ofSeconds(5).toNanos();
        assertThat(DeliveryStanding.of(before, id, () -> soon)).isEqualTo(Standing.EXPIRED);
        assertThat(DeliveryStanding.of(elected, id, () -> soon)).isEqualTo(inGracePeriod);
        assertThat(DeliveryStanding.of(elected, id, () -> later)).isEqualTo(Standing.EXPIRED);
    }
}
