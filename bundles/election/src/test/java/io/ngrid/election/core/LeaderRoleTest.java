package io.ngrid.election.core;

import static io.ngrid.election.core.CoreFixture.LOG;
import static io.ngrid.election.core.CoreFixture.echo;
import static io.ngrid.election.core.CoreFixture.grant;
import static io.ngrid.election.core.CoreFixture.leaderHeartbeat;
import static io.ngrid.election.core.CoreFixture.only;
import static io.ngrid.election.core.CoreFixture.request;
import static io.ngrid.election.core.CoreFixture.sent;
import static io.ngrid.election.core.TestCluster.HEARTBEAT;
import static io.ngrid.election.core.TestCluster.MS;
import static io.ngrid.election.core.TestCluster.TIMEOUT;
import static io.ngrid.election.core.TestCluster.member;
import static io.ngrid.election.core.TestCluster.wiped;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.spi.LogPosition;
import io.ngrid.spi.StateHash;
import io.ngrid.spi.election.ElectionEffect;
import io.ngrid.spi.election.ElectionEffect.Echoed;
import io.ngrid.spi.election.ElectionEffect.Follow;
import io.ngrid.spi.election.ElectionEffect.Lead;
import io.ngrid.spi.election.ElectionEffect.PersistVote;
import io.ngrid.spi.election.ElectionEvent;
import io.ngrid.spi.election.ElectionOptions;
import io.ngrid.spi.election.Role;
import io.ngrid.spi.election.Vote;
import io.ngrid.spi.message.ElectionRequest;
import io.ngrid.spi.message.ElectionResponse;
import io.ngrid.spi.message.Heartbeat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** [E1], [E3], [E5] and [L1] on the candidate and the leader. */
class LeaderRoleTest {
    @Test
    void persistsNewEpochAfterPreVoteAndBeforeRequestingVotes() {
        CoreFixture node = new CoreFixture();
        ElectionRequest preVote = node.campaign();
        assertThat(preVote).isEqualTo(new ElectionRequest(true, 6, LOG, 1, false));
        assertThat(node.core.view().epoch()).isEqualTo(5);

        List<ElectionEffect> effects = node.receive(grant(preVote), member(1));

        assertThat(effects.subList(0, 2)).containsExactly(new PersistVote(Vote.of(6, member(2))), new Follow(6, null));
        assertThat(sent(effects, ElectionRequest.class))
                .hasSize(2)
                .allMatch(request -> !request.preVote() && request.epoch() == 6);
    }

    @Test
    void singleNodeLeadsImmediately() {
        ElectionCore core = new ElectionCore(
                new ElectionOptions(
                        member(1),
                        new Vote(1, null),
                        CoreFixture.voters(1),
                        LogPosition.ZERO,
                        10,
                        50,
                        ElectionOptions.NEVER,
                        false),
                new Random(1),
                0);

        List<ElectionEffect> effects = core.handle(new ElectionEvent.Tick(), 0);

        assertThat(effects)
                .startsWith(
                        new Follow(1, null),
                        new PersistVote(Vote.of(2, member(1))),
                        new Follow(2, null),
                        new Lead(2, false));
        assertThat(core.nextTickNanos()).isEqualTo(10);
    }

    /** Its peers may know that it was rolled back to a time when it was the only voter [M8]. */
    @Test
    void singleNodeWaitsForExpectedPeers() {
        ElectionCore core = new ElectionCore(
                new ElectionOptions(
                        member(1),
                        new Vote(1, null),
                        CoreFixture.voters(1),
                        LogPosition.ZERO,
                        HEARTBEAT,
                        TIMEOUT,
                        ElectionOptions.NEVER,
                        true),
                new Random(1),
                0);
        core.handle(new ElectionEvent.Tick(), 0);
        core.handle(new ElectionEvent.Connected(member(2)), TIMEOUT - 1);
        assertThat(core.view().role()).isEqualTo(Role.FOLLOWER);
        core.handle(new ElectionEvent.Tick(), TIMEOUT);
        assertThat(core.view().role()).isEqualTo(Role.LEADER);
    }

    @Test
    void ignoresResponseToEarlierCandidacy() {
        CoreFixture node = new CoreFixture();
        ElectionRequest first = node.campaign();
        node.now += TIMEOUT;
        node.handle(new ElectionEvent.Tick()); // abandons the candidacy
        assertThat(node.core.view().role()).isEqualTo(Role.FOLLOWER);
        node.receive(CoreFixture.leaderlessHeartbeat(1, 5, LOG), member(1));
        node.now += 3 * HEARTBEAT;
        ElectionRequest second = request(node.handle(new ElectionEvent.Tick()), 1);
        assertThat(second.attempt()).isGreaterThan(first.attempt());

        node.receive(grant(first), member(1));

        assertThat(node.core.view().epoch()).isEqualTo(5);
    }

