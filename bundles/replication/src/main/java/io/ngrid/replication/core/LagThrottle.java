package io.ngrid.replication.core;

import io.ngrid.spi.Member;
import io.ngrid.spi.replication.ReplicationOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies backpressure to proposals when a connected voter lags too far behind [R7].
 *
 * <pre>
 * WITHIN     its lag is below the bound. {@link CatchUpThrottle} may still slow the writes.
 * THROTTLED  its lag has reached the bound. The allowed lag shrinks by half of each acknowledged byte until it equals the
 *            bound, so the follower catches up while writes continue at half its speed. During a snapshot transfer, the
 *            allowed lag grows by half of the bytes transferred.
 * ABANDONED  it was throttled and progressed by less than 1/64 of the bound within the timeout, or its disk is degraded
 *            [D3]. Writes no longer wait for it until it makes that much progress on a healthy disk, even if the log is
 *            compacted past it.
 * </pre>
 */
final class LagThrottle {
    private static final Logger LOG = LoggerFactory.getLogger(LagThrottle.class);
    private static final int MIN_PROGRESS_DIVISOR = 64;

    private final Member member;
    private final long bound;
    private final long timeoutNanos;
    private final CatchUpThrottle catchUp;
    private State state = State.WITHIN;

    /** Whether its lag stems from an absence or a stall, and has not been below the bound since. */
    private boolean returning = true;

    private long limit;
    private long progressBytes;
    private long lastProgressNanos;
    /** The part of the timeout that had elapsed when the follower was paused. */
    private long elapsedNanos;

    /** The additional time for a request that is too large to show progress within the timeout [E8]. */
    private long transferNanos;

    private boolean diskDegraded;

    LagThrottle(Member member, long bound, long timeoutNanos) {
        this.member = member;
        this.bound = bound;
        this.timeoutNanos = timeoutNanos;
        this.catchUp = new CatchUpThrottle(timeoutNanos);
    }

    /** Records whether the follower reports a full, slow or hung disk. */
    void setDiskDegraded(boolean degraded) {
        diskDegraded = degraded;
    }

    /** Records the size of the oldest unacknowledged request, or 0. */
    void setAwaitedBytes(long bytes) {
        transferNanos = Math.max(0, ReplicationOptions.slowTransferNanos(bytes) - timeoutNanos / 2);
    }

    /**
     * Updates the state with the follower's current lag. See also {@link CatchUpThrottle#observe}.
     */
    void observe(long bytes, long backlogBytes, boolean uncommitted, long nowNanos) {
        // Large writes during a catch-up can make a disk report itself as slow, so only the measured speed counts here.
        if (bound != ReplicationOptions.UNLIMITED_LAG_BYTES) {
            // At the bound, its speed cannot be compared with that of the writes.
            if (returning && state == State.THROTTLED && bytes < bound) {
                catchUp.throttle(bytes, nowNanos);
            }
            catchUp.observe(bytes, backlogBytes, uncommitted, bytes >= bound, nowNanos);
        }
        if (bytes < bound) {
            elapsedNanos = 0;
            returning = false;
            clear();
        } else if (state == State.WITHIN) {
            state = State.THROTTLED;
            limit = bytes;
            progressBytes = 0;
            lastProgressNanos = nowNanos - elapsedNanos;
        }
        if (state == State.THROTTLED && (diskDegraded || nowNanos - abandonDeadlineNanos() >= 0)) {
            state = State.ABANDONED;
            returning = true;
            LOG.warn(
                    "follower={} state=left bytesBehind={}: {}, writes no longer wait for it",
                    member,
                    bytes,
                    diskDegraded
                            ? "its disk is full, slow or hung"
                            : "it has made almost no progress for " + timeoutNanos / 1_000_000 + " ms");
        }
    }

    /**
     * Pauses tracking while the follower is disconnected or waiting for a snapshot. The elapsed time is kept, so a
     * flapping follower does not get a new timeout on each reconnect.
     */
    void pause(long nowNanos) {
        returning = true;
        catchUp.reset();
        if (state != State.WITHIN) {
            elapsedNanos = Math.min(nowNanos - lastProgressNanos, timeoutNanos);
            state = State.WITHIN;
        }
    }

    /** Resets the state, as when the follower's position first becomes known. */
    void clear() {
        state = State.WITHIN;
    }

    /** Records that the follower acknowledged more of the log. */
    void onAcked(long bytes, long nowNanos) {
        limit = Math.max(bound, limit - bytes / 2);
        catchUp.onAcked(bytes, nowNanos);
        recordProgress(bytes, nowNanos);
    }

    /** Records that the follower received more of a snapshot. */
    void onSnapshotProgress(long bytes, long nowNanos) {
        limit += bytes / 2;
        recordProgress(bytes, nowNanos);
    }

    private void recordProgress(long bytes, long nowNanos) {
        progressBytes += bytes;
        if (progressBytes >= bound / MIN_PROGRESS_DIVISOR) {
            progressBytes = 0;
            elapsedNanos = 0;
            lastProgressNanos = nowNanos;
            if (state == State.ABANDONED && !diskDegraded) {
                state = State.WITHIN; // treat it as newly connected
            }
        }
    }

    /** Returns how many bytes may be proposed at the given lag, or {@link Long#MAX_VALUE} if there is no limit. */
    long proposalBudget(long bytes) {
        return switch (state) {
            // the lag was observed before the current proposals
            case WITHIN -> Math.min(Math.max(1, bound - bytes), catchUp.proposalBudget(bytes));
            case THROTTLED -> Math.max(0, limit - bytes);
            case ABANDONED -> Long.MAX_VALUE;
        };
    }

    boolean isThrottled() {
        return state == State.THROTTLED;
    }

    boolean isAbandoned() {
        return state == State.ABANDONED;
    }

    /** Returns when the state changes unless the follower makes progress. */
    long deadlineNanos() {
        return Math.min(abandonDeadlineNanos(), catchUp.deadlineNanos());
    }

    private long abandonDeadlineNanos() {
        return state == State.THROTTLED ? lastProgressNanos + timeoutNanos + transferNanos : Long.MAX_VALUE;
    }

    private enum State {
        WITHIN,
        THROTTLED,
        ABANDONED
    }
}
