package io.ngrid.node.loop.leader;

import io.ngrid.node.command.Query;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.Member;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The pending reads of a leader [L1]. A read is served once C voters have confirmed that this node was still the leader
 * when the read arrived, and the state has reached the read index. Event loop only.
 */
final class LinearizableReads {

    /** Completes a poll that was served as a read. */
    interface PollHandler {
        void completePoll(Member from, Request.Write poll, SessionWrites session, long round);
    }

    /** A proxy resends a read with the same ID, possibly in another session. */
    private record ReadId(Member from, long id) {}

    private final LeaderRequests.Log log;
    private final ResponseSender responses;
    private final AnswerBacklog backlog;
    private final RequestLimiter limiter;
    private final PollHandler pollHandler;
    private final Map<Long, LeaderRead> unconfirmed = new LinkedHashMap<>();
    private final Map<Long, LeaderRead> confirmed = new LinkedHashMap<>();
    private final Map<ReadId, Long> numbers = new HashMap<>();
    private long lastNumber;
    private long lastRequestedNumber;
    private long nextRound;
    /** Reads that are confirmed on arrival [L4] have negative numbers, so that no round includes them. */
    private long lastConfirmedNumber;

    LinearizableReads(
            LeaderRequests.Log log,
            ResponseSender responses,
            AnswerBacklog backlog,
            RequestLimiter limiter,
            PollHandler pollHandler) {
        this.backlog = backlog;
        this.log = log;
        this.responses = responses;
        this.limiter = limiter;
        this.pollHandler = pollHandler;
    }

    /** Adds a read. It replaces an earlier attempt of the same read. */
    void add(LeaderRead pending) {
        boolean isConfirmed = pending.index >= 0;
        pending.round = nextRound;
        pending.number = isConfirmed ? --lastConfirmedNumber : ++lastNumber;
        (isConfirmed ? confirmed : unconfirmed).put(pending.number, pending);
        if (pending.request instanceof Request.Read read) {
            Long previous = numbers.put(new ReadId(pending.from, read.read()), pending.number);
            LeaderRead replaced = previous == null ? null : removeNumber(previous);
            if (replaced != null) {
                limiter.release(replaced.from, replaced.request);
            }
        }
    }

    /** The number of the first round that can confirm a request which arrives now. */
    long nextRound() {
        return nextRound;
    }

    boolean needsConfirmation() {
        return lastNumber > lastRequestedNumber;
    }

    /** Requests one round of confirmation for all reads that have arrived since the last. */
    void requestConfirmation() {
        long first = lastRequestedNumber + 1;
        lastRequestedNumber = lastNumber;
        nextRound++;
        log.confirmReads(first, lastRequestedNumber);
    }

    /** Records the read index of a read and returns the read, or null if it is no longer pending. */
    @Nullable
    LeaderRead confirm(long number, long index) {
        LeaderRead pending = unconfirmed.remove(number);
        if (pending != null) {
            pending.index = index;
            confirmed.put(number, pending);
        }
        return pending;
    }

    void serveConfirmed(GridState state) {
        if (!confirmed.isEmpty()) {
            List.copyOf(confirmed.values()).forEach(pending -> tryServe(pending, state));
        }
    }

    /** Serves the reads of a node that have waited for its {@link AnswerBacklog}. Any response can cause this call, so it proposes nothing. */
    void resume(Member node, GridState state) {
        for (LeaderRead pending : List.copyOf(confirmed.values())) {
            if (pending.from.equals(node) && pending.request instanceof Request.Read) {
                tryServe(pending, state);
            }
        }
    }

    void tryServe(LeaderRead pending, GridState state) {
        if (pending.index > state.appliedIndex()) {
            return;
        }
        if (pending.request instanceof Request.Write poll && pending.session != null) {
            if (pending.session.isLastProposalApplied(state.appliedIndex())) {
                removeNumber(pending.number);
                pollHandler.completePoll(pending.from, poll, pending.session, pending.round);
            }
        } else if (pending.request instanceof Request.Read read
                && !pending.answered
                && !backlog.isFull(pending.from)
                && responses.hasRoom(pending.from)
                && seesEarlierWrites(read, state)
                && !state.awaitsExpiry(read.query())) {
            remove(pending, read);
            pending.answered = true;
            Query query = read.query();
            GridState current = query.isTimeDependent() ? state.at(log.time()) : state;
            responses.answer(pending.from, read, current, pending.index, backlog);
        }
    }

    /**
     * Whether the writes that its node issued before a read are executed or closed in the state [L1]. A poll that was
     * only read as empty does not count, because it is proposed later if that response is lost. A proxy that receives
     * the response resends the read without waiting for that poll.
     */
    private static boolean seesEarlierWrites(Request.Read read, GridState state) {
        return read.after() == 0 || SessionWrites.areSettled(state, read.session(), 1, read.after());
    }

    /** Drops the reads of a node. Its proxy resends them when it reconnects. */
    void disconnected(Member member) {
        backlog.disconnected(member);
        var _ = drop(pending -> pending.from.equals(member));
    }

    /** @param expired gets the reads of clients, which expire before their callers stop waiting [K4] */
    void expire(long now, BiConsumer<Member, Request> expired) {
        for (LeaderRead dropped : drop(pending -> pending.expiresNanos - now <= 0)) {
            if (dropped.from.isClient()) {
                expired.accept(dropped.from, dropped.request);
            }
        }
    }

    /** Polls are never dropped, because later writes of their sessions wait for them. */
    private List<LeaderRead> drop(Predicate<LeaderRead> condition) {
        List<LeaderRead> dropped = all();
        dropped.removeIf(pending -> !(pending.request instanceof Request.Read && condition.test(pending)));
        dropped.forEach(pending -> remove(pending, (Request.Read) pending.request));
        return dropped;
    }

    List<LeaderRead> all() {
        List<LeaderRead> all = new ArrayList<>(unconfirmed.values());
        all.addAll(confirmed.values());
        return all;
    }

    private void remove(LeaderRead pending, Request.Read read) {
        removeNumber(pending.number);
        numbers.remove(new ReadId(pending.from, read.read()), pending.number);
        limiter.release(pending.from, read);
    }

    private @Nullable LeaderRead removeNumber(Long number) {
        LeaderRead removed = unconfirmed.remove(number);
        return removed != null ? removed : confirmed.remove(number);
    }
}
