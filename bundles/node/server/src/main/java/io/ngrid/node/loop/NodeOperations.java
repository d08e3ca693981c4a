package io.ngrid.node.loop;

import io.ngrid.api.NodeClosedException;
import io.ngrid.api.NodeId;
import io.ngrid.node.loop.apply.DiskRoom;
import io.ngrid.node.loop.group.ReplicatedGroup;
import io.ngrid.node.loop.membership.QuorumLossAnalyzer;
import io.ngrid.node.loop.snapshot.BackgroundFileTask;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.callback.OutOfMemory;
import io.ngrid.spi.message.ManagementMessage;
import io.ngrid.spi.storage.Group;
import io.ngrid.spi.storage.Repairs;
import io.ngrid.spi.storage.Storage;
import io.ngrid.spi.storage.StorageReport;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.RefusedException;
import io.ngrid.spi.view.Transferred;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Administrative operations for operators and tools. They may be called from any thread and run on the event loop. A
 * future that fails with an {@link IllegalStateException} explains why the operation failed; after a {@link RefusedException}, nothing has changed.
 */
public final class NodeOperations {
    /** A status request that waits until an index is applied or its deadline passes. */
    private record StatusRequest(long index, long deadlineNanos, CompletableFuture<NodeStatus> result) {}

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

    private static final Logger LOG = LoggerFactory.getLogger(NodeOperations.class);

    /** A backup's disk can hang for good, as a network file system does without its server. */
    private static final long BACKUP_ABORT_NANOS = 5_000_000_000L;

    private final NodeId self;
    private final NodeContext node;
    private final GroupSupervisor supervisor;

    private final QuorumLossAnalyzer quorumLoss;
    private final BackgroundFileTask verifyTask;
    private final BackgroundFileTask backupTask;
    private final BackgroundFileTask deleteTask;
    private final List<StatusRequest> statusRequests = new ArrayList<>();

    NodeOperations(NodeContext node, GroupSupervisor supervisor) {
        this.node = node;
        this.supervisor = supervisor;
        self = node.config.nodeId();
        quorumLoss = new QuorumLossAnalyzer(
                node.peers, node.connections, node.config.electionTimeout().toNanos(), node.now());
        verifyTask = new BackgroundFileTask(node.dependencies.lanes(), node.loop);
        backupTask =
                new BackgroundFileTask(node.dependencies.lanes(), node.loop, "backup", "a backup is being written");
        deleteTask =
                new BackgroundFileTask(node.dependencies.lanes(), node.loop, "delete", "kept files are being deleted");
    }

    private NodeClosedException closed() {
        return new NodeClosedException("node " + self + " is closed");
    }

    /** Fails all pending operations because the node is closing. Event loop only. */
    void close() {
        verifyTask.close();
        String abandoned =
                "the node was closed while the disk of a backup did not answer. Check that disk, and delete the"
                        + " backup if it has no MANIFEST";
        if (!backupTask.closeWithin(BACKUP_ABORT_NANOS, abandoned)) {
            LOG.warn("event=backup_abandoned node={} reason=\"{}\"", self, abandoned);
        }
        deleteTask.close();
        node.transfers.failPending(closed());
        node.membership.failPending(closed());
        statusRequests.forEach(request -> request.result.completeExceptionally(closed()));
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
        long next = Long.MAX_VALUE;
        for (StatusRequest request : List.copyOf(statusRequests)) {
            if (request.index <= appliedIndex || request.deadlineNanos - now <= 0) {
                statusRequests.remove(request);
                request.result.complete(supervisor.publishStatus(node.now()));
            } else {
                next = Math.min(next, request.deadlineNanos);
            }
        }
        return next;
    }

    /** Runs an operation on the event loop. It may throw an {@link IllegalStateException} only before its first change. */
    private <T> CompletableFuture<T> submit(Consumer<CompletableFuture<T>> operation) {
        CompletableFuture<T> result = new CompletableFuture<>();
        boolean open = node.loop.execute(() -> {
            try {
                operation.accept(result);
            } catch (IllegalStateException e) {
                result.completeExceptionally(new RefusedException(e.getMessage()).initCause(e));
            } catch (NodeClosedException e) {
                result.completeExceptionally(e);
            } catch (Error e) {
                fail(result, e);
                throw e;
            }
        });
        if (!open) {
            result.completeExceptionally(closed());
        }
        return result;
    }

    private void fail(CompletableFuture<?> result, Error error) {
        while (!result.isDone()) {
            try {
                result.completeExceptionally(new IllegalStateException(
                        "node " + self + " failed during the operation; check whether it took effect: " + error));
            } catch (Error e) {
                OutOfMemory.backOff(e);
            }
        }
    }

