package io.ngrid.node.loop.leader;

import io.ngrid.api.NodeId;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.CommandCodec;
import io.ngrid.node.command.Result;
import io.ngrid.node.loop.apply.Applier;
import io.ngrid.node.loop.apply.DiskRoom;
import io.ngrid.node.rpc.ClientLimits;
import io.ngrid.node.rpc.Rejection;
import io.ngrid.node.rpc.RelayMessage;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.Response;
import io.ngrid.node.rpc.Response.RejectReason;
import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.node.state.ChangedNames;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.MemoryLimits;
import io.ngrid.node.state.QueueBudget;
import io.ngrid.spi.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Serves the requests of all proxies on the leader, for one epoch: admits them, proposes writes in order, and responds
 * when [R2] allows it. Nothing in it is durable, and it is discarded when the node steps down. Event loop only.
 */
public final class LeaderRequests {
    private static final Rejection AWAITS_VOTERS =
            new Rejection(RejectReason.NO_QUORUM, "the peers of the restored cluster are not voters yet");
    private static final Rejection OVERLOADED =
            new Rejection(RejectReason.OVERLOADED, "too many operations are pending on the leader");
    private static final Rejection LEADER_CHANGED = new Rejection(RejectReason.NOT_LEADER, "the leader changed");

    private static final Rejection TOO_MANY_CLIENTS = new Rejection(
            RejectReason.OVERLOADED,
            "the cluster has " + ClientLimits.MAX_SESSIONS
                    + " sessions of clients, which is the limit; close clients that are no longer used");

    private static final Rejection SLOW_READ =
            new Rejection(RejectReason.OVERLOADED, "the leader could not answer the read in time");

    /** How long a write waits for a lagging voter, as a multiple of the lifetime of a wake. */
    private static final int LAG_WAIT_FACTOR = 2;

    /** The leader's view of the replicated log. */
    public interface Log {

        long lastIndex();

        /** Appends one command entry for each payload. */
        void propose(List<byte[]> payloads);

        /** How many bytes may be proposed before a connected voter lags too far [R7]. */
        long room();

        /** The current log time, which also advances while nothing is written [R6]. */
        long time();

        /** The voters that lag too far. */
        List<NodeId> laggingVoters();

        /** Whether the cluster has formed from a restored backup, and must not serve yet [M10]. */
        default boolean awaitsVoters() {
            return false;
        }

        /** Requests confirmation of leadership for a range of reads that have already arrived. */
        void confirmReads(long firstRead, long lastRead);

        /** The read index if the sender of a read confirms the leadership [L4]; otherwise a negative number. */
        long readIndexFor(Member sender, long epoch);

        /** Whether a follower knows that an entry may be acknowledged, and so completes its own calls [R5]. */
        boolean isKnownTo(Member follower, long index);

        /** The index up to which a node has the log when it gets the next response; 0 if it must get all bodies [R9]. */
        long replicaIndex(Member node);

        /** Tells a node that an entry is committed, unless it knows that already. */
        void announceCommit(Member node, long index);

        /** Reports that most writes now come from another node. */
        void busiestNodeChanged(Member node);
    }

    /** Sends responses to proxies. A response may be lost with its connection. */
    public interface Out {

        default void respond(Member to, Response response) {
            respond(to, response, () -> {});
        }

        /**
         * Sends a response, with backpressure.
         *
         * @param accepted runs once the send buffer has accepted the response, or if there is no connection; does not
         *     run if the connection breaks in the meantime
         */
        void respond(Member to, Response response, Runnable accepted);

        boolean isReachable(Member to);

        /** Whether a response of any size may be made for a member now [K4]. */
        default boolean hasRoom(Member to) {
            return true;
        }

        /**
         * Sends a message to a relay, like {@link #respond}.
         *
         * @param hasData whether messages without elements or values may overtake it
         */
        default void relay(Member relay, RelayMessage.ToRelay message, boolean hasData, Runnable accepted) {
            throw new UnsupportedOperationException("there is no relay " + relay);
        }
    }

    private record EarlyRequest(Member from, Request request) {}

