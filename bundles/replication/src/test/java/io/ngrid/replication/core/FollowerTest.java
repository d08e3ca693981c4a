package io.ngrid.replication.core;

import static io.ngrid.replication.core.TestReplica.at;
import static io.ngrid.replication.core.TestReplica.entry;
import static io.ngrid.replication.core.TestReplica.sent;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.spi.EntryKind;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.message.ReplicationAck;
import io.ngrid.spi.replication.LostEntriesException;
import io.ngrid.spi.replication.ReplicationEffect;
import io.ngrid.spi.replication.ReplicationEvent;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests what a follower stores, acknowledges and rejects. */
class FollowerTest {
    private static ReplicationAck accepted(long epoch, long index) {
        return new ReplicationAck(epoch, TestReplica.SELF.storage(), true, index, 0);
    }

    private static ReplicationAck rejected(long epoch, long hint, long previousIndex) {
        return new ReplicationAck(epoch, TestReplica.SELF.storage(), false, hint, previousIndex);
    }

    @Test
    void acknowledgesOnlyAfterFlush() {
        TestReplica node = new TestReplica(1).follow(2, TestReplica.TWO);
        List<ReplicationEffect> effects = node.request(2, at(1, 1), 0, entry(2, 2), entry(3, 2));
        assertThat(effects).containsExactly(new ReplicationEffect.Append(1, node.log.entries(2, 1000)));
        assertThat(sent(node.flush())).containsExactly(accepted(2, 3));
        assertThat(node.handle(new ReplicationEvent.Flushed(1))).isEmpty();
    }

    @Test
    void neverAcknowledgesUnverifiedTail() {
        TestReplica node = new TestReplica(1, 2, 2, 2).follow(3, TestReplica.TWO);
        assertThat(sent(node.request(3, at(1, 1), 0))).containsExactly(accepted(3, 1));
        assertThat(sent(node.request(3, at(2, 3), 0))).containsExactly(accepted(3, 3));
    }

    @Test
    void verificationDoesNotCarryOverToNextEpoch() {
        TestReplica node = new TestReplica(1).follow(2, TestReplica.TWO);
        node.request(2, at(1, 1), 0, entry(2, 2), entry(3, 2));
        node.follow(3, TestReplica.THREE);
        assertThat(sent(node.flush())).as("no ack is sent").isEmpty();
        node.handle(new ReplicationEvent.LeaderCommit(TestReplica.THREE, 3, 3, 3));
        assertThat(node.core.view().commitIndex()).isZero();
        assertThat(node.core.view().releaseIndex()).isZero();
    }

    @Test
    void truncatesAppendsAndFlushesBeforeAcknowledging() {
        TestReplica node = new TestReplica(1, 2, 2, 2).follow(3, TestReplica.TWO);
        List<ReplicationEffect> effects = node.request(3, at(2, 2), 0, entry(3, 3));
        assertThat(effects)
                .containsExactly(
                        new ReplicationEffect.Truncate(1, 3),
                        new ReplicationEffect.Append(2, List.of(node.log.entry(3))));
        assertThat(node.log.last()).isEqualTo(at(3, 3));
        assertThat(sent(node.handle(new ReplicationEvent.Flushed(node.log.flush(1)))))
                .containsExactly(accepted(3, 2));
        assertThat(sent(node.flush())).containsExactly(accepted(3, 3));
    }

    @Test
    void truncationLowersFlushedIndex() {
        TestReplica node = new TestReplica(1, 2, 2, 2).follow(3, TestReplica.TWO);
        node.request(3, at(2, 2), 0, entry(3, 3), entry(4, 3));
        assertThat(sent(node.request(3, at(3, 4), 0)))
                .as("the replacement is not flushed yet")
                .containsExactly(accepted(3, 2));
    }

    @Test
    void doesNotAcknowledgeEntriesTruncatedDuringFlush() {
        TestReplica node = new TestReplica(1).follow(2, TestReplica.TWO);
        node.request(2, at(1, 1), 0, entry(2, 2), entry(3, 2), entry(4, 2));
        node.follow(3, TestReplica.TWO);
        node.request(3, at(2, 2), 0, entry(3, 3), entry(4, 3));
        assertThat(sent(node.handle(new ReplicationEvent.Flushed(node.log.flush(1)))))
                .containsExactly(accepted(3, 2));
        assertThat(sent(node.flush())).containsExactly(accepted(3, 4));
    }

    @Test
    void rejectionHintsAtStartOfConflictingEpoch() {
        TestReplica node = new TestReplica(1, 2, 3, 3, 3, 3).follow(5, TestReplica.TWO);
        assertThat(sent(node.request(5, at(4, 6), 0))).containsExactly(rejected(5, 3, 6));
        assertThat(sent(node.request(5, at(4, 3), 0))).containsExactly(rejected(5, 3, 3));
        assertThat(sent(node.request(5, at(4, 9), 0)))
                .as("past the end of the log")
                .containsExactly(rejected(5, 7, 9));
        assertThat(node.log.last()).isEqualTo(at(3, 6));
    }

