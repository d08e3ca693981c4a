package io.ngrid.replication.core;

import static io.ngrid.replication.core.TestReplica.LAG_TIMEOUT;
import static io.ngrid.replication.core.TestReplica.THREE;
import static io.ngrid.replication.core.TestReplica.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.spi.Configuration;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.Member;
import io.ngrid.spi.VoterSet;
import io.ngrid.spi.replication.ReplicationEvent;
import io.ngrid.spi.replication.ReplicationEvent.Proposal;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * [M3] Node-1, the leader, changes the voters and W. Both the old and the new quorums are required during the change.
 */
class VoterChangeTest {
    private static final Member FOUR = SimCluster.member(4);
    private static final Member FIVE = SimCluster.member(5);
    private static final Configuration BEFORE = SimCluster.configuration(3, 0).atLevel(2);
    private static final long JOINT = 4;

    private final TestReplica leader = new TestReplica(1);

    /** Node-1 leads epoch 2, with its no-op at index 2 and the feature level entry at index 3. */
    @BeforeEach
    void becomeLeader() {
        leader.connect(TWO, THREE, FOUR, FIVE);
        leader.lead(2);
        propose(BEFORE);
        leader.flush();
        leader.accept(TWO, 2, 3);
        assertThat(leader.core.view().commitIndex()).isEqualTo(3);
    }

    private void propose(Configuration configuration) {
        leader.handle(
                new ReplicationEvent.Proposed(List.of(new Proposal(EntryKind.CONFIGURATION, configuration.encode()))));
    }

    private Configuration beginChange(int quorum, Member... voters) {
        Configuration joint = BEFORE.changedTo(new VoterSet(List.of(voters), quorum), null);
        propose(joint);
        leader.flush();
        return joint;
    }

    private Configuration configuration() {
        return leader.core.view().configuration();
    }

    @Test
    void jointEntryNeedsBothSetsThenOnlyNewSetCounts() {
        Configuration joint = beginChange(0, TestReplica.SELF, FOUR, FIVE);
        leader.accept(TWO, 2, JOINT);
        leader.accept(THREE, 2, JOINT);
        assertThat(leader.core.view().commitIndex())
                .as("the new voters lack the entry")
                .isEqualTo(3);
        assertThat(configuration()).isEqualTo(joint);

        leader.accept(FIVE, 2, JOINT);
        assertThat(leader.core.view().commitIndex()).isEqualTo(JOINT);
        assertThat(configuration()).isEqualTo(joint.settled());

        leader.flush();
        leader.accept(TWO, 2, JOINT + 1);
        leader.accept(THREE, 2, JOINT + 1);
        assertThat(leader.core.view().commitIndex())
                .as("the old voters are learners now")
                .isEqualTo(JOINT);
        leader.accept(FOUR, 2, JOINT + 1);
        assertThat(leader.core.view().commitIndex()).isEqualTo(JOINT + 1);
    }

    /** Earlier writes were acknowledged with two copies and must now reach three. */
    @Test
    void largerReplicationQuorumAppliesOnceLogIsReplicatedToIt() {
        Configuration joint = beginChange(3, TestReplica.SELF, TWO, THREE);
        leader.accept(TWO, 2, JOINT);
        assertThat(leader.core.view().commitIndex()).isEqualTo(JOINT);
        assertThat(leader.core.view().answerableIndex()).isEqualTo(3);
        assertThat(configuration()).isEqualTo(joint);

        leader.accept(THREE, 2, JOINT);
        assertThat(configuration()).isEqualTo(joint.settled());
        assertThat(leader.core.view().answerableIndex()).isEqualTo(JOINT);
    }

    @Test
    void revertsChangeWhenNewVotersDoNotKeepUp() {
        Configuration joint = beginChange(3, TestReplica.SELF, TWO, THREE);
        leader.accept(TWO, 2, JOINT);
        leader.now += LAG_TIMEOUT - 1;
        leader.tick();
        assertThat(configuration()).isEqualTo(joint);
        assertThat(leader.core.nextTickNanos()).isLessThanOrEqualTo(leader.now + 1);

        leader.now += 1;
        leader.tick();
        assertThat(configuration()).isEqualTo(BEFORE);
    }

    @Test
    void nextLeaderCompletesChangeOnceItsNoOpCommits() {
        Configuration joint = beginChange(0, TestReplica.SELF, TWO, FOUR);
        leader.follow(3, TWO);
        leader.lead(4);
        leader.flush();
        assertThat(configuration()).isEqualTo(joint);
        leader.accept(TWO, 4, JOINT);
        assertThat(configuration()).as("nothing of this epoch is committed").isEqualTo(joint);
        leader.accept(TWO, 4, JOINT + 1);
        assertThat(configuration()).isEqualTo(joint.settled());
    }
}
