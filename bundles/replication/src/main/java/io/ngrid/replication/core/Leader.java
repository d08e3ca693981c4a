package io.ngrid.replication.core;

import io.ngrid.api.NodeId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.Member;
import io.ngrid.spi.Quorums;
import io.ngrid.spi.message.ReplicationAck;
import io.ngrid.spi.replication.ReplicationEffect;
import io.ngrid.spi.replication.ReplicationEvent.Lead;
import io.ngrid.spi.replication.ReplicationEvent.Proposal;
import io.ngrid.spi.replication.ReplicationView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Leads one epoch: appends, sends, counts [R2], confirms reads [L1]. */
final class Leader {
    private final LocalLog local;
    private final LogTail log;
    private final long epoch;
    private final long noOpIndex;
    /** Voters, and learners that are or were connected [M2]. */
    private final Map<Member, Progress> followers = new TreeMap<>(Comparator.comparing(Member::node)
            .thenComparing(member -> member.storage().value()));

    /** Of the voters; while the configuration is joint, of each of its two sets [M3]. */
    private List<Tally> tallies = List.of();

    private final PendingReads reads = new PendingReads();
    private final Thrift thrift;
    private long answerable;

    /** What a follower was told of this node's disk: up to here it may answer. */
    private long shown;

    /** Who is to lead next and has not got everything yet [E6]. */
    private @Nullable NodeId successor;

    private boolean handsOver;
    private boolean refusesWrites;
    private boolean owesEmptyEntry;

    /** Since when this leader has worked with the present configuration, if that is joint. */
    private long jointSinceNanos;

    Leader(LocalLog local, Lead lead, Collection<Member> connected, Effects out, long nowNanos) {
        this.local = local;
        this.log = local.tail;
        this.epoch = lead.epoch();
        this.noOpIndex = log.last().index() + 1;
        this.thrift = new Thrift(nowNanos);
        if (log.last().epoch() >= epoch) {
            throw new IllegalStateException("asked to lead epoch " + epoch + " with a log that ends at " + log.last());
        }
        local.advanceClock(lead.logTime(), nowNanos);
        byte[] start = lead.start() == null ? new byte[0] : lead.start().encode();
        append(List.of(new Proposal(EntryKind.NO_OP, start)), out, nowNanos); // [R2]
        admit(connected, noOpIndex, nowNanos);
    }

    void proposed(List<Proposal> proposals, Collection<Member> connected, Effects out, long nowNanos) {
        if (!proposals.isEmpty() && append(proposals, out, nowNanos)) {
            admit(connected, log.last().index() + 1, nowNanos);
        }
    }

    void connected(Member peer) {
        if (takesLearners()) {
            follow(peer, log.last().index() + 1, false);
        }
        Progress follower = followers.get(peer);
        if (follower != null) {
            follower.connected();
        }
    }

    void disconnected(Member peer) {
        Progress follower = followers.get(peer);
        if (follower != null) {
            follower.disconnected();
        }
    }

    void acked(Member from, ReplicationAck ack, Effects out, long nowNanos) {
        Progress follower = followers.get(from);
        if (follower == null || ack.epoch() != epoch || !ack.storage().equals(from.storage())) {
            return; // [R1]
        }
        if (ack.accepted()) {
            follower.accepted(ack.index(), out, nowNanos);
            follower.knows(ack.requestIndex());
        } else {
            follower.rejected(ack.requestIndex(), ack.index(), out);
        }
    }

    void snapshotPinned(Member to, long index) {
        Progress follower = followers.get(to);
        if (follower != null) {
            follower.pinned(index);
        }
    }

    void snapshotMoved(Member to, long bytes, long nowNanos) {
        Progress follower = followers.get(to);
        if (follower != null) {
            follower.snapshotMoved(bytes, nowNanos);
        }
    }

    /** Up to where nobody needs the log who is here, or is being sent a snapshot [C1]. */
    private long releasable() {
        long index = Math.min(log.flushedIndex(), local.commitment.index());
        for (Progress follower : followers.values()) {
            index = Math.min(index, follower.releasable());
        }
        return index;
    }

