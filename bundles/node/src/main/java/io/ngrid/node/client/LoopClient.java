package io.ngrid.node.client;

import io.ngrid.api.NodeClosedException;
import io.ngrid.api.OverloadedException;
import io.ngrid.node.state.Action;
import io.ngrid.node.state.DeliveryAction;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.MapState;
import io.ngrid.node.state.Query;
import io.ngrid.node.state.QueueAction;
import io.ngrid.node.state.QueueState;
import io.ngrid.spi.callback.CallbackExecutor;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Hands calls to the node's event loop, where {@link ClientProxy} takes them on. What is pending is bounded for the whole
 * node [R7]: over it, the calling thread waits within the call's time-out and then gets an
 * {@link OverloadedException}; threads that complete futures must not wait, and get it immediately.
 */
public final class LoopClient implements GridClient {
    /** Most calls pending. */
    public static final int MAX_CALLS = 65_536;

    

    private static final long LONGEST_NANOS = Long.MAX_VALUE / 4;

    /** The event loop's inbox. Any thread; keeps the order of each thread's calls. */
    public interface Inbox {
        /**
         * A call to be given to {@link ClientProxy#submit}.
         *
         * @param call the call
         * @return false if the loop takes no calls any more; it then never sees this one
         */
        boolean submit(Pending<?> call);

        /**
         * A call to be given to {@link ClientProxy#cancel}; it was submitted before.
         *
         * @param call the call
         */
        void cancel(Pending<?> call);

        /**
         * The state applied here last; the cluster may be ahead of it.
         *
         * @return the state, or null before there is one
         */
        @Nullable
        GridState state();

        /**
         * The feature level of the cluster, as far as it is known here.
         *
         * @return the level, or {@link GridClient#UNKNOWN} as long as this node has no cluster
         */
        default int level() {
            GridState state = state();
            return state == null ? UNKNOWN : state.level();
        }

        /**
         * What keeps the cluster from the highest level that this node knows.
         *
         * @return see {@link GridClient#olderNodes}
         */
        default String olderNodes() {
            return "";
        }
    }

    private final LoggedWarnings warnings = new LoggedWarnings();
    private final Inbox inbox;
    private final LongSupplier nanoTime;
    private final LongSupplier thread;
    private final Budget budget;
    private final @Nullable CallbackExecutor callbacks;
    private final Pending.Owner owner = new Pending.Owner() {
        @Override
        public void ended(Pending<?> call) {
            budget.giveBack(call.bytes());
        }

        @Override
        public void cancelled(Pending<?> call) {
            inbox.cancel(call);
        }

        @Override
        public void unclaimed(QueueAction.Poll poll, Done done) {
            UnclaimedElements.keep(LoopClient.this, inbox.state(), poll, done);
        }

        @Override
        public long thread() {
            return thread.getAsLong();
        }
    };

    private volatile @Nullable Thread callbackThread;

    /**
     * A client of an event loop.
     *
     * @param inbox the loop's inbox
     * @param nanoTime the loop's clock
     */
    public LoopClient(Inbox inbox, LongSupplier nanoTime) {
        this(inbox, nanoTime, LoopClient::presentThread);
    }

    /**
     * A client whose results reach application code.
     *
     * @param inbox the loop's inbox
     * @param nanoTime the loop's clock
     * @param callbacks completes the futures that applications hold
     */
    public LoopClient(Inbox inbox, LongSupplier nanoTime, CallbackExecutor callbacks) {
        this(inbox, nanoTime, LoopClient::presentThread, MAX_CALLS, MAX_PENDING_BYTES, callbacks);
    }

    /**
     * A client of an event loop whose callers are not threads.
     *
     * @param inbox the loop's inbox
     * @param nanoTime the loop's clock
     * @param thread the number of the present caller
     */
    public LoopClient(Inbox inbox, LongSupplier nanoTime, LongSupplier thread) {
        this(inbox, nanoTime, thread, MAX_CALLS, MAX_PENDING_BYTES, null);
    }

    LoopClient(Inbox inbox, LongSupplier nanoTime, int maxCalls, long maxBytes) {
        this(inbox, nanoTime, LoopClient::presentThread, maxCalls, maxBytes, null);
    }