    @Test
    void rejectionHintStaysAboveCommitIndex() {
        TestReplica node =
                new TestReplica(4, 1 << 20, 8 << 20, TestReplica.entries(1, 2, 2, 2, 2, 2)).follow(5, TestReplica.TWO);
        assertThat(sent(node.request(5, at(4, 6), 0))).containsExactly(rejected(5, 5, 6));
    }

    @Test
    void rejectsStaleEpochWithCurrentOne() {
        TestReplica node = new TestReplica(1).follow(4, TestReplica.TWO);
        assertThat(sent(node.request(3, at(1, 1), 0, entry(2, 3)))).containsExactly(rejected(4, 2, 1));
        assertThat(node.log.last()).isEqualTo(at(1, 1));
    }

    @Test
    void throwsOnRequestFromUnknownEpoch() {
        TestReplica node = new TestReplica(1).follow(4, TestReplica.TWO);
        assertThatThrownBy(() -> node.request(5, at(1, 1), 0))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("epoch 5")
                .hasMessageContaining("epoch 4");
    }

    @Test
    void neverTruncatesCommittedEntries() {
        TestReplica node =
                new TestReplica(3, 1 << 20, 8 << 20, TestReplica.entries(1, 2, 2, 2)).follow(3, TestReplica.TWO);
        assertThatThrownBy(() -> node.request(3, at(2, 2), 0, entry(3, 3)))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("from 3")
                .hasMessageContaining("commit index 3");
        assertThatThrownBy(() -> node.request(3, at(3, 3), 0))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("commit index 3");
    }

    @Test
    void throwsOnSecondLeaderInEpoch() {
        TestReplica node = new TestReplica(1).follow(2, TestReplica.TWO);
        assertThatThrownBy(() -> node.follow(2, TestReplica.THREE))
                .hasMessageContaining("two leaders: node-2 and node-3");
    }

    @Test
    void H28_duplicatedReorderedAndOverlappingRequestsAreIdempotent() {
        TestReplica node = new TestReplica(1).follow(2, TestReplica.TWO);
        node.request(2, at(1, 1), 0, entry(2, 2), entry(3, 2), entry(4, 2), entry(5, 2));
        node.flush();
        List<LogEntry> log = node.log.all();
        for (int repeat = 0; repeat < 2; repeat++) {
            assertThat(node.request(2, at(2, 2), 0, entry(3, 2)))
                    .as("an old, shorter request")
                    .hasSize(1);
            assertThat(node.request(2, at(1, 1), 0, entry(2, 2), entry(3, 2))).hasSize(1);
            assertThat(node.request(2, at(1, 1), 0)).hasSize(1);
        }
        assertThat(node.log.all()).as("matching entries are not truncated").isEqualTo(log);
        List<ReplicationEffect> overlapping = node.request(2, at(2, 3), 0, entry(4, 2), entry(5, 2), entry(6, 2));
        assertThat(overlapping).hasSize(1);
        assertThat(((ReplicationEffect.Append) overlapping.get(0)).entries())
                .extracting(LogEntry::index)
                .containsExactly(6L);
        assertThat(sent(node.flush())).containsExactly(accepted(2, 6));
    }

    @Test
    void commitsOnlyUpToVerifiedIndex() {
        TestReplica node = new TestReplica(1, 2, 2, 2).follow(3, TestReplica.TWO);
        node.handle(new ReplicationEvent.LeaderCommit(TestReplica.TWO, 3, 4, 4));
        assertThat(node.core.view().commitIndex()).isZero();
        node.request(3, at(2, 2), 4);
        assertThat(node.core.view().commitIndex()).isEqualTo(2);
        node.handle(new ReplicationEvent.LeaderCommit(TestReplica.TWO, 2, 4, 4));
        assertThat(node.core.view().commitIndex())
                .as("commit index from another epoch")
                .isEqualTo(2);
        assertThat(node.core.view().releaseIndex()).isZero();
        node.request(3, at(2, 3), 2);
        assertThat(node.handle(new ReplicationEvent.LeaderCommit(TestReplica.TWO, 3, 3, 3)))
                .containsExactly(new ReplicationEffect.Committed(3), new ReplicationEffect.Releasable(3));
    }

    @Test
    void commitsLocallyWhenLeaderHasFlushedToo() {
        TestReplica node = new TestReplica(1).follow(2, TestReplica.TWO);
        node.request(2, at(1, 1), 0, entry(2, 2), entry(3, 2));
        assertThat(node.accept(TestReplica.TWO, 2, 2)).as("not flushed locally").isEmpty();
        assertThat(node.flush())
                .containsExactly(
                        new ReplicationEffect.Send(
                                TestReplica.TWO.node(), new ReplicationAck(2, TestReplica.SELF.storage(), true, 3, 2)),
                        new ReplicationEffect.Committed(2),
                        new ReplicationEffect.Answerable(2));
        assertThat(node.accept(TestReplica.TWO, 2, 3))
                .containsExactly(new ReplicationEffect.Committed(3), new ReplicationEffect.Answerable(3));
    }

