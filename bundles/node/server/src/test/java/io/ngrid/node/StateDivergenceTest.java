package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.NGridException;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** H06, H43: a node whose state has diverged from the log is detected and stops serving [R6]. */
class StateDivergenceTest {
    private static final Duration TIMEOUT = Timeouts.HANG;

    @TempDir
    Path directory;

    private final FaultyNodes starter = new FaultyNodes();

    private static NodeStatus status(NGridNode node) {
        return ((NodeAdmin) node).status();
    }

    private static DistributedMap<String, String> map(NGridNode node) {
        return node.map("m", Codecs.string(), Codecs.string());
    }

    private TestCluster twoNodesWithShortCalls() {
        return new TestCluster(directory, 2, starter::start)
                .with(config -> config.operationTimeout(Duration.ofSeconds(1)))
                .start();
    }

    private static NGridNode awaitLeader(TestCluster nodes) {
        await().atMost(TIMEOUT).until(() -> nodes.all().stream().anyMatch(node -> node.state() == NodeState.LEADER));
        return nodes.all().stream()
                .filter(node -> node.state() == NodeState.LEADER)
                .findFirst()
                .orElseThrow();
    }

    @Test
    @Tag("slow")
    void H43_divergedFollowerStopsServingAndOthersContinue() throws IOException {
        try (TestCluster nodes = new TestCluster(directory, 3, starter::start).start()) {
            NGridNode leader = awaitLeader(nodes);
            map(leader).put("a", "1");
            NGridNode follower = nodes.all().stream()
                    .filter(node -> node != leader)
                    .findFirst()
                    .orElseThrow();
            starter.faults(follower).flipsBits = true;
            map(leader).put("b", "rot");
            await().atMost(TIMEOUT).until(() -> follower.state() == NodeState.DEGRADED);
            assertThat(follower.reason())
                    .contains("majority")
                    .contains("state differs")
                    .contains(follower.id().value());
            assertThatThrownBy(() -> map(follower).getLocal("b"))
                    .isInstanceOf(NotExecutedException.class)
                    .hasMessageContaining("state differs");
            map(leader).put("c", "3");
            long last = status(leader).log().lastIndex();
            List<NGridNode> healthy =
                    nodes.all().stream().filter(node -> node != follower).toList();
            await().atMost(TIMEOUT)
                    .until(() -> healthy.stream()
                            .allMatch(node -> status(node).applied().agreedIndex() >= last));
            await().atMost(TIMEOUT) // an empty entry may follow, so wait for equal indexes
                    .until(() -> healthy.stream()
                                    .map(node -> status(node).applied())
                                    .map(applied -> applied.index() + " " + applied.hash())
                                    .distinct()
                                    .count()
                            == 1);
            assertThat(status(follower).applied().agreedIndex()).isLessThan(last);
        }
    }

    @Test
    @Tag("slow")
    void H43_divergedLeaderStepsDown() throws IOException {
        try (TestCluster nodes = new TestCluster(directory, 3, starter::start).start()) {
            NGridNode leader = awaitLeader(nodes);
            NodeId diverged = leader.id();
            map(leader).put("a", "1");
            starter.faults(leader).flipsBits = true;
            map(leader).put("b", "rot");
            await().atMost(TIMEOUT).until(() -> leader.state() == NodeState.DEGRADED);
            NGridNode other = nodes.all().stream()
                    .filter(node -> node != leader)
                    .findFirst()
                    .orElseThrow();
            await().atMost(TIMEOUT)
                    .until(() ->
                            other.leader().filter(id -> !id.equals(diverged)).isPresent());
            assertThat(map(other).get("b")).isEqualTo("rot");
            assertThat(map(other).put("b", "2")).isEqualTo("rot");
        }
    }

    /**
     * A call reports the reason when it times out, so the timeout is short. Calls that a busy machine delays are
     * retried.
     */
    @Test
    @Tag("slow")
    void H43_allNodesStopServingWithoutAgreeingMajority() throws IOException {
        try (TestCluster nodes = twoNodesWithShortCalls()) {
            divide(nodes);
            for (NGridNode node : nodes.all()) {
                assertThat(node.reason())
                        .contains("no majority")
                        .contains("node-1")
                        .contains("node-2");
                DistributedMap<String, String> quick = map(node);
                for (Runnable call : new Runnable[] {() -> quick.get("a"), () -> quick.put("a", "2")}) {
                    assertThat(await().until(
                                            () -> catchThrowable(call::run),
                                            thrown -> !(thrown instanceof OutcomeUnknownException)))
                            .isInstanceOf(NoQuorumException.class)
                            .hasMessageContaining("no majority");
                }
                assertThatThrownBy(() -> quick.getLocal("a")).isInstanceOf(NotExecutedException.class);
            }
        }
    }

    /** The reopened group replays the log correctly, and never learns that its predecessor was divided. */
    @Test
    @Tag("slow")
    void servesLocalReadsAgainWhenReopeningEndsDivision() throws IOException {
        try (TestCluster nodes = twoNodesWithShortCalls()) {
            NGridNode faulty = divide(nodes);
            starter.faults(faulty).flipsBits = false;
            starter.faults(faulty).shortageOnce = true;

            await().atMost(TIMEOUT).until(() -> nodes.all().stream().allMatch(NGridNode::canServe));
            await().atMost(TIMEOUT)
                    .ignoreException(NotExecutedException.class)
                    .until(() -> nodes.all().stream()
                            .allMatch(node -> "rot".equals(map(node).getLocal("b"))));
        }
    }

    /** Corrupts the state of the leader of two nodes, waits until both have stopped serving, and returns that leader. */
    private NGridNode divide(TestCluster nodes) {
        NGridNode leader = awaitLeader(nodes);
        await().ignoreExceptionsInstanceOf(NGridException.class)
                .untilAsserted(() -> map(leader).put("a", "1"));
        starter.faults(leader).flipsBits = true;
        await().ignoreExceptionsInstanceOf(NGridException.class).until(() -> {
            boolean degraded = nodes.all().stream().allMatch(node -> node.state() == NodeState.DEGRADED);
            if (!degraded) {
                map(leader).put("b", "rot");
            }
            return degraded;
        });
        return leader;
    }
}
