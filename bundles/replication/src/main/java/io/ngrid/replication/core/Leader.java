package io.ngrid.replication.core;

import io.ngrid.api.NodeId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.Member;
import io.ngrid.spi.Quorums;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.message.ReplicationAck;
import io.ngrid.spi.replication.ReplicationEffect;
import io.ngrid.spi.replication.ReplicationEvent.Lead;
import io.ngrid.spi.replication.ReplicationEvent.Proposal;
import io.ngrid.spi.replication.ReplicationOptions;
import io.ngrid.spi.replication.ReplicationView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The leader role for one epoch: appends and replicates entries, advances the commit index [R2] and confirms reads
 * [L1].
 */
final class Leader {
    private final LocalLog local;
    private final LogTail log;
    private final long epoch;
    private final long noOpIndex;
    /** The voters, and the learners that are or were connected [M2]. */
    private final Map<Member, Progress> followers = new TreeMap<>(Comparator.comparing(Member::node)
            .thenComparing(member -> member.storage().value()));

    /** One tally of the voters, or one per voter set while the configuration is joint [M3]. */
    private List<Tally> tallies = List.of();

    private final PendingReads reads = new PendingReads();
    private final EagerFollowerSelector selector;
    private long answerable;

    /** The highest flushed index announced to a follower, which may acknowledge writes up to it. */
    private long announcedFlushedIndex;

    /** The target of a leadership transfer, until it has caught up [E6]. */
    private @Nullable NodeId transferTarget;

    private boolean transferring;
    private boolean refusesWrites;
    private boolean emptyEntryPending;

    /** When the current configuration has had enough time to commit. Only relevant while it is joint. */
    private long jointDueNanos;

    Leader(LocalLog local, Lead lead, Collection<Member> connected, Effects out, long nowNanos) {
        this.local = local;
        this.log = local.tail;
        this.epoch = lead.epoch();
        this.noOpIndex = log.last().index() + 1;
        this.selector = new EagerFollowerSelector(nowNanos);
        if (log.last().epoch() >= epoch) {
            throw new IllegalStateException("asked to lead epoch " + epoch + " with a log that ends at " + log.last());
        }
        local.advanceClock(lead.logTime(), nowNanos);
        byte[] start = lead.start() == null ? new byte[0] : lead.start().encode();
        append(List.of(new Proposal(EntryKind.NO_OP, start)), out, nowNanos); // [R2]
        updateFollowers(connected, noOpIndex, nowNanos);
    }

    void onProposed(List<Proposal> proposals, Collection<Member> connected, Effects out, long nowNanos) {
        if (!proposals.isEmpty() && append(proposals, out, nowNanos)) {
            updateFollowers(connected, log.last().index() + 1, nowNanos);
        }
    }

    void onConnected(Member peer) {
        if (admitsLearners() && !followers.containsKey(peer)) {
            removeLearners(learner -> !learner.view().connected()); // they may have departed for good
            addFollower(peer, log.last().index() + 1, false);
        }
        Progress follower = followers.get(peer);
        if (follower != null) {
            follower.connected();
        }
    }

    void onDisconnected(Member peer) {
        Progress follower = followers.get(peer);
        if (follower != null) {
            follower.disconnected();
        }
    }

    void onAck(Member from, ReplicationAck ack, Effects out, long nowNanos) {
        Progress follower = followers.get(from);
        if (follower == null || ack.epoch() != epoch || !ack.storage().equals(from.storage())) {
            return; // [R1]
        }
        if (ack.accepted()) {
            follower.onAccepted(ack.index(), out, nowNanos);
            follower.updateKnownIndex(ack.requestIndex());
        } else {
            follower.onRejected(ack.requestIndex(), ack.index(), out);
        }
    }

    void onSnapshotRequested(Member from, Effects out) {
        Progress follower = followers.get(from);
        if (follower != null) {
            follower.onSnapshotRequested(out);
        }
    }

