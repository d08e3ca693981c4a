package io.ngrid.election.core;

import io.ngrid.api.NodeId;
import io.ngrid.spi.Member;
import io.ngrid.spi.election.ElectionEffect;
import io.ngrid.spi.election.ElectionOptions;
import io.ngrid.spi.election.Role;
import io.ngrid.spi.message.LeadershipTransfer;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A leader gives the leadership away: back to a higher ID that is fit again [E6], to a voter that hears W when the leader
 * does not [E5], to one with space when its own disk is full [D3], or at once, because an operator says so or it closes.
 *
 * <pre>
 * idle      a voter has been ready for its time      -> stopped: nothing is admitted any more
 * idle      one is asked for, or this node was removed, and a voter is ready -> stopped
 * stopped   it has everything                        -> sent: it is asked to stand
 * stopped   not within half an election time-out     -> idle, resumed
 * sent      it declines, or nothing for a time-out   -> idle, resumed; half a time-out if one is asked for
 * any       the voter is gone                        -> idle, resumed
 * any       this node leads no more                  -> idle
 * </pre>
 */
final class HandOver {
    private static final Logger LOG = LoggerFactory.getLogger(HandOver.class);
    private static final long MEMORY_NANOS = 600_000_000_000L;
    private static final int MOST_DOUBLINGS = 10;

    /** Of a leader that cannot take writes: callers wait for another one. */
    private static final int FEW_DOUBLINGS = 3;

    /** [E6] So long the leadership stays where an operator has put it. */
    static final long ASIDE_NANOS = 600_000_000_000L;

    /** A node that closes waits no longer than this for a successor: its callers' answers need time too [S4]. */
    static final long MOST_TO_CLOSE_NANOS = 1_000_000_000L;

    private final State state;
    private final Leading leading;
    private final Successors successors;
    private final long delayNanos;

    /** Since when each voter is connected, caught up and fit without a break. */
    private final Map<NodeId, Long> readySince = new TreeMap<>();

    /** Since when this leader has not heard W, while it does not. */
    private @Nullable Long shortSince;

    /** Attempts of the last ten minutes, also those of earlier epochs, but none that was asked for. */
    private final Deque<Long> attempts = new ArrayDeque<>();

    private @Nullable Demand demand;
    private @Nullable NodeId to;
    private boolean sent;
    private long attempt;
    private long begunNanos;
    private long begunEpoch;

    HandOver(State state, Leading leading, long delayNanos) {
        this.state = state;
        this.leading = leading;
        this.successors = new Successors(state, leading);
        this.delayNanos = delayNanos;
    }

    // ---- asked for

    /** An operator wants another leader. */
    void asked(@Nullable NodeId successor) {
        if (state.role() != Role.LEADER) {
            NodeId leader = state.watch.leader();
            fail(leader == null ? state.self.node() + " knows no leader now" : leader + " leads: do it there");
        } else if (demand != null) {
            fail(state.self.node() + " is handing over already");
        } else if (successor != null && !voters().contains(successor)) {
            fail(successor + " is no voter of this cluster; " + names(voters())
                    + (voters().size() == 1 ? " is" : " are"));
        } else if (state.self.node().equals(successor)) {
            fail(successor + " leads already");
        } else {
            demand = demand(successor, state.timeoutNanos);
        }
    }

    /** This node closes: it hands over if it leads, and leaves the leadership to others from now on. */
    void closing() {
        state.close();
        if (state.role() == Role.LEADER) {
            demand = demand(null, Math.min(state.timeoutNanos, MOST_TO_CLOSE_NANOS));
        }
    }

    private Demand demand(@Nullable NodeId successor, long patienceNanos) {
        return new Demand(successor, state.now() + state.heartbeatNanos, state.now() + patienceNanos);
    }

    private List<NodeId> voters() {
        return state.configuration().voters().stream().map(Member::node).toList();
    }

    private static String names(List<NodeId> nodes) {
        return nodes.stream().map(NodeId::value).collect(Collectors.joining(", "));
    }

    private void fail(String reason) {
        LOG.info("node={} does not hand over: {}", state.self.node(), reason);
        state.emit(new ElectionEffect.TransferFailed(reason));
    }

    // ---- time

    void elapse() {
        successors.elapse();
        if (state.role() != Role.LEADER) {
            end();
            return;
        }
        if (to == null && demand == null && !state.isVoter()) {
            demand = demand(null, state.timeoutNanos); // [M3] it was removed
        }
        if (!leading.hearsEnough()) {
            shortSince = shortSince == null ? Long.valueOf(state.now()) : shortSince;
        } else {
            shortSince = null;
            if (to == null && demand == null && leadsAsHighest() && !state.isFull()) {
                readySince.clear();
                return; // the usual case, with every heartbeat
            }
        }
        List<Hearing.Voter> heard = state.heard();
        watch(heard);
        if (to != null) {
            check(heard);
        } else if (demand == null) {
            begin(wanted(heard));
        }
        if (to == null && demand != null) {
            obey(demand, heard);
        }
    }

    private void end() {
        boolean byOperator = demand != null && !state.isClosing();
        boolean gaveItDown = to != null && sent && to.compareTo(state.self.node()) < 0;
        if (byOperator && gaveItDown && state.ballot.epoch() > begunEpoch) {
            state.standAside(ASIDE_NANOS); // else the highest ID would have it back soon
        }
        demand = null;
        to = null;
        readySince.clear();
        shortSince = null;
    }

