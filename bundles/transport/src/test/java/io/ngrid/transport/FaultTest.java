package io.ngrid.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.PeerAddress;
import io.ngrid.spi.message.ClientRequest;
import io.ngrid.spi.message.ClientResponse;
import io.ngrid.spi.message.ManagementMessage;
import io.ngrid.spi.transport.TransportFactory;
import io.ngrid.testkit.FaultProxy;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import shaded.io.ngrid.transport.netty.channel.ChannelException;
import shaded.io.ngrid.transport.netty.channel.socket.nio.NioSocketChannel;

class FaultTest {
    private static final Duration TIMEOUT = Timeouts.HANG;

    private final List<AutoCloseable> open = new ArrayList<>();

    private <T extends AutoCloseable> T closeLater(T resource) {
        open.add(0, resource);
        return resource;
    }

    private TestTransport start(TestTransport.Builder builder) throws Exception {
        return closeLater(builder.start());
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

    @Test
    void H02_sendToUnresponsivePeerNeverBlocks() throws Exception {
        TestTransport a = start(TestTransport.named("node-1").maxOutboundBytes(4 << 20));
        FaultProxy proxy = closeLater(FaultProxy.to(a.port()));
        TestTransport b = start(TestTransport.named("node-2").peer(proxy.port()).maxOutboundBytes(4 << 20));
        awaitConnected(a, b);

        proxy.blackHole();
        ClientRequest message = new ClientRequest(new byte[1 << 20]);
        int accepted = 0;

        for (int i = 0; i < 200; i++) {

            accepted += b.send(a, message) ? 1 : 0;
        }

        assertThat(accepted).isLessThan(200); // the rest were rejected because the buffer was full
        assertThat(b.transport.peers().get(0).outboundBytes()).isLessThanOrEqualTo(4 << 20);
        proxy.cut();
        await().until(() -> b.disconnected.contains(a.member()));
        awaitConnected(a, b); // via the address advertised in the handshake
    }

    @Test
    void reportsAnIncompleteMessageUnlessItIsForManagement() throws Exception {
        TestTransport a = start(TestTransport.named("node-1"));
        FaultProxy proxy = closeLater(FaultProxy.to(a.port()));
        TestTransport b = start(TestTransport.named("node-2").peer(proxy.port()));
        awaitConnected(a, b);
        proxy.pace(1 << 20);

        assertThat(b.send(a, new ManagementMessage(new byte[256 << 10]))).isTrue();
        await().until(() -> a.received.size() == 1);
        assertThat(a.receiving).isEmpty();

        assertThat(b.send(a, new ClientRequest(new byte[8 << 20]))).isTrue();
        await().until(() -> a.receiving.contains(b.member()));
    }

    @Test
    void largeResponsesWaitWhileOneIsBuffered() throws Exception {
        TestTransport a = start(TestTransport.named("node-1"));
        FaultProxy proxy = closeLater(FaultProxy.to(a.port()));
        TestTransport b = start(TestTransport.named("node-2").peer(proxy.port()));
        awaitConnected(a, b);
        proxy.blackHole();

        for (int i = 0; i < 50; i++) {
            b.send(a, new ClientResponse(new byte[1 << 20]));
        }

        assertThat(b.transport.peers().get(0).outboundBytes()).isLessThan(3 << 20);
        assertThat(b.send(a, new ClientResponse(new byte[100]))).isTrue();
    }

    @Test
    void keepsIdleConnectionOpen() throws Exception {
        TestTransport a = start(TestTransport.named("node-1"));
        TestTransport b = start(TestTransport.named("node-2").peer(a.port()));
        awaitConnected(a, b);

        assertKeptAlive(a, b);
        Timing defaults = Timing.of(TimeUnit.SECONDS.toNanos(1));
        assertThat(defaults.updateNanos() + defaults.tickNanos()).isLessThan(defaults.silenceNanos() / 2);
    }

    /** Both ends receive frames although the test sends nothing. */
    private static void assertKeptAlive(TestTransport a, TestTransport b) {
        long atA = framesIn(a);
        long atB = framesIn(b);
        await().until(() -> framesIn(a) >= atA + 3 && framesIn(b) >= atB + 3);
        assertThat(a.disconnected).isEmpty();
        assertThat(b.disconnected).isEmpty();
    }

    private static long framesIn(TestTransport endpoint) {
        return endpoint.transport.peers().get(0).framesIn();
    }

    /** The peer's I/O thread is blocked, so it sends nothing on any connection. */
    @Test
    void H02_receiverClosesSilentConnection() throws Exception {
        long start = System.nanoTime();
        TestTransport a = start(TestTransport.named("node-1"));
        TestTransport b =
                start(TestTransport.named("node-2").peer(a.port()).electionTimeout(TestTransport.SHORT_TIMEOUT));
        CompletableFuture<Boolean> resume = new CompletableFuture<>();
        closeLater(() -> resume.complete(true));
        a.onMessage = message -> resume.join();
        await().until(() -> b.send(a, new ClientRequest(new byte[8])));

        await().until(() -> b.disconnected.contains(a.member()));

        assertThat(Duration.ofNanos(System.nanoTime() - start))
                .isGreaterThan(TestTransport.SHORT_TIMEOUT.multipliedBy(4));
        resume.complete(true);
        awaitConnected(a, b);
    }

    @Test
    void reportsDisconnectOnBothEndsAndReconnects() throws Exception {
        TestTransport a = start(TestTransport.named("node-1"));
        FaultProxy proxy = closeLater(FaultProxy.to(a.port()));
        TestTransport b = start(TestTransport.named("node-2").peer(proxy.port()));
        awaitConnected(a, b);
        for (int round = 1; round <= 5; round++) {
            int before = a.disconnected.size();
            proxy.reset(); // the proxy cannot reset direct connections to learned addresses
            a.transport.reconnect(); // so this can end a second connection, if the reset one has been replaced already
            await().atMost(TIMEOUT).until(() -> {
                int count = a.disconnected.size();
                return count > before
                        && b.disconnected.size() == count
                        && a.connected.size() == count + 1
                        && b.connected.size() == count + 1;
            });
        }
    }

    @Test
    void H14_unresponsivePeerDoesNotDelayOthers() throws Exception {
        try (ServerSocket full = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ServerSocket silent = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
            List<Socket> fillers = fillBacklog(full);
            TestTransport a = start(TestTransport.named("node-1"));
            TestTransport b = start(TestTransport.named("node-2")
                    .peer(full.getLocalPort())
                    .peer(silent.getLocalPort())
                    .peer("name.that.does.not.exist.invalid:7400")
                    .peer(a.port()));
            awaitConnected(a, b);

            await().atMost(TIMEOUT).until(() -> !b.refused.isEmpty());
            assertThat(b.refused.get(0).message())
                    .startsWith("the host name name.that.does.not.exist.invalid cannot be resolved");

            // The attempts to reach the others would time out only after an hour.
            for (int i = 0; i < 100; i++) {
                assertThat(b.send(a, new ClientRequest(new byte[8]))).isTrue();
            }
            await().until(() -> a.received.size() == 100);
            assertThat(a.disconnected).isEmpty();
            for (Socket filler : fillers) {
                filler.close();
            }
        }
    }

    /** Connects until the listen backlog is full. */
    private static List<Socket> fillBacklog(ServerSocket server) throws IOException {
        List<Socket> fillers = new ArrayList<>();
        for (int i = 0; i < 16; i++) {
            Socket socket = new Socket();
            fillers.add(socket);
            try {
                socket.connect(server.getLocalSocketAddress(), 200);
            } catch (java.net.SocketTimeoutException e) {
                return fillers;
            }
        }
        throw new IllegalStateException("the backlog never fills");
    }

    @Test
    void retriesUnansweredHandshake() throws Exception {
        TestTransport a = start(TestTransport.named("node-1"));
        FaultProxy proxy = closeLater(FaultProxy.to(a.port()));
        proxy.blackHole();
        TestTransport b =
                start(TestTransport.named("node-2").peer(proxy.port()).electionTimeout(TestTransport.SHORT_TIMEOUT));
        await().atMost(TIMEOUT)
                .until(() -> proxy.connections() >= 2); // the black hole does not notice closed connections
        assertThat(b.transport.connections()).isLessThanOrEqualTo(1);
        proxy.heal();
        awaitConnected(a, b);
    }

    /** Simulates running out of file descriptors, which Netty would report on one of its own threads. */
    @Test
    void retriesFailedSocketCreationOnIoThread() throws Exception {
        TestTransport a = start(TestTransport.named("node-1"));
        AtomicInteger attempts = new AtomicInteger();
        TestTransport b = start(TestTransport.named("node-2").peer(a.port()).sockets(() -> {
            if (attempts.incrementAndGet() <= 3) {
                throw new ChannelException("too many open files: thrown by the test");
            }
            return new NioSocketChannel();
        }));
        awaitConnected(a, b);
        assertThat(attempts).hasValueGreaterThan(3);
        assertThat(b.identityThreads).containsExactly("ngrid-node-2-io");
    }

    @Test
    void H46_allNodesFindPeerAtNewAddress() throws Exception {
        TestTransport a = start(TestTransport.named("node-1"));
        TestTransport b = start(TestTransport.named("node-2").peer(a.port()));
        TestTransport moving = TestTransport.named("node-3").peer(a.port()).start();
        int oldPort = moving.port();
        await().atMost(TIMEOUT).until(() -> b.isConnectedTo(moving) && a.isConnectedTo(moving));
        moving.close();
        await().atMost(TIMEOUT).until(() -> !b.isConnectedTo(moving) && !a.isConnectedTo(moving));
        assertThat(b.disconnected).containsExactly(moving.member());

        // only b knows the new address; a learns it from b
        TestTransport moved = start(TestTransport.named("node-3").peer(b.port()).identity(moving.identity));
        assertThat(moved.port()).isNotEqualTo(oldPort);
        awaitConnected(a, moved);
        awaitConnected(b, moved);
        assertThat(a.transport.peers())
                .anyMatch(
                        peer -> peer.node().id().equals(moved.id) && peer.node().port() == moved.port());
    }

    @Test
    void reportsDifferentNodeAtSameAddress() throws Exception {
        TestTransport first = closeLater(TestTransport.named("node-1").start());
        TestTransport other = start(TestTransport.named("node-2"));
        FaultProxy proxy = closeLater(FaultProxy.to(first.port()));
        TestTransport c = start(TestTransport.named("node-3").peer(proxy.port()));
        await().atMost(TIMEOUT).until(() -> c.resolvedAt(proxy.port()).equals(List.of(first.member())));
        first.close();
        proxy.target(other.port());
        await().atMost(TIMEOUT).until(() -> c.resolvedAt(proxy.port()).equals(List.of(first.member(), other.member())));
    }

    @Test
    void reverifiesAddressWhenItsNodeMoves() throws Exception {
        TestTransport first = TestTransport.named("node-1").start();
        TestTransport other = start(TestTransport.named("node-2"));
        FaultProxy proxy = closeLater(FaultProxy.to(first.port()));
        TestTransport c = start(TestTransport.named("node-3").peer(proxy.port()));
        await().atMost(TIMEOUT).until(() -> c.resolvedAt(proxy.port()).equals(List.of(first.member())));
        awaitConnected(c, first);
        proxy.cut();
        first.close();
        await().atMost(TIMEOUT).until(() -> !c.isConnectedTo(first));
        TestTransport elsewhere =
                start(TestTransport.named("node-1").peer(c.port()).identity(first.identity));
        awaitConnected(c, elsewhere);
        proxy.target(other.port());
        proxy.heal();
        await().atMost(TIMEOUT).until(() -> c.resolvedAt(proxy.port()).equals(List.of(first.member(), other.member())));
    }

    @Test
    void fullOutboundQueueRejectsWithoutLosingAcceptedMessages() throws Exception {
        TestTransport a = start(TestTransport.named("node-1"));
        FaultProxy proxy = closeLater(FaultProxy.to(a.port()));
        // all traffic goes through the proxy, because a never dials the address that b advertises
        TestTransport b = start(TestTransport.named("node-2").peer(proxy.port()).maxOutboundBytes(1 << 20));
        awaitConnected(a, b);
        proxy.blackHole();
        AtomicInteger accepted = new AtomicInteger();
        await().atMost(TIMEOUT)
                .until(
                        () -> { // the socket buffer fills first
                            while (b.send(a, new ClientRequest(new byte[100_000]))) {
                                assertThat(accepted.incrementAndGet()).isLessThan(1_000);
                            }
                            long waiting = b.transport.peers().get(0).outboundBytes();
                            assertThat(waiting).isLessThan((1L << 19) + 101_000);
                            return waiting >= 1L << 19;
                        });
        assertThat(b.send(a, new ManagementMessage(new byte[300_000])))
                .as("calls leave room for other messages")
                .isTrue();
        int expected = accepted.get() + 1;
        proxy.heal();
        await().atMost(TIMEOUT).until(() -> a.received.size() == expected);
        await().atMost(TIMEOUT).until(() -> b.transport.peers().get(0).outboundBytes() == 0);
        // an empty queue accepts an oversized frame
        assertThat(b.send(a, new ClientRequest(new byte[(1 << 20) + 1]))).isTrue();
        await().atMost(TIMEOUT).until(() -> a.received.size() == expected + 1);
    }

    @Test
    void H21_survivesThrowingListener() throws Exception {
        TestTransport a = start(TestTransport.named("node-1"));
        TestTransport b = start(TestTransport.named("node-2").peer(a.port()));
        awaitConnected(a, b);
        a.onMessage = message -> {
            throw new IllegalStateException("thrown by the test");
        };
        for (int i = 0; i < 3; i++) {
            assertThat(b.send(a, new ClientRequest(new byte[8]))).isTrue();
        }
        await().atMost(TIMEOUT).until(() -> a.received.size() == 3);
        assertKeptAlive(a, b);
    }

    @Test
    void reportsBindFailure() throws Exception {
        TestTransport a = start(TestTransport.named("node-1"));
        TestTransport b =
                closeLater(TestTransport.named("node-2").port(a.port()).notStarted());
        assertThatThrownBy(b.transport::start)
                .isInstanceOf(IOException.class)
                .hasMessageContaining("127.0.0.1:" + a.port())
                .hasMessageContaining("set another host and port");
        TestTransport c = closeLater(
                TestTransport.named("node-3").host("not-here.invalid").port(0).notStarted());
        assertThatThrownBy(c.transport::start)
                .isInstanceOf(IOException.class)
                .hasMessageContaining("not-here.invalid:0");
    }

    @Test
    void leaksNoThreadsAcrossRestarts() throws Exception {
        for (int i = 0; i < 10; i++) {
            TestTransport a = TestTransport.named("ended-1").start();
            TestTransport b = TestTransport.named("ended-2")
                    .peer("localhost:" + a.port())
                    .peer(a.port())
                    .start();
            awaitConnected(a, b);
            a.close();
            b.close();
            TestTransport failed =
                    TestTransport.named("ended-3").host("not-here.invalid").notStarted();
            failed.close();
            assertThat(threads()).isEmpty();
        }
    }

    /** Filters by name, because another test's lookup thread may still be waiting for the name server. */
    private static List<String> threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.startsWith("ngrid-ended-")
                        || name.startsWith("globalEventExecutor")
                        || name.startsWith("nioEventLoop")
                        || name.startsWith("multiThreadIoEventLoop"))
                .toList();
    }

    @Test
    void closeIsIdempotentAndNeedsNoStart() throws Exception {
        TestTransport never = TestTransport.named("node-1").notStarted();
        never.close();
        TestTransport a = TestTransport.named("node-1").start();
        a.close();
        a.close();
        assertThatThrownBy(a.transport::start).isInstanceOf(IllegalStateException.class);
        assertThat(a.send(never, new ClientRequest(new byte[1]))).isFalse();
    }

    @Test
    void factoryIsFoundByServiceLoader() {
        assertThat(ServiceLoader.load(TransportFactory.class))
                .hasSize(1)
                .allMatch(factory -> factory instanceof NettyTransportFactory);
        assertThat(PeerAddress.parse("127.0.0.1:1").id()).isNull();
    }
}
