package io.ngrid.election.core;

import io.ngrid.api.NodeId;
import io.ngrid.spi.Member;
import io.ngrid.spi.election.ElectionEffect;
import io.ngrid.spi.election.Role;
import io.ngrid.spi.message.LogEntries;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches the entries that this voter lacks before it campaigns [E4], one fetch at a time.
 *
 * <pre>
 * idle        begin                                   -> requesting
 * requesting  matching response                       -> appending, after persisting the sender's epoch;
 *                                                        at least the next epoch if the tail is truncated
 * requesting  timeout, too large, or disconnected     -> idle, failed
 * appending   durable in the log                      -> idle
 * appending   rejected by the log                     -> idle, failed
 * any         new leader, new epoch, or vote granted  -> idle; late results are dropped
 * </pre>
 */
final class LogFetcher {
    private static final Logger LOG = LoggerFactory.getLogger(LogFetcher.class);

    private final ElectionState state;
    private final CandidacyPolicy policy;
    private @Nullable NodeId from;
    private boolean appending;
    private long number;
    private long epoch;
    private long deadlineNanos;

    LogFetcher(ElectionState state, CandidacyPolicy policy) {
        this.state = state;
        this.policy = policy;
    }

    boolean isInFlight() {
        return from != null;
    }

    void begin(NodeId source) {
        from = source;
        appending = false;
        number++;
        epoch = state.ballot.epoch();
        deadlineNanos = state.now() + state.timeoutNanos / 2;
        state.emit(new ElectionEffect.Fetch(source, number));
    }

    /** Abandons the fetch if this node has a leader, has changed epoch, or has timed out. */
    void tick() {
        if (from == null) {
            return;
        }
        if (!isStillValid()) {
            from = null;
        } else if (!appending && state.isPast(deadlineNanos)) {
            failed("timed out");
        }
    }

    /** Abandons the fetch because this node has voted for another. */
    void abandon() {
        from = null;
    }

    long nextDeadline(long limitNanos) {
        return appending ? limitNanos : Deadlines.earlier(limitNanos, deadlineNanos);
    }

    /** The response may be arriving over a slow link, where another fetch would only queue behind it [E8]. */
    void onContact(Member peer) {
        if (peer.node().equals(from)) {
            deadlineNanos = state.now() + state.timeoutNanos / 2;
        }
    }

    void disconnected(Member peer) {
        if (!appending && peer.node().equals(from)) {
            failed("the connection was lost");
        }
    }

    /** [E4] Uses a response only if nothing has changed since the request, and the sender's log is still ahead. */
    void onResponse(Member sender, LogEntries response) {
        boolean expected = sender.node().equals(from) && response.number() == number && !appending && isStillValid();
        if (!expected || response.last().compareTo(state.last()) <= 0) {
            return;
        }
        if (response.entries().isEmpty()) {
            from = null;
            policy.forfeit();
            LOG.info(
                    "node={} forfeits: log={} is too far behind {} of {}",
                    state.self.node(),
                    state.last(),
                    response.last(),
                    sender.node());
            return;
        }
        long newEpoch = Math.max(response.epoch(), epochForTruncation(response));
        if (newEpoch > state.ballot.epoch()) {
            state.updateVote(newEpoch, null);
            state.emitFollow();
        }
        epoch = state.ballot.epoch();
        appending = true;
        state.appendFetched(new ElectionEffect.AppendFetched(response));
    }

    /**
     * Entries that this epoch's leader may count must be kept for the whole epoch, so truncation needs a higher one
     * [R1].
     */
    private long epochForTruncation(LogEntries response) {
        long current = state.ballot.epoch();
        return response.previous().equals(state.last()) ? current : current + 1;
    }

    void ended(long fetch, boolean appended) {
        if (!appending || fetch != number || from == null) {
            return;
        }
        if (appended) {
            LOG.info("node={} fetched from={} log={}", state.self.node(), from, state.last());
            from = null;
            policy.fetched();
        } else {
            failed("the entries conflict with committed ones");
        }
    }

    private boolean isStillValid() {
        return state.ballot.epoch() == epoch && state.leaderTracker.leader() == null && state.role() == Role.FOLLOWER;
    }

    private void failed(String reason) {
        LOG.info("node={} failed to fetch from={} log={}: {}", state.self.node(), from, state.last(), reason);
        from = null;
        policy.fetchFailed();
    }
}