    private ReplicatedGroup requireLeader() {
        ReplicatedGroup group = supervisor.lifecycle.isDegraded() ? null : node.group();
        if (group == null || group.leader() == null) {
            throw new IllegalStateException("the cluster has no leader now: " + supervisor.reason());
        }
        if (!self.equals(group.leader())) {
            throw new IllegalStateException(
                    group.leader() + " has become the leader; nothing was changed, so run the command again");
        }
        return group;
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
                throw closed();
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

    /** The damaged files of the current group. */
    public CompletableFuture<Repairs> repairs() {
        return submit(result -> result.complete(requireGroup().store().repairs()));
    }

    /** The latest measurement of the disk. */
    public CompletableFuture<DiskRoom> diskRoom() {
        return submit(result -> result.complete(requireGroup().diskRoom()));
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
        return submit(result -> node.transfers.transfer(to, node.group(), node.now(), result));
    }

    /** The highest commit index that this node knows of. */
    public CompletableFuture<Long> commitIndex() {
        return submit(result -> result.complete(node.stopCondition.commitIndex(node.group(), node.now())));
    }

    /** See {@link io.ngrid.node.loop.status.StopCondition#whyNeeded}. */
    public CompletableFuture<String> whyNeeded(long index, Set<String> notApplied) {
        return submit(result -> result.complete(node.stopCondition.whyNeeded(
                supervisor.publishStatus(node.now()), node.self(), node.group(), index, notApplied, node.now())));
    }

    /**
     * Raises the cluster's feature level without waiting for {@code upgrade.settle} [U1]. Leader only.
     *
     * @param withoutAbsent whether to ignore disconnected voters too
     * @return a message for the operator
     */
    public CompletableFuture<String> upgrade(boolean withoutAbsent) {
        return submit(result -> result.complete(node.upgrades.raise(requireLeader(), withoutAbsent)));
    }

    /**
     * Promotes a learner to voter [M2], replacing a lost storage if there is one [M4]. Leader only.
     *
     * @return a message for the operator
     */
    public CompletableFuture<String> promote(NodeId learner) {
        return submit(result -> node.membership.promote(learner, requireLeader(), node.now(), result));
    }

    /**
     * Removes a node from the cluster [M5]. Leader only.
     *
     * @return a message for the operator
     */
    public CompletableFuture<String> remove(NodeId member) {
        return submit(result -> node.membership.remove(member, requireLeader(), node.now(), result));
    }

    /**
     * Sets W [M3]. Leader only.
     *
     * @param value 1 to the number of voters, or 0 for a majority
     * @return a message for the operator
     */
    public CompletableFuture<String> replicationQuorum(int value) {
        return submit(result -> node.membership.setReplicationQuorum(value, requireLeader(), node.now(), result));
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
            if (supervisor.lifecycle.isRemoved()
                    || node.identity.get().removed().contains(node.self())) {
                throw new IllegalStateException(
                        "node " + self + " was removed, so it cannot tell whether its cluster runs."
                                + " Recover on a member. If none is left, stop this node, and pass its data directory to bin/ngrid-restore");
            }
            if (group.log().last().index() <= 1 && !group.configuration().isVoter(node.self())) {
                throw new IllegalStateException(
                        "node " + self + " has not copied any data yet: recover on another node, or restore a backup");
            }
            node.versionRefusals.ofVoter(group.configuration(), node.now()).ifPresent(refusal -> {
                throw new IllegalStateException("a voter is running, so a recovery could split the cluster: " + refusal
                        + ". If that voter has stopped since, wait three minutes, or restart this node");
            });
            boolean healthy = !supervisor.lifecycle.isDegraded();
            QuorumLossAnalyzer.Analysis analysis = quorumLoss.analyze(
                    new QuorumLossAnalyzer.LocalNode(
                            node.self(),
                            group.configuration(),
                            group.log().last(),
                            group.epoch(),
                            healthy ? group.leader() : null,
                            healthy),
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
                            return self + " becomes a new cluster at its next start: restart it within an hour."
                                    + " Before you start the other nodes empty, check that their peers list this node";
                        },
                        result);
            }
        });
    }

    /** Sends a management message, and returns whether a connection has accepted it. */
    public CompletableFuture<Boolean> send(NodeId to, byte[] body) {
        return submit(result -> result.complete(node.send(to, new ManagementMessage(body))));
    }

    /** Whether a lack of disk space hinders this node. */
    public CompletableFuture<Boolean> lacksSpace() {
        return submit(result -> result.complete(supervisor.lacksSpace()));
    }

    /**
     * Deletes kept files in the background, without checking whether they are needed [D2].
     *
     * @return a message for the operator
     */
    public CompletableFuture<String> deleteKeptCopies(List<String> directories) {
        return submit(result -> {
            Storage storage = node.storage();
            if (storage == null) {
                throw closed();
            }
            deleteTask.start(
                    step -> {
                        directories.forEach(directory -> storage.deleteKeptCopy(directory, step));
                        return "deleted " + String.join(", ", directories);
                    },
                    result);
        });
    }
}
