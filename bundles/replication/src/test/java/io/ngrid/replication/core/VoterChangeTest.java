package io.ngrid.replication.core;

import static io.ngrid.replication.core.Solo.PATIENCE;
import static io.ngrid.replication.core.Solo.THREE;
import static io.ngrid.replication.core.Solo.TWO;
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

/** [M3] A leader, node-1, changes voters and W: each quorum is needed before and after. */
class VoterChangeTest {
    private static final Member FOUR = SimCluster.member(4);
    private static final Member FIVE = SimCluster.member(5);
    private static final Configuration BEFORE = SimCluster.configuration(3, 0).atLevel(2);
    private static final long JOINT = 4;

    private final Solo leader = new Solo(1);

    /** It leads epoch 2 with a no-op at 2, and the feature level at 3. */
    @BeforeEach
    void leads() {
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

    private Configuration begin(int quorum, Member... voters) {
        Configuration joint = BEFORE.changedTo(new VoterSet(List.of(voters), quorum), null);
        propose(joint);
        leader.flush();
        return joint;
    }

    private Configuration present() {
        return leader.core.view().configuration();
    }

    @Test
    void anEntryIsCommittedByBothSetsAndThenTheNewOneIsAlone() {
        Configuration joint = begin(0, Solo.SELF, FOUR, FIVE);
        leader.accept(TWO, 2, JOINT);
        leader.accept(THREE, 2, JOINT);
        assertThat(leader.core.view().commitIndex()).as("the new ones lack it").isEqualTo(3);
        assertThat(present()).isEqualTo(joint);

        leader.accept(FIVE, 2, JOINT);
        assertThat(leader.core.view().commitIndex()).isEqualTo(JOINT);
        assertThat(present()).isEqualTo(joint.settled());

        leader.flush();
        leader.accept(TWO, 2, JOINT + 1);
        leader.accept(THREE, 2, JOINT + 1);
        assertThat(leader.core.view().commitIndex())
                .as("those are learners now")
                .isEqualTo(JOINT);
        leader.accept(FOUR, 2, JOINT + 1);
        assertThat(leader.core.view().commitIndex()).isEqualTo(JOINT + 1);
    }

    /** What was answered before is on two disks, and is to be on three. */
    @Test
    void aLargerReplicationQuorumCountsWhenEverythingIsOnSoManyDisks() {
        Configuration joint = begin(3, Solo.SELF, TWO, THREE);
        leader.accept(TWO, 2, JOINT);
        assertThat(leader.core.view().commitIndex()).isEqualTo(JOINT);
        assertThat(leader.core.view().answerableIndex()).isEqualTo(3);
        assertThat(present()).isEqualTo(joint);

        leader.accept(THREE, 2, JOINT);
        assertThat(present()).isEqualTo(joint.settled());
        assertThat(leader.core.view().answerableIndex()).isEqualTo(JOINT);
    }

    @Test
    void aChangeIsTakenBackWhenTooFewOfTheNewVotersFollow() {
        Configuration joint = begin(3, Solo.SELF, TWO, THREE);
        leader.accept(TWO, 2, JOINT);
        leader.now += PATIENCE - 1;
        leader.tick();
        assertThat(present()).isEqualTo(joint);
        assertThat(leader.core.nextTickNanos()).isLessThanOrEqualTo(leader.now + 1);

        leader.now += 1;
        leader.tick();
        assertThat(present()).isEqualTo(BEFORE);
    }

    @Test
    void theNextLeaderEndsAChangeOnceItsOwnEntryIsCommitted() {
        Configuration joint = begin(0, Solo.SELF, TWO, FOUR);
        leader.follow(3, TWO);
        leader.lead(4);
        leader.flush();
        assertThat(present()).isEqualTo(joint);
        leader.accept(TWO, 4, JOINT);
        assertThat(present()).as("nothing of this epoch is committed").isEqualTo(joint);
        leader.accept(TWO, 4, JOINT + 1);
        assertThat(present()).isEqualTo(joint.settled());
    }
}
