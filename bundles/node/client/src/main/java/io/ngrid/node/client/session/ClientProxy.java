package io.ngrid.node.client.session;

import io.ngrid.api.NodeClosedException;
import io.ngrid.api.NodeId;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.OverloadedException;
import io.ngrid.api.SessionExpiredException;
import io.ngrid.node.client.BatchTooLargeException;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.collect.OrderedMap;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CommandCodec;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.Outcome;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.rpc.ClientLimits;
import io.ngrid.node.rpc.Rejection;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.Response;
import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.node.state.CatalogView;
import io.ngrid.node.state.ExpectedElements;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.FeatureLevel;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Turns the calls of this node into requests to the leader, and responses into results. A deterministic state machine
 * without threads, clocks or I/O. Event loop only.
 *
 * <p>A write is QUEUED without a sequence, and then IN_FLIGHT with one sequence until it completes, across leader changes
 * [S3]. A blocking poll, receive or offer that finds no element or no capacity becomes WAITING, again without a sequence.
 * It is QUEUED again by the next wake, or completes when its wait expires [S5]. A call that only waits for its turn is WAITING from its start to its wake.
 * A poll or receive of a queue that looks empty here starts as WAITING too, and is QUEUED by a wake or by the end of its wait. An acknowledgement
 * that frees an element also makes a WAITING receive QUEUED. A poll or receive whose elements
 * were all damaged is QUEUED again [D7]. There are no other transitions.
 */
public final class ClientProxy {
    /** Takes the place of a start number in the proxy of a client [K2]. */
    public static final long CLIENT = -1;

    private static final long IDLE_NANOS = 3_600_000_000_000L;
    private static final GridClient.WriteResult TURN = new GridClient.WriteResult(new Result.Flag(true), List.of());

    /** The effects of the proxy. Implementations must not call back into it. */
    public interface Out {
        /** Reports the duration of a call that did not wait for an element or for capacity. */
        default void measured(boolean write, long nanos, long now) {}

        /**
         * Sends a request to the current leader, which may be this node, in order. The request may be lost only if
         * {@link ClientProxy#onLeaderChange} is called afterwards.
         */
        void send(Request request);

        /** Runs a completion on the callback thread, in order and exactly once, even while the node is closing. */
        void complete(Runnable completion);

        /** Like {@link #complete}, for a completion that at most unblocks a thread. Any thread may run it, in order. */
        default void wake(Runnable completion) {
            complete(completion);
        }

        /** The size of the previous value that a write would return according to this node's replica. */
        default long previousBytes(Action action) {
            return 0;
        }

        /** The state that this node has applied, if any. The proxy uses it only for predictions. */
        default @Nullable GridState replica() {
            return null;
        }

        /** See {@link GridClient#catalog}. */
        default CatalogView knownObjects() {
            return Objects.requireNonNullElse(replica(), GridState.EMPTY);
        }

        /** The feature level that this node has applied. */
        default int level() {
            return FeatureLevel.LATEST;
        }

        /** A sentence that names the nodes that keep the cluster below the latest level; empty if there are none. */
        default String olderNodes() {
            return "";
        }

        /** The heap that the incomplete polled batches may take before one returns to its queue. */
        default long maxPolledBytes() {
            return Runtime.getRuntime().maxMemory() / 4;
        }

        /** Returns a new random session ID. */
        UUID newSession();
    }

    private final Out out;
    private final int maxCallBytes;
    private final boolean isClient;
    private final LeaderConnection connection = new LeaderConnection();
    private final WaitingCalls waiting = new WaitingCalls();
    private final ReadPipeline reads;
    private final WritePipeline writes;
    private final SessionHandshake handshake;
    private final CallBatcher batcher;
    private final AckFollowers ackFollowers;
    private final CallCompleter completer;
    private @Nullable String outOfServiceReason;
    private boolean hasQuorum = true;
    private boolean retired;
    private long now;
    private long lastId;
    private long lastArrival;

