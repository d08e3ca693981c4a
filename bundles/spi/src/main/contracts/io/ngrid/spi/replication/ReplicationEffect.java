package io.ngrid.spi.replication;

import io.ngrid.api.NodeId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.Message;
import java.util.List;

/** An output of the replication core. Effects are performed in order. */
public sealed interface ReplicationEffect {
    /**
     * Append entries to the log. They are visible to the {@link io.ngrid.spi.LogReader} immediately and become durable
     * later.
     *
     * @param ticket the sequence number of this log change; increases by one
     * @param entries the entries
     */
    record Append(long ticket, List<LogEntry> entries) implements ReplicationEffect {}

    /**
     * Truncate the log's tail [R3]. Visible to the {@link io.ngrid.spi.LogReader} immediately.
     *
     * @param ticket the sequence number of this log change; increases by one
     * @param fromIndex the first index to remove
     */
    record Truncate(long ticket, long fromIndex) implements ReplicationEffect {}

    /**
     * Send a message. Failures need not be reported, because the core resends unacknowledged requests.
     *
     * @param to the receiver
     * @param message the message
     */
    record Send(NodeId to, Message message) implements ReplicationEffect {}

    /**
     * The commit index has advanced: apply entries up to it.
     *
     * @param index the commit index
     */
    record Committed(long index) implements ReplicationEffect {}

    /**
     * Leader only: operations up to this index may be acknowledged once applied, because W voters have persisted the
     * log up to an entry of this epoch at or after it [R2].
     *
     * @param index the index
     */
    record Answerable(long index) implements ReplicationEffect {}

    /**
     * A read is confirmed: serve it once the applied index has reached the given index [L1].
     *
     * @param read the caller's ID for the read
     * @param index the index
     */
    record ReadConfirmed(long read, long index) implements ReplicationEffect {}

    /**
     * The leader's whole log is durable on the voter named by {@link ReplicationEvent.PrepareTransfer}.
     *
     * @param voter the voter
     */
    record CaughtUp(NodeId voter) implements ReplicationEffect {}

    /**
     * Fetched entries are durable in the log, or were rejected [E4].
     *
     * @param number the fetch ID
     * @param appended whether the log now ends where the sender's did
     */
    record FetchEnded(long number, boolean appended) implements ReplicationEffect {}

    /**
     * The latest configuration in the log changed.
     *
     * @param configuration the configuration
     */
    record Configured(Configuration configuration) implements ReplicationEffect {}

    /**
     * The log may be compacted up to this index and no further: every connected voter has persisted it, or will after
     * its snapshot [C1]. The index can decrease when a voter reconnects.
     *
     * @param index the index
     */
    record Releasable(long index) implements ReplicationEffect {}

    /**
     * A follower needs a snapshot because it lacks entries that have been compacted [C1]. Not repeated until log
     * replication to that follower has resumed.
     *
     * @param to the follower
     */
    record SnapshotNeeded(Member to) implements ReplicationEffect {}

    /**
     * A follower has received entries after its snapshot, so the snapshot can be released.
     *
     * @param to the follower
     */
    record SnapshotDone(Member to) implements ReplicationEffect {}
}
