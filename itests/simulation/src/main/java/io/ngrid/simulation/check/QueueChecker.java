package io.ngrid.simulation.check;

import io.ngrid.simulation.check.Call.Browse;
import io.ngrid.simulation.check.Call.Clear;
import io.ngrid.simulation.check.Call.Count;
import io.ngrid.simulation.check.Call.Flag;
import io.ngrid.simulation.check.Call.Offer;
import io.ngrid.simulation.check.Call.Peek;
import io.ngrid.simulation.check.Call.Poll;
import io.ngrid.simulation.check.Finding.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Detects anomalies that no FIFO queue with unique values can produce. It never rejects a legal history.
 *
 * <p>It is complete for histories of single-element offers, single-element polls and empty polls in which only offers
 * may lack a result. The patterns are those that Henzinger, Sezgin and Vafeiadis proved complete ("Aspect-oriented
 * linearizability proofs"; near-linear in Lee and Mathur, "Efficient decrease-and-conquer linearizability monitoring").
 *
 * <p>The remaining rules consider single calls and pairs of calls, not the history as a whole:
 *
 * <ul>
 *   <li>A peek observes the head.
 *   <li>The elements of one offer are adjacent.
 *   <li>A size, an accepted or rejected offer, and a short poll each need an instant during the call at which the queue
 *       can have had that length.
 *   <li>Every element that was never seen again must be attributable to a poll with an unknown outcome, a clear, or an
 *       offer that dropped the oldest elements.
 * </ul>
 */
final class QueueChecker {
    private final History.Queue queue;
    private final List<TimedCall> calls;
    private final List<TimedCall> clears;
    private final List<Element> elements = new ArrayList<>();
    private final Map<Long, Element> byValue = new HashMap<>();
    private final List<Finding> findings = new ArrayList<>();

    /**
     * @param calls the calls on the queue, in invocation order
     */
    QueueChecker(History.Queue queue, List<TimedCall> calls) {
        this.queue = queue;
        this.calls = calls;
        this.clears = calls.stream()
                .filter(call -> call.certain && call.call.operation() instanceof Clear)
                .toList();
    }

    List<Finding> check() {
        if (buildElements()) {
            checkOrder();
            checkAdjacency();
            checkLost();
            calls.forEach(this::checkSkipped);
            calls.forEach(this::checkLength);
        }
        return findings;
    }

    /** Builds the elements. Returns whether each was polled at most once and never observed afterwards. */
    private boolean buildElements() {
        for (TimedCall call : calls) {
            if (call.call.operation() instanceof Offer) {
                Element before = null;
                for (long value : call.written()) {
                    before = new Element(value, call, before);
                    byValue.put(value, before);
                    elements.add(before);
                }
            }
        }
        for (TimedCall call : calls) {
            boolean head = isFromHead(call);
            for (long value : call.seen()) {
                Element element = byValue.get(value);
                if (element != null) {
                    seen(element, call, head);
                }
                head &= call.call.operation() instanceof Poll; // each element that a poll takes was the head
            }
        }
        elements.forEach(this::cleared);
        calls.stream().filter(this::mayRemove).forEach(this::markRemovable);
        for (Element element : elements) {
            element.earliestRemoval = element.poll != null
                    ? element.presentFrom
                    : element.removers.stream()
                            .mapToLong(remover -> Math.max(remover.earliest, element.presentFrom))
                            .min()
                            .orElse(Call.NEVER);
            if (element.goneBy < element.presentFrom) {
                report(Kind.STALE_READ, element + " was found after its poll or a clear: " + element.poll);
            }
        }
        return findings.isEmpty();
    }

    /** Whether the first element that a call returned was the head. */
    private static boolean isFromHead(TimedCall call) {
        return !(call.call.operation() instanceof Browse browse) || browse.after() == 0;
    }

    private void seen(Element element, TimedCall call, boolean head) {
        if (call.call.operation() instanceof Poll) {
            if (element.poll != null) {
                report(Kind.DOUBLED, element + " was polled by " + element.poll + " and by " + call);
            }
            element.poll = call;
            element.goneBy = Math.min(element.goneBy, call.latest);
        }
        if (head) {
            element.headBy = Math.min(element.headBy, call.latest);
            element.headFrom = Math.max(element.headFrom, call.earliest);
        }
        element.presentBy = Math.min(element.presentBy, call.latest);
        element.presentFrom = Math.max(element.presentFrom, call.earliest);
        for (TimedCall clear : clears) {
            if (element.offer.isBefore(clear) && clear.isBefore(call)) {
                report(Kind.STALE_READ, element + " was found by " + call + " after " + clear);
            }
        }
    }

    private void cleared(Element element) {
        element.clears = clears.stream().filter(element.offer::isBefore).toList();
        for (TimedCall clear : element.clears) {
            element.goneBy = Math.min(element.goneBy, clear.latest);
        }
    }

    /** Whether a call may have removed elements without reporting them. */
    private boolean mayRemove(TimedCall call) {
        Call.Operation operation = call.call.operation();
        if (operation instanceof Offer offer) {
            int count = offer.values().size();
            return queue.dropsOldest()
                    && count <= queue.capacity()
                    && !call.written().isEmpty()
                    && couldHold(call, queue.capacity() - count + 1, Call.NEVER);
        }
        return operation instanceof Clear || operation instanceof Poll && !call.certain;
    }

    /** The maximum number of elements that such a call removes. */
    private static long maxRemoved(TimedCall remover) {
        Call.Operation operation = remover.call.operation();
        if (operation instanceof Offer offer) {
            return offer.values().size();
        }
        return operation instanceof Poll poll ? poll.max() : Long.MAX_VALUE;
    }

    /**
     * Marks the elements that such a call may have removed. It cannot have removed any that was queued after an element
     * that was polled later.
     */
    private void markRemovable(TimedCall remover) {
        List<Element> left = elements.stream()
                .filter(e -> e.poll != null && remover.isBefore(e.poll))
                .sorted(Comparator.comparingLong(e -> e.offer.earliest))
                .toList();
        long firstIn = left.stream().mapToLong(e -> e.offer.latest).min().orElse(Call.NEVER);
        for (Element element : elements) {
            if (element.poll == null
                    && remover != element.offer
                    && remover.latest >= element.presentFrom
                    && firstIn >= element.offer.earliest
                    && !remover.isBefore(element.offer)
                    && left.stream()
                            .takeWhile(e -> e.offer.earliest <= element.offer.earliest)
                            .noneMatch(e -> e.isOfferedBefore(element))) {
                element.removers.add(remover);
            }
        }
    }

    /** Checks FIFO order. */
    private void checkOrder() {
        for (Element a : elements) {
            for (Element b : elements) {
                if (b.headBy < a.headFrom && a.isOfferedBefore(b)) {
                    report(Kind.OUT_OF_ORDER, a + " was offered before " + b + ", and came to the head after it");
                    return;
                }
            }
        }
    }

    /** Checks that elements that were offered together stay adjacent. */
    private void checkAdjacency() {
        for (TimedCall call : calls) {
            List<Long> taken = call.seen();
            for (int i = 1; i < taken.size(); i++) {
                Element a = byValue.get(taken.get(i - 1));
                Element b = byValue.get(taken.get(i));
                if (a != null
                        && b != null
                        && (a.next != null && a.next != b || b.previous != null && b.previous != a)) {
                    report(
                            Kind.OUT_OF_ORDER,
                            a + " and " + b + " were not adjacent, but were returned as adjacent by " + call);
                    return;
                }
                for (int k = 0; k < i && a != null && b != null; k++) {
                    Element c = byValue.get(taken.get(k));
                    if (c != null && (b.isOfferedBefore(c) || b.headBy < c.headFrom)) {
                        report(Kind.OUT_OF_ORDER, b + " is older than " + c + ", but was returned after it by " + call);
                        return;
                    }
                }
            }
        }
        for (Element a : elements) {
            Element b = a.next;
            if (b != null && a.headBy < b.headFrom) {
                for (Element c : elements) {
                    if (c != a && c != b && a.headBy < c.headFrom && c.headBy < b.headFrom) {
                        report(Kind.OUT_OF_ORDER, c + " came to the head between " + a + " and " + b);
                        return;
                    }
                }
            }
        }
    }

    /** Every element that disappeared unobserved must be attributable to a call that may have removed it. */
    private void checkLost() {
        Map<TimedCall, List<Missing>> taken = new HashMap<>();
        List<TimedCall> reads = calls.stream()
                .filter(call ->
                        isFromHead(call) && (reachedEnd(call) || !call.seen().isEmpty()))
                .sorted(Comparator.comparingLong(call -> call.latest))
                .toList();
        for (Element a : elements) {
            if (a.poll == null && a.offer.certain) {
                TimedCall by = reads.stream()
                        .filter(call -> provesGone(a, call))
                        .findFirst()
                        .orElse(null);
                if (by != null && !assign(new Missing(a, by), taken, new HashSet<>())) {
                    report(
                            Kind.LOST,
                            a + " was never polled, but was gone according to " + by
                                    + (a.removers.isEmpty()
                                            ? ""
                                            : "; polls with unknown outcomes cannot have taken it"));
                    return;
                }
            }
        }
    }

    /** Assigns a missing element to a call, reassigning other elements if necessary (Kuhn's matching algorithm). */
    private boolean assign(Missing missing, Map<TimedCall, List<Missing>> taken, Set<TimedCall> tried) {
        List<TimedCall> polls = missing.element.removers.stream()
                .filter(poll -> poll.earliest <= missing.by.latest)
                .toList();
        for (TimedCall poll : polls) {
            List<Missing> others = taken.computeIfAbsent(poll, p -> new ArrayList<>());
            if (others.size() < maxRemoved(poll)) {
                return others.add(missing);
            }
        }
        for (TimedCall poll : polls) {
            if (tried.add(poll)) {
                List<Missing> others = taken.getOrDefault(poll, List.of());
                for (int i = 0; i < others.size(); i++) {
                    if (assign(others.get(i), taken, tried)) {
                        others.set(i, missing);
                        return true;
                    }
                }
            }
        }
        return false;
    }

    /**
     * Whether a call shows that an element was gone: it found a younger element at the head, or exhausted the queue.
     */
    private boolean provesGone(Element a, TimedCall call) {
        return !call.seen().contains(a.value)
                && (reachedEnd(call) && a.offer.isBefore(call)
                        || call.seen().stream().map(byValue::get).anyMatch(b -> b != null && a.isOfferedBefore(b)));
    }

    /** A browse that resumes after an element must not skip that element's successors. */
    private void checkSkipped(TimedCall call) {
        Element from = call.call.operation() instanceof Browse browse ? byValue.get(browse.after()) : null;
        if (from == null || !call.certain) {
            return;
        }
        Element first = call.seen().isEmpty() ? null : byValue.get(call.seen().get(0));
        elements.stream()
                .filter(e ->
                        e != first && e.earliestRemoval > call.latest && e.offer.certain && from.isOfferedBefore(e))
                .filter(e -> first == null ? e.offer.isBefore(call) : e.isOfferedBefore(first))
                .forEach(e -> report(Kind.LOST, e + " was in the queue, but was skipped by " + call));
    }

    /** Whether a call reached the end of the queue. */
    private static boolean reachedEnd(TimedCall call) {
        Call.Operation operation = call.call.operation();
        return call.certain
                && (operation instanceof Peek && call.seen().isEmpty()
                        || operation instanceof Browse browse
                                && browse.after() == 0
                                && call.seen().size() < browse.max()
                        || operation instanceof Poll poll && call.seen().size() < poll.max());
    }

    // ---- length checks

    /** A call that implies a queue length needs an instant during the call at which that length was possible. */
    private void checkLength(TimedCall call) {
        Call.Operation operation = call.call.operation();
        if (!call.certain) {
            return;
        }
        if (call.call.outcome() instanceof Count count) {
            checkLength(call, count.count(), count.count(), Kind.WRONG_SIZE);
        } else if (operation instanceof Offer offer && call.call.outcome() instanceof Flag flag) {
            long fits = queue.capacity() - offer.values().size();
            if (queue.dropsOldest() && flag.done() != fits >= 0) {
                report(Kind.WRONG_SIZE, call + ": an offer must succeed exactly if it fits the capacity");
            } else if (!queue.dropsOldest()) {
                checkLength(call, flag.done() ? 0 : fits + 1, flag.done() ? fits : Call.NEVER, Kind.WRONG_SIZE);
            }
        } else if (operation instanceof Browse && reachedEnd(call)) {
            int count = call.seen().size();
            checkLength(call, count, count, count == 0 ? Kind.WRONGLY_EMPTY : Kind.WRONG_SIZE);
        } else if (reachedEnd(call)) {
            checkLength(call, 0, 0, Kind.WRONGLY_EMPTY); // not counting the elements that it took
        }
    }

    private void checkLength(TimedCall call, long min, long max, Kind kind) {
        boolean tooMany = min > queue.capacity() && call.call.operation() instanceof Call.ReadOperation;
        if (tooMany || !couldHold(call, min, max)) {
            report(kind, call + ": the queue never held " + min + " to " + max + " other elements during the call");
        }
    }

    /** Whether the queue's length can have been within a range when a call took effect. */
    private boolean couldHold(TimedCall call, long min, long max) {
        if (min <= 0 && max >= elements.size()) {
            return true;
        }
        List<Interval> certain = new ArrayList<>();
        List<Interval> possible = new ArrayList<>();
        for (Element element : elements) { // plain loops: this was half of a run's time
            add(certain, element.certainInterval(call));
            add(possible, element.possibleInterval(call));
        }
        LongPredicate isPossible = instant -> instant >= call.earliest
                && instant <= call.latest
                && count(certain, instant) <= max
                && count(possible, instant) >= min;
        if (isPossible.test(call.earliest)) {
            return true;
        }
        for (Element element : elements) { // the instants at which the lower bound drops or the upper bound rises
            if (isPossible.test(element.earliestRemoval) || isPossible.test(element.offer.earliest)) {
                return true;
            }
        }
        return false;
    }

    private static void add(List<Interval> intervals, @Nullable Interval interval) {
        if (interval != null) {
            intervals.add(interval);
        }
    }

    private static long count(List<Interval> intervals, long instant) {
        long count = 0;
        for (Interval interval : intervals) {
            if (interval.after < instant && instant < interval.before) {
                count++;
            }
        }
        return count;
    }

    private void report(Kind kind, String text) {
        findings.add(new Finding(kind, queue.name(), text));
    }

    /**
     * An element that disappeared unobserved.
     *
     * @param by the call that shows that it was gone
     */
    private record Missing(Element element, TimedCall by) {}

    /** An open interval during which an element was in the queue. */
    private record Interval(long after, long before) {}

    private static final class Element {
        final long value;
        final TimedCall offer;
        final @Nullable Element previous; // within the same offer

        @Nullable
        Element next;

        @Nullable
        TimedCall poll;

        final List<TimedCall> removers = new ArrayList<>(); // calls that may have removed it unobserved
        List<TimedCall> clears = List.of(); // clears that follow its offer
        long headBy = Call.NEVER; // it was the head at some instant no later than this
        long headFrom = Long.MIN_VALUE; // and at some instant no earlier than this
        long presentBy = Call.NEVER; // it was in the queue at some instant no later than this
        long presentFrom; // and at some instant no earlier than this
        long earliestRemoval = Long.MIN_VALUE; // it was not removed before this
        long goneBy = Call.NEVER; // it was removed no later than this

        Element(long value, TimedCall offer, @Nullable Element previous) {
            this.value = value;
            this.offer = offer;
            this.previous = previous;
            this.presentFrom = offer.earliest;
            if (previous != null) {
                previous.next = this;
            }
        }

        boolean isOfferedBefore(Element other) {
            if (offer != other.offer) {
                return offer.certain && offer.isBefore(other.offer);
            }
            for (Element e = next; e != null; e = e.next) {
                if (e == other) {
                    return true;
                }
            }
            return false;
        }

        /**
         * The interval in which this element certainly counts towards the length seen by a call, or null if there is
         * none.
         */
        @Nullable
        Interval certainInterval(TimedCall call) {
            if (!offer.certain || offer == call || earliestRemoval <= call.earliest) {
                return null;
            }
            boolean before = offer.isBefore(call) || isNeighbourIn(call);
            return new Interval(before ? Long.MIN_VALUE : Math.min(offer.latest, presentBy), earliestRemoval);
        }

        private boolean isNeighbourIn(TimedCall call) {
            return (previous != null || next != null)
                    && offer.written().stream().anyMatch(call.seen()::contains);
        }

        /** The interval in which this element may count towards the length seen by a call, or null if there is none. */
        @Nullable
        Interval possibleInterval(TimedCall call) {
            if (goneBy < call.earliest
                    || offer.earliest > call.latest
                    || offer == call
                    || call.isBefore(offer)
                    || poll != null && poll != call && poll.isBefore(call)) {
                return null;
            }
            for (TimedCall clear : clears) {
                if (clear.isBefore(call)) {
                    return null;
                }
            }
            return new Interval(offer.earliest - 1, goneBy == Call.NEVER ? goneBy : goneBy + 1);
        }

        @Override
        public String toString() {
            return value + " (" + offer + ")";
        }
    }
}