    private final long noOpIndex;
    private final Log log;
    private final ClientRoutes out;
    private final RequestLimiter limiter;
    private final WriteAdmission admission;
    private final ProposalGate gate;
    private final WriteSequencer writes;
    private final ProposalTracker proposals;
    private final LinearizableReads reads;
    private final LeaderSessions sessions;
    private final WakeScheduler wakes;
    private final BodyOmission omission;
    private final ResponseSender responses;

    /** Requests are served only after the no-op of this epoch has been applied [R2]. */
    private final List<EarlyRequest> earlyRequests = new ArrayList<>();

    private GridState state;
    private boolean ready;
    private boolean ended;
    private @Nullable Rejection suspension;
    private long answerableIndex;
    private long lastTickNanos;

    public LeaderRequests(
            long noOpIndex,
            long wakeLifetimeNanos,
            LeaderSessions sessions,
            SizeLimits limits,
            RequestLimiter limiter,
            MemoryLimits memory,
            GridState initialState,
            Log log,
            Out mesh,
            ElementReader bodies,
            BodyRepair repair) {
        this.noOpIndex = noOpIndex;
        this.sessions = sessions;
        this.limiter = limiter;
        this.state = initialState;
        this.log = log;
        this.out = new ClientRoutes(limits.clients(), mesh, limiter, this::forget);
        omission = new BodyOmission(limits, log::replicaIndex, initialState);
        ResponseSender.Abridger abridger = (to, response, queue, elements) ->
                omission.abridge(to, response, queue, elements, state, lastTickNanos);
        responses = new ResponseSender(limits, out, bodies, repair, abridger, new ResponseSender.ResultRetention() {
            @Override
            public boolean isAwaited(UUID session, long sequence) {
                return !ended && state.hasResultWithElements(session, sequence);
            }

            @Override
            public boolean hasElements(Result result) {
                return state.hasElements(result);
            }
        });
        admission = new WriteAdmission(memory, new DiskAdmission(bodies.sizes()));
        wakes = new WakeScheduler(wakeLifetimeNanos, log::time, out::respond);
        gate = new ProposalGate(log::room, () -> admission.isWindowFull(state), LAG_WAIT_FACTOR * wakeLifetimeNanos);
        proposals = new ProposalTracker(log, responses, limiter, admission, wakes);
        reads = new LinearizableReads(
                log, responses, new AnswerBacklog(limits, this::resumeReads), limiter, this::completePoll);
        writes = new WriteSequencer(limits, out, limiter, admission, gate, proposals, reads, wakes, log::time);
    }

    // ---- requests

    public void request(Member from, Request request, long now) {
        gate.setTime(now);
        switch (request) {
            case Request.Batch _, Request.Write _, Request.Read _, Request.Open _, Request.Resume _, Request.Close _ ->
                admit(from, request, now);
            case Request.Interest interest -> {
                wakes.setInterest(from, interest.queue(), interest.room(), interest.waiters());
                dispatchWakes(now);
            }
            case Request.Decline decline -> {
                wakes.complete(decline.wake());
                dispatchWakes(now);
            }
        }
    }

    /** Handles a message of a relay [K3]. */
    public void relayed(Member relay, RelayMessage.ToLeader message, long now) {
        out.received(relay, message, (client, request) -> request(client, request, now));
    }

    private void admit(Member from, Request request, long now) {
        if (request instanceof Request.Resume resume && !isOfAnotherOwner(from, request)) {
            useSession(from, resume.session()); // the client does not repeat it after a rejection
        }
        if (suspension != null) {
            reject(from, request, suspension);
        } else if (log.awaitsVoters()) {
            reject(from, request, AWAITS_VOTERS);
        } else if (!limiter.tryAcquire(from, request)) {
            reject(from, request, OVERLOADED);
        } else if (ready) {
            serve(from, request, now);
        } else {
            earlyRequests.add(new EarlyRequest(from, request));
        }
    }

    private void dispatchWakes(long now) {
        if (ready) {
            wakes.dispatch(state, now);
        }
    }

