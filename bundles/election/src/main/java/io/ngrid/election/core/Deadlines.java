package io.ngrid.election.core;

/** Compares monotonic times, which may wrap around. */
final class Deadlines {
    private Deadlines() {}

    static long earlier(long a, long b) {
        return a - b < 0 ? a : b;
    }

    static boolean isReached(long deadlineNanos, long nowNanos) {
        return nowNanos - deadlineNanos >= 0;
    }
}