    /**
     * Creates a proxy without a leader. All times are monotonic.
     *
     * @param session the random ID of the first session
     * @param start the node's start number, or {@link #CLIENT}
     */
    public ClientProxy(UUID session, long start, SizeLimits limits, FlowLimits flow, Out out, long nowNanos) {
        this.out = out;
        maxCallBytes = limits.encodedCallBytes();
        isClient = start == CLIENT;
        now = nowNanos;
        reads = new ReadPipeline(limits.windowBytes(), flow, this::sendRead);
        writes = new WritePipeline(session, limits, flow, out::send);
        handshake = new SessionHandshake(start, out::send);
        batcher = new CallBatcher(nowNanos);
        ackFollowers = new AckFollowers(out::replica, waiting);
        completer = new CallCompleter(
                out,
                connection,
                new TimeoutErrors(connection, handshake),
                writes,
                reads,
                waiting,
                batcher,
                new Backlog(flow),
                call -> retry(call, 0));
    }

    // ---- calls

    public void submit(PendingCall<?> call, long nowNanos) {
        now = nowNanos;
        call.id = ++lastId;
        // An automatic renewal overtakes other writes, because its lease could expire behind a backlog [R8].
        boolean renews = call instanceof PendingWrite write && write.renews;
        call.arrival = renews ? firstArrival((PendingWrite) call) + call.id : ++lastArrival;
        completer.accept(call);
        completer.backlog.onSubmitted(call, now);
        if (retired) {
            completer.reject(call, new NodeClosedException("not executed: the node or client is closed"));
        } else if (outOfServiceReason != null) {
            completer.reject(call, outOfServiceError());
        } else if (call.bytes() > maxCallBytes) {
            completer.reject(
                    call,
                    new IllegalArgumentException("a call of " + call.bytes()
                            + " bytes, including its names and settings, exceeds the limit of " + maxCallBytes
                            + " bytes: split it into smaller calls"));
        } else if (isClient && call.bytes() > out.maxPolledBytes() / 2) {
            // Running out of memory would end the connection, and each attempt would repeat that.
            completer.reject(
                    call,
                    new IllegalArgumentException(
                            "a call of " + call.bytes()
                                    + " bytes needs a heap of eight times its size; raise -Xmx, or split it into smaller calls"));
        } else if (call instanceof PendingWrite turn && turn.turnOnly) {
            completer.track(turn);
            startWaiting(turn);
            flush();
        } else if (call instanceof PendingWrite write
                && (write.waitsFirst || ackFollowers.waitsForAck(write))
                && connection.canSend()
                && handshake.isOpen()) {
            write.waitsFirst = true;
            completer.track(write);
            var _ = batcher.onCalled(write, now);
            startWaiting(write);
            flush();
        } else {
            completer.track(call);
            batcher.onSubmitted(call, writes.queuedCount() + reads.queuedCount() == 0, now);
            switch (call) {
                case PendingWrite write -> {
                    write.waitsFirst = false;
                    writes.add(write);
                    if (renews && connection.canSend()) {
                        completer.renewalDelay.onSubmitted(write);
                    }
                    // In an outage, the receive would time out although its wait has not ended.
                    PendingWrite follower = isServed() ? ackFollowers.followerOf(write) : null;
                    if (follower != null) {
                        retry(follower, 0);
                    }
                }
                case PendingRead read -> reads.add(read);
            }
            flush();
        }
    }

    /** Each delivery has its own renewal, and thousands of them must not delay that of a lock. */
    private static long firstArrival(PendingWrite renewal) {
        return renewal.action instanceof DeliveryAction.Extend ? Long.MIN_VALUE / 2 : Long.MIN_VALUE;
    }

    /** Cancels a call unless it may have been executed. See {@link GridClient#withdraw}. */
    public void cancel(PendingCall<?> call, long nowNanos) {
        now = nowNanos;
        if (call.finished) {
            return;
        }
        if (call instanceof PendingWrite write) {
            write.withdrawn = true;
        }
        if (!mayHaveBeenExecuted(call)) {
            completer.withdraw(call, now);
        }
        flush();
    }

    /** Sends the calls that are held for a batch. */
    public void release(long nowNanos) {
        now = nowNanos;
        batcher.release();
        flush();
    }

    /** The number of pending calls, including those that wait for an element or for capacity. */
    public int pendingCount() {
        return completer.pendingCount();
    }

