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
 * What a node is and has promised, and what it decided in the present event.
 *
 * <p>Legal changes of role; all others are refused:
 *
 * <pre>
 * FOLLOWER  -> CANDIDATE  has lost its leader and is the one to stand [E4]: asks for pre-votes
 * FOLLOWER  -> CANDIDATE  was handed the leadership and has the pre-votes [E6]
 * CANDIDATE -> FOLLOWER   hears a leader or a higher epoch, is refused, or runs out of time
 * CANDIDATE -> LEADER     has the votes of E voters in an epoch of its own
 * LEADER    -> FOLLOWER   sees a higher epoch, also that of its successor [E6], hears fewer than C voters [E5], or is degraded [D1]
 * </pre>
 */
final class State {
    private static final Logger LOG = LoggerFactory.getLogger(State.class);
    private static final int MOST_DOUBLINGS = 3;

    /** A disk that has hung for so many time-outs is not merely slow. */
    private static final int LONG_TIMEOUTS = 8;

    final Member self;
    final long heartbeatNanos;
    final long timeoutNanos;
    final Ballot ballot;
    final LeaderWatch watch;
    final Hearing hearing;

    private final long trustedNanos;
    private Configuration configuration;
    private LogPosition last;
    private boolean degraded;
    private boolean full;
    private boolean hangs;
    private long hangsSinceNanos;
    private boolean closing;
    private @Nullable Long asideUntilNanos;
    private long winnerDueNanos;
    private long events;
    /** How often the epoch has risen since there was a leader. */
    private int epochsWithoutLeader;

    private Role role = Role.FOLLOWER;
    private long now;
    private List<ElectionEffect> out = new ArrayList<>();
    private ElectionEffect.@Nullable AppendFetched taken;

    private ElectionEffect.@Nullable Follow followed;
    private @Nullable NodeId previousLeader;
    private long leaderChanges;

    State(ElectionOptions options, long nowNanos) {
        self = options.self();
        heartbeatNanos = options.heartbeatNanos();
        timeoutNanos = options.electionTimeoutNanos();
        ballot = new Ballot(options.vote());
        watch = new LeaderWatch(timeoutNanos, heartbeatNanos);
        hearing = new Hearing(timeoutNanos);
        trustedNanos = nowNanos + timeoutNanos;
        configuration = options.configuration();
        last = checked(options.last());
        winnerDueNanos = nowNanos;
        now = nowNanos;
    }

    // ---- the event

    void begin(long nowNanos) {
        now = nowNanos;
        events++;
        out = new ArrayList<>();
        taken = null;
    }

    long now() {
        return now;
    }

    /** The number of the present event. */
    long event() {
        return events;
    }

    boolean isPast(long deadlineNanos) {
        return Times.isReached(deadlineNanos, now);
    }

    void emit(ElectionEffect effect) {
        out.add(effect);
    }

    void send(NodeId to, Message message) {
        out.add(new ElectionEffect.Send(to, message));
    }

    /** Changes the log, so it comes last: what is sent in this event shows the log as it was. */
    void take(ElectionEffect.AppendFetched entries) {
        taken = entries;
    }

    List<ElectionEffect> effects() {
        if (taken != null) {
            out.add(taken);
        }
        return out;
    }

    // ---- configuration and log

    Configuration configuration() {
        return configuration;
    }

    /** [E7] The log's configuration is obeyed, and no other. */
    void configure(Configuration latest) {
        configuration = latest;
    }

    LogPosition last() {
        return last;
    }

    void logEndsAt(LogPosition end) {
        last = checked(end);
    }

    /** Every epoch of the log was promised before its entries were written [E1]; else the promise is lost (H24). */
    private LogPosition checked(LogPosition end) {
        if (end.epoch() > ballot.epoch()) {
            throw new IllegalStateException(
                    "the log ends at " + end + ", but the promised epoch is " + ballot.epoch() + ": a vote was lost");
        }
        return end;
    }

    boolean isVoter() {
        return configuration.isVoter(self);
    }

    /** The other voters heard within an election time-out. */
    List<Hearing.Voter> heard() {
        return hearing.voters(configuration, now);
    }

    List<NodeId> hears() {
        return heard().stream().map(Hearing.Voter::node).toList();
    }

    // ---- fitness

    boolean isDegraded() {
        return degraded;
    }

    void degrade() {
        degraded = true;
    }

    /** [D3] Whether the disk is so full that this node would refuse offers if it led, or slow. */
    boolean isFull() {
        return full;
    }

    /** [D3] Whether this node leaves it to others to stand: its disk is full or slow, and that of a voter that would stand is not. */
    boolean leavesItToOneWithSpace() {
        return full
                && heard().stream()
                        .map(Hearing.Voter::shown)
                        .anyMatch(other -> other.healthy() && !other.full() && !other.forfeits());
    }

