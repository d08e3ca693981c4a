package io.ngrid.node.client.session;

import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.QueueAction;
import io.ngrid.spi.callback.LoopThread;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A call from its submission to its completion. The caller holds it as a future. Only the event loop accesses the
 * non-final fields.
 *
 * @param <T> type of the result
 */
public abstract sealed class PendingCall<T> extends CompletableFuture<T> permits PendingWrite, PendingRead {
    /** Is notified of the progress of calls. */
    interface Owner {
        /** Called just before the future completes, on the callback thread or the calling thread. */
        default void onCompleted(PendingCall<?> call) {}

        /** Called on the event loop when the call starts to wait for an element or for room. */
        default void onWaiting(PendingCall<?> call) {}

        /** Called on the caller's thread before and after it waits for admission. */
        default void onCallerBlocked(boolean blocked) {}

        /** Called on the caller's thread after it has cancelled the future. */
        default void onCancelled(PendingCall<?> call) {}

        /** The ID of the calling thread. */
        long thread();

        /**
         * Called when a poll has removed elements that its caller no longer waits for. Any thread except the event
         * loop.
         */
        default void onUnclaimed(QueueAction.Poll poll, GridClient.WriteResult response) {}
    }

    private static final long MAX_MARGIN_NANOS = 50_000_000;

    final long timeoutNanos;
    final long startNanos;

    /** ID of the calling thread. */
    final long thread;

    /** Whether that thread calls for many clients, so that its pauses say nothing about its next call. */
    final boolean fromLoop = LoopThread.current() != null;

    final Owner owner;

    /** What it counts against the node's limit on pending bytes. Set before it is submitted. */
    long weight;

    /** The limiter in which it holds capacity, if any. */
    @Nullable
    CallLimiter limiter;

    /** Whether it is of a kind that the {@link Backlog} limits. Set before it is submitted. */
    boolean inBacklog;

    /** Whether it holds capacity under that limit, which does not apply to every caller. */
    boolean paced;

    // Its measurement in the Backlog.
    long submittedNanos;
    long backlogMark;

    // Its measurement in a CallWindow, from when it was first sent; for a write, with the current sequence.
    long sentNanos;
    long windowMark;
    long chargedBytes;

    /** Whether completing it only unblocks a thread. Set by that thread, possibly after the call has completed. */
    volatile boolean awaited;

    /** Whether it should be sent together with the next call of its thread. Set before it is submitted. */
    boolean joinsNext;

    /** Submission order. Set once, by the proxy. */
    long id;
    /**
     * Position in the issue order of all calls: a read sees the writes with a lower position. Reassigned for each
     * proposal.
     */
    long arrival;
    /** When the event loop next examines it. */
    long due;

    /** Its neighbours in the linked list of the {@link DeadlineQueue}, if it is in that list. */
    @Nullable
    PendingCall<?> dueBefore;

    @Nullable
    PendingCall<?> dueAfter;

    /** Its neighbours in {@link UnansweredCalls}. */
    @Nullable
    PendingCall<?> older;

    @Nullable
    PendingCall<?> newer;

    /** Whether the owner has been notified. A completion that runs out of memory is repeated [D5]. */
    private boolean released;

    long deadline;
    boolean finished;

    PendingCall(long startNanos, long timeoutNanos, Owner owner) {
        this.thread = owner.thread();
        this.startNanos = startNanos;
        this.timeoutNanos = timeoutNanos;
        this.deadline = startNanos + timeoutNanos;
        this.owner = owner;
    }

    /** Its size for the purpose of byte limits. */
    abstract long bytes();

    /**
     * The deadline if the call is known not to be executed. Slightly early, so that the caller gets the reason within
     * its timeout.
     */
    final long definiteDeadline() {
        return deadline - Math.min(MAX_MARGIN_NANOS, timeoutNanos / 20);
    }

    final void succeed(T value) {
        release();
        complete(value);
    }

    final void fail(RuntimeException error) {
        release();
        completeExceptionally(error);
    }

    private void release() {
        if (!released) {
            owner.onCompleted(this);
            released = true;
        }
    }

    /** Fails a call that its caller has withdrawn. */
    final void withdraw() {
        fail(new CancellationException("withdrawn before it took effect"));
    }

    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
        boolean wasDone = isDone();
        boolean cancelled = super.cancel(mayInterruptIfRunning);
        if (cancelled && !wasDone) {
            owner.onCancelled(this);
        }
        return cancelled;
    }
}
