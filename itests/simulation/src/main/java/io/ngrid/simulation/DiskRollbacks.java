package io.ngrid.simulation;

import io.ngrid.api.NodeState;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.Member;
import io.ngrid.testkit.Loss;
import io.ngrid.testkit.MemoryDisk;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Rolls disks back to older copies, as restoring a virtual machine snapshot does [M8]. A rollback can only be detected
 * by a peer that knows a newer history. Other faults are therefore suspended until the cluster is healthy, and stay
 * suspended until the rolled-back node has been notified.
 */
final class DiskRollbacks {
    private static final long SECOND = SimulatedCluster.SECOND;

    /** Time for one node's knowledge of a storage history to reach all others. */
    private static final long PROPAGATION_NANOS = 3 * SECOND / 2;

    private static final long TIMEOUT_NANOS = 8 * SECOND;

    private final SimulatedCluster cluster;
    private final FaultInjector faults;
    private final SplittableRandom random;
    private boolean stopped;

    DiskRollbacks(SimulatedCluster cluster, FaultInjector faults) {
        this.cluster = cluster;
        this.faults = faults;
        this.random = cluster.time().random().split();
    }

    void start() {
        later(SECOND, this::copy);
    }

    void stop() {
        stopped = true;
        faults.resume();
    }

    private void copy() {
        SimulatedNode node = cluster.nodes().get(random.nextInt(cluster.nodes().size()));
        Member voter = voter(node);
        if (voter == null || !node.isUp() || node.isDamaged()) {
            start();
            return;
        }
        MemoryDisk copy = node.backup();
        later(random.nextLong(6 * SECOND), () -> {
            faults.suspend();
            long now = cluster.time().now();
            awaitStable(new Backup(node, voter, copy), now, now + TIMEOUT_NANOS);
        });
    }

    private record Backup(SimulatedNode node, Member voter, MemoryDisk disk) {}

    private void awaitStable(Backup backup, long stableSince, long deadline) {
        long now = cluster.time().now();
        long since = isStable() && backup.voter.equals(voter(backup.node)) ? stableSince : now;
        if (now > deadline || !faults.mayDamage(backup.node)) {
            resumeFaults();
        } else if (now - since > PROPAGATION_NANOS) {
            backup.node.crash(Loss.NONE);
            backup.node.restore(backup.disk);
            backup.node.start();
            later(2 * SECOND, this::resumeFaults);
        } else {
            later(SECOND / 20, () -> awaitStable(backup, since, deadline));
        }
    }

    private void resumeFaults() {
        faults.resume();
        start();
    }

    /**
     * Whether all nodes are connected and undamaged, follow one leader, and run a release that tracks storage
     * histories.
     */
    private boolean isStable() {
        List<SimulatedNode> nodes = cluster.nodes();
        return !faults.shortages.isActive()
                && nodes.stream().filter(SimulatedNode::isLeader).count() == 1
                && nodes.stream()
                        .allMatch(node -> (node.isLeader() || node.is(NodeState.FOLLOWER))
                                && node.version() == FeatureLevel.LATEST
                                && !node.isPaused()
                                && !node.isDamaged())
                && nodes.stream()
                        .allMatch(node -> nodes.stream()
                                .allMatch(other ->
                                        node == other || cluster.network().areConnected(node.id(), other.id())));
    }

    /** The voting member with a node's ID, or null if there is none or a change is in progress. */
    private @Nullable Member voter(SimulatedNode node) {
        Configuration configuration = cluster.monitor().members.latest();
        return configuration == null || configuration.isJoint() ? null : configuration.voter(node.id());
    }

    private void later(long nanos, Runnable action) {
        cluster.time().at(cluster.time().now() + nanos, () -> {
            if (!stopped) {
                action.run();
            }
        });
    }
}