    void diskChanged(boolean isFull, boolean nowHangs) {
        full = isFull;
        hangsSinceNanos = hangs && nowHangs ? hangsSinceNanos : now();
        hangs = nowHangs;
    }

    /** Whether this node's disk may never answer, so that it cannot vote. */
    boolean hangs() {
        return hangs;
    }

    /** Whether it has hung for {@link #LONG_TIMEOUTS}. */
    boolean hasHungForLong() {
        return hangs && isPast(hangsSinceNanos + LONG_TIMEOUTS * timeoutNanos);
    }

    /** This node is about to close. */
    void close() {
        closing = true;
    }

    boolean isClosing() {
        return closing;
    }

    /** An operator took the leadership away from this node. */
    void standAside(long nanos) {
        asideUntilNanos = now + nanos;
    }

    /** [E6] Whether this node leaves the leadership to others, as long as one of them can lead. */
    boolean standsAside() {
        return closing || asideUntilNanos != null && !isPast(asideUntilNanos);
    }

    /**
     * [E2], [E3] Whether this node has lost its leader: then it gives pre-votes and votes. Not within its first election
     * time-out, since it may have heard a leader just before it started; unless every voter has told it since that it
     * has none, so that there is no leader left to protect (a cluster of one needs nobody to tell).
     */
    boolean hasLostLeader() {
        return !hasLeader() && (isPast(trustedNanos) || nobodyLeads());
    }

    /** Whether this node leads, or follows a leader that it heard lately enough. */
    boolean hasLeader() {
        return watch.leader() != null && (role == Role.LEADER || !isPast(watch.lostAtNanos()));
    }

    private boolean nobodyLeads() {
        List<Hearing.Voter> heard = heard();
        return isVoter()
                && heard.size() == configuration.allVoters().size() - 1
                && heard.stream().allMatch(voter -> voter.shown().leader() == null);
    }

    /** When the first election time-out of this start ends. */
    long trustedNanos() {
        return trustedNanos;
    }

    boolean showsLost() {
        return !degraded && hasLostLeader();
    }

    // ---- promises and roles

    Role role() {
        return role;
    }

    /** [E1] The promise goes out before anything that depends on it. A higher epoch has no leader yet. */
    void promise(long epoch, @Nullable Member votedFor) {
        boolean rises = epoch > ballot.epoch();
        if (ballot.promise(epoch, votedFor) && !degraded) {
            emit(new ElectionEffect.PersistVote(ballot.vote())); // [D1] a degraded node follows from memory
        }
        if (rises) {
            epochsWithoutLeader++;
        }
        if (votedFor != null) {
            winnerDueNanos = now + timeoutNanos / 2;
        }
        if (rises) {
            watch.enterEpoch();
            if (!self.equals(votedFor)) {
                become(Role.FOLLOWER);
            }
        }
    }

    /**
     * How long votes of this epoch may take: an election time-out, and twice as long after each epoch that had no leader, up to
     * eight. On slow disks several fsyncs pass until a leader is elected.
     */
    long patienceNanos() {
        return timeoutNanos << Math.max(0, Math.min(epochsWithoutLeader - 1, MOST_DOUBLINGS));
    }

    /**
     * [E3] Whether another than this node has the vote of the epoch, given less than half an election time-out ago, and may
     * have won and not shown itself yet: whoever stands now would overtake it. A candidate has its own vote.
     */
    boolean awaitsAnother(Member candidate) {
        Vote given = ballot.vote();
        boolean stands = !given.isFor(self) || role == Role.CANDIDATE;
        return given.votedFor() != null
                && !given.isFor(candidate)
                && stands
                && watch.leaderOfEpoch() == null
                && !isPast(winnerDueNanos);
    }

    /** A node leads: this one, or one that it follows. */
    void leads(NodeId leader) {
        epochsWithoutLeader = 0;
        watch.heard(leader, ballot.epoch(), now); // two leaders of one epoch end here
        become(leader.equals(self.node()) ? Role.LEADER : Role.FOLLOWER);
        if (!leader.equals(previousLeader)) {
            previousLeader = leader;
            leaderChanges++;
        }
    }

    void resign() {
        watch.lose();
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
            followed = null;
        }
        if (to == Role.LEADER) {
            asideUntilNanos = null;
        }
        role = to;
    }

    /** Says whom this node follows if that changed since it was last said; before what is sent because of it. */
    void tellFollow() {
        if (role != Role.LEADER) {
            ElectionEffect.Follow now = new ElectionEffect.Follow(ballot.epoch(), watch.leader());
            if (!now.equals(followed)) {
                followed = now;
                out.add(now);
                LOG.info("node={} role={} epoch={} leader={}", self.node(), role, now.epoch(), now.leader());
            }
        }
    }

    long leaderChanges() {
        return leaderChanges;
    }
}
