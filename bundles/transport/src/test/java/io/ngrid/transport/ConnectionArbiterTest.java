package io.ngrid.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.testkit.Timeouts;
import io.ngrid.transport.wire.Handshake;
import io.ngrid.transport.wire.Ready;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Both ends connect simultaneously, in scripted interleavings. */
class ConnectionArbiterTest {
    private static final Duration TIMEOUT = Timeouts.HANG;

    private ServerSocket server;

    @BeforeEach
    void listen() throws Exception {
        server = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
        server.setSoTimeout(120_000);
    }

    @AfterEach
    void close() throws Exception {
        server.close();
    }

    private Handshake stub(String node) {
        return StubPeer.handshake(node, server.getLocalPort());
    }

    @Test
    void H12_keepsConnectionOpenedByHigherId() throws Exception {
        try (TestTransport higher = TestTransport.named("node-9")
                        .peer(server.getLocalPort())
                        .start();
                StubPeer outbound = new StubPeer(server.accept());
                StubPeer inbound = StubPeer.connect(higher.port())) {
            outbound.read(Handshake.class);
            inbound.send(stub("node-1"));
            inbound.read(Handshake.class);
            inbound.send(new Ready(0)); // held, because the outbound attempt is still in its handshake

            outbound.send(stub("node-1"));

            assertThat(outbound.read(Ready.class).decision()).isPositive();
            assertThat(inbound.read()).isNull();
            await().atMost(TIMEOUT).until(() -> higher.connected.size() == 1);
            assertThat(higher.disconnected).isEmpty();
        }
    }

    @Test
    void H12_usesLowerIdsConnectionWhenHigherIdsFails() throws Exception {
        try (TestTransport higher = TestTransport.named("node-9")
                        .peer(server.getLocalPort())
                        .start();
                StubPeer outbound = new StubPeer(server.accept());
                StubPeer inbound = StubPeer.connect(higher.port())) {
            outbound.read(Handshake.class);
            inbound.send(stub("node-1"));
            inbound.read(Handshake.class);
            inbound.send(new Ready(0));

            outbound.close();

            assertThat(inbound.read(Ready.class).decision()).isPositive();
            assertThat(higher.disconnected).isEmpty();
        }
    }

    @Test
    void H12_lowerIdFollowsLatestDecisionDespiteReordering() throws Exception {
        try (TestTransport lower = TestTransport.named("node-1").start();
                StubPeer first = StubPeer.connect(lower.port());
                StubPeer second = StubPeer.connect(lower.port())) {
            for (StubPeer stub : new StubPeer[] {first, second}) {
                stub.send(stub("node-9"));
                stub.read(Handshake.class);
            }
            second.send(new Ready(8));
            await().atMost(TIMEOUT).until(() -> lower.connected.size() == 1);
            first.send(new Ready(7)); // an earlier decision that arrives late

            assertThat(first.read()).isNull();
            assertThat(lower.connected).hasSize(1);
            assertThat(lower.disconnected).isEmpty();
        }
    }

    @Test
    void keepsOpenConnectionUnlessPeerHasLostIt() throws Exception {
        try (TestTransport higher = TestTransport.named("node-9").start();
                StubPeer first = StubPeer.connect(higher.port());
                StubPeer unaware = StubPeer.connect(higher.port());
                StubPeer again = StubPeer.connect(higher.port())) {
            long decision = request(first, 0);
            assertThat(decision).isPositive();
            assertThat(request(unaware, 0)).isZero();
            assertThat(higher.disconnected).isEmpty();
            assertThat(request(again, decision)).isGreaterThan(decision);
            assertThat(first.read()).isNull();
            await().atMost(TIMEOUT).until(() -> higher.connected.size() == 2);
            assertThat(higher.disconnected).hasSize(1);
        }
    }

    /** Returns the decision, or 0 if the connection was closed. */
    private long request(StubPeer stub, long seen) throws Exception {
        stub.send(stub("node-1"));
        stub.read(Handshake.class);
        stub.send(new Ready(seen));
        Ready ready = stub.read(Ready.class);
        return ready == null ? 0 : ready.decision();
    }
}
