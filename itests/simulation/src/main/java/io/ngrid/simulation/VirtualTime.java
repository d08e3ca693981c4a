package io.ngrid.simulation;

import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/**
 * A discrete-event scheduler with a single event queue and a single random source. The same seed gives the same run.
 */
final class VirtualTime {
    private record Event(long at, long order, Runnable action) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            return at != other.at ? Long.compare(at, other.at) : Long.compare(order, other.order);
        }
    }

    private final PriorityQueue<Event> queue = new PriorityQueue<>();
    private final SplittableRandom random;
    private Runnable afterEach = () -> {};
    private long now = 1_000_000_000L;
    private long order;
    private long events;

    VirtualTime(long seed) {
        this.random = new SplittableRandom(seed);
    }

    long now() {
        return now;
    }

    long events() {
        return events;
    }

    SplittableRandom random() {
        return random;
    }

    /** Sets a check that runs after each event. An exception from it ends the run. */
    void afterEach(Runnable check) {
        afterEach = check;
    }

    void at(long time, Runnable action) {
        queue.add(new Event(Math.max(time, now), order++, action));
    }

    /** Schedules an action after a random delay within a range. */
    void after(long minNanos, long maxNanos, Runnable action) {
        at(now + random.nextLong(minNanos, maxNanos + 1), action);
    }

    /** Runs events until a condition holds. Returns false on timeout. */
    boolean tryRunUntil(BooleanSupplier condition, long limitNanos) {
        long end = now + limitNanos;
        while (!condition.getAsBoolean()) {
            Event next = queue.peek();
            if (next == null || next.at > end) {
                now = end;
                return false;
            }
            queue.remove();
            now = next.at;
            events++;
            next.action.run();
            afterEach.run();
        }
        return true;
    }

    /** Runs events until a condition holds, and fails on timeout. */
    void runUntil(BooleanSupplier condition, long limitNanos) {
        if (!tryRunUntil(condition, limitNanos)) {
            throw new AssertionError("not reached within " + limitNanos / 1_000_000 + " ms of virtual time, at "
                    + now / 1_000_000 + " ms after " + events + " events");
        }
    }

    void runFor(long nanos) {
        tryRunUntil(() -> false, nanos);
    }
}
