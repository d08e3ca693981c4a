package io.ngrid.node.client;

import io.ngrid.spi.callback.CallbackExecutor;
import io.ngrid.node.state.Action;
import io.ngrid.node.state.Answer;
import io.ngrid.node.state.CatalogAction;
import io.ngrid.node.state.DeliveryAction;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.Query;
import io.ngrid.node.state.QueueAction;
import io.ngrid.node.state.Result;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A node's door to the cluster for its own callers: asynchronous, in bytes. Safe for any thread. Futures complete on the
 * completion lane, which must not run application code (but see {@link #awaited}),
 * exceptionally with an {@link io.ngrid.api.NGridException}; cancelling one stops the wait, and the
 * operation if it was not sent yet.
 */
public interface GridClient {
    /** No level. */
    int UNKNOWN = -1;

    /** Maximum total size of the pending calls of a node [R7]. */
    long MAX_PENDING_BYTES = 64 << 20;

    /**
     * Proposes an operation. The operations of one thread take effect in the order of their calls.
     *
     * @param action what to do
     * @param timeoutNanos time until the call ends, definite or not
     * @return the result and, for a poll, the bodies of the elements
     */
    CompletableFuture<Done> write(Action action, long timeoutNanos);

    /**
     * A poll that waits for an element [S5].
     *
     * @param poll the poll
     * @param waitNanos how long to wait for an element; when it is over the answer is empty
     * @param timeoutNanos time-out of each proposal, as for {@link #write}
     * @return the elements; empty when the wait is over
     */
    CompletableFuture<Done> pollWaiting(QueueAction.Poll poll, long waitNanos, long timeoutNanos);

    /**
     * An offer that waits for room [S5].
     *
     * @param offer the offer
     * @param waitNanos how long to wait for room; when it is over the answer is {@code Flag(false)}
     * @param timeoutNanos time-out of each proposal, as for {@link #write}
     * @return the result
     */
    CompletableFuture<Done> offerWaiting(QueueAction.Offer offer, long waitNanos, long timeoutNanos);

    /**
     * A receive that waits for an element. What it takes for a caller that is gone by then has to be given back.
     *
     * @param receive the receive
     * @param waitNanos how long to wait for an element; when it is over the answer has no element
     * @param timeoutNanos time-out of each proposal, as for {@link #write}
     * @return the result and the bodies
     */
    CompletableFuture<Done> receiveWaiting(DeliveryAction.Receive receive, long waitNanos, long timeoutNanos);

    /**
     * A linearizable read [L1] that sees the writes issued before it.
     *
     * @param query what it asks
     * @param timeoutNanos time until the call ends
     * @return the answer and, for elements, their bodies
     */
    CompletableFuture<Read> read(Query query, long timeoutNanos);

    /**
     * Whether a creation need not be proposed, since the state applied here already has what it asks for.
     *
     * @param creation a {@link CatalogAction.CreateQueue} or {@link CatalogAction.CreateMap}
     * @return true if proposing it would change nothing; false also if this node does not know yet
     */
    boolean hasCreated(Action creation);

    /**
     * The state that this node has applied; the cluster may be ahead of it.
     *
     * @return the state, or null before there is one
     */
    @Nullable
    GridState state();

    /**
     * The warnings that the handles of this node have logged.
     *
     * @return the same object for every call
     */
    LoggedWarnings warnings();

    /**
     * When a queue or map was last deleted, or its settings changed, as far as this node has applied it: what {@link #hasCreated} said
     * before is void.
     *
     * @return the entry's index, 0 for never
     */
    long changedIndex();

    /**
     * The feature level that this node has applied: what is written for it can be read everywhere [U1].
     *
     * @return the level, or {@link #UNKNOWN} as long as this node has no cluster
     */
    int level();

    /**
     * What keeps the cluster from the highest level that this node knows.
     *
     * @return the nodes to upgrade or to wait for, as a sentence; empty if there are none
     */
    String olderNodes();

    /**
     * The feature level for which the keys of a map are encoded.
     *
     * @param map name of the map
     * @return the level, or {@link #UNKNOWN} if this node has not applied the map's creation yet
     */
    int keyLevel(String map);

    /**
     * Where an element goes that is given back after its last attempt, by the settings that this node has applied.
     *
     * @param queue name of its queue
     * @param attempts how often it was handed out
     * @return name of the queue with the dead letters; null if the element comes again, or this node does not know the queue yet
     */
    @Nullable
    String deadLettersAfter(String queue, int attempts);

    /**
     * Asks for the end of a call, without giving up its result: if it was not sent, only waits, or is known not executed,
     * its future completes with {@link java.util.concurrent.CancellationException}; otherwise it goes on.
     *
     * @param call what one of the methods above returned
     */
    void withdraw(CompletableFuture<?> call);

    /**
     * Says that a thread waits for a call, and nothing else follows from its end: its result need not come on the callback thread.
     *
     * @param call what one of the methods above returned
     */
    default void awaited(CompletableFuture<?> call) {}

    /** Declares that the caller will not use the result, so polled elements become dead letters. At most once per call. */
    void abandon(CompletableFuture<?> call);

    /** The executor for application code, or null if this client serves none. */
    @Nullable
    CallbackExecutor callbacks();

    /**
     * Whether the calling thread is the one that completes futures: it must not wait for one.
     *
     * @return true if it is
     */
    boolean onCallbackThread();

    /**
     * A result.
     *
     * @param result the result
     * @param bodies bodies of a poll's elements
     */
    record Done(Result result, List<byte[]> bodies) {}

    /**
     * An answer.
     *
     * @param answer the answer
     * @param bodies bodies of its elements
     * @param index everything acknowledged anywhere before the read is at or below this index; 0 if the leader does not say
     */
    record Read(Answer answer, List<byte[]> bodies, long index) {}
}
