package io.ngrid.node.loop.leader;

import io.ngrid.node.rpc.Request;
import io.ngrid.spi.Member;
import org.jspecify.annotations.Nullable;

/** A read that waits for leadership to be confirmed, and then for the state to reach its read index [L1]. */
final class LeaderRead {
    private static final long MAX_MILLIS = 3_600_000;

    final Member from;
    final long expiresNanos;

    /** The request if this is a caller's read, otherwise null. */
    final Request.@Nullable Read read;

    /** The request if this is a poll of a queue that looked empty, otherwise null. */
    final Request.@Nullable Write poll;

    /** Assigned by the leader, in arrival order. */
    long number;

    /** The read index; -1 until confirmed. */
    long index = -1;

    private LeaderRead(Member from, Request.@Nullable Read read, Request.@Nullable Write poll, long expiresNanos) {
        this.from = from;
        this.read = read;
        this.poll = poll;
        this.expiresNanos = expiresNanos;
    }

    static LeaderRead of(Member from, Request.Read read, long nowNanos) {
        return new LeaderRead(from, read, null, nowNanos + Math.min(read.timeoutMillis(), MAX_MILLIS) * 1_000_000L);
    }

    static LeaderRead ofPoll(Member from, Request.Write poll) {
        return new LeaderRead(from, null, poll, Long.MAX_VALUE);
    }
}