    /** The number of calls that wait for an element or for capacity, for each queue that has any. */
    public OrderedMap<String, Integer> waiters() {
        return waiting.counts();
    }

    /** Any thread. */
    public BacklogLimit backlogLimit() {
        return completer.backlog.limit;
    }

    /** The longest time that an automatic renewal has recently taken or been waiting, or 0. */
    public long renewalDelayNanos() {
        return completer.renewalDelay.nanos(now);
    }

    // ---- lifecycle

    /**
     * Called when the leader or the connection to it has changed. Sends {@link Request.Open}, and then resends all
     * unanswered requests in order.
     *
     * @param leader the leader if it is this node or is connected, otherwise null
     * @param reason a human-readable sentence on why there is no leader
     */
    public void onLeaderChange(@Nullable NodeId leader, long epoch, String reason, long nowNanos) {
        now = nowNanos;
        connection.change(leader, reason);
        publishBacklogLimit();
        completer.renewalDelay.onLeaderChange();
        outOfServiceReason = null;
        writes.resendTimer.reset();
        handshake.resetBackoff();
        waiting.resetReported();
        if (!connection.canSend()) {
            return;
        }
        completer.renewOrphans(now);
        completer.backlog.onOutageEnded(lastId);
        sendHandshake();
        // Writes are sent only in an open session, because after a lost Open the leader would not know their
        // session.
        if (handshake.isOpen()) {
            writes.resendAll(connection.generation());
        }
        reads.resendAll(writes.window());
        flush();
    }

    private void sendHandshake() {
        if (handshake.needsNewSession()) {
            writes.startSession(out.newSession());
        }
        handshake.send(writes.session(), now);
    }

    /** Ends the session of a client, which must make no further call. Returns false if there is no session or no leader. */
    public boolean endSession() {
        boolean possible = handshake.isOpen() && connection.leader() != null;
        if (possible) {
            out.send(new Request.Close(writes.session()));
        }
        return possible;
    }

    /** The answers of this node as the leader have crossed no link, so their windows would flood a slow one [R8]. */
    public void onLeadershipLost() {
        reads.flow.restart();
        writes.restartConsumerWindow();
    }

    /** Reports whether enough voters are available for writes, which a leader alone does not imply [E5]. Idempotent. */
    public void onQuorum(boolean available) {
        if (available && !hasQuorum) {
            completer.backlog.onOutageEnded(lastId);
        }
        hasQuorum = available;
        publishBacklogLimit();
    }

    /** Whether a write can complete now, as far as this node knows. */
    private boolean isServed() {
        return connection.canSend() && hasQuorum;
    }

    private void publishBacklogLimit() {
        completer.backlog.publish(isServed());
    }

    /**
     * Called when the node needs an operator's intervention. Fails all calls that are known not to be executed, and all
     * new calls until the next {@link #onLeaderChange}.
     *
     * @param reason a sentence on the node's state and the remedy
     */
    public void outOfService(String reason, long nowNanos) {
        now = nowNanos;
        outOfServiceReason = reason;
        for (PendingCall<?> call : completer.all()) {
            if (!mayHaveBeenExecuted(call)) {
                completer.fail(call, outOfServiceError(), now);
            }
        }
    }

    /**
     * Restores a consistent state after any method was interrupted by an {@link OutOfMemoryError} [D5]. The proxy then has
     * no leader until the next {@link #onLeaderChange}. May be repeated.
     */
    public void recover(long nowNanos) {
        now = nowNanos;
        connection.change(null, "this node has run out of memory");
        writes.dropParts();
        completer.rebuild(now);
        if (connection.isClosed()) {
            close(now);
        } else if (retired) {
            retire(now);
        }
    }

    /** Fails all calls without a sequence, and all new calls. Writes in flight continue until {@link #close}. */
    public void retire(long nowNanos) {
        now = nowNanos;
        retired = true;
        for (PendingCall<?> call : completer.all()) {
            if (!(call instanceof PendingWrite write && write.isInFlight())) {
                completer.fail(call, closedError(), now);
            }
        }
        flush();
    }

