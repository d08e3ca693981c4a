package io.ngrid.spi.transport;

import io.ngrid.api.NodeId;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.Member;
import io.ngrid.spi.StorageId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of this node that a handshake needs. Fetched again for every handshake.
 *
 * @param storage its storage ID
 * @param cluster its cluster, or null until one is persisted [M1]
 * @param voters voters of its cluster; empty without one
 * @param provisional whether its one-node cluster may still be dropped [M1]
 * @param level the {@link FeatureLevel} in its log, committed or not [U1]
 * @param knownLevel the highest level that it supports
 * @param removed nodes that were removed from its cluster [M5]
 * @param version its NGrid version, for display only; empty if unknown
 */
public record LocalIdentity(
        StorageId storage,
        @Nullable ClusterId cluster,
        List<Member> voters,
        boolean provisional,
        int level,
        int knownLevel,
        List<Member> removed,
        String version) {
    /**
     * Node IDs of the voters.
     *
     * @return the IDs
     */
    public List<NodeId> voterIds() {
        return voters.stream().map(Member::node).toList();
    }

    /**
     * Whether a peer runs an earlier release with which this node cannot reach a level at which it serves [U2]. Such a peer could become the
     * leader, and would not raise the level while its installer waits for this node.
     *
     * @param peer the identity in the peer's handshake
     * @return whether the peer must be refused
     */
    public boolean isHeldBackBy(LocalIdentity peer) {
        boolean mayForm = cluster == null && peer.cluster == null && peer.knownLevel >= FeatureLevel.OLDEST_SERVED;
        return peer.knownLevel < knownLevel && Math.max(level, peer.level) < FeatureLevel.OLDEST_SERVED && !mayForm;
    }
}
