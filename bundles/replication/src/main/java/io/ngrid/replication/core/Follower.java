package io.ngrid.replication.core;

import io.ngrid.api.NodeId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.LogEntries;
import io.ngrid.spi.message.ReplicationAck;
import io.ngrid.spi.message.ReplicationRequest;
import io.ngrid.spi.replication.LostEntriesException;
import io.ngrid.spi.replication.ReplicationEffect;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The follower role for one epoch [R1], [R3]. Each epoch gets a new instance, so verified progress never carries over.
 */
final class Follower {
    /**
     * With a replication quorum of up to this size, a follower can derive the commit index from its own flushed index
     * and the leader's [R5].
     */
    static final int LOCAL_COMMIT_QUORUM = 2;

    private final LocalLog local;
    private final LogTail log;
    private final long epoch;
    private @Nullable NodeId leader;
    private @Nullable Member requester;
    /** The highest index at which this epoch's requests have shown the log to match the leader's. */
    private long verified;

    private long acked;
    private long leaderFlushedIndex;
    private long answerable;

    Follower(LocalLog local, long epoch, @Nullable NodeId leader) {
        this.local = local;
        this.log = local.tail;
        this.epoch = epoch;
        this.leader = leader;
    }

    void follow(@Nullable NodeId newLeader) {
        if (newLeader == null) {
            return; // contact is lost, but the epoch cannot have another leader
        }
        if (leader != null && !leader.equals(newLeader)) {
            throw new IllegalStateException("epoch " + epoch + " has two leaders: " + leader + " and " + newLeader);
        }
        leader = newLeader;
    }

    void onRequest(Member from, ReplicationRequest request, Effects out, long nowNanos) {
        RequestValidator.check(request);
        follow(from.node());
        requester = from;
        if (!matches(request.previous())) {
            long hint = hint(request.previous().index());
            out.send(
                    from,
                    new ReplicationAck(
                            epoch,
                            local.self.storage(),
                            false,
                            hint,
                            request.previous().index()));
            return;
        }
        List<LogEntry> missing = missing(request.entries(), out);
        if (!missing.isEmpty()) {
            local.append(missing, out, nowNanos);
        }
        verified = Math.max(
                verified, request.previous().index() + request.entries().size());
        local.commitment.advance(Math.min(request.commitIndex(), verified), out);
        if (missing.isEmpty()) {
            ack(from, out); // a probe or a retransmission: the previous ack may have been lost
        }
    }

    /**
     * Adopts entries fetched from a node with a more up-to-date log [E4]. Entries verified in this epoch are never
     * truncated, because its leader may count them [R1].
     *
     * @return whether the log now ends at the same position as the sender's
     */
    boolean adoptFetched(LogEntries fetched, Effects out, long nowNanos) {
        RequestValidator.check(fetched.epoch(), fetched.previous(), fetched.entries());
        List<LogEntry> entries = fetched.entries();
        if (entries.isEmpty() || !entries.getLast().position().equals(fetched.last()) || !matches(fetched.previous())) {
            return false;
        }
        int matching = firstMissing(entries);
        long from = fetched.previous().index() + 1 + matching;
        if (matching == entries.size() || from <= Math.max(local.commitment.index(), verified)) {
            return false;
        }
        if (from <= log.last().index()) {
            local.truncate(from, out);
        }
        local.append(entries.subList(matching, entries.size()), out, nowNanos);
        return true;
    }

    /** Applies the leader's commit index, but only up to the index verified in this epoch [R1]. */
    void onCommitIndex(long commitIndex, long releaseIndex, Effects out) {
        local.commitment.advance(Math.min(commitIndex, verified), out);
        local.commitment.release(Math.min(releaseIndex, durable()), out);
    }

    void onFlushed(Effects out) {
        maybeCommit(out);
        Member to = requester;
        if (to != null && durable() > acked) {
            ack(to, out);
        }
    }

