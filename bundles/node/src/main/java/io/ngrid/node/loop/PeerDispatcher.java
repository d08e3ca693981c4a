package io.ngrid.node.loop;

import io.ngrid.api.NodeId;
import io.ngrid.api.PeerAddress;
import io.ngrid.node.loop.lanes.Lane;
import io.ngrid.node.loop.membership.MembershipController;
import io.ngrid.node.loop.membership.UpgradeCoordinator;
import io.ngrid.node.loop.peer.ConfiguredPeers;
import io.ngrid.node.loop.peer.PeerTracker;
import io.ngrid.node.rpc.ClientCodec;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.Response;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.ClientRequest;
import io.ngrid.spi.message.ClientResponse;
import io.ngrid.spi.message.FormationNotice;
import io.ngrid.spi.message.Heartbeat;
import io.ngrid.spi.message.Message;
import io.ngrid.spi.replication.FormationEvent;
import io.ngrid.spi.transport.LocalIdentity;
import io.ngrid.spi.transport.Peer;
import io.ngrid.spi.transport.Refusal;
import io.ngrid.spi.transport.Transport;
import io.ngrid.spi.transport.TransportListener;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Receives the transport's events on any thread, and dispatches them to the node's components on the event loop. */
final class PeerDispatcher implements TransportListener {
    private static final Logger LOG = LoggerFactory.getLogger(PeerDispatcher.class);

    private final Lane loop;
    private final NodeResources node;
    private final GroupSupervisor supervisor;
    private final PeerTracker peers;
    private final ConfiguredPeers configuredPeers;
    private final UpgradeCoordinator upgrades;
    private final MembershipController membership;
    private final PeerPayloadDecoder decoder;

    PeerDispatcher(
            NodeId self,
            Lane loop,
            NodeResources node,
            GroupSupervisor supervisor,
            PeerTracker peers,
            ConfiguredPeers configuredPeers,
            UpgradeCoordinator upgrades,
            MembershipController membership) {
        this.loop = loop;
        this.node = node;
        this.supervisor = supervisor;
        this.peers = peers;
        this.configuredPeers = configuredPeers;
        this.upgrades = upgrades;
        this.membership = membership;
        this.decoder = new PeerPayloadDecoder(self);
    }

    @Override
    public void connected(Peer peer) {
        loop.execute(() -> onConnected(peer));
    }

    @Override
    public void disconnected(Member peer) {
        loop.execute(() -> onDisconnected(peer));
    }

    @Override
    public void received(Member from, Message message) {
        loop.execute(() -> onMessage(from, message, node.now()));
    }

    @Override
    public void resolved(PeerAddress address, Member member) {
        loop.execute(() -> {
            configuredPeers.resolved(address, member);
            supervisor.formation.handle(new FormationEvent.Resolved(address, member));
        });
    }

    @Override
    public void refused(Refusal refusal) {
        loop.execute(() -> onRefused(refusal));
    }

    private void onConnected(Peer peer) {
        ClusterId cluster = node.identity().get().cluster();
        Transport transport = node.transport();
        if (transport != null && cluster != null && peer.cluster() != null && !cluster.equals(peer.cluster())) {
            transport.disconnect(peer.member()); // this node joined its cluster during the handshake
            return;
        }
        node.connections().connected(peer.member());
        peers.connected(peer.member());
        upgrades.connected(peer, node.now());
        membership.onConnectionChange(peer.member(), node.now());
        supervisor.lifecycle.connected();
        supervisor.formation.handle(new FormationEvent.Connected(peer));
        if (node.group() != null) {
            node.group().connected(peer.member(), node.now());
        }
        supervisor.disconnectOlderPeers(); // the level may have risen during the handshake
    }

    private void onDisconnected(Member peer) {
        node.connections().disconnected(peer);
        peers.disconnected(peer);
        membership.onConnectionChange(peer, node.now());
        if (node.link() != null) {
            node.link().disconnected(peer);
        }
        supervisor.formation.handle(new FormationEvent.Disconnected(peer));
        if (node.group() != null) {
            node.group().disconnected(peer, node.now());
        }
    }

    private void onMessage(Member from, Message message, long now) {
        boolean isResponse = message instanceof ClientResponse;
        if (!node.connections().isConnected(from) || (supervisor.lifecycle.isRemoved() && !isResponse)) {
            return;
        }
        if (message instanceof Heartbeat heartbeat) {
            peers.onHeartbeat(from, heartbeat, now);
            membership.onHeartbeat(from, heartbeat);
        }
        ProxyLink link = node.link();
        if (message instanceof FormationNotice notice) {
            onFormationNotice(from, notice, now);
        } else if (supervisor.lifecycle.isDegraded() && !isResponse) { // neither votes nor acknowledges [D1]
            FormationNotice probe = supervisor.refillPolicy.probe(from, message, now);
            if (probe != null) {
                node.send(from.node(), probe);
            }
        } else if (message instanceof ClientRequest request && link != null) {
            List<Request> requests = decoder.decode(from, request.body(), ClientCodec::decodeRequests, now);
            if (requests != null) {
                requests.forEach(each -> link.handleRequest(from, each));
            }
        } else if (message instanceof ClientResponse response && link != null) {
            List<Response> responses = decoder.decode(from, response.body(), ClientCodec::decodeResponses, now);
            if (responses != null) {
                responses.forEach(link::handleResponse);
            }
        } else if (node.group() != null) {
            node.group().received(from, message, now);
        }
    }

    private void onFormationNotice(Member from, FormationNotice notice, long now) {
        LogEntry entry = notice.entry();
        if (supervisor.refillPolicy.tryStart(notice, node.self().storage())) {
            supervisor.refill(from);
        } else if (entry == null || decoder.decode(from, entry.payload(), Configuration::decode, now) != null) {
            supervisor.formation.handle(new FormationEvent.Received(from, notice));
        }
    }

    private void onRefused(Refusal refusal) {
        if (refusal.kind() == Refusal.Kind.REMOVED) {
            supervisor.removed(refusal.message());
            return;
        }
        LocalIdentity identity = node.identity().get();
        configuredPeers.refused(refusal, node.now());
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
