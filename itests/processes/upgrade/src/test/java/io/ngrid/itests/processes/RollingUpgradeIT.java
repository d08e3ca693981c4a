package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.demo.Comparison;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Upgrades three nodes from the last release to this build, one at a time and under load.
 *
 * <p>One node is also downgraded. Calls may fail only on a restarting node, and nothing may be lost, duplicated or reordered. The mixed
 * cluster also serves topics, JMS, counters, held entries and schedules. If the level has risen, the nodes must reject the old version.
 */
@Tag("upgrade")
class RollingUpgradeIT {
    /** It has the highest ID, so leadership is transferred to it as soon as it rejoins. */
    private static final int LEADER = 3;

    @RegisterExtension
    final PlainCluster cluster = PlainCluster.of(3, "handback.delay=300", "upgrade.settle=0");

    private final ClientLoad load = new ClientLoad(cluster);

    @Test
    void noCallFailsDuringUpgradeFromTheLastRelease() throws IOException {
        Release old = Release.LAST;
        load.addJobs();
        cluster.startAll(old);
        cluster.awaitLeader(LEADER);
        cluster.nodes().forEach(load::start);
        load.awaitProgress();

        String heldByOld = cluster.node(2).query("hold-entry old");

        replace(LEADER, Release.CURRENT); // new leader, old followers
        replace(1, Release.CURRENT);
        String heldByNew = cluster.node(1).query("hold-entry new");
        useOtherFeatures(2, "old-client");
        cluster.checkpoint(LEADER); // the old version has to start from a checkpoint of the new one
        replace(LEADER, old); // rollback: an old leader and one follower of each release
        assertThat(cluster.node(2).query("entry-held old")).isEqualTo(heldByOld);
        replace(2, Release.CURRENT); // old leader, new followers
        useOtherFeatures(2, "new-client");
        assertThat(cluster.hasRaisedLevel())
                .as("level raised despite an old node")
                .isFalse();
        replace(LEADER, Release.CURRENT);
        cluster.awaitLevel(Release.CURRENT.level());
        assertThat(cluster.hasRaisedLevel()).isEqualTo(old.hasLowerLevel());
        await().atMost(PlainCluster.LONG)
                .until(() -> cluster.node(1).query("entry-holder new").equals("node-1"));
        assertThat(cluster.node(1).query("entry-held new")).isEqualTo(heldByNew);
        load.awaitProgress();

        assertHealthy();
        load.stopAll();
        load.assertJobsConsistent(cluster.node(1));
        cluster.awaitEqualHashes();
        Comparison comparison = load.assertConsistent(
                cluster.node(1).content(cluster.directory().resolve("left")));
        System.out.println("rolling upgrade from " + old + ": " + comparison.offered() + " elements, longest gap "
                + comparison.failoverMillis() + " ms, unknown offers=" + comparison.unknownOffers() + " unknown polls="
                + comparison.unknownPolls());
        if (old.hasLowerLevel()) {
            assertPeersReject(old);
        }
    }

    /** The load uses no topics, priorities, AMQP or coordination, and both releases must apply these with the same results too. */
    private void useOtherFeatures(int number, String prefix) {
        cluster.node(number).query("stock-later " + prefix);
        cluster.node(number).query("repeat-declarations " + prefix);
    }

    /** With an empty directory the old release starts, so only the other nodes can keep it out. */
    private void assertPeersReject(Release old) throws IOException {
        cluster.node(1).kill();
        Cleanup.delete(cluster.directory().resolve("node-1"));
        PlainProcess node = cluster.start(1, old);
        String message = "supports at most " + old.level() + ": upgrade node-1";
        await().atMost(PlainCluster.LONG).until(() -> cluster.logged(LEADER, message) > 0);
        assertThat(node.state().leader()).isEqualTo("-");
    }

    private void replace(int number, Release release) throws IOException {
        assertHealthy();
        cluster.node(number).stop();
        PlainProcess node = cluster.start(number, release);
        cluster.awaitLeader(LEADER);
        load.start(node);
        load.awaitProgress();
    }

    /** Nodes compare their state hashes, so one that applies an entry differently becomes degraded. */
    private void assertHealthy() throws IOException {
        assertThat(cluster.logged("state=degraded")).as("degraded nodes").isZero();
        load.assertNoFailedCall();
    }
}
