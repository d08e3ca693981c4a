package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import io.ngrid.api.QueueConsumer;
import io.ngrid.runtime.BundleAware;
import io.ngrid.runtime.ContainerProblem;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.ClusterEvent;
import io.ngrid.spi.view.ConsumerReport;
import io.ngrid.spi.view.NodeReport;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What operators see and do from any node, over real sockets and disks. */
class ManagementExchangeTest {
    private static final Actor ALICE = new Actor("alice", Actor.Channel.SHELL);

    record Order(String id, int amount) {}

    @TempDir
    Path directory;

    /** Otherwise, the receives of a gateway would be counted in addition to its clients. */
    @Test
    void bundleThatUsesTheNodeServiceIsAConsumerUnderItsName() {
        try (TestCluster cluster = formed(1)) {
            NGridNode service = ((RunningNode) cluster.node(1)).withLocksOf("server [9]");
            assertThat(service.queue("orders", Codecs.string()).poll()).isNull();

            List<ConsumerReport> consumers = await().atMost(Timeouts.HANG)
                    .until(
                            () -> view(cluster, 1).reports().stream()
                                    .flatMap(report -> report.consumers().stream())
                                    .toList(),
                            reported -> !reported.isEmpty());
            assertThat(consumers).extracting(ConsumerReport::bundle).containsExactly("server [9]");
        }
    }

    @Test
    void everyNodeSeesTheConsumersAndLatenciesOfAllNodes() throws InterruptedException {
        try (TestCluster cluster = formed(3)) {
            NGridNode shop = ((BundleAware) cluster.node(1)).forBundle("shop [7]");
            DistributedQueue<String> queue = shop.queue("orders", Codecs.string());
            CountDownLatch handled = new CountDownLatch(1);
            view(cluster, 2).managedNode().queue("orders", Codecs.string()).poll();
            try (QueueConsumer worker =
                    QueueConsumer.start(queue, ConsumerSettings.DEFAULT, element -> handled.countDown())) {
                cluster.node(2).queue("orders", Codecs.string()).put("a");
                handled.await();
                await().atMost(Timeouts.HANG).untilAsserted(() -> {
                    List<NodeReport> reports = view(cluster, 2).reports();
                    assertThat(reports).hasSize(3).allSatisfy(report -> {
                        assertThat(report.fsyncs().samples()).isPositive();
                        assertThat(report.diskFreeBytes()).isBetween(1L, report.diskTotalBytes());
                        assertThat(report.certificateExpiryMillis()).isZero();
                    });
                    assertThat(reports)
                            .flatExtracting(NodeReport::consumers)
                            .extracting(
                                    ConsumerReport::queue,
                                    ConsumerReport::node,
                                    ConsumerReport::bundle,
                                    consumer -> consumer.handling().samples())
                            .containsExactly(tuple("orders", "node-1", "shop [7]", 1L));
                    assertThat(reports)
                            .filteredOn(report -> report.state() == NodeState.LEADER)
                            .singleElement()
                            .satisfies(leader -> assertThat(leader.acks()).hasSize(2));
                    assertThat(reports)
                            .filteredOn(report -> report.node().equals("node-2"))
                            .allSatisfy(report ->
                                    assertThat(report.writes().samples()).isPositive());
                });
                assertThat(worker.isSuspended()).isFalse();
            }
        }
    }

    @Test
    void everyNodeSeesHoldersAndProblems() throws InterruptedException {
        try (TestCluster cluster = formed(2)) {
            BundleAware first = (BundleAware) cluster.node(1);
            ContainerProblem problem =
                    new ContainerProblem(ContainerProblem.Kind.FILE_IGNORED, "", "a.cfg", "x".repeat(5_000));
            first.reportProblems(() -> Collections.nCopies(101, problem));
            DistributedQueue<String> queue = first.forBundle("shop [7]").queue("orders", Codecs.string());
            queue.addAll(List.of("hangs", "is prefetched"));
            CountDownLatch finish = new CountDownLatch(1);
            QueueConsumer worker =
                    QueueConsumer.start(queue, ConsumerSettings.DEFAULT.withPrefetch(10), element -> finish.await());
            try {
                await().atMost(Timeouts.HANG)
                        .untilAsserted(() -> assertThat(view(cluster, 2).reports())
                                .filteredOn(report -> report.node().equals("node-1"))
                                .singleElement()
                                .satisfies(report -> {
                                    assertThat(report.consumers())
                                            .extracting(ConsumerReport::held, ConsumerReport::longestSequence)
                                            .containsExactly(tuple(2, 1L));
                                    assertThat(report.problems())
                                            .hasSize(100)
                                            .allMatch(each -> each.detail().length() < 1_010);
                                }));
                for (int node = 1; node <= 2; node++) {
                    NodeAdmin asking = view(cluster, node);
                    await().atMost(Timeouts.HANG)
                            .untilAsserted(() -> assertThat(asking.holders("node-1", "orders", List.of(2L, 3L)))
                                    .containsOnlyKeys(2L)
                                    .allSatisfy((sequence, holder) ->
                                            assertThat(holder.consumer()).isEqualTo("shop [7]")));
                }
                assertThat(view(cluster, 2).holders("node-9", "orders", List.of(1L)))
                        .isEmpty();
            } finally {
                finish.countDown();
                worker.close();
            }
            assertThat(view(cluster, 1).holders("node-1", "orders", List.of(1L, 2L)))
                    .isEmpty();
        }
    }

