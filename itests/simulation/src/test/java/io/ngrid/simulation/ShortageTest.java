package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.MapSettings;
import io.ngrid.api.NodeState;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OverloadedException;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.StorageFullException;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.spi.storage.Shortage;
import io.ngrid.spi.view.NodeStatus;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node survives a shortage, names its cause, and recovers without a restart [D3]. */
class ShortageTest {
    private static final long SECOND = SimulatedCluster.SECOND;
    private static final String NO_DESCRIPTORS = Shortage.PROCESS_FILES.description();
    private static final Action OFFER = new QueueAction.Offer("orders", List.of(new byte[1_000]));
    private static final Action POLL = new QueueAction.Poll("orders", 1);

    /** Needs space only in the log, so a node with a full disk accepts it. */
    private static final Action REMOVE = new MapAction.Remove("prices", new byte[4_000], null);

    private SimulatedCluster cluster;

    @AfterEach
    void noNodeWasRestarted() {
        assertThat(cluster.nodes()).allMatch(node -> node.starts() == 1);
    }

    private void create(int nodes) {
        cluster = new SimulatedCluster(nodes, 0, 5);
        cluster.nodes().forEach(node -> node.machine().segmentBytes = 64 << 10);
    }

    private SimulatedNode start(int nodes) {
        create(nodes);
        cluster.startAll();
        SimulatedNode leader = cluster.node(nodes);
        cluster.time().runUntil(leader::isLeader, 20 * SECOND);
        write(leader, new CatalogAction.CreateQueue(QueueSettings.of("orders", "bytes")));
        write(leader, new CatalogAction.CreateMap(MapSettings.of("prices", "bytes", "bytes")));
        return leader;
    }

    private GridClient.WriteResult write(SimulatedNode node, Action action) {
        return cluster.await(node.client().write(action, 20 * SECOND));
    }

    private @Nullable Throwable failureOf(SimulatedNode node, Action action) {
        return cluster.await(node.client().write(action, 2 * SECOND).handle((done, failure) -> failure));
    }

    /** Afterwards the elements are only on disk, and the node has its reserve. */
    private void offerAndCheckpoint(SimulatedNode node, int elements) {
        for (int i = 0; i < elements; i++) {
            write(node, OFFER);
        }
        cluster.time().runFor(35 * SECOND);
    }

    private static NodeStatus status(SimulatedNode node) {
        return Objects.requireNonNull(node.status());
    }

    private static String note(SimulatedNode node) {
        return status(node).disk().note();
    }

    private void awaitHealthy(SimulatedNode node) {
        cluster.time().runUntil(() -> node.isLeader() && note(node).isEmpty(), 60 * SECOND);
    }

    /** From now on even overwrites in the log's files fail, as on a full copy-on-write file system. */
    private void suspend(SimulatedNode node) {
        node.disk().planShortage(Shortage.SPACE, 1, Integer.MAX_VALUE);
        node.client().write(new MapAction.Remove("prices", new byte[2], null), 20 * SECOND);
        cluster.time().runUntil(node::isSuspended, SECOND);
    }

    @Test
    @Tag("slow")
    void singleNodeServesPollsOnFullDisk() {
        SimulatedNode node = start(1);
        offerAndCheckpoint(node, 1_000);
        node.limitFreeSpace(0);
        cluster.time().runFor(2 * SECOND);

        assertThat(failureOf(node, OFFER)).isInstanceOf(StorageFullException.class);
        for (int i = 0; i < 1_000; i++) {
            assertThat(write(node, POLL).bodies()).hasSize(1);
            cluster.time().runFor(SECOND / 50);
        }

        awaitHealthy(node); // the polls have freed the space
        write(node, OFFER);
    }

    @Test
    void singleNodeWithStalledLogRejectsWritesAsNotExecuted() {
        SimulatedNode node = start(1);
        write(node, OFFER);
        node.limitFreeSpace(0);
        stall(node);

        assertThat(failureOf(node, POLL))
                .isInstanceOf(OverloadedException.class)
                .hasMessageContaining("cannot write its log; storage full");

        node.disk().capacity(Long.MAX_VALUE);
        assertThat(write(node, POLL).bodies()).hasSize(1);
    }

    /** Writes until the log needs a new segment that it cannot allocate. */
    private void stall(SimulatedNode node) {
        for (int writes = 0; failureOf(node, REMOVE) == null; writes++) {
            assertThat(writes).isLessThan(100);
        }
    }

    @Test
    @Tag("slow")
    void keepsReserveWhenLogLacksDescriptors() {
        SimulatedNode node = start(1);
        offerAndCheckpoint(node, 1);
        node.disk().descriptors(0);
        stall(node);

        assertThat(failureOf(node, OFFER)).hasMessageContaining(NO_DESCRIPTORS);
        assertThat(node.disk().files()).contains("group-0/reserve");

        node.disk().descriptors(Integer.MAX_VALUE);
        write(node, OFFER);
        awaitHealthy(node);
    }

    @Test
    void leaderWithoutDescriptorsReportsCauseAndTransfersLeadership() {
        SimulatedNode leader = start(3);
        offerAndCheckpoint(leader, 10);
        leader.disk().descriptors(0);

        cluster.time().runUntil(cluster.node(2)::isLeader, 5 * SECOND);
        assertThat(note(leader)).startsWith("shortage: ").contains(NO_DESCRIPTORS);
        assertThat(write(leader, POLL).bodies()).hasSize(1);

        leader.disk().descriptors(Integer.MAX_VALUE);
        awaitHealthy(leader);
    }

