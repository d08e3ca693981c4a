package io.ngrid.node.loop.leader;

import io.ngrid.api.DistributedTopic;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.CommandCodec;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.rpc.Rejection;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.Response;
import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.node.state.ExpectedElements;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.WriteCost;
import io.ngrid.node.state.queue.DeliveryLimits;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.node.state.session.SessionState;
import io.ngrid.spi.Member;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Turns accepted requests into proposals, in the order of each session [S1]. A poll of an empty queue is served as a
 * read instead, so that idle consumers write nothing to the log [L1]. Event loop only.
 */
final class WriteSequencer {
    /** Bounds the work and memory of one entry, because each publication of a batch may reach many subscriptions [Q36]. */
    private static final int MAX_BATCH_COPIES = 100_000;

    private final Map<UUID, SessionWrites> sessions = new HashMap<>();
    private final SizeLimits limits;
    private final ResultSizes resultSizes;
    private final ClientResults clientResults;
    private final LeaderRequests.Out out;
    private final RequestLimiter limiter;
    private final WriteAdmission admission;
    private final ProposalGate gate;
    private final ProposalTracker proposals;
    private final LinearizableReads reads;
    private final WakeScheduler wakes;
    private final LongSupplier logTime;

    WriteSequencer(
            SizeLimits limits,
            LeaderRequests.Out out,
            RequestLimiter limiter,
            WriteAdmission admission,
            ProposalGate gate,
            ProposalTracker proposals,
            LinearizableReads reads,
            WakeScheduler wakes,
            LongSupplier logTime) {
        this.logTime = logTime;
        this.limits = limits;
        this.resultSizes = new ResultSizes(limits);
        this.clientResults = new ClientResults(limits.clients());
        this.out = out;
        this.limiter = limiter;
        this.admission = admission;
        this.gate = gate;
        this.proposals = proposals;
        this.reads = reads;
        this.wakes = wakes;
    }

    void write(Member from, Request.Write write, GridState state) {
        SessionWrites session = session(from, write.session(), write.floor(), state);
        if (write.sequence() <= session.readUpTo) { // the response was lost, so the poll takes effect now
            session.readUpTo = write.sequence() - 1;
        }
        if (session.reading) {
            session.held.add(new SessionWrites.Held(from, write, reads.nextRound()));
        } else {
            admit(from, write, session, state, false);
        }
    }

    /**
     * Proposes a batch as one entry, unless one of its writes has to be held or rejected, or all can be served as reads. A poll of an
     * empty queue costs nothing in an entry that is written anyway, whereas a read would give each other write an entry of its own.
     */
    void write(Member from, Request.Batch batch, GridState state) {
        Command.Batch command = batch.command();
        SessionWrites session = session(from, command.session(), command.floor(), state);
        boolean inOrder = !session.reading && command.first() > session.readUpTo;
        List<Action> firsts = new ArrayList<>(command.steps().size()); // each of them may copy a body
        boolean allLookEmpty = true;
        for (Command.Step step : command.steps()) {
            Action first = step.action(0);
            firsts.add(first);
            allLookEmpty = allLookEmpty && looksEmpty(first, state);
        }
        WriteCost cost = inOrder ? admittedCost(command, firsts, state) : null;
        if (cost == null || allLookEmpty) {
            batch.writes().forEach(write -> write(from, write, state));
        } else if (gate.admitOrQueue(from, batch)) {
            if (!reserveResults(command, session.results, state)) {
                batch.writes().forEach(write -> write(from, write, state));
                return;
            }
            byte[] payload = session.readEmpty.isEmpty()
                    ? batch.payload()
                    : CommandCodec.encode(command.with(List.copyOf(session.readEmpty)));
            session.lastProposal = new Proposal(
                    from, command.session(), command.first(), batch.operations(), 0, batch.bytes(), payload);
            admission.proposed(session.lastProposal, cost);
            proposals.add(session.lastProposal);
            for (Command.Step step : command.steps()) {
                if (step instanceof Command.Single single) {
                    resultSizes.proposed(single.action(), session.lastProposal);
                }
            }
            for (int i = 0; i < Math.min(firsts.size(), ExpectedElements.MAX_OFFERS); i++) {
                wakes.offered(
                        session.lastProposal,
                        firsts.get(i),
                        command.steps().get(i).count(),
                        state);
            }
        }
    }

