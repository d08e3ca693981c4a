package io.ngrid.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.NodeId;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.message.ClientRequest;
import io.ngrid.spi.message.Message;
import io.ngrid.spi.message.SnapshotAck;
import io.ngrid.spi.message.SnapshotChunk;
import io.ngrid.testkit.FaultProxy;
import io.ngrid.testkit.Timeouts;
import io.ngrid.transport.wire.Frame;
import io.ngrid.transport.wire.Handshake;
import io.ngrid.transport.wire.Ready;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Snapshots use a dedicated connection, which the sender opens. */
class SnapshotConnectionTest {
    private static final Duration TIMEOUT = Timeouts.HANG;
    private static final LogPosition SNAPSHOT = new LogPosition(3, 1_000);
    private static final NodeId NODE_1 = new NodeId("node-1");
    private static final int CHUNK_BYTES = 256 << 10;

    private final List<AutoCloseable> open = new ArrayList<>();

    private <T extends AutoCloseable> T closeLater(T resource) {
        open.add(0, resource);
        return resource;
    }

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable resource : open) {
            resource.close();
        }
    }

    private static void awaitConnected(TestTransport a, TestTransport b) {
        await().atMost(TIMEOUT).until(() -> a.isConnectedTo(b) && b.isConnectedTo(a));
    }

    static SnapshotChunk chunk(int number) {
        return new SnapshotChunk(3, SNAPSHOT, 1 << 20, (long) number * CHUNK_BYTES, new byte[CHUNK_BYTES]);
    }

    private static List<Long> positions(List<Message> received) {
        return received.stream()
                .filter(SnapshotChunk.class::isInstance)
                .map(message -> ((SnapshotChunk) message).position())
                .toList();
    }

    @Test
    void sendsChunksAndAcksInOrderOnDedicatedConnection() throws Exception {
        TestTransport a = closeLater(TestTransport.named("node-1").start());
        TestTransport b =
                closeLater(TestTransport.named("node-2").peer(a.port()).start());
        awaitConnected(a, b);
        b.onMessage = message -> {
            if (message instanceof SnapshotChunk received) {
                b.send(a, new SnapshotAck(3, SNAPSHOT, received.position(), SnapshotAck.Outcome.WANTED));
            }
        };
        for (int i = 0; i < 20; i++) {
            assertThat(a.send(b, chunk(i))).isTrue();
        }
        await().atMost(TIMEOUT).until(() -> a.received.size() == 20);
        assertThat(positions(b.received)).hasSize(20).isSorted();
        assertThat(a.transport.connections()).isEqualTo(2);
        assertThat(b.transport.connections()).isEqualTo(2);
        assertThat(a.transport.peers().get(0).reconnects())
                .as("neither the first connection nor the snapshot connection is a reconnect")
                .isZero();
        assertThat(a.transport.peers().get(0).bytesOut()).isGreaterThan(20L * CHUNK_BYTES);
        assertThat(b.transport.peers().get(0).bytesIn()).isGreaterThan(20L * CHUNK_BYTES);
        assertThat(b.transport.peers().get(0).framesOut()).isGreaterThanOrEqualTo(20);
        assertThat(a.connected).hasSize(1);
        assertThat(b.connected).hasSize(1);

        a.transport.reconnect();
        await().atMost(TIMEOUT).until(() -> a.connected.size() == 2 && b.connected.size() == 2);
        await().atMost(TIMEOUT).until(() -> a.transport.connections() == 1 && b.transport.connections() == 1);
        assertThat(a.transport.peers().get(0).reconnects()).isEqualTo(1);
        assertThat(a.send(b, chunk(20))).isTrue();
        await().atMost(TIMEOUT).until(() -> positions(b.received).size() == 21);
    }

    /** At this pace the chunks would take minutes. The messages that are sent after them arrive first. */
    @Test
    void H14_H16_snapshotOnSlowLinkDoesNotDelayOtherMessages() throws Exception {
        TestTransport b = closeLater(TestTransport.named("node-1").start());
        FaultProxy proxy = closeLater(FaultProxy.to(b.port()));
        TestTransport a =
                closeLater(TestTransport.named("node-2").peer(proxy.port()).start());
        awaitConnected(a, b);
        proxy.pace(8 << 10);
        for (int i = 0; i < 8; i++) {
            assertThat(a.send(b, chunk(i))).isTrue();
        }
        for (int i = 0; i < 10; i++) {
            assertThat(a.send(b, new ClientRequest(new byte[8]))).isTrue();
        }
        await().until(() ->
                b.received.stream().filter(ClientRequest.class::isInstance).count() == 10);
        assertThat(positions(b.received)).as("chunks received so far").hasSizeLessThan(8);
        proxy.heal();
        await().atMost(TIMEOUT).until(() -> positions(b.received).size() == 8);
    }

    /** An older peer skips the unknown handshake field and treats the connection as a second primary one. */
    @Test
    void fallsBackToPrimaryConnectionForOlderPeer() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
            TestTransport a = closeLater(
                    TestTransport.named("node-2").peer(server.getLocalPort()).start());
            StubPeer first = closeLater(new StubPeer(server.accept()));
            first.read(Handshake.class);
            first.send(StubPeer.handshake("node-1", server.getLocalPort()));
            first.read(Ready.class);
            await().atMost(TIMEOUT).until(() -> !a.connected.isEmpty());
            assertThat(a.transport.send(NODE_1, chunk(0))).isTrue();
            StubPeer second = closeLater(new StubPeer(server.accept()));
            assertThat(second.read(Handshake.class).bulk()).isTrue();
            second.send(StubPeer.handshake("node-1", server.getLocalPort()));
            assertThat(second.read()).as("the snapshot connection is closed").isNull();
            assertThat(first.read(Frame.Payload.class).message()).isInstanceOf(SnapshotChunk.class);
            assertThat(a.transport.send(NODE_1, chunk(1))).isTrue();
            assertThat(first.read(Frame.Payload.class).message()).isInstanceOf(SnapshotChunk.class);
            assertThat(a.disconnected).isEmpty();
        }
    }

    /** A port scan or flood uses up all pending handshakes. Outbound connections are exempt from that limit. */
    @Test
    void opensWhileInboundHandshakeLimitIsReached() throws Exception {

        TestTransport a = closeLater(TestTransport.named("node-2").start());
        TestTransport b =
                closeLater(TestTransport.named("node-1").peer(a.port()).start());
        awaitConnected(a, b);
        for (int i = 0; i < 256; i++) {
            closeLater(StubPeer.connect(a.port()));
        }
        await().atMost(TIMEOUT).until(() -> a.transport.connections() == 257);
        assertThat(a.send(b, chunk(0))).isTrue();
        await().atMost(TIMEOUT).until(() -> positions(b.received).size() == 1);
        assertThat(a.transport.connections()).isEqualTo(258);
    }

    @Test
    void rejectsOtherMessagesOnSnapshotConnection() throws Exception {
        TestTransport a = closeLater(TestTransport.named("node-2").start());
        try (StubPeer first = StubPeer.connect(a.port());
                StubPeer second = StubPeer.connect(a.port())) {
            first.send(StubPeer.handshake("node-1", 7400));
            first.read(Handshake.class);
            first.send(new Ready(0));
            first.read(Ready.class);
            second.send(StubPeer.handshake("node-1", 7400).forBulk());
            assertThat(second.read(Handshake.class).bulk()).isTrue();
            second.send(chunk(0));
            await().atMost(TIMEOUT).until(() -> a.received.size() == 1);
            second.send(new ClientRequest(new byte[8]));
            assertThat(second.read()).as("closed").isNull();
            assertThat(a.received).hasSize(1);
            assertThat(a.disconnected).isEmpty();
        }
    }

    @Test
    void rejectsSnapshotConnectionWithoutPrimary() throws Exception {
        TestTransport a = closeLater(TestTransport.named("node-2").start());
        try (StubPeer stub = StubPeer.connect(a.port())) {
            stub.send(StubPeer.handshake("node-1", 7400).forBulk());
            assertThat(stub.read()).isNull();
        }
        assertThat(a.connected).isEmpty();
    }
}
