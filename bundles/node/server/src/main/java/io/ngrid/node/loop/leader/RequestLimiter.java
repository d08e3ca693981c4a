package io.ngrid.node.loop.leader;

import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.spi.Member;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Limits the number and total size of the operations that a leader has accepted and not yet answered [R7]. Beyond the limit, requests are
 * rejected immediately, and the proxy retries until its caller's timeout. Clients have separate limits of the same size, so that they cannot
 * displace nodes. Their relays normally keep them far below those [K4]. Event loop only.
 */
public final class RequestLimiter {
    static final int MAX_OPERATIONS = 65_536;

    /** Accepted operations. */
    static final class Usage {
        int operations;
        long bytes;

        private void add(int count, long size) {
            operations += count;
            bytes += size;
            if (operations < 0 || bytes < 0) {
                throw new IllegalStateException(
                        "released more than acquired: operations=" + operations + ", bytes=" + bytes);
            }
        }
    }

    private static final Usage NOTHING = new Usage();

    private final int maxOperations;
    private final long maxBytes;
    private final Usage nodes = new Usage();
    private final Usage clients = new Usage();
    private final Map<Member, Usage> byClient = new HashMap<>();
    private Consumer<Member> onClientRelease = _ -> {};

    RequestLimiter(int maxOperations, long maxBytes) {
        this.maxOperations = maxOperations;
        this.maxBytes = maxBytes;
    }

    public static RequestLimiter of(SizeLimits limits) {
        return new RequestLimiter(MAX_OPERATIONS, limits.acceptedBytes());
    }

    void onClientRelease(Consumer<Member> listener) {
        onClientRelease = listener;
    }

    /** Acquires capacity for a request, or returns false. One that exceeds the limits is accepted when no other is pending. */
    boolean tryAcquire(Member from, Request request) {
        Usage used = from.isClient() ? clients : nodes;
        long size = request.bytes();
        boolean fits = used.operations == 0
                || (used.operations + request.operations() <= maxOperations && used.bytes + size <= maxBytes);
        if (fits) {
            used.add(request.operations(), size);
            if (from.isClient()) {
                byClient.computeIfAbsent(from, _ -> new Usage()).add(request.operations(), size);
            }
        }
        return fits;
    }

    void release(Member from, Request request) {
        release(from, request.operations(), request.bytes());
    }

    private void release(Member from, int count, long size) {
        if (!from.isClient()) {
            nodes.add(-count, -size);
            return;
        }
        clients.add(-count, -size);
        Usage own = Objects.requireNonNull(byClient.get(from));
        own.add(-count, -size);
        if (own.operations == 0) {
            byClient.remove(from);
        }
        onClientRelease.accept(from);
    }

    /** Releases the capacity of a proposal that was answered or cannot be answered for now. Idempotent. */
    void release(Proposal proposal) {
        if (proposal.from != null && proposal.holdsCapacity) {
            proposal.holdsCapacity = false;
            release(proposal.from, proposal.count, proposal.bytes);
        }
    }

    Usage usageOf(Member client) {
        return byClient.getOrDefault(client, NOTHING);
    }

    int operations() {
        return nodes.operations + clients.operations;
    }
}