    @Test
    void resendsUnansweredRequestsWithHeartbeats() {
        CoreFixture node = new CoreFixture();
        ElectionRequest first = node.campaign();
        node.receive(new ElectionResponse(true, 6, first.attempt(), false, 5), member(3));
        node.now += HEARTBEAT;

        assertThat(sent(node.handle(new ElectionEvent.Tick()), ElectionRequest.class))
                .containsExactly(first);
    }

    @Test
    void adoptsHigherEpochFromRejection() {
        CoreFixture node = new CoreFixture();
        ElectionRequest first = node.campaign();

        List<ElectionEffect> effects =
                node.receive(new ElectionResponse(true, 6, first.attempt(), false, 8), member(1));

        assertThat(effects).startsWith(new PersistVote(new Vote(8, null)), new Follow(8, null));
        assertThat(request(effects, 1).epoch()).isEqualTo(9);
    }

    @Test
    void leaderStepsDownOnHigherEpoch() {
        CoreFixture node = new CoreFixture().becomeLeader();

        List<ElectionEffect> effects = node.handle(new ElectionEvent.EpochSeen(9));

        assertThat(effects).startsWith(new PersistVote(new Vote(9, null)), new Follow(9, null));
        assertThat(sent(effects, Heartbeat.class)).hasSize(2).allMatch(h -> h.leader() == null && h.lostLeader());
    }

    @Test
    void followerOfLiveLeaderIgnoresHigherEpoch() {
        CoreFixture node = new CoreFixture().loseLeader();
        node.receive(leaderHeartbeat(1, 5), member(1));

        assertThat(node.handle(new ElectionEvent.EpochSeen(9))).isEmpty();
        node.receive(CoreFixture.leaderlessHeartbeat(3, 9, LOG), member(3));

        assertThat(node.core.view().leader()).isEqualTo(member(1).node());
        assertThat(node.core.view().epoch()).isEqualTo(5);
    }

    @Test
    void losesLeaderImmediatelyWhenItStepsDown() {
        CoreFixture node = new CoreFixture().loseLeader();
        node.receive(leaderHeartbeat(1, 5), member(1));

        List<ElectionEffect> effects = node.receive(CoreFixture.leaderlessHeartbeat(1, 5, LOG), member(1));

        assertThat(effects).startsWith(new Follow(5, null));
        assertThat(sent(effects, Heartbeat.class)).hasSize(2).allMatch(Heartbeat::lostLeader);
    }

    @Test
    void repliesImmediatelyWithoutRequestingReply() {
        CoreFixture node = new CoreFixture().loseLeader();
        Heartbeat h = leaderHeartbeat(1, 5);
        node.receive(h, member(1));

        Heartbeat probe = new Heartbeat(
                5,
                h.leader(),
                LOG,
                0,
                0,
                h.reachable(),
                false,
                false,
                true,
                false,
                77,
                0,
                0,
                true,
                StateHash.NONE,
                false,
                0,
                null);
        List<ElectionEffect> effects = node.receive(probe, member(1));

        assertThat(effects).hasSize(1);
        Heartbeat reply = sent(effects, Heartbeat.class).get(0);
        assertThat(reply.replyRequested()).isFalse();
        assertThat(reply.echoRound()).isEqualTo(77);
        assertThat(reply.echoEpoch()).isEqualTo(5);
    }

    @Test
    void everyReadGetsNewRound() {
        CoreFixture node = new CoreFixture().becomeLeader();

        for (int i = 0; i < 3; i++) {
            long round = node.core.nextRound();
            List<ElectionEffect> effects = node.handle(new ElectionEvent.RoundRequested());
            assertThat(sent(effects, Heartbeat.class))
                    .hasSize(2)
                    .allMatch(h -> h.round() == round && h.replyRequested());
        }
    }