    void onSnapshotPinned(Member to, long index) {
        Progress follower = followers.get(to);
        if (follower != null) {
            follower.pinned(index);
        }
    }

    void onSnapshotProgress(Member to, long bytes, long nowNanos) {
        Progress follower = followers.get(to);
        if (follower != null) {
            follower.onSnapshotProgress(bytes, nowNanos);
        }
    }

    /** Returns the index up to which no connected follower or snapshot recipient needs the log [C1]. */
    private long releasable() {
        long index = Math.min(log.flushedIndex(), local.commitment.index());
        for (Progress follower : followers.values()) {
            index = Math.min(index, follower.releasable());
        }
        return index;
    }

    void onHeartbeatEcho(Member from, long round) {
        Progress follower = followers.get(from);
        if (follower != null) {
            follower.onHeartbeatEcho(round);
        }
    }

    boolean isKnownTo(Member member, long index) {
        Progress known = followers.get(member);
        return known != null && known.knownIndex() >= index;
    }

    long sentIndexOf(Member member) {
        Progress follower = followers.get(member);
        return follower == null ? 0 : follower.sentIndex();
    }

    void onCommitAwaited(Member member, long index, Effects out) {
        Progress follower = followers.get(member);
        if (follower != null) {
            follower.onCommitAwaited(index, local.commitment.index(), out);
        }
    }

    void preferFollower(Member node) {
        selector.prefer(node);
    }

    void onDiskStatus(Member from, boolean degraded, long lastIndex) {
        Progress follower = followers.get(from);
        if (follower != null) {
            follower.onDiskStatus(degraded, lastIndex);
        }
    }

    void transferLeadership(@Nullable NodeId voter, Effects out, long nowNanos) {
        transferTarget = voter;
        transferring = voter != null;
        resumeTime(out, nowNanos);
    }

    void setWritesRefused(boolean refused, Effects out, long nowNanos) {
        emptyEntryPending |= refusesWrites && !refused;
        refusesWrites = refused;
        resumeTime(out, nowNanos);
    }

    /** [Q8] An empty entry starts a grace period in which nothing expires, so it must precede any other entry. */
    private void resumeTime(Effects out, long nowNanos) {
        if (emptyEntryPending && !refusesWrites && !transferring) {
            emptyEntryPending = false;
            if (local.hasDeadline()) {
                append(List.of(new Proposal(EntryKind.NO_OP, new byte[0])), out, nowNanos);
            }
        }
    }

    /** [L4] The request counts as its sender's echo, for this read only. */
    long readIndexFor(Member sender, long sendersEpoch) {
        boolean isQuorum = local.configuration().canCommit(voter -> voter.equals(local.self) || voter.equals(sender));
        return isQuorum && sendersEpoch == epoch ? servedIndex() : -1;
    }

    void onReadRequested(long read, long round) {
        reads.add(read, round, servedIndex());
    }

    void tick(Effects out, long nowNanos) {
        if (nowNanos >= tickDueNanos()) {
            append(List.of(new Proposal(EntryKind.TICK, new byte[0])), out, nowNanos); // [R6]
        }
        followers.values().forEach(follower -> follower.tick(local.commitment.index(), out, nowNanos));
    }

