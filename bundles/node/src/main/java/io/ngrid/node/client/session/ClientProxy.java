package io.ngrid.node.client.session;

import io.ngrid.api.NodeClosedException;
import io.ngrid.api.NodeId;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.SessionExpiredException;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.CommandCodec;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.Outcome;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.Response;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Turns the calls of this node's callers into requests to the leader, and responses into results. A step function: no
 * threads, clocks or I/O; called by the node's event loop only.
 *
 * <p>A write goes LINE (no sequence) -> IN_FLIGHT (one sequence until it ends, whoever leads [S3]) -> ended. A call that
 * waits goes LINE -> IN_FLIGHT -> WAITING (no sequence) -> LINE with the next wake, and so on [S5]; WAITING -> ended when
 * its wait is over. No other changes of place exist. A poll that times out in flight ends for its caller but keeps its sequence,
 * because settling it would release the elements that it may have removed.
 */
public final class ClientProxy {
    private static final long IDLE_NANOS = 3_600_000_000_000L;
    private static final long OPEN_RETRY_NANOS = 1_000_000_000;
    private static final long FIRST_OPEN_PAUSE_NANOS = 100_000_000;

    /** An orphaned poll holds the floor of the window, so it must not wait indefinitely for a leader that is connected. */
    static final long ORPHAN_NANOS = 60_000_000_000L;

    /** What the proxy asks of the event loop. Called within the proxy's methods; must not call back into it. */
    public interface Out {
        /**
         * Sends a request to the present leader, maybe this node itself, in order with others. It may be lost only if
         * {@link ClientProxy#onLeaderChange} is called afterwards.
         *
         * @param request the request
         */
        void send(Request request);

        /**
         * Runs a completion on the callback thread, in order with others, exactly once, also while the node closes.
         *
         * @param completion what to run
         */
        void complete(Runnable completion);

        /**
         * The same for a completion that only wakes a thread, or does still less: any thread may run it, in the same order.
         *
         * @param completion what to run
         */
        default void wake(Runnable completion) {
            complete(completion);
        }

        /**
         * A fresh random ID for a session.
         *
         * @return the ID
         */
        UUID newSession();
    }

    private final long start;
    private final Out out;
    private final DeadlineQueue agenda = new DeadlineQueue();
    private final WaitingCalls waiting = new WaitingCalls();
    private final ReadPipeline reads = new ReadPipeline(this::sendRead);
    private final WritePipeline writes;
    private final AbandonedReceives givenUp = new AbandonedReceives();
    private final CallBatcher gathering;

    private boolean opened;
    private long openRetryAt;
    private long openPauseNanos = FIRST_OPEN_PAUSE_NANOS;
    private LastRefusal openRefusal = LastRefusal.NONE;

    private @Nullable NodeId onLeaderChange;
    private String whyNone = "this node knows no leader yet";
    private long connection;
    private String outOfService = "";
    private boolean retired;
    private boolean closed;
    private long now;
    private long ids;
    private long arrivals;
    private int orphans;

    /**
     * A proxy without a leader.
     *
     * @param session ID of the first session, random
     * @param start the node's start number
     * @param out where requests and completions go
     * @param nowNanos monotonic time
     */
    public ClientProxy(UUID session, long start, Out out, long nowNanos) {
        this.start = start;
        this.out = out;
        this.writes = new WritePipeline(session, out::send);
        this.gathering = new CallBatcher(nowNanos);
        this.now = nowNanos;
    }

    /**
     * Takes a call from the loop's inbox.
     *
     * @param call the call
     * @param nowNanos monotonic time
     */
    public void submit(PendingCall<?> call, long nowNanos) {
        now = nowNanos;
        call.id = ++ids;
        if (retired) {
            call.finished = true;
            complete(call, new NodeClosedException("not executed: the node is closed"));
            return;
        }
        if (!outOfService.isEmpty()) {
            call.finished = true;
            complete(call, notExecutedOutOfService());
            return;
        }
        call.arrival = ++arrivals;
        agenda.add(call, call.definiteDeadline());
        gathering.onSubmitted(call, writes.queuedCount() + reads.queuedCount() == 0, now);
        if (call instanceof PendingWrite write) {
            writes.add(write);
        } else if (call instanceof PendingRead read) {
            reads.add(read);
        }
        settleDown();
    }

