package io.ngrid.node.client.session;

import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.SizeLimits;
import java.util.List;
import java.util.Objects;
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
        return next - floor < MAX_OPERATIONS - (write.renews ? 0 : RESERVED_OPERATIONS)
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

    /** The lowest sequence that is not settled. */
    long floor() {
        return floor;
    }

    /** The settled sequences above the floor, in ascending order. */
    List<Long> closed() {
        if (next - floor == size) {
            return List.of();
        }
        if (closed == null) {
            closed = LongStream.range(floor, next)
                    .filter(sequence -> get(sequence) == null)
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
