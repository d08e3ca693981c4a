package io.ngrid.election.core;

import static io.ngrid.election.core.CoreFixture.LOG;
import static io.ngrid.election.core.CoreFixture.leaderlessHeartbeat;
import static io.ngrid.election.core.CoreFixture.only;
import static io.ngrid.election.core.CoreFixture.sent;
import static io.ngrid.election.core.TestCluster.HEARTBEAT;
import static io.ngrid.election.core.TestCluster.TIMEOUT;
import static io.ngrid.election.core.TestCluster.member;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.spi.EntryKind;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.election.ElectionEffect;
import io.ngrid.spi.election.ElectionEffect.AppendFetched;
import io.ngrid.spi.election.ElectionEffect.Fetch;
import io.ngrid.spi.election.ElectionEffect.Follow;
import io.ngrid.spi.election.ElectionEffect.PersistVote;
import io.ngrid.spi.election.ElectionEvent;
import io.ngrid.spi.election.Vote;
import io.ngrid.spi.message.ElectionRequest;
import io.ngrid.spi.message.Heartbeat;
import io.ngrid.spi.message.LogEntries;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * [E4] Node-2 has the highest live ID but lags node-1, so it fetches before it campaigns. Tests every check on the
 * response.
 */
class LogFetcherTest {
    private static final LogPosition AHEAD = new LogPosition(4, 12);

    private final CoreFixture node = new CoreFixture();
    private final long number = startFetch();

    private long startFetch() {
        node.loseLeader();
        List<ElectionEffect> effects = node.receive(leaderlessHeartbeat(1, 5, AHEAD), member(1));
        assertThat(only(effects, Fetch.class)).hasSize(1);
        assertThat(sent(effects, ElectionRequest.class)).isEmpty();
        return only(effects, Fetch.class).get(0).number();
    }

    private static LogEntries entries(long number, long epoch, LogPosition last) {
        LogEntry entry = new LogEntry(last.index(), last.epoch(), 0, EntryKind.COMMAND, new byte[0]);
        return new LogEntries(number, epoch, last, LOG, List.of(entry));
    }

    private static boolean appends(List<ElectionEffect> effects) {
        return !only(effects, AppendFetched.class).isEmpty();
    }

    @Test
    void waitsForAResponseThatIsStillArriving() {
        for (int i = 0; i < 40; i++) {
            node.now += HEARTBEAT;
            assertThat(only(node.handle(new ElectionEvent.Contact(member(1))), Fetch.class))
                    .isEmpty();
        }

        assertThat(appends(node.receive(entries(number, 5, AHEAD), member(1)))).isTrue();
    }

    @Test
    void persistsSendersEpochBeforeAppending() {
        LogEntries response = entries(number, 7, new LogPosition(6, 11));

        List<ElectionEffect> effects = node.receive(response, member(1));

        assertThat(effects)
                .containsSubsequence(
                        new PersistVote(new Vote(7, null)), new Follow(7, null), new AppendFetched(response));
        assertThat(sent(effects, ElectionRequest.class)).isEmpty();
    }

    @Test
    void appendsAfterMessagesThatDescribeOldLog() {
        node.now += HEARTBEAT;

        List<ElectionEffect> effects = node.receive(entries(number, 5, AHEAD), member(1));

        assertThat(sent(effects, Heartbeat.class))
                .isNotEmpty()
                .allMatch(beat -> beat.last().equals(LOG));
        assertThat(effects).last().isInstanceOf(AppendFetched.class);
    }

    /** The leader of epoch 5 may count this node's acknowledgements in that epoch, even after it reconnects. */
    @Test
    void truncatesTailInNewEpoch() {
        LogPosition common = new LogPosition(LOG.epoch(), LOG.index() - 1);
        LogEntry entry = new LogEntry(LOG.index(), AHEAD.epoch(), 0, EntryKind.COMMAND, new byte[0]);
        LogEntries response = new LogEntries(number, 5, AHEAD, common, List.of(entry));

        List<ElectionEffect> effects = node.receive(response, member(1));

        assertThat(effects)
                .containsSubsequence(
                        new PersistVote(new Vote(6, null)), new Follow(6, null), new AppendFetched(response));
    }

    /** Otherwise the winner would see a higher epoch and step down. */
    @Test
    void dropsResponseAfterVotingForAnother() {
        LogPosition common = new LogPosition(LOG.epoch(), LOG.index() - 1);
        LogEntry entry = new LogEntry(LOG.index(), AHEAD.epoch(), 0, EntryKind.COMMAND, new byte[0]);
        List<ElectionEffect> voted = node.receive(new ElectionRequest(false, 5, AHEAD, 1, false), member(3));
        assertThat(only(voted, PersistVote.class)).containsExactly(new PersistVote(Vote.of(5, member(3))));

        List<ElectionEffect> effects =
                node.receive(new LogEntries(number, 5, AHEAD, common, List.of(entry)), member(1));

        assertThat(appends(effects)).isFalse();
        assertThat(only(effects, PersistVote.class)).isEmpty();
    }

    @Test
    void doesNotPersistUnchangedEpoch() {
        List<ElectionEffect> effects = node.receive(entries(number, 5, AHEAD), member(1));

        assertThat(appends(effects)).isTrue();
        assertThat(only(effects, PersistVote.class)).isEmpty();
    }

