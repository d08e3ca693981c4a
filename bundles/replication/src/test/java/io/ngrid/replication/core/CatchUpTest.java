package io.ngrid.replication.core;

import static io.ngrid.replication.core.TestReplica.at;
import static io.ngrid.replication.core.TestReplica.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.spi.LogEntry;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.message.LogEntries;
import io.ngrid.spi.message.LogFetch;
import io.ngrid.spi.message.ReplicationAck;
import io.ngrid.spi.replication.ReplicationEffect;
import io.ngrid.spi.replication.ReplicationEffect.Append;
import io.ngrid.spi.replication.ReplicationEffect.FetchEnded;
import io.ngrid.spi.replication.ReplicationEffect.Truncate;
import io.ngrid.spi.replication.ReplicationEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** [E4] Tests the replication side of a pre-election fetch: the request, the response and the adoption of entries. */
class CatchUpTest {
    private static final long MAX_BYTES = 4 << 20;

    @Test
    void fetchListsEpochEndsDownToCommitIndex() {
        TestReplica node = new TestReplica(1, 1, 1, 3, 3, 5).follow(5, TestReplica.TWO);
        node.request(5, at(1, 2), 2);

        assertThat(sendFetch(node, 7).ends()).containsExactly(at(5, 6), at(3, 5), at(1, 3), at(1, 2));
    }

    @Test
    void responseStartsAfterLastCommonEntry() {
        TestReplica ahead = new TestReplica(1, 1, 2, 2, 2, 4);

        LogEntries response = respond(ahead, new LogFetch(7, MAX_BYTES, List.of(at(3, 6), at(2, 4), at(1, 2))));

        assertThat(response.number()).isEqualTo(7);
        assertThat(response.last()).isEqualTo(at(4, 6));
        assertThat(response.previous()).isEqualTo(at(2, 4));
        assertThat(positions(response.entries())).containsExactly(at(2, 5), at(4, 6));
    }

    @Test
    void skipsEpochThatOnlyRequesterHas() {
        TestReplica ahead = new TestReplica(1, 1, 4, 4);

        LogEntries response = respond(ahead, new LogFetch(1, MAX_BYTES, List.of(at(3, 5), at(2, 3), at(1, 2))));

        assertThat(response.previous()).isEqualTo(at(1, 2));
    }

    @Test
    void sendsNothingWhenGapExceedsLimit() {
        TestReplica ahead = new TestReplica(1, 2, 2, 2);
        long bytes = entry(2, 2).size() + entry(3, 2).size() + entry(4, 2).size();

        LogEntries enough = respond(ahead, new LogFetch(1, bytes, List.of(at(1, 1))));
        LogEntries tooMuch = respond(ahead, new LogFetch(2, bytes - 1, List.of(at(1, 1))));

        assertThat(enough.entries()).hasSize(3);
        assertThat(tooMuch.entries()).isEmpty();
        assertThat(tooMuch.last()).isEqualTo(at(2, 4));
    }

    @Test
    void sendsNothingWithoutKnownCommonEntry() {
        TestReplica ahead = new TestReplica(1, 2, 2, 2);
        ahead.log.compact(3);

        assertThat(respond(ahead, new LogFetch(1, MAX_BYTES, List.of(at(1, 1)))).entries())
                .isEmpty();
        assertThat(positions(respond(ahead, new LogFetch(2, MAX_BYTES, List.of(at(2, 3))))
                        .entries()))
                .containsExactly(at(2, 4));
    }

    @Test
    void truncatesConflictAndReportsOnceDurable() {
        TestReplica node = new TestReplica(1, 2, 2, 3).follow(5, TestReplica.TWO);

        List<ReplicationEffect> effects = receive(node, 4, at(2, 2), at(4, 4), entry(3, 4), entry(4, 4));

        assertThat(effects).hasSize(2).startsWith(new Truncate(1, 3));
        assertThat(positions(((Append) effects.get(1)).entries())).containsExactly(at(4, 3), at(4, 4));
        node.log.flush(1);
        assertThat(node.handle(new ReplicationEvent.Flushed(1))).isEmpty();
        assertThat(node.flush()).contains(new FetchEnded(9, true));
        assertThat(positions(node.log.all())).containsExactly(at(1, 1), at(2, 2), at(4, 3), at(4, 4));
    }

    @Test
    void neverTruncatesCommittedEntries() {
        TestReplica node = new TestReplica(1, 2, 2).follow(5, TestReplica.TWO);
        node.request(5, at(2, 2), 2);

        List<ReplicationEffect> effects = receive(node, 4, at(1, 1), at(4, 2), entry(2, 4));

        assertThat(effects).containsExactly(new FetchEnded(9, false));
        assertThat(positions(node.log.all())).containsExactly(at(1, 1), at(2, 2), at(2, 3));
    }

    @Test
    void rejectsMismatchedOrIncompleteResponse() {
        TestReplica node = new TestReplica(1, 2, 2).follow(5, TestReplica.TWO);

        assertThat(receive(node, 4, at(3, 3), at(4, 4), entry(4, 4))).containsExactly(new FetchEnded(9, false));
        assertThat(receive(node, 4, at(2, 3), at(4, 5), entry(4, 4))).containsExactly(new FetchEnded(9, false));
        assertThat(receive(node, 4, at(1, 1), at(2, 2), entry(2, 2))).containsExactly(new FetchEnded(9, false));
    }

