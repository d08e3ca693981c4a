package io.ngrid.election.core;

import static io.ngrid.election.core.TestCluster.HANDBACK;
import static io.ngrid.election.core.TestCluster.HEARTBEAT;
import static io.ngrid.election.core.TestCluster.MS;
import static io.ngrid.election.core.TestCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.spi.election.ElectionEffect.StopAdmitting;
import io.ngrid.spi.election.ElectionEffect.TransferFailed;
import io.ngrid.spi.election.ElectionEvent;
import io.ngrid.spi.message.ElectionRequest;
import io.ngrid.spi.message.LeadershipTransfer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** [E6] A leader that closes, or that an operator wants to be succeeded, hands over at once. */
class AskedHandOverTest {
    /** What a hand-over takes on links of 1 ms, and what the rest of a cluster notices of it. */
    private static final long A_FEW_ROUND_TRIPS = 20 * MS;

    /** The highest leads, and has for a while. */
    private static TestCluster led(int size) {
        TestCluster cluster = TestCluster.of(size);
        cluster.handbackDelay = HANDBACK;
        cluster.startAll();
        assertThat(cluster.awaitLeader()).isEqualTo(size);
        cluster.run(2 * TIMEOUT);
        return cluster;
    }

    private static List<String> failures(TestCluster cluster, int node) {
        return cluster.node(node).effects(TransferFailed.class).stream()
                .map(TransferFailed::reason)
                .toList();
    }

    private static boolean leadsSoon(TestCluster cluster, int node, long atMostNanos) {
        return cluster.runUntil(() -> cluster.settledLeader() == node, atMostNanos);
    }

    // ---- a leader that closes

    @Test
    void aLeaderThatClosesIsSucceededByTheHighestOfTheOthersWithoutATimeout() {
        TestCluster cluster = led(3);
        long epoch = cluster.highestEpoch();

        cluster.close(3);

        assertThat(leadsSoon(cluster, 2, A_FEW_ROUND_TRIPS)).isTrue();
        assertThat(cluster.highestEpoch()).isEqualTo(epoch + 1);
        assertThat(failures(cluster, 3)).isEmpty();
    }

    @Test
    void oneThatHasJustBegunToLeadHandsOverAsSoonAsOthersHaveItsFirstEntry() {
        TestCluster cluster = TestCluster.of(3);
        cluster.startAll();
        cluster.awaitLeader();

        cluster.close(3);

        assertThat(leadsSoon(cluster, 2, 2 * HEARTBEAT)).isTrue();
    }

    @Test
    void afterTheCloseTheNodeThatIsStartedAgainGetsTheLeadershipBack() {
        TestCluster cluster = led(3);
        cluster.close(3);
        leadsSoon(cluster, 2, A_FEW_ROUND_TRIPS);
        cluster.crash(3);
        cluster.start(3);

        assertThat(leadsSoon(cluster, 3, HANDBACK + 6 * HEARTBEAT)).isTrue();
    }

    @Test
    void aNodeThatClosesIsNotHandedTheLeadershipBackHoweverLongThatTakes() {
        TestCluster cluster = led(3);
        cluster.close(3);
        leadsSoon(cluster, 2, A_FEW_ROUND_TRIPS);

        cluster.run(10 * HANDBACK);

        assertThat(cluster.settledLeader()).isEqualTo(2);
    }

    @Test
    void ifTheSuccessorIsGoneTheNextOneIsAsked() {
        TestCluster cluster = led(3);
        cluster.passes = (from, to, message) -> !(message instanceof LeadershipTransfer && to == 2);

        cluster.close(3);
        cluster.run(2 * MS);
        cluster.crash(2);

        assertThat(leadsSoon(cluster, 1, A_FEW_ROUND_TRIPS)).isTrue();
    }