    /** Runs after every event: advances the commit index, confirms reads and sends pending entries. */
    void advance(Collection<Member> connected, Effects out, long nowNanos) {
        long committable = reachedBy(Quorums::commit, log.flushedIndex(), Progress::match);
        if (isCurrentEpoch(committable)) {
            local.commitment.advance(committable, out); // [R2]
        }
        Configuration end = transferring ? null : resolveJointConfiguration(nowNanos);
        if (end != null) {
            onProposed(List.of(new Proposal(EntryKind.CONFIGURATION, end.encode())), connected, out, nowNanos);
        }
        long replicated = reachedBy(Quorums::replication, log.flushedIndex(), Progress::match);
        if (isCurrentEpoch(replicated) && replicated > answerable) {
            answerable = replicated;
            out.emit(new ReplicationEffect.Answerable(replicated));
        }
        long echoed = reachedBy(Quorums::commit, Long.MAX_VALUE, Progress::echoedRound);
        reads.confirm(echoed, servedIndex(), out); // [L1]
        selector.observe(
                batchableVoters(),
                local.configuration().quorums().replication() - 1,
                replicated,
                log.last().index(),
                nowNanos);
        if (local.configuration().quorums().replication() == Follower.LOCAL_COMMIT_QUORUM) {
            for (Progress follower : selector.selected()) {
                announcedFlushedIndex = Math.max(announcedFlushedIndex, follower.announceFlushedIndex(out));
            }
        }
        followers.values().forEach(follower -> {
            follower.sendPending(local.commitment.index(), selector, out, nowNanos);
            follower.observe(local.commitment.index(), nowNanos);
        });
        local.commitment.release(releasable(), out);
        Member voter = transferTarget == null ? null : local.configuration().voter(transferTarget);
        Progress next = voter == null ? null : followers.get(voter);
        if (next != null && next.match() == log.last().index()) {
            transferTarget = null;
            out.emit(new ReplicationEffect.CaughtUp(next.member().node()));
        }
    }

    /** Returns the voters whose entries may be batched: none during a voter change or a leadership transfer. */
    private List<Progress> batchableVoters() {
        return transferring || tallies.size() > 1 ? List.of() : tallies.getFirst().others;
    }

    /**
     * [M3] Returns the configuration that ends a joint one: the new one, or the old one if too few of the new voters
     * keep up. Returns null if no change is in progress or it cannot end yet.
     */
    private @Nullable Configuration resolveJointConfiguration(long nowNanos) {
        Configuration joint = local.configuration();
        if (!joint.isJoint()) {
            return null;
        }
        if (isSettledBy(tallies.get(0))) {
            return joint.settled();
        }
        boolean proposedInThisEpoch =
                local.configurationIndex() > noOpIndex; // no other leader can have completed this change
        return nowNanos >= revertDeadlineNanos() && (proposedInThisEpoch || isSettledBy(tallies.get(1)))
                ? joint.reverted()
                : null;
    }

    /**
     * Returns whether the change is committed by an entry of this leader, and a replication quorum of the given voters
     * has flushed it. Every earlier write is then as durable as its acknowledgement promised.
     */
    private boolean isSettledBy(Tally voters) {
        long replicated = voters.reachedBy(voters.quorums.replication(), log.flushedIndex(), Progress::match);
        return Math.min(local.commitment.index(), replicated) >= Math.max(noOpIndex, local.configurationIndex());
    }

    private long revertDeadlineNanos() {
        boolean mayBeStuck = local.configuration().isJoint() && !transferring;
        return mayBeStuck ? jointDueNanos : Long.MAX_VALUE;
    }

    /** No ticks are appended during a leadership transfer or while writes are refused. */
    private long tickDueNanos() {
        return transferring || refusesWrites ? Long.MAX_VALUE : local.tickDueNanos();
    }

    long nextTickNanos() {
        long next = Math.min(selector.deadlineNanos(), Math.min(tickDueNanos(), revertDeadlineNanos()));
        for (Progress follower : followers.values()) {
            next = Math.min(next, follower.deadlineNanos());
        }
        return next;
    }

    /** Returns how many bytes may be proposed before a connected voter lags too far [R7]. */
    long proposalBudget() {
        long room = Long.MAX_VALUE;
        for (Progress follower : followers.values()) {
            if (hasVoterId(follower)) {
                room = Math.min(room, follower.proposalBudget());
            }
        }
        return room;
    }