    @Test
    void neverTruncatesEntriesVerifiedInCurrentEpoch() {
        TestReplica node = new TestReplica(1, 2, 2).follow(5, TestReplica.TWO);
        assertThat(acks(node.request(5, at(2, 3), 0))).containsExactly(3L);

        assertThat(receive(node, 4, at(2, 2), at(4, 4), entry(3, 4), entry(4, 4)))
                .containsExactly(new FetchEnded(9, false));
        assertThat(positions(node.log.all())).containsExactly(at(1, 1), at(2, 2), at(2, 3));

        node.follow(6, TestReplica.TWO);
        assertThat(receive(node, 4, at(2, 2), at(4, 4), entry(3, 4), entry(4, 4)))
                .contains(new Truncate(1, 3));
        assertThat(acks(node.flush()))
                .as("fetched entries are not acknowledged")
                .isEmpty();
    }

    @Test
    void fetchedEntriesAreNotVerified() {
        TestReplica node = new TestReplica(1, 2, 2).follow(5, TestReplica.TWO);
        assertThat(acks(node.request(5, at(2, 3), 0))).containsExactly(3L);

        receive(node, 4, at(2, 3), at(4, 4), entry(4, 4));

        assertThat(acks(node.flush()))
                .as("fetched entries are not acknowledged")
                .isEmpty();
        assertThat(acks(node.request(5, at(2, 3), 0))).containsExactly(3L);
        node.request(5, at(2, 3), 0, entry(4, 5));
        assertThat(acks(node.flush()))
                .as("acknowledged once the leader sends them")
                .containsExactly(4L);
    }

    @Test
    void requiresSendersEpochToBePersisted() {
        TestReplica node = new TestReplica(1, 2).follow(3, TestReplica.TWO);

        assertThatThrownBy(() -> receive(node, 4, at(2, 2), at(4, 3), entry(3, 4)))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll("epoch 4", "epoch 3");
    }

    @Test
    void fetchRequiresDescendingPositions() {
        assertThatThrownBy(() -> new LogFetch(1, 1, List.of())).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new LogFetch(1, 1, List.of(at(1, 1), at(1, 1))))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new LogFetch(1, 1, List.of(at(1, 2), at(2, 1))))
                .isInstanceOf(IllegalArgumentException.class);
    }

    /** Uses any two logs of one cluster: a common prefix followed by entries from different epochs. */
    @Property(tries = 500)
    void oneRoundTripMakesTheLogsEqual(@ForAll long seed) {
        Random random = new Random(seed);
        List<LogEntry> common = new ArrayList<>();
        grow(common, random, 0, 1 + random.nextInt(12));
        List<LogEntry> behind = new ArrayList<>(common);
        List<LogEntry> ahead = new ArrayList<>(common);
        grow(behind, random, 1, random.nextInt(12));
        grow(ahead, random, 0, random.nextInt(12));
        if (end(ahead).compareTo(end(behind)) <= 0) {
            return;
        }
        TestReplica requester =
                new TestReplica(0, 1 << 20, 8 << 20, behind).follow(end(ahead).epoch(), TestReplica.TWO);
        TestReplica sender = new TestReplica(0, 1 << 20, 8 << 20, ahead);

        LogEntries response = respond(sender, sendFetch(requester, 9));
        List<ReplicationEffect> ended =
                new ArrayList<>(requester.handle(new ReplicationEvent.EntriesFetched(response)));
        ended.addAll(requester.flush());

        assertThat(ended).contains(new FetchEnded(9, true));
        assertThat(positions(requester.log.all())).isEqualTo(positions(ahead));
        assertThat(response.previous().index()).as("nothing is sent twice").isGreaterThanOrEqualTo(common.size());
    }

    /** After the common prefix, one log has only even epochs and the other only odd ones. */
    private static void grow(List<LogEntry> log, Random random, int parity, int count) {
        long epoch = log.isEmpty() ? 2 : log.get(log.size() - 1).epoch() / 2 * 2 + 2 + parity;
        for (int i = 0; i < count; i++) {
            epoch += 2L * random.nextInt(2);
            log.add(entry(log.size() + 1L, epoch));
        }
    }

    private static LogPosition end(List<LogEntry> log) {
        return log.get(log.size() - 1).position();
    }

    private static LogFetch sendFetch(TestReplica node, long number) {
        return (LogFetch)
                TestReplica.sent(node.handle(new ReplicationEvent.FetchNeeded(TestReplica.TWO.node(), number)))
                        .get(0);
    }

    private static LogEntries respond(TestReplica node, LogFetch fetch) {
        return (LogEntries) TestReplica.sent(node.handle(new ReplicationEvent.FetchReceived(TestReplica.TWO, fetch)))
                .get(0);
    }

    private static List<ReplicationEffect> receive(
            TestReplica node, long epoch, LogPosition previous, LogPosition last, LogEntry... entries) {
        return node.handle(
                new ReplicationEvent.EntriesFetched(new LogEntries(9, epoch, last, previous, List.of(entries))));
    }

    private static List<Long> acks(List<ReplicationEffect> effects) {
        return TestReplica.sent(effects).stream()
                .filter(ReplicationAck.class::isInstance)
                .map(message -> ((ReplicationAck) message).index())
                .toList();
    }

    private static List<LogPosition> positions(List<LogEntry> entries) {
        return entries.stream().map(LogEntry::position).toList();
    }
}
