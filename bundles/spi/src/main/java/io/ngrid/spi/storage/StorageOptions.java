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
 */
public record StorageOptions(
        NodeId node,
        Durability durability,
        long logSegmentBytes,
        long queueSegmentBytes,
        long tailCacheBytes,
        int knownLevel) {
    /**
     * Settings of a node that supports all levels of this version.
     *
     * @param node the node
     * @param durability the durability
     * @param logSegmentBytes size of a log segment
     * @param queueSegmentBytes size of a queue segment
     * @param tailCacheBytes how much of the log's tail is kept in memory
     */
    public StorageOptions(
            NodeId node, Durability durability, long logSegmentBytes, long queueSegmentBytes, long tailCacheBytes) {
        this(node, durability, logSegmentBytes, queueSegmentBytes, tailCacheBytes, FeatureLevel.LATEST);
    }

    /**
     * The defaults: log segments of 64 MiB, queue segments of 16 MiB, a tail cache of 16 MiB.
     *
     * @param node the node
     * @param durability the durability
     * @return the settings
     */
    public static StorageOptions of(NodeId node, Durability durability) {
        return new StorageOptions(node, durability, 64L << 20, 16L << 20, 16L << 20);
    }

    /**
     * Returns a copy with another maximum feature level.
     *
     * @param highest the highest supported level
     * @return the settings
     */
    public StorageOptions withKnownLevel(int highest) {
        return new StorageOptions(node, durability, logSegmentBytes, queueSegmentBytes, tailCacheBytes, highest);
    }
}
