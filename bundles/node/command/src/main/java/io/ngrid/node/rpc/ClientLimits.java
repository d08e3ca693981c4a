package io.ngrid.node.rpc;

/**
 * The limits that keep clients from harming a cluster or each other [K4]. Like the {@link SizeLimits}, they are fractions or multiples of the
 * frame.
 */
public record ClientLimits(SizeLimits sizes) {
    /** The open sessions of all clients. */
    public static final int MAX_SESSIONS = 20_000;

    /** The queues on which the calls of one client may wait at the same time. */
    public static final int MAX_WAIT_LISTS = 1_000;

    /** The queues, topics and maps that one client follows. It forgets the oldest for a further one. */
    public static final int MAX_FOLLOWED_OBJECTS = 8_000;

    /** The locks that one client follows. The waiters for further ones retry by a timer. */
    public static final int MAX_FOLLOWED_LOCKS = 2_000;

    /** The time after which the session of a client without a connection ends, unless {@code session.timeout} is shorter. */
    public static final long SESSION_TIMEOUT_NANOS = 120_000_000_000L;

    /** One frame of a client, which has at most one large call. */
    public int frameBytes() {
        return sizes.encodedCallBytes() + sizes.frameBytes() / 16;
    }

    /** The size up to which a frame needs no part of {@link #assemblyBytes}. */
    public int smallFrameBytes() {
        return Math.max(1 << 10, sizes.frameBytes() / 1_024);
    }

    /** The large frames that a relay is receiving, or has yet to forward. One frame may exceed it. */
    public long assemblyBytes() {
        return 2L * sizes.frameBytes();
    }

    /** What an operation, or a copy for a subscription, counts in a window besides its size. It stands for the leader's work. */
    public int operationBytes() {
        return sizes.frameBytes() / 16_384;
    }

    /** The requests that a relay has forwarded, and the leader has not finished. The last of them may exceed it. */
    public long relayWindowBytes() {
        return sizes.frameBytes() / 4;
    }

    /** The part of {@link #relayWindowBytes} that one client may use. */
    public long clientWindowBytes() {
        return sizes.frameBytes() / 8;
    }

    /** The requests that a client may have in flight while the relay's window is full, so that its renewals pass. */
    public long reserveBytes() {
        return smallFrameBytes();
    }

    /** The responses that wait for the socket of one client. The last of them may exceed it. */
    public long unsentBytes() {
        return sizes.frameBytes() / 64;
    }

    /** The responses that wait for the sockets of all clients, from which large ones wait. They never exceed twice this size by more than one. */
    public long totalUnsentBytes() {
        return 2L * sizes.frameBytes();
    }

    /** The results that the session of a client remembers. The last of them may exceed it. */
    public long rememberedBytes() {
        return sizes.frameBytes() / 16;
    }

    /** Replaces {@link #rememberedBytes} at the total limit. The overhead of a result does not scale, and a renewal waits for earlier writes. */
    public long scarceRememberedBytes() {
        return Math.max(16L * Request.OVERHEAD_BYTES, rememberedBytes() / 16);
    }

    /** The results that an idle client may leave unsettled. It exceeds the result of the write that settles the others. */
    public long idleResultBytes() {
        return Math.max(1 << 10, sizes.largeResultBytes());
    }

    /** The results that the sessions of all clients remember, from which each may keep only {@link #scarceRememberedBytes}. */
    public long totalRememberedBytes() {
        return 4L * sizes.frameBytes();
    }
}
