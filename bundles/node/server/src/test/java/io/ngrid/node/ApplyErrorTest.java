package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeId;
import io.ngrid.api.NodeInfo;
import io.ngrid.api.NodeState;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.election.CoreElectionFactory;
import io.ngrid.replication.CoreReplicationFactory;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.Member;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.election.Election;
import io.ngrid.spi.election.ElectionFactory;
import io.ngrid.spi.message.ClientRequest;
import io.ngrid.spi.message.ClientResponse;
import io.ngrid.spi.message.ReplicationRequest;
import io.ngrid.spi.transport.Peer;
import io.ngrid.spi.transport.TransportFactory;
import io.ngrid.spi.transport.TransportListener;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.storage.NqueueStorageFactory;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import io.ngrid.transport.NettyTransportFactory;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** H20: a failure on a lane degrades the node, unless it is a lack of memory, and no call is left hanging. */
class ApplyErrorTest {
    private static final Duration TIMEOUT = Timeouts.HANG;

    @TempDir
    Path directory;

    private final FaultyNodes starter = new FaultyNodes();

    private static DistributedQueue<String> queue(NGridNode node) {
        return node.queue("orders", Codecs.string());
    }

    private static NGridNode leaderOf(TestCluster nodes) {
        await().atMost(TIMEOUT).until(() -> nodes.all().stream().anyMatch(node -> node.state() == NodeState.LEADER));
        return nodes.all().stream()
                .filter(node -> node.state() == NodeState.LEADER)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void H20_errorInApplyDegradesLeaderAndOthersKeepCommittedEntries() throws Exception {
        TestCluster nodes = new TestCluster(directory, 3, starter::start).start();
        NGridNode leader = leaderOf(nodes);
        List<NGridNode> others =
                nodes.all().stream().filter(node -> node != leader).toList();
        queue(leader).put("a");

        starter.faults(leader).bodiesFail = true;
        CompletableFuture<Boolean> onLeader = queue(leader).offerAsync("b");
        CompletableFuture<Boolean> onFollower = queue(others.get(0)).offerAsync("c");

        await().atMost(TIMEOUT).until(() -> leader.state() == NodeState.DEGRADED);
        assertThat(leader.reason()).contains("StackOverflowError");
        assertThat(onFollower.get()).isTrue();
        starter.expireCalls(leader);
        assertThatThrownBy(() -> onLeader.get())
                .as("it was in the log")
                .hasCauseInstanceOf(OutcomeUnknownException.class)
                .hasMessageContaining("StackOverflowError");
        assertThat(queue(others.get(1)).pollBatch(10)).contains("a", "c").doesNotHaveDuplicates();
        assertThatThrownBy(() -> queue(leader).offer("d"))
                .isExactlyInstanceOf(NotExecutedException.class)
                .hasMessageContainingAll(leader.id().value(), "service")
                .hasMessageContaining("StackOverflowError");
        assertThat(CompletableFuture.runAsync(nodes::close)).succeedsWithin(TIMEOUT);
    }

    /** The entry is in the replication core but not in the log, so the core must not be used again. */
    @Test
    void H20_leaderStepsDownAfterErrorBeforeLogAppend() throws Exception {
        TestCluster nodes = new TestCluster(directory, 3, starter::start).start();
        NGridNode leader = leaderOf(nodes);
        NGridNode other =
                nodes.all().stream().filter(node -> node != leader).findFirst().orElseThrow();
        queue(leader).put("a");

        starter.faults(leader).logFails = true;
        CompletableFuture<Boolean> onLeader = queue(leader).offerAsync("b");

        await().atMost(TIMEOUT).until(() -> leader.state() == NodeState.DEGRADED);
        assertThat(leader.reason()).contains("StackOverflowError");
        starter.expireCalls(leader);
        assertThatThrownBy(() -> onLeader.get())
                .hasCauseInstanceOf(OutcomeUnknownException.class)
                .hasMessageContaining("StackOverflowError");
        assertThat(queue(other).offerAsync("c").get()).isTrue();
        assertThat(queue(other).pollBatch(10)).containsExactly("a", "c");
        assertThat(CompletableFuture.runAsync(nodes::close)).succeedsWithin(TIMEOUT);
    }

    /** The node replaces its transport, so it must listen on its port and reach its peers again. */
    @Test
    void D5_leaderThatRunsOutOfMemoryInApplyRejoinsAndExecutesItsCallOnce() throws Exception {
        try (TestCluster nodes = new TestCluster(directory, 3, starter::start).start()) {
            NGridNode leader = leaderOf(nodes);
            queue(leader).put("a");
            starter.faults(leader).error = new OutOfMemoryError("planned");
            starter.faults(leader).bodiesFail = true;
            CompletableFuture<Boolean> offer = queue(leader).offerAsync("b");

            await().atMost(TIMEOUT).until(() -> leader.reason().contains("out of memory"));
            assertThat(leader.state()).isNotEqualTo(NodeState.DEGRADED);
            starter.faults(leader).bodiesFail = false;

            assertThat(offer.get()).isTrue();
            assertThat(queue(leader).pollBatch(10)).containsExactly("a", "b");
        }
    }

    private NGridConfig singleNodeConfig() {
        return Timeouts.config()
                .port(Ports.free(1)[0])
                .dataDirectory(directory.resolve("alone"))
                .build();
    }

    /** Even the node's failure handler throws. */
    @Test
    void H02_callTimesOutWhenEveryTurnFails() throws Exception {
        AtomicBoolean fails = new AtomicBoolean();
        ElectionFactory failing = (options, random, now) -> {
            Election real = new CoreElectionFactory().create(options, random, now);
            return (Election) Proxy.newProxyInstance(
                    Election.class.getClassLoader(), new Class<?>[] {Election.class}, (self, method, arguments) -> {
                        if (fails.get() && method.getName().equals("handle")) {
                            throw new IllegalStateException("planned");
                        }
                        return method.invoke(real, arguments);
                    });
        };
        SkippingLanes lanes = new SkippingLanes(singleNodeConfig().nodeId());
        NGridNode node = FaultyNodes.start(singleNodeConfig(), lanes, failing, new NqueueStorageFactory());
        queue(node).put("a");
        fails.set(true);
        CompletableFuture<Boolean> offer = queue(node).offerAsync("b");
        lanes.expireCalls();
        assertThatThrownBy(offer::get).isInstanceOf(ExecutionException.class);
        assertThat(CompletableFuture.runAsync(node::close)).succeedsWithin(TIMEOUT);
    }

    private static boolean isApplied(NodeStatus status) {
        return status.applied().index() == status.log().lastIndex()
                && !status.queues().isEmpty();
    }

    @Test
    void dropsMalformedRequestButDegradesOnMalformedEntry() throws Exception {
        AtomicReference<TransportListener> inbound = new AtomicReference<>();
        TransportFactory capturing = (options, listener) -> {
            inbound.set(listener);
            return new NettyTransportFactory().create(options, listener);
        };
        NGridNode node = NGridNodes.start(
                singleNodeConfig(),
                capturing,
                new CoreElectionFactory(),
                new CoreReplicationFactory(),
                new NqueueStorageFactory());
        Member stranger = new Member(new NodeId("node-9"), new StorageId(new UUID(9, 9)));
        byte[] unreadable = {9, 9};
        queue(node).put("a");
        inbound.get()
                .connected(new Peer(
                        new NodeInfo(stranger.node(), "127.0.0.1", 1), stranger.storage(), null, FeatureLevel.LATEST));
        inbound.get().received(stranger, new ClientRequest(unreadable));
        inbound.get().received(stranger, new ClientResponse(unreadable));
        assertThat(queue(node).poll()).isEqualTo("a");

        NodeStatus status = await().atMost(TIMEOUT)
                .until(
                        ((RunningNode) node)::status,
                        now -> isApplied(now) && now.queues().get(0).polled() == 1);
        LogPosition last = new LogPosition(status.epoch(), status.log().lastIndex());
        LogEntry entry = new LogEntry(last.index() + 1, last.epoch() + 1, 0, EntryKind.CONFIGURATION, unreadable);
        inbound.get().received(stranger, new ReplicationRequest(last.epoch() + 1, last, 0, List.of(entry)));
        await().atMost(TIMEOUT).until(() -> node.state() == NodeState.DEGRADED);
        assertThat(node.reason()).contains("configuration entry has version 9");
        assertThat(CompletableFuture.runAsync(node::close)).succeedsWithin(TIMEOUT);
    }
}