    /**
     * The caller wants a call to end: it does if it has not been sent, only waits, or is known not to have been executed;
     * its future then completes with {@link java.util.concurrent.CancellationException}. Otherwise it goes on.
     *
     * @param call the call
     * @param nowNanos monotonic time
     */
    public void cancel(PendingCall<?> call, long nowNanos) {
        now = nowNanos;
        if (call.finished) {
            return;
        }
        if (call instanceof PendingWrite write && write.phase == PendingWrite.Phase.IN_FLIGHT) {
            write.withdrawn = true;
            if (write.knownNotExecuted()) {
                withdraw(write);
            }
        } else {
            withdraw(call);
        }
        settleDown();
    }

    /**
     * There is another leader, a new connection to the same, or none: everything unanswered is sent again, in order,
     * behind an {@link Request.Open}.
     *
     * @param newLeader the leader, if there is a connection to it or it is this node; otherwise null
     * @param epoch its epoch
     * @param why if there is none: the reason, one sentence for people
     * @param nowNanos monotonic time
     */
    public void onLeaderChange(@Nullable NodeId newLeader, long epoch, String why, long nowNanos) {
        now = nowNanos;
        onLeaderChange = newLeader;
        outOfService = "";
        whyNone = why;
        connection++; // wakes of the one before are void
        writes.resetTimer();
        openPauseNanos = FIRST_OPEN_PAUSE_NANOS;
        waiting.resetReported();
        if (newLeader == null || closed) {
            return;
        }
        for (PendingWrite write : writes.window().from(0)) {
            if (write.orphaned) {
                agenda.reschedule(write, now + ORPHAN_NANOS);
            }
        }
        sendOpen();
        if (opened) {
            // Until the cluster has answered Opened once, nothing is in flight: sent behind an Open that is lost, it
            // would be answered "session unknown".
            writes.resendAll(connection);
        }
        reads.resendAll(writes.window());
        settleDown();
    }

    /**
     * This node serves nobody until people have done something about it: every call that is known not to be executed ends at
     * once, and so does every later one, until there is a leader again.
     *
     * @param why the node's state and the way out, one sentence
     * @param nowNanos monotonic time
     */
    public void outOfService(String why, long nowNanos) {
        now = nowNanos;
        outOfService = why;
        for (PendingCall<?> call : agenda.all()) {
            if (!mayHaveBeenExecuted(call)) {
                fail(call, notExecutedOutOfService());
            }
        }
    }

    private NotExecutedException notExecutedOutOfService() {
        return new NotExecutedException("not executed: " + outOfService);
    }

    private static boolean mayHaveBeenExecuted(PendingCall<?> call) {
        return call instanceof PendingWrite write
                && write.phase == PendingWrite.Phase.IN_FLIGHT
                && !write.knownNotExecuted();
    }

    /**
     * The leader, or one that was, has answered.
     *
     * @param response the answer; a late or second one is ignored
     * @param nowNanos monotonic time
     */
    public void onResponse(Response response, long nowNanos) {
        now = nowNanos;
        if (closed) {
            return;
        }
        if (response instanceof Response.Opened done) {
            opened |= done.session().equals(writes.session());
        } else if (response instanceof Response.Executed done) {
            givenUp.releasesFor(done.session(), done.sequence(), done.result(), now)
                    .forEach(giveBack -> submit(giveBack, now));
            executed(writes.inFlight(done.session(), done.sequence()), done.result(), done.bodies());
        } else if (response instanceof Response.Results many) {
            executed(many);
        } else if (response instanceof Response.Part part) {
            PendingWrite write = writes.inFlight(part.session(), part.sequence());
            if (write != null) {
                write.parts.add(part.from(), part.bodies());
            }
        } else if (response instanceof Response.ReadEmpty empty) {
            readEmpty(writes.inFlight(empty.session(), empty.sequence()));
        } else if (response instanceof Response.Settled settled) {
            PendingWrite write = writes.inFlight(settled.session(), settled.sequence());
            if (write != null) {
                fail(write, new OutcomeUnknownException("outcome unknown: the cluster had settled it before"));
            }
        } else if (response instanceof Response.Gap gap) {
            if (writes.inFlight(gap.session(), gap.sequence()) != null && gap.from() <= gap.sequence()) {
                writes.fillGap(gap.from(), now);
            }
        } else if (response instanceof Response.SessionUnknown unknown) {
            if (unknown.session().equals(writes.session())) {
                newSession();
            }
        } else if (response instanceof Response.NotExecuted not) {
            notExecuted(not);
        } else if (response instanceof Response.Answered answered) {
            PendingRead read = reads.inFlight(answered.read());
            if (read != null) {
                reads.resetBackoff();
                finish(read);
                GridClient.ReadResult value =
                        new GridClient.ReadResult(answered.answer(), answered.bodies(), answered.index());
                succeed(read, value, value.answer() instanceof Answer.Failed);
            }
        } else if (response instanceof Response.NotAnswered not) {
            PendingRead read = reads.inFlight(not.read());
            if (read != null) {
                reads.onRejected(read, new LastRefusal(not.reason(), not.message()), now);
            }
        } else if (response instanceof Response.Wake wake) {
            wake(wake);
        }
        settleDown();
    }

