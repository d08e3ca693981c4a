package io.ngrid.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.NodeId;
import io.ngrid.api.NodeInfo;
import io.ngrid.api.PeerAddress;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.Member;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.transport.LocalIdentity;
import io.ngrid.spi.transport.Refusal;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.TestPeers;
import io.ngrid.testkit.Timeouts;
import io.ngrid.transport.wire.Frames;
import io.ngrid.transport.wire.Handshake;
import io.ngrid.transport.wire.PeerUpdate;
import io.ngrid.transport.wire.Ready;
import io.ngrid.transport.wire.Refused;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RefusalTest {
    private static final Duration TIMEOUT = Timeouts.HANG;

    private final List<TestTransport> endpoints = new ArrayList<>();

    private TestTransport start(TestTransport.Builder builder) throws Exception {
        TestTransport endpoint = builder.start();
        endpoints.add(endpoint);
        return endpoint;
    }

    @AfterEach
    void closeAll() {
        endpoints.forEach(TestTransport::close);
    }

    private static ClusterId cluster() {
        return new ClusterId(UUID.randomUUID());
    }

    private static StorageId storage() {
        return new StorageId(UUID.randomUUID());
    }

    private static Member member(String node, StorageId storage) {
        return new Member(new io.ngrid.api.NodeId(node), storage);
    }

    /** Waits until both ends have reported a refusal, and returns the two. */
    private static List<Refusal> awaitRefusal(Refusal.Kind kind, TestTransport a, TestTransport b) {
        await().atMost(TIMEOUT).until(() -> !a.refused.isEmpty() && !b.refused.isEmpty());
        assertThat(a.refused).as("%s", a).allMatch(refusal -> refusal.kind() == kind);
        assertThat(b.refused).as("%s", b).allMatch(refusal -> refusal.kind() == kind);
        assertThat(a.connected).isEmpty();
        assertThat(b.connected).isEmpty();
        assertThat(a.refused.get(0).node()).isEqualTo(b.id);
        assertThat(b.refused.get(0).node()).isEqualTo(a.id);
        return List.of(a.refused.get(0), b.refused.get(0));
    }

    /** At the peer limit, a disconnected node that is neither a voter nor configured is evicted for a new one. */
    @Test
    void rejectsPeerOverLimitUntilAnotherDisconnects() throws Exception {
        StorageId one = storage();
        List<Member> voters = new ArrayList<>(List.of(member("node-9", one)));
        List<NodeInfo> addresses = new ArrayList<>();
        for (int i = 1; i < PeerUpdate.MAX_PEERS; i++) {
            voters.add(member("absent-" + i, storage()));
            addresses.add(new NodeInfo(voters.get(i).node(), "127.0.0.1", 1)); // nothing listens there
        }
        TestTransport a = start(TestTransport.named("node-9").member(cluster(), one, voters.toArray(new Member[0])));

        try (StubPeer first = StubPeer.connect(a.port())) {
            open(first, "node-1");
            first.send(new PeerUpdate(addresses));
            await().atMost(TIMEOUT).until(() -> a.transport.peers().size() == PeerUpdate.MAX_PEERS);
            try (StubPeer second = StubPeer.connect(a.port())) {
                second.send(StubPeer.handshake("node-2", 1));
                Refused refused = second.read(Refused.class);
                assertThat(refused.kind()).isEqualTo(Refusal.Kind.TOO_MANY_NODES);
                assertThat(refused.reason()).contains("node-9", "node-2", "256");
            }
            await().atMost(TIMEOUT).until(() -> a.refused.size() == 1);
        }
        await().atMost(TIMEOUT).until(() -> a.disconnected.size() == 1);
        try (StubPeer second = StubPeer.connect(a.port())) {
            open(second, "node-2");
            assertThat(a.transport.peers())
                    .hasSize(PeerUpdate.MAX_PEERS)
                    .anyMatch(peer -> peer.node().id().value().equals("node-2"))
                    .noneMatch(peer -> peer.node().id().value().equals("node-1"));
        }
    }

    private static void open(StubPeer stub, String node) throws Exception {
        stub.send(StubPeer.handshake(node, 1));
        stub.read(Handshake.class);
        stub.send(new Ready(0));
        assertThat(stub.read(Ready.class).decision()).isPositive();
    }

    private TestTransport.Builder single(ClusterId cluster) {
        StorageId storage = storage();
        return TestTransport.named("node-1").defaultAdmission().member(cluster, storage, member("node-1", storage));
    }

    /** [M2] A node that lists only itself, in any spelling, lists no other node. */
    @ParameterizedTest
    @ValueSource(strings = {"", "127.0.0.1", "localhost", "node-1@localhost"})
    void singleNodeRefusesFreshNode(String ownName) throws Exception {
        int port = Ports.free(1)[0];
        TestTransport.Builder single = single(cluster()).port(port);
        TestTransport a = start(ownName.isEmpty() ? single : single.peer(ownName + ":" + port));
        TestTransport b = start(TestTransport.named("node-2").peer(port));

        assertThat(awaitRefusal(Refusal.Kind.CLUSTER_ID, a, b).get(1).message())
                .contains("add 127.0.0.1:" + b.port() + " to peers on node-1", "insecure = true");
    }

    /** A node is without a cluster before it has formed one, and after it has dropped a provisional one. */
    @Test
    void nodeWithoutPeersJoinsNoClusterThatDialsIt() throws Exception {
        TestTransport a = start(TestTransport.named("node-1").defaultAdmission());
        TestTransport b =
                start(TestTransport.named("node-2").member(cluster(), storage()).peer(a.port()));

        awaitRefusal(Refusal.Kind.CLUSTER_ID, a, b);
    }

    @Test
    void singleNodeTellsNoStrangerItsClusterId() throws Exception {
        ClusterId cluster = cluster();
        TestTransport a = start(single(cluster));

        for (TestTransport.Builder stranger : List.of(
                TestTransport.named("fresh"),
                TestTransport.named("node-1"),
                TestTransport.named("misnamed").cluster("blue"),
                TestTransport.named("foreign").member(cluster(), storage()))) {
            TestTransport b = start(stranger.peer(a.port()));
            await().atMost(TIMEOUT).until(() -> !b.refused.isEmpty());
            assertThat(b.refused.toString()).doesNotContain(cluster.toString());
        }
    }

    @Test
    void singleNodeAdmitsItsOwnLearner() throws Exception {
        ClusterId cluster = cluster();
        TestTransport a = start(single(cluster));
        TestTransport b = start(TestTransport.named("node-2")
                .member(cluster, storage(), a.member())
                .peer(a.port()));

        await().atMost(TIMEOUT).until(() -> a.isConnectedTo(b));
    }

    @Test
    void admitsFreshNodeWithAnotherPeerOrVoterOrIfInsecure() throws Exception {
        StorageId storage = storage();
        for (TestTransport.Builder open : List.of(
                single(cluster()).peer(1), // nothing listens there
                single(cluster()).insecure(),
                single(cluster()).member(cluster(), storage, member("node-1", storage), member("node-3", storage())))) {
            TestTransport a = start(open);
            TestTransport b = start(TestTransport.named("node-2").peer(a.port()));
            await().atMost(TIMEOUT).until(() -> a.isConnectedTo(b));
        }
    }

    @Test
    void rejectsDifferentClusterName() throws Exception {
        TestTransport a = start(TestTransport.named("node-1").cluster("red"));
        TestTransport b = start(TestTransport.named("node-2").cluster("blue").peer(a.port()));
        Refusal reported = awaitRefusal(Refusal.Kind.CLUSTER_NAME, a, b).get(0);
        assertThat(reported.message()).contains("red", "blue", "node-1@127.0.0.1:" + a.port(), "node-2@");
        assertThat(reported.address()).isEqualTo("127.0.0.1:" + b.port());
    }

    @Test
    void reportsClusterAndVotersOnClusterIdMismatch() throws Exception {
        StorageId one = storage();
        StorageId two = storage();
        TestTransport a = start(TestTransport.named("node-1")
                .member(cluster(), one, member("node-1", one), member("node-7", storage())));
        TestTransport b = start(TestTransport.named("node-2")
                .member(cluster(), two, member("node-2", two))
                .peer(a.port()));
        List<Refusal> reported = awaitRefusal(Refusal.Kind.CLUSTER_ID, a, b);
        assertThat(reported.get(0).cluster()).isEqualTo(b.identity.cluster());
        assertThat(reported.get(0).voters()).isEqualTo(b.identity.voterIds());
        assertThat(reported.get(1).cluster()).isEqualTo(a.identity.cluster());
        assertThat(reported.get(1).voters()).isEqualTo(a.identity.voterIds());
    }

    @Test
    void connectsAfterProvisionalClusterIsDropped() throws Exception {
        StorageId one = storage();
        TestTransport a = start(TestTransport.named("node-1")
                .member(cluster(), one, member("node-1", one), member("node-2", storage())));
        LocalIdentity provisional =
                TestPeers.inCluster(storage(), cluster(), List.of(member("node-2", storage())), true);
        TestTransport b =
                start(TestTransport.named("node-2").identity(provisional).peer(a.port()));
        List<Refusal> reported = awaitRefusal(Refusal.Kind.CLUSTER_ID, a, b);
        assertThat(reported.get(1).voters()).contains(b.id);
        assertThat(reported.get(0).message()).contains("(provisional)");

        b.identity =
                TestPeers.withoutCluster(a.identity.voters().get(1).storage()); // as in [M1], except for the storage ID
        b.transport.reconnect();

        await().atMost(TIMEOUT).until(() -> a.isConnectedTo(b) && b.isConnectedTo(a));
    }

    @Test
    void rejectsDuplicateNodeId() throws Exception {
        TestTransport a = start(TestTransport.named("node-1"));
        TestTransport b = start(TestTransport.named("node-1").peer(a.port()));
        Refusal reported = awaitRefusal(Refusal.Kind.DUPLICATE_NODE_ID, a, b).get(0);
        assertThat(reported.message()).contains("127.0.0.1:" + a.port(), "127.0.0.1:" + b.port());
    }

    @Test
    void rejectsCopiedDataDirectoryAsDuplicate() throws Exception {
        LocalIdentity copied = TestPeers.withoutCluster(storage());
        TestTransport a = start(TestTransport.named("node-1").identity(copied));
        TestTransport b = start(TestTransport.named("node-1").identity(copied).peer(a.port()));
        awaitRefusal(Refusal.Kind.DUPLICATE_NODE_ID, a, b);
    }

    @Test
    void rejectsSecondPeerWithSameIdWhileFirstIsConnected() throws Exception {
        TestTransport a = start(TestTransport.named("node-1"));
        TestTransport first = start(TestTransport.named("node-2").peer(a.port()));
        await().atMost(TIMEOUT).until(() -> a.isConnectedTo(first));
        TestTransport second = start(TestTransport.named("node-2").peer(a.port()));
        await().atMost(TIMEOUT).until(() -> !second.refused.isEmpty());
        assertThat(second.refused.get(0).kind()).isEqualTo(Refusal.Kind.DUPLICATE_NODE_ID);
        assertThat(a.disconnected).isEmpty();
        assertThat(a.connected).hasSize(1);
    }

    @Test
    void rejectsVoterWithLostStorage() throws Exception {
        ClusterId cluster = cluster();
        StorageId one = storage();
        TestTransport a = start(
                TestTransport.named("node-1").member(cluster, one, member("node-1", one), member("node-2", storage())));
        TestTransport wiped = start(TestTransport.named("node-2").peer(a.port()));
        awaitRefusal(Refusal.Kind.UNKNOWN_STORAGE, a, wiped);
    }

    @Test
    void rejectsUnexpectedNodeId() throws Exception {
        TestTransport a = start(TestTransport.named("node-1"));
        TestTransport b = start(TestTransport.named("node-2").peer("node-3@127.0.0.1:" + a.port()));
        Refusal reported = awaitRefusal(Refusal.Kind.UNEXPECTED_NODE_ID, a, b).get(1);
        assertThat(reported.message()).contains("node-3", "node-1");
        assertThat(b.resolved).isEmpty();
    }

    @Test
    void refusalMessagesIgnoreDefaultLocale() throws Exception {
        Locale before = Locale.getDefault(Locale.Category.FORMAT);
        Locale.setDefault(Locale.Category.FORMAT, Locale.forLanguageTag("ar-EG-u-nu-arab"));
        try {
            rejectsIncompatibleProtocolVersion();
        } finally {
            Locale.setDefault(Locale.Category.FORMAT, before);
        }
    }

    @Test
    void rejectsIncompatibleProtocolVersion() throws Exception {
        TestTransport a = start(TestTransport.named("node-1"));
        Handshake current = StubPeer.handshake("node-2", 7400);
        try (StubPeer stub = StubPeer.connect(a.port())) {
            stub.send(new Handshake(
                    2,
                    3,
                    current.cluster(),
                    current.node(),
                    current.instance(),
                    current.identity(),
                    List.of(),
                    List.of(),
                    false));
            Refused refused = stub.read(Refused.class);
            assertThat(refused.kind()).isEqualTo(Refusal.Kind.VERSION);
            assertThat(refused.node()).isEqualTo(a.id);
            assertThat(refused.reason()).contains("1 to 1", "2 to 3", "upgrade node-1");
        }
        await().atMost(TIMEOUT).until(() -> a.refused.size() == 1);
    }

    @Test
    void rejectsNodeThatDoesNotSupportFeatureLevel() throws Exception {
        ClusterId cluster = cluster();
        StorageId one = storage();
        StorageId two = storage();
        List<Member> voters = List.of(member("node-1", one), member("node-2", two));
        TestTransport newer =
                start(TestTransport.named("node-1").identity(TestPeers.atLevel(one, cluster, voters, 15, 15)));
        TestTransport older = start(TestTransport.named("node-2")
                .identity(TestPeers.atLevel(two, cluster, voters, 14, 14))
                .peer(newer.port()));
        for (Refusal reported : awaitRefusal(Refusal.Kind.VERSION, newer, older)) {
            assertThat(reported.message())
                    .contains("is at feature level 15")
                    .endsWith("supports at most 14: upgrade node-2");
        }

        older.identity = TestPeers.atLevel(two, cluster, voters, 14, 15);
        older.transport.reconnect();
        await().atMost(TIMEOUT).until(() -> newer.isConnectedTo(older) && older.isConnectedTo(newer));
    }

    /** Starts a node of this release, and a peer that connects to it. A null level stands for a node without a cluster. */
    private List<TestTransport> startPair(@Nullable Integer ownLevel, @Nullable Integer peerLevel, int peerKnownLevel)
            throws Exception {
        ClusterId cluster = cluster();
        List<Member> voters = List.of(member("node-1", storage()), member("node-2", storage()));
        TestTransport own = start(TestTransport.named("node-1")
                .identity(identity(voters.get(0), cluster, voters, ownLevel, FeatureLevel.LATEST)));
        TestTransport peer = start(TestTransport.named("node-2")
                .identity(identity(voters.get(1), cluster, voters, peerLevel, peerKnownLevel))
                .peer(own.port()));
        return List.of(own, peer);
    }

    private static LocalIdentity identity(
            Member self, ClusterId cluster, List<Member> voters, @Nullable Integer level, int knownLevel) {
        return level == null
                ? new LocalIdentity(self.storage(), null, List.of(), false, 0, knownLevel, List.of(), "")
                : TestPeers.atLevel(self.storage(), cluster, voters, level, knownLevel);
    }

    @ParameterizedTest
    @CsvSource({"14, 14", "14,", ", 14", "0, 14"})
    void rejectsThePreviousReleaseWhileBothLogsAreBelowItsLevel(@Nullable Integer ownLevel, @Nullable Integer peerLevel)
            throws Exception {
        List<TestTransport> pair = startPair(ownLevel, peerLevel, 15);

        for (Refusal reported : awaitRefusal(Refusal.Kind.VERSION, pair.get(0), pair.get(1))) {
            assertThat(reported.message())
                    .contains("serves only from feature level 15", "run 1.12.0 on all nodes", "ngrid:level-raise")
                    .endsWith("upgrade them together");
        }
    }

    @ParameterizedTest
    @CsvSource({"15, 15, 15", "15, 14, 15", "14, 15, 15", "15, , 15", ", 15, 15", ", , 15", "14, 14, 16", "14, , 16"})
    void admitsAPeerWithWhichItReachesAServedLevel(
            @Nullable Integer ownLevel, @Nullable Integer peerLevel, int peerKnownLevel) throws Exception {
        List<TestTransport> pair = startPair(ownLevel, peerLevel, peerKnownLevel);

        await().atMost(TIMEOUT)
                .until(() ->
                        pair.get(0).isConnectedTo(pair.get(1)) && pair.get(1).isConnectedTo(pair.get(0)));
        assertThat(pair).allSatisfy(node -> assertThat(node.refused).isEmpty());
    }

    @ParameterizedTest
    @CsvSource({",", "14, 14", "14,", ", 14", "15, 14", "16,"})
    void alwaysRejectsAReleaseBeforeThePreviousOne(@Nullable Integer ownLevel, @Nullable Integer peerLevel)
            throws Exception {
        List<TestTransport> pair = startPair(ownLevel, peerLevel, 14);

        for (Refusal reported : awaitRefusal(Refusal.Kind.VERSION, pair.get(0), pair.get(1))) {
            assertThat(reported.message())
                    .contains(
                            ownLevel != null && ownLevel >= 15
                                    ? "supports at most 14: upgrade node-2"
                                    : "run 1.12.0 on all nodes");
        }
    }

    @ParameterizedTest
    @CsvSource({", run 1.12.0 on all nodes", "14, run 1.12.0 on all nodes", "15, supports at most 0: upgrade node-2"})
    void tellsThePeerWithTheShortestHandshakeWhyItIsRejected(@Nullable Integer ownLevel, String remedy)
            throws Exception {
        Member self = member("node-1", storage());
        TestTransport own = start(TestTransport.named("node-1")
                .identity(identity(self, cluster(), List.of(self), ownLevel, FeatureLevel.LATEST)));
        byte[] body = HexFormat.of()
                .parseHex("4e475244" + "0001" + "0001" + "01" // magic, protocols, first layout
                        + "0474657374" // cluster name
                        + "066e6f64652d32" + "093132372e302e302e31" + "0001" // node-2 at 127.0.0.1:1
                        + "00000000000000010000000000000002" // instance
                        + "00000000000000030000000000000004" // storage ID
                        + "00000000"); // no cluster, not provisional, no voters, no peers
        CRC32C crc = new CRC32C();
        crc.update(body);

        try (StubPeer stub = StubPeer.connect(own.port())) {
            stub.sendBytes(ByteBuffer.allocate(Frames.HEADER_BYTES + body.length)
                    .putInt(0, body.length)
                    .put(4, (byte) 1) // the frame type
                    .putInt(8, (int) crc.getValue())
                    .put(Frames.HEADER_BYTES, body)
                    .array());

            Refused refused = stub.read(Refused.class);
            assertThat(refused.kind()).isEqualTo(Refusal.Kind.VERSION);
            assertThat(refused.reason()).contains(remedy);
        }
        assertThat(own.connected).isEmpty();
    }

    @Test
    void rejectsGarbageAndReportsItOnce() throws Exception {
        TestTransport a = start(TestTransport.named("node-1"));
        for (int i = 0; i < 3; i++) {
            try (StubPeer stub = StubPeer.connect(a.port())) {
                stub.sendBytes("GET / HTTP/1.1\r\n\r\n".getBytes(java.nio.charset.StandardCharsets.US_ASCII));
                assertThat(stub.read(Refused.class).kind()).isEqualTo(Refusal.Kind.MAGIC);
            }
        }
        assertThat(a.refused).hasSize(1);
        assertThat(a.refused.get(0).kind()).isEqualTo(Refusal.Kind.MAGIC);
        assertThat(a.refused.get(0).node()).isNull();
    }

    @Test
    void repeatsRefusalAfterAMinuteOrOnChange() {
        List<Refusal> reported = new ArrayList<>();
        long[] now = {0};
        RefusalReporter refusals = new RefusalReporter(reported::add, () -> now[0]);
        Refusal one = new Refusal(Refusal.Kind.MAGIC, "127.0.0.1:5000", null, null, List.of(), "no");
        Refusal sameFromAnotherPort = new Refusal(Refusal.Kind.MAGIC, "127.0.0.1:5001", null, null, List.of(), "no");
        Refusal changed = new Refusal(Refusal.Kind.VERSION, "127.0.0.1:5001", null, null, List.of(), "no");
        refusals.refused("x", one);
        now[0] = TimeUnit.SECONDS.toNanos(59);
        refusals.refused("x", sameFromAnotherPort);
        assertThat(reported).containsExactly(one);
        refusals.refused("x", changed);
        assertThat(reported).containsExactly(one, changed);
        now[0] += TimeUnit.SECONDS.toNanos(60);
        refusals.refused("x", changed);
        assertThat(reported).hasSize(3);
        refusals.clear();
        refusals.refused("x", changed);
        assertThat(reported).hasSize(4);
    }

    @Test
    void rateLimitsVaryingRefusals() {
        List<Refusal> reported = new ArrayList<>();
        long[] now = {0};
        RefusalReporter refusals = new RefusalReporter(reported::add, () -> now[0]);
        for (int i = 0; i < 1_000; i++) {
            refusals.refused("x", refusal(Refusal.Kind.MAGIC, "nonsense " + i));
        }
        assertThat(reported).hasSize(1);
        for (int i = 0; i < 1_000; i++) {
            refusals.refused("x", refusal(Refusal.Kind.CLUSTER_NAME, "another cluster, " + i));
        }
        assertThat(reported).hasSize(RefusalReporter.MAX_PER_MINUTE);
        now[0] = TimeUnit.SECONDS.toNanos(60);
        refusals.refused("x", refusal(Refusal.Kind.CLUSTER_NAME, "an honest one"));
        assertThat(reported).hasSize(RefusalReporter.MAX_PER_MINUTE + 1);
    }

    private static Refusal refusal(Refusal.Kind kind, String message) {
        return new Refusal(kind, "127.0.0.1:5000", null, null, List.of(), message);
    }

    /** Three nodes share an ID. Each dials the other two and is dialed by them. */
    @Test
    void reportsDuplicateNodeIdOncePerMinute() {
        List<String> reported = new ArrayList<>();
        long[] now = {0};
        RefusalReporter refusals = new RefusalReporter(refusal -> reported.add(refusal.message()), () -> now[0]);
        String[] pairs = {
            "one at a:1, the other at b:2; x", "one at b:2, the other at a:1; x", "one at a:1, the other at c:3; x"
        };
        for (int i = 0; i < 50; i++) {
            for (String pair : pairs) {
                Refusal refusal =
                        new Refusal(Refusal.Kind.DUPLICATE_NODE_ID, "a:1", new NodeId("n"), null, List.of(), pair);
                refusals.refused("from n here", refusal);
                refusals.refused("to b:2 there", refusal);
            }
            now[0] += TimeUnit.SECONDS.toNanos(1);
        }

        assertThat(reported).containsExactly(pairs[0], pairs[2]);
    }

    @Test
    void recognizesOwnAddress() throws Exception {
        try (io.ngrid.testkit.FaultProxy proxy = io.ngrid.testkit.FaultProxy.toNowhere()) {
            TestTransport a = start(TestTransport.named("node-1").peer(proxy.port()));
            proxy.target(a.port());
            await().atMost(TIMEOUT).until(() -> a.resolvedAt(proxy.port()).size() == 1);
            assertThat(a.resolvedAt(proxy.port())).containsExactly(a.member());
            await().atMost(TIMEOUT).until(() -> proxy.connections() == 0 && a.transport.connections() == 0);
            await().during(Duration.ofSeconds(1)).atMost(TIMEOUT).until(() -> proxy.connections() == 0);
            assertThat(a.refused).isEmpty();
            assertThat(a.connected).isEmpty();
            assertThat(a.transport.peers()).isEmpty();

            a.identity = TestPeers.withoutCluster(storage());
            a.transport.reconnect();
            await().atMost(TIMEOUT).until(() -> a.resolvedAt(proxy.port()).size() == 2);
            assertThat(a.resolvedAt(proxy.port()).get(1)).isEqualTo(a.member());
        }
    }

    @Test
    void rejectsOwnAddressConfiguredForAnotherNode() throws Exception {
        try (io.ngrid.testkit.FaultProxy proxy = io.ngrid.testkit.FaultProxy.toNowhere()) {
            TestTransport a = start(TestTransport.named("node-1").peer("node-2@127.0.0.1:" + proxy.port()));
            proxy.target(a.port());
            await().atMost(TIMEOUT).until(() -> !a.refused.isEmpty());
            assertThat(a.refused.get(0).kind()).isEqualTo(Refusal.Kind.UNEXPECTED_NODE_ID);
            assertThat(a.resolved).isEmpty();
        }
    }

    @Test
    void formatsIpv6Addresses() {
        assertThat(Dialer.address("::1", 7400)).isEqualTo("[::1]:7400");
        assertThat(PeerAddress.parse(Dialer.address("::1", 7400)).host()).isEqualTo("::1");
        assertThat(NodeInfo.parse("node-1@" + Dialer.address("::1", 7400)).port())
                .isEqualTo(7400);
    }
}