    /** Fails all pending and new calls: as not executed if that is certain, otherwise with an unknown outcome. */
    public void close(long nowNanos) {
        now = nowNanos;
        retired = true;
        connection.close();
        for (PendingCall<?> call : completer.all()) {
            RuntimeException error = mayHaveBeenExecuted(call)
                    ? new OutcomeUnknownException("outcome unknown: the node closed before the response arrived")
                    : closedError();
            completer.fail(call, error, now);
        }
    }

    private static boolean mayHaveBeenExecuted(PendingCall<?> call) {
        return call instanceof PendingWrite write && write.isInFlight() && !write.knownNotExecuted();
    }

    private NotExecutedException outOfServiceError() {
        return new NotExecutedException("not executed: " + outOfServiceReason);
    }

    private static NodeClosedException closedError() {
        return new NodeClosedException("not executed: the node closed");
    }

    /** Processes timeouts and retries. */
    public void tick(long nowNanos) {
        now = nowNanos;
        completer.expire(now);
        if (connection.canSend()) {
            if (handshake.isRetryDue(now)) {
                sendHandshake();
            }
            reads.tick(writes.window(), now);
        }
        flush();
    }

    /** When the next {@link #tick} is due. */
    public long nextTickNanos() {
        long next = completer.nextDueNanos(now + IDLE_NANOS);
        if (!connection.canSend()) {
            return next;
        }
        next = reads.resendTimer.nextDueNanos(writes.resendTimer.nextDueNanos(next));
        next = writes.window().nextDueNanos(next);
        return handshake.nextDueNanos(batcher.nextDueNanos(next));
    }

    // ---- responses

    /** Handles a response from the current or a former leader. Late and duplicate responses are ignored. */
    public void onResponse(Response response, long nowNanos) {
        now = nowNanos;
        if (connection.isClosed()) {
            return;
        }
        switch (response) {
            case Response.Results results -> onResults(results.session(), results.first(), results.results());
            case Response.Executed executed -> {
                completer.releasesFor(executed, now).forEach(release -> submit(release, now));
                onExecuted(
                        writes.onResponse(executed.session(), executed.sequence(), now),
                        executed.result(),
                        executed.bodies());
            }
            case Response.Answered answered -> {
                PendingRead read = reads.inFlight(answered.read());
                if (read != null) {
                    reads.onAnswered(read, answered.answer().valueBytes() + Action.totalBytes(answered.bodies()), now);
                    completer.succeed(
                            read,
                            new GridClient.ReadResult(answered.answer(), answered.bodies(), answered.index()),
                            now);
                }
            }
            case Response.Wake wake -> onWake(wake);
            case Response.Opened opened -> {
                if (opened.session().equals(writes.session())) {
                    handshake.onOpened();
                    completer.backlog.onOutageEnded(lastId);
                }
            }
            case Response.Part part -> {
                PendingWrite write = writes.inFlight(part.session(), part.sequence());
                if (write != null && !write.returning) {
                    onPart(write, part);
                }
            }
            case Response.Unreadable unreadable -> {
                PendingWrite write = writes.onResponse(unreadable.session(), unreadable.sequence(), now);
                if (write != null && write.consumes()) {
                    write.unreadable = write.unreadable.with(unreadable.elements());
                    write.parts.clear();
                    writes.resendSoon(write, now);
                }
            }
            case Response.ReadEmpty empty -> onReadEmpty(writes.onResponse(empty.session(), empty.sequence(), now));
            case Response.Settled settled -> {
                PendingWrite write = writes.onResponse(settled.session(), settled.sequence(), now);
                if (write != null) {
                    completer.fail(
                            write,
                            new OutcomeUnknownException(
                                    "outcome unknown: the leader could not return the result; see its log"),
                            now);
                }
            }
            case Response.Gap gap -> {
                PendingWrite write = writes.onResponse(gap.session(), gap.sequence(), now);
                if (write != null && gap.from() <= gap.sequence()) {
                    writes.onGap(write, gap.from(), now);
                }
            }
            case Response.SessionUnknown unknown -> {
                if (unknown.session().equals(writes.session())) {
                    onSessionExpired();
                }
            }
            case Response.NotExecuted rejected ->
                onRejected(
                        rejected.session(), rejected.sequence(), new Rejection(rejected.reason(), rejected.message()));
            case Response.NotAnswered rejected -> {
                PendingRead read = reads.inFlight(rejected.read());
                Rejection rejection = new Rejection(rejected.reason(), rejected.message());
                if (read != null && rejection.reason() == Response.RejectReason.DENIED) {
                    completer.fail(read, rejection.toException(), now);
                } else if (read != null) {
                    reads.onRejected(read, rejection, now);
                }
            }
            case Response.Abridged _ -> {} // ReplicaBodies passes it on with its bodies
        }
        flush();
    }