    /** Returns the index up to which the voters whose lag is bounded by backpressure do not need the log [C1]. */
    long boundedIndex() {
        long index = Long.MAX_VALUE;
        if (local.options.maxLagBytes() == ReplicationOptions.UNLIMITED_LAG_BYTES) {
            return index;
        }
        for (Progress follower : followers.values()) {
            if (hasVoterId(follower) && !follower.isAbandoned()) {
                index = Math.min(index, follower.releasable());
            }
        }
        return index;
    }

    /** This includes a learner that replaces a voter's lost storage. */
    private boolean hasVoterId(Progress follower) {
        return local.configuration().voter(follower.member().node()) != null;
    }

    long noOpIndex() {
        return noOpIndex;
    }

    long answerableIndex() {
        return answerable;
    }

    List<ReplicationView.Progress> progress() {
        return followers.values().stream().map(Progress::view).toList();
    }

    private boolean append(List<Proposal> proposals, Effects out, long nowNanos) {
        long time = local.stamp(nowNanos);
        long index = log.last().index();
        List<LogEntry> entries = new ArrayList<>(proposals.size());
        for (Proposal proposal : proposals) {
            entries.add(new LogEntry(++index, epoch, time, proposal.kind(), proposal.payload()));
        }
        return local.append(entries, out, nowNanos);
    }

    /** Updates the followers after a configuration change, keeping the progress of those that remain. */
    private void updateFollowers(Collection<Member> connected, long next, long nowNanos) {
        long transferNanos = ReplicationOptions.slowTransferNanos(log.bytesAfter(local.commitment.index())); // [E8]
        jointDueNanos = nowNanos + Math.max(local.options.lagTimeoutNanos(), transferNanos);
        Configuration configuration = local.configuration();
        removeLearners(learner -> !(admitsLearners() && connected.contains(learner.member())));
        for (Member voter : configuration.allVoters()) {
            if (!voter.equals(local.self)) {
                addFollower(voter, next, connected.contains(voter));
            }
        }
        if (admitsLearners()) {
            connected.forEach(peer -> addFollower(peer, next, true));
        }
        tallies = configuration.voterSets().stream()
                .map(voters -> new Tally(voters, local.self, followers))
                .toList();
    }

    private void removeLearners(Predicate<Progress> selected) {
        followers
                .values()
                .removeIf(follower -> !local.configuration().isVoter(follower.member())
                        && !follower.isPinned()
                        && selected.test(follower));
    }

    private boolean admitsLearners() {
        return local.configuration().level() >= ReplayLevels.MEMBERS;
    }

    /**
     * Starts replicating to a member if it is new. The same node ID with another storage is a different follower [M4].
     */
    private void addFollower(Member member, long next, boolean isConnected) {
        if (!followers.containsKey(member)) {
            Progress follower = new Progress(member, local, epoch, next);
            followers.put(member, follower);
            if (isConnected) {
                follower.connected();
            }
        }
    }

    /** Entries from the no-op onwards belong to this epoch. Earlier entries are only committed indirectly [R2]. */
    private boolean isCurrentEpoch(long index) {
        return index >= noOpIndex;
    }

    /**
     * Returns the index up to which writes may have been acknowledged, by this node or by a follower that completed the
     * quorum [R5]. Returns -1 until the no-op commits, because the commit index may still trail that of earlier
     * leaders.
     */
    private long servedIndex() {
        long served = local.commitment.index();
        if (!isCurrentEpoch(served)) {
            return -1;
        }
        return Math.max(served, announcedFlushedIndex);
    }

    /** Returns the highest value that a quorum has reached; in a joint configuration, a quorum of both sets [M3]. */
    private long reachedBy(ToIntFunction<Quorums> quorum, long own, ToLongFunction<Progress> value) {
        long reached = Long.MAX_VALUE;
        for (Tally tally : tallies) {
            reached = Math.min(reached, tally.reachedBy(quorum.applyAsInt(tally.quorums), own, value));
        }
        return reached;
    }
}
