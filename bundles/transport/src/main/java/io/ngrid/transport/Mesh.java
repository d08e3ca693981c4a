package io.ngrid.transport;

import io.ngrid.api.NodeId;
import io.ngrid.api.NodeInfo;
import io.ngrid.api.PeerAddress;
import io.ngrid.spi.Member;
import io.ngrid.spi.callback.OutOfMemory;
import io.ngrid.spi.message.Message;
import io.ngrid.spi.message.SnapshotAck;
import io.ngrid.spi.message.SnapshotChunk;
import io.ngrid.spi.transport.AddressKind;
import io.ngrid.spi.transport.Peer;
import io.ngrid.spi.transport.Refusal;
import io.ngrid.spi.transport.TransportListener;
import io.ngrid.spi.transport.TransportOptions;
import io.ngrid.transport.tls.NodeTls;
import io.ngrid.transport.wire.Handshake;
import io.ngrid.transport.wire.PeerUpdate;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The node's connections to all its peers. Modified only by the I/O thread; other threads only look up peers. */
final class Mesh {
    private static final Logger LOG = LoggerFactory.getLogger(Mesh.class);
    private static final int MAX_PENDING = 256;
    static final int MAX_PENDING_PER_ADDRESS = 32; // per address, with TLS, whose handshakes are expensive

    private final LocalEndpoint local;
    private final TransportListener listener;
    private final Dialers dialers;
    private final RefusalReporter refusals;
    private final Consumer<PeerState> bulkAttempt;
    private final ConcurrentNavigableMap<NodeId, PeerState> peers = new ConcurrentSkipListMap<>();
    private final Set<Connection> pending = new HashSet<>();
    private long decisions;
    private long lastTickNanos = System.nanoTime();
    private long lastUpdateNanos = System.nanoTime();
    private boolean closed;

    /**
     * @param attempt starts one connection attempt, which must end with {@link Dialer#ended}
     * @param bulkAttempt starts one attempt to open a snapshot connection; calls {@link #bulkFailed} if it fails early
     */
    Mesh(
            LocalEndpoint local,
            RandomGenerator random,
            TransportListener listener,
            Consumer<Dialer> attempt,
            Consumer<PeerState> bulkAttempt) {
        this.local = local;
        this.listener = listener;
        this.bulkAttempt = bulkAttempt;
        this.refusals = new RefusalReporter(listener::refused, System::nanoTime);
        this.dialers = new Dialers(local, random, this::connectedMember, attempt);
    }

    TransportOptions options() {
        return local.options();
    }

    Timing timing() {
        return local.timing();
    }

    SecurityPolicy security() {
        return local.security();
    }

    Handshake handshake() {
        return local.handshake(connectedPeers());
    }

    void start() {
        dialers.start();
    }

    /** The open connection to a node, or null. Thread-safe. */
    @Nullable
    Connection connection(NodeId node) {
        PeerState peer = peers.get(node);
        return peer == null ? null : peer.open();
    }

    private @Nullable Member connectedMember(NodeId node) {
        Connection open = connection(node);
        return open == null ? null : open.member();
    }

    @Nullable
    PeerState peer(NodeId node) {
        return peers.get(node);
    }

    /** All peers, sorted by node ID. Thread-safe. */
    Iterable<PeerState> peers() {
        return peers.values();
    }

    /** The number of connections in any stage. */
    int connections() {
        int open = (int) peers.values().stream().filter(n -> n.open() != null).count();
        int bulk = peers.values().stream().mapToInt(peer -> peer.bulk().count()).sum();
        return open + bulk + pending.size();
    }

    /** Sends a message. Thread-safe. */
    boolean send(NodeId to, Message message) {
        PeerState peer = peers.get(to);
        Connection open = peer == null ? null : peer.open();
        if (peer == null || open == null) {
            return false;
        }
        SnapshotConnections bulk = peer.bulk();
        if (message instanceof SnapshotAck) { // reply on the connection that carries the chunks
            Connection theirs = bulk.inbound();
            return (theirs == null ? open : theirs).send(message);
        }
        if (message instanceof SnapshotChunk) {
            Connection ours = bulk.outboundIfNoneQueued();
            if (ours != null) {
                return ours.send(message);
            }
            if (bulk.outbound() != null || bulk.isWanted()) {
                return sendWhenOpen(peer, message);
            }
        }
        return open.send(message);
    }

    private boolean sendWhenOpen(PeerState peer, Message chunk) {
        try {
            peer.bulk().queued();
            local.loop().execute(() -> sendQueuedChunk(peer, chunk));
            return true;
        } catch (RejectedExecutionException e) { // the transport is closed
            return false;
        }
    }