    /** Handles a result whose bodies this node's replica could not supply. The write is resent without a backoff [R9]. */
    public void onBodiesMissing(Response.Executed response, long nowNanos) {
        if (awaits(response.session(), response.sequence())) {
            writes.resendTimer.scheduleSoon(nowNanos);
        }
        onResponse(response.with(List.of()), nowNanos);
    }

    /** Whether a write is still waiting for its result. */
    public boolean awaits(UUID session, long sequence) {
        return writes.inFlight(session, sequence) != null;
    }

    private void onPart(PendingWrite write, Response.Part part) {
        write.parts.add(part.from(), part.bodies());
        completer.onElements(write, now);
        writes.onPart(write, part.from() + part.bodies().size(), now);
        if (write.action instanceof QueueAction.Poll && writes.polledBytes() > out.maxPolledBytes()) {
            write.parts.clear();
            write.returning = true;
            writes.resendSoon(write, now);
        }
    }

    /**
     * Called when this node has applied a command that is on W disks. Writes of this proxy in it complete without the
     * leader's response, which may arrive later [R5].
     *
     * @param outcome must be {@linkplain Outcome#isSelfContained self-contained}
     */
    public void onApplied(byte[] command, Outcome outcome, long nowNanos) {
        CommandCodec.Operations operations = connection.isClosed() ? null : CommandCodec.operations(command);
        if (operations == null || !operations.session().equals(writes.session())) {
            return;
        }
        now = nowNanos;
        switch (outcome) {
            case Outcome.Batch batch -> onResults(operations.session(), batch.first(), batch.parts());
            case Outcome.Executed executed ->
                onExecuted(
                        writes.onResponse(operations.session(), operations.first(), now), executed.result(), List.of());
            case Outcome.Opened _,
                    Outcome.Settled _,
                    Outcome.Gap _,
                    Outcome.SessionUnknown _ -> {} // the leader reports these
        }
        flush();
    }

    /** Whether a command starts with an unanswered write of this proxy. */
    public boolean awaits(byte[] command) {
        CommandCodec.Operations operations = CommandCodec.operations(command);
        return operations != null && writes.inFlight(operations.session(), operations.first()) != null;
    }

    private void onResults(UUID session, long first, List<Outcome.Part> parts) {
        long sequence = first;
        for (Outcome.Part part : parts) {
            Result result = ((Outcome.Executed) part.outcome()).result();
            for (int i = 0; i < part.count(); i++) {
                onExecuted(writes.onResponse(session, sequence++, now), result, List.of());
            }
        }
    }

    private void onExecuted(@Nullable PendingWrite write, Result result, List<byte[]> lastBodies) {
        if (write == null) {
            return;
        }
        if (write.returning) {
            if (result.elements().isEmpty()) { // otherwise it answers an earlier attempt
                onReturned(write);
            }
            return;
        }
        Rejection refusal = write.refusalConfirmedBy(result);
        if (refusal != null) {
            writes.resendTimer.resetBackoff();
            write.rejectedAttempts = write.attempts;
            completer.fail(write, refusal.toException(), now);
            return;
        }
        List<byte[]> bodies = write.parts.finish(lastBodies);
        if (result.elements().size() != bodies.size() || write.unreadable.outdates(result)) {
            writes.resendLater(write, now); // parts were lost with a connection; the state has the result [S3]
            return;
        }
        writes.onExecuted(write, bodies, now);
        ackFollowers.onExecuted(write, result);
        completer.onElements(write, now);
        int kept = write.parts.keptCount(bodies);
        if (kept < bodies.size()
                && write.action instanceof DeliveryAction.Leasing receive
                && result instanceof Result.Received received) {
            // The releases precede the caller's next receive, which therefore gets the elements in order.
            AbandonedReceives.releases(receive.queue(), received.range(kept, bodies.size()), now)
                    .forEach(release -> submit(release, now));
            completeOrWait(
                    write,
                    new GridClient.WriteResult(received.range(0, kept), bodies.subList(0, kept), write.unsentNanos()));
        } else {
            completeOrWait(
                    write, write.unreadable.omitFrom(new GridClient.WriteResult(result, bodies, write.unsentNanos())));
        }
    }

