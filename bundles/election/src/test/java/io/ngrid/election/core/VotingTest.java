package io.ngrid.election.core;

import static io.ngrid.election.core.CoreFixture.LOG;
import static io.ngrid.election.core.CoreFixture.granted;
import static io.ngrid.election.core.CoreFixture.leaderHeartbeat;
import static io.ngrid.election.core.CoreFixture.only;
import static io.ngrid.election.core.CoreFixture.sent;
import static io.ngrid.election.core.TestCluster.TIMEOUT;
import static io.ngrid.election.core.TestCluster.member;
import static io.ngrid.election.core.TestCluster.wiped;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.spi.LogPosition;
import io.ngrid.spi.election.ElectionEffect;
import io.ngrid.spi.election.ElectionEffect.Follow;
import io.ngrid.spi.election.ElectionEffect.PersistVote;
import io.ngrid.spi.election.ElectionEvent;
import io.ngrid.spi.election.ElectionOptions;
import io.ngrid.spi.election.Role;
import io.ngrid.spi.election.Vote;
import io.ngrid.spi.message.ElectionRequest;
import io.ngrid.spi.message.ElectionResponse;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** [E1], [E2] and [M4] on the voter. */
class VotingTest {
    private static final LogPosition BEHIND = new LogPosition(4, 8);
    private static final LogPosition OLDER_BUT_LONGER = new LogPosition(3, 1000);

    @Test
    void persistsVoteAndNotifiesReplicationBeforeResponding() {
        CoreFixture node = new CoreFixture().loseLeader();

        List<ElectionEffect> effects = node.receive(node.vote(6, LOG), member(3));

        assertThat(effects.subList(0, 2)).containsExactly(new PersistVote(Vote.of(6, member(3))), new Follow(6, null));
        assertThat(effects.get(2)).isInstanceOf(ElectionEffect.Send.class);
        assertThat(granted(effects)).isTrue();
    }

    @Test
    void grantsOneVotePerEpoch() {
        CoreFixture node = new CoreFixture().loseLeader();
        assertThat(granted(node.receive(node.vote(6, LOG), member(3)))).isTrue();

        List<ElectionEffect> again = node.receive(node.vote(6, LOG), member(3));
        List<ElectionEffect> other = node.receive(node.vote(6, LOG), member(1));

        assertThat(granted(again)).as("a repeated request").isTrue();
        assertThat(granted(other)).isFalse();
        assertThat(only(again, PersistVote.class)).isEmpty();
        assertThat(only(other, PersistVote.class)).isEmpty();
        assertThat(granted(node.receive(node.vote(7, LOG), member(1)))).isTrue();
    }

    @Test
    void H23_rejectsStaleLogButAdoptsItsEpoch() {
        for (LogPosition last : List.of(BEHIND, OLDER_BUT_LONGER, LogPosition.ZERO)) {
            CoreFixture node = new CoreFixture().loseLeader();
            assertThat(granted(node.receive(node.preVote(6, last), member(3)))).isFalse();

            List<ElectionEffect> effects = node.receive(node.vote(6, last), member(3));

            assertThat(granted(effects)).isFalse();
            assertThat(effects.get(0)).isEqualTo(new PersistVote(new Vote(6, null)));
        }
    }

    @Test
    void rejectsVoteInPastEpoch() {
        CoreFixture node = new CoreFixture().loseLeader();

        List<ElectionEffect> effects = node.receive(node.vote(4, LOG), member(3));

        assertThat(granted(effects)).isFalse();
        assertThat(sent(effects, ElectionResponse.class).get(0).epoch()).isEqualTo(5);
    }

    @Test
    void preVoteIsNotBinding() {
        CoreFixture node = new CoreFixture().loseLeader();

        List<ElectionEffect> first = node.receive(node.preVote(6, LOG), member(3));
        List<ElectionEffect> second = node.receive(node.preVote(6, LOG), member(1));

        assertThat(granted(first)).isTrue();
        assertThat(granted(second)).isTrue();
        assertThat(only(first, PersistVote.class)).isEmpty();
        assertThat(node.core.view().epoch()).isEqualTo(5);
    }

    /** [E3] Otherwise a slightly later candidate would depose the winner of an election in progress. */
    @Test
    void withholdsPreVotesForHalfATimeoutAfterVoting() {
        CoreFixture node = new CoreFixture().loseLeader();
        node.receive(node.vote(6, LOG), member(1));
        node.now += TIMEOUT / 2 - 1;

        assertThat(granted(node.receive(node.preVote(7, LOG), member(3)))).isFalse();
        assertThat(granted(node.receive(node.preVote(7, LOG), member(1))))
                .as("the candidate that it voted for, which did not win")
                .isTrue();
        assertThat(granted(node.receive(node.vote(7, LOG), member(3))))
                .as("a candidate that has won the pre-vote")
                .isTrue();

        node.now += TIMEOUT / 2;
        assertThat(granted(node.receive(node.preVote(8, LOG), member(1)))).isTrue();
    }

