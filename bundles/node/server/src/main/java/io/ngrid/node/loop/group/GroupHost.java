package io.ngrid.node.loop.group;

import io.ngrid.api.NodeId;
import io.ngrid.node.loop.repair.IntegrityState;
import io.ngrid.node.state.ChangedNames;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.map.MapChange;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.Message;
import io.ngrid.spi.storage.ChangeLog;
import io.ngrid.spi.storage.IncomingSnapshot;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Callbacks from a {@link ReplicatedGroup} to its node. They run on the event loop unless stated otherwise. */
public interface GroupHost extends FollowerResponder.LocalCalls {
    void send(NodeId to, Message message);

    /** The member that is connected under this node ID, or null. */
    @Nullable
    Member connected(NodeId peer);

    /** Where the group reports damage and repairs. */
    IntegrityState integrity();

    /** Whether this node has founded a cluster from a restored backup, which must not serve yet [M10]. */
    boolean awaitsVoters();

    /** A task on one of the group's lanes failed. */
    void handleFailure(Throwable failure);

    /** The voters, W or the feature level changed. */
    void configured(Configuration configuration);

    /** An entry with this configuration is about to be appended to the log. */
    void configuring(Configuration configuration);

    /** A batch of entries was applied. */
    void applied(GridState state, ChangedNames names);

    /** A batch changed maps. Called on the thread that applied it, which may not be the event loop. */
    void mapsChanged(GridState state, List<MapChange> changes);

    /** A requested leadership transfer failed [E6]. */
    void transferFailed(String reason);

    /** This node's storage was rolled back: the node must stop responding and refill from its peers [M8]. */
    void rollbackDetected(String reason);

    /** The leader requires discarding entries that may exist only in this node's log [M8]. */
    void truncationVetoed(String reason);

    /** A snapshot is complete and durable. The node must close this group to install it [C1]. */
    void install(IncomingSnapshot snapshot);

    /** This node's state differs from that of a majority of voters [R6]. */
    void diverged(String reason);

    /** The voters' states differ, and no majority agrees on one [R6]. */
    void divided(String reason);

    /** A majority agrees again after {@link #divided}. */
    void divisionResolved();

    /** Reports a completed write of the log. */
    void flushed(ChangeLog.FlushStats stats, long now);
}
