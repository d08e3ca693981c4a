package io.ngrid.election.core;

import io.ngrid.api.NodeId;
import io.ngrid.spi.Member;
import io.ngrid.spi.election.ElectionEffect;
import io.ngrid.spi.election.Role;
import io.ngrid.spi.message.Heartbeat;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The leader's quorum check: counts heartbeat echoes, and steps down when there are too few [E5]. */
final class LeaderRole {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderRole.class);

    private final ElectionState state;
    private final HeartbeatRounds rounds;
    private long graceEndsNanos;
    private ElectionEffect.@Nullable WritesAllowed reported;

    LeaderRole(ElectionState state, HeartbeatRounds rounds) {
        this.state = state;
        this.rounds = rounds;
    }

    /** [E5] The first timeout is a grace period, because no voter has had time to echo in this epoch (H13). */
    void begin(boolean planned) {
        state.setLeader(state.self.node());
        state.emit(new ElectionEffect.Lead(state.ballot.epoch(), planned));
        graceEndsNanos = state.now() + state.timeoutNanos;
        reported = null;
        rounds.startEpoch();
    }

    /**
     * [E5], [L1] An echo counts if its sender is still in this epoch and received the round in it. Echoes of learners
     * are recorded too, or the leader would step down for lack of them as soon as it promotes the learners [M2].
     */
    void onHeartbeat(Member from, Heartbeat heartbeat) {
        if (state.role() != Role.LEADER) {
            return;
        }
        long epoch = state.ballot.epoch();
        boolean isCurrent = heartbeat.epoch() == epoch && heartbeat.echoEpoch() == epoch;
        if (isCurrent
                && rounds.echo(from, heartbeat.echoRound())
                && state.configuration().isVoter(from)) {
            state.emit(new ElectionEffect.Echoed(from, heartbeat.echoRound()));
        }
        if (!heartbeat.healthy()) {
            rounds.forget(from); // a degraded node acknowledges nothing [D1]
        }
    }

    void tick() {
        if (state.role() != Role.LEADER) {
            return;
        }
        boolean grace = !state.isPast(graceEndsNanos);
        List<Member> active = activeVoters(grace);
        List<NodeId> names = active.stream().map(Member::node).toList();
        if (!grace && !state.configuration().canCommit(voter -> active.contains(voter) && !isHungSelf(voter))) {
            LOG.info(
                    "node={} epoch={} steps down, heard={} needed={} voters={} diskHangs={}",
                    state.self.node(),
                    state.ballot.epoch(),
                    names,
                    state.configuration().quorums().commit(),
                    state.configuration().quorums().voters(),
                    state.hasHungForLong());
            state.stepDown();
            return;
        }
        boolean enough = state.configuration().canAcknowledge(active::contains);
        if (reported == null
                || reported.enough() != enough
                || !reported.reachable().equals(names)) {
            reported = new ElectionEffect.WritesAllowed(names, enough);
            state.emit(reported);
        }
    }

    /** [D3] A leader whose disk hangs does not count itself: if commits need that disk, another voter may do better. */
    private boolean isHungSelf(Member voter) {
        return state.hasHungForLong()
                && voter.equals(state.self)
                && state.configuration().allVoters().size() > 1;
    }

    /** [E5] Whether W voters are reachable, as last reported. */
    boolean hasWriteQuorum() {
        return reported != null && reported.enough();
    }

    /** [E5] Whether a voter has echoed recently, or still follows this leader although data delays its echoes [E8]. */
    boolean isActive(Member voter) {
        return rounds.isActive(voter, state.now()) || follows(state.peers.current(voter, state.now()));
    }

    private boolean follows(@Nullable Heartbeat heartbeat) {
        return heartbeat != null
                && heartbeat.healthy()
                && heartbeat.epoch() == state.ballot.epoch()
                && state.self.node().equals(heartbeat.leader());
    }

    private List<Member> activeVoters(boolean grace) {
        List<Member> live = grace ? state.liveMembers() : List.of();
        List<Member> active = new ArrayList<>();
        for (Member voter : state.configuration().allVoters()) {
            if (voter.equals(state.self) || isActive(voter) || live.contains(voter)) {
                active.add(voter);
            }
        }
        return active;
    }

    /** The next deadline for {@link #tick}, or the given time if that is earlier. */
    long nextDeadline(long limitNanos) {
        if (state.role() != Role.LEADER) {
            return limitNanos;
        }
        long next = rounds.nextTimeout(state.now(), limitNanos);
        return state.isPast(graceEndsNanos) ? next : Deadlines.earlier(next, graceEndsNanos);
    }
}
