package io.ngrid.api;

import java.time.Duration;

/**
 * How a listener gets its elements. On a queue with {@code order = strict} it gets one at a time, regardless of {@code concurrency} and
 * {@code prefetch}.
 *
 * @param concurrency how many elements it works on at once, 1 to {@value #MAX_CONCURRENCY}; each has a thread
 * @param prefetch how many elements wait here beside those, 0 to {@value #MAX_PREFETCH}. They spare fast listeners the way to the
 *     cluster; but nobody else gets them meanwhile, even if he is idle
 * @param lease how long the work of a dead process waits, from {@link #MIN_LEASE} to {@link Delivery#MAX_LEASE}. While this process
 *     lives, leases are made longer in time
 * @param handlingMax the maximum time for one element, at least {@code lease}. After that the listener is interrupted and the attempt has
 *     failed: the element is given back when the listener returns or the lease ends
 * @since 1.1
 */
public record ConsumerSettings(int concurrency, int prefetch, Duration lease, Duration handlingMax) {
    /** The greatest {@code concurrency}. */
    public static final int MAX_CONCURRENCY = 1_000;

    /** The greatest {@code prefetch}. */
    public static final int MAX_PREFETCH = 10_000;

    /**
     * The maximum number of hung threads that a consumer replaces. With more, it is {@linkplain QueueConsumer#isSuspended suspended}.
     * With the default {@code max.deliveries}, a single element that hangs in every attempt becomes a dead letter before that.
     *
     * @since 1.2
     */
    public static final int MAX_HUNG_THREADS = DeliverySettings.DEFAULT_MAX_DELIVERIES;

    /** The shortest {@code lease}: below, one pause of the JVM would cost it. */
    public static final Duration MIN_LEASE = Duration.ofSeconds(1);

    /** The longest {@code handlingMax}. */
    public static final Duration LONGEST_HANDLING_MAX = Duration.ofDays(365);

    /** One element at a time, none that waits, 30 seconds of lease, and an hour for each. */
    public static final ConsumerSettings DEFAULT =
            new ConsumerSettings(1, 0, Duration.ofSeconds(30), Duration.ofHours(1));

    /**
     * Checks the settings.
     *
     * @throws ConfigurationException if a value is not allowed
     */
    public ConsumerSettings {
        check(
                "concurrency",
                concurrency,
                concurrency >= 1 && concurrency <= MAX_CONCURRENCY,
                "1 to " + MAX_CONCURRENCY);
        check("prefetch", prefetch, prefetch >= 0 && prefetch <= MAX_PREFETCH, "0 to " + MAX_PREFETCH);
        check("lease", lease, isWithin(lease, MIN_LEASE, Delivery.MAX_LEASE), "1s to 1h");
        check(
                "handling.max",
                handlingMax,
                isWithin(handlingMax, lease, LONGEST_HANDLING_MAX),
                "at least the lease (" + lease.toMillis() + "ms), at most 365d");
    }

    private static boolean isWithin(Duration value, Duration min, Duration max) {
        return value.compareTo(min) >= 0 && value.compareTo(max) <= 0;
    }

    private static void check(String key, Object value, boolean allowed, String what) {
        if (!allowed) {
            throw new ConfigurationException(key + " = " + value + " is not allowed; allowed: " + what);
        }
    }

    /**
     * The same settings with another number of elements worked on at once.
     *
     * @param value the number
     * @return the settings
     */
    public ConsumerSettings withConcurrency(int value) {
        return new ConsumerSettings(value, prefetch, lease, handlingMax);
    }

    /**
     * The same settings with another number of elements that wait here.
     *
     * @param value the number
     * @return the settings
     */
    public ConsumerSettings withPrefetch(int value) {
        return new ConsumerSettings(concurrency, value, lease, handlingMax);
    }

    /**
     * The same settings with another lease.
     *
     * @param value the lease
     * @return the settings
     */
    public ConsumerSettings withLease(Duration value) {
        return new ConsumerSettings(concurrency, prefetch, value, handlingMax);
    }

    /**
     * The same settings with another time after which a listener counts as hung.
     *
     * @param value the time
     * @return the settings
     */
    public ConsumerSettings withHandlingMax(Duration value) {
        return new ConsumerSettings(concurrency, prefetch, lease, value);
    }
}
