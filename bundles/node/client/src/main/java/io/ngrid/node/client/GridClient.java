package io.ngrid.node.client;

import io.ngrid.node.command.Action;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.CatalogView;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.map.MapProfile;
import io.ngrid.node.state.queue.QueueProfile;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.callback.CallbackExecutor;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The asynchronous, byte-level interface through which the callers of a node reach the cluster. Thread-safe.
 *
 * <p>Futures complete on the completion lane, which must not run application code (but see {@link #awaited}), and fail
 * with an {@link io.ngrid.api.NGridException}. Cancelling a future stops the wait, and also the operation if it has not
 * been sent.
 */
public interface GridClient {
    /** Stands for the level of a map's keys while it is not known. */
    int UNKNOWN = -1;

    /** A receive ends with the element that reaches this size. The state does not know sizes, so the proxy releases the others. */
    long MAX_RECEIVE_BYTES = Math.min(32 << 20, Runtime.getRuntime().maxMemory() / 8);

    /** Maximum number of pending calls of each kind in a node [R7]. */
    int MAX_PENDING_CALLS = 65_536;

    /** Maximum total size of the pending calls of a node, apart from receives, settlements and renewals [R7]. */
    long MAX_PENDING_BYTES = Math.clamp(Runtime.getRuntime().maxMemory() / 4, 16 << 20, 64 << 20);

    /**
     * Proposes an operation. The operations of one thread take effect in call order.
     *
     * @param timeoutNanos time after which the call fails, whether or not its outcome is known
     * @return the result and, for a poll, the bodies of the elements
     */
    CompletableFuture<WriteResult> write(Action action, long timeoutNanos);

    /** Like {@link #write}, but the operation waits briefly for the next call of this thread, to share its message. */
    CompletableFuture<WriteResult> writeWithNext(Action action, long timeoutNanos);

    /**
     * Like {@link #write}, for an automatic renewal of a lease. It overtakes the writes that have no sequence yet, so no other call may depend on
     * its position [R8].
     */
    default CompletableFuture<WriteResult> renew(Action action, long timeoutNanos) {
        return write(action, timeoutNanos);
    }

    /** Like {@link #write}, for a caller that blocks until it has the result. Later calls may overtake such a poll or receive [R8]. */
    default CompletableFuture<WriteResult> writeBlocking(Action action, long timeoutNanos) {
        return write(action, timeoutNanos);
    }

    /**
     * Like {@link #writeBlocking}, but the session keeps the result for a while, so that {@link ElementAction.ReturnRest} can find it [S3].
     *
     * @param processed completes when the caller will return no element; it must then call {@link #flush}
     */
    CompletableFuture<WriteResult> pollReturnable(QueueAction.Poll poll, Future<?> processed, long timeoutNanos);

    /** Sends the writes that wait for the next call. */
    default void flush() {}

    /**
     * Blocks the current thread if it would be blocked behind this many bytes of pending calls [R8]. The wait also ends when the node
     * loses its leader or quorum.
     *
     * @param sent completes when those calls no longer wait
     * @return false if the thread was not blocked, or its wait has timed out
     */
    default boolean awaitBacklog(long bytes, CompletableFuture<?> sent, long timeoutNanos) throws InterruptedException {
        return false;
    }

    /** Whether a few small calls would be admitted without waiting [R7]. */
    default boolean hasCapacity() {
        return false;
    }

    /**
     * A poll that waits for an element [S5].
     *
     * @param waitNanos how long to wait; after that the result is empty
     * @param timeoutNanos the timeout of each proposal, as for {@link #write}
     */
    CompletableFuture<WriteResult> pollWaiting(QueueAction.Poll poll, long waitNanos, long timeoutNanos);

    /**
     * An offer that waits for free capacity [S5].
     *
     * @param offer an {@link QueueAction.Offer} or {@link QueueAction.OfferWith}
     * @param waitNanos how long to wait; after that the result is {@code Flag(false)} or {@code Offered(FULL)}
     * @param timeoutNanos the timeout of each proposal, as for {@link #write}
     */
    CompletableFuture<WriteResult> offerWaiting(QueueAction offer, long waitNanos, long timeoutNanos);

    /**
     * A receive that waits for an element. Elements that it leases after its caller has stopped waiting must be
     * released.
     *
     * @param waitNanos how long to wait; after that the result is empty
     * @param timeoutNanos the timeout of each proposal, as for {@link #write}
     */
    CompletableFuture<WriteResult> receiveWaiting(DeliveryAction.Receive receive, long waitNanos, long timeoutNanos);

    /**
     * Waits for the leader's wake for room in a queue, without proposing anything [S5].
     *
     * @param first whether it precedes the calls that are already waiting
     * @return a future that has no timeout
     */
    CompletableFuture<WriteResult> awaitTurn(String queue, boolean first);

    /** Like {@link #write}, but uses the wake with which a result of {@link #awaitTurn} has completed. */
    CompletableFuture<WriteResult> writeInTurn(Action action, CompletableFuture<WriteResult> turn, long timeoutNanos);

    /** A linearizable read [L1] that sees the writes issued before it. */
    CompletableFuture<ReadResult> read(Query query, long timeoutNanos);

    /**
     * Asks the leader how far this node must catch up. A state that has applied {@link ReadResult#index} contains every write that was acknowledged
     * before this call. The result's answer has no meaning.
     */
    default CompletableFuture<ReadResult> readIndex(long timeoutNanos) {
        // Every read reports the index, and leaders of all releases understand this one. No queue has an empty name.
        return read(new Query.QueueSize(""), timeoutNanos);
    }

    /**
     * Whether the local state shows that proposing a creation would change nothing. False if this node cannot tell yet.
     *
     * @param creation a {@link CatalogAction.CreateQueue} or {@link CatalogAction.CreateMap}
     */
    default boolean hasCreated(Action creation) {
        return catalog().hasCreated(creation);
    }

    /** The ID of this node; empty if this client runs no application code. */
    String node();

    /** Whether another client belongs to the same node. */
    boolean isSameNode(GridClient other);

    /** What this process knows about queues, topics and maps. */
    CatalogView catalog();

    /** The source of the {@link #catalog} in a process without a replica; null on a node. */
    @Nullable
    RemoteViews remote();

    /**
     * The state that this node has applied; null before there is one, and always in a client. The cluster may be ahead of it. Code that
     * clients share may use it only for predictions.
     */
    @Nullable
    GridState state();

    /** Reports changes of {@link #state}. Always returns the same object. */
    StateWatch stateWatch();

    /** The clock on which this node times the leases of deliveries. Always returns the same object. */
    LongSupplier leaseClock();

    /** Keeps the operations of this node in call order while some must wait. Always returns the same object. */
    CallOrder order();

    /** Whether this node knows a leader, and reaches a quorum. */
    boolean canServe();

    /** The warnings that the handles of this node have logged. Always returns the same object. */
    LoggedWarnings warnings();

    /** Evaluates the selectors of subscriptions for the publishers of this node. Always returns the same object. */
    PublicationSelectors selectors();

    /** The settings that this node declares. Always returns the same object. */
    NodeDeclarations declarations();

    /**
     * The index of the last applied entry that deleted a queue or map or changed its settings; 0 if there is none. A
     * change invalidates earlier results of {@link #hasCreated}.
     */
    default long changedIndex() {
        return catalog().changedIndex();
    }

    /**
     * The feature level for which calls are built: the one that this node has applied, but at least {@link FeatureLevel#OLDEST_SERVED}, below
     * which no call is sent [U2]. Every node can read data written for this level [U1].
     */
    int level();

    /** Announces an asynchronous call that is sent only later, and may be a write. */
    default void deferred(CompletableFuture<?> call) {}

    /**
     * The feature level at which the keys of a map are encoded, or {@link #UNKNOWN} if this node has not applied its
     * creation yet.
     */
    default int keyLevel(String map) {
        MapProfile found = catalog().map(map);
        return found == null ? UNKNOWN : found.keyLevel();
    }

    /**
     * The queue that receives an element if this attempt fails, according to the settings that this node has applied.
     *
     * @param attempts how often the element has been delivered
     * @return the name of the dead-letter queue; null if the element will be redelivered, or this node does not know
     *     the queue yet
     */
    default @Nullable String deadLettersAfter(String queue, int attempts) {
        QueueProfile found = catalog().queue(queue);
        return found == null ? null : found.deadLettersAfter(attempts);
    }

    /**
     * Tries to cancel a call without discarding its result. If the call is unsent, is only waiting, or is known not to
     * have been executed, its future fails with {@link java.util.concurrent.CancellationException}. Otherwise it
     * continues.
     *
     * @param call a future returned by this client
     */
    void withdraw(CompletableFuture<?> call);

    /**
     * Declares that completing the call only unblocks a thread, so its result may bypass the callback thread.
     *
     * @param call a future returned by this client
     */
    default void awaited(CompletableFuture<?> call) {}

    /** Declares that the caller will not use the result, so polled elements become dead letters. At most once per call. */
    void abandon(CompletableFuture<?> call);

    /** The executor for application code, or null if this client serves none. */
    @Nullable
    CallbackExecutor callbacks();

    /** Whether the current thread is an event loop of the application, which waits only at the fixed limits [R8]. */
    boolean onApplicationLoop();

    /** Whether the current thread is the one that completes futures, and so must not block on one. */
    boolean onCallbackThread();

    /**
     * The result of a write, with the bodies of the elements that it refers to.
     *
     * @param unsentNanos for a receive, the time from the call until the request with this result was first sent;
     *     otherwise 0
     */
    record WriteResult(Result result, List<byte[]> bodies, long unsentNanos) {
        public WriteResult(Result result, List<byte[]> bodies) {
            this(result, bodies, 0);
        }

        /** The value of a {@link Result.Flag}. Throws if the write failed. */
        public boolean flag() {
            return Failures.expect(Result.Flag.class, this).value();
        }

        public boolean isUnknownName() {
            return result instanceof Result.Failed failed && failed.reason() == Result.Reason.UNKNOWN_NAME;
        }
    }

    /**
     * The result of a read, with the bodies of the elements that it refers to.
     *
     * @param index every write acknowledged anywhere before the read is at or below this index; 0 if the leader does
     *     not report it
     */
    record ReadResult(Answer answer, List<byte[]> bodies, long index) {
        /** The sequences in {@link Answer.Elements}. Throws if the read failed. */
        public List<Long> sequences() {
            return Failures.expect(Answer.Elements.class, this).sequences();
        }

        public boolean isUnknownName() {
            return answer instanceof Answer.Failed failed && failed.reason() == Result.Reason.UNKNOWN_NAME;
        }
    }
}
