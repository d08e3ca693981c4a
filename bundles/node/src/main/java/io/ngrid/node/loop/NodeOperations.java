package io.ngrid.node.loop;

import io.ngrid.api.NodeClosedException;
import io.ngrid.api.NodeId;
import io.ngrid.node.loop.group.ReplicatedGroup;
import io.ngrid.node.loop.lanes.Lane;
import io.ngrid.node.loop.lanes.Lanes;
import io.ngrid.node.loop.membership.LeadershipTransferTracker;
import io.ngrid.node.loop.membership.MembershipController;
import io.ngrid.node.loop.membership.QuorumLossAnalyzer;
import io.ngrid.node.loop.membership.UpgradeCoordinator;
import io.ngrid.node.loop.snapshot.BackgroundFileTask;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.storage.Group;
import io.ngrid.spi.storage.Storage;
import io.ngrid.spi.storage.StorageReport;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.Transferred;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Administrative operations for operators and tools. They may be called from any thread and run on the event loop. A
 * future that fails with an {@link IllegalStateException} explains why the operation was rejected.
 */
public final class NodeOperations {
    /** A status request that waits until an index is applied or its deadline passes. */
    private record StatusRequest(long index, long deadlineNanos, CompletableFuture<NodeStatus> result) {}

    /** An operation that only the leader can start. It completes the future when it has finished. */
    private interface LeaderOperation {
        void start(ReplicatedGroup group, CompletableFuture<String> result);
    }

    /** Records that this node must be force-recovered at its next start [M7]. */
    public interface RecoveryMarker {
        /**
         * Writes the marker durably. Runs on a background lane.
         *
         * @param last the end of this node's log
         * @param epoch the highest known epoch
         */
        void write(LogPosition last, long epoch);
    }

    private final NodeId self;
    private final NodeResources node;
    private final GroupSupervisor supervisor;
    private final Supplier<NodeStatus> freshStatus;
    private final Lane loop;
    private final LeadershipTransferTracker transfers;
    private final UpgradeCoordinator upgrades;
    private final MembershipController membership;
    private final QuorumLossAnalyzer quorumLoss;
    private final BackgroundFileTask verifyTask;
    private final BackgroundFileTask backupTask;
    private final List<StatusRequest> statusRequests = new ArrayList<>();

    NodeOperations(
            NodeId self,
            NodeResources node,
            GroupSupervisor supervisor,
            Supplier<NodeStatus> freshStatus,
            Lane loop,
            LeadershipTransferTracker transfers,
            UpgradeCoordinator upgrades,
            MembershipController membership,
            QuorumLossAnalyzer quorumLoss,
            Lanes lanes) {
        this.self = self;
        this.node = node;
        this.supervisor = supervisor;
        this.freshStatus = freshStatus;
        this.loop = loop;
        this.transfers = transfers;
        this.upgrades = upgrades;
        this.membership = membership;
        this.quorumLoss = quorumLoss;
        this.verifyTask = new BackgroundFileTask(lanes, loop);
        this.backupTask = new BackgroundFileTask(lanes, loop, "backup", "a backup is being written");
    }

    /** Fails all pending operations because the node is closing. Event loop only. */
    void close() {
        verifyTask.close();
        backupTask.close();
        NodeClosedException closed = new NodeClosedException("node " + self + " is closed");
        transfers.failPending(closed);
        membership.failPending(closed);
        statusRequests.forEach(request -> request.result.completeExceptionally(closed));
        statusRequests.clear();
    }

