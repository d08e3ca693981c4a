package io.ngrid.node.loop.leader;

import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.SizeLimits;

/**
 * Limits the number and total size of the operations that a leader has accepted and not yet answered [R7]. Beyond the
 * limit, requests are rejected immediately, and the proxy retries until its caller's timeout. Event loop only.
 */
public final class RequestLimiter {
    static final int MAX_OPERATIONS = 65_536;

    private final int maxOperations;
    private final long maxBytes;
    private int operations;
    private long bytes;

    RequestLimiter(int maxOperations, long maxBytes) {
        this.maxOperations = maxOperations;
        this.maxBytes = maxBytes;
    }

    public static RequestLimiter of(SizeLimits limits) {
        return new RequestLimiter(MAX_OPERATIONS, limits.acceptedBytes());
    }

    /**
     * Acquires capacity for a request, or returns false. One that exceeds the limits is accepted when no other is
     * pending.
     */
    boolean tryAcquire(Request request) {
        long size = request.bytes();
        boolean fits =
                operations == 0 || operations + request.operations() <= maxOperations && bytes + size <= maxBytes;
        if (fits) {
            operations += request.operations();
            bytes += size;
        }
        return fits;
    }

    void release(Request request) {
        release(request.operations(), request.bytes());
    }

    private void release(int count, long size) {
        operations -= count;
        bytes -= size;
        if (operations < 0 || bytes < 0) {
            throw new IllegalStateException(
                    "released more than acquired: operations=" + operations + ", bytes=" + bytes);
        }
    }

    /** Releases the capacity of a proposal that was answered or cannot be answered for now. Idempotent. */
    void release(Proposal proposal) {
        if (proposal.from != null && proposal.holdsCapacity) {
            proposal.holdsCapacity = false;
            release(proposal.count, proposal.bytes);
        }
    }

    int operations() {
        return operations;
    }
}
