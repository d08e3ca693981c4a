package io.ngrid.election.core;

import static io.ngrid.election.core.TestCluster.HANDBACK;
import static io.ngrid.election.core.TestCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.spi.election.ElectionEffect.StopAdmitting;
import io.ngrid.spi.election.ElectionEvent;
import io.ngrid.spi.message.LeadershipTransfer;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Transfers to a voter that reaches more voters than the leader [E6]. */
class StrandedVoterTest {
    private static TestCluster started(int size) {
        TestCluster cluster = TestCluster.of(size);
        cluster.handbackDelay = HANDBACK;
        cluster.startAll();
        assertThat(cluster.awaitLeader()).isEqualTo(size);
        cluster.run(2 * TIMEOUT);
        return cluster;
    }

    @Test
    void choosesVoterThatReachesEveryoneOverHigherIds() {
        TestCluster cluster = started(7);
        cluster.partition(7).from(1, 2);
        cluster.partition(6).from(1);
        cluster.partition(5).from(3);

        cluster.run(5 * TIMEOUT);

        assertThat(cluster.settledLeader()).isEqualTo(4);
        assertThat(cluster.highestEpoch()).isEqualTo(3);
    }

    @Test
    void ignoresBriefInterruptions() {
        TestCluster cluster = started(3);
        for (int i = 0; i < 20; i++) {
            cluster.sever(3).from(1);
            cluster.run(3 * TIMEOUT / 2);
            cluster.heal();
            cluster.run(TIMEOUT);
        }

        assertThat(cluster.highestEpoch()).isEqualTo(2);
    }

    @Test
    void leadershipSettlesAwayFromFlappingLink() {
        TestCluster cluster = started(3);
        for (int i = 0; i < 8; i++) {
            cluster.partition(3).from(1);
            cluster.run(8 * TIMEOUT);
            assertThat(cluster.isSettled()).isTrue();
            cluster.heal();
            cluster.run(HANDBACK + 2 * TIMEOUT);
        }

        assertThat(cluster.settledLeader()).isEqualTo(2);
        assertThat(cluster.highestEpoch()).as("two transfers, and one handback").isEqualTo(5);
    }

    @Test
    void laterFailureIsHandledAsQuicklyAsTheFirst() {
        TestCluster cluster = started(3);
        for (int i = 0; i < 3; i++) {
            cluster.partition(3).from(1);
            cluster.run(4 * TIMEOUT);
            assertThat(cluster.settledLeader()).isEqualTo(2);
            cluster.heal();
            cluster.run(60 * TIMEOUT);
            assertThat(cluster.settledLeader()).isEqualTo(3);
        }
    }

    @Test
    void failedAttemptsBackOff() {
        TestCluster cluster = started(3);
        cluster.filter = (from, to, message) -> !(message instanceof LeadershipTransfer);
        cluster.sever(3).from(1);

        cluster.run(60 * TIMEOUT);

        assertThat(cluster.node(3).effects(StopAdmitting.class))
                .as("after 2, 4, 8, 16 and 16 timeouts")
                .hasSize(5);
    }

    @Test
    void skipsVoterWithFullDisk() {
        TestCluster cluster = started(3);
        cluster.node(2).handle(new ElectionEvent.DiskChanged(true, false), cluster.now());
        cluster.sever(3).from(1);

        cluster.run(20 * TIMEOUT);

        assertThat(cluster.node(3).effects(StopAdmitting.class)).isEmpty();
    }

    @Test
    void voterThatStandsAsideLeadsIfNoOtherCan() {
        TestCluster cluster = started(3);
        cluster.transfer(3, 2);
        cluster.run(2 * TIMEOUT);
        cluster.partition(2).from(1);

        cluster.run(5 * TIMEOUT);

        assertThat(cluster.settledLeader()).isEqualTo(3);
    }

    @Test
    @Tag("slow")
    void leadershipSettlesWithAnyOneWayLinks() {
        for (int seed = 0; seed < 10; seed++) {
            Random random = new Random(seed);
            TestCluster cluster = started(5);
            cluster.cutOneWay(1 + random.nextInt(4)).to(5);
            for (int i = 0; i < 4; i++) {
                int from = random.nextInt(5);
                cluster.cutOneWay(1 + from).to(1 + (from + 1 + random.nextInt(4)) % 5);
            }
            cluster.run(30 * TIMEOUT);
            long epoch = cluster.highestEpoch();

            cluster.run(40 * TIMEOUT);

            assertThat(cluster.highestEpoch()).as("seed %d", seed).isEqualTo(epoch);
        }
    }
}
