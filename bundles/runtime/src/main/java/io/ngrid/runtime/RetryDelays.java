package io.ngrid.runtime;

import io.ngrid.api.ConsumerSettings;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** Retry delays of a consumer. */
public final class RetryDelays {
    /** Enough to get from the shortest delay to the longest. */
    private static final int MAX_DOUBLINGS = 32;

    private static final long INITIAL_CALL_MILLIS = 100;
    private static final long MAX_CALL_MILLIS = 5_000;
    private static final double JITTER = 0.2;

    private RetryDelays() {}

    /**
     * The redelivery delay after a failed attempt: exponential, with jitter so that elements that failed together do
     * not return together.
     */
    public static Duration afterAttempt(ConsumerSettings settings, int attempt, RandomGenerator random) {
        long millis = exponential(
                settings.retryDelay().toMillis(),
                attempt,
                settings.retryDelayMax().toMillis());
        return withJitter(millis, random);
    }

    /**
     * The redelivery delay of an element that no limit on attempts will stop, such as one whose atomic step found a
     * full queue. It starts short, because the element is not at fault.
     *
     * @param returns how often the element has been returned, including this time
     * @param random the source of the jitter
     * @return the delay
     */
    public static Duration afterReturn(int returns, RandomGenerator random) {
        return withJitter(millisAfterFailedCalls(returns), random);
    }

    private static Duration withJitter(long millis, RandomGenerator random) {
        return Duration.ofMillis(Math.max(1, (long) (millis * (1 - JITTER + 2 * JITTER * random.nextDouble()))));
    }

    /** The backoff after the given number of consecutive failed cluster calls. */
    public static long millisAfterFailedCalls(int failures) {
        return exponential(INITIAL_CALL_MILLIS, failures, MAX_CALL_MILLIS);
    }

    private static long exponential(long initial, int attempt, long max) {
        int doublings = Math.clamp(attempt - 1, 0, MAX_DOUBLINGS);
        return initial > max >> doublings ? max : initial << doublings;
    }
}