    void echoed(Member from, long round) {
        Progress follower = followers.get(from);
        if (follower != null) {
            follower.echoed(round);
        }
    }

    boolean isKnownTo(Member member, long index) {
        Progress known = followers.get(member);
        return known != null && known.knownIndex() >= index;
    }

    void callersMoved(Member node) {
        thrift.prefer(node);
    }

    void diskShown(Member from, boolean weak) {
        Progress follower = followers.get(from);
        if (follower != null) {
            follower.diskShown(weak);
        }
    }

    void handOver(@Nullable NodeId voter, Effects out, long nowNanos) {
        successor = voter;
        handsOver = voter != null;
        resumeTime(out, nowNanos);
    }

    void writesRefused(boolean refused, Effects out, long nowNanos) {
        owesEmptyEntry |= refusesWrites && !refused;
        refusesWrites = refused;
        resumeTime(out, nowNanos);
    }

    /** [Q8] Nothing ends for a while after an empty entry; so it comes before any other one. */
    private void resumeTime(Effects out, long nowNanos) {
        if (owesEmptyEntry && !refusesWrites && !handsOver) {
            owesEmptyEntry = false;
            if (local.hasDeadline()) {
                append(List.of(new Proposal(EntryKind.NO_OP, new byte[0])), out, nowNanos);
            }
        }
    }

    void readRequested(long read, long round) {
        reads.add(read, round, servedIndex());
    }

    void tick(Effects out, long nowNanos) {
        if (nowNanos >= tickDueNanos()) {
            append(List.of(new Proposal(EntryKind.TICK, new byte[0])), out, nowNanos); // [R6]
        }
        followers.values().forEach(follower -> follower.tick(local.commitment.index(), out, nowNanos));
    }

    /** Ends every step: counts, answers, sends. */
    void advance(Collection<Member> connected, Effects out, long nowNanos) {
        long committable = reachedBy(Quorums::commit, log.flushedIndex(), Progress::match);
        if (ofThisEpoch(committable)) {
            local.commitment.raise(committable, out); // [R2]
        }
        Configuration end = handsOver ? null : endOfChange(nowNanos);
        if (end != null) {
            proposed(List.of(new Proposal(EntryKind.CONFIGURATION, end.encode())), connected, out, nowNanos);
        }
        long promised = reachedBy(Quorums::replication, log.flushedIndex(), Progress::match);
        if (ofThisEpoch(promised) && promised > answerable) {
            answerable = promised;
            out.tell(new ReplicationEffect.Answerable(promised));
        }
        long echoed = reachedBy(Quorums::commit, Long.MAX_VALUE, Progress::echoedRound);
        reads.confirm(echoed, servedIndex(), out); // [L1]
        thrift.observe(
                sparable(),
                local.configuration().quorums().replication() - 1,
                promised,
                log.last().index(),
                nowNanos);
        if (local.configuration().quorums().replication() == Follower.DISKS) {
            for (Progress follower : thrift.chosen()) {
                shown = Math.max(shown, follower.showOwnDisk(out));
            }
        }
        followers.values().forEach(follower -> {
            follower.pump(local.commitment.index(), thrift, out, nowNanos);
            follower.observe(nowNanos);
        });
        local.commitment.release(releasable(), out);
        Member voter = successor == null ? null : local.configuration().voter(successor);
        Progress next = voter == null ? null : followers.get(voter);
        if (next != null && next.match() == log.last().index()) {
            successor = null;
            out.tell(new ReplicationEffect.CaughtUp(next.member().node()));
        }
    }

    /** The voters of which some may get entries later; none while the voters change, or one of them is to have everything. */
    private List<Progress> sparable() {
        return handsOver || tallies.size() > 1 ? List.of() : tallies.get(0).others;
    }

