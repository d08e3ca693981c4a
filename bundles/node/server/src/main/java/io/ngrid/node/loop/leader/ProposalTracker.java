package io.ngrid.node.loop.leader;

import io.ngrid.node.command.Outcome;
import io.ngrid.node.command.Result;
import io.ngrid.node.loop.apply.Applier;
import io.ngrid.node.rpc.Rejection;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.Member;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Follows a leader's proposals from the current batch, through the log, to their responses. A proposal is answered
 * once it is applied and on W disks [R2]. Event loop only.
 */
final class ProposalTracker {

    /** How long a response is deferred if the follower has completed the call locally. */
    private static final long DEFERRAL_NANOS = 20_000_000L;

    private final LeaderRequests.Log log;
    private final ResponseSender responses;
    private final RequestLimiter limiter;
    private final WriteAdmission admission;
    private final WakeScheduler wakes;
    private final BusiestNodeTracker busiestNode = new BusiestNodeTracker();
    private final List<Proposal> batch = new ArrayList<>();
    private final Deque<Proposal> appended = new ArrayDeque<>();

    /**
     * Proposals that their followers complete locally [R5]. If the state still holds a result when its deferral ends,
     * the follower may have missed it, so it is sent after all.
     */
    private final Deque<Proposal> deferred = new ArrayDeque<>();

    ProposalTracker(
            LeaderRequests.Log log,
            ResponseSender responses,
            RequestLimiter limiter,
            WriteAdmission admission,
            WakeScheduler wakes) {
        this.log = log;
        this.responses = responses;
        this.limiter = limiter;
        this.admission = admission;
        this.wakes = wakes;
    }

    void add(Proposal proposal) {
        batch.add(proposal);
    }

    boolean hasBatch() {
        return !batch.isEmpty();
    }

    void appendBatch() {
        List<Proposal> proposals = List.copyOf(batch);
        batch.clear();
        List<byte[]> payloads = new ArrayList<>(proposals.size());
        long index = log.lastIndex() + 1;
        for (Proposal proposal : proposals) {
            if (proposal.from != null && !proposal.from.isClient()) {
                busiestNode.recordWrites(proposal.from, proposal.count);
            }
            proposal.index = index++;
            appended.add(proposal);
            payloads.add(proposal.payload);
        }
        log.propose(payloads);
    }

    /** Matches applied commands to their proposals by index. */
    void recordOutcomes(List<Applier.AppliedCommand> outcomes, long now) {
        int next = 0;
        for (Proposal proposal : appended) {
            if (proposal.outcome != null) {
                continue;
            }
            while (next < outcomes.size() && outcomes.get(next).index() < proposal.index) {
                next++;
            }
            if (next == outcomes.size()) {
                return;
            }
            if (outcomes.get(next).index() == proposal.index) {
                Outcome outcome = outcomes.get(next).outcome();
                proposal.outcome = outcome;
                admission.applied(proposal);
                boolean noOp = outcome instanceof Outcome.Executed executed
                        && (executed.result().isNoOp() || isFullStep(executed.result()));
                wakes.applied(proposal.wake, noOp, now);
            }
        }
    }

    private static boolean isFullStep(Result result) {
        return (result instanceof Result.Step step && step.verdict() == Result.Verdict.FULL)
                || (result instanceof Result.Failed failed && failed.reason() == Result.Reason.SUBSCRIPTION_FULL);
    }

    /** Answers the applied proposals up to an index, in log order. */
    void answer(long answerableIndex, long now) {
        Proposal head;
        while ((head = appended.peek()) != null && head.outcome != null && head.index <= answerableIndex) {
            appended.remove();
            if (head.from != null) {
                limiter.release(head);
                if (head.outcome.isSelfContained() && !head.from.isClient() && log.isKnownTo(head.from, head.index)) {
                    head.dueNanos = now + DEFERRAL_NANOS;
                    deferred.add(head);
                } else {
                    responses.send(head.from, head, head.outcome);
                }
            }
        }
    }

    void answerDeferred(GridState state, long now) {
        Proposal head;
        while ((head = deferred.peek()) != null && head.dueNanos - now <= 0) {
            deferred.remove();
            if (head.from != null
                    && head.outcome != null
                    && state.hasResult(head.session, head.sequence + head.count - 1)) {
                responses.send(head.from, head, head.outcome);
            }
        }
    }

    long nextDeferredNanos() {
        return deferred.isEmpty() ? Long.MAX_VALUE : deferred.element().dueNanos;
    }

    void reportBusiestNode(long now) {
        Member busiest = busiestNode.pollChange(now);
        if (busiest != null) {
            log.busiestNodeChanged(busiest);
        }
    }

    /**
     * Releases the admission capacity of unanswered proposals. Without a write quorum they may stay unanswered
     * indefinitely, and would otherwise block reads.
     */
    void releaseCapacity() {
        batch.forEach(limiter::release);
        appended.forEach(limiter::release);
    }

    /** Rejects the writes that were never appended. */
    void rejectBatch(LeaderRequests.Out out, Rejection rejection) {
        for (Proposal proposal : batch) {
            if (proposal.from != null && proposal.sequence > 0) {
                for (int i = 0; i < proposal.count; i++) {
                    out.respond(proposal.from, rejection.toResponse(proposal.session, proposal.sequence + i));
                }
            }
        }
    }
}
