package io.ngrid.election.core;

import io.ngrid.api.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the leader of the current epoch and whether it is alive [E2].
 *
 * <p>The leader is considered lost after an election timeout of silence, when its heartbeat shows that it has stepped
 * down, or when its connection closes and is not restored within a heartbeat. The last condition speeds up failover
 * without affecting safety. Epochs, votes and quorums do not depend on time ([E1], [R2] and [L1] count votes and
 * echoes), and leader stickiness still holds, because increasing the epoch takes E voters that have lost the leader
 * [E3]. If a live leader loses its connection to one follower, the other voters keep rejecting that follower. If it
 * loses its connections to E voters, it has fewer than C left and could not make progress anyway. Lease-based reads
 * [L2] would rely on the full timeout, so they must disable this condition.
 */
final class LeaderTracker {
    private final long timeoutNanos;
    private final long graceNanos;

    /** The current leader, which may be this node, or null. */
    private @Nullable NodeId leader;

    /** The node known to lead this epoch, even after it is lost. */
    private @Nullable NodeId leaderOfEpoch;

    private long lastContactNanos;
    private boolean isDisconnected;
    private long disconnectedNanos;

    LeaderTracker(long timeoutNanos, long graceNanos) {
        this.timeoutNanos = timeoutNanos;
        this.graceNanos = graceNanos;
    }

    @Nullable
    NodeId leader() {
        return leader;
    }

    @Nullable
    NodeId leaderOfEpoch() {
        return leaderOfEpoch;
    }

    boolean isLeader(NodeId node) {
        return node.equals(leader);
    }

    /** Records contact with the leader of this epoch. */
    void onContact(NodeId node, long epoch, long nowNanos) {
        if (leaderOfEpoch != null && !leaderOfEpoch.equals(node)) {
            throw new IllegalStateException("two leaders in epoch " + epoch + ": " + leaderOfEpoch + " and " + node);
        }
        leaderOfEpoch = node;
        leader = node;
        lastContactNanos = nowNanos;
        isDisconnected = false;
    }

    void enterEpoch() {
        leader = null;
        leaderOfEpoch = null;
    }

    void lose() {
        leader = null;
    }

    void connected(NodeId node) {
        if (isLeader(node)) {
            isDisconnected = false;
        }
    }

    void disconnected(NodeId node, long nowNanos) {
        if (isLeader(node)) {
            isDisconnected = true;
            disconnectedNanos = nowNanos;
        }
    }

    /** When the leader is considered lost unless it makes contact first. */
    long lostAtNanos() {
        long silent = lastContactNanos + timeoutNanos;
        return isDisconnected ? Deadlines.earlier(silent, disconnectedNanos + graceNanos) : silent;
    }
}
