package io.ngrid.storage;

import java.time.Duration;

/**
 * Settings of an {@link NQueue}.
 *
 * @param durability when changes become durable
 * @param interval maximum delay between a change and its fsync; used only with {@link Durability#INTERVAL}
 * @param segmentBytes size of a segment file; a segment is deleted once all its elements are consumed
 * @param cacheBytes size of each of the two in-memory caches, one for the head and one for the tail of the queue
 * @param maxElements maximum number of queued elements, or {@link #UNBOUNDED}
 * @param maxBytes maximum total size of the queued elements, or {@link #UNBOUNDED}
 * @param whenFull how appends behave when the queue is full
 */
public record NQueueOptions(
        Durability durability,
        Duration interval,
        long segmentBytes,
        long cacheBytes,
        long maxElements,
        long maxBytes,
        WhenFull whenFull) {
    /** Disables a capacity limit. */
    public static final long UNBOUNDED = Long.MAX_VALUE;

    /** Determines when a change becomes durable. */
    public enum Durability {
        /** Changes are durable when the call returns. Concurrent calls share an fsync. */
        FSYNC,
        /**
         * Changes are durable at most one interval after the call returns, or after {@link NQueue#sync}. Until then
         * they may exist only in process memory, so a killed process can lose as much as a power failure.
         */
        INTERVAL,
        /**
         * Changes are durable when the operating system writes them back, or after {@link NQueue#sync}. A killed
         * process loses nothing.
         */
        OS
    }

    /** Determines how an append behaves when the queue is full. */
    public enum WhenFull {
        /** Block until space is available. */
        BLOCK,
        /** Throw {@link QueueFullException}; {@link NQueue#offer} returns an empty result instead. */
        REJECT,
        /** Drop the oldest elements until the new ones fit. */
        DROP_OLDEST
    }

    /**
     * Validates the settings.
     *
     * @throws IllegalArgumentException if the interval, a size or a limit is not positive
     */
    public NQueueOptions {
        if (interval.isNegative() || interval.isZero()) {
            throw new IllegalArgumentException("interval must be positive: " + interval);
        }
        requirePositive("segmentBytes", segmentBytes);
        requirePositive("cacheBytes", cacheBytes);
        requirePositive("maxElements", maxElements);
        requirePositive("maxBytes", maxBytes);
    }

    private static void requirePositive(String name, long value) {
        if (value < 1) {
            throw new IllegalArgumentException(name + " must be positive: " + value);
        }
    }

    /**
     * Returns the defaults: an unbounded queue with 16 MiB segments, 4 MiB caches and {@link Durability#FSYNC}. The
     * interval is 100 ms.
     *
     * @return the default settings
     */
    public static NQueueOptions defaults() {
        return new NQueueOptions(
                Durability.FSYNC, Duration.ofMillis(100), 16L << 20, 4L << 20, UNBOUNDED, UNBOUNDED, WhenFull.BLOCK);
    }

    /**
     * Returns a copy with the given durability.
     *
     * @param newDurability when changes become durable
     */
    public NQueueOptions with(Durability newDurability) {
        return new NQueueOptions(newDurability, interval, segmentBytes, cacheBytes, maxElements, maxBytes, whenFull);
    }

    /**
     * Returns a copy that uses {@link Durability#INTERVAL}.
     *
     * @param newInterval maximum delay between a change and its fsync
     */
    public NQueueOptions withInterval(Duration newInterval) {
        return new NQueueOptions(
                Durability.INTERVAL, newInterval, segmentBytes, cacheBytes, maxElements, maxBytes, whenFull);
    }

    /**
     * Returns a copy with the given segment and cache sizes.
     *
     * @param newSegmentBytes size of a segment file
     * @param newCacheBytes size of each of the head and tail caches
     */
    public NQueueOptions withSizes(long newSegmentBytes, long newCacheBytes) {
        return new NQueueOptions(durability, interval, newSegmentBytes, newCacheBytes, maxElements, maxBytes, whenFull);
    }

    /**
     * Returns a copy with the given capacity limits.
     *
     * @param newMaxElements maximum number of queued elements
     * @param newMaxBytes maximum total size of the queued elements
     * @param newWhenFull how appends behave when the queue is full
     */
    public NQueueOptions withBounds(long newMaxElements, long newMaxBytes, WhenFull newWhenFull) {
        return new NQueueOptions(
                durability, interval, segmentBytes, cacheBytes, newMaxElements, newMaxBytes, newWhenFull);
    }
}