    /** Whether a client names a session that is not its own, which would give it that session's results [K1]. */
    private boolean isOfAnotherOwner(Member from, Request request) {
        UUID session = from.isClient() ? request.session() : null;
        Member owner = session == null ? null : state.sessionOwner(session);
        return owner != null && !owner.equals(from);
    }

    private void serve(Member from, Request request, long now) {
        if (isOfAnotherOwner(from, request)) {
            limiter.release(from, request);
            out.dismiss(from, "it has used the session of another client");
        } else if (request instanceof Request.Read read) {
            LeaderRead pending = LeaderRead.of(from, read, now);
            pending.index = read.epoch() == Request.Read.NO_EPOCH || from.isClient()
                    ? -1
                    : log.readIndexFor(from, read.epoch());
            reads.add(pending);
            if (pending.index >= 0 && suspension == null) {
                reads.tryServe(pending, state);
            }
        } else {
            if (request instanceof Request.Write write) {
                omission.onWrite(from, write, state, now);
            }
            propose(from, request);
        }
    }

    private void propose(Member from, Request request) {
        switch (request) {
            case Request.Batch batch -> {
                if (batch.command().isExclusive() && admission.tracksExchanges(state)) {
                    writes.write(from, batch.writes().getFirst(), state);
                } else {
                    writes.write(from, batch, state);
                }
            }
            case Request.Write write -> writes.write(from, write, state);
            case Request.Open open -> open(from, open);
            case Request.Resume resume
            when state.sessionOwner(resume.session()) != null -> confirm(from, resume.session(), resume);
            // [K2] A deposed leader may not know a session, so only the log can tell that it has ended.
            case Request.Resume resume -> proposeForSession(from, resume, new Command.CloseSession(resume.session()));
            case Request.Close close -> proposeForSession(from, close, new Command.CloseSession(close.session()));
            case Request.Read _, Request.Interest _, Request.Decline _ -> {} // they change no state
        }
    }

    /** A session that is already open needs no entry, so reconnecting writes nothing. */
    private void open(Member from, Request.Open open) {
        if (from.isClient()) {
            useSession(from, open.session());
        } else {
            sessions.recordUser(from, open.session());
        }
        if (from.equals(state.sessionOwner(open.session()))) {
            confirm(from, open.session(), open);
        } else if (from.isClient() && !sessions.clients.tryAdd()) {
            limiter.release(from, open);
            reject(from, open, TOO_MANY_CLIENTS);
        } else {
            proposeForSession(from, open, new Command.OpenSession(open.session(), from, open.start()));
        }
    }

    /** A client abandons a session whose opening was not answered [K2]. */
    private void useSession(Member client, UUID session) {
        UUID abandoned = out.isReachable(client) ? sessions.clients.use(client, session) : null;
        if (abandoned != null && client.equals(state.sessionOwner(abandoned))) {
            proposeInternal(new Command.CloseSession(abandoned));
        }
    }

    private void confirm(Member from, UUID session, Request request) {
        limiter.release(from, request);
        sessions.addOpening(from, session, state.appliedIndex());
        if (suspension == null) {
            sessions.answerOpenings(answerableIndex, out);
        }
    }

    private void proposeForSession(Member from, Request request, Command command) {
        Rejection noQuorum = admission.checkQuorum();
        if (noQuorum != null) {
            limiter.release(from, request);
            reject(from, request, noQuorum);
        } else if (!gate.isHolding() || gate.admitOrQueue(from, request)) {
            UUID session = Objects.requireNonNull(request.session());
            proposals.add(new Proposal(from, session, 0, 1, 0, request.bytes(), CommandCodec.encode(command)));
        }
    }

    private void completePoll(Member from, Request.Write poll, SessionWrites session, long round) {
        writes.completePoll(from, poll, session, round, state);
    }

    private void resumeReads(Member node) {
        if (!ended && suspension == null) {
            reads.resume(node, state);
        }
    }

