package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.demo.Comparison;
import io.ngrid.spi.FeatureLevel;
import java.io.IOException;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Three nodes of an old version get the present one, one after the other, while callers on all of them go on. */
class RollingUpgradeIT {
    /** It has the highest ID, so it is handed the leadership as soon as it is back. */
    private static final int LEADER = 3;

    @RegisterExtension
    final PlainCluster cluster = PlainCluster.of(3, "handback.delay=300", "upgrade.settle=0");

    private final Callers callers = new Callers(cluster);

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "PRESENT")
    void callersSeeNothingOfAnUpgradeThatIsTakenBackOnTheWay(Release old) throws IOException {
        boolean hasDeliveries = old.level() >= FeatureLevel.DELIVERIES;
        if (hasDeliveries) {
            callers.addJobs();
        }
        cluster.startAll(old);
        cluster.awaitLeader(LEADER);
        cluster.nodes().forEach(callers::begin);
        callers.awaitProgress();

        replace(LEADER, Release.PRESENT); // a new leader of old followers
        replace(1, Release.PRESENT);
        cluster.checkpoint(LEADER); // the old version has to start from a checkpoint of the new one
        replace(LEADER, old); // taken back: an old leader, one follower of each version
        replace(2, Release.PRESENT); // an old leader of new followers
        assertThat(cluster.hasRaisedLevel()).as("beside an old node").isFalse();
        replace(LEADER, Release.PRESENT);
        cluster.awaitLevel(Release.PRESENT.level());
        assertThat(cluster.hasRaisedLevel()).isTrue();
        callers.awaitProgress();

        assertHealthy();
        callers.endAll();
        if (hasDeliveries) {
            callers.assertJobsWhole(cluster.node(1));
        }
        cluster.awaitEqualHashes();
        Comparison comparison =
                callers.assertWhole(cluster.node(1).content(cluster.directory().resolve("left")));
        System.out.println("rolling upgrade from " + old + ": " + comparison.offered() + " elements, longest gap "
                + comparison.failoverMillis() + " ms, unknown offers=" + comparison.unknownOffers() + " unknown polls="
                + comparison.unknownPolls());
    }

    private void replace(int number, Release release) throws IOException {
        assertHealthy();
        cluster.node(number).stop();
        PlainProcess node = cluster.start(number, release);
        cluster.awaitLeader(LEADER);
        callers.begin(node);
        callers.awaitProgress();
    }

    /** Nodes compare their state hashes, so one that applies an entry differently becomes degraded. */
    private void assertHealthy() throws IOException {
        assertThat(cluster.logged("state=degraded")).as("degraded nodes").isZero();
        callers.assertNoFailedCall();
    }
}