    /**
     * [M3] What ends a change of voters now: the new configuration, or, when too few of the new voters can follow, the former one.
     * Null if there is no change, or it has to wait.
     */
    private @Nullable Configuration endOfChange(long nowNanos) {
        Configuration joint = local.configuration();
        if (!joint.isJoint()) {
            return null;
        }
        if (isSettledBy(tallies.get(0))) {
            return joint.settled();
        }
        boolean isOwn = local.configurationIndex() > noOpIndex; // nobody else can have ended it
        return nowNanos >= takeBackNanos() && (isOwn || isSettledBy(tallies.get(1))) ? joint.reverted() : null;
    }

    /**
     * Whether the change is committed, by an entry of this leader, and so many of these voters have it on disk that every earlier
     * write is where its answer has promised it to be.
     */
    private boolean isSettledBy(Tally voters) {
        long kept = voters.reachedBy(voters.quorums.replication(), log.flushedIndex(), Progress::match);
        return Math.min(local.commitment.index(), kept) >= Math.max(noOpIndex, local.configurationIndex());
    }

    private long takeBackNanos() {
        boolean mayBeStuck = local.configuration().isJoint() && !handsOver;
        return mayBeStuck ? jointSinceNanos + local.options.lagTimeoutNanos() : Long.MAX_VALUE;
    }

    /** While it hands over, the log stays as it is. */
    private long tickDueNanos() {
        return handsOver || refusesWrites ? Long.MAX_VALUE : local.tickDueNanos();
    }

    long nextTickNanos() {
        long next = Math.min(thrift.patienceEndsNanos(), Math.min(tickDueNanos(), takeBackNanos()));
        for (Progress follower : followers.values()) {
            next = Math.min(next, follower.deadlineNanos());
        }
        return next;
    }

    /** How much may be proposed before a connected voter is too far behind [R7]. */
    long room() {
        long room = Long.MAX_VALUE;
        for (Progress follower : followers.values()) {
            if (local.configuration().voter(follower.member().node())
                    != null) { // also one that gets a lost disk's place
                room = Math.min(room, follower.room());
            }
        }
        return room;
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

    /** Follows a change of the configuration; what is known of those that stay is kept. */
    private void admit(Collection<Member> connected, long next, long nowNanos) {
        jointSinceNanos = nowNanos;
        Configuration configuration = local.configuration();
        followers
                .values()
                .removeIf(follower -> !configuration.isVoter(follower.member())
                        && !follower.isPinned()
                        && !(takesLearners() && connected.contains(follower.member())));
        for (Member voter : configuration.allVoters()) {
            if (!voter.equals(local.self)) {
                follow(voter, next, connected.contains(voter));
            }
        }
        if (takesLearners()) {
            connected.forEach(peer -> follow(peer, next, true));
        }
        tallies = configuration.voterSets().stream()
                .map(voters -> new Tally(voters, local.self, followers))
                .toList();
    }

    private boolean takesLearners() {
        return local.configuration().level() >= FeatureLevel.MEMBERS;
    }

    /** Begins to send to a member, if that is new: another storage under the same node ID is another follower [M4]. */
    private void follow(Member member, long next, boolean isConnected) {
        if (!followers.containsKey(member)) {
            Progress follower = new Progress(member, local, epoch, next);
            followers.put(member, follower);
            if (isConnected) {
                follower.connected();
            }
        }
    }

    /** Entries from the no-op on are of this epoch; those before it never count by themselves [R2]. */
    private boolean ofThisEpoch(long index) {
        return index >= noOpIndex;
    }

    /**
     * Up to here a write may have been answered, by this node or by the follower whose disk was the second one [R5]; -1 while the
     * no-op has not committed, as the commit index may lie below what others have committed.
     */
    private long servedIndex() {
        long served = local.commitment.index();
        if (!ofThisEpoch(served)) {
            return -1;
        }
        return Math.max(served, shown);
    }

    /** The greatest value that a quorum has reached, while the configuration is joint in both sets [M3]. */
    private long reachedBy(ToIntFunction<Quorums> quorum, long own, ToLongFunction<Progress> value) {
        long reached = Long.MAX_VALUE;
        for (Tally tally : tallies) {
            reached = Math.min(reached, tally.reachedBy(quorum.applyAsInt(tally.quorums), own, value));
        }
        return reached;
    }
}
