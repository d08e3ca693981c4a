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
import org.junit.jupiter.api.Test;

/** Bounds for callers that have not proved who they are. */
class DoorTest {
    private static final Duration SOON = Timeouts.HANG;
    private static final byte[] BEGIN_OF_TLS = {22, 3, 1, 2, 0, 1, 0, 1};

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

    private Mate start(String node, int... peers) throws IOException {
        Mate.Builder builder = Mate.named(node).tls(Certificates.tls(Certificates.HOME, node));
        for (int peer : peers) {
            builder.peer(peer);
        }
        return closeLater(builder.start());
    }

    private Socket call(Mate mate) throws IOException {
        Socket socket = closeLater(new Socket(InetAddress.getLoopbackAddress(), mate.port()));
        socket.setSoTimeout((int) SOON.toMillis());
        return socket;
    }

    private static boolean isEnded(Socket socket) {
        try {
            return socket.getInputStream().read() < 0;
        } catch (SocketException reset) {
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<Socket> beginHandshakes(Mate mate) throws IOException {
        List<Socket> slow = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            Socket socket = call(mate);
            socket.getOutputStream().write(BEGIN_OF_TLS);
            slow.add(socket);
        }
        return slow;
    }

    @Test
    void aSlowHandshakeTimesOut() throws Exception {
        Mate a = closeLater(Mate.named("node-1")
                .tls(Certificates.tls(Certificates.HOME, "node-1"))
                .electionTimeout(Mate.SHORT_TIMEOUT)
                .start());

        assertThat(beginHandshakes(a)).allMatch(DoorTest::isEnded);

        await().until(() -> a.transport.connections() == 0 && a.transport.failedHandshakes() == 20);
    }

    @Test
    void aSlowHandshakeDelaysNoOpenConnection() throws Exception {
        Mate a = start("node-1");
        Mate b = start("node-2", a.port());
        await().atMost(SOON).until(() -> a.isConnectedTo(b) && b.isConnectedTo(a));
        List<Socket> slow = beginHandshakes(a);
        await().until(() -> a.transport.connections() == 1 + slow.size());
        assertThat(b.send(a, new ClientRequest(new byte[1]))).isTrue();
        await().atMost(SOON).until(() -> a.received.size() == 1);

        for (Socket socket : slow) {
            socket.close();
        }
        await().atMost(SOON).until(() -> a.transport.connections() == 1);

        assertThat(a.disconnected).isEmpty();
    }

    @Test
    void oneAddressHasAFewHandshakesAtATime() throws Exception {
        Mate a = start("node-1");
        for (int i = 0; i < Mesh.MAX_PENDING_PER_ADDRESS; i++) {
            call(a);
        }
        await().atMost(SOON).until(() -> a.transport.connections() == Mesh.MAX_PENDING_PER_ADDRESS);
        assertThat(isEnded(call(a))).isTrue();
        assertThat(a.transport.connections()).isEqualTo(Mesh.MAX_PENDING_PER_ADDRESS);
    }

    @Test
    void anAddressWithFailuresIsLetInOnceASecondUntilItSucceeds() throws Exception {
        HandshakeThrottle callers = new HandshakeThrottle();
        InetAddress one = InetAddress.getByName("192.0.2.1");
        long now = 5;
        for (int i = 0; i < HandshakeThrottle.FAILURES_BEFORE_THROTTLING; i++) {
            assertThat(callers.admits(one, now)).isTrue();
            callers.failed(one, true, now);
        }
        assertThat(callers.admits(one, now)).isFalse();
        assertThat(callers.admits(InetAddress.getByName("192.0.2.2"), now)).isTrue();
        now += HandshakeThrottle.PAUSE_NANOS;
        assertThat(callers.admits(one, now)).isTrue();
        assertThat(callers.admits(one, now)).isFalse();
        callers.succeeded(one);
        assertThat(callers.admits(one, now)).isTrue();
        for (int i = 0; i < 10; i++) {
            callers.failed(one, false, now); // late, and not refused
        }
        assertThat(callers.admits(one, now)).isTrue();
        assertThat(callers.failures()).isEqualTo(HandshakeThrottle.FAILURES_BEFORE_THROTTLING + 10);
    }

    @Test
    void aBoundedNumberOfAddressesIsRemembered() throws Exception {
        HandshakeThrottle callers = new HandshakeThrottle();
        InetAddress first = InetAddress.getByName("192.0.2.1");
        for (int i = 0; i < HandshakeThrottle.FAILURES_BEFORE_THROTTLING; i++) {
            callers.failed(first, true, 0);
        }
        for (int i = 0; i < HandshakeThrottle.MAX_ADDRESSES - 1; i++) {
            callers.failed(InetAddress.getByAddress(new byte[] {10, 0, (byte) (i >> 8), (byte) i}), true, 0);
        }
        assertThat(callers.admits(first, 0)).isFalse();
        callers.failed(InetAddress.getByName("192.0.2.2"), true, 0);
        assertThat(callers.admits(first, 0)).isTrue();
    }
}
