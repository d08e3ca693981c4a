package io.ngrid.node.loop.leader;

import io.ngrid.api.NodeId;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.CommandCodec;
import io.ngrid.node.command.Outcome;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.Result;
import io.ngrid.node.loop.apply.Applier;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.Response;
import io.ngrid.node.rpc.Response.RejectReason;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.MemoryLimits;
import io.ngrid.spi.Member;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What a leader does for the proxies of all nodes, during one epoch: orders their writes, proposes them, and answers when
 * [R2] allows it. Dropped with the leadership; nothing in it is durable. Event loop only.
 */
public final class LeaderRequests {
    private static final String OVERLOADED = "too many operations are pending on the leader";

    /** So long a write waits for a voter that is too far behind, in lifetimes of a wake. */
    private static final int WAIT_WAKES = 2;

    /** What a follower has answered already may be answered so much later. */
    private static final long LATE_NANOS = 20_000_000L;

    /** The log, as the leader uses it. */
    public interface Log {
        /**
         * Index of the last entry.
         *
         * @return the index
         */
        long lastIndex();

        /**
         * Appends command entries.
         *
         * @param payloads their payloads
         */
        void propose(List<byte[]> payloads);

        /**
         * How much may be proposed before a connected voter is too far behind [R7].
         *
         * @return bytes
         */
        long room();

        /**
         * Log time, also while nothing is written [R6].
         *
         * @return the time now
         */
        long time();

        /**
         * The voters that are too far behind.
         *
         * @return their IDs
         */
        List<NodeId> laggingVoters();

        /**
         * Asks for the confirmation of reads that arrived before now.
         *
         * @param firstRead number of the first
         * @param lastRead number of the last
         */
        void confirmReads(long firstRead, long lastRead);

        /**
         * Whether a follower knows by itself that an entry may be answered, and so has answered its own callers [R5].
         *
         * @param follower the follower
         * @param index the entry's index
         * @return true if it does
         */
        boolean isKnownTo(Member follower, long index);

        /**
         * Most writes come from the callers of another node than before.
         *
         * @param node the node
         */
        void busiestNodeChanged(Member node);
    }

    /** Sends responses. */
    public interface Out {
        /**
         * Sends a response; it may be lost with the connection.
         *
         * @param to the proxy's node
         * @param response the response
         */
        default void respond(Member to, Response response) {
            respond(to, response, () -> {});
        }

        /**
         * Sends a response; it may be lost with the connection.
         *
         * @param to the proxy's node
         * @param response the response
         * @param accepted run when there was room for it, or its connection is gone; not run if that breaks meanwhile
         */
        void respond(Member to, Response response, Runnable accepted);

        /**
         * Whether a response may arrive.
         *
         * @param to the proxy's node
         * @return false if it is not connected
         */
        boolean isReachable(Member to);
    }

    private record Early(Member from, Request request) {}

    /** A session that is open in the state, and whose node is told when W voters have that. */
    private record Opening(Member from, long index) {}

    private final long noOpIndex;
    private final Log log;
    private final Out out;
    private final ResponseSender answers;
    private final BusiestNodeTracker callers = new BusiestNodeTracker();

    /** Their nodes have answered them [R5]. Only where that went wrong, the state still has their results later. */
    private final Deque<Proposal> late = new ArrayDeque<>();

    private long tickedNanos;
    private final WakeScheduler wakes;
    private final LeaderSessions sessions;
    private final RequestLimiter admission;
    private final MemoryLimits memory;
    private final Map<UUID, SessionWrites> lines = new HashMap<>();
    private final ProposalGate gate;
    private final Deque<Early> early = new ArrayDeque<>();
    private final Map<UUID, Opening> openings = new LinkedHashMap<>();
    private final List<Proposal> batch = new ArrayList<>();
    private final Deque<Proposal> proposed = new ArrayDeque<>();
    private final WaitingReads reads = new WaitingReads();
    private GridState state;
    private boolean ready;
    private boolean ended;
    private boolean writesAllowed;
    private String whyNoWrites = "";
    private String suspended = "";
    private String storageFull = "";
    private String stalled = "";
    private long answerableIndex;
    private long lastReadAsked;

