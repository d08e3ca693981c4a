package io.ngrid.simulation;

import static io.ngrid.simulation.SimulatedCluster.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Single messages that take longer than the protocol's timeouts [E8]. */
@Tag("slow")
class SlowLinkTest {
    private static final long TIMEOUT = 100 * SECOND;
    private static final int MIB = 1 << 20;

    private SimulatedCluster cluster;
    private SimulatedNode leader;

    private void start(int size) {
        start(size, MIB);
    }

    private void start(int size, long maxLagBytes) {
        cluster = new SimulatedCluster(size, 0, 3, Duration.ofSeconds(1), 32 * MIB, Components.real(), null);
        cluster.template().replicationLagMax(maxLagBytes);
        for (int i = 0; i < size; i++) {
            SimulatedNode.Machine machine = new SimulatedNode.Machine();
            machine.segmentBytes = maxLagBytes / 8;
            leader = cluster.add(machine, 50_000, 1_000_000);
        }
        cluster.startAll();
        cluster.time().runUntil(leader::isLeader, TIMEOUT);
        cluster.await(
                leader.client().write(new CatalogAction.CreateQueue(QueueSettings.of("orders", "bytes")), TIMEOUT));
        cluster.time().runFor(SECOND);
    }

    private static CompletableFuture<?> offer(SimulatedNode node, int bytes) {
        return node.client().write(new QueueAction.Offer("orders", List.of(new byte[bytes])), TIMEOUT);
    }

    private static List<CompletableFuture<?>> backlog(SimulatedNode node, int count) {
        return Stream.<CompletableFuture<?>>generate(() -> offer(node, 64 << 10))
                .limit(count)
                .toList();
    }

    private static long epoch(SimulatedNode node) {
        return Objects.requireNonNull(node.status()).epoch();
    }

    private static long applied(SimulatedNode node) {
        return node.state() == null ? 0 : node.state().appliedIndex();
    }

    private Link link(int from, int to) {
        return cluster.network().link(cluster.node(from).id(), cluster.node(to).id());
    }

    @Test
    void largestElementPassesSevenSlowPortsWithoutAnElection() {
        start(7);
        long epoch = epoch(leader);
        cluster.network().limitPorts(10 * Bandwidth.MEGABIT);

        cluster.await(offer(cluster.node(1), (int) Action.MAX_BYTES));
        cluster.await(cluster.node(2).client().write(new QueueAction.Poll("orders", 1), TIMEOUT));

        assertThat(cluster.nodes()).allMatch(node -> epoch(node) == epoch);
    }

    /** The only follower that is left still sends an element, with which it began before it voted for another leader. */
    @Test
    void contactWithADeposedLeaderConfirmsNoRead() {
        start(3);
        link(1, 3).bandwidth.bytesPerSecond = Bandwidth.MEGABIT;
        var _ = offer(cluster.node(1), 2 * MIB);
        cluster.time().runFor(SECOND / 2);
        List.of(link(3, 1), link(3, 2), link(2, 3)).forEach(Link::cut);
        cluster.await(offer(cluster.node(2), 1));

        CompletableFuture<?> read = leader.client().read(new Query.QueueSize("orders"), TIMEOUT);
        cluster.time().runFor(SECOND);

        assertThat(leader.isLeader())
                .as("the contact keeps it from stepping down")
                .isTrue();
        assertThat(read).isNotDone();
    }

    @Test
    void voterThatReceivesOneSlowFrameIsNotLeftBehind() {
        start(3);
        link(3, 1).bandwidth.bytesPerSecond = 2 * Bandwidth.MEGABIT;
        cluster.await(offer(leader, 3 * MIB));
        long index = applied(leader);

        // The lag is approximate, so the throttle can admit one more write.
        cluster.await(offer(leader, 3 * MIB));
        cluster.await(offer(leader, 1));
        cluster.time().runFor(SECOND);

        assertThat(applied(cluster.node(1))).isGreaterThanOrEqualTo(index);
    }

    @Test
    void slowDisksAreNotMistakenForASlowLink() {
        start(3, 64 * MIB);
        cluster.nodes().forEach(node -> node.machine().setFsyncLatency(SECOND * 6 / 10));
        List<CompletableFuture<?>> calls = backlog(leader, 60);

        cluster.time().runFor(20 * SECOND);

        assertThat(calls).allMatch(CompletableFuture::isDone);
    }