    private void reject(Member to, Request request, Rejection rejection) {
        switch (request) {
            case Request.Open open -> out.respond(to, rejection.toResponse(open.session(), 0));
            case Request.Write write -> writes.reject(to, write, rejection);
            case Request.Batch batch -> batch.writes().forEach(write -> writes.reject(to, write, rejection));
            case Request.Read read ->
                out.respond(to, new Response.NotAnswered(read.read(), rejection.reason(), rejection.message()));
            case Request.Resume _, Request.Close _ -> {} // the next write or the timeout has the same effect
            case Request.Interest _, Request.Decline _ -> {} // they have no response
        }
    }

    /** Ends an event loop iteration. Its writes are appended as one batch [R4], and its reads share one round [L1]. */
    public void endTurn() {
        if (out.takeNewRoom() && suspension == null) {
            reads.serveConfirmed(state);
        }
        responses.resumeClients(client -> out.dismiss(client, "it has asked for too many responses at once"));
        releaseGate();
        while (proposals.hasBatch() || reads.needsConfirmation()) { // a read confirmed inline may propose its poll
            if (proposals.hasBatch()) {
                proposals.appendBatch();
                gate.onAppended();
            }
            if (reads.needsConfirmation()) {
                reads.requestConfirmation();
            }
        }
        gate.onAppended();
        omission.announceCommits(log::announceCommit);
        out.reportProgress();
    }

    private void releaseGate() {
        if (ready) {
            gate.release(this::propose);
        }
    }

    // ---- progress of the log

    /** Called with each newly applied state, and the outcomes of the commands that led to it. */
    public void applied(GridState newState, List<Applier.AppliedCommand> outcomes, ChangedNames names, long now) {
        omission.applied(state, newState, names);
        state = newState;
        writes.applied(newState);
        names.queues().forEach(wakes::queueChanged);
        proposals.recordOutcomes(outcomes, now);
        if (!ready && state.appliedIndex() >= noOpIndex) {
            ready = true;
            writes.countClientResults(state);
            List<EarlyRequest> queued = List.copyOf(earlyRequests);
            earlyRequests.clear();
            queued.forEach(early -> serve(early.from(), early.request(), now));
        }
        if (suspension == null) {
            proposals.answer(answerableIndex, lastTickNanos);
            reads.serveConfirmed(state);
        }
        wakes.dispatch(state, now);
    }

    /** Called when W voters hold the log durably up to an index [R2]. */
    public void answerable(long index) {
        answerableIndex = Math.max(answerableIndex, index);
        if (suspension == null) {
            proposals.answer(answerableIndex, lastTickNanos);
            sessions.answerOpenings(answerableIndex, out);
        }
    }

    /** Called when C voters have confirmed that this node was still the leader when a read arrived [L1]. */
    public void readConfirmed(long number, long index) {
        LeaderRead read = reads.confirm(number, index);
        if (read != null && suspension == null) {
            reads.tryServe(read, state);
        }
    }

    // ---- restrictions

    /** Starts a leadership transfer [E6]. Writes that are not in the log yet are held; reads continue. */
    public void hold() {
        endTurn();
        gate.hold();
    }

    /** Resumes writes after an aborted leadership transfer. */
    public void resume() {
        gate.resume();
        releaseGate();
    }

    /** Called when the write quorum is lost or regained [E5]. */
    public void writesAllowed(boolean allowed, List<NodeId> reachable, int needed) {
        admission.setQuorum(allowed, reachable, needed);
        if (!allowed) {
            proposals.releaseCapacity();
        }
    }

    /** Rejects writes that need disk space, until called with null [D3]. */
    public void storageFull(@Nullable String reason) {
        admission.setStorageFull(reason);
    }

    /** Sets the memory [Q33] and the disk space [Q34] that the queues share. */
    public void limits(QueueBudget budget, DiskRoom room) {
        admission.setLimits(budget, room);
    }

    /** Rejects all writes during a resource shortage, until called with null. Proxies retry them [D3]. */
    public void stalled(@Nullable String reason) {
        admission.setStalled(reason);
    }

    /** Withholds all responses that depend on the state, which may be wrong, until called with null [R6]. */
    public void suspend(@Nullable String reason) {
        if (reason != null) {
            suspension = new Rejection(RejectReason.NO_QUORUM, reason);
        } else if (suspension != null) {
            suspension = null;
            proposals.answer(answerableIndex, lastTickNanos);
            sessions.answerOpenings(answerableIndex, out);
            reads.serveConfirmed(state);
        }
    }

