package io.ngrid.node.backup;

import io.ngrid.api.NodeId;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.checkpoint.StateCodec;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.node.state.queue.StoredReasons;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.Member;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.storage.Identity;
import io.ngrid.spi.storage.Restore;
import io.ngrid.spi.storage.SavedState;
import io.ngrid.spi.storage.Seed;
import io.ngrid.spi.storage.StorageFactory;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Creates the data directory of a new single-node cluster from the queues and maps of an old one. */
public final class ClusterBootstrap {
    private ClusterBootstrap() {}

    /**
     * Creates the directory of an offline restore. Its node serves alone, or forms a cluster with its listed peers [M10].
     *
     * @param data the initial content
     * @param directory must be missing or empty
     * @param random generates the cluster and storage IDs
     */
    public static void restore(
            StorageFactory storage, IntactData data, NodeId node, Path directory, RandomGenerator random) {
        SavedGrid grid = data.grid();
        GridState old = data.queues().state();
        Configuration source = old.configuration(); // it names the cluster too, so a lost identity does not matter
        // A salvage can lose different elements on each node, and an operator can give each another token floor.
        String content = (source == null ? grid.identity().cluster() : source.cluster()) + " " + grid.last() + " "
                + old.hash() + " "
                + old.locks().lastToken() + " "
                + old.queues().values().map(ReadOnlyQueue::totalSize).mkString(" ");
        create(storage, data, node, directory, random, 0, new Restore(ClusterId.ofRestore(content), false));
    }

    /**
     * Creates the directory, and returns the new cluster's ID.
     *
     * @param epoch an epoch that the old cluster may have reached
     */
    static ClusterId create(
            StorageFactory storage,
            IntactData data,
            NodeId node,
            Path directory,
            RandomGenerator random,
            long epoch,
            @Nullable Restore restore) {
        SavedQueues saved = data.queues();
        GridState old = saved.state();
        ClusterId cluster = new ClusterId(new UUID(random.nextLong(), random.nextLong()));
        StorageId storageId = new StorageId(new UUID(random.nextLong(), random.nextLong()));
        int level = Math.max(old.level(), FeatureLevel.OLDEST_SERVED); // [U2]
        Configuration configuration = new Configuration(cluster, List.of(new Member(node, storageId)), 0, level);
        // Use a new epoch, because the old cluster never had this state.
        LogPosition position = new LogPosition(
                Math.max(epoch, old.appliedEpoch()) + 1, NumberFloor.choose(old.highestNumber(), Instant.now()));
        GridState state = old.inNewCluster(position, configuration);
        Map<Long, Consumer<SavedState.BodySink>> bodies = new TreeMap<>();
        for (ReadOnlyQueue queue : state.queues().values()) {
            if (queue.totalSize() > 0) {
                bodies.put(queue.created(), sink -> saved.bodies(queue.created(), sink));
            }
            if (queue.totalSize() > 0 && StoredReasons.nextNumber(queue) > 1) {
                bodies.put(
                        StoredReasons.key(queue),
                        sink -> saved.reasons(queue.created(), SavedReasons.replacingLost(sink, cause -> {})));
            }
        }
        storage.create(
                directory,
                new Identity(node, storageId, cluster, 0, level, restore),
                new Seed(position, state.time(), out -> StateCodec.write(state, out), bodies),
                random);
        return cluster;
    }
}
