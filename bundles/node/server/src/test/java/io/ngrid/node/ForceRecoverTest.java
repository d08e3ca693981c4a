package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import io.ngrid.api.OfferOptions;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.testkit.MembershipChanges;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Forced recovery of the last node after two of three disks are lost [M7]. */
@Tag("slow")
class ForceRecoverTest {
    private static final Duration TIMEOUT = Timeouts.HANG;

    @TempDir
    Path directory;

    private TestCluster nodes;

    @BeforeEach
    void createCluster() {
        // Forced recovery waits for ten election timeouts.
        nodes = cluster(3);
    }

    private TestCluster cluster(int size) {
        return new TestCluster(directory, size, NGridNodes::start)
                .with(config -> config.heartbeat(Duration.ofMillis(50)).electionTimeout(Duration.ofMillis(500)));
    }

    @AfterEach
    void closeAll() {
        nodes.close();
    }

    private NodeAdmin view(int number) {
        return (NodeAdmin) nodes.node(number);
    }

    private NodeState state(int number) {
        return view(number).status().state();
    }

    private DistributedQueue<String> queue(int number) {
        return view(number).node().queue("q", Codecs.string());
    }

    /** Returns the dry-run report as soon as the node allows one. */
    private String dryRun(int number) {
        return await().atMost(TIMEOUT)
                .ignoreExceptionsMatching(e -> String.valueOf(e.getMessage()).contains("has just started")
                        || String.valueOf(e.getMessage()).contains("has a leader")
                        || String.valueOf(e.getMessage()).contains("recovery is not needed"))
                .until(() -> view(number).forceRecover(false), report -> report.contains("not reachable"));
    }

    @Test
    void lastNodeKeepsAcknowledgedWritesAndAdmitsNewMembers() throws Exception {
        nodes.start();
        List<String> elements =
                IntStream.range(0, 50).mapToObj(i -> "element-" + i).toList();
        for (String element : elements) {
            assertThat(queue(3).offer(element)).isTrue();
        }
        await().untilAsserted(() -> assertThatThrownBy(() -> view(3).forceRecover(true))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("leader, node-3"));
        String before = view(3).status().clusterId();

        nodes.stop(1);
        nodes.stop(2);
        assertThat(dryRun(3))
                .contains("node-3: its log ends at entry ", " (this node)")
                .contains("node-1: not reachable", "node-2: not reachable")
                .contains(
                        "recover on this node",
                        "May be lost: writes acknowledged after entry ",
                        "only on node-1, node-2.");
        assertThat(directory.resolve("node-3/recovery")).doesNotExist();
        assertThat(view(3).forceRecover(true)).contains("node-3 becomes a new cluster at its next start");
        long epoch = view(3).status().epoch();
        nodes.stop(3);

        nodes.start(3);
        await().atMost(TIMEOUT).until(() -> state(3) == NodeState.LEADER);
        assertThat(view(3).status().clusterId()).isNotEqualTo(before);
        assertThat(view(3).status().epoch()).isGreaterThan(epoch);
        assertThat(view(3).status().voters()).containsExactly(new NodeId("node-3"));
        assertThat(queue(3).size()).isEqualTo(elements.size());
        assertThat(queue(3).offer("later")).isTrue();
        assertThat(Files.readString(directory.resolve("node-3/recovered")))
                .contains("of cluster " + before, "by ngrid:force-recover");
        assertThat(directory.resolve("node-3/given-up/" + before + "/identity")).exists();
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(view(3).conditions().get("node-3"))
                        .anyMatch(condition ->
                                condition.advice().endsWith("ngrid:kept-files-delete given-up/" + before)));

        nodes.start(2); // with its old data
        await().atMost(TIMEOUT)
                .until(
                        () -> view(2).status().reason(),
                        reason -> reason.contains("cluster ID mismatch")
                                && reason.contains("set its data directory aside, and start it"));
        assertThat(view(3).status().voters()).containsExactly(new NodeId("node-3"));
        nodes.stop(2);