    private void onReturned(PendingWrite poll) {
        writes.resendTimer.resetBackoff();
        poll.rejectedAttempts = poll.attempts;
        completer.fail(poll, new BatchTooLargeException(String.valueOf(poll.action.sourceQueue())), now);
    }

    private void onReadEmpty(@Nullable PendingWrite write) {
        if (write == null
                || !(write.action instanceof QueueAction.Poll || write.action instanceof DeliveryAction.Receive)) {
            return;
        }
        if (write.attempts > 1) {
            writes.resendLater(write, now); // [L1] another attempt may have removed an element
            return;
        }
        writes.onExecuted(write, List.of(), now);
        reads.onSequenceClosed(write.sequence, writes.window());
        completeOrWait(write, WaitingCalls.expiredResult(write));
    }

    private void completeOrWait(PendingWrite write, GridClient.WriteResult result) {
        writes.resendTimer.resetBackoff();
        if (!write.unreadable.isEmpty() && result.result().isNoOp() && !write.orphaned && !write.withdrawn) {
            repeat(write);
        } else if (write.orphaned || write.withdrawn || !write.hasToWait(result) || write.waitEnd() - now <= 0) {
            completer.succeed(write, result, now);
        } else if (retired) {
            completer.failSettled(write, closedError(), now);
        } else {
            startWaiting(write);
        }
    }

    /** A call that has returned all its elements must not report an empty queue [D7]. */
    private void repeat(PendingWrite write) {
        if (retired) {
            completer.failSettled(write, closedError(), now);
        } else {
            long deadline = write.deadline;
            write.prepareRetry(now, 0, connection.generation());
            write.deadline = deadline;
            enqueue(write);
        }
    }

    private void startWaiting(PendingWrite write) {
        write.phase = PendingWrite.Phase.WAITING;
        write.waitsApart = write.action instanceof QueueAction.Poll poll
                && ExpectedElements.limitsInFlight(out.knownObjects(), poll.queue());
        waiting.add(write);
        completer.reschedule(write, write.waitEnd());
        if (isClient
                && waiting.listCount() > ClientLimits.MAX_WAIT_LISTS) { // its relay would close the connection [K4]
            completer.fail(
                    write,
                    new OverloadedException("not executed: the calls of this client already wait on "
                            + ClientLimits.MAX_WAIT_LISTS + " queues; use several clients"),
                    now);
        } else if (ackFollowers.followsUnsentAck(write)) {
            retry(write, 0);
        }
    }

    private void onRejected(UUID session, long sequence, Rejection rejection) {
        if (session.equals(writes.session()) && sequence == 0 && !handshake.isOpen()) {
            handshake.onRejected(rejection, now);
            return;
        }
        PendingWrite write = writes.onResponse(session, sequence, now);
        if (write == null || write.knownNotExecuted()) {
            return;
        }
        writes.onRejected(write, rejection);
        if (write.orphaned && write.knownNotExecuted()) {
            completer.remove(write, now);
        } else if (write.withdrawn && write.knownNotExecuted()) {
            completer.withdraw(write, now);
        } else if (rejection.isFinal() && write.knownNotExecuted()) {
            completer.fail(write, rejection.toException(), now);
        } else if (rejection.isFinal() && write.refusal == null && !write.orphaned) {
            write.refusal = rejection;
            writes.resendSoon(write, now);
        } else {
            writes.resendLater(write, now);
        }
    }

