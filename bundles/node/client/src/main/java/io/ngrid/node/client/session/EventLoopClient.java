package io.ngrid.node.client.session;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.NodeId;
import io.ngrid.api.OverloadedException;
import io.ngrid.node.client.CallOrder;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.LoggedWarnings;
import io.ngrid.node.client.NodeDeclarations;
import io.ngrid.node.client.PublicationSelectors;
import io.ngrid.node.client.RemoteViews;
import io.ngrid.node.client.StateWatch;
import io.ngrid.node.client.lock.LeaseClock;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.state.CatalogView;
import io.ngrid.node.state.ExpectedElements;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.WriteCost;
import io.ngrid.node.state.queue.DeadLetterNames;
import io.ngrid.runtime.BundleWrites;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.callback.CallbackExecutor;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Passes calls to the node's event loop, where {@link ClientProxy} processes them, and applies backpressure for the
 * whole node [R7]. At the limit, the calling thread blocks up to the call's timeout and then gets an
 * {@link OverloadedException}. Threads that complete futures must not block, so they get it immediately.
 */
public final class EventLoopClient implements GridClient {
    /** The node then has about as many copies in flight as it can have calls. */
    private static final long COPY_BYTES = MAX_PENDING_BYTES / MAX_PENDING_CALLS;

    private static final long MAX_NANOS = Long.MAX_VALUE / 4;

    /** The event loop's inbox. Thread-safe; preserves the order of each thread's calls. */
    public interface Inbox {
        /**
         * Queues a call for {@link ClientProxy#submit}.
         *
         * @return false if the loop no longer accepts calls; it then never sees this one
         */
        boolean submit(PendingCall<?> call);

        /** Queues a previously submitted call for {@link ClientProxy#cancel}. */
        void cancel(PendingCall<?> call);

        /** Queues a call of {@link ClientProxy#release}. */
        default void flush() {}

        /** See {@link ClientProxy#backlogLimit}. */
        default BacklogLimit backlogLimit() {
            return BacklogLimit.NONE;
        }

        /** See {@link GridClient#state}. */
        @Nullable
        GridState state();

        /** See {@link GridClient#catalog}. */
        default CatalogView catalog() {
            return Objects.requireNonNullElse(state(), GridState.EMPTY);
        }

        /** See {@link GridClient#remote}. */
        default @Nullable RemoteViews remote() {
            return null;
        }

        /** See {@link GridClient#stateWatch}. */
        StateWatch stateWatch();

        /** The feature level that this node has applied, or 0 while it has no cluster. */
        default int level() {
            GridState state = state();
            return state == null ? 0 : state.level();
        }

        /** See {@link GridClient#canServe}. */
        default boolean canServe() {
            return true;
        }
    }

    private final CallOrder order;
    private final LoggedWarnings warnings;
    private final PublicationSelectors selectors;
    private final NodeDeclarations declarations;
    private final String node;
    private final Inbox inbox;
    private final LongSupplier nanoTime;
    private final LongSupplier leaseClock;
    private final LongSupplier thread;
    private final CallAdmission admission;
    private final long maxCopiesWeight;
    private final AtomicReference<@Nullable Thread> callbackThread;
    private final @Nullable CallbackExecutor callbacks;
    private final @Nullable BundleWrites writes;
    private final PendingCall.Owner owner = new PendingCall.Owner() {
        @Override
        public void onCompleted(PendingCall<?> call) {
            admission.onCompleted(call);
        }

        @Override
        public void onWaiting(PendingCall<?> call) {
            admission.onWaiting(call);
        }

        @Override
        public void onCallerBlocked(boolean blocked) {
            if (callbacks != null) {
                callbacks.onCallerBlocked(blocked);
            }
        }

        @Override
        public void onCancelled(PendingCall<?> call) {
            inbox.cancel(call);
        }

        @Override
        public void onUnclaimed(QueueAction.Poll poll, WriteResult response) {
            UnclaimedElements.store(EventLoopClient.this, poll, response);
        }

        @Override
        public long thread() {
            return thread.getAsLong();
        }
    };

    /**
     * Creates a client that runs no application code.
     *
     * @param nanoTime the loop's clock
     */
    public EventLoopClient(Inbox inbox, LongSupplier nanoTime) {
        this(inbox, nanoTime, EventLoopClient::currentThreadId);
    }

    /**
     * Creates a client whose results reach application code.
     *
     * @param leaseClock times the leases of deliveries; see {@link LeaseClock}
     * @param callbacks completes the futures that applications hold
     */
    public EventLoopClient(
            NodeId node, Inbox inbox, LongSupplier nanoTime, LongSupplier leaseClock, CallbackExecutor callbacks) {
        this(
                node.value(),
                inbox,
                nanoTime,
                leaseClock,
                EventLoopClient::currentThreadId,
                MAX_PENDING_CALLS,
                MAX_PENDING_BYTES,
                callbacks);
    }

    /**
     * Creates a client whose callers are not threads.
     *
     * @param thread supplies the ID of the current caller
     */
    public EventLoopClient(Inbox inbox, LongSupplier nanoTime, LongSupplier thread) {
        this("", inbox, nanoTime, nanoTime, thread, MAX_PENDING_CALLS, MAX_PENDING_BYTES, null);
    }

