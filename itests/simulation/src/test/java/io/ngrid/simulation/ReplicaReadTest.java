package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.rpc.ClientCodec;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.Response;
import io.ngrid.spi.StateHash;
import io.ngrid.spi.message.BodyRequest;
import io.ngrid.spi.message.ClientRequest;
import io.ngrid.spi.message.ClientResponse;
import io.ngrid.spi.message.Heartbeat;
import io.ngrid.spi.message.Message;
import io.ngrid.spi.message.ReplicationAck;
import io.ngrid.testkit.Loss;
import io.ngrid.testkit.MemoryDisk;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** [R9] A follower's consumer gets its bodies from its own replica, and from the leader if that fails. */
class ReplicaReadTest {
    private static final long SECOND = SimulatedCluster.SECOND;
    private static final long TIMEOUT = 20 * SECOND;
    private static final int SIZE = 64 << 10;
    private static final int COUNT = 40;

    private final SimulatedCluster cluster =
            new SimulatedCluster(3, 0, 7, Duration.ofSeconds(1), 32 << 20, Components.real(), null);
    private final SimulatedNode follower = cluster.add(new SimulatedNode.Machine(), 50_000, 100_000);
    private final SimulatedNode other = cluster.add(new SimulatedNode.Machine(), 50_000, 100_000);
    private final SimulatedNode leader = cluster.add(new SimulatedNode.Machine(), 50_000, 100_000);

    private Predicate<Message> dropped = message -> false;
    private long responseBytes;
    private int abridged;
    private int resends;
    private long offered;
    private long consumed;
    private long comparedIndex;

    private void start() {
        cluster.startAll();
        cluster.time().runUntil(leader::isLeader, TIMEOUT);
        write(follower, new CatalogAction.CreateQueue(QueueSettings.of("orders", "bytes")));
        cluster.time().runFor(SECOND);
        cluster.network().dropped = message -> {
            count(message);
            return dropped.test(message);
        };
    }

    private void count(Message message) {
        if (message instanceof ClientResponse response) {
            responseBytes += response.body().length;
            for (Response each : ClientCodec.decodeResponses(response.body())) {
                abridged += each instanceof Response.Abridged ? 1 : 0;
            }
        } else if (message instanceof ClientRequest request) {
            for (Request each : ClientCodec.decodeRequests(request.body())) {
                resends += each instanceof Request.Write write && write.resent() ? 1 : 0;
            }
        }
    }

    private GridClient.WriteResult write(SimulatedNode node, Action action) {
        return cluster.await(node.client().write(action, TIMEOUT));
    }

    private void offer(int count, int size) {
        for (int i = 0; i < count; i++) {
            write(leader, new QueueAction.Offer("orders", List.of(Values.encode(++offered, size))));
        }
    }

    private void receive(int max) {
        check(write(follower, new DeliveryAction.Receive("orders", max, 1_000 * SECOND)), max);
    }

    private void check(GridClient.WriteResult result, int count) {
        assertThat(result.bodies()).hasSize(count);
        result.bodies().forEach(body -> assertThat(Values.decode(body)).isEqualTo(++consumed));
    }

    /** A batch of all elements has several parts. */
    @ParameterizedTest
    @ValueSource(ints = {1, COUNT})
    void leaderSendsNoReceivedBodies(int batch) {
        start();
        offer(COUNT, SIZE);
        for (int i = 0; i < COUNT / batch; i++) {
            receive(batch);
        }

        assertThat(responseBytes).isLessThan(SIZE / 10);
        assertThat(resends).isZero();
    }

    @Test
    void leaderSendsNoBodiesToAWaitingConsumer() {
        start();
        for (int i = 0; i < COUNT; i++) {
            CompletableFuture<GridClient.WriteResult> receive = follower.client()
                    .receiveWaiting(new DeliveryAction.Receive("orders", 1, 100 * SECOND), TIMEOUT, TIMEOUT);
            cluster.time().runFor(SECOND / 100);
            offer(1, SIZE);
            check(cluster.await(receive), 1);
        }

        assertThat(responseBytes).isLessThan(COUNT * SIZE / 10);
        assertThat(resends).isZero();
    }

    /** Without an announcement, the follower would learn of the offer's commit only 2 ms later [R4]. */
    @Test
    @Tag("slow")
    void localReadDoesNotWaitForTheNextEntry() {
        start();
        cluster.nodes().forEach(node -> node.machine().setFsyncLatency(100_000));
        for (int i = 0; i < COUNT; i++) {
            SimulatedNode consumer = i % 2 == 0 ? follower : other;
            CompletableFuture<GridClient.WriteResult> receive = consumer.client()
                    .receiveWaiting(new DeliveryAction.Receive("orders", 1, 100 * SECOND), TIMEOUT, TIMEOUT);
            cluster.time().runFor(SECOND / 100);
            long start = cluster.time().now();
            offer(1, SIZE);
            check(cluster.await(receive), 1);
            assertThat(cluster.time().now() - start).isLessThan(SECOND / 500);
        }
        assertThat(abridged).isEqualTo(COUNT);
    }

