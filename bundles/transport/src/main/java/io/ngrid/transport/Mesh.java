package io.ngrid.transport;

import io.ngrid.api.NodeId;
import io.ngrid.api.NodeInfo;
import io.ngrid.api.PeerAddress;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.Message;
import io.ngrid.spi.message.SnapshotAck;
import io.ngrid.spi.message.SnapshotChunk;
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
    static final int MOST_PENDING_EACH = 32; // per address, with TLS, whose handshakes are expensive

    private final Local local;
    private final TransportListener listener;
    private final Dialers dialers;
    private final Refusals refusals;
    private final Consumer<Neighbour> bulkAttempt;
    private final ConcurrentNavigableMap<NodeId, Neighbour> neighbours = new ConcurrentSkipListMap<>();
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
            Local local,
            RandomGenerator random,
            TransportListener listener,
            Consumer<Dialer> attempt,
            Consumer<Neighbour> bulkAttempt) {
        this.local = local;
        this.listener = listener;
        this.bulkAttempt = bulkAttempt;
        this.refusals = new Refusals(listener::refused, System::nanoTime);
        this.dialers = new Dialers(local, random, node -> connection(node) != null, attempt);
    }

    TransportOptions options() {
        return local.options();
    }

    Timing timing() {
        return local.timing();
    }

    Security security() {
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
        Neighbour neighbour = neighbours.get(node);
        return neighbour == null ? null : neighbour.open();
    }

    @Nullable
    Neighbour neighbour(NodeId node) {
        return neighbours.get(node);
    }

    /** All peers, sorted by node ID. Thread-safe. */
    Iterable<Neighbour> neighbours() {
        return neighbours.values();
    }

    /** The number of connections in any stage. */
    int connections() {
        int open =
                (int) neighbours.values().stream().filter(n -> n.open() != null).count();
        int bulk = neighbours.values().stream()
                .mapToInt(neighbour -> neighbour.bulk().count())
                .sum();
        return open + bulk + pending.size();
    }

    /** Sends a message. Thread-safe. */
    boolean send(NodeId to, Message message) {
        Neighbour neighbour = neighbours.get(to);
        Connection open = neighbour == null ? null : neighbour.open();
        if (neighbour == null || open == null) {
            return false;
        }
        Bulk bulk = neighbour.bulk();
        if (message instanceof SnapshotAck) { // reply on the connection that carries the chunks
            Connection theirs = bulk.theirs();
            return (theirs == null ? open : theirs).send(message);
        }
        if (message instanceof SnapshotChunk) {
            Connection ours = bulk.oursAtOnce();
            if (ours != null) {
                return ours.send(message);
            }
            if (bulk.ours() != null || bulk.isWanted()) {
                return sendWhenOpen(neighbour, message);
            }
        }
        return open.send(message);
    }

    private boolean sendWhenOpen(Neighbour neighbour, Message chunk) {
        try {
            neighbour.bulk().queued();
            local.loop().execute(() -> arrived(neighbour, chunk));
            return true;
        } catch (RejectedExecutionException e) { // the transport is closed
            return false;
        }
    }

    private void arrived(Neighbour neighbour, Message chunk) {
        Bulk bulk = neighbour.bulk();
        Connection open = neighbour.open();
        Connection ours = bulk.ours();
        if (ours != null) {
            ours.send(chunk);
        } else if (open != null && !bulk.isWanted()) {
            open.send(chunk);
        } else if (open != null && bulk.await(chunk)) {
            bulkAttempt.accept(neighbour);
        }
        bulk.arrived();
    }

    /**
     * Opens a snapshot connection after its handshake. Requires an open primary connection to the same peer instance.
     */
    void agreedOnBulk(Connection connection) {
        Neighbour neighbour = neighbours.get(connection.node());
        Connection open = neighbour == null ? null : neighbour.open();
        Neighbour dialed = connection.bulkTo();
        if (neighbour == null
                || open == null
                || !open.sameStart(connection)
                || (dialed != null && dialed != neighbour)) {
            connection.close("snapshot connection without a primary connection");
            return;
        }
        pending.remove(connection);
        connection.openBulk(neighbour);
        if (dialed != null) {
            neighbour.bulk().openedByUs(connection);
            LOG.info("peer={} bulk=open", neighbour.id());
        } else {
            neighbour.bulk().openedByThem(connection);
        }
    }

    /** Records that a peer accepts snapshot chunks only on the primary connection. */
    void hasNoBulk(Neighbour neighbour) {
        neighbour.bulk().useless();
    }

    /** Handles a failure to open a snapshot connection: chunks use the primary connection until the next attempt. */
    void bulkFailed(Neighbour neighbour) {
        Connection open = neighbour.open();
        for (Message chunk : neighbour.bulk().failed(System.nanoTime() + timing().handshakeNanos())) {
            if (open != null) {
                open.send(chunk);
            }
        }
    }

    /** The handshake of the open connection to a node, or null. */
    @Nullable
    Handshake connectedAs(NodeId node) {
        Connection open = connection(node);
        return open == null ? null : open.theirs();
    }

    /** Whether data was received from a node recently. A live node sends heartbeats. */
    boolean hears(NodeId node) {
        Neighbour neighbour = neighbours.get(node);
        return neighbour != null && neighbour.traffic().silentNanos(System.nanoTime()) < timing().updateNanos();
    }

    /**
     * Registers a connection that is starting its handshake. Returns false if too many inbound handshakes are pending.
     */
    boolean began(Connection connection) {
        if (closed || (connection.isAccepted() && (pending.size() >= MAX_PENDING || isThrottled(connection)))) {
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
                        .filter(other -> other.isAccepted() && address.equals(other.remoteAddress()))
                        .count()
                >= MOST_PENDING_EACH;
        return tooManyPending
                || (!security().callers().admits(address, System.nanoTime())
                        && neighbours.values().stream()
                                .map(Neighbour::open)
                                .noneMatch(open -> open != null && address.equals(open.remoteAddress())));
    }

    void metSelf(Dialer dialer, Member self) {
        met(dialer, self, true);
    }

    /**
     * Called when this end has accepted the peer's handshake. On an outbound connection both ends now have; on an
     * inbound one, READY confirms it.
     */
    void agreed(Connection connection) {
        Dialer dialer = connection.dialer();
        if (dialer != null) {
            met(dialer, connection.member(), false);
            Neighbour neighbour = neighbour(connection);
            if (local.decidesFor(neighbour.id())) {
                decide(neighbour, connection, 0);
            } else if (Pairing.asks(connection, neighbour.open())) {
                connection.ask(neighbour.decisionSeen(connection.theirs().instance()));
            } else {
                connection.close("connected already");
            }
        }
        reconsider();
    }

    /** Handles READY: a request from the lower ID, or the decision of the higher one. */
    void ready(Connection connection, long decision) {
        Neighbour neighbour = neighbour(connection);
        if (local.decidesFor(neighbour.id())) {
            decide(neighbour, connection, decision);
            return;
        }
        if (Pairing.obey(connection, neighbour.open(), decision) == Pairing.Fate.CLOSE) {
            connection.close("superseded by a later decision");
            return;
        }
        neighbour.sawDecision(connection.theirs().instance(), decision);
        open(neighbour, connection, decision);
    }

    /**
     * Whether there is room for a peer. Known nodes, voters and configured peers always fit. For any other, evicts the
     * disconnected peer that has been silent longest, if necessary.
     */
    boolean hasPlaceFor(NodeId node) {
        if (neighbours.containsKey(node) || neighbours.size() < PeerUpdate.MAX_PEERS || dialers.keeps(node)) {
            return true;
        }
        long now = System.nanoTime();
        Neighbour oldest = neighbours.values().stream()
                .filter(known -> known.open() == null && known.held() == null && !dialers.keeps(known.id()))
                .max(Comparator.comparingLong(known -> known.traffic().silentNanos(now)))
                .orElse(null);
        if (oldest == null) {
            return false;
        }
        LOG.debug("peer={} state=forgotten", oldest.id());
        neighbours.remove(oldest.id());
        dialers.forget(oldest.id());
        return true;
    }

    private Neighbour neighbour(Connection connection) {
        NodeInfo info = reachable(connection);
        Neighbour neighbour = neighbours.computeIfAbsent(info.id(), id -> new Neighbour(info));
        if (!neighbour.info().equals(info)) {
            LOG.info("peer={} state=moved from={} to={}", info.id(), neighbour.info(), info);
            neighbour.moved(info); // [M6]
        }
        return neighbour;
    }

    private void decide(Neighbour neighbour, Connection connection, long seen) {
        boolean underWay = Pairing.underWay(pending, neighbour);
        switch (Pairing.decide(connection, neighbour.open(), seen, underWay)) {
            case OPEN -> open(neighbour, connection, ++decisions);
            case HOLD -> hold(neighbour, connection);
            case CLOSE -> connection.close("connected already");
        }
    }

    private static void hold(Neighbour neighbour, Connection connection) {
        Connection previous = neighbour.held();
        if (previous != null && previous != connection) {
            previous.close("replaced by a newer connection from the peer");
        }
        neighbour.setHeld(connection);
    }

    /** Decides again on the connections that were held for an outbound attempt. */
    private void reconsider() {
        for (Neighbour neighbour : neighbours.values()) {
            Connection held = neighbour.held();
            if (held != null) {
                neighbour.setHeld(null);
                if (held.isAgreed()) {
                    decide(neighbour, held, 0);
                }
            }
        }
    }

    private void open(Neighbour neighbour, Connection connection, long decision) {
        Connection previous = neighbour.open();
        if (previous != null) {
            neighbour.setOpen(null);
            neighbour.bulk().end();
            previous.close("replaced by a newer connection");
            notifyListener(previous, false);
        }
        pending.remove(connection);
        connection.open(neighbour, decision, local.decidesFor(neighbour.id()));
        neighbour.setOpen(connection);
        notifyListener(connection, true);
        dialers.learn(neighbour.info());
        dialers.opened(neighbour.id());
        updated(new PeerUpdate(connection.theirs().peers()));
        gossip();
    }

    void received(Connection connection, Message message) {
        listener.received(connection.member(), message);
    }

    /** Learns the addresses of a peer's peers. The address of a directly connected node takes precedence. */
    void updated(PeerUpdate update) {
        for (NodeInfo info : update.peers()) {
            Neighbour known = neighbours.get(info.id());
            if (info.id().equals(local.node()) || (known != null && known.open() != null)) {
                continue;
            }
            if (known == null) {
                if (!hasPlaceFor(info.id())) {
                    continue;
                }
                neighbours.put(info.id(), new Neighbour(info));
            } else {
                known.moved(info); // [M6]
            }
            dialers.learn(info);
        }
    }

    void refused(String source, Refusal refusal) {
        refusals.refused(source, refusal);
    }

    /** Called when a connection has closed or could not be established. */
    void closed(Connection connection) {
        pending.remove(connection);
        Neighbour dialed = connection.bulkTo();
        if (dialed != null && !connection.wasOpened()) {
            bulkFailed(dialed);
        }
        Neighbour lost = null;
        for (Neighbour neighbour : neighbours.values()) {
            neighbour.bulk().closed(connection);
            if (neighbour.open() == connection) {
                neighbour.setOpen(null);
                neighbour.bulk().end();
                lost = neighbour;
            }
            if (neighbour.held() == connection) {
                neighbour.setHeld(null);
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
        for (Neighbour neighbour : neighbours.values()) {
            for (Connection connection : neighbour.connections()) {
                Door.Proof proof = connection.proof();
                if (proof != null && !tls.stillAccepts(proof.chain())) {
                    LOG.info(
                            "peer={} state=asked_again: its certificate authority is no longer trusted",
                            neighbour.id());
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
        for (Neighbour neighbour : neighbours.values()) {
            Connection open = neighbour.open();
            if (open != null && !stalled && now - open.lastReadNanos() > timing().silenceNanos()) {
                LOG.info("peer={} state=silent", neighbour.id());
                open.close("silent");
            }
            if (!stalled) {
                neighbour.bulk().tick(now, timing().bulkIdleNanos());
            }
        }
        boolean full = dialers.allMet() && neighbours.values().stream().allMatch(n -> n.open() != null);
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
        refusals.forget();
        List.copyOf(pending).forEach(connection -> connection.close("reconnect"));
        forEachOpen(open -> open.close("reconnect"));
        dialers.restart();
    }

    void close() {
        closed = true;
        dialers.close();
        List.copyOf(pending).forEach(connection -> connection.close("this node is closing"));
        forEachOpen(open -> open.close("this node is closing"));
    }

    private void met(Dialer dialer, Member member, boolean self) {
        PeerAddress address = dialer.configured();
        if (dialer.met(member, self) && address != null) {
            listener.resolved(address, member);
        }
    }

    private void notifyListener(Connection connection, boolean connected) {
        Handshake theirs = connection.theirs();
        LOG.info(
                "peer={} address={} connected={} tls={}",
                theirs.member(),
                theirs.node(),
                connected,
                connection.proof() != null);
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
        NodeInfo info = connection.theirs().node();
        boolean wildcard = info.host().equals("0.0.0.0") || info.host().equals("::");
        return wildcard ? new NodeInfo(info.id(), connection.remoteHost(), info.port()) : info;
    }

    private List<NodeInfo> connectedPeers() {
        return neighbours.values().stream()
                .filter(neighbour -> neighbour.open() != null)
                .map(Neighbour::info)
                .limit(PeerUpdate.MAX_PEERS)
                .toList();
    }

    private void forEachOpen(Consumer<Connection> action) {
        for (Neighbour neighbour : neighbours.values()) {
            Connection open = neighbour.open();
            if (open != null) {
                action.accept(open);
            }
        }
    }
}
