package io.ngrid.api;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Controls how a {@link QueueConsumer} delivers elements to its listener. On a queue with {@code order = strict}, the
 * listener receives one element at a time regardless of {@code concurrency} and {@code prefetch}.
 *
 * @param concurrency the number of elements or batches processed concurrently, each on a separate thread; 1 to
 *     {@value #MAX_CONCURRENCY}
 * @param prefetch the number of additional elements buffered locally; 0 to {@value #MAX_PREFETCH}. Prefetching saves a
 *     fast listener the round trip to the cluster, but buffered elements are unavailable to other consumers, even idle
 *     ones. As many acknowledgements may be in flight while the listener continues; a crash repeats their work
 * @param lease the time after which the elements of a crashed process are redelivered; {@link #MIN_LEASE} to
 *     {@link Delivery#MAX_LEASE}. A running consumer extends its leases automatically
 * @param handlingMax the maximum processing time for one element; at least {@code lease}. When it is exceeded, the
 *     listener is interrupted and the attempt fails. The element returns to the queue when the listener returns or the
 *     lease expires
 * @param retryDelay the delay after the first failed attempt; {@link #MIN_RETRY_DELAY} to {@link #LONGEST_RETRY_DELAY}.
 *     It doubles with each further attempt, and each delay varies randomly by up to 20 percent
 * @param retryDelayMax the limit up to which the delay doubles; {@code retryDelay} to {@link #LONGEST_RETRY_DELAY}
 * @param shutdownGrace the time that running listeners have to finish when the consumer, its bundle or its node stops;
 *     zero to {@link #MAX_SHUTDOWN_GRACE}
 * @param autoPrefetch whether the consumer {@linkplain #withAutoPrefetch sizes its buffer itself}, with
 *     {@code prefetch} as the upper limit
 * @param batchMax the maximum number of elements in a call of a {@link BatchListener}; 1 to {@value DistributedQueue#MAX_RECEIVE}, or null
 *     for {@value #DEFAULT_BATCH_MAX}. Such a consumer rounds {@code prefetch} up to whole batches, and applies {@code handlingMax} to each call
 * @param batchWait how long the first element of a batch waits for further ones; zero to {@link #MAX_BATCH_WAIT}, or null for zero
 * @since 1.1
 */
public record ConsumerSettings(
        int concurrency,
        int prefetch,
        Duration lease,
        Duration handlingMax,
        Duration retryDelay,
        Duration retryDelayMax,
        Duration shutdownGrace,
        boolean autoPrefetch,
        @Nullable Integer batchMax,
        @Nullable Duration batchWait) {
    /** The maximum {@code concurrency}. */
    public static final int MAX_CONCURRENCY = 1_000;

    /** The maximum {@code prefetch}. */
    public static final int MAX_PREFETCH = 10_000;

    /**
     * The maximum number of hung threads that a consumer replaces. If more threads hang, the consumer is
     * {@linkplain QueueConsumer#isSuspended suspended}. With the default {@code max.deliveries}, a single element that
     * hangs on every attempt becomes a dead letter before this limit is exceeded.
     *
     * @since 1.2
     */
    public static final int MAX_HUNG_THREADS = DeliverySettings.DEFAULT_MAX_DELIVERIES;

    /** The minimum {@code lease}. A shorter lease could expire during a single JVM pause. */
    public static final Duration MIN_LEASE = Duration.ofSeconds(1);

    /** The maximum {@code handlingMax}. */
    public static final Duration LONGEST_HANDLING_MAX = Duration.ofDays(365);

    /**
     * The minimum {@code retryDelay}.
     *
     * @since 1.4
     */
    public static final Duration MIN_RETRY_DELAY = Duration.ofMillis(1);

    /**
     * The maximum {@code retryDelay} and {@code retryDelayMax}.
     *
     * @since 1.4
     */
    public static final Duration LONGEST_RETRY_DELAY = Duration.ofDays(30);

    /**
     * The maximum {@code shutdownGrace}.
     *
     * @since 1.4
     */
    public static final Duration MAX_SHUTDOWN_GRACE = Duration.ofHours(1);

    /**
     * The size of a batch if {@code batchMax} is null.
     *
     * @since 1.12
     */
    public static final int DEFAULT_BATCH_MAX = 100;

    /**
     * The maximum {@code batchWait}.
     *
     * @since 1.12
     */
    public static final Duration MAX_BATCH_WAIT = Duration.ofMinutes(5);

    /**
     * The defaults: concurrency 1, no prefetch, a 30-second lease, at most one hour per element, retry delays from one
     * second to five minutes, and a grace period of ten seconds.
     */
    public static final ConsumerSettings DEFAULT = new ConsumerSettings(
            1,
            0,
            Duration.ofSeconds(30),
            Duration.ofHours(1),
            Duration.ofSeconds(1),
            Duration.ofMinutes(5),
            Duration.ofSeconds(10),
            false,
            null,
            null);

    /**
     * Creates and validates the settings.
     *
     * @throws ConfigurationException if a value is out of range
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
        check("retry.delay", retryDelay, isWithin(retryDelay, MIN_RETRY_DELAY, LONGEST_RETRY_DELAY), "1ms to 30d");
        check(
                "retry.delay.max",
                retryDelayMax,
                isWithin(retryDelayMax, retryDelay, LONGEST_RETRY_DELAY),
                "at least retry.delay (" + retryDelay.toMillis() + "ms), at most 30d");
        check("shutdown.grace", shutdownGrace, isWithin(shutdownGrace, Duration.ZERO, MAX_SHUTDOWN_GRACE), "0s to 1h");
        if (batchMax != null) {
            int max = DistributedQueue.MAX_RECEIVE;
            check("batch.max", batchMax, batchMax >= 1 && batchMax <= max, "1 to " + max);
        }
        if (batchWait != null) {
            check("batch.wait", batchWait, isWithin(batchWait, Duration.ZERO, MAX_BATCH_WAIT), "0s to 5m");
        }
    }

    private static boolean isWithin(Duration value, Duration min, Duration max) {
        return value.compareTo(min) >= 0 && value.compareTo(max) <= 0;
    }

    private static void check(String key, Object value, boolean valid, String allowedValues) {
        if (!valid) {
            throw new ConfigurationException(key + " = " + value + " is not allowed; allowed: " + allowedValues);
        }
    }

    /**
     * Returns a copy of these settings with the given concurrency.
     *
     * @param value the number of elements to process concurrently
     */
    public ConsumerSettings withConcurrency(int value) {
        return new ConsumerSettings(
                value,
                prefetch,
                lease,
                handlingMax,
                retryDelay,
                retryDelayMax,
                shutdownGrace,
                autoPrefetch,
                batchMax,
                batchWait);
    }

    /**
     * Returns a copy of these settings with a fixed prefetch, which replaces an automatic one.
     *
     * @param value the number of additional elements to buffer locally
     */
    public ConsumerSettings withPrefetch(int value) {
        return new ConsumerSettings(
                concurrency,
                value,
                lease,
                handlingMax,
                retryDelay,
                retryDelayMax,
                shutdownGrace,
                false,
                batchMax,
                batchWait);
    }

    /**
     * Returns a copy of these settings with automatic prefetch. The consumer times its listener and buffers only the
     * elements that it will start within about 100 ms, at most {@value DistributedQueue#MAX_RECEIVE}. If the listener
     * slows down or hangs, the consumer releases them without counting an attempt.
     *
     * @since 1.5
     */
    public ConsumerSettings withAutoPrefetch() {
        return new ConsumerSettings(
                concurrency,
                DistributedQueue.MAX_RECEIVE,
                lease,
                handlingMax,
                retryDelay,
                retryDelayMax,
                shutdownGrace,
                true,
                batchMax,
                batchWait);
    }

    /**
     * Returns a copy of these settings with the given lease.
     *
     * @param value the lease duration
     */
    public ConsumerSettings withLease(Duration value) {
        return new ConsumerSettings(
                concurrency,
                prefetch,
                value,
                handlingMax,
                retryDelay,
                retryDelayMax,
                shutdownGrace,
                autoPrefetch,
                batchMax,
                batchWait);
    }

    /**
     * Returns a copy of these settings with the given maximum processing time.
     *
     * @param value the time after which the listener is interrupted
     */
    public ConsumerSettings withHandlingMax(Duration value) {
        return new ConsumerSettings(
                concurrency,
                prefetch,
                lease,
                value,
                retryDelay,
                retryDelayMax,
                shutdownGrace,
                autoPrefetch,
                batchMax,
                batchWait);
    }

    /**
     * Returns a copy of these settings with the given delays between attempts.
     *
     * @param initial the delay after the first failed attempt
     * @param max the limit up to which the delay doubles; equal to {@code initial} for a constant delay
     * @throws ConfigurationException if a value is out of range
     * @since 1.4
     */
    public ConsumerSettings withRetryDelay(Duration initial, Duration max) {
        return new ConsumerSettings(
                concurrency,
                prefetch,
                lease,
                handlingMax,
                initial,
                max,
                shutdownGrace,
                autoPrefetch,
                batchMax,
                batchWait);
    }

    /**
     * Returns a copy of these settings with the given grace period.
     *
     * @param value the time that running listeners have to finish when the consumer stops
     * @throws ConfigurationException if the value is out of range
     * @since 1.4
     */
    public ConsumerSettings withShutdownGrace(Duration value) {
        return new ConsumerSettings(
                concurrency,
                prefetch,
                lease,
                handlingMax,
                retryDelay,
                retryDelayMax,
                value,
                autoPrefetch,
                batchMax,
                batchWait);
    }

    /**
     * Returns a copy of these settings with the given limits for a {@link BatchListener}. Other listeners refuse them.
     *
     * @param max the maximum number of elements in a batch
     * @param wait how long the first element of a batch waits for further ones; with zero, a batch has the elements that are ready
     * @throws ConfigurationException if a value is out of range
     * @since 1.12
     */
    public ConsumerSettings withBatch(int max, Duration wait) {
        return new ConsumerSettings(
                concurrency,
                prefetch,
                lease,
                handlingMax,
                retryDelay,
                retryDelayMax,
                shutdownGrace,
                autoPrefetch,
                max,
                wait);
    }
}
