package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.NodeState;
import io.ngrid.election.CoreElectionFactory;
import io.ngrid.replication.CoreReplicationFactory;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.storage.NqueueStorageFactory;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Starting and restarting a node, and the errors that prevent a start. */
class NodeStartTest {
    @TempDir
    Path directory;

    private NGridConfig.Builder alone() {
        return Timeouts.config().port(Ports.free(1)[0]).dataDirectory(directory.resolve("data"));
    }

    @Test
    void singleNodeServesImmediatelyAndKeepsDataAcrossRestart() throws IOException {
        NGridConfig config = alone().build();
        try (NGridNode node = NGridNodes.start(config)) {
            DistributedQueue<String> queue = node.queue("orders", Codecs.string());
            assertThat(queue.offer("one")).isTrue();
            assertThat(queue.offer("two")).isTrue();
            assertThat(queue.poll()).isEqualTo("one");
            DistributedMap<String, String> map = node.map("prices", Codecs.string(), Codecs.string());
            assertThat(map.put("a", "1")).isNull();
            assertThat(node.state()).isEqualTo(NodeState.LEADER);
        }
        try (NGridNode node = NGridNodes.start(config)) {
            assertThat(node.queue("orders", Codecs.string()).poll()).isEqualTo("two");
            assertThat(node.queue("orders", Codecs.string()).poll()).isNull();
            assertThat(node.map("prices", Codecs.string(), Codecs.string()).get("a"))
                    .isEqualTo("1");
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aNodeThatStartedFromACheckpointLeavesNoFileOpen() throws IOException {
        NGridConfig config = alone().build();
        for (int start = 0; start < 2; start++) {
            try (NGridNode node = NGridNodes.start(config)) {
                node.queue("orders", Codecs.string()).add("one");
                ((NodeAdmin) node).backup(directory.resolve("backup-" + start), line -> {}); // takes a checkpoint
            }
        }
        try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
            assertThat(descriptors.flatMap(NodeStartTest::target)).noneMatch(file -> file.startsWith(directory));
        }
    }

    private static Stream<Path> target(Path descriptor) {
        try {
            return Stream.of(Files.readSymbolicLink(descriptor));
        } catch (IOException e) {
            return Stream.empty(); // closed concurrently
        }
    }

    /** Even before any call has completed on the callback lane. */
    @Test
    void aListenerMayMakeBlockingCalls() throws Exception {
        try (NGridNode node = NGridNodes.start(alone().build())) {
            CompletableFuture<Object> result = new CompletableFuture<>();
            node.addListener(changed -> {
                try {
                    result.complete(changed.queue("orders", Codecs.string()).offer("one"));
                } catch (RuntimeException e) {
                    result.complete(e);
                }
            });
            assertThat(result.get()).isEqualTo(true);
        }
    }

    /** Simulates a bundle with a missing class. The caller of start must not hang. */
    @Test
    void errorDuringStartIsThrownToCallerAndReleasesResources() {
        NGridConfig config = alone().build();
        LinkageError missing = new NoClassDefFoundError("io/netty/missing");
        assertTimeoutPreemptively(
                Timeouts.HANG,
                () -> assertThatThrownBy(() -> NGridNodes.start(
                                config,
                                (options, listener) -> {
                                    throw missing;
                                },
                                new CoreElectionFactory(),
                                new CoreReplicationFactory(),
                                new NqueueStorageFactory()))
                        .isInstanceOf(IllegalStateException.class)
                        .hasMessageContaining("io/netty/missing")
                        .hasCause(missing));
        try (NGridNode node = NGridNodes.start(config)) { // the directory lock was released
            assertThat(node.queue("orders", Codecs.string()).offer("one")).isTrue();
        }
    }

    @Test
    void aProvisionalNodeThatIsGivenPeersDropsItsCluster() throws IOException {
        try (TestCluster nodes = new TestCluster(directory, 3, NGridNodes::start)) {
            NGridConfig config = nodes.config(1);
            NGridConfig withoutPeers = Timeouts.config()
                    .nodeId("node-1")
                    .port(config.port())
                    .dataDirectory(config.dataDirectory())
                    .build();
            try (NGridNode node = NGridNodes.start(withoutPeers)) {
                // creating a queue does not count as data
                assertThat(node.queue("default", Codecs.string()).size()).isZero();
            }
            nodes.start();
            assertThat(nodes.node(1).queue("q", Codecs.string()).offer("x")).isTrue();
            assertThat(nodes.node(1).members()).hasSize(3);
        }
    }

    @Test
    void nodeWithDataAcceptsNewPeersButRejectsNewNodeId() throws IOException {
        NGridConfig config = alone().build();
        try (NGridNode node = NGridNodes.start(config)) {
            node.queue("orders", Codecs.string()).offer("one");
        }
        // A node with data waits for new peers for one election timeout.
        try (NGridNode node = NGridNodes.start(alone().peers("127.0.0.1:" + Ports.free(1)[0])
                .electionTimeout(Timeouts.SHORT_ELECTION)
                .build())) {
            assertThat(node.queue("orders", Codecs.string()).poll()).isEqualTo("one");
            node.queue("orders", Codecs.string()).offer("two");
        }
        assertThatThrownBy(() -> NGridNodes.start(alone().nodeId("node-9").build()))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("node.id")
                .hasMessageContaining("node-1");
    }

    /** The node searches for its peers indefinitely. */
    @Test
    void statusDoesNotBlockWhileForming() {
        try (NGridNode node =
                NGridNodes.start(alone().peers("127.0.0.1:" + Ports.free(1)[0]).build())) {
            NodeAdmin view = (NodeAdmin) node;
            // statusNow times out after a second. A busy machine may delay some calls that long; waiting for the
            // cluster would delay all of them.
            await().until(() -> {
                long startNanos = System.nanoTime();
                assertThat(view.statusNow().state()).isEqualTo(NodeState.FORMING);
                return System.nanoTime() - startNanos < TimeUnit.SECONDS.toNanos(1);
            });
            node.close();
            assertThat(view.statusNow().state()).isEqualTo(NodeState.CLOSED);
        }
    }

    @Test
    void rejectsNonLoopbackHostBeforeOpeningAnything() {
        NGridConfig open = alone().host("0.0.0.0").build();
        assertThatThrownBy(() -> NGridNodes.start(open))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageStartingWith("host = 0.0.0.0")
                .hasMessageContaining("insecure = true");
        assertThat(open.dataDirectory()).doesNotExist();
        NGridNodes.check(alone().host("0.0.0.0").insecure(true).build());
        NGridNodes.check(alone().host("localhost").build());
    }

    @Test
    void rejectsUnknownHost() {
        assertThatThrownBy(() ->
                        NGridNodes.start(alone().host("no-such-host.invalid").build()))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageStartingWith("host = no-such-host.invalid is not allowed");
    }

    @Test
    void rejectsPortInUse() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() ->
                            NGridNodes.start(alone().port(taken.getLocalPort()).build()))
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessageContaining(String.valueOf(taken.getLocalPort()));
        }
        try (NGridNode node = NGridNodes.start(alone().build())) { // the directory lock was released
            assertThat(node.queue("q", Codecs.string()).offer("x")).isTrue();
        }
    }

    @Test
    void rejectsCorruptDirectoryAndSuggestsRemedy() throws IOException {
        NGridConfig config = alone().build();
        try (NGridNode node = NGridNodes.start(config)) {
            node.queue("orders", Codecs.string()).offer("one");
        }
        Path identity = config.dataDirectory().resolve("identity");
        byte[] intact = Files.readAllBytes(identity);
        byte[] damaged = intact.clone();
        damaged[damaged.length / 2] ^= 1;
        Files.write(identity, damaged);
        assertStartFailsWithRemedy(config, "identity is corrupt");

        Files.write(identity, intact);
        try (Stream<Path> log = Files.list(config.dataDirectory().resolve("group-0/log"))) {
            for (Path segment : log.toList()) {
                Files.delete(segment);
            }
        }
        assertStartFailsWithRemedy(config, "group-0");
    }

    private static void assertStartFailsWithRemedy(NGridConfig config, String expected) {
        assertThatThrownBy(() -> NGridNodes.start(config))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(expected)
                .hasMessageContaining("Do not delete " + config.dataDirectory())
                .hasMessageContaining("move the directory aside, and run bin/ngrid-restore with the moved directory");
    }

    @Test
    void rejectsFileAsDataDirectory() throws IOException {
        Files.writeString(directory.resolve("data"), "a file");
        assertThatThrownBy(() -> NGridNodes.start(alone().build()))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("data.directory");
    }

    @Test
    void rejectsDirectoryInUse() throws IOException {
        try (NGridNode node = NGridNodes.start(alone().build())) {
            assertThat(node.id().value()).isEqualTo("node-1");
            assertThatThrownBy(() -> NGridNodes.start(alone().build()))
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessageContaining("in use");
        }
    }

    /** {@code ClientProxyTest} verifies in virtual time that the reason is reported before the timeout. */
    @Test
    void H03_nodeWithoutQuorumRejectsWritesWithReason() throws IOException {
        try (TestCluster nodes = new TestCluster(directory, 3, NGridNodes::start)) {
            NGridConfig config = nodes.config(1);
            SkippingLanes lanes = new SkippingLanes(config.nodeId());
            try (NGridNode node = NGridNodes.start(config, lanes)) {
                DistributedQueue<String> queue = node.queue("orders", Codecs.string());
                String absent = String.valueOf(nodes.config(2).port());
                await().until(() -> node.reason().contains(absent));
                lanes.expireCalls();

                assertThatThrownBy(() -> queue.offer("x"))
                        .isInstanceOf(NoQuorumException.class)
                        .hasMessageContaining(absent);
            }
        }
    }

    @Test
    void closeIsIdempotent() throws IOException {
        NGridNode node = NGridNodes.start(alone().build());
        node.close();

        assertTimeoutPreemptively(Timeouts.HANG, node::close);
        assertThat(node.state()).isEqualTo(NodeState.CLOSED);
    }

    @Test
    void restartsLeakNoThreads() throws IOException {
        NGridConfig config = alone().build();
        for (int i = 0; i < 10; i++) {
            try (NGridNode node = NGridNodes.start(config)) {
                assertThat(node.queue("q", Codecs.string()).offer("x")).isTrue();
            }
        }
        await().atMost(Timeouts.HANG)
                .until(() -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(thread -> thread.getName().startsWith("ngrid-")));
    }
}
