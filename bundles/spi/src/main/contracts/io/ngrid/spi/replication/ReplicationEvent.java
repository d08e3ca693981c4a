package io.ngrid.spi.replication;

import io.ngrid.api.NodeId;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.EpochStart;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.LogEntries;
import io.ngrid.spi.message.LogFetch;
import io.ngrid.spi.message.ReplicationAck;
import io.ngrid.spi.message.ReplicationRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An input of the replication core. */
public sealed interface ReplicationEvent {
    /** Time has passed. */
    record Tick() implements ReplicationEvent {}

    /**
     * This node has become the leader: append a no-op [R2].
     *
     * @param epoch the epoch, already persisted
     * @param logTime the minimum log time of the no-op [T3]
     * @param start the no-op's payload, or null for none
     */
    record Lead(long epoch, long logTime, @Nullable EpochStart start) implements ReplicationEvent {}

    /**
     * This node is a follower or candidate. Must be reported once at startup and for <b>every</b> epoch increase,
     * including when the node campaigns or grants a vote. Report it as soon as the epoch is durable and before sending
     * anything that depends on it, because requests of an earlier epoch must not be acknowledged. Idempotent.
     *
     * @param epoch the epoch, already persisted
     * @param leader the leader, or null
     */
    record Follow(long epoch, @Nullable NodeId leader) implements ReplicationEvent {}

    /**
     * A connection to a member is open.
     *
     * @param peer the member
     */
    record Connected(Member peer) implements ReplicationEvent {}

    /**
     * A connection to a member has closed.
     *
     * @param peer the member
     */
    record Disconnected(Member peer) implements ReplicationEvent {}

    /**
     * A request of the current or an older epoch was received. The election core has already seen its epoch.
     *
     * @param from the sender
     * @param request the request
     */
    record Requested(Member from, ReplicationRequest request) implements ReplicationEvent {}

    /**
     * An acknowledgement was received.
     *
     * @param from the sender
     * @param ack the acknowledgement
     */
    record Acked(Member from, ReplicationAck ack) implements ReplicationEvent {}

    /**
     * The leader of the current epoch has reported its commit index in a heartbeat.
     *
     * @param from the sender
     * @param epoch the heartbeat's epoch
     * @param commitIndex the leader's commit index
     * @param releaseIndex the leader's release index
     */
    record LeaderCommit(Member from, long epoch, long commitIndex, long releaseIndex) implements ReplicationEvent {}

    /**
     * Leader only: a heartbeat has reported an impaired disk, or its recovery.
     *
     * @param from the sender
     * @param impaired whether the disk is full, slow or hung [D3]
     * @param lastIndex the end of its log, including the entries that are not durable
     */
    record DiskReported(Member from, boolean impaired, long lastIndex) implements ReplicationEvent {}

    /**
     * Leader only: a learner accepts a snapshot, but not the entries that lead to it [M12].
     *
     * @param from the learner
     */
    record SnapshotRequested(Member from) implements ReplicationEvent {}

    /**
     * Leader only: a different node now submits most of the writes [R5].
     *
     * @param node that node; may be the leader
     */
    record BusiestNodeChanged(Member node) implements ReplicationEvent {}

    /**
     * Leader only: a caller waits until a follower has applied a committed entry, so its commit is announced without a delay [R9].
     *
     * @param follower the follower
     * @param index the entry's index
     */
    record CommitAwaited(Member follower, long index) implements ReplicationEvent {}

    /**
     * This node has no leader and needs entries from a peer [E4]: request them.
     *
     * @param from the peer
     * @param number the fetch ID
     */
    record FetchNeeded(NodeId from, long number) implements ReplicationEvent {}

    /**
     * A peer has requested entries from this node: respond.
     *
     * @param from the peer
     * @param fetch the request
     */
    record FetchReceived(Member from, LogFetch fetch) implements ReplicationEvent {}

    /**
     * Append fetched entries, replacing any that conflict. The election core has validated them [E4], and the sender's
     * epoch is persisted locally. {@link ReplicationEffect.FetchEnded} reports the outcome.
     *
     * @param entries the entries
     */
    record EntriesFetched(LogEntries entries) implements ReplicationEvent {}

    /**
     * Leader only: append entries in the given order.
     *
     * @param proposals the entries
     */
    record Proposed(List<Proposal> proposals) implements ReplicationEvent {}

    /**
     * The earliest deadline in the applied state has changed [R6]. If nothing else is being written when log time
     * reaches it, the leader appends one {@link EntryKind#TICK} with a time at or after the deadline.
     *
     * @param logTime the deadline in log time, {@link Long#MAX_VALUE} for none
     */
    record DeadlineSet(long logTime) implements ReplicationEvent {}

    /**
     * Leader only: it has started or stopped rejecting writes [E5]. It appends no ticks while it rejects them. If the
     * state has a deadline, it appends an empty entry before it resumes, which gives lease holders time to acknowledge
     * [Q8].
     *
     * @param refused whether writes are rejected
     */
    record WritesRefused(boolean refused) implements ReplicationEvent {}

    /**
     * Leader only: prepare a leadership transfer. Stop appending the core's own entries, and report when the whole log
     * is durable on the target [E6].
     *
     * @param voter the target, or null to cancel
     */
    record PrepareTransfer(@Nullable NodeId voter) implements ReplicationEvent {}

    /**
     * The log is durable up to the ticket of an {@link ReplicationEffect.Append} or {@link ReplicationEffect.Truncate}.
     *
     * @param ticket the highest durable ticket
     */
    record Flushed(long ticket) implements ReplicationEvent {}

    /**
     * A voter has echoed a round number in the epoch that this node leads.
     *
     * @param from the voter
     * @param round the number
     */
    record Echoed(Member from, long round) implements ReplicationEvent {}

    /**
     * A read arrived at this leader [L1].
     *
     * @param read the caller's ID for the read
     * @param round the first round number that confirms it
     */
    record ReadRequested(long read, long round) implements ReplicationEvent {}

    /**
     * A snapshot is being sent to a follower: retain the entries after it until the follower has them [C1].
     *
     * @param to the follower
     * @param index the snapshot's index, or 0 if the transfer was aborted
     */
    record SnapshotPinned(Member to, long index) implements ReplicationEvent {}

    /**
     * A follower has written more of its snapshot.
     *
     * @param to the follower
     * @param bytes the additional bytes
     */
    record SnapshotProgressed(Member to, long bytes) implements ReplicationEvent {}

    /**
     * An entry to append.
     *
     * @param kind its kind
     * @param payload its content
     */
    record Proposal(EntryKind kind, byte[] payload) {}
}