    @Test
    void H35_countsOnlyEchoesFromVotersInCurrentEpoch() {
        CoreFixture node = new CoreFixture().becomeLeader();
        long round = node.core.nextRound();
        node.handle(new ElectionEvent.RoundRequested());

        assertThat(echoes(node.receive(echo(6, round, 5), member(1))))
                .as("received in another epoch")
                .isEmpty();
        assertThat(echoes(node.receive(echo(6, round + 1, 6), member(1))))
                .as("never sent")
                .isEmpty();
        assertThat(echoes(node.receive(echo(6, round, 6), wiped(1))))
                .as("storage replaced")
                .isEmpty();
        assertThat(echoes(node.receive(echo(6, round, 6), member(4))))
                .as("not a voter")
                .isEmpty();
        assertThat(echoes(node.receive(echo(6, round, 6), member(1)))).containsExactly(new Echoed(member(1), round));
        assertThat(echoes(node.receive(echo(6, round, 6), member(1))))
                .as("again")
                .isEmpty();

        List<ElectionEffect> fromHigherEpoch = node.receive(echo(7, round, 6), member(3));
        assertThat(echoes(fromHigherEpoch)).isEmpty();
        assertThat(node.core.view().role()).isEqualTo(Role.FOLLOWER);
    }

    @Test
    void H35_deposedLeaderConfirmsNothing() {
        CoreFixture node = new CoreFixture().becomeLeader();
        long round = node.core.nextRound();
        node.handle(new ElectionEvent.RoundRequested());
        node.receive(leaderHeartbeat(3, 7), member(3));

        assertThat(echoes(node.receive(echo(6, round, 6), member(1)))).isEmpty();
        assertThat(node.handle(new ElectionEvent.RoundRequested())).isEmpty();
    }

    @Test
    void lateEchoCountsOnlyWhileItsSenderFollows() {
        CoreFixture node = new CoreFixture().becomeLeader();
        long round = node.core.nextRound();
        node.handle(new ElectionEvent.RoundRequested());
        node.now += TIMEOUT - 1;
        node.handle(new ElectionEvent.Tick());

        assertThat(echoes(node.receive(echo(6, round, 6), member(1)))).hasSize(1);
        node.now += 1;
        node.handle(new ElectionEvent.Tick());
        assertThat(node.core.view().role()).isEqualTo(Role.LEADER);

        node.receive(CoreFixture.leaderlessHeartbeat(1, 6, LOG), member(1));

        assertThat(node.core.view().leader()).isNull();
    }

    @Test
    void echoesExtendLeadershipUntilExactDeadline() {
        CoreFixture node = new CoreFixture().becomeLeader();
        long echoedAt = node.now + TIMEOUT - 1;
        while (node.core.nextTickNanos() <= echoedAt) {
            node.now = node.core.nextTickNanos();
            node.handle(new ElectionEvent.Tick());
        }
        long round = node.core.nextRound();
        long sentAt = node.now = echoedAt;
        node.handle(new ElectionEvent.RoundRequested());
        node.receive(echo(6, round, 6), member(1));

        while (node.core.view().role() == Role.LEADER && node.now - sentAt < 2 * TIMEOUT) {
            node.now = node.core.nextTickNanos();
            node.handle(new ElectionEvent.Tick());
        }

        // Send times are rounded down to 1/64 of the timeout.
        assertThat(node.now).isBetween(sentAt + TIMEOUT - TIMEOUT / 64, sentAt + TIMEOUT);
    }

    @Test
    void roundHistoryIsBounded() {
        HeartbeatRounds rounds = new HeartbeatRounds(TIMEOUT);
        rounds.startEpoch();
        for (int i = 0; i < 100_000; i++) {
            rounds.begin(i * MS / 10);
        }

        assertThat(rounds.remembered()).isBetween(2, 66);
        assertThat(rounds.echo(member(1), 100_000)).isTrue();
        assertThat(rounds.isActive(member(1), 9_999 * MS)).isTrue();
    }

    @Test
    void configurationChangeEndsCandidacy() {
        CoreFixture node = new CoreFixture();
        ElectionRequest preVote = node.campaign();

        node.handle(new ElectionEvent.Configured(CoreFixture.voters(1, 2, 3, 4, 5)));
        node.receive(grant(preVote), member(1));

        assertThat(node.core.view().epoch()).isEqualTo(5);
    }

    @Test
    void rejectsIllegalRoleTransitions() {
        ElectionState state = new ElectionState(
                new ElectionOptions(
                        member(1),
                        new Vote(1, null),
                        CoreFixture.voters(1, 2, 3),
                        LogPosition.ZERO,
                        HEARTBEAT,
                        TIMEOUT,
                        ElectionOptions.NEVER,
                        false),
                0);

        assertThatThrownBy(() -> state.become(Role.LEADER))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll("FOLLOWER", "LEADER");
        state.become(Role.CANDIDATE);
        state.become(Role.LEADER);
        assertThatThrownBy(() -> state.become(Role.CANDIDATE))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll("LEADER", "CANDIDATE");
    }

    private static List<Echoed> echoes(List<ElectionEffect> effects) {
        return only(effects, Echoed.class);
    }
}