    @Test
    void grantsPreVoteOnceElectedLeaderIsLost() {
        CoreFixture node = new CoreFixture().loseLeader();
        node.receive(node.vote(6, LOG), member(1));
        node.receive(leaderHeartbeat(1, 6), member(1));
        node.receive(CoreFixture.leaderlessHeartbeat(1, 6, LOG), member(1)); // it has stepped down

        assertThat(granted(node.receive(node.preVote(7, LOG), member(3)))).isTrue();
    }

    @Test
    void candidateWithholdsPreVotesUntilItFails() {
        CoreFixture node = new CoreFixture();
        ElectionRequest vote = CoreFixture.request(node.receive(CoreFixture.grant(node.campaign()), member(1)), 1);
        assertThat(vote.preVote()).isFalse();

        assertThat(granted(node.receive(node.preVote(7, LOG), member(3)))).isFalse();

        node.receive(CoreFixture.refuse(vote), member(1));
        assertThat(node.core.view().role()).isEqualTo(Role.FOLLOWER);
        assertThat(granted(node.receive(node.preVote(7, LOG), member(3)))).isTrue();
    }

    /** [E4] Pre-votes are not binding, and two candidates would split the vote. */
    @Test
    void preCandidateYieldsToHigherId() {
        CoreFixture node = new CoreFixture();
        ElectionRequest preVote = node.campaign();
        node.handle(new ElectionEvent.Connected(member(3)));

        assertThat(granted(node.receive(node.preVote(6, LOG), member(3)))).isTrue();

        assertThat(node.core.view().role()).isEqualTo(Role.FOLLOWER);
        node.receive(CoreFixture.grant(preVote), member(1));
        assertThat(node.core.view().epoch()).as("too late").isEqualTo(5);
    }

    @Test
    void preCandidateDoesNotYieldToLowerIdOrStaleLog() {
        CoreFixture node = new CoreFixture();
        ElectionRequest preVote = node.campaign();

        node.receive(node.preVote(6, LOG), member(1));
        node.receive(node.preVote(6, BEHIND), member(3));

        assertThat(node.core.view().role()).isEqualTo(Role.CANDIDATE);
        node.receive(CoreFixture.grant(preVote), member(1));
        assertThat(node.core.view().epoch()).isEqualTo(6);
    }

    /** One of five voters is dead and the other votes are split. The candidate does not wait for the dead voter. */
    @Test
    void abandonsCandidacyThatCannotWin() {
        CoreFixture node = new CoreFixture(member(2), CoreFixture.voters(1, 2, 3, 4, 5)).loseLeader();
        for (int i : new int[] {1, 3, 4}) {
            node.handle(new ElectionEvent.Connected(member(i)));
            node.receive(CoreFixture.leaderlessHeartbeat(i, 5, LOG), member(i));
        }
        ElectionRequest preVote = node.campaignAfterFallback();
        ElectionRequest vote = null;
        for (int i : new int[] {1, 3}) {
            List<ElectionEffect> effects = node.receive(CoreFixture.grant(preVote), member(i));
            vote = i == 3 ? CoreFixture.request(effects, 1) : null;
        }
        node.receive(CoreFixture.grant(vote), member(1));
        node.receive(CoreFixture.refuse(vote), member(3));
        assertThat(node.core.view().role()).isEqualTo(Role.CANDIDATE);

        node.receive(CoreFixture.refuse(vote), member(4));

        assertThat(node.core.view().role()).isEqualTo(Role.FOLLOWER);
    }

    @Test
    void configurationChangeEndsCandidacy() {
        CoreFixture node = new CoreFixture();
        ElectionRequest preVote = node.campaign();

        node.handle(new ElectionEvent.Configured(CoreFixture.voters(1, 2, 3, 4)));

        assertThat(node.core.view().role()).isEqualTo(Role.FOLLOWER);
        assertThat(node.receive(CoreFixture.grant(preVote), member(1))).isEmpty();
    }

    @Test
    void followerOfLiveLeaderRejectsVotesAndKeepsEpoch() {
        CoreFixture node = new CoreFixture().loseLeader();
        node.receive(leaderHeartbeat(1, 5), member(1));
        node.now += TIMEOUT - 1;

        List<ElectionEffect> vote = node.receive(node.vote(9, LOG), member(3));
        List<ElectionEffect> preVote = node.receive(node.preVote(9, LOG), member(3));

        assertThat(granted(vote)).isFalse();
        assertThat(granted(preVote)).isFalse();
        assertThat(only(vote, PersistVote.class)).isEmpty();
        assertThat(node.core.view().epoch()).isEqualTo(5);
        assertThat(node.core.view().leader()).isEqualTo(member(1).node());
    }

