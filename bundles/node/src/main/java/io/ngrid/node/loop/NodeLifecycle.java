package io.ngrid.node.loop;

import io.ngrid.api.Durability;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import io.ngrid.spi.replication.LostEntriesException;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.StorageReport;
import org.jspecify.annotations.Nullable;

/**
 * Where a node is in its life, and why. Event loop only.
 *
 * <pre>
 *   STARTING -> FORMING   storage and port are open; a member's node shows its group's state from here on
 *   any      -> DEGRADED  a storage fault [D1], [D2], or a state that differs [R6]
 *   any      -> CLOSED
 * </pre>
 */
final class NodeLifecycle {
    private NodeState stage = NodeState.STARTING;
    private String why = "starting";
    private String refusal = "";
    private boolean refusedByCluster;
    private boolean removed;

    /** Storage and port are open. */
    void opened() {
        if (stage == NodeState.STARTING) {
            stage = NodeState.FORMING;
            why = "";
        }
    }

    /** False if it had no more to lose. */
    boolean degrade(String reason) {
        if (stage == NodeState.DEGRADED || stage == NodeState.CLOSED) {
            return false;
        }
        stage = NodeState.DEGRADED;
        why = reason;
        return true;
    }

    void close(String reason) {
        if (stage != NodeState.CLOSED) {
            stage = NodeState.CLOSED;
            why = reason;
        }
    }

    boolean isOpen() {
        return stage == NodeState.FORMING;
    }

    boolean isDegraded() {
        return stage == NodeState.DEGRADED;
    }

    /** A peer refused this node until the next connection, or its cluster did for good. */
    void refused(String message, boolean byCluster) {
        if (!removed && (byCluster || !refusedByCluster)) {
            refusal = message;
        }
        refusedByCluster |= byCluster;
    }

    /** An operator has removed this node from its cluster [M5]. Returns whether that is news. */
    boolean removed(String message) {
        boolean isNews = !removed;
        refusal = message;
        removed = true;
        return isNews;
    }

    boolean isRemoved() {
        return removed;
    }

    void connected() {
        if (!refusedByCluster && !removed) { // one node that refuses speaks for its cluster, whoever else connects
            refusal = "";
        }
    }

    /** This node's cluster has formed. */
    void adopted() {
        refusedByCluster = false;
        removed = false;
        refusal = "";
    }

    /** The node has given up what it had of its cluster, and begins anew. */
    void begunAnew() {
        if (stage == NodeState.DEGRADED) {
            stage = NodeState.FORMING;
            why = "";
        }
        adopted();
    }

    /** What others see. */
    NodeState state(NodeId self, Forming forming, @Nullable ReplicatedGroup group) {
        if (stage != NodeState.FORMING) {
            return stage;
        }
        if (removed) {
            return NodeState.REFUSED;
        }
        if (group == null) {
            return refusedByCluster || !forming.excluded().isEmpty() ? NodeState.REFUSED : NodeState.FORMING;
        }
        if (!group.agreement().division().isEmpty()) {
            return NodeState.DEGRADED;
        }
        NodeId leader = group.leader();
        if (leader == null) {
            return NodeState.ELECTING;
        }
        return leader.equals(self) ? NodeState.LEADER : NodeState.FOLLOWER;
    }

    /** What failed, and what to do about it. */
    static String reason(Throwable failure, NGridConfig config) {
        if (failure instanceof CorruptionException) {
            return failure.getMessage() + ". Keep a copy of " + config.dataDirectory() + ". "
                    + (MemberStart.namesOthers(config)
                            ? StorageReport.WAY_OUT_OF_SEVERAL
                            : StorageReport.WAY_OUT_OF_ONE);
        }
        if (failure instanceof StorageException) {
            return failure.getMessage() + ". NGrid does not repeat a failed write: check the disk of "
                    + config.dataDirectory() + ", then restart the node";
        }
        if (failure instanceof LostEntriesException && config.durability() == Durability.OS) {
            return "a power cut has taken writes from other nodes that this node has applied (durability = os): "
                    + failure.getMessage()
                    + ". The cluster continues without them and without this node. Keep a copy of "
                    + config.dataDirectory() + ": it has the lost writes";
        }
        return "internal error, see the log: " + failure;
    }

    /** The state as a sentence; empty where it speaks for itself. */
    String reason(NodeId self, Forming forming, @Nullable ReplicatedGroup group) {
        return switch (state(self, forming, group)) {
            case FORMING -> refusal.isEmpty() ? forming.reason() : forming.reason() + "; " + refusal;
            case REFUSED -> removed || forming.excluded().isEmpty() ? refusal : forming.excluded();
            case ELECTING -> {
                String missing = group == null ? "" : group.electionView().reason();
                yield refusal.isEmpty() || missing.isEmpty() ? missing + refusal : missing + "; " + refusal;
            }
            case FOLLOWER, LEADER -> "";
            case DEGRADED ->
                stage == NodeState.DEGRADED || group == null
                        ? why
                        : group.agreement().division();
            case STARTING, CLOSED -> why;
        };
    }
}
