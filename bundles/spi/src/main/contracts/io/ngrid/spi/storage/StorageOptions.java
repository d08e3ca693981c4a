package io.ngrid.spi.storage;

import io.ngrid.api.Durability;
import io.ngrid.api.NodeId;
import io.ngrid.spi.FeatureLevel;

/**
 * Settings of a node's storage.
 *
 * @param node the node that owns the directory
 * @param durability whether a flush calls fsync or only writes to the operating system
 * @param logSegmentBytes size of a log segment
 * @param queueSegmentBytes size of a queue segment
 * @param tailCacheBytes how much of the log's tail is kept in memory for readers
 * @param knownLevel the highest {@link FeatureLevel} that this node supports; a directory with a higher level is left
 *     untouched [U1]
 * @param largeBodyBytes element bodies of at least this size may be written only once, to the log; {@link #NEVER}
 *     disables that
 */
public record StorageOptions(
        NodeId node,
        Durability durability,
        long logSegmentBytes,
        long queueSegmentBytes,
        long tailCacheBytes,
        int knownLevel,
        int largeBodyBytes) {
    /** No element body counts as large. */
    public static final int NEVER = Integer.MAX_VALUE;

    private static final int LARGE_BODY_BYTES = 256;

    /**
     * Settings of a node that supports all levels of this version, and copies all element bodies to queue segments.
     *
     * @param node the node
     * @param durability the durability
     * @param logSegmentBytes size of a log segment
     * @param queueSegmentBytes size of a queue segment
     * @param tailCacheBytes how much of the log's tail is kept in memory
     */
    public StorageOptions(
            NodeId node, Durability durability, long logSegmentBytes, long queueSegmentBytes, long tailCacheBytes) {
        this(node, durability, logSegmentBytes, queueSegmentBytes, tailCacheBytes, FeatureLevel.LATEST, NEVER);
    }

    /**
     * The defaults: log segments of 64 MiB, queue segments of 16 MiB, a tail cache of 16 MiB, large bodies
     * from 256 bytes.
     *
     * @param node the node
     * @param durability the durability
     * @return the settings
     */
    public static StorageOptions of(NodeId node, Durability durability) {
        return new StorageOptions(node, durability, 64L << 20, 16L << 20, 16L << 20)
                .withLargeBodyBytes(LARGE_BODY_BYTES);
    }

    /**
     * Returns a copy with another maximum feature level.
     *
     * @param highest the highest supported level
     * @return the settings
     */
    public StorageOptions withKnownLevel(int highest) {
        return new StorageOptions(
                node, durability, logSegmentBytes, queueSegmentBytes, tailCacheBytes, highest, largeBodyBytes);
    }

    /**
     * Returns a copy with another size from which element bodies count as large.
     *
     * @param bytes the size, or {@link #NEVER}
     * @return the settings
     */
    public StorageOptions withLargeBodyBytes(int bytes) {
        return new StorageOptions(
                node, durability, logSegmentBytes, queueSegmentBytes, tailCacheBytes, knownLevel, bytes);
    }
}