    @Test
    void eventsReachAbsentNodesAndSurviveARestartOfAll() {
        try (TestCluster cluster = formed(3)) {
            cluster.node(1).close();
            ((BundleAware) cluster.node(2))
                    .forBundle("shop [7]")
                    .queue("orders", Codecs.string())
                    .clear();
            cluster.node(3).close();
            view(cluster, 2).audit(ALICE, "queue-purge", "orders\n" + "x".repeat(1_000), false, "no quorum");
            cluster.node(2).close();
            try (NGridNode second = NGridNodes.start(cluster.config(2))) {
                List<ClusterEvent> saved = ((NodeAdmin) second).events();
                assertThat(saved)
                        .extracting(
                                ClusterEvent::user,
                                ClusterEvent::channel,
                                ClusterEvent::action,
                                ClusterEvent::succeeded)
                        .containsSubsequence(
                                tuple("alice", Actor.Channel.SHELL, "queue-purge", false),
                                tuple("shop [7]", Actor.Channel.JAVA, "queue-purge", true));
                assertThat(saved)
                        .allSatisfy(event ->
                                assertThat(event.target()).doesNotContain("\n").hasSizeLessThan(210));
                try (NGridNode first = NGridNodes.start(cluster.config(1))) {
                    await().atMost(Timeouts.HANG)
                            .untilAsserted(() -> assertThat(((NodeAdmin) first).events())
                                    .containsAll(saved)
                                    .doesNotHaveDuplicates()
                                    .extracting(ClusterEvent::action)
                                    .contains("leader-elected", "node-started"));
                }
            }
        }
    }

    @Test
    void followersForwardClusterOperationsAndTheirErrors() {
        try (TestCluster cluster = formed(3)) {
            NodeAdmin follower = view(cluster, 1);
            assertThatThrownBy(() -> follower.promote(new NodeId("node-9")))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("node-9");
            assertThat(follower.upgrade(false)).contains("the highest that this version supports");
            follower.replicationQuorum(3);
            assertThat(view(cluster, 3).statusNow().quorums().replication()).isEqualTo(3);
            follower.replicationQuorum(0);
            assertThat(follower.remove(new NodeId("node-1")))
                    .as("its own removal")
                    .isEqualTo("node-1 is removed; voters: node-2, node-3");
            assertThat(view(cluster, 2).remove(new NodeId("node-3")))
                    .as("the leader's removal")
                    .startsWith("node-3 is removed");
            await().atMost(Timeouts.HANG)
                    .untilAsserted(() -> assertThat(view(cluster, 2).events())
                            .filteredOn(event -> event.action().equals("voter-removed"))
                            .extracting(ClusterEvent::target)
                            .containsExactly("node-3", "node-1"));
        }
    }

    @Test
    void showsFieldsOnlyWhileAnApplicationHasTheCodec() throws InterruptedException {
        try (TestCluster cluster = formed(1)) {
            NodeAdmin view = view(cluster, 1);
            DistributedQueue<Order> queue = cluster.node(1)
                    .queue("orders", Codecs.<Order>kryo(getClass().getClassLoader(), Order.class));
            queue.put(new Order("<a>", 2));
            byte[] body = queue.admin().get(1).orElseThrow().bytes();
            view.statusNow();
            assertThat(view.describeElement("orders", body)).contains("{\"id\":\"<a>\",\"amount\":2}");
            assertThat(view.describeElement("orders.dlq", body)).isPresent();
            assertThat(view.describeElement("orders", new byte[] {-1})).isEmpty();
            assertThat(view.describeElement("other", body)).isEmpty();
            java.lang.ref.Reference.reachabilityFence(queue);
        }
    }

    @Test
    void codecsAreNotRetained() {
        OpenCodecs codecs = new OpenCodecs();
        Codec<Order> codec = Codecs.kryo(getClass().getClassLoader(), Order.class);
        byte[] body = codec.encode(new Order("a", 1));
        codecs.add("queue", "q", codec);
        assertThat(codecs.describe("queue", "q", "kryo", body)).isPresent();
        java.lang.ref.Reference.reachabilityFence(codec);
        codec = null;
        await().atMost(Timeouts.HANG).until(() -> {
            System.gc();
            return codecs.describe("queue", "q", "kryo", body).isEmpty();
        });
    }

    private TestCluster formed(int size) {
        TestCluster cluster =
                new TestCluster(directory, size, NGridNodes::start).start().awaitReady();
        await().atMost(Timeouts.HANG)
                .until(() -> cluster.all().stream()
                        .allMatch(node -> node.canServe()
                                && node.leader()
                                        .equals(Optional.of(cluster.node(size).id()))));
        cluster.node(size).catchUp(); // a new leader refuses changes until it has applied its first entry
        return cluster;
    }

    private static NodeAdmin view(TestCluster cluster, int number) {
        return (NodeAdmin) cluster.node(number);
    }
}
