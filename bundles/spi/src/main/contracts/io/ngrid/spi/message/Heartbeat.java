package io.ngrid.spi.message;

import io.ngrid.api.NodeId;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.StateHash;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * HEARTBEAT, sent by every member to every peer.
 *
 * @param epoch the sender's epoch
 * @param leader the leader that the sender follows or is, or null
 * @param last the last position of the sender's log
 * @param commitIndex the sender's commit index
 * @param releaseIndex from a leader, the index up to which the log is durable on every voter and may be compacted;
 *     otherwise 0
 * @param reachable the other voters that the sender has heard from within an election timeout
 * @param lostLeader whether the sender has lost its leader [E4]
 * @param forfeits whether the sender will not campaign for now although it has lost its leader, so that others need not
 *     wait for it [E4]
 * @param healthy whether the sender is not degraded, and so may lead and acknowledge [E6]
 * @param full whether other nodes should lead because the sender's disk is full, slow or hung [D3]. Together with
 *     {@code forfeits} and a leader, it means instead that the sender stands aside, because it is closing or an
 *     operator transferred leadership away from it [E6]
 * @param round the sender's round number, which increases with each round of heartbeats until it restarts
 * @param echoRound the last round number received from the receiver, 0 if none
 * @param echoEpoch the epoch in which that round number was received
 * @param replyRequested whether the receiver must reply immediately with a heartbeat, which itself requests no reply
 * @param state the running hash of the sender's state at the index currently being compared [R6]
 * @param refusesWrites whether the sender is a leader that rejects writes; used only in its followers' status [M9]
 * @param queuesMemoryMax the heap in bytes that the sender has for the element state of queues [Q33]; 0 if it reports none
 * @param size from a leader to a learner, the memory that the state takes [M12]; otherwise null
 */
public record Heartbeat(
        long epoch,
        @Nullable NodeId leader,
        LogPosition last,
        long commitIndex,
        long releaseIndex,
        List<NodeId> reachable,
        boolean lostLeader,
        boolean forfeits,
        boolean healthy,
        boolean full,
        long round,
        long echoRound,
        long echoEpoch,
        boolean replyRequested,
        StateHash state,
        boolean refusesWrites,
        long queuesMemoryMax,
        @Nullable StateSize size)
        implements Message {
    /**
     * Returns a copy with the fields that the election core does not know.
     *
     * @param rejects see {@link #refusesWrites}
     * @param memoryMax see {@link #queuesMemoryMax}
     * @param stateSize see {@link #size}
     * @since 1.5
     */
    public Heartbeat with(boolean rejects, long memoryMax, @Nullable StateSize stateSize) {
        return new Heartbeat(
                epoch,
                leader,
                last,
                commitIndex,
                releaseIndex,
                reachable,
                lostLeader,
                forfeits,
                healthy,
                full,
                round,
                echoRound,
                echoEpoch,
                replyRequested,
                state,
                rejects,
                memoryMax,
                stateSize);
    }

    /**
     * Whether the sender's disk is full, slow or hung [D3]. A sender that stands aside sets the same flag, but only
     * while its disk is healthy.
     *
     * @return true if it is
     */
    public boolean reportsImpairedDisk() {
        return full && !(forfeits && leader != null);
    }
}