    public LeaderRequests(
            long noOpIndex,
            long wakeLifetimeNanos,
            LeaderSessions sessions,
            RequestLimiter admission,
            MemoryLimits memory,
            GridState state,
            Log log,
            Out out,
            ElementReader bodies) {
        this.noOpIndex = noOpIndex;
        this.sessions = sessions;
        this.admission = admission;
        this.memory = memory;
        this.state = state;
        this.log = log;
        this.out = out;
        this.answers = new ResponseSender(out, bodies, new ResponseSender.ResultRetention() {
            @Override
            public boolean isAwaited(UUID session, long sequence) {
                return !ended && LeaderRequests.this.state.hasResult(session, sequence);
            }

            @Override
            public boolean hasElements(Result result) {
                return LeaderRequests.this.state.hasElements(result);
            }
        });
        this.wakes = new WakeScheduler(wakeLifetimeNanos, out::respond);
        this.gate = new ProposalGate(log::room, WAIT_WAKES * wakeLifetimeNanos);
        this.writesAllowed = true;
    }

    public void request(Member from, Request request, long now) {
        gate.setTime(now);
        if (request instanceof Request.Interest interest) {
            wakes.setInterest(from, interest.queue(), interest.room(), interest.waiters());
            checkWakes(now);
        } else if (request instanceof Request.Decline decline) {
            wakes.complete(decline.wake());
            checkWakes(now);
        } else if (!suspended.isEmpty()) {
            refuse(from, request, RejectReason.NO_QUORUM, suspended);
        } else if (!admission.tryAcquire(request)) {
            refuse(from, request, RejectReason.OVERLOADED, OVERLOADED);
        } else if (ready) {
            serve(from, request, now);
        } else { // clients are served after the no-op has been applied [R2]
            early.add(new Early(from, request));
        }
    }

    private void checkWakes(long now) {
        if (ready) {
            wakes.dispatch(state, now);
        }
    }

    private void serve(Member from, Request request, long now) {
        if (request instanceof Request.Read read) {
            addRead(LeaderRead.of(from, read, now));
        } else {
            propose(from, request);
        }
    }

    /** What comes to an entry, if nothing is in its way. */
    private void propose(Member from, Request request) {
        if (request instanceof Request.Open open) {
            open(from, open);
        } else if (request instanceof Request.Write write) {
            write(from, write);
        } else if (request instanceof Request.Batch several) {
            write(from, several);
        }
    }

    /** A session that is open already costs no entry, so that connections that come and go write nothing. */
    private void open(Member from, Request.Open open) {
        if (from.equals(state.sessionOwner(open.session()))) {
            admission.release(open);
            openings.put(open.session(), new Opening(from, state.appliedIndex()));
            answerOpenings();
        } else if (!writesAllowed) {
            admission.release(open);
            refuse(from, open, RejectReason.NO_QUORUM, whyNoWrites);
        } else if (!gate.isHolding() || gate.admitOrQueue(from, open)) {
            byte[] payload = CommandCodec.encode(new Command.OpenSession(open.session(), from, open.start()));
            batch.add(new Proposal(from, open.session(), 0, 1, 0, open.bytes(), payload));
        }
    }

    /** A member was heard: its session goes on [S2]. */
    public void recordContact(Member from, long now) {
        sessions.heard(from, now);
    }

    /** Ends the sessions of nodes that stay away; whether W voters are heard or not [R2]. */
    private void endSessions(long now) {
        for (UUID session : sessions.overdue(state, now)) {
            batch.add(Proposal.internal(session, CommandCodec.encode(new Command.CloseSession(session))));
        }
        lines.entrySet()
                .removeIf(entry -> state.sessionOwner(entry.getKey()) == null
                        && entry.getValue().isIdle(state.appliedIndex()));
    }