    /** Handles the leader's notification that its own log is flushed up to an index. */
    void onLeaderFlushed(Member from, ReplicationAck ack, Effects out) {
        if (from.equals(requester)
                && ack.accepted()
                && ack.epoch() == epoch
                && ack.storage().equals(from.storage())) {
            leaderFlushedIndex = Math.max(leaderFlushedIndex, ack.index());
            maybeCommit(out);
        }
    }

    /** [R2] An entry of this epoch that both nodes have flushed is committed, along with all earlier entries. */
    private void maybeCommit(Effects out) {
        long flushedOnBoth = Math.min(leaderFlushedIndex, durable());
        boolean advanced = flushedOnBoth > answerable
                && flushedOnBoth >= log.firstIndex(); // compacted entries were acknowledged long ago
        if (advanced && log.epochAt(flushedOnBoth) == epoch && formsQuorumWithLeader()) {
            answerable = flushedOnBoth;
            local.commitment.advance(flushedOnBoth, out);
            out.emit(new ReplicationEffect.Answerable(flushedOnBoth));
        }
    }

    /** Returns whether this node and the leader form a quorum in the latest configuration. */
    private boolean formsQuorumWithLeader() {
        Configuration current = local.configuration();
        return requester != null
                && !current.isJoint()
                && current.quorums().replication() <= LOCAL_COMMIT_QUORUM
                && current.isVoter(local.self)
                && current.isVoter(requester);
    }

    /** Returns the highest index that is both flushed and verified [R1]. It may be below the end of the log. */
    private long durable() {
        return Math.min(log.flushedIndex(), verified);
    }

    private void ack(Member to, Effects out) {
        acked = durable();
        out.send(to, new ReplicationAck(epoch, local.self.storage(), true, acked, answerable));
    }

    private boolean matches(LogPosition previous) {
        if (previous.index() > log.last().index()) {
            return false;
        }
        return !conflictsAt(previous.index(), previous.epoch());
    }

    /**
     * Returns whether the log has a conflicting entry at an index. Compacted entries were committed, so every leader
     * has them, unless power failures erased them from the other nodes (durability os). That case is detected from the
     * epoch of the last compacted entry, because earlier entries cannot have a later epoch.
     */
    private boolean conflictsAt(long index, long otherEpoch) {
        long compacted = log.firstIndex() - 1;
        return index < compacted ? otherEpoch > log.epochAt(compacted) : log.epochAt(index) != otherEpoch;
    }

    private long hint(long previousIndex) {
        if (previousIndex > log.last().index()) {
            return log.last().index() + 1;
        }
        long committed = local.commitment.index();
        if (previousIndex <= committed) {
            throw new LostEntriesException("the leader of epoch " + epoch + " has a conflicting entry at "
                    + previousIndex + ", at or below the commit index " + committed);
        }
        return log.firstOfEpoch(Math.max(committed + 1, log.firstIndex()), previousIndex);
    }

    /**
     * Returns the entries that the log lacks, after truncating from the first conflict. Matching entries are never
     * truncated.
     */
    private List<LogEntry> missing(List<LogEntry> entries, Effects out) {
        List<LogEntry> missing = entries.subList(firstMissing(entries), entries.size());
        if (!missing.isEmpty() && missing.getFirst().index() <= log.last().index()) {
            long from = missing.getFirst().index();
            if (from <= verified) {
                throw new IllegalStateException("the leader of epoch " + epoch + " has a conflicting entry at " + from
                        + ", although the log was verified up to " + verified);
            }
            local.truncate(from, out);
        }
        return missing;
    }

    /** Returns the position in the list of the first entry that is missing from the log or conflicts with it. */
    private int firstMissing(List<LogEntry> entries) {
        for (int i = 0; i < entries.size(); i++) {
            LogEntry entry = entries.get(i);
            if (entry.index() > log.last().index() || conflictsAt(entry.index(), entry.epoch())) {
                return i;
            }
        }
        return entries.size();
    }
}