    @Test
    void ifTheSuccessorIsSilentTheNextOneIsAskedAfterHalfAnElectionTimeout() {
        TestCluster cluster = led(3);
        cluster.passes = (from, to, message) -> !(message instanceof LeadershipTransfer && to == 2);

        cluster.close(3);

        assertThat(leadsSoon(cluster, 1, TIMEOUT / 2 + A_FEW_ROUND_TRIPS)).isTrue();
        assertThat(cluster.highestEpoch()).isEqualTo(3);
    }

    @Test
    void ifTheSuccessorDeclinesTheNextOneIsAsked() {
        TestCluster cluster = led(3);
        cluster.passes = (from, to, message) -> !(message instanceof ElectionRequest && from == 2);

        cluster.close(3);

        assertThat(leadsSoon(cluster, 1, TIMEOUT / 2 + 2 * A_FEW_ROUND_TRIPS)).isTrue();
    }

    @Test
    void ifNobodyTakesItTheLeaderSaysSoWithinAnElectionTimeoutAndGoesOn() {
        TestCluster cluster = led(3);
        cluster.passes = (from, to, message) -> !(message instanceof LeadershipTransfer);

        cluster.close(3);
        assertThat(cluster.runUntil(() -> !failures(cluster, 3).isEmpty(), TIMEOUT + MS))
                .isTrue();

        assertThat(failures(cluster, 3))
                .containsExactly(
                        "node-3 continues to lead: node-1 gave no answer in time, node-2 gave no answer in time");
        assertThat(cluster.node(3).admits).isTrue();
        assertThat(cluster.settledLeader()).isEqualTo(3);
    }

    @Test
    void aLeaderThatIsAloneSaysSoAtOnce() {
        TestCluster cluster = TestCluster.of(1);
        cluster.startAll();
        cluster.awaitLeader();

        cluster.close(1);

        assertThat(failures(cluster, 1)).containsExactly("node-1 continues to lead: no other voter is connected");
    }

    @Test
    void aFollowerThatClosesIsNoSuccessorAndDeclinesAtOnce() {
        TestCluster cluster = led(3);

        cluster.close(2);
        cluster.close(3); // it has not heard of node-2 yet

        assertThat(leadsSoon(cluster, 1, 2 * A_FEW_ROUND_TRIPS)).isTrue();
    }

    /** The others need not wait for it in an election either. */
    @Test
    void aNodeThatClosesDoesNotStandWhileAnotherCan() {
        TestCluster cluster = led(4);
        cluster.close(4);
        leadsSoon(cluster, 3, A_FEW_ROUND_TRIPS);
        cluster.run(2 * HEARTBEAT);

        cluster.crash(3);

        assertThat(cluster.awaitLeader(3 * HEARTBEAT)).isEqualTo(2);
    }

    // ---- a leader that an operator wants to be succeeded

    @Test
    void anOperatorsTransferGoesToTheNamedNodeAndHolds() {
        TestCluster cluster = led(3);

        cluster.transfer(3, 1);

        assertThat(leadsSoon(cluster, 1, A_FEW_ROUND_TRIPS)).isTrue();
        cluster.run(TransferCoordinator.STAND_ASIDE_NANOS - TIMEOUT);
        assertThat(cluster.settledLeader())
                .as("neither node-3 nor node-2 gets it")
                .isEqualTo(1);
        assertThat(leadsSoon(cluster, 3, 2 * TIMEOUT + 3 * HANDBACK)).isTrue();
    }

    @Test
    void withoutANameItGoesToTheHighestOfTheOthers() {
        TestCluster cluster = led(3);

        cluster.transfer(3, 0);

        assertThat(leadsSoon(cluster, 2, A_FEW_ROUND_TRIPS)).isTrue();
    }

