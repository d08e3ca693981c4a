package io.ngrid.election.core;

import io.ngrid.api.NodeId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.Member;
import io.ngrid.spi.election.ElectionEffect;
import io.ngrid.spi.election.ElectionOptions;
import io.ngrid.spi.election.Role;
import io.ngrid.spi.election.Vote;
import io.ngrid.spi.message.Message;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The node's role and vote, and the effects of the current event.
 *
 * <p>Only these role transitions are legal:
 *
 * <pre>
 * FOLLOWER  -> CANDIDATE  has lost its leader and is chosen to campaign [E4]: requests pre-votes
 * FOLLOWER  -> CANDIDATE  is the target of a leadership transfer and has won the pre-vote [E6]
 * CANDIDATE -> FOLLOWER   sees a leader or a higher epoch, is rejected, or times out
 * CANDIDATE -> LEADER     has E votes in its own epoch
 * LEADER    -> FOLLOWER   sees a higher epoch, including its successor's [E6], reaches fewer than
 *                         C voters [E5], or is degraded [D1]
 * </pre>
 */
final class ElectionState {
    private static final Logger LOG = LoggerFactory.getLogger(ElectionState.class);
    private static final int MAX_DOUBLINGS = 3;

    /** The number of election timeouts after which a hung disk is no longer considered merely slow. */
    private static final int HUNG_DISK_TIMEOUTS = 8;

    final Member self;
    final long heartbeatNanos;
    final long timeoutNanos;
    final Ballot ballot;
    final LeaderTracker leaderTracker;
    final PeerLiveness peers;

    private final long startupGraceEndNanos;
    private Configuration configuration;
    private LogPosition last;
    private long commitIndex = Long.MAX_VALUE;
    private boolean degraded;
    private boolean full;
    private boolean saturated;
    private boolean hangs;
    private long hangsSinceNanos;
    private boolean closing;
    private @Nullable Long asideUntilNanos;
    private long winnerDueNanos;
    private long events;
    /** The number of epoch increases since the last leader. */
    private int epochsWithoutLeader;

    private Role role = Role.FOLLOWER;
    private long now;
    private List<ElectionEffect> out = new ArrayList<>();
    private ElectionEffect.@Nullable AppendFetched pendingAppend;

    private ElectionEffect.@Nullable Follow lastFollow;
    private long lastEpochWithLeader = -1;
    private long leaderChanges;

    ElectionState(ElectionOptions options, long nowNanos) {
        self = options.self();
        heartbeatNanos = options.heartbeatNanos();
        timeoutNanos = options.electionTimeoutNanos();
        ballot = new Ballot(options.vote());
        leaderTracker = new LeaderTracker(timeoutNanos, heartbeatNanos);
        peers = new PeerLiveness(timeoutNanos);
        startupGraceEndNanos = nowNanos + timeoutNanos;
        configuration = options.configuration();
        last = checked(options.last());
        winnerDueNanos = nowNanos;
        now = nowNanos;
    }

    // ---- current event

    void begin(long nowNanos) {
        now = nowNanos;
        events++;
        out = new ArrayList<>();
        pendingAppend = null;
    }

    long now() {
        return now;
    }

    /** The sequence number of the current event. */
    long event() {
        return events;
    }

    boolean isPast(long deadlineNanos) {
        return Deadlines.isReached(deadlineNanos, now);
    }

    void emit(ElectionEffect effect) {
        out.add(effect);
    }

    void send(NodeId to, Message message) {
        out.add(new ElectionEffect.Send(to, message));
    }

    /** Emitted last because it changes the log: the messages of this event describe the log as it was before. */
    void appendFetched(ElectionEffect.AppendFetched entries) {
        pendingAppend = entries;
    }

    List<ElectionEffect> effects() {
        if (pendingAppend != null) {
            out.add(pendingAppend);
        }
        return out;
    }

    // ---- configuration and log

    Configuration configuration() {
        return configuration;
    }