    @Test
    void followerWithASlowDiskAndASlowLinkGetsItsResponses() {
        start(3, 64 * MIB);
        cluster.node(1).machine().setFsyncLatency(SECOND * 7 / 10);
        link(3, 1).bandwidth.bytesPerSecond = 2 * Bandwidth.MEGABIT;
        LoadLock lock = new LoadLock(cluster, cluster.node(1), 10 * SECOND);
        backlog(leader, 120);

        cluster.time().runFor(25 * SECOND);

        assertThat(lock.isHeld()).isTrue();
        assertThat(Objects.requireNonNull(leader.status())
                        .activity()
                        .stability()
                        .impairments()
                        .votersBehind())
                .containsExactly("node-1");
    }

    @Test
    void operatorTransfersLeadershipDuringABacklog() {
        start(3, 64 * MIB);
        cluster.network().limitPorts(10 * Bandwidth.MEGABIT);
        cluster.nodes().forEach(node -> backlog(node, 80));
        cluster.time().runFor(10 * SECOND);

        cluster.await(leader.change(operations ->
                operations.transferLeadership(cluster.node(2).id()).thenApply(Object::toString)));

        cluster.time().runUntil(cluster.node(2)::isLeader, SECOND);
    }

    @Test
    void learnerIsPromotedWhileALargeElementIsInTransit() {
        start(3, 64 * MIB);
        cluster.node(1).crash();
        cluster.node(1).wipe();
        cluster.node(1).start();
        cluster.time().runFor(10 * SECOND);
        cluster.network().limitPorts(10 * Bandwidth.MEGABIT);
        var _ = offer(leader, 5 * MIB);
        cluster.time().runFor(SECOND / 2);

        cluster.await(
                leader.change(operations -> operations.promote(cluster.node(1).id())));

        assertThat(Objects.requireNonNull(cluster.configuration()).voters()).anyMatch(cluster.node(1)::is);
    }

    @Test
    void resultOvertakesTheElementsOfEarlierPolls() {
        start(3, 64 * MIB);
        for (int i = 0; i < 6; i++) {
            cluster.await(offer(leader, MIB));
        }
        cluster.time().runFor(SECOND);
        cluster.network().limitPorts(10 * Bandwidth.MEGABIT);
        var polls = Stream.generate(() -> cluster.node(1).client().write(new QueueAction.Poll("orders", 1), TIMEOUT))
                .limit(6)
                .toList();
        // With a slow disk, the follower cannot complete the call by itself [R5].
        cluster.node(1).machine().setFsyncLatency(10 * SECOND);
        cluster.time().runFor(SECOND / 10);

        cluster.await(offer(cluster.node(1), 1));

        assertThat(polls).filteredOn(CompletableFuture::isDone).hasSizeLessThan(3);
    }

    /** Only the leader's disk counts as slow [D3]. */
    @Test
    void leaderKeepsLeadingIfTheOtherDisksAreAlmostAsSlow() {
        start(3, 64 * MIB);
        long epoch = epoch(leader);
        cluster.nodes().forEach(node -> node.machine().setFsyncLatency(SECOND * (node == leader ? 22 : 18) / 100));

        for (int i = 0; i < 20; i++) {
            cluster.await(offer(leader, 1));
            cluster.time().runFor(2 * SECOND);
        }

        assertThat(epoch(leader)).isEqualTo(epoch);
    }

    @Test
    void snapshotChunksAreNotResentOnASlowLink() {
        start(3);
        cluster.node(1).crash();
        for (int i = 0; i < 24; i++) {
            cluster.await(offer(leader, MIB / 4));
        }
        cluster.time().runFor(TIMEOUT);
        long rate = 10 * Bandwidth.MEGABIT / 6;
        link(3, 1).bandwidth.bytesPerSecond = rate;

        cluster.node(1).start();
        cluster.time().runFor(8L * MIB * SECOND / rate);

        assertThat(cluster.monitor().logs.installs()).isEqualTo(1);
        assertThat(applied(cluster.node(1))).isEqualTo(applied(leader));
    }
}