    @Test
    void anOperatorCanGiveItBackAtAnyTimeAndThenTheHighestIdCountsAsBefore() {
        TestCluster cluster = led(3);
        cluster.transfer(3, 2);
        leadsSoon(cluster, 2, A_FEW_ROUND_TRIPS);
        cluster.run(TIMEOUT);

        cluster.transfer(2, 3);

        assertThat(leadsSoon(cluster, 3, A_FEW_ROUND_TRIPS)).isTrue();
        cluster.run(TIMEOUT);
        cluster.crash(3);
        assertThat(cluster.awaitLeader(3 * HEARTBEAT))
                .as("node-2 has not been put aside")
                .isEqualTo(2);
    }

    @Test
    void theOperatorsWordHoldsWhenTheSuccessorFails() {
        TestCluster cluster = led(3);
        cluster.transfer(3, 2);
        leadsSoon(cluster, 2, A_FEW_ROUND_TRIPS);
        cluster.run(TIMEOUT);

        cluster.crash(2);

        assertThat(cluster.awaitLeader(3 * HEARTBEAT)).isEqualTo(1);
        cluster.run(10 * HANDBACK);
        assertThat(cluster.settledLeader()).isEqualTo(1);
    }

    @Test
    void theOneThatGaveItAwayLeadsAgainIfNobodyElseCan() {
        TestCluster cluster = led(3);
        cluster.transfer(3, 2);
        leadsSoon(cluster, 2, A_FEW_ROUND_TRIPS);
        cluster.node(1).degrade();
        cluster.run(TIMEOUT);

        cluster.crash(2);
        cluster.start(2);
        cluster.node(2).degrade();
        cluster.run(TIMEOUT);
        cluster.crash(1, 2);
        cluster.start(1);

        assertThat(cluster.awaitLeader(4 * TIMEOUT)).isIn(1, 3);
    }

    @Test
    void oneThatDoesNotLeadSaysWhoDoes() {
        TestCluster cluster = led(3);

        cluster.transfer(1, 2);

        assertThat(failures(cluster, 1)).containsExactly("node-3 leads: do it there");
        cluster.crash(2, 3);
        cluster.run(TIMEOUT);
        cluster.transfer(1, 0);
        assertThat(failures(cluster, 1)).last().isEqualTo("node-1 knows no leader now");
    }

    @Test
    void oneThatCannotLeadIsNamedWithItsReason() {
        TestCluster cluster = led(3);

        cluster.transfer(3, 9);
        assertThat(failures(cluster, 3))
                .last()
                .isEqualTo("node-9 is no voter of this cluster; node-1, node-2, node-3 are");
        cluster.transfer(3, 3);
        assertThat(failures(cluster, 3)).last().isEqualTo("node-3 leads already");

        cluster.node(1).degrade();
        cluster.run(HEARTBEAT);
        cluster.transfer(3, 1);
        assertThat(failures(cluster, 3)).last().isEqualTo("node-3 continues to lead: node-1 is degraded");

        cluster.node(2).handle(new ElectionEvent.DiskChanged(true, false), cluster.now());
        cluster.run(HEARTBEAT);
        cluster.transfer(3, 2);
        assertThat(failures(cluster, 3)).last().isEqualTo("node-3 continues to lead: node-2 has a full or slow disk");

        cluster.crash(2);
        cluster.run(HEARTBEAT);
        cluster.transfer(3, 2);
        assertThat(failures(cluster, 3)).last().isEqualTo("node-3 continues to lead: node-2 is not connected");
        assertThat(cluster.node(3).effects(StopAdmitting.class)).isEmpty();
    }

    @Test
    void oneThatIsTooFarBehindIsWaitedForAnElectionTimeout() {
        TestCluster cluster = led(3);
        cluster.node(2).replicates = false;
        cluster.node(3).grow(5);
        cluster.run(5 * HEARTBEAT);

        cluster.transfer(3, 2);
        cluster.transfer(3, 1);
        assertThat(failures(cluster, 3)).containsExactly("node-3 is handing over already");
        cluster.run(TIMEOUT + MS);

        assertThat(failures(cluster, 3)).last().isEqualTo("node-3 continues to lead: node-2 is too far behind");
    }
}
