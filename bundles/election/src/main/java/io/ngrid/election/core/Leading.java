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

/** What a leader does: counts echoes, and steps down when they are too few [E5]. */
final class Leading {
    private static final Logger LOG = LoggerFactory.getLogger(Leading.class);

    private final State state;
    private final Rounds rounds;
    private long graceEndsNanos;
    private ElectionEffect.@Nullable WritesAllowed told;

    Leading(State state, Rounds rounds) {
        this.state = state;
        this.rounds = rounds;
    }

    /** [E5] The first time-out is grace: nobody can have echoed in this epoch before it (H13). */
    void begin() {
        state.leads(state.self.node());
        state.emit(new ElectionEffect.Lead(state.ballot.epoch()));
        graceEndsNanos = state.now() + state.timeoutNanos;
        told = null;
        rounds.lead();
    }

    /**
     * [E5], [L1] An echo counts if its sender was still in this epoch, and had got the round in it. Echoes of learners are recorded too,
     * or the leader would step down for lack of them as soon as it promotes the learners [M2].
     */
    void heard(Member from, Heartbeat heartbeat) {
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
            rounds.forget(from); // degraded: acknowledges nothing [D1]
        }
    }

    void elapse() {
        if (state.role() != Role.LEADER) {
            return;
        }
        boolean grace = !state.isPast(graceEndsNanos);
        List<Member> heard = heard(grace);
        List<NodeId> names = heard.stream().map(Member::node).toList();
        if (!grace && !state.configuration().canCommit(voter -> heard.contains(voter) && !isLost(voter))) {
            LOG.info(
                    "node={} epoch={} steps down, heard={} needed={} voters={} diskHangs={}",
                    state.self.node(),
                    state.ballot.epoch(),
                    names,
                    state.configuration().quorums().commit(),
                    state.configuration().quorums().voters(),
                    state.hasHungForLong());
            state.resign();
            return;
        }
        boolean enough = state.configuration().canAcknowledge(heard::contains);
        if (told == null || told.enough() != enough || !told.reachable().equals(names)) {
            told = new ElectionEffect.WritesAllowed(names, enough);
            state.emit(told);
        }
    }

    /** [D3] What needs this node's own disk cannot commit while that hangs: another voter may do better. */
    private boolean isLost(Member voter) {
        return state.hasHungForLong()
                && voter.equals(state.self)
                && state.configuration().allVoters().size() > 1;
    }

    /** [E5] Whether W voters are heard, as last told. */
    boolean hearsEnough() {
        return told != null && told.enough();
    }

    /** [E5] Whether a voter has echoed lately. */
    boolean hears(Member voter) {
        return rounds.isHeard(voter, state.now());
    }

    private List<Member> heard(boolean grace) {
        List<Hearing.Voter> hears = grace ? state.heard() : List.of();
        List<Member> heard = new ArrayList<>();
        for (Member voter : state.configuration().allVoters()) {
            if (voter.equals(state.self)
                    || rounds.isHeard(voter, state.now())
                    || hears.stream().anyMatch(other -> other.member().equals(voter))) {
                heard.add(voter);
            }
        }
        return heard;
    }

    /** When {@link #elapse} may have something to do, or the given time if that is earlier. */
    long next(long otherwise) {
        if (state.role() != Role.LEADER) {
            return otherwise;
        }
        long next = rounds.nextSilence(state.now(), otherwise);
        return state.isPast(graceEndsNanos) ? next : Times.earlier(next, graceEndsNanos);
    }
}
