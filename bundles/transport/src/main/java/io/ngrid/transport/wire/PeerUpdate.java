package io.ngrid.transport.wire;

import io.ngrid.api.NodeInfo;
import java.util.List;

/**
 * PEER_UPDATE: the addresses of the sender's connected peers. It has no effect on voting. Only direct connections are
 * listed, so a stale address disappears with its last connection.
 *
 * @param peers the nodes
 */
public record PeerUpdate(List<NodeInfo> peers) implements Frame {
    /** Maximum number of peers to advertise or learn. */
    public static final int MAX_PEERS = 256;
}
