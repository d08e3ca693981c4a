package io.ngrid.simulation;

import io.ngrid.api.NodeId;
import io.ngrid.api.NodeInfo;
import io.ngrid.api.PeerAddress;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.Message;
import io.ngrid.spi.transport.AddressKind;
import io.ngrid.spi.transport.LocalIdentity;
import io.ngrid.spi.transport.Peer;
import io.ngrid.spi.transport.PeerStatus;
import io.ngrid.spi.transport.Refusal;
import io.ngrid.spi.transport.Transport;
import io.ngrid.spi.transport.TransportListener;
import io.ngrid.spi.transport.TransportOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The transport of one incarnation of a node. */
final class Endpoint implements Transport {
    final VirtualNetwork network;
    final TransportListener listener;

    /** The connections that this node considers open. */
    final TreeMap<NodeId, Connection.End> ends = new TreeMap<>();

    private final VirtualLanes lanes;
    private final TransportOptions options;
    private final TreeMap<NodeId, Connection> latest = new TreeMap<>();
    private final TreeMap<NodeId, String> refusals = new TreeMap<>();
    private final TreeMap<NodeId, NodeInfo> known = new TreeMap<>();
    private final List<Runnable> pendingEvents = new ArrayList<>();
    private boolean alive;

    Endpoint(VirtualNetwork network, VirtualLanes lanes, TransportOptions options, TransportListener listener) {
        this.network = network;
        this.lanes = lanes;
        this.options = options;
        this.listener = listener;
    }

    NodeId node() {
        return options.node();
    }

    int number() {
        return options.port();
    }

    LocalIdentity identity() {
        return options.identity().get();
    }

    Peer asPeer() {
        LocalIdentity local = identity();
        return new Peer(
                new NodeInfo(options.node(), options.host(), options.port()),
                local.storage(),
                local.cluster(),
                local.knownLevel());
    }

    boolean isAlive() {
        return alive && !lanes.hasCrashed();
    }

    boolean isPaused() {
        return lanes.isPaused();
    }

    /** Whether it would accept a connection now. */
    boolean isResponsive() {
        return isAlive() && !lanes.isPaused();
    }

    @Override
    public void start() {
        alive = true;
        network.started(this);
        resolveSelf();
    }

    private void resolveSelf() {
        Member self = asPeer().member();
        for (PeerAddress address : options.peers()) {
            if (address.port() == options.port()) {
                dispatch(() -> listener.resolved(address, self, AddressKind.EXACT));
            }
        }
    }

    /** Delivers an event to the node, or queues it while the node is paused. */
    void dispatch(Runnable event) {
        if (!isAlive()) {
            return;
        }
        if (lanes.isPaused()) {
            pendingEvents.add(event);
        } else {
            event.run();
        }
    }

    /** Delivers the events that were queued while the node was paused. */
    void resumed() {
        List<Runnable> events = List.copyOf(pendingEvents);
        pendingEvents.clear();
        events.forEach(Runnable::run);
        latest.values().forEach(Connection::resumeTransmission);
    }

    void resolve(Peer peer) {
        refusals.remove(peer.info().id());
        for (PeerAddress address : options.peers()) {
            if (address.port() == peer.info().port()) {
                dispatch(() -> listener.resolved(address, peer.member(), AddressKind.EXACT));
            }
        }
    }

    void refused(Refusal refusal, Endpoint by) {
        String text = refusal.kind() + " " + refusal.cluster();
        if (!text.equals(refusals.put(by.node(), text))) {
            network.trace.note(node() + " is refused by " + by.node() + ": " + refusal.message());
            dispatch(() -> listener.refused(refusal));
        }
    }

    void opening(NodeId peer, Connection connection) {
        latest.put(peer, connection);
    }

    /** The most recent connection to a peer, or null. */
    @Nullable
    Connection connection(NodeId peer) {
        return latest.get(peer);
    }

    /** Closes a connection on which nothing has been received for too long. */
    void closeIfIdle(NodeId peer) {
        Connection.End end = ends.get(peer);
        if (end != null && isResponsive() && network.time.now() - end.lastRead > 4 * network.electionTimeoutNanos) {
            end.connection().close(end, "silent");
        }
    }

    @Override
    public int port() {
        return options.port();
    }

    @Override
    public boolean send(NodeId to, Message message) {
        Connection.End end = ends.get(to);
        if (end == null || !isAlive()) {
            return false;
        }
        lanes.allocate();
        int size = Connection.size(message);
        if (size > options.maxFrameBytes()) {
            throw new IllegalArgumentException(message.getClass().getSimpleName() + " has " + size
                    + " bytes, which exceeds the frame limit of " + options.maxFrameBytes());
        }
        network.observer.sent(asPeer().member(), to, message);
        network.fetchDelayer.sent(node(), to, message);
        return network.dropped.test(message) || end.send(network.altered.apply(node(), message), lanes.now());
    }

    @Override
    public List<PeerStatus> peers() {
        for (Endpoint other : network.endpoints()) {
            if (other != this) {
                known.put(other.node(), new NodeInfo(other.node(), other.options.host(), other.options.port()));
            }
        }
        return known.values().stream()
                .map(info -> new PeerStatus(info, ends.containsKey(info.id()), 0, 0, 0, 0, 0, 0, 0, false, ""))
                .toList();
    }

    @Override
    public void forget(NodeId node) {
        known.remove(node);
    }

    /**
     * Takes effect at the lane's current time. A connection that is opened before then still uses the old handshake.
     */
    @Override
    public void reconnect() {
        network.time.at(lanes.now(), () -> {
            closeAll(List.copyOf(ends.values()));
            closeAll(latest.values().stream()
                    .filter(Connection::isOpen)
                    .map(connection -> connection.endOf(this))
                    .toList());
            resolveSelf();
        });
    }

    @Override
    public void disconnect(Member peer) {
        network.time.at(lanes.now(), () -> {
            Connection.End end = ends.get(peer.node());
            if (end != null && end.peer.member().equals(peer)) {
                end.connection().close(end, "disconnect");
            }
        });
    }

    private void closeAll(List<Connection.End> open) {
        refusals.clear();
        open.forEach(end -> end.connection().close(end, "reconnect"));
    }

    @Override
    public void close() {
        closeAll(List.copyOf(ends.values()));
        alive = false;
        network.ended(this);
    }

    void die(boolean notifyPeers) {
        alive = false;
        network.ended(this);
        latest.values().forEach(connection -> connection.died(connection.endOf(this), notifyPeers));
    }

    @Override
    public IoLoop startOnCurrentThread() {
        throw new UnsupportedOperationException("this transport has no sockets");
    }
}
