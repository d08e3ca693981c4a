package io.ngrid.itests.sizes;

import static io.ngrid.itests.sizes.Limits.MAX_BYTES;
import static io.ngrid.itests.sizes.Limits.MIB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Handback;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeState;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testlog.LogCapture;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/** Three nodes with default limits, none of which may ever be degraded or suspended. */
final class WatchedCluster implements AutoCloseable {
    /** Far more than the log retains for an absent voter. */
    private static final int MAX_FILLER_BYTES = 1024 * MIB;

    /** The last call of a burst can wait for gigabytes of earlier answers. */
    private static final Duration OPERATION_TIMEOUT = Duration.ofMinutes(8);

    private final TestCluster nodes;
    private final LogCapture log;

    WatchedCluster(Path directory) {
        nodes = new TestCluster(directory, 3, NGridNodes::start)
                .with(config -> config.handback(Handback.OFF).operationTimeout(OPERATION_TIMEOUT))
                .start()
                .awaitReady();
        log = LogCapture.start();
    }

    NGridNode leader() {
        return await().pollDelay(Duration.ZERO)
                .until(() -> inState(NodeState.LEADER), found -> found.size() == 1)
                .get(0);
    }

    List<NGridNode> followers() {
        return await().pollDelay(Duration.ZERO).until(() -> inState(NodeState.FOLLOWER), found -> found.size() == 2);
    }

    private List<NGridNode> inState(NodeState state) {
        return nodes.all().stream().filter(node -> node.state() == state).toList();
    }

    /** Restarts a follower and makes it the leader, so that later answers come from the state that it has recovered. */
    void restartAsLeader(NGridNode follower) {
        NGridNode restarted = nodes.start(nodes.all().indexOf(follower) + 1);
        awaitReplicas();
        ((NodeAdmin) restarted).transferLeadership(restarted.id());
        nodes.awaitReady();
    }

    /** Writes until the leader has compacted its current log, so that a stopped follower needs a snapshot. */
    void compactLog() {
        NGridNode leader = leader();
        NodeAdmin view = (NodeAdmin) leader;
        DistributedQueue<Blob> filler = leader.queue("filler", Blob.CODEC);
        filler.clear();
        long end = view.statusNow().log().lastIndex();
        for (int bytes = 0; view.statusNow().log().firstIndex() <= end + 1; bytes += MAX_BYTES) {
            assertThat(bytes).as("bytes written without a compaction").isLessThan(MAX_FILLER_BYTES);
            filler.add(new Blob(0, MAX_BYTES));
            filler.clear();
        }
    }

    /** Waits until a write through each node has reached that node's replica, and with it all earlier writes. */
    void awaitReplicas() {
        nodes.awaitReady();
        for (NGridNode node : nodes.all()) {
            DistributedMap<String, String> probe = node.map("probe", Codecs.string(), Codecs.string());
            String value = UUID.randomUUID().toString();
            probe.put("last", value);
            await().pollDelay(Duration.ZERO).until(() -> value.equals(probe.getLocal("last")));
        }
    }

    /** Also reads the log, because a suspension can end between two checks. */
    void assertHealthy() {
        for (NGridNode node : nodes.all()) {
            assertThat(node.state())
                    .as("%s: %s", node.id(), node.reason())
                    .isNotIn(NodeState.DEGRADED, NodeState.REFUSED);
        }
        assertThat(log.linesWith("state=suspended")).isEmpty();
        assertThat(log.linesWith(" ERROR ")).isEmpty();
    }

    void clearLog() {
        log.clear();
    }

    @Override
    public void close() {
        try (log) {
            nodes.close();
        }
    }
}
