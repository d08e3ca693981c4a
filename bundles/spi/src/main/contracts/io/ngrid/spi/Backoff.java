package io.ngrid.spi;

import java.time.Duration;

/**
 * Exponential backoff: each delay is twice the previous one, up to a maximum. Uses no clock and no randomness, so
 * callers add jitter if they need it. Not thread-safe.
 */
public final class Backoff {
    private final long initialNanos;
    private final long maxNanos;
    private long nextNanos;

    /**
     * Creates a backoff that starts at the initial delay.
     *
     * @throws IllegalArgumentException unless {@code 0 < initialNanos <= maxNanos}
     */
    public Backoff(long initialNanos, long maxNanos) {
        if (initialNanos <= 0 || maxNanos < initialNanos) {
            throw new IllegalArgumentException(
                    "invalid backoff: initial delay " + initialNanos + " ns, maximum " + maxNanos + " ns");
        }
        this.initialNanos = initialNanos;
        this.maxNanos = maxNanos;
        this.nextNanos = initialNanos;
    }

    /** Same as {@link #Backoff(long, long)}, with durations. */
    public Backoff(Duration initial, Duration max) {
        this(initial.toNanos(), max.toNanos());
    }

    /** Returns a delay after it has been doubled a number of times, for callers that count their attempts elsewhere. */
    public static Duration doubled(Duration initial, int times, Duration max) {
        Duration delay = initial;
        for (int i = 0; i < times && !delay.isZero() && delay.compareTo(max) < 0; i++) {
            delay = delay.multipliedBy(2);
        }
        return delay.compareTo(max) < 0 ? delay : max;
    }

    /** Returns the delay before the next attempt, and doubles the delay for the attempt after that. */
    public long nextNanos() {
        long delayNanos = nextNanos;
        nextNanos = delayNanos > maxNanos / 2 ? maxNanos : 2 * delayNanos;
        return delayNanos;
    }

    /** Returns to the initial delay, typically after a success. */
    public void reset() {
        nextNanos = initialNanos;
    }
}