    @Test
    void smallResultsKeepTheirBodies() {
        start();
        offer(COUNT, 100);
        cluster.time().runFor(SECOND);
        receive(1);

        assertThat(abridged).isZero();
    }

    /** Without its acknowledgements, the leader stops sending entries to the follower. */
    @Test
    void replicaThatIsBehindCausesNoFallback() {
        start();
        var storage = Objects.requireNonNull(cluster.configuration().voter(follower.id()))
                .storage();
        dropped = message ->
                message instanceof ReplicationAck ack && ack.storage().equals(storage);
        offer(COUNT, SIZE);
        for (int i = 0; i < COUNT; i++) {
            receive(1);
        }

        assertThat(responseBytes).isGreaterThan(COUNT * SIZE / 2);
        assertThat(resends).isZero();
    }

    /** The damage cannot be repaired, because no peer gets the requests for bodies. */
    @Test
    void replicaThatKeepsFailingIsTriedRarelyAndThenAgain() {
        start();
        offer(COUNT, SIZE);
        awaitFiles();
        follower.disk().files().stream().filter(ReplicaReadTest::hasBodies).forEach(this::damageBodies);
        dropped = message -> message instanceof BodyRequest;
        for (int i = 0; i < COUNT; i++) {
            receive(1);
        }
        assertThat(resends).isBetween(1, COUNT / 8);

        cluster.time().runFor(30 * SECOND);
        offer(2, SIZE);
        int before = abridged;
        receive(1);
        assertThat(abridged).isEqualTo(before + 1);
    }

    @Test
    void damagedReplicaFallsBackAndIsRepaired() {
        start();
        offer(COUNT, SIZE);
        awaitFiles();
        follower.disk().files().stream().filter(ReplicaReadTest::hasBodies).forEach(this::damageBodies);

        long start = cluster.time().now();
        receive(1);
        assertThat(cluster.time().now() - start).as("less than a backoff").isLessThan(SECOND / 50);
        assertThat(resends).isOne();

        cluster.time().runUntil(() -> follower.integrity().repairedElements() > 0, TIMEOUT);
        assertThat(follower.is(NodeState.FOLLOWER)).isTrue();
        receive(COUNT - 1);
    }

    /** The answer to the resend comes after the pause that the resend has started. */
    @Test
    void callFallsBackOnlyOnce() {
        start();
        offer(COUNT, SIZE);
        awaitFiles();
        follower.disk().files().stream().filter(ReplicaReadTest::hasBodies).forEach(this::damageBodies);
        dropped = message -> message instanceof BodyRequest;
        cluster.nodes().forEach(node -> node.machine().setFsyncLatency(SECOND / 5));

        receive(1);

        assertThat(resends).isOne();
    }

    /** [R6] The node cannot resend the call either, so the element returns when its lease ends. */
    @Test
    void degradedReplicaIsNotRead() {
        assertThat(receiveWhileDegrading()).isCompletedExceptionally();

        assertThat(abridged).isOne();
        check(
                cluster.await(other.client()
                        .receiveWaiting(new DeliveryAction.Receive("orders", 1, SECOND), TIMEOUT, TIMEOUT)),
                1);
    }

    private CompletableFuture<GridClient.WriteResult> receiveWhileDegrading() {
        start();
        offer(1, SIZE);
        cluster.time().runFor(SECOND);
        leader.machine().setFsyncLatency(SECOND / 100);
        failNextFsync();
        var call = follower.client().write(new DeliveryAction.Receive("orders", 1, 5 * SECOND), 5 * SECOND);
        cluster.time().runUntil(call::isDone, TIMEOUT);
        assertThat(follower.is(NodeState.DEGRADED)).isTrue();
        return call;
    }

    private void failNextFsync() {
        follower.diskFault(true);
        follower.disk().failForce(path -> path.contains("/log/"), 1);
    }

    /** What happens while the response to a poll is on its way. */
    enum Event {
        DEGRADATION,
        DEGRADATION_WITHOUT_QUORUM,
        REMOVAL,
        CLOSE,
        TRANSFER,
        DIVISION
    }

