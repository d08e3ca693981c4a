package io.ngrid.api.consumer;

import java.time.Duration;
import java.util.random.RandomGenerator;

/** Retry delays of a consumer. */
final class RetryDelays {
    /** The maximum redelivery delay after a listener failure. */
    static final long MAX_NACK_MILLIS = 300_000;

    private static final long INITIAL_NACK_MILLIS = 1_000;
    private static final long INITIAL_CALL_MILLIS = 100;
    private static final long MAX_CALL_MILLIS = 5_000;
    private static final long MAX_CONFLICT_MILLIS = 200;
    private static final double JITTER = 0.2;

    private RetryDelays() {}

    /**
     * The redelivery delay after a failed attempt: exponential, with jitter so that elements that failed together do
     * not return together.
     */
    static Duration afterAttempt(int attempt, RandomGenerator random) {
        long millis = exponential(INITIAL_NACK_MILLIS, attempt, MAX_NACK_MILLIS);
        return Duration.ofMillis((long) (millis * (1 - JITTER + 2 * JITTER * random.nextDouble())));
    }

    /**
     * The redelivery delay after an atomic operation lost a race or hit a full queue. It is short, because the element
     * is not at fault.
     */
    static Duration afterConflict(RandomGenerator random) {
        return Duration.ofMillis(random.nextLong(MAX_CONFLICT_MILLIS));
    }

    /** The backoff after the given number of consecutive failed cluster calls. */
    static long millisAfterFailedCalls(int failures) {
        return exponential(INITIAL_CALL_MILLIS, failures, MAX_CALL_MILLIS);
    }

    private static long exponential(long initial, int attempt, long max) {
        int doublings = Math.min(Math.max(0, attempt - 1), 20);
        return Math.min(max, initial << doublings);
    }
}
