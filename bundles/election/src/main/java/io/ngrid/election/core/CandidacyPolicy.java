package io.ngrid.election.core;

import io.ngrid.api.NodeId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.Member;
import io.ngrid.spi.election.ElectionOptions;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a voter that has lost its leader should campaign [E4].
 *
 * <p>Among E mutually reachable voters that have lost the leader, the highest ID campaigns as soon as it has fetched
 * its missing entries from the best log among them. The others wait for it until a fallback timer expires, after a
 * random 1 to 2 election timeouts. A voter does not wait for one that cannot win: one that forfeits because its fetch
 * was too large or failed, or one that reaches fewer than E voters. It waits one heartbeat for a voter with a higher ID
 * or a better log that has not yet lost the leader, or does not yet reach it or E voters, so that a few milliseconds do
 * not decide the election.
 */
final class CandidacyPolicy {
    private static final int MAX_FAILED_FETCHES = 2;

    /** The next action: campaign, fetch, or neither. */
    record Choice(boolean campaigns, @Nullable NodeId fetchesFrom) {
        static final Choice WAIT = new Choice(false, null);
        static final Choice CAMPAIGN = new Choice(true, null);
    }

    private final Member self;
    private final long heartbeatNanos;
    private final long timeoutNanos;
    private final RandomGenerator random;

    /** True until the first decision after startup, if peers may know that this node was rolled back [M8]. */
    private boolean awaitsOthers;

    private boolean leaderless;
    private long fallbackNanos;
    /** Fewer than E voters are reachable, so no node can win. The fallback timer restarts when that changes. */
    private boolean belowQuorum;

    private long notBeforeNanos;
    private boolean chosen;
    private long chosenNanos;
    private boolean forfeits;
    private int failedFetches;
    /** The fallback timer has expired, so this voter may campaign regardless of its ID. */
    private boolean fallbackExpired;

    CandidacyPolicy(ElectionOptions options, RandomGenerator random) {
        this.self = options.self();
        this.heartbeatNanos = options.heartbeatNanos();
        this.timeoutNanos = options.electionTimeoutNanos();
        this.random = random;
        this.awaitsOthers = options.expectsOthers();
    }

    /**
     * Resets the policy while there is a leader or this node may not campaign. The timers restart when the leader is
     * lost.
     *
     * @param aside whether it should then defer to others until its fallback timer expires
     */
    void reset(boolean aside) {
        leaderless = false;
        chosen = false;
        fallbackExpired = false;
        clearForfeit();
        forfeits = aside;
    }

    /** Gives the candidate that this node voted for time to win and announce itself. */
    void votedForAnother(long nowNanos) {
        pause(nowNanos + timeoutNanos / 2, nowNanos);
    }

    /** Backs off after a failed campaign, with jitter so that candidates do not retry in lockstep. */
    void failed(long nowNanos) {
        pause(nowNanos + heartbeatNanos + randomUpTo(heartbeatNanos), nowNanos);
    }

    private void pause(long notBefore, long nowNanos) {
        begin(nowNanos);
        notBeforeNanos = notBefore;
        chosen = false;
        fallbackExpired = false;
        if (Deadlines.isReached(fallbackNanos, nowNanos)) {
            fallbackNanos = fallback(nowNanos);
        }
    }

    /** Records a successful fetch. */
    void fetched() {
        failedFetches = 0;
    }

    void fetchFailed() {
        if (++failedFetches >= MAX_FAILED_FETCHES) {
            forfeit();
        }
    }

    /** Defers to the next lower ID until the fallback timer expires. */
    void forfeit() {
        forfeits = true;
        fallbackExpired = false;
    }

    boolean forfeits() {
        return forfeits;
    }

    /** Whether this voter campaigns because its fallback timer expired, rather than because of its ID. */
    boolean fallbackExpired() {
        return fallbackExpired;
    }

    private void clearForfeit() {
        forfeits = false;
        failedFetches = 0;
    }

    private void begin(long nowNanos) {
        if (!leaderless) {
            leaderless = true;
            belowQuorum = false;
            notBeforeNanos = nowNanos;
            fallbackNanos = fallback(nowNanos);
        }
    }

    private long fallback(long nowNanos) {
        return nowNanos + timeoutNanos + randomUpTo(timeoutNanos);
    }

