package io.ngrid.spi.election;

import io.ngrid.api.NodeId;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.LogEntries;
import io.ngrid.spi.message.Message;
import org.jspecify.annotations.Nullable;

/** An output of the election core. Effects are performed in order, and each completes before the next starts. */
public sealed interface ElectionEffect {
    /**
     * Persist a vote before any later effect and before the next event [E1].
     *
     * @param vote the vote
     */
    record PersistVote(Vote vote) implements ElectionEffect {}

    /**
     * Send a message; it may be lost.
     *
     * @param to the receiver
     * @param message the message
     */
    record Send(NodeId to, Message message) implements ElectionEffect {}

    /**
     * Become the leader.
     *
     * @param epoch the epoch
     * @param planned whether the previous leader transferred its leadership while it was accepting writes [E6]
     */
    record Lead(long epoch, boolean planned) implements ElectionEffect {}

    /**
     * Become or remain a follower.
     *
     * @param epoch the epoch
     * @param leader the leader, or null while unknown
     */
    record Follow(long epoch, @Nullable NodeId leader) implements ElectionEffect {}

    /**
     * Request missing entries from a voter with a more up-to-date log [E4]. The response arrives as
     * {@link ElectionEvent.Received}.
     *
     * @param from the voter
     * @param number the fetch ID
     */
    record Fetch(NodeId from, long number) implements ElectionEffect {}

    /**
     * Append fetched entries to the log [E4], and report the outcome as {@link ElectionEvent.FetchEnded}.
     *
     * @param entries the entries
     */
    record AppendFetched(LogEntries entries) implements ElectionEffect {}

    /**
     * A voter has echoed a round number in the epoch that this node leads [E5], [L1].
     *
     * @param from the voter
     * @param round the highest round that it has echoed
     */
    record Echoed(Member from, long round) implements ElectionEffect {}

    /**
     * Leader only: stop proposing so that a voter can catch up; callers wait meanwhile [E6]. Report
     * {@link ElectionEvent.CaughtUp} once it has. Ends with the leadership or with {@link ResumeAdmitting}.
     *
     * @param to the transfer target
     */
    record StopAdmitting(NodeId to) implements ElectionEffect {}

    /** Leader only: the leadership transfer failed, so resume proposing. */
    record ResumeAdmitting() implements ElectionEffect {}

    /**
     * A requested leadership transfer failed, and this node's role is unchanged.
     *
     * @param reason a human-readable reason
     */
    record TransferFailed(String reason) implements ElectionEffect {}

    /**
     * The voters that this leader reaches have changed [E5]. It rejects writes while they are fewer than W.
     *
     * @param reachable the reachable voters, including this node
     * @param enough whether there are at least W
     */
    record WritesAllowed(java.util.List<NodeId> reachable, boolean enough) implements ElectionEffect {}
}
