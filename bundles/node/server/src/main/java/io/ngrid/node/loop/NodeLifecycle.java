package io.ngrid.node.loop;

import io.ngrid.api.Durability;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import io.ngrid.node.loop.group.ReplicatedGroup;
import io.ngrid.node.loop.peer.ConfiguredPeers;
import io.ngrid.spi.replication.LostEntriesException;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.MissingFileException;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.StorageReport;
import org.jspecify.annotations.Nullable;

/**
 * The lifecycle state of a node, and the reason for it. Event loop only.
 *
 * <pre>
 *   STARTING -> FORMING   storage and port are open; from here on, a member reports the state of its group
 *   any      -> DEGRADED  a storage fault [D1], [D2], or diverged state [R6]
 *   any      -> CLOSED
 * </pre>
 */
final class NodeLifecycle {
    private NodeState stage = NodeState.STARTING;
    private String stageReason = "starting";
    private String refusal = "";
    private boolean refusedByCluster;
    private boolean removed;

    /** Called once storage and port are open. */
    void opened() {
        if (stage == NodeState.STARTING) {
            stage = NodeState.FORMING;
            stageReason = "";
        }
    }

    /** Returns false if the node was already degraded or closed. */
    boolean degrade(String reason) {
        if (stage == NodeState.DEGRADED || stage == NodeState.CLOSED) {
            return false;
        }
        stage = NodeState.DEGRADED;
        stageReason = reason;
        return true;
    }

    void close(String reason) {
        if (stage != NodeState.CLOSED) {
            stage = NodeState.CLOSED;
            stageReason = reason;
        }
    }

    boolean isOpen() {
        return stage == NodeState.FORMING;
    }

    boolean isDegraded() {
        return stage == NodeState.DEGRADED;
    }

    /** Records a refusal. A peer's refusal lasts until the next connection; the cluster's refusal is permanent. */
    void refused(String message, boolean byCluster) {
        if (!removed && (byCluster || !refusedByCluster)) {
            refusal = message;
        }
        refusedByCluster |= byCluster;
    }

    /** Records that an operator removed this node from its cluster [M5]. Returns false if that was already known. */
    boolean removed(String message) {
        boolean changed = !removed;
        refusal = message;
        removed = true;
        return changed;
    }

    boolean isRemoved() {
        return removed;
    }

    void connected() {
        if (!refusedByCluster && !removed) { // such a refusal stands even if other peers connect
            refusal = "";
        }
    }

    /** Called when this node has formed or joined a cluster. */
    void adopted() {
        refusedByCluster = false;
        removed = false;
        refusal = "";
    }

    /** Called when the node has discarded its cluster's data and starts from scratch. */
    void reset() {
        if (stage == NodeState.DEGRADED) {
            stage = NodeState.FORMING;
            stageReason = "";
        }
        adopted();
    }

    /** The externally visible state. */
    NodeState state(NodeId self, FormationDriver formation, @Nullable ReplicatedGroup group) {
        if (stage != NodeState.FORMING) {
            return stage;
        }
        if (removed) {
            return NodeState.REFUSED;
        }
        if (group == null) {
            return refusedByCluster || formation.isExcluded() ? NodeState.REFUSED : NodeState.FORMING;
        }
        if (group.agreement().division().isPresent()) {
            return NodeState.DEGRADED;
        }
        NodeId leader = group.leader();
        if (leader == null) {
            return NodeState.ELECTING;
        }
        return leader.equals(self) ? NodeState.LEADER : NodeState.FOLLOWER;
    }

    /**
     * Adds the remedy to a description of damage.
     *
     * @param starts whether the node can run despite the damage
     */
    static String damage(@Nullable String description, NGridConfig config, boolean hasPeers, boolean starts) {
        return description + ". Do not delete " + config.dataDirectory() + ". "
                + (hasPeers ? StorageReport.wayOutOfSeveral(starts) : StorageReport.WAY_OUT_OF_ONE);
    }

    /** Describes a failure and its remedy. */
    static String reason(Throwable failure, NGridConfig config) {
        if (failure instanceof CorruptionException) {
            return damage(failure.getMessage(), config, ConfiguredPeers.hasRemote(config), true);
        }
        if (MissingFileException.caused(failure)) {
            return failure.getMessage()
                    + (String.valueOf(failure.getMessage()).contains("/queues/")
                            ? ". If only files of queues are missing, start the node again, and it repairs them. If the whole directory is lost, "
                            : ". If it is lost, ")
                    + (ConfiguredPeers.hasRemote(config) ? "start this node with an empty one" : "restore a backup");
        }
        if (failure instanceof StorageException) {
            return failure.getMessage() + ". NGrid does not retry a failed write: check the disk of "
                    + config.dataDirectory() + ", then restart the node";
        }
        if (failure instanceof LostEntriesException && config.durability() == Durability.OS) {
            return "a power failure made other nodes lose writes that this node has applied (durability = os): "
                    + failure.getMessage()
                    + ". The cluster continues without them and without this node. Keep a copy of "
                    + config.dataDirectory() + ": it has the lost writes";
        }
        if (failure instanceof LinkageError
                && String.valueOf(failure.getCause()).contains("OutOfMemoryError")) {
            return "the JVM ran out of memory while it initialized or linked a class, and cannot use that class again:"
                    + " restart the process. " + failure;
        }
        return "internal error, see the log: " + failure;
    }

    /** The reason for the current state; empty if the state needs no explanation. */
    String reason(NodeId self, FormationDriver formation, @Nullable ReplicatedGroup group) {
        return switch (state(self, formation, group)) {
            case FORMING -> refusal.isEmpty() ? formation.reason() : formation.reason() + "; " + refusal;
            case REFUSED -> !removed && formation.isExcluded() ? formation.reason() : refusal;
            case ELECTING -> {
                String missing = group == null ? "" : group.electionView().reason();
                yield refusal.isEmpty() || missing.isEmpty() ? missing + refusal : missing + "; " + refusal;
            }
            case FOLLOWER, LEADER -> "";
            case DEGRADED ->
                stage == NodeState.DEGRADED || group == null
                        ? stageReason
                        : group.agreement().division().orElseThrow();
            case STARTING, CLOSED -> stageReason;
        };
    }
}