    /**
     * This node has applied a command that is on as many disks as an answer promises: if it is one of this proxy's, nobody waits for
     * the leader's answer, which may come later [R5].
     *
     * @param command its bytes
     * @param outcome what it came to, {@linkplain Outcome#isWhole whole}
     * @param nowNanos monotonic time
     */
    public void onApplied(byte[] command, Outcome outcome, long nowNanos) {
        CommandCodec.Operations operations = closed ? null : CommandCodec.operations(command);
        if (operations == null || !operations.session().equals(writes.session())) {
            return;
        }
        now = nowNanos;
        if (outcome instanceof Outcome.Batch batch) {
            executed(new Response.Results(operations.session(), batch.first(), batch.parts()));
        } else if (outcome instanceof Outcome.Executed executed) {
            executed(writes.inFlight(operations.session(), operations.first()), executed.result(), List.of());
        }
        settleDown();
    }

    /**
     * Whether a command begins with a write of this proxy's that has no answer yet.
     *
     * @param command its bytes
     * @return true if it does
     */
    public boolean awaits(byte[] command) {
        CommandCodec.Operations operations = CommandCodec.operations(command);
        return operations != null && writes.inFlight(operations.session(), operations.first()) != null;
    }

    /**
     * Time has passed.
     *
     * @param nowNanos monotonic time
     */
    public void tick(long nowNanos) {
        now = nowNanos;
        for (PendingCall<?> call = agenda.firstDue(now); call != null; call = agenda.firstDue(now)) {
            due(call);
        }
        if (onLeaderChange != null && !closed) {
            if (!opened && openRetryAt - now <= 0) {
                sendOpen();
            }
            reads.tick(writes.window(), now);
        }
        settleDown();
    }

    /**
     * When the next {@link #tick} is due.
     *
     * @return monotonic time
     */
    public long nextTickNanos() {
        long next = agenda.nextDueNanos(now + IDLE_NANOS);
        if (onLeaderChange != null && !closed) {
            next = gathering.nextDueNanos(reads.nextDueNanos(writes.nextDueNanos(next)));
            if (!opened && openRetryAt - next < 0) {
                next = openRetryAt;
            }
        }
        return next;
    }

    /**
     * Ends every call that has no sequence, and every later one: not executed. What has one goes on, in its order, until it
     * has ended or {@link #close} ends it.
     *
     * @param nowNanos monotonic time
     */
    public void retire(long nowNanos) {
        now = nowNanos;
        retired = true;
        for (PendingCall<?> call : agenda.all()) {
            if (!(call instanceof PendingWrite write && write.phase == PendingWrite.Phase.IN_FLIGHT)) {
                fail(call, notExecutedBecauseClosed());
            }
        }
        settleDown();
    }

    /**
     * Ends every call: not executed if that is known, otherwise with an unknown outcome. Later calls end at once.
     *
     * @param nowNanos monotonic time
     */
    public void close(long nowNanos) {
        now = nowNanos;
        retired = true;
        closed = true;
        for (PendingCall<?> call : agenda.all()) {
            fail(
                    call,
                    mayHaveBeenExecuted(call)
                            ? new OutcomeUnknownException("outcome unknown: the node closed before the answer came")
                            : notExecutedBecauseClosed());
        }
    }

    private static NodeClosedException notExecutedBecauseClosed() {
        return new NodeClosedException("not executed: the node closed");
    }

    /**
     * Number of calls under way, those that wait among them.
     *
     * @return the number
     */
    public int pendingCount() {
        return agenda.size() - orphans;
    }

    /**
     * Number of calls that wait for an element or for room.
     *
     * @return the number by name of the queue; queues without any are left out
     */
    public Map<String, Integer> waiters() {
        return waiting.counts();
    }

    // ---- what the leader answers

    private void executed(Response.Results many) {
        long sequence = many.first();
        for (Outcome.Part part : many.results()) {
            Result result = ((Outcome.Executed) part.outcome()).result();
            for (int i = 0; i < part.count(); i++) {
                executed(writes.inFlight(many.session(), sequence++), result, List.of());
            }
        }
    }