        nodes.start(2, config -> config.dataDirectory(directory.resolve("node-2-new")));
        await().atMost(TIMEOUT).until(() -> state(2) == NodeState.FOLLOWER);
        assertThat(await().atMost(TIMEOUT)
                        .ignoreExceptionsMatching(MembershipChanges::isPrematureOrMeetsElection)
                        .until(() -> view(3).promote(new NodeId("node-2")), Objects::nonNull))
                .contains("node-2 is a voter now");
        assertThat(queue(2).pollBatch(100)).startsWith("element-0").hasSize(51).endsWith("later");
    }

    @Test
    void skipsRecoveryIfLeaderWasElectedBeforeRestart() {
        nodes.start();
        assertThat(queue(3).offer("one")).isTrue();
        nodes.stop(1);
        nodes.stop(2);
        dryRun(3);
        assertThat(view(3).forceRecover(true)).contains("at its next start");
        nodes.start(2); // it was not lost after all
        await().atMost(TIMEOUT).until(() -> state(3) == NodeState.LEADER);
        String cluster = view(3).status().clusterId();
        assertThat(queue(3).offer("two")).isTrue();
        await().untilAsserted(() ->
                assertThatThrownBy(() -> view(2).forceRecover(false)).hasMessageContaining("leader, node-"));

        nodes.stop(3);
        nodes.start(3);
        await().atMost(TIMEOUT).until(() -> state(3) == NodeState.LEADER || state(3) == NodeState.FOLLOWER);
        assertThat(view(3).status().clusterId())
                .as("the recovery marker was stale")
                .isEqualTo(cluster);
        assertThat(directory.resolve("node-3/recovery")).doesNotExist();
        assertThat(queue(3).pollBatch(10)).containsExactly("one", "two");
    }

    @Test
    void recoversOnALearnerThatHasTheLongestLog() {
        nodes = cluster(4);
        nodes.with(config -> config.peers(nodes.addresses(1, 2, 3))).start();
        queue(1).add("early");
        nodes.stop(1);
        queue(4).add("only on the learner");
        nodes.node(4).catchUp();
        long lost = queue(3).offer("sequence", OfferOptions.NONE).sequence();
        nodes.stop(2);
        nodes.stop(3);
        nodes.start(1);

        await().atMost(TIMEOUT).until(() -> dryRun(1), report -> report.contains("node-4 (learner): its log ends"));
        assertThat(dryRun(1)).contains("node-4 has the longest undamaged log: recover on that node");
        assertThatThrownBy(() -> view(1).forceRecover(true)).hasMessageContaining("node-4 has a longer");
        assertThat(dryRun(4)).contains("recover on this node");
        view(4).forceRecover(true);
        nodes.stop(1);
        nodes.start(4);
        assertThat(queue(4).pollBatch(2)).containsExactly("early", "only on the learner");
        assertThat(queue(4).offer("new", OfferOptions.NONE).sequence()).isGreaterThan(lost + 1_000_000);
    }

    @Test
    void aRemovedNodeCannotStartASecondCluster() {
        nodes.start().awaitReady();
        await().atMost(TIMEOUT)
                .ignoreExceptionsMatching(MembershipChanges::isPrematureOrMeetsElection)
                .until(() -> view(3).remove(new NodeId("node-1")), Objects::nonNull);
        await().atMost(TIMEOUT).until(() -> state(1) == NodeState.REFUSED);
        assertThatThrownBy(() -> view(1).forceRecover(true)).hasMessageContaining("node-1 was removed");
    }

    @Test
    void aVoterThatCannotOpenItsFilesIsNamedAndCausesNoRefusal() throws Exception {
        nodes.start();
        queue(1).add("one");
        nodes.node(1).catchUp();
        nodes.close();
        Files.writeString(directory.resolve("node-2/group-0/vote"), "damaged");
        nodes.start(1);
        nodes.start(2);

        await().atMost(TIMEOUT).until(() -> dryRun(1), report -> report.contains("node-2: it cannot open its log"));
        assertThat(view(1).forceRecover(true)).contains("at its next start");
    }

    /** The layouts of docs/operate/two-servers.md that lose nothing. The lost half has the leader, or only followers. */
    @ParameterizedTest
    @CsvSource({"2, 1, 2", "2, 2, 1", "4, 1, 3", "4, 3, 1"})
    @Tag("slow")
    void halfOfAnEvenClusterHasEveryAcknowledgedWrite(int size, int firstSurvivor, int firstLost) {
        nodes = cluster(size).start().awaitReady();
        List<String> elements =
                IntStream.range(0, 50).mapToObj(i -> "element-" + i).toList();
        elements.forEach(queue(firstLost)::add);
        IntStream.range(firstLost, firstLost + size / 2).forEach(nodes::stop);
        List<Integer> survivors =
                IntStream.range(firstSurvivor, firstSurvivor + size / 2).boxed().toList();
        survivors.forEach(nodes::stop);
        survivors.forEach(nodes::start);

        for (int survivor : survivors) {
            await().until(
                            () -> dryRun(survivor),
                            report -> survivors.stream()
                                    .allMatch(other -> report.contains("node-" + other + ": its log ends")));
        }
        int best = survivors.stream()
                .filter(number -> dryRun(number).contains("recover on this node"))
                .findFirst()
                .orElseThrow();
        view(best).forceRecover(true);
        survivors.forEach(nodes::stop);
        nodes.start(best);

        assertThat(queue(best).pollBatch(100)).isEqualTo(elements);
    }
}