    private void sendQueuedChunk(PeerState peer, Message chunk) {
        SnapshotConnections bulk = peer.bulk();
        Connection open = peer.open();
        Connection ours = bulk.outbound();
        if (ours != null) {
            ours.send(chunk);
        } else if (open != null && !bulk.isWanted()) {
            open.send(chunk);
        } else if (open != null && bulk.buffer(chunk)) {
            bulkAttempt.accept(peer);
        }
        bulk.dequeued();
    }

    /**
     * Opens a snapshot connection after its handshake. Requires an open primary connection to the same peer instance.
     */
    void agreedOnBulk(Connection connection) {
        PeerState peer = peers.get(connection.node());
        Connection open = peer == null ? null : peer.open();
        PeerState dialed = connection.snapshotPeer();
        if (peer == null || open == null || !open.sameInstance(connection) || (dialed != null && dialed != peer)) {
            connection.close("snapshot connection without a primary connection");
            return;
        }
        pending.remove(connection);
        connection.openBulk(peer);
        if (dialed != null) {
            peer.bulk().outboundOpened(connection);
            LOG.info("peer={} bulk=open", peer.id());
        } else {
            peer.bulk().inboundOpened(connection);
        }
    }

    /** Handles a failure to open a snapshot connection: chunks use the primary connection until the next attempt. */
    void bulkFailed(PeerState peer) {
        Connection open = peer.open();
        for (Message chunk : peer.bulk().failed(System.nanoTime() + timing().handshakeNanos())) {
            if (open != null) {
                open.send(chunk);
            }
        }
    }

    /** The handshake of the open connection to a node, or null. */
    @Nullable
    Handshake handshakeOf(NodeId node) {
        Connection open = connection(node);
        return open == null ? null : open.remoteHandshake();
    }

    /** Whether data was received from a node recently. A live node sends heartbeats. */
    boolean isAlive(NodeId node) {
        PeerState peer = peers.get(node);
        return peer != null && peer.traffic().silentNanos(System.nanoTime()) < timing().updateNanos();
    }

    /**
     * Registers a connection that is starting its handshake. Returns false if too many inbound handshakes are pending.
     */
    boolean admit(Connection connection) {
        if (closed || (connection.isInbound() && (pending.size() >= MAX_PENDING || isThrottled(connection)))) {
            return false;
        }
        pending.add(connection);
        return true;
    }

    /**
     * The rate limit does not apply to the address of a connected peer, which must not suffer from other processes on
     * its host.
     */
    private boolean isThrottled(Connection connection) {
        InetAddress address = connection.remoteAddress();
        if (address == null || security().tls() == null) {
            return false;
        }
        boolean tooManyPending = pending.stream()
                        .filter(other -> other.isInbound() && address.equals(other.remoteAddress()))
                        .count()
                >= MAX_PENDING_PER_ADDRESS;
        return tooManyPending
                || (!security().throttle().admits(address, System.nanoTime())
                        && peers.values().stream()
                                .map(PeerState::open)
                                .noneMatch(open -> open != null && address.equals(open.remoteAddress())));
    }

    /** Whether this node admits only nodes that have its cluster ID: nothing else keeps the machine's other users from a single node [M2]. */
    boolean isPrivate() {
        return security().tls() == null
                && !options().insecure()
                && !dialers.listsAnotherNode()
                && local.identity().voterIds().stream().allMatch(local.node()::equals);
    }

    void connectedToSelf(Dialer dialer, Connection connection) {
        met(dialer, connection, true);
    }

    /**
     * Called when this end has accepted the peer's handshake. On an outbound connection both ends now have; on an
     * inbound one, READY confirms it.
     */
    void agreed(Connection connection) {
        Dialer dialer = connection.dialer();
        if (dialer != null) {
            met(dialer, connection, false);
            PeerState peer = peer(connection);
            if (local.decidesFor(peer.id())) {
                decide(peer, connection, 0);
            } else if (ConnectionArbiter.shouldRequest(connection, peer.open())) {
                connection.requestSelection(
                        peer.decisionSeen(connection.remoteHandshake().instance()));
            } else {
                connection.close("connected already");
            }
        }
        reconsider();
    }

    /** Handles READY: a request from the lower ID, or the decision of the higher one. */
    void ready(Connection connection, long decision) {
        PeerState peer = peer(connection);
        if (local.decidesFor(peer.id())) {
            decide(peer, connection, decision);
            return;
        }
        if (ConnectionArbiter.accept(connection, peer.open(), decision) == ConnectionArbiter.Action.CLOSE) {
            connection.close("superseded by a later decision");
            return;
        }
        peer.sawDecision(connection.remoteHandshake().instance(), decision);
        open(peer, connection, decision);
    }