    LoopClient(
            Inbox inbox,
            LongSupplier nanoTime,
            LongSupplier thread,
            int maxCalls,
            long maxBytes,
            @Nullable CallbackExecutor callbacks) {
        this.callbacks = callbacks;
        this.inbox = inbox;
        this.nanoTime = nanoTime;
        this.thread = thread;
        this.budget = new Budget(maxCalls, maxBytes);
    }

    /** Makes the running thread known as the callback thread; the first thing that runs there. */
    public void enterCallbackThread() {
        callbackThread = Thread.currentThread();
    }

    @Override
    public @Nullable CallbackExecutor callbacks() {
        return callbacks;
    }

    private static long presentThread() {
        return Thread.currentThread().getId();
    }

    @Override
    public CompletableFuture<Done> write(Action action, long timeoutNanos) {
        return submit(new PendingWrite(action, nanoTime.getAsLong(), 0, bounded(timeoutNanos), owner), false);
    }

    @Override
    public CompletableFuture<Done> pollWaiting(QueueAction.Poll poll, long waitNanos, long timeoutNanos) {
        return waiting(poll, waitNanos, timeoutNanos);
    }

    @Override
    public CompletableFuture<Done> receiveWaiting(DeliveryAction.Receive receive, long waitNanos, long timeoutNanos) {
        return waiting(receive, waitNanos, timeoutNanos);
    }

    @Override
    public CompletableFuture<Done> offerWaiting(QueueAction.Offer offer, long waitNanos, long timeoutNanos) {
        return waiting(offer, waitNanos, timeoutNanos);
    }

    private CompletableFuture<Done> waiting(Action action, long waitNanos, long timeoutNanos) {
        long now = nanoTime.getAsLong();
        return submit(new PendingWrite(action, now, bounded(waitNanos), bounded(timeoutNanos), owner), true);
    }

    @Override
    public CompletableFuture<Read> read(Query query, long timeoutNanos) {
        return submit(new PendingRead(query, nanoTime.getAsLong(), bounded(timeoutNanos), owner), false);
    }

    @Override
    public boolean hasCreated(Action creation) {
        GridState state = inbox.state();
        return state != null && state.hasCreated(creation);
    }

    @Override
    public @Nullable GridState state() {
        return inbox.state();
    }

    @Override
    public LoggedWarnings warnings() {
        return warnings;
    }

    @Override
    public long changedIndex() {
        GridState state = inbox.state();
        return state == null ? 0 : state.deleted().changedIndex();
    }

    @Override
    public int level() {
        return inbox.level();
    }

    @Override
    public String olderNodes() {
        return inbox.olderNodes();
    }

    @Override
    public int keyLevel(String map) {
        GridState state = inbox.state();
        MapState there = state == null ? null : state.maps().get(map).getOrNull();
        return there == null ? UNKNOWN : there.keyLevel();
    }

    @Override
    public @Nullable String deadLettersAfter(String queue, int attempts) {
        GridState state = inbox.state();
        QueueState there = state == null ? null : state.queues().get(queue).getOrNull();
        return there == null ? null : there.deadLettersAfter(attempts);
    }

    @Override
    public void withdraw(CompletableFuture<?> call) {
        if (call instanceof Pending<?> pending && !pending.isDone()) {
            inbox.cancel(pending);
        }
    }

    @Override
    public void abandon(CompletableFuture<?> call) {
        if (call instanceof PendingWrite write) {
            write.abandon();
        }
    }

    @Override
    public void awaited(CompletableFuture<?> call) {
        if (call instanceof Pending<?> pending) {
            pending.awaited = true;
        }
    }

    @Override
    public boolean onCallbackThread() {
        return Thread.currentThread() == callbackThread;
    }

    private <T> CompletableFuture<T> submit(Pending<T> call, boolean interruptible) {
        try {
            long patience = onCallbackThread() || CallbackExecutor.isCallbackThread()
                    ? 0
                    : call.definiteDeadline() - nanoTime.getAsLong();
            if (!budget.take(call.bytes(), patience, interruptible)) {
                return CompletableFuture.failedFuture(new OverloadedException(
                        "not executed: too many operations of this node's callers are pending"));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return CompletableFuture.failedFuture(new CancellationException("interrupted before it was sent"));
        }
        if (!inbox.submit(call)) {
            budget.giveBack(call.bytes());
            return CompletableFuture.failedFuture(new NodeClosedException("not executed: the node is closed"));
        }
        return call;
    }

    private static long bounded(long nanos) {
        return Math.max(0, Math.min(nanos, LONGEST_NANOS));
    }
}
