package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.NodeId;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.LogReader;
import io.ngrid.spi.Member;
import io.ngrid.spi.StorageId;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A leader must have the entries committed in earlier epochs, however late votes and acks arrive. It need not have
 * those of later epochs.
 */
class LogMonitorTest {
    private static final Configuration THREE =
            new Configuration(new ClusterId(new UUID(7, 0)), List.of(member(1), member(2), member(3)), 0);

    private final InvariantMonitor monitor = new InvariantMonitor();
    private final LogMonitor logs = monitor.logs;
    private final ShadowLog a = logs.opened(member(1), new EmptyLog());
    private final ShadowLog b = logs.opened(member(2), new EmptyLog());
    private final ShadowLog c = logs.opened(member(3), new EmptyLog());
    private long ticket;

    /**
     * All nodes have entry 6:1, which A has committed. C campaigns in epoch 7 and is still waiting for votes when B
     * wins epoch 8.
     */
    @BeforeEach
    void electEpochEightBeforeEpochSeven() {
        logs.becameLeader(a, 6);
        List.of(a, b, c).forEach(copy -> append(copy, 6, 1));
        logs.committed(a, 1, THREE);
        a.leaderEpoch = 0;
        logs.becameLeader(b, 8);
        append(b, 8, 2);
        append(a, 8, 2);
    }

    @Test
    void lateLeaderMayLackEarlierCommitOfLaterEpoch() {
        logs.committed(b, 2, THREE);
        logs.becameLeader(c, 7);
        assertThatCode(monitor::check).doesNotThrowAnyException();
    }

    @Test
    void lateLeaderMayLackSubsequentCommitOfLaterEpoch() {
        logs.becameLeader(c, 7);
        logs.committed(b, 2, THREE);
        assertThatCode(monitor::check).doesNotThrowAnyException();
    }

    @Test
    void detectsLeaderWithoutCommittedEntry() {
        logs.committed(b, 2, THREE);
        logs.becameLeader(c, 9);
        assertViolated("leads epoch 9 without the committed entry 8:2, its log ends at 6:1");
    }

    @Test
    void detectsLeaderWithoutEntryCommittedAfterItsElection() {
        logs.becameLeader(c, 9);
        assertThatCode(monitor::check).doesNotThrowAnyException();
        logs.committed(b, 2, THREE);
        assertViolated("leads epoch 9 without the committed entry 8:2, its log ends at 6:1");
    }

    @Test
    void allowsTruncatingAcknowledgedEntryInLaterEpoch() {
        a.epoch = 8;
        a.flushed(ticket, 2);
        logs.acknowledges(a, 8, 2);
        a.epoch = 9;
        logs.truncated(a, ++ticket, 2);
        assertThatCode(monitor::check).doesNotThrowAnyException();
    }

    @Test
    void detectsTruncationOfAcknowledgedEntryInSameEpoch() {
        a.epoch = 8;
        a.flushed(ticket, 2);
        logs.acknowledges(a, 8, 2);
        logs.truncated(a, ++ticket, 2);
        assertViolated("truncates its log from 2 in epoch 8, in which it has acknowledged 2");
    }

    @Test
    void detectsLeaderWithDifferentEntryAtCommittedIndex() {
        append(c, 7, 2);
        logs.committed(b, 2, THREE);
        logs.becameLeader(c, 9);
        assertViolated("leads epoch 9 without the committed entry 8:2, its log ends at 7:2");
    }

    /** [D3] There was space for only the first of two entries. */
    @Test
    void countsDurablePrefixOfPartialAppend() {
        ticket++;
        logs.appended(b, ticket, List.of(entry(8, 3), entry(8, 4)));
        b.flushed(ticket - 1, 3);
        assertThat(b.guaranteedIndex()).isEqualTo(3);
        b.flushed(ticket, 4);
        assertThat(b.guaranteedIndex()).isEqualTo(4);
    }

    @Test
    void detectsFollowerCommittingEntryOfAnotherEpoch() {
        logs.committed(a, 2, THREE);
        assertViolated("commits entry 8:2 by counting, in epoch 6");
    }

    /** [R5] */
    @Test
    void followerThatCompletesQuorumMayCommitFirst() {
        a.epoch = 8;
        logs.committed(a, 2, THREE);
        assertThatCode(monitor::check).doesNotThrowAnyException();
    }

    /** [M4] */
    @Test
    void doesNotCountDiskOfWipedVoter() {
        ShadowLog wiped = logs.opened(new Member(new NodeId("node-3"), new StorageId(new UUID(8, 3))), new EmptyLog());
        append(wiped, 6, 1);
        append(wiped, 8, 2);
        List.of(b, wiped).forEach(copy -> append(copy, 8, 3));
        logs.committed(b, 3, THREE);
        assertViolated("commits entry 8:3 that is on 1 disks, not on 2");
    }

    private void assertViolated(String message) {
        assertThatThrownBy(monitor::check).isInstanceOf(Violation.class).hasMessageContaining(message);
        assertThat(monitor.isViolated()).isTrue();
    }

    private void append(ShadowLog copy, long epoch, long index) {
        ticket++;
        logs.appended(copy, ticket, List.of(entry(epoch, index)));
        copy.flushed(ticket, index);
    }

    private static LogEntry entry(long epoch, long index) {
        return new LogEntry(index, epoch, 0, EntryKind.NO_OP, new byte[0]);
    }

    private static Member member(int number) {
        return new Member(new NodeId("node-" + number), new StorageId(new UUID(7, number)));
    }

    private record EmptyLog() implements LogReader {
        @Override
        public long firstIndex() {
            return 1;
        }

        @Override
        public LogPosition last() {
            return new LogPosition(0, 0);
        }

        @Override
        public long epochAt(long index) {
            return 0;
        }

        @Override
        public long bytesAfter(long index) {
            return 0;
        }

        @Override
        public List<LogEntry> entries(long fromIndex, int maxBytes) {
            return List.of();
        }
    }
}
