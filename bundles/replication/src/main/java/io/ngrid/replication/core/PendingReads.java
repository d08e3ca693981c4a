package io.ngrid.replication.core;

import io.ngrid.spi.replication.ReplicationEffect;
import java.util.ArrayDeque;
import java.util.Deque;

/** The reads that the leader has not confirmed yet, in arrival order [L1]. */
final class PendingReads {
    private static final long UNKNOWN_INDEX = -1;

    private final Deque<Read> reads = new ArrayDeque<>();

    /**
     * Adds a read.
     *
     * @param readIndex the commit index, or a negative value to hold the read until the leader's no-op commits
     */
    void add(long read, long round, long readIndex) {
        Read previous = reads.peekLast();
        if (previous != null && round < previous.round) {
            throw new IllegalStateException(
                    "read " + read + " waits for round " + round + ", an earlier one for " + previous.round);
        }
        reads.add(new Read(read, round, readIndex < 0 ? UNKNOWN_INDEX : readIndex));
    }

    /**
     * Confirms the reads whose heartbeat round a quorum has echoed.
     *
     * @param echoedRound the highest round echoed by a commit quorum
     * @param commitIndex the commit index, or a negative value until the leader's no-op commits
     */
    void confirm(long echoedRound, long commitIndex, Effects out) {
        if (commitIndex < 0) {
            return;
        }
        while (!reads.isEmpty() && reads.getFirst().round <= echoedRound) {
            Read read = reads.removeFirst();
            out.emit(new ReplicationEffect.ReadConfirmed(
                    read.number, read.index == UNKNOWN_INDEX ? commitIndex : read.index));
        }
    }

    private record Read(long number, long round, long index) {}
}
