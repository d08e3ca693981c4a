package io.ngrid.node.loop.leader;

import io.ngrid.node.rpc.Request;
import io.ngrid.spi.Member;
import org.jspecify.annotations.Nullable;

/** A read that waits for leadership to be confirmed, and then for the state to reach its read index [L1]. */
final class LeaderRead {
    private static final long MAX_TIMEOUT_MILLIS = 3_600_000;

    /** A pending read occupies the window of its relay, so a client must send it again after this time [K4]. */
    private static final long MAX_CLIENT_MILLIS = 1_000;

    final Member from;

    /** A {@link Request.Read}, or a {@link Request.Write} that polls a queue which looked empty. */
    final Request request;

    /** For a poll, the writes of its session; otherwise null. */
    final @Nullable SessionWrites session;

    final long expiresNanos;

    /** Assigned by {@link LinearizableReads}. */
    long number;

    /** The round of confirmation that it waits for. */
    long round;

    /** Whether it has been answered. Sending a response can resume reads that an outer loop has yet to visit. */
    boolean answered;

    /** The read index; -1 until confirmed. */
    long index = -1;

    private LeaderRead(Member from, Request request, @Nullable SessionWrites session, long expiresNanos) {
        this.from = from;
        this.request = request;
        this.session = session;
        this.expiresNanos = expiresNanos;
    }

    static LeaderRead of(Member from, Request.Read read, long nowNanos) {
        long millis = Math.min(read.timeoutMillis(), from.isClient() ? MAX_CLIENT_MILLIS : MAX_TIMEOUT_MILLIS);
        return new LeaderRead(from, read, null, nowNanos + millis * 1_000_000L);
    }

    static LeaderRead ofPoll(Member from, Request.Write poll, SessionWrites session) {
        return new LeaderRead(from, poll, session, Long.MAX_VALUE);
    }
}
