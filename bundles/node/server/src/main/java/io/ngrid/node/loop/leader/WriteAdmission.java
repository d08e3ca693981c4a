package io.ngrid.node.loop.leader;

import io.ngrid.api.NodeId;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.CommandCodec;
import io.ngrid.node.loop.apply.DiskRoom;
import io.ngrid.node.rpc.Rejection;
import io.ngrid.node.rpc.Response.RejectReason;
import io.ngrid.node.state.CatalogLimit;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.MemoryLimits;
import io.ngrid.node.state.QueueBudget;
import io.ngrid.node.state.WriteCost;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Decides whether a leader accepts a write, given its quorum, its disk and its memory limits. Event loop only. */
final class WriteAdmission {
    private static final UUID NO_SESSION = new UUID(0, 0);

    private final MemoryLimits memory;
    private final DiskAdmission disk;
    private final MapExchanges exchanges = new MapExchanges();
    private @Nullable Rejection noQuorum;
    private @Nullable Rejection stalled;

    /** An upper bound on the memory that proposals will add when they are applied [Q33]. */
    private long unappliedGrowth;

    /** The temporary subscriptions whose elements are about to be dropped. */
    private final Set<String> emptying = new HashSet<>();

    private final Deque<Proposal> unproposedDrops = new ArrayDeque<>();
    private final Consumer<ReadOnlyQueue> toEmpty = this::empty;

    WriteAdmission(MemoryLimits memory, DiskAdmission disk) {
        this.memory = memory;
        this.disk = disk;
    }

    /**
     * Returns why a write must be rejected, or null to accept it.
     *
     * @param settled whether the state has already settled the write. It is then not executed again, and its caller
     *     needs the stored result, so the memory limits do not apply.
     */
    @Nullable
    Rejection check(GridState state, Action action, WriteCost cost, boolean settled) {
        if (noQuorum != null) {
            return noQuorum;
        }
        String noSpace = disk.rejection(state, action, cost, settled, toEmpty);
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
        if (!settled && exchanges.conflicts(state, action)) {
            return MapExchanges.CONFLICT;
        }
        return settled
                ? null
                : rejection(RejectReason.STORAGE_FULL, memory.rejection(state, action, cost.growth(), toEmpty));
    }

    void proposed(Proposal proposal, WriteCost cost) {
        disk.proposed(cost.bytes());
        proposal.growth = cost.growth();
        unappliedGrowth += cost.growth();
    }

    /** Whether the writes of several keys must be reported to {@link #proposedAlone}. */
    boolean tracksExchanges(GridState state) {
        return memory.areMapsFull(state);
    }

    /** Notes a write that has its own entry, as every write of several keys does. */
    void proposedAlone(GridState state, Action action, Proposal proposal) {
        if (tracksExchanges(state)) {
            exchanges.proposed(state, action, proposal);
        }
    }

    private void empty(ReadOnlyQueue subscription) {
        String name = subscription.settings().name();
        if (subscription.totalSize() > 0 && emptying.add(name)) {
            Proposal drop = Proposal.internal(NO_SESSION, CommandCodec.encode(new Command.DropElements(name)));
            drop.emptied = name;
            unproposedDrops.add(drop);
        }
    }

    /** Returns the next proposal that empties a temporary subscription for which {@link #check} has found no room [Q37], or null. */
    @Nullable
    Proposal pollDrop() {
        return unproposedDrops.poll();
    }

    void applied(GridState state) {
        exchanges.applied(state);
    }

    void applied(Proposal proposal) {
        unappliedGrowth -= proposal.growth;
        if (proposal.emptied != null) {
            emptying.remove(proposal.emptied);
        }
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