    private boolean leadsAsHighest() {
        for (Member voter : state.configuration().voters()) {
            if (voter.node().compareTo(state.self.node()) > 0) {
                return false;
            }
        }
        return true;
    }

    private void watch(List<Hearing.Voter> heard) {
        Set<NodeId> ready = heard.stream()
                .filter(voter -> successors.hasMeasured()
                        && successors.lacks(voter, heard).isEmpty())
                .map(Hearing.Voter::node)
                .collect(Collectors.toSet());
        readySince.keySet().retainAll(ready);
        ready.forEach(node -> readySince.putIfAbsent(node, state.now()));
    }

    /** The highest of those that are fit for it; one with a lower ID only when this leader cannot take writes. */
    private @Nullable NodeId wanted(List<Hearing.Voter> heard) {
        List<Hearing.Voter> ready = heard.stream()
                .filter(voter -> readySince.containsKey(voter.node()))
                .toList();
        boolean isShort = hasNoticed();
        if (isShort || state.isFull()) { // [E5], [D3]
            NodeId able = ready.stream()
                    .filter(voter -> successors.hearsEnough(voter, heard))
                    .filter(voter -> isShort || !voter.shown().full())
                    .max(Comparator.comparing(
                                    (Hearing.Voter voter) -> !voter.shown().full())
                            .thenComparing(voter -> Successors.reachesAll(voter, heard))
                            .thenComparing(Hearing.Voter::node))
                    .map(Hearing.Voter::node)
                    .orElse(null);
            if (isReadyFor(able, state.timeoutNanos, FEW_DOUBLINGS)) {
                return able;
            }
        }
        NodeId highest = ready.stream()
                .filter(voter -> !voter.shown().full() && Successors.reachesAll(voter, heard))
                .map(Hearing.Voter::node)
                .filter(node -> node.compareTo(state.self.node()) > 0)
                .max(Comparator.naturalOrder())
                .orElse(null);
        return isReadyFor(highest, delayNanos, MOST_DOUBLINGS) && !Successors.areKeptAway(heard) ? highest : null;
    }

    /** [E5] W has not been heard for so long that a voter to which the same happened has noticed it, and said so. */
    private boolean hasNoticed() {
        return shortSince != null && state.isPast(shortSince + state.timeoutNanos + 2 * state.heartbeatNanos);
    }

    /** The time doubles with each attempt. */
    private boolean isReadyFor(@Nullable NodeId node, long baseNanos, int mostDoublings) {
        Long since = node == null ? null : readySince.get(node);
        return since != null
                && baseNanos != ElectionOptions.NEVER
                && state.isPast(since + doubled(baseNanos, mostDoublings));
    }

    private long doubled(long baseNanos, int mostDoublings) {
        attempts.removeIf(at -> state.isPast(at + MEMORY_NANOS));
        return baseNanos << Math.min(attempts.size(), mostDoublings);
    }

    /** Tries the next voter, or waits for one that will be ready soon. */
    private void obey(Demand asked, List<Hearing.Voter> heard) {
        NodeId next = state.isPast(asked.deadlineNanos()) ? null : asked.choose(heard, successors, state.now());
        if (next != null) {
            begin(next);
        } else if (state.isPast(asked.deadlineNanos()) || !asked.mayWait(heard, successors)) {
            demand = null;
            fail(state.self.node() + " continues to lead: " + asked.reason(heard, successors));
        }
    }

    // ---- an attempt

    private void begin(@Nullable NodeId next) {
        if (next == null) {
            return;
        }
        LOG.info("node={} hands over epoch={} to={}", state.self.node(), state.ballot.epoch(), next);
        to = next;
        sent = false;
        attempt++;
        begunNanos = state.now();
        begunEpoch = state.ballot.epoch();
        if (demand == null) {
            attempts.add(state.now());
        }
        readySince.clear();
        state.emit(new ElectionEffect.StopAdmitting(next));
    }

    void hasEverything(NodeId voter) {
        if (state.role() == Role.LEADER && voter.equals(to) && !sent) {
            sent = true;
            state.send(voter, new LeadershipTransfer(state.ballot.epoch(), attempt, false));
        }
    }

    void declined(Member from, LeadershipTransfer answer) {
        boolean answers = answer.epoch() == state.ballot.epoch() && answer.attempt() == attempt;
        if (state.role() == Role.LEADER && sent && from.node().equals(to) && answers) {
            resume("got no quorum");
        }
    }

    private void check(List<Hearing.Voter> heard) {
        if (state.isPast(deadlineNanos())) {
            resume(sent ? "gave no answer in time" : "did not get everything in time");
        } else if (heard.stream().noneMatch(voter -> voter.node().equals(to))) {
            resume("is gone");
        }
    }

    private void resume(String why) {
        LOG.info("node={} continues to lead epoch={}: {} {}", state.self.node(), state.ballot.epoch(), to, why);
        if (demand != null && to != null) {
            demand.failed(to, why);
        }
        to = null;
        state.emit(new ElectionEffect.ResumeAdmitting());
    }

    private long deadlineNanos() {
        long ends = begunNanos + (sent && demand == null ? state.timeoutNanos : state.timeoutNanos / 2);
        return demand == null ? ends : Times.earlier(ends, demand.deadlineNanos());
    }

    /** When {@link #elapse} has something to do, or the given time if that is earlier. Readiness is seen with heartbeats. */
    long next(long otherwise) {
        if (to != null) {
            return Times.earlier(otherwise, deadlineNanos());
        }
        return demand == null ? otherwise : Times.earlier(otherwise, demand.nextNanos(state.now()));
    }
}
