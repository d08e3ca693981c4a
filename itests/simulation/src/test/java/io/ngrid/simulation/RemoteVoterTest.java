package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.FullPolicy;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.node.settings.NodeSettings;
import io.ngrid.spi.view.Impairments;
import io.ngrid.spi.view.NodeStatus;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** [R7] The link to node-1 carries only a tenth of what the leader, node-3, is asked to write. */
@Tag("slow")
class RemoteVoterTest {
    private static final long SECOND = SimulatedCluster.SECOND;
    private static final long MILLI = 1_000_000L;
    private static final int SEGMENT = 64 << 10;
    private static final int BODY = 8 << 10;
    private static final int OFFERS_PER_SECOND = 100;

    private final SimulatedCluster cluster =
            new SimulatedCluster(3, 0, 7, Duration.ofSeconds(1), 32 << 20, Components.real(), null);
    private final Deque<CompletableFuture<?>> calls = new ArrayDeque<>();

    private void start(long maxLagBytes) {
        cluster.limits = new SizeLimits(1 << 20); // so that a snapshot has many chunks
        cluster.template().replicationLagMax(maxLagBytes);
        for (int i = 0; i < 3; i++) {
            SimulatedNode.Machine machine = new SimulatedNode.Machine();
            machine.segmentBytes = SEGMENT;
            cluster.add(machine, 50_000, MILLI);
        }
        cluster.startAll();
        cluster.time().runUntil(cluster.node(3)::isLeader, 20 * SECOND);
        QueueSettings latest = new QueueSettings("orders", "bytes", List.of(), 40, FullPolicy.DROP_OLDEST);
        cluster.await(cluster.node(3).client().write(new CatalogAction.CreateQueue(latest), 10 * SECOND));
        Link link = cluster.network().link(cluster.node(3).id(), cluster.node(1).id());
        link.bandwidth.bytesPerSecond = OFFERS_PER_SECOND * BODY / 10;
    }

    @Test
    void leaderNamesThrottlingVoterWithoutInterruption() {
        start(4 * SEGMENT);
        offerFor(5, () -> {});

        int offers =
                offerFor(10, () -> assertThat(impairments(3).throttlingVoters()).containsExactly("node-1"));

        assertThat(offers).isLessThan(10 * OFFERS_PER_SECOND / 2);
        cluster.time().runUntil(() -> impairments(3).throttlingVoters().isEmpty(), 10 * SECOND);
    }

    @Test
    void unlimitedLagNeitherThrottlesNorRetainsTheWholeLog() {
        start(NodeSettings.UNLIMITED_LAG);
        long epoch = status(3).epoch();

        int offers = offerFor(20, () -> {
            for (int node = 2; node <= 3; node++) {
                NodeStatus.LogView log = status(node).log();
                assertThat(log.lastIndex() - log.firstIndex()).isLessThan(20 * SEGMENT / BODY);
            }
        });

        assertThat(offers).isEqualTo(20 * OFFERS_PER_SECOND);
        assertThat(cluster.monitor().logs.installs())
                .as("snapshots complete under load")
                .isPositive();
        assertThat(status(3).epoch()).isEqualTo(epoch);
    }

    @Test
    void voterIsNoSpareUntilItHasCaughtUp() {
        start(NodeSettings.UNLIMITED_LAG);
        offerFor(10, () -> {});

        offerFor(
                10,
                () -> assertThat(List.of(1, 2, 3))
                        .allMatch(node -> status(node).quorums().mayFail() == 0));
        assertThat(impairments(3).votersBehind()).containsExactly("node-1");

        cluster.time().runUntil(() -> status(3).quorums().mayFail() == 1, 60 * SECOND);
        assertThat(status(1).applied().index()).isEqualTo(status(3).applied().index());
    }

    @Test
    void voterKeepsItsLockWhileItInstallsSnapshots() {
        start(NodeSettings.UNLIMITED_LAG);
        GridClient remote = cluster.node(1).client();
        long lease = 5 * SECOND;
        Result.Locked lock = (Result.Locked) cluster.await(
                        remote.write(new LockAction.Acquire("job", new UUID(1, 1), "test", lease), lease))
                .result();

        List<CompletableFuture<GridClient.WriteResult>> renewals = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            renewals.add(remote.renew(new LockAction.Renew("job", lock.token(), lease), 3 * lease / 5));
            offerFor(1, () -> assertThat(impairments(1).renewalDelayMillis()).isLessThan(1_500));
        }

        assertThat(renewals).map(renewal -> cluster.await(renewal).result()).containsOnly(new Result.Flag(true));
        assertThat(cluster.monitor().logs.installs()).isPositive();
    }

    /** Offers at a constant rate with at most 16 calls in flight, runs the check after each step, and returns the number of offers. */
    private int offerFor(int seconds, Runnable check) {
        int offers = 0;
        for (int i = 0; i < seconds * OFFERS_PER_SECOND; i++) {
            while (!calls.isEmpty() && calls.getFirst().isDone()) {
                calls.removeFirst().join();
            }
            if (calls.size() < 16) {
                calls.add(cluster.node(3)
                        .client()
                        .write(new QueueAction.Offer("orders", List.of(new byte[BODY])), 10 * SECOND));
                offers++;
            }
            cluster.time().runFor(SECOND / OFFERS_PER_SECOND);
            check.run();
        }
        return offers;
    }

    private NodeStatus status(int node) {
        return Objects.requireNonNull(cluster.node(node).status());
    }

    private Impairments impairments(int node) {
        return status(node).activity().stability().impairments();
    }
}
