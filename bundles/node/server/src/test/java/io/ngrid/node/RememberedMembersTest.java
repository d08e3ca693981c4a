package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.view.MemberRole;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.SetupProblem;
import io.ngrid.testkit.MembershipChanges;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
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

/** Nodes remember the voters' addresses [M6], and forget departed learners [M5]. All list nodes 1 to 3 as their peers. */
@Tag("slow")
class RememberedMembersTest {
    @TempDir
    Path directory;

    private TestCluster nodes;

    @BeforeEach
    void startCluster() {
        nodes = new TestCluster(directory, 9, NGridNodes::start);
        nodes.with(config -> config.peers(nodes.addresses(1, 2, 3))
                .heartbeat(Duration.ofMillis(50))
                .electionTimeout(Duration.ofMillis(500)));
        IntStream.rangeClosed(1, 3).forEach(nodes::start);
        queue(1).add("kept");
    }

    @AfterEach
    void closeAll() {
        nodes.close();
    }

    @Test
    void aClusterWhoseNodesWereAllReplacedSurvivesAFullRestart() {
        for (int old = 1; old <= 3; old++) {
            int added = old + 3;
            NodeId removed = id(old);
            nodes.start(added);
            await().atMost(Timeouts.HANG)
                    // A promotion that an election has interrupted can take effect before this node learns of it.
                    .ignoreExceptionsMatching(e -> MembershipChanges.isPrematureOrMeetsElection(e)
                            || String.valueOf(e.getMessage()).contains("a voter already"))
                    .until(() -> nodes.node(added).members().contains(id(added))
                            || !view(added).promote(id(added)).isEmpty());
            await().atMost(Timeouts.HANG)
                    .ignoreExceptionsMatching(MembershipChanges::isPrematureOrMeetsElection)
                    .until(() -> view(added).remove(removed), Objects::nonNull);
            assertThat(problems(added)).isEmpty();
            nodes.stop(old);
        }
        await().atMost(Timeouts.HANG)
                .untilAsserted(() -> assertThat(problems(4))
                        .singleElement()
                        .satisfies(problem -> assertThat(problem.kind()).isEqualTo(SetupProblem.Kind.PEERS_OUTDATED))
                        .extracting(SetupProblem::detail)
                        .asString()
                        .contains(nodes.addresses(5, 6)));

        IntStream.rangeClosed(4, 6).forEach(nodes::stop);
        IntStream.rangeClosed(4, 6).forEach(nodes::start);
        assertThat(queue(4).poll()).isEqualTo("kept");
    }

    @Test
    void aCopyWithOtherPeersNeverLearnsTheAddressesOfItsOriginal() {
        await().atMost(Timeouts.HANG)
                .until(() ->
                        peers(1).stream().filter(NodeStatus.PeerView::voter).count() == 2);
        IntStream.rangeClosed(1, 3).forEach(nodes::stop);
        for (int start = 0; start < 2; start++) {
            for (int number : List.of(7, 8)) { // the data of nodes 1 and 2 at other addresses
                nodes.start(
                        number,
                        config -> config.nodeId("node-" + (number - 6))
                                .dataDirectory(directory.resolve("node-" + (number - 6)))
                                .peers(nodes.addresses(7, 8, 9)));
            }
            assertThat(queue(7).peek()).isEqualTo("kept");
            assertThat(view(7).statusNow().peers())
                    .extracting(NodeStatus.PeerView::address)
                    .containsExactly(nodes.addresses(8));
        }
    }

    @Test
    void aDepartedLearnerCanBeRemovedAndThenCannotReturn() {
        nodes.start(4).catchUp();
        awaitListed(3, 4);
        nodes.stop(4);
        await().atMost(Timeouts.HANG)
                .until(() -> peers(3).stream().noneMatch(peer -> peer.node().equals(id(4))));
        assertThat(await().atMost(Timeouts.HANG)
                        .ignoreExceptionsMatching(MembershipChanges::isPrematureOrMeetsElection)
                        .until(() -> view(1).remove(id(4)), Objects::nonNull))
                .startsWith("node-4 is removed");
        assertThat(view(3).statusNow().peers()).noneMatch(peer -> peer.role() == MemberRole.LEARNER);
        assertThatThrownBy(() -> view(1).remove(id(5))).hasMessageContaining("node-5 is neither a voter nor a learner");

        nodes.start(4);
        await().atMost(Timeouts.HANG).until(() -> nodes.node(4).state() == NodeState.REFUSED);
    }

    @Test
    void aDepartedLearnerIsForgottenAndMayReturnButAVoterStays() {
        nodes.start(3, config -> config.option("forget.after", "1s"));
        nodes.start(4).catchUp();
        String storage = view(4).status().storageId();
        awaitListed(3, 1, 2, 4);
        nodes.stop(1);
        nodes.stop(4);
        await().atMost(Timeouts.HANG)
                .untilAsserted(() -> assertThat(peers(3))
                        .extracting(NodeStatus.PeerView::node)
                        .containsExactly(id(1), id(2)));

        nodes.start(4);
        assertThat(queue(4).poll()).isEqualTo("kept");
        assertThat(view(4).status().storageId()).isEqualTo(storage);
        awaitListed(3, 4);
    }

    private void awaitListed(int on, int... numbers) {
        await().atMost(Timeouts.HANG)
                .until(() -> IntStream.of(numbers)
                        .allMatch(number -> peers(on).stream()
                                .anyMatch(
                                        peer -> peer.connected() && peer.node().equals(id(number)))));
    }

    private List<SetupProblem> problems(int number) {
        return view(number).reports().stream()
                .filter(report -> report.node().equals("node-" + number))
                .flatMap(report -> report.problems().stream())
                .toList();
    }

    private List<NodeStatus.PeerView> peers(int number) {
        return view(number).status().peers();
    }

    private static NodeId id(int number) {
        return new NodeId("node-" + number);
    }

    private NodeAdmin view(int number) {
        return (NodeAdmin) nodes.node(number);
    }

    private DistributedQueue<String> queue(int number) {
        return nodes.node(number).queue("orders", Codecs.string());
    }
}
