package io.ngrid.node.loop;

import io.ngrid.api.PeerAddress;
import io.ngrid.node.rpc.ClientCodec;
import io.ngrid.node.rpc.RelayCodec;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.BodyRequest;
import io.ngrid.spi.message.BodyResponse;
import io.ngrid.spi.message.ClientRequest;
import io.ngrid.spi.message.ClientResponse;
import io.ngrid.spi.message.ClockReport;
import io.ngrid.spi.message.ElectionRequest;
import io.ngrid.spi.message.ElectionResponse;
import io.ngrid.spi.message.FormationNotice;
import io.ngrid.spi.message.Heartbeat;
import io.ngrid.spi.message.LeadershipTransfer;
import io.ngrid.spi.message.LearnerNotice;
import io.ngrid.spi.message.LogEntries;
import io.ngrid.spi.message.LogFetch;
import io.ngrid.spi.message.ManagementMessage;
import io.ngrid.spi.message.Message;
import io.ngrid.spi.message.Relayed;
import io.ngrid.spi.message.ReplicationAck;
import io.ngrid.spi.message.ReplicationRequest;
import io.ngrid.spi.message.SnapshotAck;
import io.ngrid.spi.message.SnapshotChunk;
import io.ngrid.spi.message.StorageHistories;
import io.ngrid.spi.replication.FormationEvent;
import io.ngrid.spi.transport.AddressKind;
import io.ngrid.spi.transport.LocalIdentity;
import io.ngrid.spi.transport.Peer;
import io.ngrid.spi.transport.Refusal;
import io.ngrid.spi.transport.TransportListener;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Receives the transport's events on any thread, and dispatches them to the node's components on the event loop. */
final class PeerDispatcher implements TransportListener {
    private static final Logger LOG = LoggerFactory.getLogger(PeerDispatcher.class);

    private final NodeContext node;
    private final GroupSupervisor supervisor;
    private final PeerPayloadDecoder decoder;
    private final long contactIntervalNanos;

    /** Set once the transport may have lost an event. Later messages must not be handled without it. */
    private volatile @Nullable Error outOfMemory;

    private boolean closed;

    PeerDispatcher(NodeContext node, GroupSupervisor supervisor) {
        this.node = node;
        this.supervisor = supervisor;
        this.contactIntervalNanos = node.config.heartbeat().toNanos() * 5 / 4;
        this.decoder = new PeerPayloadDecoder(node.config.nodeId());
    }

    @Override
    public void connected(Peer peer) {
        dispatch(() -> onConnected(peer));
    }

    @Override
    public void disconnected(Member peer) {
        dispatch(() -> onDisconnected(peer));
    }

    @Override
    public void received(Member from, Message message) {
        dispatch(() -> onMessage(from, message, node.now()));
    }

    @Override
    public void receiving(Member from) {
        dispatch(() -> onContact(from, node.now()));
    }

    @Override
    public void resolved(PeerAddress address, Member member, AddressKind kind) {
        dispatch(() -> {
            node.configuredPeers.resolved(address, member);
            supervisor.formation.handle(new FormationEvent.Resolved(address, member, kind));
        });
    }

    @Override
    public void refused(Refusal refusal) {
        dispatch(() -> onRefused(refusal));
    }

    @Override
    public void outOfMemory(Error error) {
        outOfMemory = error;
        node.loop.wake();
    }

    private void dispatch(Runnable event) {
        node.loop.execute(() -> {
            if (!closed && outOfMemory == null) {
                event.run();
            }
        });
    }

    /** Throws the error of a transport that has run out of memory, unless that transport was closed. */
    void checkTransport() {
        Error error = outOfMemory;
        if (error != null && !closed) {
            throw error;
        }
    }

    /** Disconnects all peers, and ignores the remaining events of the transport [D5]. May be repeated. */
    void close() {
        closed = true;
        node.connections.members().forEach(this::onDisconnected);
    }

    private void onConnected(Peer peer) {
        ClusterId cluster = node.identity.get().cluster();
        if (cluster != null && peer.cluster() != null && !cluster.equals(peer.cluster())) {
            node.disconnect(peer.member()); // this node joined its cluster during the handshake
            return;
        }
        node.connections.connected(peer.member());
        node.peers.connected(peer.member());
        node.versionRefusals.connected(peer.info().id());
        node.upgrades.connected(peer, node.now());
        supervisor.disconnectOlderPeers(node.identity.get().level()); // the level may have risen during the handshake
        node.membership.onConnectionChange(peer.member(), node.now());
        node.learners.connected(peer, supervisor.memoryGate.isClosed());
        supervisor.lifecycle.connected();
        supervisor.restore.connected(peer);
        supervisor.formation.handle(new FormationEvent.Connected(peer));
        if (node.group() != null) {
            node.group().connected(peer.member(), node.now());
        }
    }

    private void onDisconnected(Member peer) {
        node.connections.disconnected(peer);
        node.peers.disconnected(peer);
        node.learners.disconnected(peer);
        node.meters.disconnected(peer.node());
        node.status.disconnected(peer.node(), node.now());
        node.membership.onConnectionChange(peer, node.now());
        node.link().disconnected(peer);
        node.relays.disconnected(peer);
        supervisor.formation.handle(new FormationEvent.Disconnected(peer));
        if (node.group() != null) {
            node.group().disconnected(peer, node.now());
        }
    }