    /** Returns false if a write of a batch must be deferred. */
    private boolean reserveResults(Command.Batch command, RememberedResults results, GridState state) {
        long sequence = command.first();
        long largestPut = 0;
        for (Command.Step step : command.steps()) {
            long size = step instanceof Command.Single single
                    ? resultSizes.expected(state, single.action(), largestPut)
                    : 0;
            if (step instanceof Command.Single(MapAction.Put put)) {
                largestPut = Math.max(largestPut, put.value().length);
            }
            if (!results.tryAdd(
                    sequence,
                    results.ofClient ? size + ResultSizes.ofClient(state, step) : size,
                    command.floor(),
                    command.closed())) {
                return false;
            }
            sequence += step.count();
        }
        results.settle(command.floor(), command.closed());
        return true;
    }

    /** Returns false if a write must be deferred. One that the state has settled adds no result, and its caller needs the stored one. */
    private boolean reserveResult(Request.Write write, RememberedResults results, GridState state) {
        if (write.resent() && state.isSettled(write.session(), write.sequence())) {
            results.add(write.sequence(), 0);
        } else if (!results.tryAdd(
                write.sequence(),
                resultSizes.expected(state, write.action())
                        + (results.ofClient ? ResultSizes.ofClient(state, new Command.Single(write.action())) : 0),
                write.floor(),
                write.closed())) {
            return false;
        }
        results.settle(write.floor(), write.closed());
        return true;
    }

    /** The cost of a batch, or null if its writes must be checked one at a time. */
    private @Nullable WriteCost admittedCost(Command.Batch command, List<Action> firsts, GridState state) {
        long growth = 0;
        long bytes = 0;
        long copies = 0;
        for (int i = 0; i < firsts.size(); i++) {
            Command.Step step = command.steps().get(i);
            Action action = firsts.get(i);
            WriteCost first = WriteCost.of(state, action);
            if (check(state, action, first, false) != null) {
                return null;
            }
            growth += first.growth() * step.count();
            bytes += step.count() == 1 ? first.bytes() : step.bytes() * Math.max(1, first.copies());
            copies += first.copies() * step.count();
        }
        boolean fits = growth <= admission.window(state)
                && copies <= MAX_BATCH_COPIES
                && bytes <= DistributedTopic.MAX_FAN_OUT_BYTES;
        return fits ? new WriteCost(growth, bytes, copies) : null;
    }

    /** Checks a write, and first proposes the drops that it causes. During a leadership transfer, they wait for the next write. */
    private @Nullable Rejection check(GridState state, Action action, WriteCost cost, boolean settled) {
        Rejection rejection = admission.check(state, action, cost, settled);
        Proposal drop;
        while (!gate.isHolding() && (drop = admission.pollDrop()) != null) {
            proposals.add(drop);
        }
        return rejection;
    }

    private SessionWrites session(Member from, UUID id, long floor, GridState state) {
        SessionWrites session = sessions.get(id);
        if (session == null) {
            SessionState stored = state.sessions().get(id).getOrNull();
            session = new SessionWrites(
                    from.isClient() ? clientResults.add(id, stored) : new RememberedResults(limits, stored));
            sessions.put(id, session);
        }
        session.advanceFloor(floor);
        return session;
    }

    /**
     * Only the first attempt of a poll may become a read, because an earlier attempt may have been executed [L1].
     *
     * @param confirmed whether a round that began after the write arrived has confirmed this leader, and the state has its read index
     */
    private void admit(Member from, Request.Write write, SessionWrites session, GridState state, boolean confirmed) {
        boolean settled = write.resent() && state.isSettled(write.session(), write.sequence());
        WriteCost cost = WriteCost.of(state, write.action());
        Rejection rejection = check(state, write.action(), cost, settled);
        if (rejection != null) {
            limiter.release(from, write);
            reject(from, write, rejection);
        } else if (!write.resent()
                && looksEmpty(write.action(), state)
                && !wakes.isEarly(write.wake())
                && !mayFollowAck(write.action(), session, state)
                && !session.wouldStallHeld(state.appliedIndex())) {
            if (confirmed && session.isLastProposalApplied(state.appliedIndex())) {
                answerPoll(from, write, session, state);
            } else {
                session.reading = true;
                reads.add(LeaderRead.ofPoll(from, write, session));
            }
        } else {
            propose(from, write, session, cost, state);
        }
    }

    /** Whether an unappended write of the session may free an element for this receive. It then shares that write's fsync [S5]. */
    private static boolean mayFollowAck(Action action, SessionWrites session, GridState state) {
        return action instanceof DeliveryAction.Receive receive
                && session.lastProposal != null
                && session.lastProposal.index == 0
                && ExpectedElements.needsAck(state, receive.queue(), 0);
    }

    private boolean looksEmpty(Action action, GridState state) {
        String name = action.sourceQueue();
        ReadOnlyQueue queue = name == null ? null : state.queue(name);
        return queue != null && yieldsNothing(action, queue);
    }

