package io.ngrid.spi.election;

import io.ngrid.api.NodeId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.Member;
import io.ngrid.spi.StateHash;
import io.ngrid.spi.message.Message;
import org.jspecify.annotations.Nullable;

/** An input of the election core. */
public sealed interface ElectionEvent {
    /** Time has passed. */
    record Tick() implements ElectionEvent {}

    /**
     * A connection to a member is open.
     *
     * @param peer the member
     */
    record Connected(Member peer) implements ElectionEvent {}

    /**
     * A connection to a member has closed.
     *
     * @param peer the member
     */
    record Disconnected(Member peer) implements ElectionEvent {}

    /**
     * A HEARTBEAT, ELECTION_REQUEST, ELECTION_RESPONSE, LOG_ENTRIES or LEADERSHIP_TRANSFER was received.
     *
     * @param from the sender
     * @param message the message
     */
    record Received(Member from, Message message) implements ElectionEvent {}

    /**
     * Data is arriving from a member, and its heartbeats may be queued behind it [E8].
     *
     * @param from the sender
     */
    record Contact(Member from) implements ElectionEvent {}

    /**
     * A REPLICATION_REQUEST was received and is about to be passed to the replication core. Its sender leads that
     * epoch.
     *
     * @param from the sender
     * @param epoch the request's epoch
     */
    record LeaderSeen(Member from, long epoch) implements ElectionEvent {}

    /**
     * An epoch was seen in a REPLICATION_ACK or another message that does not claim leadership.
     *
     * @param epoch the epoch
     */
    record EpochSeen(long epoch) implements ElectionEvent {}

    /**
     * The log was appended to or truncated, or the commit index advanced.
     *
     * @param last the last position
     * @param commitIndex the commit index
     * @param releaseIndex on a leader, the index up to which the log is durable on every voter
     */
    record LogChanged(LogPosition last, long commitIndex, long releaseIndex) implements ElectionEvent {}

    /**
     * The state hash to report in heartbeats has changed [R6].
     *
     * @param hash the running hash at the index currently being compared
     */
    record StateHashed(StateHash hash) implements ElectionEvent {}

    /**
     * The latest configuration in the log changed.
     *
     * @param configuration the configuration
     */
    record Configured(Configuration configuration) implements ElectionEvent {}

    /**
     * The entries of an {@link ElectionEffect.AppendFetched} are durable in the log, or were rejected. Any change to the
     * log or its configuration is reported first.
     *
     * @param number the fetch ID
     * @param appended whether the log now ends where the sender's did
     */
    record FetchEnded(long number, boolean appended) implements ElectionEvent {}

    /**
     * On a leader that has stopped admitting: the whole log is durable on a voter [E6].
     *
     * @param voter the voter
     */
    record CaughtUp(NodeId voter) implements ElectionEvent {}

    /**
     * An operator has requested a leadership transfer [E6]. Either {@link ElectionEffect.TransferFailed} gives the
     * reason for failure, or this node soon becomes a follower.
     *
     * @param to the target, or null for the ready voter with the highest ID
     */
    record TransferRequested(@Nullable NodeId to) implements ElectionEvent {}

    /**
     * This node is about to close [E6]. Within a second, a leader transfers leadership to the ready voter with the
     * highest ID, or emits {@link ElectionEffect.TransferFailed} if there is none. From now on the node leaves
     * leadership to others.
     */
    record Closing() implements ElectionEvent {}

    /** A read is waiting for confirmation [L1]: immediately send a round of heartbeats that request replies. */
    record RoundRequested() implements ElectionEvent {}

    /**
     * The disk's health has changed [D3].
     *
     * @param full whether the disk is slow, hung, or too full to accept offers; a leader then transfers leadership to a
     *     voter with a healthy disk
     * @param hangs whether the disk may never respond, so that this node's vote cannot be relied on
     * @param saturated whether the disk is only slow, and no follower's is faster, so that a transfer would not help
     */
    record DiskChanged(boolean full, boolean hangs, boolean saturated) implements ElectionEvent {
        /**
         * Creates the event for a disk that is not merely saturated.
         *
         * @param full see above
         * @param hangs see above
         */
        public DiskChanged(boolean full, boolean hangs) {
            this(full, hangs, false);
        }
    }

    /**
     * The node's storage has failed [D1]: never vote, campaign or lead again.
     *
     * @param last the last position of the log, which may have changed in the iteration that failed
     */
    record Degraded(LogPosition last) implements ElectionEvent {}
}