    private void onMessage(Member from, Message message, long now) {
        if (message instanceof ManagementMessage management) { // also for a degraded node, whose operator needs it most
            if (node.connections.isConnected(from)) {
                node.management.accept(from.node(), management.body());
            }
            return;
        }
        if (message instanceof LearnerNotice notice && node.connections.isConnected(from)) {
            node.learners.received(from, notice);
        }
        boolean isResponse = message instanceof ClientResponse;
        if (!node.connections.isConnected(from) || (supervisor.lifecycle.isRemoved() && !isResponse)) {
            return;
        }
        observe(from, message, now);
        if (!(message instanceof SnapshotChunk || message instanceof SnapshotAck)) { // they have their own connection
            onContact(from, now);
        }
        if (supervisor.lifecycle.isDegraded() && !isResponse && !(message instanceof FormationNotice)) {
            // It neither votes nor acknowledges [D1].
            FormationNotice probe = supervisor.refillPolicy.probe(from, message, now);
            if (probe != null) {
                node.send(from.node(), probe);
            }
        } else {
            dispatch(from, message, now);
        }
    }

    private void observe(Member from, Message message, long now) {
        node.status.observe(from.node(), message, () -> now);
        if (message instanceof Heartbeat heartbeat) {
            node.peers.onHeartbeat(from, heartbeat, now);
            node.membership.onHeartbeat(from, heartbeat);
            supervisor.memoryGate.onHeartbeat(from, heartbeat, now);
            supervisor.checkMemory(now); // before the entries that follow it
        } else if (message instanceof ReplicationAck ack) {
            node.meters.acknowledged(from.node(), ack, now);
        }
    }

    private void dispatch(Member from, Message message, long now) {
        ProxyLink link = node.link();
        switch (message) {
            case ClientRequest request ->
                decoder.decode(from, request.body(), ClientCodec::decodeRequests, now)
                        .ifPresent(requests -> requests.forEach(each -> link.handleRequest(from, each)));
            case ClientResponse response ->
                decoder.decode(from, response.body(), ClientCodec::decodeResponses, now)
                        .ifPresent(responses -> responses.forEach(link::handleResponse));
            case Relayed relayed ->
                decoder.decode(from, relayed.body(), RelayCodec::decode, now)
                        .ifPresent(all -> all.forEach(each -> node.relays.received(from, each)));
            case ReplicationRequest request
            when node.group() != null && supervisor.memoryGate.declines(request, node.group()) ->
                node.learners.send(from, LearnerNotice.Kind.NEEDS_SNAPSHOT);
            case ReplicationRequest _,
                    ReplicationAck _,
                    Heartbeat _,
                    ElectionRequest _,
                    ElectionResponse _,
                    LeadershipTransfer _,
                    LogFetch _,
                    LogEntries _,
                    SnapshotChunk _,
                    SnapshotAck _,
                    BodyRequest _,
                    BodyResponse _,
                    StorageHistories _,
                    ClockReport _,
                    LearnerNotice _ -> {
                if (node.group() != null) {
                    node.group().received(from, message, now);
                }
            }
            case FormationNotice notice -> onFormationNotice(from, notice, now);
            case ManagementMessage _ -> throw new IllegalStateException("already delivered: " + message.getClass());
        }
    }

    /** [E8] Other data takes the place of heartbeats only while those are overdue, so that it normally costs no event. */
    private void onContact(Member from, long now) {
        if (node.peers.refresh(from, contactIntervalNanos, now) && node.group() != null) {
            node.group().contact(from, now);
        }
    }

    private void onFormationNotice(Member from, FormationNotice notice, long now) {
        LogEntry entry = notice.entry();
        if (supervisor.refillPolicy.tryStart(notice, node.self().storage())) {
            supervisor.refill(from);
        } else if (entry == null
                || decoder.decode(from, entry.payload(), Configuration::decode, now)
                        .isPresent()) {
            supervisor.formation.handle(new FormationEvent.Received(from, notice));
        }
    }

    private void onRefused(Refusal refusal) {
        if (refusal.kind() == Refusal.Kind.REMOVED) {
            supervisor.removed(refusal.message());
            return;
        }
        LocalIdentity identity = node.identity.get();
        node.configuredPeers.refused(refusal, node.now());
        node.versionRefusals.refused(refusal, node.now());
        boolean byCluster = refusal.kind() == Refusal.Kind.UNKNOWN_STORAGE && identity.cluster() == null; // [M4]
        supervisor.lifecycle.refused(refusal.message(), byCluster); // already logged by the transport
        boolean listed = refusal.voters().contains(node.self().node());
        if (refusal.kind() == Refusal.Kind.CLUSTER_ID && listed && identity.provisional() && node.storage() != null) {
            LOG.warn(
                    "node={} drops its provisional one-node cluster {}, which held nothing: cluster {} names it",
                    node.self().node(),
                    identity.cluster(),
                    refusal.cluster());
            supervisor.formation.awaitClusterAt(refusal.address());
            supervisor.dropCluster();
        }
    }
}
