package io.ngrid.simulation;

import io.ngrid.api.NodeState;
import io.ngrid.testkit.Loss;
import java.util.SplittableRandom;

/**
 * A new node that lists all others as peers but is not listed by any of them. It must never become a voter or disrupt the
 * cluster. It joins as a learner [M2].
 */
final class UnlistedNode {
    private static final long SECOND = SimulatedCluster.SECOND;

    private final SimulatedCluster cluster;
    private final SplittableRandom random;
    private final SimulatedNode node;
    private boolean settled;

    UnlistedNode(SimulatedCluster cluster, Plan plan) {
        this.cluster = cluster;
        this.random = cluster.time().random().split();
        this.node = cluster.addUnlisted(
                random.nextBoolean() ? "a-stranger" : "z-stranger", plan.maxDelayNanos() / 20, plan.maxDelayNanos());
    }

    /** Starts and crashes the node at random times. */
    void start() {
        cluster.time().after(0, 5 * SECOND, () -> {
            if (!settled) {
                toggle();
                start();
            }
        });
    }

    private void toggle() {
        if (node.isUp()) {
            node.crash(random.nextBoolean() ? Loss.RANDOM : Loss.NONE);
        } else {
            node.start();
        }
    }

    /** Keeps the node running from now on. */
    void settle() {
        settled = true;
        if (!node.isUp()) {
            node.start();
        }
    }

    /** Whether the node is a learner, or is stranded by entries that the others have lost [R1]. */
    boolean hasExpectedState() {
        return node.is(NodeState.FOLLOWER)
                || node.is(NodeState.DEGRADED) && cluster.monitor().logs.isStranded(node.id());
    }
}