    @Test
    void replicationRequestResetsLeaderTimeout() {
        CoreFixture node = new CoreFixture().loseLeader();
        node.receive(leaderHeartbeat(1, 5), member(1));
        node.now += TIMEOUT - 1;
        node.handle(new ElectionEvent.LeaderSeen(member(1), 5));
        node.now += TIMEOUT - 1;

        assertThat(granted(node.receive(node.vote(9, LOG), member(3)))).isFalse();

        node.now += 1;
        assertThat(granted(node.receive(node.vote(9, LOG), member(3)))).isTrue();
    }

    @Test
    void rejectsVotesDuringFirstTimeout() {
        CoreFixture node = new CoreFixture();
        node.now += TIMEOUT - 1;

        assertThat(granted(node.receive(node.vote(9, LOG), member(3)))).isFalse();
        assertThat(granted(node.receive(node.preVote(9, LOG), member(3)))).isFalse();
        assertThat(node.core.view().epoch()).isEqualTo(5);

        node.now += 1;
        assertThat(granted(node.receive(node.preVote(9, LOG), member(3)))).isTrue();
    }

    @Test
    void grantsVotesEarlyWhenNoVoterHasLeader() {
        CoreFixture node = new CoreFixture();
        node.receive(CoreFixture.leaderlessHeartbeat(1, 5, LOG), member(1));
        assertThat(granted(node.receive(node.vote(9, LOG), member(3)))).isFalse();

        node.receive(CoreFixture.leaderlessHeartbeat(3, 5, LOG), member(3));
        assertThat(granted(node.receive(node.vote(9, LOG), member(3)))).isTrue();
    }

    @Test
    void respondsEvenIfNeitherNodeIsVoterInItsLog() {
        CoreFixture node = new CoreFixture(member(2), CoreFixture.voters(1, 3, 5)).loseLeader();

        assertThat(granted(node.receive(node.vote(6, LOG), member(4)))).isTrue();
    }

    @Test
    void distinguishesTwoStoragesOfOneNode() { // during a replacement both may campaign
        CoreFixture node = new CoreFixture().loseLeader();
        assertThat(granted(node.receive(node.vote(6, LOG), wiped(3)))).isTrue();
        assertThat(granted(node.receive(node.vote(6, LOG), member(3)))).isFalse();
    }

    @Test
    void H24_ignoresVoteFromWipedVoter() {
        CoreFixture candidate = new CoreFixture();
        ElectionRequest preVote = candidate.campaign();
        candidate.receive(CoreFixture.grant(preVote), wiped(3));
        assertThat(candidate.core.view().epoch()).as("no pre-vote counted").isEqualTo(5);
        ElectionRequest vote = CoreFixture.request(candidate.receive(CoreFixture.grant(preVote), member(1)), 3);
        candidate.receive(CoreFixture.grant(vote), wiped(3));
        assertThat(candidate.core.view().role()).isEqualTo(Role.CANDIDATE);
        candidate.receive(CoreFixture.grant(vote), member(3));
        assertThat(candidate.core.view().role()).isEqualTo(Role.LEADER);
    }

    @Test
    void H24_rejectsPersistedEpochOlderThanLog() {
        assertThatThrownBy(() -> new ElectionCore(
                        new ElectionOptions(
                                member(2),
                                new Vote(3, null),
                                CoreFixture.voters(1, 2, 3),
                                LOG,
                                1,
                                5,
                                ElectionOptions.NEVER,
                                false),
                        new Random(1),
                        0))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("4:9")
                .hasMessageContaining("3");
    }

    @Test
    void H24_votesNeverMoveBackwards() {
        Ballot ballot = new Ballot(Vote.of(5, member(1)));

        assertThatThrownBy(() -> ballot.update(4, null)).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> ballot.update(5, member(2))).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> ballot.update(5, null)).isInstanceOf(IllegalStateException.class);
        assertThat(ballot.update(5, member(1))).isFalse();
        assertThat(ballot.update(6, null)).isTrue();
    }

    @Test
    void failsOnTwoLeadersInOneEpoch() {
        CoreFixture node = new CoreFixture().loseLeader();
        node.receive(leaderHeartbeat(1, 6), member(1));
        node.loseLeader();

        assertThatThrownBy(() -> node.handle(new ElectionEvent.LeaderSeen(member(3), 6)))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll("6", "node-1", "node-3");
    }

    @Test
    void degradedNodeNeitherGrantsNorPersistsVotes() {
        CoreFixture node = new CoreFixture().loseLeader();
        node.handle(new ElectionEvent.Degraded(CoreFixture.LOG));

        List<ElectionEffect> vote = node.receive(node.vote(6, LOG), member(3));
        List<ElectionEffect> leader = node.receive(leaderHeartbeat(1, 7), member(1));

        assertThat(granted(vote)).isFalse();
        assertThat(only(vote, PersistVote.class)).isEmpty();
        assertThat(only(leader, PersistVote.class)).isEmpty();
        assertThat(only(leader, Follow.class)).contains(new Follow(7, member(1).node()));
    }
}