    private void executed(@Nullable PendingWrite write, Result result, List<byte[]> lastBodies) {
        if (write == null) {
            return;
        }
        List<byte[]> bodies = write.parts.finish(lastBodies);
        if (result.elements().size() != bodies.size()) {
            writes.resendLater(write, now); // parts were lost with a connection; the state has the result [S3]
            return;
        }
        writes.settle(write);
        ended(write, new GridClient.WriteResult(result, bodies));
    }

    private void readEmpty(@Nullable PendingWrite write) {
        if (write == null
                || !(write.action instanceof QueueAction.Poll || write.action instanceof DeliveryAction.Receive)) {
            return;
        }
        if (write.attempts > 1) {
            writes.resendLater(write, now); // [L1] another attempt may have taken an element
            return;
        }
        writes.settle(write);
        reads.onSequenceClosed(write.sequence, writes.window());
        ended(write, WaitingCalls.expiredResult(write));
    }

    /** A proposal has its result; its sequence is settled. */
    private void ended(PendingWrite write, GridClient.WriteResult done) {
        writes.onSuccess();
        if (write.orphaned) {
            end(write);
            out.complete(() -> write.unclaimed(done));
            return;
        }
        boolean vain = write.waits() && done.result().isVain();
        boolean waitsOn = vain && !write.withdrawn && write.waitEnd() - now > 0;
        if (waitsOn && retired) {
            end(write);
            complete(write, notExecutedBecauseClosed());
        } else if (waitsOn) {
            write.phase = PendingWrite.Phase.WAITING;
            waiting.add(write);
            agenda.reschedule(write, write.waitEnd());
        } else {
            end(write);
            if (vain && write.withdrawn) {
                out.complete(write::withdraw);
            } else {
                succeed(write, done, done.result() instanceof Result.Failed);
            }
        }
    }

    /** @param failed whether it is a refusal: then more may follow than a thread that wakes, such as a creation */
    private <T> void succeed(PendingCall<T> call, T value, boolean failed) {
        Runnable completion = () -> call.succeed(value);
        if (call.awaited && !failed) {
            out.wake(completion);
        } else {
            out.complete(completion);
        }
    }

    private void notExecuted(Response.NotExecuted not) {
        LastRefusal refusal = new LastRefusal(not.reason(), not.message());
        if (not.session().equals(writes.session()) && not.sequence() == 0 && !opened) {
            openRefusal = refusal;
            openRetryAt = now + openPauseNanos;
            openPauseNanos = Math.min(2 * openPauseNanos, OPEN_RETRY_NANOS);
            return;
        }
        PendingWrite write = writes.inFlight(not.session(), not.sequence());
        if (write == null || write.knownNotExecuted()) {
            return;
        }
        writes.onRejected(write, refusal);
        if (write.orphaned && write.knownNotExecuted()) {
            finish(write);
        } else if (write.withdrawn && write.knownNotExecuted()) {
            withdraw(write);
        } else if (refusal.isFinal() && write.knownNotExecuted()) {
            fail(write, refusal.exception());
        } else {
            writes.resendLater(write, now);
        }
    }

    private void newSession() {
        for (PendingWrite write : writes.window().from(0)) {
            fail(
                    write,
                    new SessionExpiredException("outcome unknown: the cluster has ended this node's session, because it"
                            + " had not heard the node for too long"));
        }
        writes.startSession(out.newSession());
        opened = false;
        openRefusal = LastRefusal.NONE;
        if (onLeaderChange != null) {
            sendOpen();
            reads.resendAll(writes.window());
        }
    }

    private void wake(Response.Wake wake) {
        if (onLeaderChange == null) {
            return; // ended with its connection
        }
        PendingWrite call = waiting.first(wake.queue(), wake.room());
        while (call != null && call.isDone()) { // cancelled a moment ago: nothing is taken for a caller that is gone
            fail(call, new OutcomeUnknownException("cancelled"));
            call = waiting.first(wake.queue(), wake.room());
        }
        if (call == null) {
            out.send(new Request.Decline(wake.queue(), wake.room(), wake.wake()));
            return;
        }
        waiting.remove(call);
        call.arrival = ++arrivals;
        call.prepareRetry(now, wake.wake(), connection);
        writes.add(call);
        gathering.release();
        agenda.reschedule(call, call.definiteDeadline());
    }

    // ---- time

    private void due(PendingCall<?> call) {
        if (call instanceof PendingRead read) {
            fail(read, timeUp().unanswered(read));
        } else if (call instanceof PendingWrite write) {
            switch (write.phase) {
                case QUEUED -> fail(write, timeUp().neverSent());
                case WAITING -> {
                    finish(write);
                    GridClient.WriteResult vain = WaitingCalls.expiredResult(write);
                    out.complete(() -> write.succeed(vain));
                }
                case IN_FLIGHT -> dueInFlight(write);
            }
        }
    }