    /**
     * Whether there is room for a peer. Known nodes, voters and configured peers always fit. For any other, evicts the
     * disconnected peer that has been silent longest, if necessary.
     */
    boolean makeRoomFor(NodeId node) {
        if (peers.containsKey(node) || peers.size() < PeerUpdate.MAX_PEERS || dialers.isPermanent(node)) {
            return true;
        }
        long now = System.nanoTime();
        PeerState oldest = peers.values().stream()
                .filter(known -> known.open() == null && known.held() == null && !dialers.isPermanent(known.id()))
                .max(Comparator.comparingLong(known -> known.traffic().silentNanos(now)))
                .orElse(null);
        if (oldest == null) {
            return false;
        }
        forget(oldest.id());
        return true;
    }

    void forget(NodeId node) {
        PeerState peer = peers.get(node);
        if (peer != null && peer.open() == null && peer.held() == null) {
            LOG.debug("peer={} state=forgotten", node);
            peers.remove(node);
            dialers.forget(node);
        }
    }

    private PeerState peer(Connection connection) {
        NodeInfo info = reachable(connection);
        PeerState peer = peers.computeIfAbsent(info.id(), id -> new PeerState(info));
        if (!peer.info().equals(info)) {
            LOG.info("peer={} state=moved from={} to={}", info.id(), peer.info(), info);
            peer.moved(info); // [M6]
        }
        return peer;
    }

    private void decide(PeerState peer, Connection connection, long seen) {
        boolean dialing = ConnectionArbiter.isDialing(pending, peer);
        switch (ConnectionArbiter.decide(connection, peer.open(), seen, dialing)) {
            case OPEN -> open(peer, connection, ++decisions);
            case HOLD -> hold(peer, connection);
            case CLOSE -> connection.close("connected already");
        }
    }

    private static void hold(PeerState peer, Connection connection) {
        Connection previous = peer.held();
        if (previous != null && previous != connection) {
            previous.close("replaced by a newer connection from the peer");
        }
        peer.setHeld(connection);
    }

    /** Decides again on the connections that were held for an outbound attempt. */
    private void reconsider() {
        for (PeerState peer : peers.values()) {
            Connection held = peer.held();
            if (held != null) {
                peer.setHeld(null);
                if (held.isAgreed()) {
                    decide(peer, held, 0);
                }
            }
        }
    }

    private void open(PeerState peer, Connection connection, long decision) {
        Connection previous = peer.open();
        if (previous != null) {
            peer.setOpen(null);
            peer.bulk().closeAll();
            previous.close("replaced by a newer connection");
            notifyListener(previous, false);
        }
        pending.remove(connection);
        connection.open(peer, decision, local.decidesFor(peer.id()));
        peer.setOpen(connection);
        notifyListener(connection, true);
        dialers.learn(peer.info());
        dialers.opened(peer.id());
        onPeerUpdate(new PeerUpdate(connection.remoteHandshake().peers()));
        gossip();
    }

    void received(Connection connection, Message message) {
        listener.received(connection.member(), message);
    }

    void receiving(Connection connection) {
        listener.receiving(connection.member());
    }

    /** Learns the addresses of a peer's peers. The address of a directly connected node takes precedence. */
    void onPeerUpdate(PeerUpdate update) {
        for (NodeInfo info : update.peers()) {
            PeerState known = peers.get(info.id());
            if (info.id().equals(local.node()) || (known != null && known.open() != null)) {
                continue;
            }
            if (known == null) {
                if (!makeRoomFor(info.id())) {
                    continue;
                }
                peers.put(info.id(), new PeerState(info));
            } else {
                known.moved(info); // [M6]
            }
            dialers.learn(info);
        }
    }

    /** Reports a failure if it is a lack of memory, and returns whether it is [D5]. Thread-safe. */
    boolean reportIfOutOfMemory(Throwable failure) {
        if (failure instanceof Error error && OutOfMemory.caused(error)) {
            listener.outOfMemory(error);
            return true;
        }
        return false;
    }

    void refused(String source, Refusal refusal) {
        refusals.refused(source, refusal);
    }

    /** Called when a connection has closed or could not be established. */
    void closed(Connection connection) {
        pending.remove(connection);
        PeerState dialed = connection.snapshotPeer();
        if (dialed != null && !connection.wasOpened()) {
            bulkFailed(dialed);
        }
        PeerState lost = null;
        for (PeerState peer : peers.values()) {
            peer.bulk().closed(connection);
            if (peer.open() == connection) {
                peer.setOpen(null);
                peer.bulk().closeAll();
                lost = peer;
            }
            if (peer.held() == connection) {
                peer.setHeld(null);
            }
        }
        if (lost != null) {
            notifyListener(connection, false);
            dialers.lost(lost.id());
        }
        if (connection.dialer() != null) {
            connection.dialer().ended();
        }
        reconsider();
    }

