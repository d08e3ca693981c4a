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
 * A session [S1]. Its sequences are below the floor (settled), closed (settled, without a result), executed (with a result),
 * or open.
 *
 * @param owner the node and its storage
 * @param start the node's start number
 * @param floor every lower sequence is settled
 * @param next the lowest open sequence; follows from the rest, kept because every operation asks for it
 * @param closed closed sequences from the floor on
 * @param results results of executed sequences from the floor on
 */
public record SessionState(Member owner, long start, long floor, long next, Set<Long> closed, StoredResults results) {

    public static SessionState open(Member owner, long start) {
        return new SessionState(owner, start, 1, 1, HashSet.empty(), StoredResults.NONE);
    }

    /** A session of which everything is known but {@link #next}. */
    public static SessionState of(Member owner, long start, long floor, Set<Long> closed, StoredResults results) {
        return new SessionState(owner, start, floor, nextFrom(floor, closed, results), closed, results);
    }

    /**
     * Takes over what a request says of other sequences. Results that are dropped go to {@code dropped}.
     *
     * @param newFloor lowest sequence that the proxy has not settled; a lower one than before changes nothing
     * @param newlyClosed sequences that the proxy has settled
     * @param readEmpty polls that were answered as empty by a read
     */
    public SessionState settle(long newFloor, List<Long> newlyClosed, List<Long> readEmpty, Consumer<Result> dropped) {
        Set<Long> stillClosed = closed;
        StoredResults kept = results;
        long from = Math.max(floor, newFloor); // [S1] it never falls
        if (from > floor) {
            kept = kept.withoutBelow(from, dropped);
            stillClosed = withoutBelow(stillClosed, from);
        }
        for (long sequence : newlyClosed) {
            if (sequence >= from && !stillClosed.contains(sequence)) {
                stillClosed = stillClosed.add(sequence);
                Result result = kept.get(sequence);
                if (result != null) { // nobody may ask for it any more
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

    /** What a sequence comes to without being executed now; null if it is to be executed. */
    public @Nullable Outcome judge(long sequence) {
        if (sequence < floor || closed.contains(sequence)) {
            return new Outcome.Settled();
        }
        Result result = results.get(sequence);
        if (result != null) {
            return new Outcome.Executed(result);
        }
        return sequence > next ? new Outcome.Gap(next) : null;
    }

    /** Whether so many sequences from a given one on are all to be executed now. */
    public boolean isOpen(long first, int count) {
        return first == next
                && results.endBefore(first)
                && (closed.isEmpty() || closed.forAll(sequence -> sequence < first || sequence >= first + count));
    }

    public boolean isSettled(long sequence) {
        return sequence < next || closed.contains(sequence) || results.get(sequence) != null;
    }

    /** With the result of the lowest open sequence, and of as many behind it as {@link #isOpen} has allowed. */
    public SessionState executed(long first, int count, Result result) {
        if (first != next) {
            throw new IllegalStateException("executed sequence " + first + " while " + next + " is open");
        }
        StoredResults more = results.with(first, count, result);
        return new SessionState(owner, start, floor, nextFrom(next, closed, more), closed, more);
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
