package io.ngrid.node.state.session;

import io.ngrid.node.command.Outcome;
import io.ngrid.node.command.Result;
import io.ngrid.spi.Member;
import io.vavr.collection.HashSet;
import io.vavr.collection.Set;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The state of a session [S1]. Each sequence is below the floor (settled), closed (settled, with no result), executed
 * (with a result), or open.
 *
 * @param owner the node and its storage
 * @param start the node's start number
 * @param floor all lower sequences are settled
 * @param next the lowest open sequence; derived, but cached because every operation needs it
 * @param closed closed sequences at or above the floor
 * @param results results of executed sequences at or above the floor
 */
public record SessionState(Member owner, long start, long floor, long next, Set<Long> closed, StoredResults results) {

    public static SessionState open(Member owner, long start) {
        return new SessionState(owner, start, 1, 1, HashSet.empty(), StoredResults.NONE);
    }

    /** Creates a session and derives {@link #next}. */
    public static SessionState of(Member owner, long start, long floor, Set<Long> closed, StoredResults results) {
        return new SessionState(owner, start, floor, nextFrom(floor, closed, results), closed, results);
    }

    /**
     * Applies the information about other sequences that a request carries.
     *
     * @param newFloor the lowest sequence that the proxy has not settled; ignored if it is below the current floor
     * @param newlyClosed sequences that the proxy has settled
     * @param readEmpty polls that the leader served as reads of an empty queue
     * @param dropped receives the discarded results
     */
    public SessionState settle(long newFloor, List<Long> newlyClosed, List<Long> readEmpty, Consumer<Result> dropped) {
        Set<Long> stillClosed = closed;
        StoredResults kept = results;
        long from = Math.max(floor, newFloor); // [S1] the floor never decreases
        if (from > floor) {
            kept = kept.withoutBelow(from, dropped);
            stillClosed = withoutBelow(stillClosed, from);
        }
        for (long sequence : newlyClosed) {
            if (sequence >= from && !stillClosed.contains(sequence)) {
                stillClosed = stillClosed.add(sequence);
                Result result = kept.get(sequence);
                if (result != null) { // the proxy will not request it again
                    dropped.accept(result);
                    kept = kept.without(sequence);
                }
            }
        }
        for (long sequence : readEmpty) {
            if (sequence >= from && !stillClosed.contains(sequence) && kept.get(sequence) == null) {
                kept = kept.with(sequence, 1, new Result.Polled(0, List.of()));
            }
        }
        if (from == floor && stillClosed == closed && kept == results) {
            return this;
        }
        return new SessionState(
                owner, start, from, nextFrom(Math.max(next, from), stillClosed, kept), stillClosed, kept);
    }

    /** The outcome of a sequence that must not be executed now, or null if it is next. */
    public @Nullable Outcome deduplicate(long sequence) {
        if (sequence < floor || closed.contains(sequence)) {
            return new Outcome.Settled();
        }
        Result result = results.get(sequence);
        if (result != null) {
            return new Outcome.Executed(result);
        }
        return sequence > next ? new Outcome.Gap(next) : null;
    }

    /** Whether all {@code count} sequences from {@code first} can be executed now. */
    public boolean isOpen(long first, int count) {
        return first == next
                && results.endBefore(first)
                && (closed.isEmpty() || closed.forAll(sequence -> sequence < first || sequence >= first + count));
    }

    public boolean isSettled(long sequence) {
        return sequence < next || closed.contains(sequence) || results.get(sequence) != null;
    }

    /**
     * Stores one result for {@code count} sequences from the lowest open one, which {@link #isOpen} must have allowed.
     */
    public SessionState executed(long first, int count, Result result) {
        if (first != next) {
            throw new IllegalStateException("executed sequence " + first + " while " + next + " is open");
        }
        StoredResults more = results.with(first, count, result);
        return new SessionState(owner, start, floor, nextFrom(next, closed, more), closed, more);
    }

    /** Stores the results of consecutive sequences, which {@link #isOpen} must have allowed and which were all executed. */
    public SessionState executed(long first, List<Outcome.Part> parts) {
        StoredResults more = results.withAll(first, parts);
        return new SessionState(owner, start, floor, nextFrom(first, closed, more), closed, more);
    }

    /** Replaces the stored result of a sequence [D7]. */
    public SessionState amended(long sequence, Result result) {
        return new SessionState(
                owner, start, floor, next, closed, results.without(sequence).with(sequence, 1, result));
    }

    private static long nextFrom(long from, Set<Long> closed, StoredResults results) {
        long next = results.firstWithout(from);
        while (closed.contains(next)) {
            next = results.firstWithout(next + 1);
        }
        return next;
    }

    private Set<Long> withoutBelow(Set<Long> all, long bound) {
        if (bound - floor > all.size()) {
            return all.isEmpty() ? all : all.filter(sequence -> sequence >= bound);
        }
        Set<Long> rest = all;
        for (long sequence = floor; sequence < bound; sequence++) {
            rest = rest.remove(sequence);
        }
        return rest;
    }
}