    private void dueInFlight(PendingWrite write) {
        if (write.orphaned && onLeaderChange == null) {
            agenda.reschedule(write, now + ORPHAN_NANOS);
        } else if (write.orphaned) {
            finish(write);
        } else if (write.knownNotExecuted()) { // [S4]
            fail(write, timeUp().refused(write));
        } else if (write.deadline - now > 0) {
            agenda.reschedule(write, write.deadline);
        } else if (write.action instanceof QueueAction.Poll) {
            orphan(write);
        } else {
            fail(write, timeUp().unanswered(write));
        }
    }

    private void orphan(PendingWrite poll) {
        poll.orphaned = true;
        poll.finished = true;
        orphans++;
        gathering.onCompleted(poll, now);
        agenda.reschedule(poll, now + ORPHAN_NANOS);
        reads.onSequenceClosed(poll.sequence, writes.window());
        complete(poll, timeUp().unanswered(poll));
    }

    private TimeoutErrors timeUp() {
        return new TimeoutErrors(onLeaderChange, whyNone, opened, openRefusal, writes.window());
    }

    // ---- the end of a call

    private void withdraw(PendingCall<?> call) {
        finish(call);
        out.complete(call::withdraw);
    }

    private void fail(PendingCall<?> call, RuntimeException error) {
        boolean completed = call.finished; // an orphaned poll
        finish(call);
        if (!completed) {
            complete(call, error);
        }
    }

    private void complete(PendingCall<?> call, RuntimeException error) {
        out.complete(() -> call.fail(error));
    }

    /** Takes a call out of wherever it is. */
    private void finish(PendingCall<?> call) {
        if (call instanceof PendingRead read) {
            reads.remove(read);
        } else if (call instanceof PendingWrite write) {
            giveWakeBack(write);
            switch (write.phase) {
                case QUEUED -> writes.dequeue(write);
                case WAITING -> waiting.remove(write);
                case IN_FLIGHT -> {
                    if (write.action instanceof DeliveryAction.Receive receive && !write.knownNotExecuted()) {
                        givenUp.add(writes.session(), write.sequence, receive);
                    }
                    writes.settle(write);
                    if (!closed) {
                        reads.onSequenceClosed(write.sequence, writes.window());
                    }
                }
            }
        }
        end(call);
    }

    private void end(PendingCall<?> call) {
        if (call.finished) {
            orphans--;
        } else {
            gathering.onCompleted(call, now);
        }
        agenda.remove(call);
        call.finished = true;
    }

    private void giveWakeBack(PendingWrite write) {
        boolean held = write.wake != 0
                && write.wakeConnection == connection
                && write.phase != PendingWrite.Phase.WAITING
                && write.knownNotExecuted();
        if (held && onLeaderChange != null && !closed) {
            out.send(new Request.Decline(WaitingCalls.queue(write), WaitingCalls.waitsForRoom(write), write.wake));
        }
    }

    // ---- sending

    /** What every event ends with: sends what may be sent, and tells the leader who waits. */
    private void settleDown() {
        if (onLeaderChange == null || closed) {
            return;
        }
        writes.tick(now, connection);
        sendLine();
        waiting.reportChanges(out::send);
    }

    private void sendLine() {
        int underWay = writes.window().size() + reads.inFlightCount();
        long bytes = writes.queuedBytes() + reads.queuedBytes();
        if (gathering.shouldHold(writes.queuedCount() + reads.queuedCount(), bytes, underWay, now)) {
            return;
        }
        while (true) {
            PendingWrite write = writes.first();
            PendingRead read = reads.first();
            if (read != null && (write == null || read.arrival < write.arrival)) {
                reads.sendFirst(writes.window());
            } else if (write != null && write.isDone()) {
                fail(write, new OutcomeUnknownException("cancelled")); // the future has ended, nobody sees it
            } else if (write != null && opened && writes.admits(write)) {
                writes.sendFirst(connection);
            } else {
                return;
            }
        }
    }

    private void sendRead(PendingRead read, long after) {
        if (onLeaderChange != null) {
            long millis = Math.max(1, (read.deadline - now) / 1_000_000);
            out.send(new Request.Read(writes.session(), read.id, after, millis, read.query));
        }
    }

    private void sendOpen() {
        openRetryAt = now + OPEN_RETRY_NANOS;
        out.send(new Request.Open(writes.session(), start));
    }
}
