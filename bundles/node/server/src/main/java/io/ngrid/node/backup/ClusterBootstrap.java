package io.ngrid.node.backup;

import io.ngrid.api.NodeId;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.checkpoint.StateCodec;
import io.ngrid.node.state.queue.QueueState;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.Member;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.storage.Identity;
import io.ngrid.spi.storage.SavedState;
import io.ngrid.spi.storage.Seed;
import io.ngrid.spi.storage.StorageFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Creates the data directory of a new single-node cluster from the queues and maps of an old one. */
public final class ClusterBootstrap {
    private ClusterBootstrap() {}

    /**
     * Creates the directory, and returns the new cluster's ID.
     *
     * @param grid the initial content
     * @param directory must be missing or empty
     * @param random generates the cluster and storage IDs
     */
    public static ClusterId create(
            StorageFactory storage, SavedGrid grid, NodeId node, Path directory, RandomGenerator random) {
        return create(storage, grid, node, directory, random, 0, grid.state().level());
    }

    /**
     * As above, with a lower bound for the epoch and an explicit feature level.
     *
     * @param epoch an epoch that the old cluster may have reached
     * @param level at least the feature level of the old cluster
     */
    static ClusterId create(
            StorageFactory storage,
            SavedGrid grid,
            NodeId node,
            Path directory,
            RandomGenerator random,
            long epoch,
            int level) {
        GridState old = grid.state();
        ClusterId cluster = new ClusterId(new UUID(random.nextLong(), random.nextLong()));
        StorageId storageId = new StorageId(new UUID(random.nextLong(), random.nextLong()));
        Configuration configuration = new Configuration(cluster, List.of(new Member(node, storageId)), 0, level);
        // Use the next index in a new epoch, because the old cluster never had this state.
        LogPosition position =
                new LogPosition(Math.max(epoch, old.appliedEpoch()) + 1, Math.max(2, old.appliedIndex() + 1));
        GridState state = old.inNewCluster(position, configuration);
        Map<Long, Consumer<SavedState.BodySink>> bodies = new TreeMap<>();
        for (QueueState queue : state.queues().values()) {
            if (queue.totalSize() > 0) {
                bodies.put(queue.created(), sink -> grid.bodies(queue.created(), sink));
            }
            if (queue.totalSize() > 0 && queue.nextReason() > 1) {
                bodies.put(
                        queue.reasonsKey(),
                        sink -> grid.reasons(queue.created(), SavedReasons.replacingLost(sink, cause -> {})));
            }
        }
        storage.create(
                directory,
                new Identity(node, storageId, cluster, 0, level),
                new Seed(position, state.time(), out -> StateCodec.write(state, out), bodies),
                random);
        return cluster;
    }
}
