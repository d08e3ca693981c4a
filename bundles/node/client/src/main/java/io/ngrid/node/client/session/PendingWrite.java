package io.ngrid.node.client.session;

import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.GridClient.WriteResult;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.rpc.Rejection;
import io.ngrid.node.rpc.Request;
import java.util.List;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** A write that has not completed, including a poll, receive or offer that waits [S5]. */
public final class PendingWrite extends PendingCall<WriteResult> {
    enum Phase {
        /** Not sent yet; has no sequence. */
        QUEUED,
        /** Sent with its sequence, and not settled. */
        IN_FLIGHT,
        /** Waiting for an element or for free capacity; has no sequence. */
        WAITING
    }

    final Action action;
    final long waitNanos;
    private final long bytes;

    /** Whether it is an automatic renewal, which overtakes other writes [R8]. Set before it is submitted. */
    boolean renews;

    /** Whether its caller makes no further call until it completes. Set before it is submitted. */
    boolean blocksCaller;

    /** For a poll whose caller may return elements, completes when it no longer does [S3]. Set before it is submitted. */
    @Nullable
    Future<?> processed;

    Phase phase = Phase.QUEUED;
    long sequence;

    /** The expected size of its result while it is in flight. */
    long resultBytes;

    /** See {@link ReceiveSizes}. */
    int maxElements = Integer.MAX_VALUE;

    /** Attempts sent with the current sequence. */
    int attempts;
    /** How many of those attempts the leader has rejected. */
    int rejectedAttempts;
    /** How many attempts on the current connection have no response yet. */
    int unansweredAttempts;

    @Nullable
    Rejection rejection;

    /** A final rejection that followed an attempt with an unknown outcome. Later attempts only ask for that outcome [Q16]. */
    @Nullable
    Rejection refusal;

    boolean needsResend;
    /** Whether the caller has withdrawn it. It then completes as soon as it is known to have no effect. */
    boolean withdrawn;
    /** A poll that has timed out, and stays in flight only to recover the elements that it may have removed [S3]. */
    boolean orphaned;
    /** The wake that triggered the current proposal, or 0. Valid only on {@link #wakeConnection}. */
    long wake;

    long wakeConnection;
    /** The elements of its result that the leader cannot read [D7]. */
    UnreadableElements unreadable = UnreadableElements.NONE;

    /** Whether further attempts return the elements of this poll, because they are too large for the heap [S3]. */
    boolean returning;

    /** Bodies received so far. */
    final BodyAssembler parts;
    /** Position in the wait list. */
    long position;
    /** Whether it has been on the wait list before. */
    boolean waitedBefore;

    /** Whether it waits before its first attempt. It must still make one before it reports an empty queue [S5]. */
    boolean waitsFirst;

    /** Whether it is a poll that waits apart from the receives of its queue [Q56]. It changes only between two waits. */
    boolean waitsApart;

    /** Whether a turn precedes the calls that are already waiting [S5]. */
    boolean goesFirst;

    /** The wait list against whose limit it counts, if any. */
    WaitingCalls.@Nullable Key countedAs;

    /** Whether it only waits for a wake, and is never sent. Its caller passes the wake to another write. */
    boolean turnOnly;

    /** The wait list of the turn whose wake it uses, if any. A step can have several queues. */
    WaitingCalls.@Nullable Key turn;

    PendingWrite(Action action, long startNanos, long waitNanos, long timeoutNanos, Owner owner) {
        super(startNanos, timeoutNanos, owner);
        this.action = action;
        this.waitNanos = waitNanos;
        // A poll never returns a short batch, so its elements are kept or returned together.
        this.parts = new BodyAssembler(
                action instanceof DeliveryAction.Leasing ? GridClient.MAX_RECEIVE_BYTES : Long.MAX_VALUE);
        this.bytes = Request.Write.sizeOf(action);
    }

    /** Creates a call that completes with {@code Flag(true)} when the leader wakes it for room in a queue. */
    static PendingWrite turn(String queue, boolean first, long startNanos, long waitNanos, Owner owner) {
        PendingWrite turn =
                new PendingWrite(new QueueAction.Offer(queue, List.of()), startNanos, waitNanos, waitNanos, owner);
        turn.turnOnly = true;
        turn.goesFirst = first;
        turn.phase = Phase.WAITING;
        return turn;
    }