    private void onSessionExpired() {
        String message =
                "outcome unknown: the cluster has expired this node's session, because the node was unreachable for too long";
        for (PendingWrite write : writes.window().from(0)) {
            completer.fail(write, new SessionExpiredException(message), now);
        }
        writes.startSession(out.newSession());
        handshake.onNewSession();
        if (connection.leader() != null) {
            sendHandshake();
            reads.resendAll(writes.window());
        }
    }

    private void onWake(Response.Wake wake) {
        if (connection.leader() == null) {
            return; // the wake became invalid with its connection
        }
        PendingWrite call = waiting.first(wake.queue(), wake.room());
        while (call != null && call.isDone()) {
            discardCancelled(call);
            call = waiting.first(wake.queue(), wake.room());
        }
        if (call == null) {
            out.send(new Request.Decline(wake.queue(), wake.room(), wake.wake()));
            return;
        }
        retry(call, wake.wake());
    }

    /** Ends the wait of a call with another attempt. */
    private void retry(PendingWrite call, long wake) {
        call.prepareRetry(now, wake, connection.generation());
        if (call.turnOnly) {
            completer.endWait(call, TURN, now);
            return;
        }
        waiting.remove(call);
        enqueue(call);
    }

    private void enqueue(PendingWrite call) {
        call.arrival = ++lastArrival;
        writes.add(call);
        batcher.release();
        completer.reschedule(call, call.definiteDeadline());
    }

    /** Drops a write whose future was cancelled just before it would be sent. Its caller never sees this error. */
    private void discardCancelled(PendingWrite write) {
        completer.fail(write, new OutcomeUnknownException("cancelled"), now);
    }

    // ---- sending

    /** The size up to which consecutive writes should be combined [R8]. */
    public long batchBytes() {
        return writes.flow.batchBytes();
    }

    /** Runs after every event: sends the requests that may be sent, and reports changes of the waiters. */
    private void flush() {
        publishBacklogLimit();
        if (connection.canSend()) {
            writes.tick(now, connection.generation());
            sendQueued();
            waiting.reportChanges(out::send);
        }
    }

    private void sendQueued() {
        int inFlight = writes.window().size() + reads.inFlightCount();
        long bytes = writes.queuedBytes() + reads.queuedBytes();
        if (batcher.shouldHold(writes.queuedCount() + reads.queuedCount(), bytes, inFlight, now)) {
            return;
        }
        while (true) {
            PendingWrite write = writes.first();
            PendingRead read = reads.first();
            if (read != null && (write == null || read.arrival < write.arrival)) {
                if (reads.flow.room() <= 0) {
                    return; // later writes wait too, or the read would see them
                }
                sendOrFail(read);
            } else if (write != null && write.isDone()) {
                discardCancelled(write);
            } else if (write != null && handshake.isOpen() && writes.admits(write)) {
                sendOrFail(write);
            } else {
                return;
            }
        }
    }

    private void sendOrFail(PendingRead read) {
        if (reads.flow.isTooLate(read, now)) {
            completer.failUnsent(read, now);
        } else {
            reads.sendFirst(writes.window(), now);
        }
    }

    private NotExecutedException levelTooLow(Action action) {
        String olderNodes = out.olderNodes();
        return new NotExecutedException("not executed: this call needs feature level " + action.level()
                + ", and the cluster is at " + out.level() + ": "
                + (olderNodes.isEmpty()
                        ? "all nodes are upgraded; wait until that has settled (upgrade.settle), or use ngrid:level-raise"
                        : olderNodes));
    }

    private void sendOrFail(PendingWrite write) {
        // The first comparison usually saves the second, which examines every part of a step.
        if (out.level() < FeatureLevel.LATEST && write.action.level() > out.level()) {
            completer.fail(write, levelTooLow(write.action), now);
        } else if (!write.renews && writes.flowOf(write).isTooLate(write, now)) {
            completer.failUnsent(write, now);
        } else {
            write.resultBytes = out.previousBytes(write.action);
            writes.sendFirst(write, connection.generation(), now);
        }
    }

    private void sendRead(PendingRead read, long after) {
        if (connection.leader() != null) {
            long millis = Math.max(1, (read.deadline - now) / 1_000_000);
            out.send(new Request.Read(writes.session(), read.id, after, millis, read.query));
        }
    }
}
