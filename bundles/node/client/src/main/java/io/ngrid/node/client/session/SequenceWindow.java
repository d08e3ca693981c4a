package io.ngrid.node.client.session;

import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.SizeLimits;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The sequence window of a session: the writes in flight, and the settled sequences above the floor [S1]. */
final class SequenceWindow {
    static final int MAX_OPERATIONS = Request.MAX_WRITES_IN_FLIGHT;

    /** The sequences that only automatic renewals may use [R8]. */
    static final int RESERVED_OPERATIONS = 16;

    private final SizeLimits limits;

    /** A ring buffer indexed by sequence. The slot of a settled sequence is null. */
    private final @Nullable PendingWrite[] inFlight = new PendingWrite[MAX_OPERATIONS];

    private final KeptPolls kept = new KeptPolls();

    private long floor = 1;
    private long next = 1;
    private int size;
    private long bytes;
    private long resultBytes;
    private long renewalBytes;

    /** Cached, because every request includes the list. */
    private @Nullable List<Long> closed;

    SequenceWindow(SizeLimits limits) {
        this.limits = limits;
    }

    private static int slot(long sequence) {
        return (int) (sequence % MAX_OPERATIONS);
    }

    /**
     * Whether another write may be sent. One that exceeds the byte limit is sent alone. A write that the leader would defer for the size of
     * earlier results waits without a sequence, so that renewals can overtake it [R7].
     */
    boolean admits(PendingWrite write) {
        return next - Math.min(floor, kept.lowestReserved()) < MAX_OPERATIONS - (write.renews ? 0 : RESERVED_OPERATIONS)
                && (bytes == renewalBytes && !write.renews
                        || bytes + write.bytes() <= limits.windowBytes()
                        || hasReserveFor(write))
                && resultBytes < limits.rememberedBytes();
    }

    /** Whether a write is a renewal that may exceed the byte limits. */
    boolean hasReserveFor(PendingWrite write) {
        return write.renews && renewalBytes < limits.renewalBytes();
    }

    void add(PendingWrite write) {
        if (!admits(write)) {
            throw new IllegalStateException(
                    "sequence " + next + " does not fit into the window that starts at " + floor);
        }
        if (kept.removeBelow(next + 1 - MAX_OPERATIONS)) {
            closed = null;
        }
        write.sequence = next++;
        inFlight[slot(write.sequence)] = write;
        size++;
        bytes += write.bytes();
        resultBytes += write.resultBytes;
        renewalBytes += write.renews ? write.bytes() : 0;
    }

    @Nullable
    PendingWrite get(long sequence) {
        return sequence < floor || sequence >= next ? null : inFlight[slot(sequence)];
    }

    /** A copy of the writes in flight, in order, starting at a sequence. */
    List<PendingWrite> from(long sequence) {
        return LongStream.range(Math.max(floor, sequence), next)
                .mapToObj(this::get)
                .filter(Objects::nonNull)
                .toList();
    }

    int size() {
        return size;
    }

    /** Settles a sequence that was answered or abandoned. It is never sent again. */
    void settle(PendingWrite write) {
        if (get(write.sequence) != write) {
            throw new IllegalStateException("sequence " + write.sequence + " is settled twice");
        }
        inFlight[slot(write.sequence)] = null;
        size--;
        bytes -= write.bytes();
        resultBytes -= write.resultBytes;
        renewalBytes -= write.renews ? write.bytes() : 0;
        closed = null;
        while (floor < next && get(floor) == null) {
            floor++;
        }
    }

    /** Makes the cluster keep the result of a poll that is about to be settled, until its caller has processed it. */
    void keep(PendingWrite poll, Future<?> processed, long now) {
        kept.add(poll.sequence, processed, now);
    }

    void releaseProcessed(long now) {
        if (kept.update(now)) {
            closed = null;
        }
    }

    /** See {@link KeptPolls#nextDueNanos}. */
    long nextDueNanos(long limit) {
        return kept.nextDueNanos(limit);
    }

    /** The lowest sequence that is not settled. */
    long floor() {
        return floor;
    }

    /** The lowest sequence whose result the cluster must keep. */
    long reportedFloor() {
        return Math.min(floor, kept.lowest());
    }

    /** The sequences above the reported floor whose results are no longer needed, in ascending order. */
    List<Long> closed() {
        if (next - reportedFloor() == size) {
            return List.of();
        }
        if (closed == null) {
            closed = LongStream.range(reportedFloor(), next)
                    .filter(sequence -> get(sequence) == null && !kept.contains(sequence))
                    .boxed()
                    .toList();
        }
        return closed;
    }

    /** The highest sequence in flight that was issued before {@code arrival}, or 0 [L1]. */
    long highestBefore(long arrival) {
        for (long sequence = next - 1; sequence >= floor; sequence--) {
            PendingWrite write = get(sequence);
            if (write != null && !write.orphaned && write.arrival < arrival) {
                return sequence;
            }
        }
        return 0;
    }
}
