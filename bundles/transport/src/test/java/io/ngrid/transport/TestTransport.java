package io.ngrid.transport;

import io.ngrid.api.NodeId;
import io.ngrid.api.PeerAddress;
import io.ngrid.api.Tls;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.Member;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.message.Message;
import io.ngrid.spi.transport.AddressKind;
import io.ngrid.spi.transport.LocalIdentity;
import io.ngrid.spi.transport.Peer;
import io.ngrid.spi.transport.Refusal;
import io.ngrid.spi.transport.TransportListener;
import io.ngrid.spi.transport.TransportOptions;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.TestPeers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import shaded.io.ngrid.transport.netty.channel.ChannelFactory;
import shaded.io.ngrid.transport.netty.channel.socket.nio.NioSocketChannel;

/** A transport under test, which records everything that its listener receives. */
final class TestTransport implements AutoCloseable, TransportListener {
    /** For tests of timeouts. They must tolerate other timeouts expiring too. */
    static final Duration SHORT_TIMEOUT = Duration.ofMillis(500);

    final NodeId id;
    final List<Peer> connected = new CopyOnWriteArrayList<>();
    final List<Member> disconnected = new CopyOnWriteArrayList<>();
    final List<Message> received = new CopyOnWriteArrayList<>();
    final Set<Member> receiving = ConcurrentHashMap.newKeySet();
    final Map<PeerAddress, List<Member>> resolved = new ConcurrentHashMap<>();
    final List<Refusal> refused = new CopyOnWriteArrayList<>();
    volatile Consumer<Message> onMessage = message -> {};
    volatile LocalIdentity identity = TestPeers.withoutCluster(new StorageId(UUID.randomUUID()));
    /** The names of the threads that requested the identity. The transport does so whenever its state changes. */
    final Set<String> identityThreads = ConcurrentHashMap.newKeySet();

    final NettyTransport transport;

    private TestTransport(Builder builder) {
        id = new NodeId(builder.id);
        if (builder.identity != null) {
            identity = builder.identity;
        }
        transport = new NettyTransport(
                new TransportOptions(
                        builder.cluster,
                        id,
                        builder.host,
                        builder.port,
                        builder.peers,
                        () -> {
                            identityThreads.add(Thread.currentThread().getName());
                            return identity;
                        },
                        builder.electionTimeout.toNanos(),
                        builder.maxFrameBytes,
                        builder.maxOutboundBytes,
                        builder.tls,
                        builder.insecure || (!builder.tls.isOn() && builder.admitsAnyNode)),
                this,
                builder.sockets,
                builder.threads);
    }

    static Builder named(String id) {
        return new Builder(id);
    }

    static final class Builder {
        private final String id;
        private String cluster = "test";
        private String host = "127.0.0.1";
        private int port = Ports.free(1)[0];
        private Duration electionTimeout = Duration.ofHours(1); // no handshake or connection times out
        private int maxFrameBytes = TransportOptions.DEFAULT_MAX_FRAME_BYTES;
        private int maxOutboundBytes = TransportOptions.DEFAULT_MAX_OUTBOUND_BYTES;
        private Tls tls = Tls.NONE;
        private boolean insecure;
        private boolean admitsAnyNode = true;
        private LocalIdentity identity;
        private ChannelFactory<NioSocketChannel> sockets = NioSocketChannel::new;
        private ThreadFactory threads = Thread::new;
        private final List<PeerAddress> peers = new ArrayList<>();

        private Builder(String id) {
            this.id = id;
        }

        Builder cluster(String value) {
            cluster = value;
            return this;
        }

        Builder host(String value) {
            host = value;
            return this;
        }

        Builder port(int value) {
            port = value;
            return this;
        }

        Builder electionTimeout(Duration value) {
            electionTimeout = value;
            return this;
        }

        Builder maxOutboundBytes(int value) {
            maxOutboundBytes = value;
            return this;
        }

        Builder tls(Tls value) {
            tls = value;
            return this;
        }

        Builder insecure() {
            insecure = true;
            return this;
        }

        /** Leaves {@code insecure} at its default. Most tests set it, so that the first node needs no peers. */
        Builder defaultAdmission() {
            admitsAnyNode = false;
            return this;
        }

        Builder sockets(ChannelFactory<NioSocketChannel> value) {
            sockets = value;
            return this;
        }

        Builder threads(ThreadFactory value) {
            threads = value;
            return this;
        }

        Builder identity(LocalIdentity value) {
            identity = value;
            return this;
        }

        Builder member(ClusterId cluster, StorageId storage, Member... voters) {
            return identity(TestPeers.inCluster(storage, cluster, Arrays.asList(voters), false));
        }

        Builder peer(int port) {
            return peer("127.0.0.1:" + port);
        }

        Builder peer(String address) {
            peers.add(PeerAddress.parse(address));
            return this;
        }

        TestTransport notStarted() {
            return new TestTransport(this);
        }

        TestTransport start() throws IOException {
            TestTransport endpoint = new TestTransport(this);
            endpoint.transport.start();
            return endpoint;
        }
    }

    int port() {
        return transport.port();
    }

    Member member() {
        return new Member(id, identity.storage());
    }

    boolean isConnectedTo(TestTransport other) {
        return transport.peers().stream().anyMatch(peer -> peer.node().id().equals(other.id) && peer.connected());
    }

    boolean send(TestTransport to, Message message) {
        return transport.send(to.id, message);
    }

    List<Member> resolvedAt(int port) {
        return resolved.getOrDefault(PeerAddress.parse("127.0.0.1:" + port), List.of());
    }

    @Override
    public void connected(Peer peer) {
        connected.add(peer);
    }

    @Override
    public void disconnected(Member peer) {
        disconnected.add(peer);
    }

    @Override
    public void received(Member from, Message message) {
        received.add(message);
        onMessage.accept(message);
    }

    @Override
    public void receiving(Member from) {
        receiving.add(from);
    }

    @Override
    public void resolved(PeerAddress address, Member member, AddressKind kind) {
        resolved.computeIfAbsent(address, key -> new CopyOnWriteArrayList<>()).add(member);
    }

    @Override
    public void refused(Refusal refusal) {
        refused.add(refusal);
    }

    @Override
    public void close() {
        transport.close();
    }

    @Override
    public String toString() {
        return id + " connected=" + connected + " disconnected=" + disconnected + " refused=" + refused;
    }
}
