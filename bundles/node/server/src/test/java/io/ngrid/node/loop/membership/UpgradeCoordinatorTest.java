package io.ngrid.node.loop.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.NodeInfo;
import io.ngrid.node.loop.leader.LeaderScript;
import io.ngrid.node.loop.peer.Connections;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.Member;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.transport.Peer;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class UpgradeCoordinatorTest {
    private static final long SETTLE = 1_000;

    private final Member one = LeaderScript.member(1);
    private final Member two = LeaderScript.member(2);
    private final Member three = LeaderScript.member(3);
    private final Configuration voters = new Configuration(new ClusterId(new UUID(1, 1)), List.of(one, two, three), 0);
    private final Connections connections = new Connections();
    private final UpgradeCoordinator upgrades = new UpgradeCoordinator(three.node(), 1, SETTLE, connections, 0);

    private void connect(Member member, int knownLevel, long now) {
        connections.connected(member);
        upgrades.connected(
                new Peer(new NodeInfo(member.node(), "host", 7400), member.storage(), voters.cluster(), knownLevel),
                now);
    }

    @Test
    void settlesOnLevelThatAllVotersSupport() {
        connect(one, 0, 0);
        connect(two, 1, 0);
        assertThat(upgrades.commonLevel(voters)).isZero();
        assertThat(upgrades.blockers(voters)).isEqualTo("node-1 supports level 0: upgrade it");

        connect(one, 1, 5_000);
        assertThat(upgrades.commonLevel(voters)).isEqualTo(1);
        assertThat(upgrades.blockers(voters)).isEmpty();
        assertThat(upgrades.isSettled(voters, 5_000 + SETTLE - 1)).isFalse();
        assertThat(upgrades.isSettled(voters, 5_000 + SETTLE)).isTrue();
    }

    @Test
    void disconnectedVoterBlocksUpgradeButReconnectKeepsSettleTime() {
        connect(one, 1, 0);
        connect(two, 1, 0);
        connections.disconnected(one);
        assertThat(upgrades.isSettled(voters, 9_000)).isFalse();
        assertThat(upgrades.blockers(voters)).isEqualTo("node-1 is unreachable");

        connect(one, 1, 9_000);
        assertThat(upgrades.isSettled(voters, 9_000)).isTrue();
    }

    @Test
    void downgradeRestartsSettlePeriod() {
        connect(one, 1, 0);
        connect(two, 1, 0);
        connect(one, 0, 9_000);
        assertThat(upgrades.commonLevel(voters)).isZero();
        connect(one, 1, 9_500);
        assertThat(upgrades.isSettled(voters, 9_600)).isFalse();
    }

    @Test
    void ignoresLevelAdvertisedByAnotherStorage() {
        connect(one, 1, 0);
        connect(two, 1, 0);
        connect(new Member(one.node(), new StorageId(new UUID(0, 99))), 1, 0);
        assertThat(upgrades.commonLevel(voters)).isZero();
    }

    @Test
    void reportsOlderPeerOnlyWhileConnected() {
        connect(one, 0, 0);
        assertThat(upgrades.peersBelow(0)).isEmpty();
        assertThat(upgrades.peersBelow(1)).containsExactly(one);
        connections.disconnected(one);
        assertThat(upgrades.peersBelow(1)).isEmpty();
    }

    @Test
    void olderLearnerBlocksUntilItHasBeenAbsentOrUpgradedForTheSettlePeriod() {
        Member learner = LeaderScript.member(4);
        connect(one, 1, 0);
        connect(two, 1, 0);
        connect(learner, 0, 0);
        upgrades.observeLearners(voters, 9_000);
        assertThat(upgrades.automaticLevel(voters)).isZero();
        assertThat(upgrades.olderNodes(voters)).isEqualTo("the learner node-4 supports level 0: upgrade it");
        assertThat(upgrades.blockers(voters)).as("for level-raise").isEmpty();
        assertThat(upgrades.lockedOut(1, voters)).endsWith("until you upgrade them: node-4");

        connections.disconnected(learner);
        assertThat(upgrades.automaticLevel(voters)).isEqualTo(1);
        assertThat(upgrades.isSettled(voters, 9_000 + SETTLE - 1))
                .as("it may be restarting")
                .isFalse();
        assertThat(upgrades.isSettled(voters, 9_000 + SETTLE)).isTrue();
    }

    @Test
    void newLearnerOfTheCurrentReleasePostponesNothing() {
        connect(one, 1, 0);
        connect(two, 1, 0);
        connect(LeaderScript.member(4), 1, SETTLE);
        upgrades.observeLearners(voters, SETTLE);

        assertThat(upgrades.isSettled(voters, SETTLE)).isTrue();
    }

    @Test
    void checksPeriodicallyAndOnlyBelowHighestLevel() {
        assertThat(upgrades.isDue(1, 1_000_000_000L)).isFalse();
        assertThat(upgrades.isDue(0, 1_000_000_000L)).isTrue();
        assertThat(upgrades.isDue(0, 1_000_000_001L)).isFalse();
    }
}
