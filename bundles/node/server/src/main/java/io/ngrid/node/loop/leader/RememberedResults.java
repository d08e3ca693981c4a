package io.ngrid.node.loop.leader;

import io.ngrid.node.rpc.Rejection;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.Response.RejectReason;
import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.node.state.session.SessionState;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the results that the state remembers for one session [R7]. A retry may need any of them, so none is dropped. Instead, the leader
 * defers further writes until the proxy has settled earlier ones. Of a node, only large results count. Event loop only.
 */
final class RememberedResults {
    static final Rejection FULL = new Rejection(
            RejectReason.OVERLOADED,
            "earlier writes of this process have large results that it has not received yet; keep fewer such calls in flight");

    final boolean ofClient;
    private final LongSupplier limit;
    private final long minBytes;
    private final LongConsumer onChange;

    /** The size of each large result that is stored or will be, by sequence. */
    private final TreeMap<Long, Long> sizes = new TreeMap<>();

    /** The writes that the proxy must resend. A later write would only find a gap, so it is deferred too [S1]. */
    private final TreeSet<Long> deferred = new TreeSet<>();

    private long bytes;

    /** @param session its state when this leader receives the first write, or null if it is not open */
    RememberedResults(SizeLimits limits, @Nullable SessionState session) {
        this(false, limits::rememberedBytes, limits.largeResultBytes(), _ -> {}, session);
    }

    /**
     * @param minBytes the size from which a result counts
     * @param onChange gets each change of the total size
     */
    RememberedResults(
            boolean ofClient,
            LongSupplier limit,
            long minBytes,
            LongConsumer onChange,
            @Nullable SessionState session) {
        this.ofClient = ofClient;
        this.limit = limit;
        this.minBytes = minBytes;
        this.onChange = onChange;
        if (session != null) {
            long overhead = ofClient ? Request.OVERHEAD_BYTES : 0;
            session.results().runs().forEach(run -> add(run.first(), overhead + ResultSizes.of(run.result())));
        }
    }

    long bytes() {
        return bytes;
    }

    /** The lowest sequence whose result counts, or 0. */
    long lowest() {
        return sizes.isEmpty() ? 0 : sizes.firstKey();
    }

    private void grow(long change) {
        bytes += change;
        onChange.accept(change);
    }

    /** Forgets the sequences that a request settles. Call it only if the request is proposed, because the state keeps their results otherwise. */
    void settle(long floor, List<Long> closed) {
        if (sizes.isEmpty() && deferred.isEmpty()) {
            return;
        }
        while (!sizes.isEmpty() && sizes.firstKey() < floor) {
            forget(sizes.firstKey());
        }
        deferred.headSet(floor).clear();
        closed.forEach(this::forget);
    }

    private void forget(Long sequence) {
        Long size = sizes.remove(sequence);
        grow(size == null ? 0 : -size);
        deferred.remove(sequence);
    }

    /**
     * Counts the result of a write, or defers the write and returns false. Only lower sequences that its request does not settle count, so the
     * floor is never deferred.
     */
    boolean tryAdd(long sequence, long size, long floor, List<Long> closed) {
        if (isDeferredBefore(sequence, floor, closed) || isFullBefore(sequence, floor, closed)) {
            deferred.add(sequence);
            return false;
        }
        add(sequence, size);
        return true;
    }

    private boolean isDeferredBefore(long sequence, long floor, List<Long> closed) {
        if (!deferred.isEmpty()) { // the proxy will not resend a write that it has settled
            deferred.headSet(floor).clear();
            closed.forEach(deferred::remove);
        }
        return !deferred.isEmpty() && deferred.first() < sequence;
    }

    private boolean isFullBefore(long sequence, long floor, List<Long> closed) {
        if (bytes < limit.getAsLong() || sequence <= floor) {
            return false;
        }
        TreeMap<Long, Long> kept = new TreeMap<>(sizes.subMap(floor, sequence));
        closed.forEach(kept::remove);
        return kept.values().stream().mapToLong(Long::longValue).sum() >= limit.getAsLong();
    }

    /** Counts the result of a write that is proposed. An earlier attempt may have been executed, so the larger estimate remains. */
    void add(long sequence, long size) {
        if (!deferred.isEmpty()) {
            deferred.remove(sequence);
        }
        if (size >= minBytes && size > sizes.getOrDefault(sequence, 0L)) {
            Long before = sizes.put(sequence, size);
            grow(size - (before == null ? 0 : before));
        }
    }
}