    private boolean yieldsNothing(Action action, ReadOnlyQueue queue) {
        if (queue.available() == 0) {
            return true;
        }
        return DeliveryLimits.applyTo(queue)
                && (action instanceof QueueAction.Poll
                                ? DeliveryLimits.forPolls(queue, logTime.getAsLong())
                                : DeliveryLimits.forReceives(queue, logTime.getAsLong()))
                        == 0;
    }

    private void propose(Member from, Request.Write write, SessionWrites session, WriteCost cost, GridState state) {
        if (!gate.admitOrQueue(from, write)) {
            return;
        }
        if (!reserveResult(write, session.results, state)) {
            limiter.release(from, write);
            reject(from, write, RememberedResults.FULL);
            return;
        }
        // The state returns the stored result for any action, except that it filters the result of a receive [S3] [Q9].
        boolean omitsBody = write.action().bytes() > Request.OVERHEAD_BYTES
                && !(write.action() instanceof DeliveryAction.Leasing)
                && state.isSettled(write.session(), write.sequence());
        Command command = new Command.Execute(
                write.session(),
                write.sequence(),
                write.floor(),
                write.closed(),
                List.copyOf(session.readEmpty),
                omitsBody ? Request.Write.PROBE : write.action());
        wakes.proposed(write.wake(), write.action(), state);
        session.lastProposal = new Proposal(
                from, write.session(), write.sequence(), 1, write.wake(), write.bytes(), CommandCodec.encode(command));
        admission.proposed(session.lastProposal, cost);
        proposals.add(session.lastProposal);
        admission.proposedAlone(state, write.action(), session.lastProposal);
        resultSizes.proposed(write.action(), session.lastProposal);
        wakes.offered(session.lastProposal, write.action(), 1, state);
    }

    /** Finishes a poll that a round has confirmed, and then processes the writes that were held for it. Polls among them share that round. */
    void completePoll(Member from, Request.Write poll, SessionWrites session, long round, GridState state) {
        session.reading = false;
        answerPoll(from, poll, session, state);
        while (!session.reading && !session.held.isEmpty()) {
            SessionWrites.Held next = session.held.remove();
            admit(next.from(), next.write(), session, state, next.round() <= round);
        }
    }

    private void answerPoll(Member from, Request.Write poll, SessionWrites session, GridState state) {
        boolean inOrder = state.sessionOwner(poll.session()) != null
                && SessionWrites.areSettled(state, poll.session(), session.readUpTo + 1, poll.sequence() - 1);
        Rejection noQuorum = admission.checkQuorum();
        ReadOnlyQueue queue = state.queue(Objects.requireNonNull(poll.action().sourceQueue()));
        if (inOrder && (queue == null || yieldsNothing(poll.action(), queue))) {
            session.readEmpty.add(poll.sequence());
            session.readUpTo = poll.sequence();
            limiter.release(from, poll);
            wakes.complete(poll.wake());
            out.respond(from, new Response.ReadEmpty(poll.session(), poll.sequence()));
        } else if (noQuorum != null) {
            limiter.release(from, poll);
            reject(from, poll, noQuorum);
        } else {
            // An element has arrived, or the state machine must check or close the earlier sequences [S1].
            propose(from, poll, session, WriteCost.of(state, poll.action()), state);
        }
    }

    void applied(GridState state) {
        resultSizes.applied(state);
        admission.applied(state);
    }

    void removeClosedSessions(GridState state) {
        sessions.entrySet().removeIf(entry -> {
            boolean closed = state.sessionOwner(entry.getKey()) == null
                    && entry.getValue().isIdle(state.appliedIndex());
            if (closed) {
                clientResults.remove(entry.getKey());
            }
            return closed;
        });
    }

    /** Counts the results that clients have left with earlier leaders. */
    void countClientResults(GridState state) {
        state.sessions().forEach((id, stored) -> {
            if (stored.owner().isClient() && !stored.results().isEmpty()) {
                var _ = session(stored.owner(), id, 0, state);
            }
        });
    }

    /** See {@link ClientResults#overdue}. */
    List<UUID> overdueClientSessions(long now) {
        return clientResults.overdue(now);
    }

    void rejectHeld(Rejection rejection) {
        for (SessionWrites session : sessions.values()) {
            session.held.forEach(held -> reject(held.from(), held.write(), rejection));
        }
    }

    void reject(Member to, Request.Write write, Rejection rejection) {
        wakes.complete(write.wake());
        out.respond(to, rejection.toResponse(write.session(), write.sequence()));
    }
}
