package io.ngrid.node.client;

import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The sequences of one session: what is in flight, and what is settled above the floor [S1]. */
final class Window {
    static final int MAX_OPERATIONS = Request.MAX_WRITES_IN_FLIGHT;
    static final long MAX_BYTES = 8 << 20;

    /** A ring of the sequences from the floor on; the place of a settled one is empty. */
    private final @Nullable PendingWrite[] inFlight = new PendingWrite[MAX_OPERATIONS];

    private long floor = 1;
    private long next = 1;
    private int size;
    private long bytes;

    /** Every request names them, so they are listed once after a change. */
    private @Nullable List<Long> closed;

    private static int place(long sequence) {
        return (int) (sequence % MAX_OPERATIONS);
    }

    /** Whether one more may be sent. One that is larger than the window goes alone. */
    boolean admits(PendingWrite write) {
        return next - floor < MAX_OPERATIONS && (size == 0 || bytes + write.bytes() <= MAX_BYTES);
    }

    void enter(PendingWrite write) {
        if (!admits(write)) {
            throw new IllegalStateException("sequence " + next + " has no room in a window from " + floor + " on");
        }
        write.sequence = next++;
        inFlight[place(write.sequence)] = write;
        size++;
        bytes += write.bytes();
    }

    @Nullable
    PendingWrite get(long sequence) {
        return sequence < floor || sequence >= next ? null : inFlight[place(sequence)];
    }

    /** Those in flight, in order; a copy. */
    List<PendingWrite> from(long sequence) {
        return LongStream.range(Math.max(floor, sequence), next)
                .mapToObj(this::get)
                .filter(Objects::nonNull)
                .toList();
    }

    /** How many are in flight. */
    int size() {
        return size;
    }

    /** Settles a sequence: answered, or given up. No attempt under it is sent any more. */
    void settle(PendingWrite write) {
        if (get(write.sequence) != write) {
            throw new IllegalStateException("sequence " + write.sequence + " is settled twice");
        }
        inFlight[place(write.sequence)] = null;
        size--;
        bytes -= write.bytes();
        closed = null;
        while (floor < next && get(floor) == null) {
            floor++;
        }
    }

    /** Lowest sequence not settled. */
    long floor() {
        return floor;
    }

    /** Settled sequences above the floor, rising. */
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

    /** Highest sequence in flight that was issued before an arrival, 0 for none [L1]. */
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