    /** [E7] Only the configuration in the log is authoritative. */
    void configure(Configuration latest) {
        configuration = latest;
    }

    LogPosition last() {
        return last;
    }

    /** The end of the log, without the entries that are known to await their commit. */
    long committedIndex() {
        return Math.min(commitIndex, last.index());
    }

    void setCommitIndex(long index) {
        commitIndex = index;
    }

    void setLastPosition(LogPosition end) {
        last = checked(end);
    }

    /**
     * An epoch is persisted before its entries are written [E1], so a log that is ahead means that a vote was lost
     * (H24).
     */
    private LogPosition checked(LogPosition end) {
        if (end.epoch() > ballot.epoch()) {
            throw new IllegalStateException(
                    "the log ends at " + end + ", but the persisted epoch is " + ballot.epoch() + ": a vote was lost");
        }
        return end;
    }

    boolean isVoter() {
        return configuration.isVoter(self);
    }

    /** The other voters heard from within an election timeout. */
    List<PeerLiveness.Voter> liveVoters() {
        return peers.voters(configuration, now);
    }

    List<Member> liveMembers() {
        return liveVoters().stream().map(PeerLiveness.Voter::member).toList();
    }

    List<NodeId> liveVoterIds() {
        return liveVoters().stream().map(PeerLiveness.Voter::node).toList();
    }

    // ---- health

    boolean isDegraded() {
        return degraded;
    }

    void degrade() {
        degraded = true;
    }

    /** [D3] Whether the disk is slow, or so full that this node would reject offers as leader. */
    boolean isFull() {
        return full;
    }

    /** [D3] Whether this node defers campaigning because its disk is full or slow and a willing voter's is not. */
    boolean defersToHealthierVoter() {
        return full
                && liveVoters().stream()
                        .map(PeerLiveness.Voter::heartbeat)
                        .anyMatch(other -> other.healthy() && !other.full() && !other.forfeits());
    }

    /** [D3] Whether this leader's disk is only slow, and no follower's disk is faster. */
    boolean isSaturated() {
        return saturated;
    }

    void diskChanged(boolean isFull, boolean nowHangs, boolean isSaturated) {
        saturated = isSaturated;
        full = isFull;
        hangsSinceNanos = hangs && nowHangs ? hangsSinceNanos : now();
        hangs = nowHangs;
    }

    /** Whether this node's disk may never respond, so that it cannot vote. */
    boolean hangs() {
        return hangs;
    }

    /** Whether the disk has hung for {@link #HUNG_DISK_TIMEOUTS} election timeouts. */
    boolean hasHungForLong() {
        return hangs && isPast(hangsSinceNanos + HUNG_DISK_TIMEOUTS * timeoutNanos);
    }

    void close() {
        closing = true;
    }

    boolean isClosing() {
        return closing;
    }

    /** Called when an operator has transferred leadership away from this node. */
    void standAside(long nanos) {
        asideUntilNanos = now + nanos;
    }

    /** [E6] Whether this node leaves leadership to others, provided that one of them can lead. */
    boolean standsAside() {
        return closing || asideUntilNanos != null && !isPast(asideUntilNanos);
    }

    /**
     * [E2], [E3] Whether this node has lost its leader, and so grants pre-votes and votes. False during the first
     * election timeout after startup, because it may have had a leader just before, unless every other voter has
     * reported that it has no leader either. That holds trivially in a single-node cluster.
     */
    boolean hasLostLeader() {
        return !hasLeader() && (isPast(startupGraceEndNanos) || noVoterHasLeader());
    }

    /** Whether this node is the leader or has recently heard from one. */
    boolean hasLeader() {
        return leaderTracker.leader() != null && (role == Role.LEADER || !isPast(leaderTracker.lostAtNanos()));
    }

    private boolean noVoterHasLeader() {
        List<PeerLiveness.Voter> live = liveVoters();
        return isVoter()
                && live.size() == configuration.allVoters().size() - 1
                && live.stream().allMatch(voter -> voter.heartbeat().leader() == null);
    }

