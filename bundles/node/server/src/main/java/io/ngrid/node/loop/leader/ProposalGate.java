package io.ngrid.node.loop.leader;

import io.ngrid.node.rpc.Request;
import io.ngrid.spi.Member;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Holds accepted requests back from the log, in order, during a leadership transfer [E6], while a connected voter
 * lags too far [R7], and while the proposals that are not applied yet could exhaust the memory budget [Q33]. Event loop only.
 */
final class ProposalGate {
    private static final long UNKNOWN = Long.MIN_VALUE;

    record Queued(Member from, Request request, long sinceNanos) {}

    private final LongSupplier logCapacity;
    private final BooleanSupplier awaitsApply;
    private final long maxWaitNanos;
    private final Deque<Queued> queue = new ArrayDeque<>();

    /** The rest of a batch that was being released when the gate closed. It must keep its place before later requests. */
    private final Deque<Queued> interrupted = new ArrayDeque<>();

    private boolean holding;
    private boolean releasing;
    private long capacity = UNKNOWN;
    private long nowNanos;

    /**
     * Creates an open gate.
     *
     * @param logCapacity supplies how many bytes may be appended
     * @param awaitsApply supplies whether earlier proposals must be applied first
     * @param maxWaitNanos how long a request may wait for capacity
     */
    ProposalGate(LongSupplier logCapacity, BooleanSupplier awaitsApply, long maxWaitNanos) {
        this.logCapacity = logCapacity;
        this.awaitsApply = awaitsApply;
        this.maxWaitNanos = maxWaitNanos;
    }

    void setTime(long now) {
        nowNanos = now;
    }

    /** Called when all admitted requests have been appended, so that the capacity is queried again. */
    void onAppended() {
        capacity = UNKNOWN;
    }

    /** Admits nothing until {@link #resume}. */
    void hold() {
        holding = true;
    }

    void resume() {
        holding = false;
    }

    boolean isHolding() {
        return holding;
    }

    /** Admits a request, or queues it and returns false. */
    boolean admitOrQueue(Member from, Request request) {
        boolean admitted = (releasing || queue.isEmpty()) && isOpen();
        if (admitted) {
            capacity -= Math.min(capacity, request.bytes());
        } else {
            (releasing && awaitsApply.getAsBoolean() ? interrupted : queue).add(new Queued(from, request, nowNanos));
        }
        return admitted;
    }

    private boolean isOpen() {
        if (capacity == UNKNOWN) {
            capacity = logCapacity.getAsLong();
        }
        return !holding && capacity > 0 && !awaitsApply.getAsBoolean();
    }

    /** Resubmits the queued requests in order, while the gate is open. */
    void release(BiConsumer<Member, Request> handler) {
        releasing = true;
        while (!queue.isEmpty() && isOpen()) {
            Queued next = queue.remove();
            handler.accept(next.from, next.request);
            while (!interrupted.isEmpty()) {
                queue.addFirst(interrupted.removeLast());
            }
        }
        releasing = false;
    }

    /** Whether the first request has waited too long. All must then be rejected together, so that none overtakes another. */
    boolean isOverdue() {
        Queued first = queue.peek();
        return first != null && !holding && nowNanos - first.sinceNanos >= maxWaitNanos;
    }

    /** Removes and returns all queued requests. */
    List<Queued> removeAll() {
        List<Queued> all = List.copyOf(queue);
        queue.clear();
        return all;
    }
}
