package io.ngrid.spi.storage;

import io.ngrid.api.NodeId;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.StorageId;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the owner of a data directory.
 *
 * @param node the node
 * @param storage its storage ID
 * @param cluster its cluster, or null before it has one
 * @param start the number of times that the directory has been opened, including this one; incremented durably before
 *     the node does anything else
 * @param level the highest {@link FeatureLevel} that the directory may contain; a version that does not support it must
 *     not open the directory [U1]
 * @param restore the mark of a restore that has served no call, or null
 */
public record Identity(
        NodeId node,
        StorageId storage,
        @Nullable ClusterId cluster,
        long start,
        int level,
        @Nullable Restore restore) {
    /**
     * An identity without the mark of a restore.
     *
     * @param node the node
     * @param storage its storage ID
     * @param cluster its cluster, or null
     * @param start the number of times that the directory has been opened
     * @param level the highest feature level that the directory may contain
     */
    public Identity(NodeId node, StorageId storage, @Nullable ClusterId cluster, long start, int level) {
        this(node, storage, cluster, start, level, null);
    }

    /**
     * An identity at the first feature level.
     *
     * @param node the node
     * @param storage its storage ID
     * @param cluster its cluster, or null
     * @param start the number of times that the directory has been opened
     */
    public Identity(NodeId node, StorageId storage, @Nullable ClusterId cluster, long start) {
        this(node, storage, cluster, start, ReplayLevels.FIRST);
    }
}
