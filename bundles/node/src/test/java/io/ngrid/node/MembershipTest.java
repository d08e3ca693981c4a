package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeState;
import io.ngrid.api.NotExecutedException;
import io.ngrid.spi.view.HealthCheck;
import io.ngrid.spi.view.MemberRole;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.NodeView;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** First peers [M2] and removals [M5] on real sockets and disks. */
class MembershipTest {
    private static final Duration SOON = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    private static NodeStatus status(NGridNode node) {
        return ((NodeView) node).status();
    }

    private static DistributedQueue<String> queue(NGridNode node) {
        return node.queue("q", Codecs.string());
    }

    private static void useAlone(NGridConfig config, String element) {
        NGridConfig alone = NGridConfig.builder()
                .nodeId(config.nodeId().value())
                .port(config.port())
                .dataDirectory(config.dataDirectory())
                .build();
        try (NGridNode node = NGridNodes.start(alone)) {
            assertThat(queue(node).offer(element)).isTrue();
        }
    }

    private static void awaitThreeHealthyVoters(Nodes nodes) {
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(nodes.all()).allSatisfy(node -> {
                    assertThat(HealthCheck.of(status(node))).allMatch(HealthCheck::ok);
                    assertThat(status(node).voters()).hasSize(3);
                    assertThat(status(node).quorums().replication()).isEqualTo(2);
                    assertThat(status(node).quorums().mayFail()).isEqualTo(1);
                }));
    }

    @Test
    void aNodeThatWasTriedAloneBecomesAClusterOfThreeVoters() {
        try (Nodes nodes = new Nodes(directory, 3)) {
            useAlone(nodes.config(1), "hello");
            awaitThreeHealthyVoters(nodes.start());
            nodes.node(1).close();
            assertThat(queue(nodes.node(2)).poll()).isEqualTo("hello");
        }
    }

    @Test
    void twoClustersWithDataAreKeptApartAndEveryNodeReportsIt() {
        try (Nodes nodes = new Nodes(directory, 3)) {
            useAlone(nodes.config(1), "first");
            useAlone(nodes.config(2), "second");
            nodes.start();
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(nodes.all())
                            .allSatisfy(node -> assertThat(HealthCheck.of(status(node)))
                                    .filteredOn(check -> !check.ok())
                                    .singleElement()
                                    .asString()
                                    .contains("FAIL quorum", "another cluster answers at", "ngrid:restore --append")));
            assertThat(nodes.all()).allMatch(node -> status(node).voters().size() == 1);
            assertThat(queue(nodes.node(1)).pollBatch(10)).containsExactly("first");
            assertThat(queue(nodes.node(2)).pollBatch(10)).containsExactly("second");
        }
    }

    @Test
    void aRemovedNodeServesNoCallAndIsDisconnected() {
        try (Nodes nodes = new Nodes(directory, 3).start()) {
            NGridNode removed = nodes.node(1);
            NGridNode leader = nodes.node(3);
            DistributedQueue<String> queue = queue(removed);
            DistributedMap<String, String> map = removed.map("m", Codecs.string(), Codecs.string());
            assertThat(queue.offer("kept")).isTrue();
            map.put("key", "value");
            awaitThreeHealthyVoters(nodes);
            await().atMost(SOON).until(() -> leader.state() == NodeState.LEADER);

            ((NodeView) leader).remove(removed.id());
            await().atMost(SOON).until(() -> status(removed).role() == MemberRole.REMOVED);
            await().atMost(SOON)
                    .until(() -> status(removed).peers().stream().noneMatch(NodeStatus.PeerView::connected));
            for (Runnable call : new Runnable[] {queue::poll, () -> queue.offer("x"), () -> map.getLocal("key")}) {
                assertThatThrownBy(call::run)
                        .isInstanceOf(NotExecutedException.class)
                        .hasMessageContaining("was removed from the cluster");
            }
            assertThat(queue(leader).pollBatch(10)).containsExactly("kept");
        }
    }
}