    private void write(Member from, Request.Write write) {
        SessionWrites line = lines.computeIfAbsent(write.session(), session -> new SessionWrites());
        line.advanceFloor(write.floor());
        if (write.sequence() <= line.readUpTo) { // that answer was lost: it takes effect now
            line.readUpTo = write.sequence() - 1;
        }
        if (line.reading) {
            line.held.add(new SessionWrites.Held(from, write));
        } else {
            take(from, write, line);
        }
    }

    /** A batch goes into the log as it came, unless something has to be said to one of its writes. */
    private void write(Member from, Request.Batch several) {
        Command.Batch command = several.command();
        SessionWrites line = lines.computeIfAbsent(command.session(), session -> new SessionWrites());
        line.advanceFloor(command.floor());
        boolean isInTurn = !line.reading && command.first() > line.readUpTo;
        if (!isInTurn || !command.steps().stream().allMatch(step -> isProposed(step.action(0)))) {
            several.writes().forEach(write -> write(from, write));
        } else if (gate.admitOrQueue(from, several)) {
            byte[] payload = line.readEmpty.isEmpty()
                    ? several.payload()
                    : CommandCodec.encode(command.with(List.copyOf(line.readEmpty)));
            Proposal proposal = new Proposal(
                    from, command.session(), command.first(), several.operations(), 0, several.bytes(), payload);
            line.lastProposal = proposal;
            batch.add(proposal);
        }
    }

    private boolean isProposed(Action action) {
        return obstacle(action, false) == null && !looksEmpty(action);
    }

    /** Why a write cannot be taken on. */
    private record Obstacle(RejectReason reason, String message) {}

    private @Nullable Obstacle obstacle(Action action, boolean settled) {
        if (!writesAllowed) {
            return new Obstacle(RejectReason.NO_QUORUM, whyNoWrites);
        }
        if (!storageFull.isEmpty() && action.footprint(state).disk()) {
            return new Obstacle(RejectReason.STORAGE_FULL, storageFull);
        }
        if (!stalled.isEmpty()) {
            return new Obstacle(RejectReason.OVERLOADED, stalled);
        }
        // A settled operation is not executed again, and its caller needs the stored result.
        String full = settled ? null : memory.refusal(state, action);
        return full == null ? null : new Obstacle(RejectReason.STORAGE_FULL, full);
    }

    private void take(Member from, Request.Write write, SessionWrites line) {
        Obstacle obstacle =
                obstacle(write.action(), write.resent() && state.isSettled(write.session(), write.sequence()));
        if (obstacle != null) {
            dismiss(from, write, obstacle.reason(), obstacle.message());
        } else if (!write.resent() && looksEmpty(write.action())) {
            line.reading = true;
            addRead(LeaderRead.ofPoll(from, write));
        } else {
            propose(from, write, line);
        }
    }

    private void propose(Member from, Request.Write write, SessionWrites line) {
        if (!gate.admitOrQueue(from, write)) {
            return;
        }
        Command command = new Command.Execute(
                write.session(),
                write.sequence(),
                write.floor(),
                write.closed(),
                List.copyOf(line.readEmpty),
                write.action());
        wakes.proposed(write.wake(), write.action());
        Proposal proposal = new Proposal(
                from, write.session(), write.sequence(), 1, write.wake(), write.bytes(), CommandCodec.encode(command));
        line.lastProposal = proposal;
        batch.add(proposal);
    }

    /**
     * A poll or receive is a read while there is nothing to take, on its first attempt only: a repeat may have been executed [L1].
     */
    private boolean looksEmpty(Action action) {
        String queue = action.takesFrom();
        return !queue.isEmpty() && state.queues().containsKey(queue) && state.readyCount(queue) == 0;
    }

    private void addRead(LeaderRead read) {
        LeaderRead before = reads.add(read);
        if (before != null) {
            giveBack(before);
        }
    }

