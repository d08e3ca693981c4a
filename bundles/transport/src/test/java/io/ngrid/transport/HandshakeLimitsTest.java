package io.ngrid.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.spi.message.ClientRequest;
import io.ngrid.testkit.Timeouts;
import io.ngrid.transport.tls.Certificates;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The limits on unauthenticated connections. */
@Tag("slow")
class HandshakeLimitsTest {
    private static final Duration TIMEOUT = Timeouts.HANG;
    private static final byte[] PARTIAL_CLIENT_HELLO = {22, 3, 1, 2, 0, 1, 0, 1};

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

    private TestTransport start(String node, int... peers) throws IOException {
        TestTransport.Builder builder = TestTransport.named(node).tls(Certificates.tls(Certificates.HOME, node));
        for (int peer : peers) {
            builder.peer(peer);
        }
        return closeLater(builder.start());
    }

    private Socket connect(TestTransport endpoint) throws IOException {
        Socket socket = closeLater(new Socket(InetAddress.getLoopbackAddress(), endpoint.port()));
        socket.setSoTimeout((int) TIMEOUT.toMillis());
        return socket;
    }

    private static boolean isClosed(Socket socket) {
        try {
            return socket.getInputStream().read() < 0;
        } catch (SocketException reset) {
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<Socket> beginHandshakes(TestTransport endpoint) throws IOException {
        List<Socket> slow = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            Socket socket = connect(endpoint);
            socket.getOutputStream().write(PARTIAL_CLIENT_HELLO);
            slow.add(socket);
        }
        return slow;
    }

    @Test
    void slowHandshakeTimesOut() throws Exception {
        TestTransport a = closeLater(TestTransport.named("node-1")
                .tls(Certificates.tls(Certificates.HOME, "node-1"))
                .electionTimeout(TestTransport.SHORT_TIMEOUT)
                .start());

        assertThat(beginHandshakes(a)).allMatch(HandshakeLimitsTest::isClosed);

        await().until(() -> a.transport.connections() == 0 && a.transport.failedHandshakes() == 20);
    }

    @Test
    void slowHandshakeDoesNotDelayOpenConnections() throws Exception {
        TestTransport a = start("node-1");
        TestTransport b = start("node-2", a.port());
        await().atMost(TIMEOUT).until(() -> a.isConnectedTo(b) && b.isConnectedTo(a));
        List<Socket> slow = beginHandshakes(a);
        await().until(() -> a.transport.connections() == 1 + slow.size());
        assertThat(b.send(a, new ClientRequest(new byte[1]))).isTrue();
        await().atMost(TIMEOUT).until(() -> a.received.size() == 1);

        for (Socket socket : slow) {
            socket.close();
        }
        await().atMost(TIMEOUT).until(() -> a.transport.connections() == 1);

        assertThat(a.disconnected).isEmpty();
    }

    @Test
    void limitsPendingHandshakesPerAddress() throws Exception {
        TestTransport a = start("node-1");
        for (int i = 0; i < Mesh.MAX_PENDING_PER_ADDRESS; i++) {
            connect(a);
        }
        await().atMost(TIMEOUT).until(() -> a.transport.connections() == Mesh.MAX_PENDING_PER_ADDRESS);
        assertThat(isClosed(connect(a))).isTrue();
        assertThat(a.transport.connections()).isEqualTo(Mesh.MAX_PENDING_PER_ADDRESS);
    }

    @Test
    void throttlesFailingAddressUntilItSucceeds() throws Exception {
        HandshakeThrottle throttle = new HandshakeThrottle();
        InetAddress one = InetAddress.getByName("192.0.2.1");
        long now = 5;
        for (int i = 0; i < HandshakeThrottle.FAILURES_BEFORE_THROTTLING; i++) {
            assertThat(throttle.admits(one, now)).isTrue();
            throttle.failed(one, true, now);
        }
        assertThat(throttle.admits(one, now)).isFalse();
        assertThat(throttle.admits(InetAddress.getByName("192.0.2.2"), now)).isTrue();
        now += HandshakeThrottle.PAUSE_NANOS;
        assertThat(throttle.admits(one, now)).isTrue();
        assertThat(throttle.admits(one, now)).isFalse();
        throttle.succeeded(one);
        assertThat(throttle.admits(one, now)).isTrue();
        for (int i = 0; i < 10; i++) {
            throttle.failed(one, false, now); // timed out, not rejected
        }
        assertThat(throttle.admits(one, now)).isTrue();
        assertThat(throttle.failures()).isEqualTo(HandshakeThrottle.FAILURES_BEFORE_THROTTLING + 10);
    }

    @Test
    void tracksBoundedNumberOfAddresses() throws Exception {
        HandshakeThrottle throttle = new HandshakeThrottle();
        InetAddress first = InetAddress.getByName("192.0.2.1");
        for (int i = 0; i < HandshakeThrottle.FAILURES_BEFORE_THROTTLING; i++) {
            throttle.failed(first, true, 0);
        }
        for (int i = 0; i < HandshakeThrottle.MAX_ADDRESSES - 1; i++) {
            throttle.failed(InetAddress.getByAddress(new byte[] {10, 0, (byte) (i >> 8), (byte) i}), true, 0);
        }
        assertThat(throttle.admits(first, 0)).isFalse();
        throttle.failed(InetAddress.getByName("192.0.2.2"), true, 0);
        assertThat(throttle.admits(first, 0)).isTrue();
    }
}