    /** When the first election timeout after startup ends. */
    long startupGraceEndNanos() {
        return startupGraceEndNanos;
    }

    boolean reportsLostLeader() {
        return !degraded && hasLostLeader();
    }

    // ---- votes and roles

    Role role() {
        return role;
    }

    /**
     * [E1] Updates the epoch and vote, and persists them before any effect that depends on them. A higher epoch has no
     * leader yet.
     */
    void updateVote(long epoch, @Nullable Member votedFor) {
        boolean increases = epoch > ballot.epoch();
        if (ballot.update(epoch, votedFor) && !degraded) {
            emit(new ElectionEffect.PersistVote(ballot.vote())); // [D1] a degraded node keeps its epoch in memory only
        }
        if (increases) {
            epochsWithoutLeader++;
        }
        if (votedFor != null) {
            winnerDueNanos = now + timeoutNanos / 2;
        }
        if (increases) {
            leaderTracker.enterEpoch();
            if (!self.equals(votedFor)) {
                become(Role.FOLLOWER);
            }
        }
    }

    /**
     * The vote timeout: one election timeout, doubled after each leaderless epoch up to a factor of eight. An election
     * takes several fsyncs, which matters on slow disks.
     */
    long voteTimeoutNanos() {
        return timeoutNanos << Math.clamp(epochsWithoutLeader - 1, 0, MAX_DOUBLINGS);
    }

    /**
     * [E3] Whether this node voted for a different candidate less than half an election timeout ago. That candidate may
     * have won without announcing it yet, and a new campaign would depose it. A vote for itself counts while it is a
     * candidate.
     */
    boolean awaitsOtherCandidate(Member candidate) {
        Vote cast = ballot.vote();
        boolean inContention = !cast.isFor(self) || role == Role.CANDIDATE;
        return cast.votedFor() != null
                && !cast.isFor(candidate)
                && inContention
                && leaderTracker.leaderOfEpoch() == null
                && !isPast(winnerDueNanos);
    }

    /** Records the leader of this epoch, which may be this node. */
    void setLeader(NodeId leader) {
        epochsWithoutLeader = 0;
        leaderTracker.onContact(leader, ballot.epoch(), now); // throws if the epoch has two leaders
        become(leader.equals(self.node()) ? Role.LEADER : Role.FOLLOWER);
        if (ballot.epoch() != lastEpochWithLeader) { // callers also wait when the same node is elected again
            lastEpochWithLeader = ballot.epoch();
            leaderChanges++;
        }
    }

    void stepDown() {
        leaderTracker.lose();
        become(Role.FOLLOWER);
    }

    void become(Role to) {
        if (to == role) {
            return;
        }
        if (role == Role.LEADER && to == Role.CANDIDATE || role == Role.FOLLOWER && to == Role.LEADER) {
            throw new IllegalStateException("role " + role + " cannot become " + to + " in epoch " + ballot.epoch());
        }
        if (to == Role.LEADER || role == Role.LEADER) {
            LOG.info("node={} role={} was={} epoch={} log={}", self.node(), to, role, ballot.epoch(), last);
            lastFollow = null;
        }
        if (to == Role.LEADER) {
            asideUntilNanos = null;
        }
        role = to;
    }

    /**
     * Emits a Follow effect if the epoch or leader has changed. Must be called before sending anything that depends on
     * the change.
     */
    void emitFollow() {
        if (role != Role.LEADER) {
            ElectionEffect.Follow now = new ElectionEffect.Follow(ballot.epoch(), leaderTracker.leader());
            if (!now.equals(lastFollow)) {
                lastFollow = now;
                out.add(now);
                LOG.info("node={} role={} epoch={} leader={}", self.node(), role, now.epoch(), now.leader());
            }
        }
    }

    long leaderChanges() {
        return leaderChanges;
    }
}