    /** Takes over the wake with which a turn has completed. */
    void useWakeOf(PendingWrite woken) {
        turn = WaitingCalls.key(woken);
        wake = woken.wake;
        wakeConnection = woken.wakeConnection;
    }

    /** Prepares a woken call for another proposal, with a new sequence. */
    void prepareRetry(long now, long wakeNumber, long connection) {
        waitsFirst = false;
        sequence = 0;
        attempts = 0;
        rejectedAttempts = 0;
        unansweredAttempts = 0;
        rejection = null;
        refusal = null;
        unreadable = UnreadableElements.NONE;
        needsResend = false;
        wake = wakeNumber;
        wakeConnection = connection;
        deadline = now + timeoutNanos;
    }

    /**
     * The action to send. An orphaned poll asks for zero elements: the state machine returns the stored result if the
     * poll was executed, and otherwise rejects it, so that nothing more is removed for a caller that has gone. A
     * refused write is replaced in the same way, by an invalid action that no limit applies to.
     */
    Action request() {
        if (returning && action instanceof QueueAction.Poll poll) {
            return new ElementAction.ReturnPolled(poll.queue());
        }
        if (!unreadable.isEmpty()) {
            return unreadable.request(action);
        }
        if (refusal != null) {
            return probe();
        }
        if (action instanceof DeliveryAction.Receive receive && receive.max() > maxElements) {
            return new DeliveryAction.Receive(receive.queue(), maxElements, receive.leaseNanos(), receive.forClient());
        }
        return orphaned && action instanceof QueueAction.Poll poll ? new QueueAction.Poll(poll.queue(), 0) : action;
    }

    /** Only a receive gets the stored result without its expired leases [Q9]. */
    private Action probe() {
        return action instanceof DeliveryAction.Leasing receive
                ? new DeliveryAction.Receive(receive.queue(), 0, receive.leaseNanos())
                : Request.Write.PROBE;
    }

    /** Returns the refusal if a result shows that no attempt of a refused write took effect, otherwise null. */
    @Nullable
    Rejection refusalConfirmedBy(Result result) {
        boolean invalid = result instanceof Result.Failed failed
                && (failed.reason() == Result.Reason.UNKNOWN_NAME || failed.reason() == Result.Reason.BAD_COMMAND);
        return invalid ? refusal : null;
    }

    /** See {@link WriteResult#unsentNanos}. */
    long unsentNanos() {
        return action instanceof DeliveryAction.Leasing ? Math.max(0, sentNanos - startNanos) : 0;
    }

    /** Whether its result can have elements. */
    boolean consumes() {
        return action instanceof DeliveryAction.Leasing || action instanceof QueueAction.Poll;
    }

    boolean waits() {
        return waitNanos > 0;
    }

    /**
     * Whether it is a poll or receive on whose position no later call can depend [S1]. One that waits can be executed at any time, and a
     * gateway starts its receives on several threads.
     */
    boolean isOvertakable() {
        return consumes()
                && (waits()
                        || blocksCaller
                        || (action instanceof DeliveryAction.Leasing receive && receive.forClient()));
    }

    /** Whether this is a blocking call, and the result shows that it found no element or no capacity. */
    boolean hasToWait(WriteResult result) {
        return waits() && result.result().isNoOp();
    }

    boolean isInFlight() {
        return phase == Phase.IN_FLIGHT;
    }

    long waitEnd() {
        return startNanos + waitNanos;
    }

    /** Whether every attempt with its sequence is known not to have been executed [S4]. */
    boolean knownNotExecuted() {
        return attempts == rejectedAttempts;
    }

    @Override
    long bytes() {
        return bytes;
    }

    /** Declares that the caller will not use the result, which may have arrived already. Any thread; at most once. */
    void abandon() {
        var _ = thenAccept(this::unclaimed);
    }

    /** Passes polled elements that have no caller to the owner. */
    void unclaimed(WriteResult response) {
        if (action instanceof QueueAction.Poll poll && !response.bodies().isEmpty()) {
            owner.onUnclaimed(poll, response);
        }
    }
}