    /**
     * Completes the status requests whose index is applied or whose deadline has passed. Event loop only.
     *
     * @return the earliest remaining deadline
     */
    long tick(long appliedIndex, long now) {
        if (statusRequests.isEmpty()) {
            return Long.MAX_VALUE;
        }
        List<StatusRequest> due = statusRequests.stream()
                .filter(request -> request.index <= appliedIndex || request.deadlineNanos - now <= 0)
                .toList();
        statusRequests.removeAll(due);
        due.forEach(request -> request.result.complete(freshStatus.get()));
        return statusRequests.stream()
                .mapToLong(StatusRequest::deadlineNanos)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Runs an operation on the event loop. An {@link IllegalStateException} that it throws fails the future. */
    private <T> CompletableFuture<T> submit(Consumer<CompletableFuture<T>> operation) {
        CompletableFuture<T> result = new CompletableFuture<>();
        boolean open = loop.execute(() -> {
            try {
                operation.accept(result);
            } catch (IllegalStateException e) {
                result.completeExceptionally(e);
            }
        });
        if (!open) {
            result.completeExceptionally(new NodeClosedException("node " + self + " is closed"));
        }
        return result;
    }

    private CompletableFuture<String> onLeader(LeaderOperation operation) {
        return submit(result -> {
            ReplicatedGroup group = supervisor.lifecycle.isDegraded() ? null : node.group();
            NodeId leader = group == null ? null : group.leader();
            if (group == null || leader == null) {
                throw new IllegalStateException("the cluster has no leader now: " + supervisor.reason());
            }
            if (!leader.equals(self)) {
                throw new IllegalStateException(leader + " is the leader: run the command there");
            }
            operation.start(group, result);
        });
    }

    private ReplicatedGroup requireGroup() {
        ReplicatedGroup group = node.group();
        if (group == null || supervisor.lifecycle.isDegraded()) {
            throw new IllegalStateException("node " + self + " has no state to read: it is " + supervisor.state());
        }
        return group;
    }

    /**
     * Returns the status once this node has applied the given index.
     *
     * @param index the index, or 0 for the current status
     * @param timeoutNanos after this time the status is returned even if the index is not applied
     */
    public CompletableFuture<NodeStatus> status(long index, long timeoutNanos) {
        return submit(result -> {
            if (node.storage() == null) {
                throw new NodeClosedException("node " + self + " is closed");
            }
            statusRequests.add(new StatusRequest(index, node.now() + timeoutNanos, result));
        });
    }

    /** Verifies all durable data in the node's files, in the background. */
    public CompletableFuture<StorageReport> verify() {
        return submit(result -> {
            ReplicatedGroup group = node.group();
            Storage storage = node.storage();
            if (group != null) {
                verifyTask.start(group.store()::verify, result);
            } else if (storage != null && supervisor.lifecycle.isDegraded()) { // nothing is writing
                verifyTask.start(storage::verify, result);
            } else {
                throw new IllegalStateException("node " + self + " has nothing to verify: it is " + supervisor.state());
            }
        });
    }

    /**
     * Requests a checkpoint that covers the given index, unless one exists.
     *
     * @return completed once the checkpoint exists; cancel it to withdraw the request
     */
    public CompletableFuture<Void> checkpoint(long index) {
        return submit(result -> requireGroup().checkpoint(index, result));
    }

    /** The current log time, which also advances while nothing is written [T1]. */
    public CompletableFuture<Long> logTime() {
        return submit(result -> result.complete(requireGroup().logTime()));
    }

    /**
     * Reads the group's files in the background, one reader at a time.
     *
     * @param reader receives the group's storage and a callback to invoke between small steps; the callback throws when
     *     the node is closing
     */
    public <T> CompletableFuture<T> copy(BiFunction<Group, Consumer<String>, T> reader) {
        return submit(result -> {
            Group store = requireGroup().store();
            backupTask.start(step -> reader.apply(store, step), result);
        });
    }

    /**
     * Transfers leadership from this node, which must be the leader [E6].
     *
     * @param to the target voter, or null for the highest-ranked voter that is ready
     * @return the new leader
     */
    public CompletableFuture<Transferred> transferLeadership(@Nullable NodeId to) {
        return submit(result -> transfers.transfer(to, node.group(), node.now(), result));
    }

    /**
     * Raises the cluster's feature level without waiting for {@code upgrade.settle} [U1]. Leader only.
     *
     * @param withoutAbsent whether to ignore disconnected voters too
     * @return a message for the operator
     */
    public CompletableFuture<String> upgrade(boolean withoutAbsent) {
        return onLeader((group, result) -> result.complete(upgrades.raise(group, node.connections(), withoutAbsent)));
    }

    /**
     * Promotes a learner to voter [M2], replacing a lost storage if there is one [M4]. Leader only.
     *
     * @return a message for the operator
     */
    public CompletableFuture<String> promote(NodeId learner) {
        return onLeader((group, result) -> membership.promote(learner, group, node.connections(), node.now(), result));
    }

    /**
     * Removes a node from the cluster [M5]. Leader only.
     *
     * @return a message for the operator
     */
    public CompletableFuture<String> remove(NodeId member) {
        return onLeader((group, result) -> membership.remove(member, group, node.connections(), node.now(), result));
    }

    /**
     * Sets W [M3]. Leader only.
     *
     * @param value 1 to the number of voters, or 0 for a majority
     * @return a message for the operator
     */
    public CompletableFuture<String> replicationQuorum(int value) {
        return onLeader((group, result) ->
                membership.setReplicationQuorum(value, group, node.connections(), node.now(), result));
    }

    /**
     * Reports what a forced recovery of this node may lose, or schedules one for its next start [M7]. Allowed only
     * while no leader can be elected.
     *
     * @param marker schedules the recovery; null for a dry run
     * @return the report, or instructions for the next step
     */
    public CompletableFuture<String> forceRecover(@Nullable RecoveryMarker marker) {
        return submit(result -> {
            ReplicatedGroup group = node.group();
            if (group == null) {
                throw new IllegalStateException("node " + self + " has no log that it can read: it is "
                        + supervisor.state() + ". " + supervisor.reason());
            }
            QuorumLossAnalyzer.Analysis analysis = quorumLoss.analyze(
                    QuorumLossAnalyzer.LocalNode.of(node.self(), group, !supervisor.lifecycle.isDegraded()),
                    node.connections(),
                    node.now());
            if (marker == null) {
                result.complete(analysis.report());
            } else if (analysis.better() != null) {
                throw new IllegalStateException(
                        analysis.better() + " has a longer or undamaged log: recover on that node");
            } else {
                backupTask.start(
                        step -> {
                            marker.write(analysis.last(), analysis.epoch());
                            return self + " becomes a new cluster at its next start: restart it within an hour";
                        },
                        result);
            }
        });
    }
}