    @Test
    void localCommitSkipsCompactedEntries() {
        TestReplica node = new TestReplica(1).follow(2, TestReplica.TWO);
        node.request(2, at(1, 1), 0, entry(2, 2), entry(3, 2), entry(4, 2), entry(5, 2), entry(6, 2));
        node.flush();
        node.request(2, at(2, 6), 6);
        node.log.compact(4);
        assertThat(node.accept(TestReplica.TWO, 2, 2))
                .as("a stale notification")
                .isEmpty();
        assertThat(node.accept(TestReplica.TWO, 2, 6)).containsExactly(new ReplicationEffect.Answerable(6));
    }

    @Test
    void localCommitIgnoresOtherNodesAndEarlierEpochs() {
        TestReplica node = new TestReplica(1, 2).follow(3, TestReplica.TWO);
        node.request(3, at(2, 2), 0);
        assertThat(node.accept(TestReplica.TWO, 3, 2)).as("an entry of epoch 2").isEmpty();
        node.request(3, at(2, 2), 0, entry(3, 3));
        node.flush();
        assertThat(node.accept(TestReplica.THREE, 3, 3))
                .as("node-3 does not lead")
                .isEmpty();
        assertThat(node.accept(TestReplica.TWO, 2, 3)).as("from another epoch").isEmpty();
        assertThat(node.accept(TestReplica.TWO, 3, 3)).isNotEmpty();
    }

    @Test
    void releaseIndexNeverExceedsFlushedIndex() {
        TestReplica node = new TestReplica(1).follow(2, TestReplica.TWO);
        node.request(2, at(1, 1), 3, entry(2, 2), entry(3, 2));
        node.handle(new ReplicationEvent.LeaderCommit(TestReplica.TWO, 2, 3, 3));
        assertThat(node.core.view().commitIndex()).isEqualTo(3);
        assertThat(node.core.view().releaseIndex()).isEqualTo(1);
    }

    @Test
    void requestBelowCompactedPrefixMatches() {
        TestReplica node =
                new TestReplica(4, 1 << 20, 8 << 20, TestReplica.entries(1, 2, 2, 2, 2)).follow(3, TestReplica.TWO);
        node.log.compact(4);
        assertThat(sent(node.request(3, at(1, 1), 0, entry(2, 2), entry(3, 2), entry(4, 2), entry(5, 2))))
                .containsExactly(accepted(3, 5));
        assertThat(sent(node.request(3, at(3, 5), 0))).containsExactly(rejected(3, 5, 5));
    }

    @Test
    void rejectsGapsAndDecreasingTimes() {
        TestReplica node = new TestReplica(1).follow(2, TestReplica.TWO);
        assertThatThrownBy(() -> node.request(2, at(1, 1), 0, entry(3, 2))).hasMessageContaining("2:3 follows 1:1");
        assertThatThrownBy(() -> node.request(2, at(1, 1), 0, entry(2, 3))).hasMessageContaining("epoch 2");
        LogEntry earlier = new LogEntry(3, 2, 19, EntryKind.COMMAND, new byte[0]);
        assertThatThrownBy(() -> node.request(2, at(1, 1), 0, entry(2, 2), earlier))
                .hasMessageContaining("time 19");
    }

    @Test
    void detectsDriverThatSkipsEffects() {
        TestReplica node = new TestReplica(1).follow(2, TestReplica.TWO);
        node.core.handle(
                new ReplicationEvent.Requested(
                        TestReplica.TWO,
                        new io.ngrid.spi.message.ReplicationRequest(2, at(1, 1), 0, List.of(entry(2, 2)))),
                0);
        assertThatThrownBy(node::tick).isInstanceOf(IllegalStateException.class).hasMessageContaining("ends at 1:1");
        assertThatThrownBy(() -> new TestReplica(1).handle(new ReplicationEvent.Flushed(1)))
                .hasMessageContaining("ticket 1");
    }

    /**
     * With durability os, power failures can erase committed entries on other nodes. This node must not extend its log
     * from theirs.
     */
    @Test
    void rejectsEntriesConflictingWithCompactedPrefix() {
        for (LogEntry[] conflicting : List.of(
                new LogEntry[] {entry(3, 3)}, new LogEntry[] {entry(3, 2), entry(4, 3), entry(5, 3), entry(6, 3)})) {
            TestReplica node =
                    new TestReplica(4, 1 << 20, 8 << 20, TestReplica.entries(1, 2, 2, 2, 2)).follow(3, TestReplica.TWO);
            node.log.compact(4);
            assertThatThrownBy(() -> node.request(3, at(2, 2), 0, conflicting))
                    .isInstanceOf(LostEntriesException.class);
        }
        TestReplica node =
                new TestReplica(4, 1 << 20, 8 << 20, TestReplica.entries(1, 2, 2, 2, 2)).follow(3, TestReplica.TWO);
        node.log.compact(4);
        assertThatThrownBy(() -> node.request(3, at(3, 3), 0)).isInstanceOf(LostEntriesException.class);
    }
}