    @Test
    void requestsPreVotesOnlyAfterEntriesAreDurable() {
        node.receive(entries(number, 5, AHEAD), member(1));
        assertThat(sent(node.handle(new ElectionEvent.LogChanged(AHEAD, 0, 0)), ElectionRequest.class))
                .isEmpty();
        node.now += HEARTBEAT;
        assertThat(sent(node.handle(new ElectionEvent.Tick()), ElectionRequest.class))
                .isEmpty();

        List<ElectionEffect> effects = node.handle(new ElectionEvent.FetchEnded(number, true));

        assertThat(sent(effects, ElectionRequest.class))
                .hasSize(2)
                .allMatch(request -> request.preVote()
                        && request.epoch() == 6
                        && request.last().equals(AHEAD));
    }

    @Test
    void recountsQuorumWithFetchedConfiguration() {
        node.receive(entries(number, 5, AHEAD), member(1));
        node.handle(new ElectionEvent.LogChanged(AHEAD, 0, 0));
        node.handle(new ElectionEvent.Configured(CoreFixture.voters(1, 2, 3, 4, 5)));

        List<ElectionEffect> effects = node.handle(new ElectionEvent.FetchEnded(number, true));

        assertThat(sent(effects, ElectionRequest.class))
                .as("two of five voters are not a quorum")
                .isEmpty();
        assertThat(only(effects, Fetch.class)).isEmpty();
    }

    @Test
    void dropsResponseWithWrongIdOrSender() {
        assertThat(node.receive(entries(number + 1, 5, AHEAD), member(1))).isEmpty();
        assertThat(node.receive(entries(number - 1, 5, AHEAD), member(1))).isEmpty();
        assertThat(node.receive(entries(number, 5, AHEAD), member(3)))
                .as("from another sender")
                .isEmpty();
    }

    @Test
    void dropsResponseToEarlierFetch() {
        node.now += TIMEOUT / 2;
        List<ElectionEffect> again = node.handle(new ElectionEvent.Tick());
        assertThat(only(again, Fetch.class)).extracting(Fetch::number).containsExactly(number + 1);

        assertThat(appends(node.receive(entries(number, 5, AHEAD), member(1)))).isFalse();
        assertThat(appends(node.receive(entries(number + 1, 5, AHEAD), member(1))))
                .isTrue();
    }

    @Test
    void usesDuplicateResponseOnce() {
        assertThat(appends(node.receive(entries(number, 5, AHEAD), member(1)))).isTrue();
        assertThat(appends(node.receive(entries(number, 5, AHEAD), member(1)))).isFalse();
        node.handle(new ElectionEvent.LogChanged(AHEAD, 0, 0));
        node.handle(new ElectionEvent.FetchEnded(number, true));
        assertThat(appends(node.receive(entries(number, 5, new LogPosition(4, 13)), member(1))))
                .isFalse();
    }

    @Test
    void dropsResponseAfterEpochChange() {
        node.receive(node.vote(6, AHEAD), member(3));
        assertThat(node.core.view().epoch()).isEqualTo(6);

        assertThat(appends(node.receive(entries(number, 5, AHEAD), member(1)))).isFalse();
    }

    @Test
    void dropsResponseWhenLeaderIsKnown() {
        node.receive(CoreFixture.leaderHeartbeat(3, 5), member(3));

        assertThat(appends(node.receive(entries(number, 5, AHEAD), member(1)))).isFalse();
    }

    @Test
    void dropsResponseWhenSenderIsNoLongerAhead() {
        node.handle(new ElectionEvent.LogChanged(AHEAD, 0, 0));

        assertThat(appends(node.receive(entries(number, 5, AHEAD), member(1)))).isFalse();
        assertThat(appends(node.receive(entries(number, 5, new LogPosition(3, 99)), member(1))))
                .isFalse();
    }

    @Test
    void ignoresLateFetchCompletion() {
        node.receive(entries(number, 5, AHEAD), member(1));
        node.handle(new ElectionEvent.LogChanged(AHEAD, 0, 0));
        node.receive(CoreFixture.leaderHeartbeat(3, 5), member(3));

        List<ElectionEffect> effects = node.handle(new ElectionEvent.FetchEnded(number, true));

        assertThat(sent(effects, ElectionRequest.class)).isEmpty();
        assertThat(node.core.view().leader()).isEqualTo(member(3).node());
    }

    @Test
    void forfeitsWhenTooFarBehind() {
        List<ElectionEffect> effects =
                node.receive(new LogEntries(number, 5, AHEAD, LogPosition.ZERO, List.of()), member(1));

        assertThat(sent(effects, Heartbeat.class)).hasSize(2).allMatch(Heartbeat::forfeits);
        node.now += HEARTBEAT;
        assertThat(only(node.handle(new ElectionEvent.Tick()), Fetch.class)).isEmpty();
    }

    @Test
    void forfeitsAfterTwoRejectedAppends() {
        node.receive(entries(number, 5, AHEAD), member(1));
        List<ElectionEffect> first = node.handle(new ElectionEvent.FetchEnded(number, false));
        assertThat(only(first, Fetch.class)).extracting(Fetch::number).containsExactly(number + 1);
        node.receive(entries(number + 1, 5, AHEAD), member(1));

        List<ElectionEffect> second = node.handle(new ElectionEvent.FetchEnded(number + 1, false));

        assertThat(only(second, Fetch.class)).isEmpty();
        assertThat(sent(second, Heartbeat.class)).hasSize(2).allMatch(Heartbeat::forfeits);
    }

    @Test
    void newLeaderClearsForfeit() {
        node.receive(new LogEntries(number, 5, AHEAD, LogPosition.ZERO, List.of()), member(1));

        List<ElectionEffect> effects = node.receive(CoreFixture.leaderHeartbeat(3, 6), member(3));

        assertThat(sent(effects, Heartbeat.class)).isNotEmpty().noneMatch(Heartbeat::forfeits);
    }
}
