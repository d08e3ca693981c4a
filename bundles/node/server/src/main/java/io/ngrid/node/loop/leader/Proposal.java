package io.ngrid.node.loop.leader;

import io.ngrid.node.command.Outcome;
import io.ngrid.spi.Member;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A command that this leader has proposed and not yet answered. */
public final class Proposal {
    /** The node to respond to; null for a command of the leader itself. */
    final @Nullable Member from;

    final UUID session;
    final long sequence;

    /** Number of operations. Their sequences are consecutive. */
    final int count;

    final long wake;
    /** Its size in the {@link RequestLimiter}. */
    final long bytes;

    final byte[] payload;

    /** Whether it still holds capacity in the {@link RequestLimiter}. */
    boolean holdsCapacity = true;

    /** An upper bound on the memory that it adds to queues [Q33]. */
    long growth;

    /** The temporary subscription whose elements it drops, if any [Q37]. */
    @Nullable
    String emptied;

    /** Index of its entry; 0 until it is appended. */
    long index;

    /** When to send the deferred response, if the follower has already completed the call locally. */
    long dueNanos;

    /** Null until it is applied. */
    @Nullable
    Outcome outcome;

    Proposal(@Nullable Member from, UUID session, long sequence, int count, long wake, long bytes, byte[] payload) {
        this.from = from;
        this.session = session;
        this.sequence = sequence;
        this.count = count;
        this.wake = wake;
        this.bytes = bytes;
        this.payload = payload;
    }

    boolean isApplied(long appliedIndex) {
        return index > 0 && index <= appliedIndex;
    }

    /** A proposal of the leader itself, which needs no response. */
    static Proposal internal(UUID session, byte[] payload) {
        return new Proposal(null, session, 0, 0, 0, 0, payload);
    }
}