    /** End of a turn of the event loop: what came in during it is one batch [R4], its reads one round [L1]. */
    public void endTurn() {
        if (ready) {
            letIn();
        }
        while (!batch.isEmpty() || reads.last() > lastReadAsked) { // a read confirmed on the spot may propose its poll
            if (!batch.isEmpty()) {
                List<Proposal> sent = List.copyOf(batch);
                batch.clear();
                long index = log.lastIndex() + 1;
                for (Proposal proposal : sent) {
                    if (proposal.from != null) {
                        callers.recordWrites(proposal.from, proposal.count);
                    }
                    proposal.index = index++;
                    proposed.add(proposal);
                }
                log.propose(sent.stream().map(proposal -> proposal.payload).toList());
                gate.onAppended();
            }
            if (reads.last() > lastReadAsked) {
                long first = lastReadAsked + 1;
                lastReadAsked = reads.last();
                log.confirmReads(first, lastReadAsked);
            }
        }
        gate.onAppended();
    }

    /** The state was applied further. */
    public void applied(GridState now, List<Applier.AppliedCommand> outcomes, long nowNanos) {
        state = now;
        settleOutcomes(outcomes, nowNanos);
        if (!ready && now.appliedIndex() >= noOpIndex) {
            ready = true;
            serveEarly(nowNanos);
        }
        answerProposals();
        answerReads();
        wakes.dispatch(state, nowNanos);
    }

    private void serveEarly(long now) {
        List<Early> waiting = List.copyOf(early);
        early.clear();
        waiting.forEach(next -> serve(next.from(), next.request(), now));
    }

    private void letIn() {
        gate.release(this::propose);
    }

    /** [E6] The leadership is being handed over: what is not in the log yet waits, reads go on. */
    public void hold() {
        endTurn();
        gate.hold();
    }

    /** The hand-over came to nothing. */
    public void resume() {
        gate.resume();
        if (ready) {
            letIn();
        }
    }

