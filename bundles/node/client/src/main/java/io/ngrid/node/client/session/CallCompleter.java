package io.ngrid.node.client.session;

import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.OverloadedException;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.Response;
import java.util.List;
import java.util.function.Consumer;

/**
 * Tracks the deadlines of a proxy's calls, and completes each call exactly once: with its result, an error, a
 * cancellation or a timeout. Event loop only.
 *
 * <p>A poll that times out in flight becomes an orphan. It fails for its caller but keeps its sequence, because settling
 * the sequence would release the elements that the poll may have removed.
 */
final class CallCompleter {

    /** An orphan holds the floor of the window, so it must not wait indefinitely for a leader that is connected. */
    static final long ORPHAN_NANOS = 60_000_000_000L;

    private final ClientProxy.Out out;
    private final LeaderConnection connection;
    private final TimeoutErrors timeouts;
    private final WritePipeline writes;
    private final ReadPipeline reads;
    private final WaitingCalls waiting;
    private final CallBatcher batcher;
    private final Consumer<PendingWrite> retry;
    private final DeadlineQueue deadlines = new DeadlineQueue();
    private final AbandonedReceives abandonedReceives = new AbandonedReceives();
    private final UnansweredCalls unanswered = new UnansweredCalls();
    final Backlog backlog;
    final RenewalDelay renewalDelay = new RenewalDelay();
    private int orphans;

    /** @param retry queues a waiting call */
    CallCompleter(
            ClientProxy.Out out,
            LeaderConnection connection,
            TimeoutErrors timeouts,
            WritePipeline writes,
            ReadPipeline reads,
            WaitingCalls waiting,
            CallBatcher batcher,
            Backlog backlog,
            Consumer<PendingWrite> retry) {
        this.backlog = backlog;
        this.retry = retry;
        this.out = out;
        this.connection = connection;
        this.timeouts = timeouts;
        this.writes = writes;
        this.reads = reads;
        this.waiting = waiting;
        this.batcher = batcher;
    }

    /** Must be called before anything that can run out of memory. */
    void accept(PendingCall<?> call) {
        unanswered.add(call);
    }

    void track(PendingCall<?> call) {
        deadlines.add(call, call.definiteDeadline());
    }

    /** All tracked calls, including orphans, in the order of their deadlines. */
    List<PendingCall<?>> all() {
        return deadlines.all();
    }

    int pendingCount() {
        return deadlines.size() - orphans;
    }

    /** The writes that release the elements of a response, if it belongs to an abandoned receive. */
    List<PendingWrite> releasesFor(Response.Executed response, long now) {
        return abandonedReceives.releasesFor(response.session(), response.sequence(), response.result(), now);
    }

    // ---- results

    void succeed(PendingRead read, GridClient.ReadResult result, long now) {
        backlog.onSucceeded(read, reads.flow, now);
        remove(read, now);
        deliver(read, result, result.answer() instanceof Answer.Failed);
    }

    /** Completes a write whose sequence is settled. */
    void succeed(PendingWrite write, GridClient.WriteResult result, long now) {
        untrack(write, now);
        backlog.onSucceeded(write, writes.flow, now);
        if (write.orphaned) {
            out.complete(() -> write.unclaimed(result));
        } else if (write.withdrawn && write.hasToWait(result)) {
            complete(write, write::withdraw);
        } else {
            deliver(write, result, result.result() instanceof Result.Failed);
        }
    }

    /** A failed result may trigger more than a wakeup, such as a lazy creation, so it goes to the callback thread. */
    private <T> void deliver(PendingCall<T> call, T value, boolean failed) {
        Runnable completion = () -> call.succeed(value);
        if (call.awaited && !failed) {
            out.wake(completion);
            unanswered.remove(call);
        } else {
            complete(call, completion);
        }
    }

    private void complete(PendingCall<?> call, Runnable completion) {
        out.complete(completion);
        unanswered.remove(call);
    }

    // ---- errors and cancellation

    /** Fails a call that was never tracked. */
    void reject(PendingCall<?> call, RuntimeException error) {
        call.finished = true;
        deliver(call, error);
    }

    /** Fails a write whose sequence is settled. */
    void failSettled(PendingWrite write, RuntimeException error, long now) {
        untrack(write, now);
        deliver(write, error);
    }

    void fail(PendingCall<?> call, RuntimeException error, long now) {
        boolean orphan = call.finished;
        remove(call, now);
        if (!orphan) {
            deliver(call, error);
        }
    }

    /** See {@link CallWindow#isTooLate}. */
    void failUnsent(PendingCall<?> call, long now) {
        fail(call, timeouts.tooLate(call, now), now);
    }

    void withdraw(PendingCall<?> call, long now) {
        remove(call, now);
        complete(call, call::withdraw);
    }

    private void deliver(PendingCall<?> call, RuntimeException error) {
        complete(call, () -> call.fail(error));
    }

    // ---- deadlines

    void reschedule(PendingCall<?> call, long dueNanos) {
        deadlines.reschedule(call, dueNanos);
    }

    /** Gives each orphan the full time to get its result from a new leader. */
    void renewOrphans(long now) {
        for (PendingWrite write : writes.window().from(0)) {
            if (write.orphaned) {
                deadlines.reschedule(write, now + ORPHAN_NANOS);
            }
        }
    }

    /** Keeps all orphans while the elements of one are arriving, because those of the others follow on the same link. */
    void onElements(PendingWrite write, long now) {
        if (write.orphaned) {
            renewOrphans(now);
        }
    }

    long nextDueNanos(long limit) {
        return deadlines.nextDueNanos(limit);
    }