    /** Adds up to 25% jitter to an increased timeout, so that candidates do not stay in lockstep. */
    long withJitter(long nanos) {
        return nanos <= timeoutNanos ? nanos : nanos + randomUpTo(nanos / 4);
    }

    private long randomUpTo(long boundNanos) {
        return random.nextLong(boundNanos) + 1;
    }

    /**
     * Called only while this voter has no leader and no fetch in flight.
     *
     * @param defers whether it defers to others until its fallback timer expires
     */
    Choice choose(
            Configuration configuration,
            List<PeerLiveness.Voter> live,
            LogPosition last,
            boolean defers,
            long nowNanos) {
        begin(nowNanos);
        if (awaitsOthers && configuration.canElect(self::equals)) {
            notBeforeNanos = nowNanos + timeoutNanos;
        }
        awaitsOthers = false;
        boolean wasBelowQuorum = belowQuorum;
        belowQuorum = !formQuorum(configuration, live);
        if (wasBelowQuorum && !belowQuorum) {
            fallbackNanos = fallback(nowNanos);
        } else if (Deadlines.isReached(fallbackNanos, nowNanos)) {
            fallbackNanos = fallback(nowNanos);
            fallbackExpired = true;
            clearForfeit();
        }
        List<PeerLiveness.Voter> lost = live.stream()
                .filter(v -> v.heartbeat().lostLeader() && v.reaches(self.node()))
                .toList();
        boolean quorum = formQuorum(configuration, lost);
        if (!quorum || defers || !isHighest(configuration, lost)) {
            chosen = false;
        } else if (!chosen) {
            chosen = true;
            chosenNanos = nowNanos;
        }
        if (!Deadlines.isReached(notBeforeNanos, nowNanos)) {
            return Choice.WAIT;
        }
        if (fallbackExpired && mayWin(configuration, live, last)) {
            return Choice.CAMPAIGN;
        }
        if (chosen
                && (Deadlines.isReached(chosenNanos + heartbeatNanos, nowNanos)
                        || !expectsBetterCandidate(live, lost, last))) {
            return campaignOrFetch(lost, last);
        }
        if (fallbackExpired && quorum) {
            return campaignOrFetch(lost, last);
        }
        fallbackExpired = false;
        return Choice.WAIT;
    }

    /** When the result of {@link #choose} may change without an event. */
    long nextNanos(long nowNanos) {
        long next = chosen ? Deadlines.earlier(fallbackNanos, chosenNanos + heartbeatNanos) : fallbackNanos;
        return Deadlines.isReached(notBeforeNanos, nowNanos) ? next : notBeforeNanos;
    }

    /** Whether this voter and the given others form an election quorum. */
    private boolean formQuorum(Configuration configuration, List<PeerLiveness.Voter> others) {
        return configuration.canElect(voter -> voter.equals(self)
                || others.stream().anyMatch(other -> other.member().equals(voter)));
    }

    private boolean isHighest(Configuration configuration, List<PeerLiveness.Voter> lost) {
        return lost.stream()
                .noneMatch(v -> hasPriority(v)
                        && configuration.canElect(voter -> voter.equals(v.member()) || v.reaches(voter.node())));
    }

    private static Choice campaignOrFetch(List<PeerLiveness.Voter> lost, LogPosition last) {
        return lost.stream()
                .filter(v -> v.heartbeat().last().compareTo(last) > 0)
                .max(Comparator.comparing(v -> v.heartbeat().last()))
                .map(best -> new Choice(false, best.node()))
                .orElse(Choice.CAMPAIGN);
    }

    /** Whether a voter with a higher ID or a better log may still join those that have lost the leader. */
    private boolean expectsBetterCandidate(
            List<PeerLiveness.Voter> live, List<PeerLiveness.Voter> lost, LogPosition last) {
        return live.stream()
                .filter(v -> v.heartbeat().healthy())
                .anyMatch(v -> hasPriority(v)
                        || !lost.contains(v) && v.heartbeat().last().compareTo(last) > 0);
    }

    private boolean hasPriority(PeerLiveness.Voter voter) {
        return !voter.heartbeat().forfeits() && voter.node().compareTo(self.node()) > 0;
    }

    private boolean mayWin(Configuration configuration, List<PeerLiveness.Voter> live, LogPosition last) {
        return formQuorum(
                configuration,
                live.stream()
                        .filter(v -> v.heartbeat().last().compareTo(last) <= 0)
                        .toList());
    }
}