    /** The batch has several parts. */
    @ParameterizedTest
    @EnumSource
    void pollCompletesAlthoughItsReplicaFails(Event event) {
        start();
        offer(COUNT, SIZE);
        awaitFiles();
        follower.disk().files().stream().filter(ReplicaReadTest::hasBodies).forEach(this::damageBodies);
        dropped = message -> message instanceof BodyRequest;
        Link link = cluster.network().link(leader.id(), follower.id());
        link.minDelayNanos = 2 * SECOND / 5;
        link.maxDelayNanos = link.minDelayNanos;
        long before = responseBytes;

        CompletableFuture<GridClient.WriteResult> poll =
                follower.client().write(new QueueAction.Poll("orders", 10), 5 * SECOND);
        cluster.time().runUntil(() -> responseBytes > before, TIMEOUT);
        cluster.time().runFor(SECOND / 50);
        BooleanSupplier happened = cause(event);

        check(cluster.await(poll), 10);
        cluster.time().runUntil(happened, TIMEOUT);
    }

    /** Returns whether the event has taken effect. */
    private BooleanSupplier cause(Event event) {
        return switch (event) {
            case DEGRADATION, DEGRADATION_WITHOUT_QUORUM -> {
                failNextFsync();
                if (event == Event.DEGRADATION_WITHOUT_QUORUM) {
                    other.crash(Loss.NONE);
                }
                yield () -> follower.is(NodeState.DEGRADED);
            }
            case REMOVAL -> {
                var _ = leader.change(operations -> operations.remove(follower.id()));
                yield () -> follower.is(NodeState.REFUSED);
            }
            case CLOSE -> {
                follower.retire();
                yield follower::isRetired;
            }
            case TRANSFER -> {
                var _ = leader.change(
                        operations -> operations.transferLeadership(other.id()).thenApply(String::valueOf));
                yield other::isLeader;
            }
            case DIVISION -> {
                cluster.nodes()
                        .forEach(node -> node.diskFault(true)); // the simulator expects no other cause of DEGRADED
                cluster.network().altered = this::withHashOfItsOwn;
                yield () -> cluster.nodes().stream().allMatch(node -> node.is(NodeState.DEGRADED));
            }
        };
    }

    /** All nodes report the leader's index, so that the leader does not wait for the slow follower's hash. */
    private Message withHashOfItsOwn(NodeId from, Message message) {
        if (message instanceof Heartbeat beat) {
            comparedIndex = Math.max(comparedIndex, beat.state().index());
        }
        return message instanceof Heartbeat beat
                ? new Heartbeat(
                        beat.epoch(),
                        beat.leader(),
                        beat.last(),
                        beat.commitIndex(),
                        beat.releaseIndex(),
                        beat.reachable(),
                        beat.lostLeader(),
                        beat.forfeits(),
                        beat.healthy(),
                        beat.full(),
                        beat.round(),
                        beat.echoRound(),
                        beat.echoEpoch(),
                        beat.replyRequested(),
                        new StateHash(comparedIndex, from.value().hashCode()),
                        beat.refusesWrites(),
                        beat.queuesMemoryMax(),
                        beat.size())
                : message;
    }

    /** Waits until the follower has the bodies only on its disk. */
    private void awaitFiles() {
        long index = cluster.monitor().logs.committedIndex();
        while (Objects.requireNonNull(follower.status()).applied().checkpointIndex() < index) {
            write(leader, new CatalogAction.CreateQueue(QueueSettings.of("filler", "bytes")));
            write(leader, new QueueAction.Offer("filler", List.of(new byte[SIZE])));
            cluster.time().runFor(SECOND);
        }
        cluster.time().runFor(SECOND);
    }

    private static boolean hasBodies(String path) {
        return path.contains("/queues/");
    }

    private void damageBodies(String path) {
        cluster.hasDamagedElements = true;
        MemoryDisk disk = follower.disk();
        String content = new String(disk.content(path), StandardCharsets.ISO_8859_1);
        for (long value = 1; value <= offered; value++) {
            int offset = content.indexOf(new String(Values.encode(value, 0), StandardCharsets.ISO_8859_1));
            if (offset >= 0) {
                disk.flipBit(path, offset, 6);
            }
        }
    }

    @Test
    @Tag("proof")
    void ordinarySeedsReadFromReplicas() {
        AtomicInteger responses = new AtomicInteger();
        LongStream.rangeClosed(Plan.LAST_SEED_WITHOUT_SIZES + 1, Plan.LAST_SEED_WITHOUT_SIZES + 10)
                .takeWhile(seed -> responses.get() < 10)
                .forEach(seed -> Simulation.run(
                        seed, Options.any(), line -> responses.addAndGet(line.contains("Abridged[") ? 1 : 0)));

        assertThat(responses).hasValueGreaterThanOrEqualTo(10);
    }
}
