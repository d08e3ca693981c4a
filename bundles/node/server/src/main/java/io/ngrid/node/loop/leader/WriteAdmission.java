package io.ngrid.node.loop.leader;

import io.ngrid.api.NodeId;
import io.ngrid.node.command.Action;
import io.ngrid.node.loop.apply.DiskRoom;
import io.ngrid.node.rpc.Rejection;
import io.ngrid.node.rpc.Response.RejectReason;
import io.ngrid.node.state.CatalogLimit;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.MemoryLimits;
import io.ngrid.node.state.QueueBudget;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides whether a leader accepts a write, given its quorum, its disk and its memory limits. Event loop only. */
final class WriteAdmission {
    private final MemoryLimits memory;
    private final DiskAdmission disk;
    private @Nullable Rejection noQuorum;
    private @Nullable Rejection stalled;

    /** An upper bound on the memory that proposals will add when they are applied [Q33]. */
    private long unappliedGrowth;

    WriteAdmission(MemoryLimits memory, DiskAdmission disk) {
        this.memory = memory;
        this.disk = disk;
    }

    /**
     * Returns why a write must be rejected, or null to accept it.
     *
     * @param growth the result of {@link MemoryLimits#growth}
     * @param settled whether the state has already settled the write. It is then not executed again, and its caller
     *     needs the stored result, so the memory limits do not apply.
     */
    @Nullable
    Rejection check(GridState state, Action action, long growth, boolean settled) {
        if (noQuorum != null) {
            return noQuorum;
        }
        String noSpace = disk.rejection(state, action, settled);
        if (noSpace != null) {
            return rejection(RejectReason.STORAGE_FULL, noSpace);
        }
        String tooMany = settled ? null : CatalogLimit.rejection(state, action);
        if (tooMany != null) {
            return rejection(RejectReason.STORAGE_FULL, tooMany);
        }
        if (stalled != null) {
            return stalled;
        }
        return settled ? null : rejection(RejectReason.STORAGE_FULL, memory.rejection(state, action, growth));
    }

    /** Accounts for a proposal that carries the given bytes of elements, keys and values. */
    void proposed(Proposal proposal, long bytes, long growth) {
        disk.proposed(bytes);
        proposal.growth = growth;
        unappliedGrowth += growth;
    }

    void applied(Proposal proposal) {
        unappliedGrowth -= proposal.growth;
    }

    /** The growth that may be proposed before earlier proposals are applied. */
    long window(GridState state) {
        return memory.budget().window(state);
    }

    /** Whether further proposals must wait, because {@link #check} sees only the applied state. */
    boolean isWindowFull(GridState state) {
        return unappliedGrowth > 0 && unappliedGrowth >= window(state);
    }

    void setLimits(QueueBudget budget, DiskRoom room) {
        memory.setBudget(budget);
        disk.setRoom(room);
    }

    /** The rejection for all proposals while fewer than W voters are reachable [E5], otherwise null. */
    @Nullable
    Rejection checkQuorum() {
        return noQuorum;
    }

    void setQuorum(boolean available, List<NodeId> reachable, int needed) {
        noQuorum = available
                ? null
                : new Rejection(
                        RejectReason.NO_QUORUM,
                        "writes need " + needed + " nodes, but the leader can reach only " + reachable);
    }

    void setStorageFull(@Nullable String reason) {
        disk.setFull(reason);
    }

    void setStalled(@Nullable String reason) {
        stalled = rejection(RejectReason.OVERLOADED, reason);
    }

    boolean isUnrestricted() {
        return noQuorum == null && !disk.isFull() && stalled == null;
    }

    private static @Nullable Rejection rejection(RejectReason reason, @Nullable String message) {
        return message == null ? null : new Rejection(reason, message);
    }
}
