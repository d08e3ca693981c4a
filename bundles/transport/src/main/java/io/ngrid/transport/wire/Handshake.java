package io.ngrid.transport.wire;

import io.ngrid.api.NodeId;
import io.ngrid.api.NodeInfo;
import io.ngrid.spi.Member;
import io.ngrid.spi.transport.LocalIdentity;
import java.util.List;
import java.util.UUID;

/**
 * HANDSHAKE, the first frame in each direction.
 *
 * @param minVersion lowest protocol version that the sender speaks
 * @param maxVersion highest protocol version that the sender speaks
 * @param cluster name of its cluster
 * @param node its ID and advertised address
 * @param instance a random ID for each start of a transport, which detects connections to self and restarts
 * @param identity storage ID, cluster ID, voters and provisional flag. Only the voters' node IDs are sent, so in a
 *     decoded frame they are in {@code voterIds} and {@code identity.voters} is empty
 * @param voterIds node IDs of the voters of its cluster
 * @param peers nodes to which it is connected
 * @param bulk whether this is a snapshot connection, in addition to the primary one
 */
public record Handshake(
        int minVersion,
        int maxVersion,
        String cluster,
        NodeInfo node,
        UUID instance,
        LocalIdentity identity,
        List<NodeId> voterIds,
        List<NodeInfo> peers,
        boolean bulk)
        implements Frame {
    /** The version of the protocol that this code speaks. */
    public static final int VERSION = 1;

    /** Maximum body size of a control frame, so that an unauthenticated peer cannot cause a large allocation. */
    public static final int MAX_BODY = 128 << 10;

    static final int MAGIC = 0x4e475244; // NGRD

    /** Returns a copy for a snapshot connection. */
    public Handshake forBulk() {
        return new Handshake(minVersion, maxVersion, cluster, node, instance, identity, voterIds, peers, true);
    }

    public Member member() {
        return new Member(node.id(), identity.storage());
    }
}
