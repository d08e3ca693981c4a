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
import io.ngrid.election.CoreElectionFactory;
import io.ngrid.replication.CoreReplicationFactory;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.transport.LocalIdentity;
import io.ngrid.spi.transport.TransportFactory;
import io.ngrid.spi.view.HealthCheck;
import io.ngrid.spi.view.MemberRole;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.storage.NqueueStorageFactory;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import io.ngrid.transport.NettyTransportFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** First peers [M2] and removals [M5] on real sockets and disks. */
class MembershipTest {
    private static final Duration TIMEOUT = Timeouts.HANG;

    @TempDir
    Path directory;

    /** Nodes wait for an election timeout before they start alone or disconnect a removed node. */
    private TestCluster threeNodes() {
        return new TestCluster(directory, 3, NGridNodes::start)
                .with(config -> config.electionTimeout(Timeouts.SHORT_ELECTION));
    }

    private static NodeStatus status(NGridNode node) {
        return ((NodeAdmin) node).status();
    }

    private static DistributedQueue<String> queue(NGridNode node) {
        return node.queue("q", Codecs.string());
    }

    private static NGridConfig.Builder alone(NGridConfig config) {
        return Timeouts.config()
                .electionTimeout(Timeouts.SHORT_ELECTION)
                .nodeId(config.nodeId().value())
                .port(config.port())
                .dataDirectory(config.dataDirectory());
    }

    private static void useAlone(NGridConfig config, String element) {
        try (NGridNode node = NGridNodes.start(alone(config).build())) {
            assertThat(queue(node).offer(element)).isTrue();
        }
    }

    private static void awaitThreeHealthyVoters(TestCluster nodes) {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(nodes.all()).allSatisfy(node -> {
                    assertThat(HealthCheck.of(status(node))).allMatch(HealthCheck::ok);
                    assertThat(status(node).voters()).hasSize(3);
                    assertThat(status(node).quorums().replication()).isEqualTo(2);
                    assertThat(status(node).quorums().mayFail()).isEqualTo(1);
                }));
    }

    @Test
    void singleNodeWithDataGrowsToThreeVoters() {
        try (TestCluster nodes = threeNodes()) {
            useAlone(nodes.config(1), "hello");
            awaitThreeHealthyVoters(nodes.start());
            nodes.node(1).close();
            assertThat(queue(nodes.node(2)).poll()).isEqualTo("hello");
        }
    }

    @Test
    void twoClustersWithDataAreKeptApartAndEveryNodeReportsIt() {
        try (TestCluster nodes = threeNodes()) {
            useAlone(nodes.config(1), "first");
            useAlone(nodes.config(2), "second");
            nodes.start();
            await().atMost(TIMEOUT)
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
    void aNodeWithDataOnlyInItsLogIsNeverProvisional() {
        NGridConfig config = new TestCluster(directory, 1, NGridNodes::start).config(1);
        useAlone(config, "kept");
        AtomicReference<LocalIdentity> beforeReplay = new AtomicReference<>();
        TransportFactory observed = (options, listener) -> {
            beforeReplay.set(options.identity().get());
            return new NettyTransportFactory().create(options, listener);
        };
        NGridNodes.start(
                        config,
                        observed,
                        new CoreElectionFactory(),
                        new CoreReplicationFactory(),
                        new NqueueStorageFactory())
                .close();
        assertThat(beforeReplay.get().provisional()).isFalse();
    }

    @Test
    void aNodeWithDataKeepsItWhenAnotherClusterHasAVoterWithItsId() {
        try (TestCluster nodes = threeNodes().start()) {
            awaitThreeHealthyVoters(nodes);
            nodes.node(2).close();
            NGridConfig.Builder separate = alone(nodes.config(2)).dataDirectory(directory.resolve("separate"));
            useAlone(separate.port(Ports.free(1)[0]).build(), "own");
            separate.port(nodes.config(2).port())
                    .peers(nodes.config(2).peers().stream()
                            .map(Object::toString)
                            .toArray(String[]::new));
            try (NGridNode node = NGridNodes.start(separate.build())) {
                await().atMost(TIMEOUT)
                        .until(() -> status(node).quorums().warning().contains("another cluster answers"));
                assertThat(queue(node).pollBatch(10)).containsExactly("own");
            }
        }
    }

    @Test
    void anEmptyNodeWithoutPeersYieldsToTheClusterThatHasAVoterWithItsId() {
        try (TestCluster nodes = threeNodes().start()) {
            assertThat(queue(nodes.node(3)).offer("shared")).isTrue();
            nodes.node(2).close();
            NGridConfig.Builder empty = alone(nodes.config(2)).dataDirectory(directory.resolve("empty"));
            try (NGridNode node = NGridNodes.start(empty.build())) { // without TLS, that cluster could be a stranger's
                await().atMost(TIMEOUT).until(() -> status(node).reason().contains("to peers on node-2"));
                assertThat(node.canServe()).isFalse();
            }
            try (NGridNode node = NGridNodes.start(empty.insecure(true).build())) {
                await().atMost(TIMEOUT).until(() -> status(node).role() == MemberRole.LEARNER);
                await().atMost(TIMEOUT).until(() -> status(node).reason().contains("ngrid:node-promote node-2"));
                assertThat(queue(node).poll()).isEqualTo("shared");
            }
        }
    }

    @Test
    void removedNodeRejectsCallsAndIsDisconnected() {
        try (TestCluster nodes = threeNodes().start()) {
            NGridNode removed = nodes.node(1);
            NGridNode leader = nodes.node(3);
            DistributedQueue<String> queue = queue(removed);
            DistributedMap<String, String> map = removed.map("m", Codecs.string(), Codecs.string());
            assertThat(queue.offer("kept")).isTrue();
            map.put("key", "value");
            awaitThreeHealthyVoters(nodes);
            await().ignoreExceptionsMatching(e -> leader.state() != NodeState.LEADER) // an election may intervene
                    .until(() -> ((NodeAdmin) leader).remove(removed.id()), Objects::nonNull);
            await().atMost(TIMEOUT).until(() -> status(removed).role() == MemberRole.REMOVED);
            await().atMost(TIMEOUT)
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
