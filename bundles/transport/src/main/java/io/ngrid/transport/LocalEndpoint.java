package io.ngrid.transport;

import io.ngrid.api.NodeId;
import io.ngrid.api.NodeInfo;
import io.ngrid.spi.transport.LocalIdentity;
import io.ngrid.spi.transport.TransportOptions;
import io.ngrid.transport.wire.Handshake;
import io.ngrid.transport.wire.PeerUpdate;
import java.net.InetAddress;
import java.util.List;
import java.util.UUID;
import shaded.io.ngrid.transport.netty.channel.EventLoop;

/**
 * The local end of every connection.
 *
 * @param options the settings
 * @param listening the bound IP address
 * @param port the bound port
 * @param instance a random ID, new for each start
 * @param timing the timeouts
 * @param loop the I/O thread
 * @param security the TLS policy
 */
record LocalEndpoint(
        TransportOptions options,
        InetAddress listening,
        int port,
        UUID instance,
        Timing timing,
        EventLoop loop,
        SecurityPolicy security) {
    NodeId node() {
        return options.node();
    }

    LocalIdentity identity() {
        return options.identity().get();
    }

    /** Whether this node selects which connection to a peer is kept. */
    boolean decidesFor(NodeId peer) {
        return node().compareTo(peer) > 0;
    }

    Handshake handshake(List<NodeInfo> peers) {
        LocalIdentity identity = identity();
        return new Handshake(
                Handshake.VERSION,
                Handshake.VERSION,
                options.cluster(),
                new NodeInfo(node(), options.host(), port),
                instance,
                identity,
                identity.voterIds(),
                peers.subList(0, Math.min(peers.size(), PeerUpdate.MAX_PEERS)),
                false);
    }
}
