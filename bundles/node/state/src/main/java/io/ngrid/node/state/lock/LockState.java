package io.ngrid.node.state.lock;

import java.util.UUID;

/**
 * A lock that is held [Q29], or released and still awaited [Q54].
 *
 * @param holder identifies the acquisition, so that it can be repeated
 * @param node the holder's node
 * @param owner describes the holder to operators
 * @param deadline the log time at which the lease expires
 * @param broken whether an operator has forbidden further renewals
 */
public record LockState(
        long token,
        UUID holder,
        String node,
        String owner,
        long leaseNanos,
        long deadline,
        boolean broken,
        LockQueue queue) {
    /** A deadline that has always expired. */
    private static final long RELEASED = 0;

    public boolean isReleased() {
        return deadline == RELEASED;
    }

    /** Reserves the lock for the first node of its queue. */
    public LockState releasedAt(long now) {
        return new LockState(token, holder, node, owner, leaseNanos, RELEASED, false, queue.reservedAt(now));
    }

    public LockState with(LockQueue changed) {
        return new LockState(token, holder, node, owner, leaseNanos, deadline, broken, changed);
    }

    /** Never shortens the lease, on which the holder may already rely. */
    public LockState extended(long later) {
        return new LockState(token, holder, node, owner, leaseNanos, Math.max(deadline, later), broken, queue);
    }

    /** Keeps the deadline, for the same reason. */
    public LockState asBroken() {
        return new LockState(token, holder, node, owner, leaseNanos, deadline, true, queue);
    }
}