    /** Disconnects peers whose certificates no longer chain to a trusted authority. Must not run on the I/O thread. */
    void checkCertificates(NodeTls tls) {
        for (PeerState peer : peers.values()) {
            for (Connection connection : peer.connections()) {
                TlsDetector.PeerCertificates proof = connection.peerCertificates();
                if (proof != null && !tls.stillAccepts(proof.chain())) {
                    LOG.info("peer={} state=asked_again: its certificate authority is no longer trusted", peer.id());
                    local.loop().execute(() -> connection.close("its certificate is no longer trusted"));
                }
            }
        }
    }

    /** Closes silent connections and gossips addresses. */
    void tick() {
        long now = System.nanoTime();
        // After a pause of this process, read the pending data before declaring peers silent.
        boolean stalled = now - lastTickNanos > timing().silenceNanos() / 2;
        lastTickNanos = now;
        for (PeerState peer : peers.values()) {
            Connection open = peer.open();
            if (open != null && !stalled && now - open.lastReadNanos() > timing().silenceNanos()) {
                LOG.info("peer={} state=silent", peer.id());
                open.close("silent");
            }
            if (!stalled) {
                peer.bulk().tick(now, timing().bulkIdleNanos());
            }
        }
        boolean full = dialers.allVerified() && peers.values().stream().allMatch(n -> n.open() != null);
        if (!full && now - lastUpdateNanos >= timing().updateNanos()) {
            gossip();
        } else {
            forEachOpen(open -> {
                if (now - open.lastSentNanos() >= timing().updateNanos()) {
                    open.update(new PeerUpdate(connectedPeers()));
                }
            });
        }
    }

    private void gossip() {
        lastUpdateNanos = System.nanoTime();
        PeerUpdate update = new PeerUpdate(connectedPeers());
        forEachOpen(open -> open.update(update));
    }

    void disconnect(Member peer) {
        Connection open = connection(peer.node());
        if (open != null && open.member().equals(peer)) {
            open.close("disconnect");
        }
    }

    void reconnect() {
        refusals.clear();
        closeAll("reconnect");
        dialers.restart();
    }

    void close() {
        closed = true;
        dialers.close();
        closeAll("this node is closing");
    }

    private void closeAll(String reason) {
        List.copyOf(pending).forEach(connection -> connection.close(reason));
        forEachOpen(open -> open.close(reason));
    }

    private void met(Dialer dialer, Connection connection, boolean self) {
        PeerAddress address = dialer.configured();
        NodeInfo node = connection.remoteHandshake().node();
        InetAddress listening = self ? local.listening() : Route.fixedAddress(node.host());
        AddressKind kind = address == null
                ? AddressKind.EXACT
                : connection.route(dialer).classify(address, node.host(), node.port(), listening, self);
        if (dialer.onHandshake(connection.member(), self, kind) && address != null) {
            listener.resolved(address, connection.member(), kind);
        }
    }

    private void notifyListener(Connection connection, boolean connected) {
        Handshake theirs = connection.remoteHandshake();
        LOG.info(
                "peer={} address={} connected={} tls={}",
                theirs.member(),
                theirs.node(),
                connected,
                connection.peerCertificates() != null);
        if (connected) {
            NodeInfo info = reachable(connection);
            listener.connected(new Peer(
                    info,
                    theirs.identity().storage(),
                    theirs.identity().cluster(),
                    theirs.identity().knownLevel()));
        } else {
            listener.disconnected(connection.member());
        }
    }

    /** A peer's advertised address, or the connection's remote host if it advertises a wildcard address. */
    static NodeInfo reachable(Connection connection) {
        NodeInfo info = connection.remoteHandshake().node();
        boolean wildcard = info.host().equals("0.0.0.0") || info.host().equals("::");
        return wildcard ? new NodeInfo(info.id(), connection.remoteHost(), info.port()) : info;
    }

    private List<NodeInfo> connectedPeers() {
        return peers.values().stream()
                .filter(peer -> peer.open() != null)
                .map(PeerState::info)
                .limit(PeerUpdate.MAX_PEERS)
                .toList();
    }

    private void forEachOpen(Consumer<Connection> action) {
        for (PeerState peer : peers.values()) {
            Connection open = peer.open();
            if (open != null) {
                action.accept(open);
            }
        }
    }
}