    EventLoopClient(
            String node,
            Inbox inbox,
            LongSupplier nanoTime,
            LongSupplier leaseClock,
            LongSupplier thread,
            int maxCalls,
            long maxBytes,
            @Nullable CallbackExecutor callbacks) {
        this.node = node;
        this.writes = null;
        this.callbacks = callbacks;
        this.inbox = inbox;
        this.nanoTime = nanoTime;
        this.leaseClock = leaseClock;
        this.thread = thread;
        this.admission = new CallAdmission(maxCalls, maxBytes, inbox::backlogLimit);
        this.maxCopiesWeight = maxBytes / 2;
        this.order = new CallOrder();
        this.warnings = new LoggedWarnings();
        this.selectors = new PublicationSelectors(this);
        this.declarations = new NodeDeclarations(this);
        this.callbackThread = new AtomicReference<>();
    }

    /** Creates a client that shares the node and its limits with another one, but not the threads for application code. */
    public EventLoopClient(EventLoopClient shared, CallbackExecutor callbacks, @Nullable BundleWrites writes) {
        this.writes = writes;
        this.node = shared.node;
        this.callbacks = callbacks;
        this.inbox = shared.inbox;
        this.nanoTime = shared.nanoTime;
        this.leaseClock = shared.leaseClock;
        this.thread = shared.thread;
        this.admission = shared.admission;
        this.maxCopiesWeight = shared.maxCopiesWeight;
        this.order = shared.order;
        this.warnings = shared.warnings;
        this.selectors = shared.selectors;
        this.declarations = shared.declarations;
        this.callbackThread = shared.callbackThread;
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public boolean isSameNode(GridClient other) {
        return other instanceof EventLoopClient client && client.inbox == inbox;
    }

    /** Registers the current thread as the callback thread. Must be the first task that runs on it. */
    public void enterCallbackThread() {
        callbackThread.set(Thread.currentThread());
    }

    @Override
    public @Nullable CallbackExecutor callbacks() {
        return callbacks;
    }

    private static long currentThreadId() {
        return Thread.currentThread().threadId();
    }

    @Override
    public CompletableFuture<WriteResult> write(Action action, long timeoutNanos) {
        return write(action, timeoutNanos, false);
    }

    @Override
    public CompletableFuture<WriteResult> writeBlocking(Action action, long timeoutNanos) {
        return write(action, timeoutNanos, true);
    }

    private CompletableFuture<WriteResult> write(Action action, long timeoutNanos, boolean blocksCaller) {
        String refusal = DeadLetterNames.refusal(action);
        if (refusal != null) {
            return CompletableFuture.failedFuture(new ConfigurationException(refusal));
        }
        PendingWrite write = new PendingWrite(action, nanoTime.getAsLong(), 0, clamp(timeoutNanos), owner);
        write.blocksCaller = blocksCaller;
        return submit(write, false);
    }

    @Override
    public CompletableFuture<WriteResult> pollReturnable(
            QueueAction.Poll poll, Future<?> processed, long timeoutNanos) {
        PendingWrite write = new PendingWrite(poll, nanoTime.getAsLong(), 0, clamp(timeoutNanos), owner);
        write.blocksCaller = true;
        write.processed = processed;
        return submit(write, false);
    }

    @Override
    public CompletableFuture<WriteResult> writeWithNext(Action action, long timeoutNanos) {
        PendingWrite write = new PendingWrite(action, nanoTime.getAsLong(), 0, clamp(timeoutNanos), owner);
        write.joinsNext = true;
        return submit(write, false);
    }

    @Override
    public CompletableFuture<WriteResult> renew(Action action, long timeoutNanos) {
        PendingWrite write = new PendingWrite(action, nanoTime.getAsLong(), 0, clamp(timeoutNanos), owner);
        write.renews = true;
        return submit(write, false);
    }

    @Override
    public void flush() {
        inbox.flush();
    }

    @Override
    public boolean awaitBacklog(long bytes, CompletableFuture<?> sent, long timeoutNanos) throws InterruptedException {
        return !mustNotBlock() && admission.awaitBacklog(bytes, sent, timeoutNanos, owner);
    }

    private boolean mustNotBlock() {
        return onCallbackThread() || CallbackExecutor.isCallbackThread();
    }

    @Override
    public boolean hasCapacity() {
        return admission.hasCapacity() && (callbacks == null || !callbacks.isCongested());
    }

    @Override
    public CompletableFuture<WriteResult> pollWaiting(QueueAction.Poll poll, long waitNanos, long timeoutNanos) {
        return submitWaiting(poll, waitNanos, timeoutNanos);
    }

    @Override
    public CompletableFuture<WriteResult> receiveWaiting(
            DeliveryAction.Receive receive, long waitNanos, long timeoutNanos) {
        return submitWaiting(receive, waitNanos, timeoutNanos);
    }

    @Override
    public CompletableFuture<WriteResult> offerWaiting(QueueAction offer, long waitNanos, long timeoutNanos) {
        return submitWaiting(offer, waitNanos, timeoutNanos);
    }

    @Override
    public CompletableFuture<WriteResult> awaitTurn(String queue, boolean first) {
        return submit(PendingWrite.turn(queue, first, nanoTime.getAsLong(), MAX_NANOS, owner), false);
    }

    @Override
    public CompletableFuture<WriteResult> writeInTurn(
            Action action, CompletableFuture<WriteResult> turn, long timeoutNanos) {
        PendingWrite write = new PendingWrite(action, nanoTime.getAsLong(), 0, clamp(timeoutNanos), owner);
        if (turn instanceof PendingWrite woken && woken.owner.equals(owner)) { // not the wake of an earlier node
            write.useWakeOf(woken);
        }
        return submit(write, false);
    }

    private CompletableFuture<WriteResult> submitWaiting(Action action, long waitNanos, long timeoutNanos) {
        long now = nanoTime.getAsLong();
        PendingWrite write = new PendingWrite(action, now, clamp(waitNanos), clamp(timeoutNanos), owner);
        GridState state = state();
        String source = action.sourceQueue();
        write.waitsFirst =
                write.waits() && state != null && source != null && ExpectedElements.needsOffer(state, source);
        return submit(write, true);
    }

    @Override
    public CompletableFuture<ReadResult> read(Query query, long timeoutNanos) {
        return submit(new PendingRead(query, nanoTime.getAsLong(), clamp(timeoutNanos), owner), false);
    }

    @Override
    public @Nullable GridState state() {
        return inbox.state();
    }

    @Override
    public CatalogView catalog() {
        return inbox.catalog();
    }

    @Override
    public @Nullable RemoteViews remote() {
        return inbox.remote();
    }

    @Override
    public StateWatch stateWatch() {
        return inbox.stateWatch();
    }

    @Override
    public LongSupplier leaseClock() {
        return leaseClock;
    }

    @Override
    public String node() {
        return node;
    }

    @Override
    public CallOrder order() {
        return order;
    }

    @Override
    public boolean canServe() {
        return inbox.canServe();
    }

    @Override
    public LoggedWarnings warnings() {
        return warnings;
    }

    @Override
    public NodeDeclarations declarations() {
        return declarations;
    }

    @Override
    public PublicationSelectors selectors() {
        return selectors;
    }

    @Override
    public int level() {
        return Math.max(FeatureLevel.OLDEST_SERVED, inbox.level());
    }

    @Override
    public void withdraw(CompletableFuture<?> call) {
        if (call instanceof PendingCall<?> pending && !pending.isDone()) {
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
        if (call instanceof PendingCall<?> pending) {
            pending.awaited = true;
        }
    }

    @Override
    public boolean onApplicationLoop() {
        return NonBlockingThreads.includeCurrent();
    }

    @Override
    public boolean onCallbackThread() {
        return Thread.currentThread() == callbackThread.get();
    }

    private <T> CompletableFuture<T> submit(PendingCall<T> call, boolean interruptible) {
        call.weight = call.bytes() + (call instanceof PendingWrite write ? copiesWeight(write.action) : 0);
        try {
            LongSupplier maxWaitNanos =
                    mustNotBlock() ? CallAdmission.NO_WAIT : () -> call.definiteDeadline() - nanoTime.getAsLong();
            admission.admit(call, maxWaitNanos, interruptible);
        } catch (OverloadedException e) {
            return CompletableFuture.failedFuture(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return CompletableFuture.failedFuture(new CancellationException("interrupted before it was sent"));
        }
        boolean submitted = false;
        try {
            if (writes != null && call instanceof PendingWrite write && !isRepeatable(write.action)) {
                writes.add(call);
            }
            submitted = inbox.submit(call);
        } finally {
            if (!submitted) {
                admission.onCompleted(call);
            }
        }
        if (!submitted) {
            call.completeExceptionally(new NodeClosedException("not executed: the node or client is closed"));
        }
        return call;
    }

    /** A creation on first use is idempotent, and an element that was only received returns when its lease ends. */
    private static boolean isRepeatable(Action action) {
        return action instanceof CatalogAction.CreateQueue
                || action instanceof CatalogAction.CreateMap
                || action instanceof DeliveryAction.Leasing;
    }

    @Override
    public void deferred(CompletableFuture<?> call) {
        if (writes != null) {
            writes.add(call);
        }
    }

    /** Otherwise the pending publications to a topic with many subscriptions could delay all other calls by minutes [R7].
     * The weight has a maximum, so that no call needs the whole limit.
     */
    private long copiesWeight(Action action) {
        GridState state = state();
        if (state == null || state.subscriptions().byTopic().isEmpty()) {
            return 0;
        }
        WriteCost cost = WriteCost.of(state, action);
        return cost.copies() <= 1
                ? 0
                : Math.min(maxCopiesWeight, cost.bytes() - action.bytes() + (cost.copies() - 1) * COPY_BYTES);
    }

    private static long clamp(long nanos) {
        return Math.clamp(nanos, 0, MAX_NANOS);
    }
}