    @Test
    void reportsQuotaAlthoughDiskHasFreeSpace() {
        SimulatedNode node = start(1);
        node.disk().planShortage(Shortage.QUOTA, 1, Integer.MAX_VALUE);
        cluster.time().runFor(2 * SECOND);

        assertThat(note(node) + status(node).reason()).contains(Shortage.QUOTA.description());

        node.disk().clearFaults();
        awaitHealthy(node);
    }

    @Test
    void pollWaitsUntilElementIsReadable() {
        SimulatedNode node = start(1);
        offerAndCheckpoint(node, 10);
        node.disk().onForce(path -> node.disk().planShortage(Shortage.MEMORY, 1, 5)); // after the poll's entry
        CompletableFuture<GridClient.WriteResult> poll = node.client().write(POLL, 20 * SECOND);

        cluster.time().runUntil(() -> note(node).contains("cannot read body"), SECOND);
        node.disk().onForce(null);

        assertThat(cluster.await(poll).bodies()).hasSize(1);
        awaitHealthy(node);
    }

    @Test
    void callsOnSuspendedNodeWaitOrFailWithCause() {
        SimulatedNode node = start(1);
        suspend(node);
        CompletableFuture<GridClient.WriteResult> pending = node.client().write(OFFER, 30 * SECOND);

        assertThat(status(node).state()).isEqualTo(NodeState.STARTING);
        assertThat(failureOf(node, OFFER))
                .isInstanceOf(NotExecutedException.class)
                .hasMessageContaining(Shortage.SPACE.description());

        node.disk().clearFaults();
        cluster.await(pending);
        assertThat(write(node, POLL).bodies()).hasSize(1);
        assertThat(write(node, POLL).bodies()).isEmpty();
    }

    @Test
    @Tag("slow")
    void clusterContinuesWithoutSuspendedLeader() {
        SimulatedNode leader = start(3);
        suspend(leader);
        cluster.time().runUntil(cluster.node(2)::isLeader, 3 * SECOND);
        offerAndCheckpoint(cluster.node(1), 300);

        leader.disk().clearFaults();
        awaitHealthy(leader);
    }

    @Test
    void failedFsyncDuringResumeIsFatal() {
        SimulatedNode node = start(1);
        suspend(node);
        node.disk().clearFaults();
        node.diskFault(true);
        node.disk().failForce(path -> path.endsWith("/vote"), 1);

        cluster.time().runFor(10 * SECOND);
        assertThat(status(node).state()).isEqualTo(NodeState.DEGRADED);
    }

    @Test
    @Tag("slow")
    void shortageAtAnyStepOnlyDelaysFormation() {
        boolean triggered = true;
        for (int nth = 1; triggered; nth++) {
            create(2);
            SimulatedNode node = cluster.node(1);
            node.start();
            cluster.time().runFor(SECOND / 10);
            node.disk().planShortage(Shortage.SYSTEM_FILES, nth, 1);
            cluster.node(2).start();
            cluster.time().runUntil(() -> node.is(NodeState.FOLLOWER) || node.isLeader(), 10 * SECOND);
            triggered = node.disk().shortages() > 0;
        }
    }

    /**
     * A checkpoint that is temporarily unreadable must not be treated as corrupt, or the node would delete its data
     * [D2].
     */
    @Test
    @Tag("slow")
    void shortageAtAnyStepOnlyDelaysRecovery() {
        SimulatedNode node = start(1);
        byte[] severalBlocks = new byte[200_000];
        write(node, new MapAction.Put("prices", new byte[1], severalBlocks, MapAction.Condition.ALWAYS, 0));
        offerAndCheckpoint(node, 40);
        boolean triggered = true;
        for (int nth = 1; triggered; nth++) {
            suspend(node);
            long before = node.disk().shortages();
            node.disk().planShortage(Shortage.MEMORY, nth, 1);
            cluster.time().runUntil(node::isLeader, 20 * SECOND);
            triggered = node.disk().shortages() > before;
            node.disk().clearFaults();
            cluster.time().runUntil(() -> status(node).activity().pendingOperations() == 0, 20 * SECOND);
        }
        assertThat(write(node, new QueueAction.Poll("orders", 100)).bodies()).hasSize(40);
    }

    /** The shortage persists, so the cleanup of the partial checkpoint fails too. */
    @Test
    @Tag("slow")
    void shortageAtAnyCheckpointStepLosesNoElement() {
        SimulatedNode node = start(1);
        boolean triggered = true;
        for (int nth = 1; triggered; nth++) {
            long checkpoint = status(node).applied().checkpointIndex();
            long before = node.disk().shortages();
            write(node, new QueueAction.Offer("orders", List.of(new byte[40_000], new byte[40_000])));
            node.disk().planShortage(Shortage.SYSTEM_FILES, nth, 4);
            cluster.time().runUntil(() -> status(node).applied().checkpointIndex() > checkpoint, 90 * SECOND);
            triggered = node.disk().shortages() > before;
            node.disk().clearFaults();
            assertThat(write(node, new QueueAction.Poll("orders", 5)).bodies()).hasSize(2);
        }
    }
}