    void expire(long now) {
        for (PendingCall<?> call = deadlines.firstDue(now); call != null; call = deadlines.firstDue(now)) {
            switch (call) {
                case PendingRead read
                when !read.sent && reads.inFlightCount() + writes.window().size() > 0 && connection.canSend() ->
                    failUnsent(read, now);
                case PendingRead read -> {
                    reads.onTimedOut(read, now);
                    fail(read, timeouts.unanswered(read), now);
                }
                case PendingWrite write -> {
                    switch (write.phase) {
                        case QUEUED -> fail(write, timeouts.neverSent(writes.window()), now);
                        case WAITING -> expireWait(write, now);
                        case IN_FLIGHT -> expireInFlight(write, now);
                    }
                }
            }
        }
    }

    private void expireWait(PendingWrite write, long now) {
        if (write.waitsFirst) {
            retry.accept(write); // only the leader can confirm that the queue is empty [L1]
        } else {
            endWait(write, WaitingCalls.expiredResult(write), now);
        }
    }

    void endWait(PendingWrite write, GridClient.WriteResult result, long now) {
        remove(write, now);
        complete(write, () -> write.succeed(result));
    }

    private void expireInFlight(PendingWrite write, long now) {
        if (write.orphaned && connection.leader() == null) {
            deadlines.reschedule(write, now + ORPHAN_NANOS);
        } else if (write.orphaned) {
            remove(write, now);
        } else if (write.knownNotExecuted()) { // [S4]
            fail(write, timeouts.rejected(write), now);
        } else if (write.deadline - now > 0) {
            deadlines.reschedule(write, write.deadline);
        } else if (write.action instanceof QueueAction.Poll) {
            orphan(write, now);
        } else {
            writes.onTimedOut(write);
            fail(write, timeouts.unanswered(write), now);
        }
    }

    private void orphan(PendingWrite poll, long now) {
        poll.orphaned = true;
        poll.finished = true;
        orphans++;
        batcher.onCompleted(poll, now);
        deadlines.reschedule(poll, now + ORPHAN_NANOS);
        reads.onSequenceClosed(poll.sequence, writes.window());
        deliver(poll, timeouts.unanswered(poll));
    }

    // ---- recovery

    /**
     * Rebuilds all indexes after the event loop has run out of memory [D5]. It relies only on what changes without an
     * allocation: the unanswered calls, their counts of attempts, and the sequence window. May be repeated.
     */
    void rebuild(long now) {
        deadlines.clear();
        writes.clearQueue();
        reads.clear();
        waiting.clear();
        batcher.clear();
        orphans = 0;
        for (PendingWrite write : writes.window().from(0)) {
            if (!unanswered.contains(write)) {
                orphans++;
                deadlines.add(write, now + ORPHAN_NANOS);
            }
        }
        for (PendingCall<?> call : unanswered.all()) {
            call.finished = false;
            // This first runs after the heap was full, when linking a switch could fail permanently [D5].
            if (call instanceof PendingRead read) {
                reads.add(read);
                track(read);
            } else if (call instanceof PendingWrite write) {
                restore(write);
            }
        }
    }

    private void restore(PendingWrite write) {
        boolean isWaiting = write.phase == PendingWrite.Phase.WAITING;
        write.orphaned = false;
        if (writes.window().get(write.sequence) == write) {
            track(write); // it is resent with its sequence [S3]
        } else if (!isWaiting && !write.knownNotExecuted()) {
            reject(
                    write,
                    new OutcomeUnknownException("outcome unknown: this node ran out of memory and lost the result"));
        } else if (write.withdrawn) {
            write.finished = true;
            complete(write, write::withdraw);
        } else if (isWaiting) {
            waiting.add(write);
            deadlines.add(write, write.waitEnd());
        } else if (write.attempts == 0) {
            writes.add(write);
            track(write);
        } else { // with a new sequence, it would follow writes that were issued after it
            reject(write, new OverloadedException("not executed: this node ran out of memory"));
        }
    }

    // ---- removal

    /** Removes a call from the pipeline or wait list that holds it, without completing its future. */
    void remove(PendingCall<?> call, long now) {
        switch (call) {
            case PendingWrite write -> {
                declineUnusedWake(write);
                switch (write.phase) {
                    case QUEUED -> writes.dequeue(write);
                    case WAITING -> waiting.remove(write);
                    case IN_FLIGHT -> closeSequence(write);
                }
            }
            case PendingRead read -> reads.remove(read);
        }
        untrack(call, now);
    }

    private void closeSequence(PendingWrite write) {
        if (write.action instanceof DeliveryAction.Leasing receive && !write.knownNotExecuted()) {
            abandonedReceives.add(writes.session(), write.sequence, receive);
        }
        writes.settle(write);
        if (!connection.isClosed()) {
            reads.onSequenceClosed(write.sequence, writes.window());
        }
    }

    private void declineUnusedWake(PendingWrite write) {
        boolean unused = write.wake != 0
                && write.wakeConnection == connection.generation()
                && write.phase != PendingWrite.Phase.WAITING
                && write.knownNotExecuted();
        if (unused && connection.canSend()) {
            WaitingCalls.Key key = write.turn != null ? write.turn : WaitingCalls.key(write);
            out.send(new Request.Decline(key.queue(), key.room(), write.wake));
        }
    }

    private void untrack(PendingCall<?> call, long now) {
        if (call.finished) {
            orphans--;
        } else if (!(call instanceof PendingWrite turn && turn.turnOnly)) {
            batcher.onCompleted(call, now);
            if (!(call instanceof PendingWrite write && write.waits())) {
                out.measured(call instanceof PendingWrite, now - call.startNanos, now);
            }
        }
        renewalDelay.onFinished(call, now);
        deadlines.remove(call);
        call.finished = true;
    }
}