    private void settleOutcomes(List<Applier.AppliedCommand> outcomes, long nowNanos) {
        int next = 0;
        for (Proposal proposal : proposed) {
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
                boolean inVain = outcome instanceof Outcome.Executed executed
                        && executed.result().isVain();
                wakes.applied(proposal.wake, inVain, nowNanos);
            }
        }
    }

    /** W voters hold the log up to an index durably [R2]. */
    public void answerable(long index) {
        answerableIndex = Math.max(answerableIndex, index);
        answerProposals();
        answerOpenings();
    }

    private void answerOpenings() {
        if (!openings.isEmpty() && suspended.isEmpty()) {
            openings.entrySet().removeIf(entry -> {
                boolean answerable = entry.getValue().index <= answerableIndex;
                if (answerable) {
                    out.respond(entry.getValue().from, new Response.Opened(entry.getKey()));
                }
                return answerable;
            });
        }
    }

    private void answerProposals() {
        if (!suspended.isEmpty()) {
            return;
        }
        Proposal head;
        while ((head = proposed.peek()) != null && head.outcome != null && head.index <= answerableIndex) {
            proposed.remove();
            if (head.from != null) {
                admission.release(head);
                if (head.outcome.isWhole() && log.isKnownTo(head.from, head.index)) {
                    head.dueNanos = tickedNanos + LATE_NANOS;
                    late.add(head);
                } else {
                    answers.send(head.from, head, head.outcome);
                }
            }
        }
    }

    private void answerLate() {
        Proposal head;
        while (suspended.isEmpty() && (head = late.peek()) != null && head.dueNanos - tickedNanos <= 0) {
            late.remove();
            if (head.from != null
                    && head.outcome != null
                    && state.hasResult(head.session, head.sequence + head.count - 1)) {
                answers.send(head.from, head, head.outcome);
            }
        }
    }

    /** When {@link #tick} has to be called at the latest. */
    public long nextNanos() {
        return late.isEmpty() || !suspended.isEmpty() ? Long.MAX_VALUE : late.element().dueNanos;
    }

    /** C voters have confirmed that this node still led when the read came [L1]. */
    public void readConfirmed(long number, long index) {
        LeaderRead read = reads.confirm(number, index);
        if (read != null && suspended.isEmpty()) {
            answerRead(read);
        }
    }

    private void answerReads() {
        if (suspended.isEmpty()) {
            reads.confirmed().forEach(this::answerRead);
        }
    }

    private void answerRead(LeaderRead read) {
        if (read.index > state.appliedIndex()) {
            return;
        }
        if (read.poll != null) {
            SessionWrites line = lines.computeIfAbsent(read.poll.session(), session -> new SessionWrites());
            Proposal before = line.lastProposal;
            if (before == null || (before.index > 0 && before.index <= state.appliedIndex())) {
                reads.remove(read);
                endPoll(read.from, read.poll, line);
            }
        } else if (read.read != null && sees(read.read)) {
            reads.remove(read);
            giveBack(read);
            Query query = read.read.query();
            GridState now = query.asksForTimes() ? state.at(log.time()) : state;
            answers.send(read.from, read.read, now.query(query), read.index);
        }
    }

    /**
     * A read sees the writes issued before it on its node: they are executed or closed in the state [L1]. A poll that was
     * only read as empty here does not count: if that answer is lost, the poll is proposed later. The proxy that has it
     * asks anew, without waiting for that poll.
     */
    private boolean sees(Request.Read read) {
        return read.after() == 0 || areSettled(read.session(), 1, read.after());
    }

    /** Whether all sequences of a session in a range are executed or closed in the state [S1]. */
    private boolean areSettled(UUID session, long first, long last) {
        for (long sequence = Math.max(first, state.firstUnsettled(session)); sequence <= last; sequence++) {
            if (!state.isSettled(session, sequence)) {
                return false;
            }
        }
        return true;
    }

    private void endPoll(Member from, Request.Write write, SessionWrites line) {
        line.reading = false;
        boolean known = state.sessionOwner(write.session()) != null;
        boolean inTurn = known && areSettled(write.session(), line.readUpTo + 1, write.sequence() - 1);
        if (inTurn && state.readyCount(write.action().takesFrom()) == 0) {
            line.readEmpty.add(write.sequence());
            line.readUpTo = write.sequence();
            admission.release(write);
            wakes.complete(write.wake());
            out.respond(from, new Response.ReadEmpty(write.session(), write.sequence()));
        } else if (!writesAllowed) {
            dismiss(from, write, RejectReason.NO_QUORUM, whyNoWrites);
        } else { // there is an element, or the state has to judge, or to close, what stands in front of it [S1]
            propose(from, write, line);
        }
        while (!line.reading && !line.held.isEmpty()) {
            SessionWrites.Held next = line.held.remove();
            take(next.from(), next.write(), line);
        }
    }

    /** Whether W voters are heard changed [E5]. */
    public void writesAllowed(boolean allowed, List<NodeId> heard, int needed) {
        writesAllowed = allowed;
        whyNoWrites = "writes need " + needed + " nodes, but the leader can reach only " + heard;
        if (!allowed) { // their answers may take for ever: they must not keep reads out
            batch.forEach(admission::release);
            proposed.forEach(admission::release);
        }
    }

    /** While a reason is given, nothing is taken on that takes space on the disk [D3]. */
    public void storageFull(String why) {
        storageFull = why;
    }

    /** While a reason is given, a shortage keeps writes from completing. They are refused, and proxies retry them [D3]. */
    public void stalled(String why) {
        stalled = why;
    }

    /** While a reason is given, nobody is answered out of the state: it may be wrong [R6]. */
    public void suspend(String why) {
        boolean resumes = why.isEmpty() && !suspended.isEmpty();
        suspended = why;
        if (resumes) {
            answerProposals();
            answerOpenings();
            answerReads();
        }
    }

    public void disconnected(Member member) {
        openings.values().removeIf(opening -> opening.from.equals(member));
        reads.removeIf(read -> read.read != null && read.from.equals(member)) // asked for again when it is back
                .forEach(this::giveBack);
        wakes.disconnected(member);
        answers.disconnected(member);
    }

    /** Event loop, now and then: wakes, reads and sessions expire. */
    public void tick(long now) {
        tickedNanos = now;
        gate.setTime(now);
        answerLate();
        Member busiest = callers.pollChange(now);
        if (busiest != null) {
            log.busiestNodeChanged(busiest);
        }
        if (ready && !gate.isHolding()) {
            endSessions(now);
        }
        for (ProposalGate.Queued waiting : gate.removeExpired()) {
            admission.release(waiting.request());
            refuse(
                    waiting.from(),
                    waiting.request(),
                    RejectReason.OVERLOADED,
                    "writes are waiting for " + log.laggingVoters() + " to catch up with the leader");
        }
        reads.removeIf(read -> read.read != null && read.expiresNanos - now <= 0)
                .forEach(this::giveBack);
        if (!wakes.isEmpty()) {
            wakes.dispatch(state, now);
        }
    }

    private void giveBack(LeaderRead pending) {
        if (pending.read != null) {
            admission.release(pending.read);
        }
    }

    /** The leadership is over. What was never handed to the log is refused; of the rest nobody here knows the outcome. */
    public void end() {
        ended = true;
        for (Early waiting : early) {
            refuse(waiting.from(), waiting.request(), RejectReason.NOT_LEADER, "the leader changed");
        }
        for (ProposalGate.Queued waiting : gate.removeAll()) {
            refuse(waiting.from(), waiting.request(), RejectReason.NOT_LEADER, "the leader changed");
        }
        for (Proposal proposal : batch) {
            if (proposal.from != null && proposal.sequence > 0) {
                for (int i = 0; i < proposal.count; i++) {
                    refuse(proposal.from, proposal.session, proposal.sequence + i, "the leader changed");
                }
            }
        }
        for (SessionWrites line : lines.values()) {
            for (SessionWrites.Held held : line.held) {
                refuse(held.from(), held.write(), RejectReason.NOT_LEADER, "the leader changed");
            }
        }
        for (LeaderRead read : reads.all()) {
            Request request = read.read != null ? read.read : read.poll;
            if (request != null) {
                refuse(read.from, request, RejectReason.NOT_LEADER, "the leader changed");
            }
        }
    }

    /** Refuses what was taken on. */
    private void dismiss(Member to, Request.Write write, RejectReason reason, String message) {
        admission.release(write);
        refuse(to, write, reason, message);
    }

    private void refuse(Member to, Request request, RejectReason reason, String message) {
        if (request instanceof Request.Open open) {
            out.respond(to, new Response.NotExecuted(open.session(), 0, reason, message));
        } else if (request instanceof Request.Write write) {
            wakes.complete(write.wake());
            out.respond(to, new Response.NotExecuted(write.session(), write.sequence(), reason, message));
        } else if (request instanceof Request.Batch several) {
            several.writes().forEach(write -> refuse(to, write, reason, message));
        } else if (request instanceof Request.Read read) {
            out.respond(to, new Response.NotAnswered(read.read(), reason, message));
        }
    }

    private void refuse(Member to, UUID session, long sequence, String message) {
        out.respond(to, new Response.NotExecuted(session, sequence, RejectReason.NOT_LEADER, message));
    }

    /** Operations taken on and not answered yet. */
    public int pending() {
        return admission.operations();
    }

    /** Whether it appends nothing, as the leadership is being handed over [E6]. */
    public boolean isHolding() {
        return gate.isHolding();
    }

    public boolean isReady() {
        return ready;
    }

    public boolean areWritesAllowed() {
        return writesAllowed && storageFull.isEmpty() && stalled.isEmpty() && suspended.isEmpty();
    }
}
