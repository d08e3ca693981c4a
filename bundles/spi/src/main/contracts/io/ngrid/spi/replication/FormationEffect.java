package io.ngrid.spi.replication;

import io.ngrid.api.NodeId;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.message.FormationNotice;

/** An output of the formation core. Effects are performed in order, and each completes before the next starts. */
public sealed interface FormationEffect {
    /**
     * Send a notice; it may be lost.
     *
     * @param to the receiver
     * @param notice the notice
     */
    record Send(NodeId to, FormationNotice notice) implements FormationEffect {}

    /**
     * Become a voter of the cluster that an entry forms. Persist the vote (epoch 1, no candidate), the entry and the
     * cluster ID, in this order and before any later effect [M1].
     *
     * @param entry the formation entry: epoch 1, index 1, with a {@link io.ngrid.spi.Configuration} as its payload
     */
    record Adopt(LogEntry entry) implements FormationEffect {}

    /** Start the cluster of this node's restored backup, which all listed peers are ready to join [M10]. This core has then ended. */
    record Found() implements FormationEffect {}

    /** Delete this node's restored backup and start empty, because a listed peer with a higher ID has the same [M10]. This core has then ended. */
    record Discard() implements FormationEffect {}

    /**
     * The cluster has formed without this node, or with another storage ID for it [M4]. The node does not participate
     * while {@link Formation#isExcluded}.
     *
     * @param reason a human-readable reason
     */
    record Excluded(String reason) implements FormationEffect {}
}
