package io.ngrid.election.core;

import static io.ngrid.election.core.TestCluster.HEARTBEAT;
import static io.ngrid.election.core.TestCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.spi.election.ElectionEvent;
import io.ngrid.spi.election.Vote;
import org.junit.jupiter.api.Test;

/** Leader stickiness and pre-votes [E2], [E3]. */
class StickyLeaderTest {
    @Test
    void H26_returningHigherIdDoesNotDisruptLiveLeader() {
        TestCluster cluster = TestCluster.of(3).startAll();
        cluster.awaitLeader();
        cluster.run(2 * TIMEOUT);
        cluster.crash(3);
        assertThat(cluster.awaitLeader()).isEqualTo(2);

        for (int i = 0; i < 5; i++) {
            cluster.start(3);
            cluster.run(3 * TIMEOUT);
            assertThat(cluster.node(3).view().leader())
                    .isEqualTo(TestCluster.member(2).node());
            cluster.crash(3);
            cluster.run(TIMEOUT);
        }

        assertThat(cluster.settledLeader()).isEqualTo(2);
        assertThat(cluster.highestEpoch()).isEqualTo(3);
    }

    @Test
    void H26_returningHigherIdThatReachesOnlyFollowersDoesNotDisrupt() {
        TestCluster cluster = TestCluster.of(5).startAll();
        cluster.awaitLeader();
        cluster.run(2 * TIMEOUT);
        cluster.crash(5);
        assertThat(cluster.awaitLeader()).isEqualTo(4);

        cluster.sever(5).from(4);
        cluster.sever(1).from(2, 3); // no voter reaches everyone, so the leader does not transfer [E6]
        cluster.start(5);
        cluster.run(20 * TIMEOUT);

        assertThat(cluster.settledLeader()).isEqualTo(4);
        assertThat(cluster.highestEpoch()).isEqualTo(3);
        assertThat(cluster.node(5).view().reason())
                .isEqualTo(
                        "node-1 follows the leader node-4, which is unreachable from node-5; check the link between node-5 and node-4");
    }

    @Test
    void nodeWithHigherEpochRejoinsAfterOneElection() {
        TestCluster cluster = TestCluster.of(3);
        cluster.node(1).durable = new Vote(7, TestCluster.member(1).node()); // it once campaigned unnoticed
        cluster.start(2, 3);
        cluster.awaitLeader();
        cluster.run(2 * TIMEOUT);
        long before = cluster.highestEpoch();

        cluster.start(1);
        cluster.runUntil(() -> cluster.isSettled() && cluster.highestEpoch() > before, TIMEOUT);
        cluster.run(10 * TIMEOUT);

        assertThat(cluster.isSettled()).isTrue();
        assertThat(cluster.highestEpoch()).isEqualTo(8);
        assertThat(cluster.node(2).view().leaderChanges()).isEqualTo(2); // node-3 both times
    }

    @Test
    void disconnectedFollowerRejoinsWithoutDisruption() {
        TestCluster cluster = TestCluster.of(3).startAll();
        cluster.awaitLeader();
        cluster.run(2 * TIMEOUT);

        // Otherwise the leader would transfer to node-2, which reaches both [E6].
        cluster.node(2).handle(new ElectionEvent.DiskChanged(true, false), cluster.now());
        cluster.sever(1).from(3);
        cluster.run(3 * TIMEOUT);
        assertThat(cluster.node(1).view().leader()).isNull();
        cluster.heal();
        cluster.run(HEARTBEAT);

        assertThat(cluster.isSettled()).isTrue();
        assertThat(cluster.highestEpoch()).isEqualTo(2);
    }

    @Test
    void briefDisconnectDoesNotLoseLeader() {
        TestCluster cluster = TestCluster.of(3).startAll();
        cluster.awaitLeader();
        cluster.run(2 * TIMEOUT);
        int before = cluster.node(1)
                .effects(io.ngrid.spi.election.ElectionEffect.Follow.class)
                .size();

        cluster.sever(3).from(1, 2);
        cluster.run(HEARTBEAT / 2);
        cluster.heal();
        cluster.run(3 * TIMEOUT);

        assertThat(cluster.highestEpoch()).isEqualTo(2);
        assertThat(cluster.node(1).effects(io.ngrid.spi.election.ElectionEffect.Follow.class))
                .hasSize(before);
    }

    @Test
    void leaderSurvivesPauseShorterThanTimeout() {
        TestCluster cluster = TestCluster.of(3).startAll();
        cluster.awaitLeader();
        cluster.run(2 * TIMEOUT);

        cluster.pause(3);
        cluster.run(TIMEOUT / 2);
        cluster.resume(3);
        cluster.run(3 * TIMEOUT);

        assertThat(cluster.settledLeader()).isEqualTo(3);
        assertThat(cluster.highestEpoch()).isEqualTo(2);
    }

    @Test
    void leaderPausedBeyondTimeoutFollowsSuccessor() {
        TestCluster cluster = TestCluster.of(3).startAll();
        cluster.awaitLeader();
        cluster.run(2 * TIMEOUT);

        cluster.pause(3);
        cluster.run(5 * TIMEOUT);
        assertThat(cluster.settledLeader()).isEqualTo(2);
        cluster.resume(3);
        cluster.run(HEARTBEAT);

        assertThat(cluster.isSettled()).isTrue();
        assertThat(cluster.settledLeader()).isEqualTo(2);
        assertThat(cluster.highestEpoch()).isEqualTo(3);
    }
}