    // ---- peers and time

    /** Keeps the session of a member alive [S2]. */
    public void recordContact(Member from, long now) {
        sessions.recordContact(from, now);
    }

    public void disconnected(Member member) {
        out.relayLost(member);
        forget(member);
    }

    private void forget(Member member) {
        sessions.disconnected(member);
        reads.disconnected(member);
        wakes.disconnected(member);
        responses.disconnected(member);
        omission.disconnected(member);
    }

    /** Sends deferred responses, and expires sessions, held writes, reads and wakes. Must be called periodically. */
    public void tick(long now) {
        lastTickNanos = now;
        gate.setTime(now);
        if (suspension == null) {
            proposals.answerDeferred(state, now);
        }
        proposals.reportBusiestNode(now);
        out.tick(now);
        if (ready && !gate.isHolding() && sessions.isCheckDue(now)) {
            closeExpiredSessions(now);
        }
        if (gate.isOverdue()) {
            rejectQueued();
        }
        reads.expire(now, (client, read) -> reject(client, read, SLOW_READ));
        wakes.dispatch(state, now);
    }

    /**
     * Requests stay queued while writes are only slowed for a voter's catch-up [R7]. That always makes progress, and after a rejection,
     * large writes could keep overtaking a renewal.
     */
    private void rejectQueued() {
        List<NodeId> lagging = log.laggingVoters();
        boolean lowMemory = admission.isWindowFull(state);
        if (lagging.isEmpty() && !lowMemory) {
            return;
        }
        String message = lowMemory
                ? "memory is low, so writes are waiting until earlier ones are applied"
                : "writes are waiting for " + lagging + " to catch up with the leader";
        for (ProposalGate.Queued queued : gate.removeAll()) {
            limiter.release(queued.from(), queued.request());
            reject(queued.from(), queued.request(), new Rejection(RejectReason.OVERLOADED, message));
        }
    }

    /** Proposes a command of the leader itself, unless a transfer holds the writes. */
    public void proposeInternal(Command command) {
        if (ready && !gate.isHolding()) {
            proposals.add(Proposal.internal(new UUID(0, 0), CommandCodec.encode(command)));
        }
    }

    /** Closing a session is not a caller's write, so it needs no write quorum [R2]. */
    private void closeExpiredSessions(long now) {
        List<UUID> ended = new ArrayList<>(sessions.pollExpired(state, now));
        writes.overdueClientSessions(now).stream()
                .filter(sessions::beginClosing)
                .forEach(ended::add);
        for (UUID session : ended) {
            proposals.add(Proposal.internal(session, CommandCodec.encode(new Command.CloseSession(session))));
        }
        writes.removeClosedSessions(state);
    }

    /** The latest time for the next {@link #tick}. */
    public long nextNanos() {
        return suspension == null ? Math.min(proposals.nextDeferredNanos(), wakes.nextNanos()) : Long.MAX_VALUE;
    }

    /** Steps down. Requests that never reached the log are rejected; the outcome of the others is unknown here. */
    public void end() {
        ended = true;
        earlyRequests.forEach(early -> reject(early.from(), early.request(), LEADER_CHANGED));
        gate.removeAll().forEach(queued -> reject(queued.from(), queued.request(), LEADER_CHANGED));
        proposals.rejectBatch(out, LEADER_CHANGED);
        writes.rejectHeld(LEADER_CHANGED);
        reads.all().forEach(read -> reject(read.from, read.request, LEADER_CHANGED));
    }

    // ---- status

    /** The number of operations that were accepted and are not answered yet. */
    public int pending() {
        return limiter.operations();
    }

    /** Whether writes are held for a leadership transfer [E6]. */
    public boolean isHolding() {
        return gate.isHolding();
    }

    public boolean isReady() {
        return ready;
    }

    public boolean areWritesAllowed() {
        return admission.isUnrestricted() && suspension == null && !log.awaitsVoters();
    }
}
