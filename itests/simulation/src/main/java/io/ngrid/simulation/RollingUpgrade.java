package io.ngrid.simulation;

import io.ngrid.spi.FeatureLevel;
import io.ngrid.testkit.Loss;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A rolling upgrade [U1]. Nodes start on the previous release, and restart on the
 * latest release one at a time. Some are downgraded again while their directory still allows it.
 */
final class RollingUpgrade {
    private static final long SECOND = SimulatedCluster.SECOND;

    private final SimulatedCluster cluster;
    private final SplittableRandom random;
    private final long maxPauseNanos;
    private final boolean highestFirst;
    private boolean stopped;

    RollingUpgrade(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.random = cluster.time().random().split();
        maxPauseNanos = (random.nextBoolean() ? 2 : 7) * SECOND;
        highestFirst = random.nextBoolean();
        boolean mixed = random.nextInt(4) == 0; // mixed releases from the start
        cluster.nodes()
                .forEach(node ->
                        node.version(mixed && random.nextBoolean() ? FeatureLevel.LATEST : FeatureLevel.OLDEST_SERVED));
    }

    void start() {
        cluster.time().after(SECOND / 2, maxPauseNanos, () -> {
            if (!stopped) {
                step();
                start();
            }
        });
    }

    private void step() {
        List<SimulatedNode> nodes = cluster.nodes();
        SimulatedNode chosen = nodes.get(random.nextInt(nodes.size()));
        if (chosen.version() == FeatureLevel.LATEST && random.nextInt(3) == 0) {
            chosen.crash(Loss.NONE);
            if (cluster.monitor().levels.canDowngrade(chosen.id())) {
                chosen.version(FeatureLevel.OLDEST_SERVED);
            }
        } else {
            nodes.stream()
                    .filter(node -> node.version() == FeatureLevel.OLDEST_SERVED)
                    .reduce((lower, higher) -> highestFirst ? higher : lower)
                    .ifPresent(RollingUpgrade::upgrade);
        }
    }

    private static void upgrade(SimulatedNode node) {
        node.crash(Loss.NONE); // the fault injector restarts crashed nodes
        node.version(FeatureLevel.LATEST);
    }

    /** Upgrades all remaining nodes. */
    void finish() {
        stopped = true;
        cluster.nodes().stream()
                .filter(node -> node.version() != FeatureLevel.LATEST)
                .forEach(RollingUpgrade::upgrade);
    }

    /** Whether the cluster has reached the latest feature level. */
    boolean isComplete() {
        return cluster.monitor().levels.committed() == FeatureLevel.LATEST;
    }
}
