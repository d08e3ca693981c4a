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
 * Sets disks back to older copies of theirs, as somebody does who restores a virtual machine [M8]. An old copy cannot be recognized
 * while nobody is there who knows more: so the other faults rest until the cluster is well, and until the copy was told.
 */
final class OldDisks {
    private static final long SECOND = SimulatedCluster.SECOND;

    /** What one node knows of a storage, the others hear within this time. */
    private static final long TOLD_NANOS = 3 * SECOND / 2;

    private static final long PATIENCE_NANOS = 8 * SECOND;

    private final SimulatedCluster cluster;
    private final Faults faults;
    private final SplittableRandom random;
    private boolean over;

    OldDisks(SimulatedCluster cluster, Faults faults) {
        this.cluster = cluster;
        this.faults = faults;
        this.random = cluster.time().random().split();
    }

    void begin() {
        later(SECOND, this::copy);
    }

    void end() {
        over = true;
        faults.goOn();
    }

    private void copy() {
        SimulatedNode node = cluster.nodes().get(random.nextInt(cluster.nodes().size()));
        Member voter = voter(node);
        if (voter == null || !node.isUp() || node.isDoomed()) {
            begin();
            return;
        }
        MemoryDisk copy = node.backup();
        later(random.nextLong(6 * SECOND), () -> {
            faults.rest();
            long now = cluster.time().now();
            awaitQuiet(new Copied(node, voter, copy), now, now + PATIENCE_NANOS);
        });
    }

    private record Copied(SimulatedNode node, Member voter, MemoryDisk disk) {}

    private void awaitQuiet(Copied copied, long quietSince, long limit) {
        long now = cluster.time().now();
        long since = isQuiet() && copied.voter.equals(voter(copied.node)) ? quietSince : now;
        if (now > limit || !faults.mayBeDoomed(copied.node)) {
            goOn();
        } else if (now - since > TOLD_NANOS) {
            copied.node.crash(Loss.NONE);
            copied.node.restore(copied.disk);
            copied.node.start();
            later(2 * SECOND, this::goOn);
        } else {
            later(SECOND / 20, () -> awaitQuiet(copied, since, limit));
        }
    }

    private void goOn() {
        faults.goOn();
        begin();
    }

    /** All are connected, sound, follow one leader, and keep the histories of their storages. */
    private boolean isQuiet() {
        List<SimulatedNode> nodes = cluster.nodes();
        return cluster.takesLearners()
                && !faults.shortages.isActive()
                && nodes.stream().filter(SimulatedNode::leads).count() == 1
                && nodes.stream()
                        .allMatch(node -> (node.leads() || node.is(NodeState.FOLLOWER))
                                && node.version() == FeatureLevel.LATEST
                                && !node.isPaused()
                                && !node.isDoomed())
                && nodes.stream()
                        .allMatch(node -> nodes.stream()
                                .allMatch(other ->
                                        node == other || cluster.network().areConnected(node.id(), other.id())));
    }

    /** The storage that counts as a voter's under the ID of a node, if it is settled. */
    private @Nullable Member voter(SimulatedNode node) {
        Configuration configuration = cluster.watch().members.latest();
        return configuration == null || configuration.isJoint() ? null : configuration.voter(node.id());
    }

    private void later(long nanos, Runnable action) {
        cluster.time().at(cluster.time().now() + nanos, () -> {
            if (!over) {
                action.run();
            }
        });
    }
}
