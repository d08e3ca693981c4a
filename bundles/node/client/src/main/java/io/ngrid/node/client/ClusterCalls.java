package io.ngrid.node.client;

import io.ngrid.api.Codec;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OperationTimeoutException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.OverloadedException;
import io.ngrid.node.client.GridClient.ReadResult;
import io.ngrid.node.client.GridClient.WriteResult;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.spi.callback.CallbackExecutor;
import io.ngrid.spi.callback.LoopThread;
import io.ngrid.spi.callback.OutOfMemory;
import io.ngrid.spi.callback.Uninterruptibly;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends the operations of one queue or map handle. Orders them after the creation of the object, and implements the
 * API's rules on timeouts and interruption for blocking calls.
 */
public final class ClusterCalls {
    /**
     * How long a blocking call waits beyond its timeout for the event loop to complete it. Only a stuck loop takes that
     * long.
     */
    private static final long GRACE_NANOS = 5_000_000_000L;

    /** How often a call that waits only while the cluster is available checks that. */
    private static final long AVAILABILITY_CHECK_NANOS = 100_000_000L;

    private final GridClient client;
    private final ProvisionalParts.Target target;
    private final @Nullable CallbackExecutor callbacks;
    private final LazyCreation creation;
    private final Query sizeQuery;
    private final long timeoutNanos;

    public ClusterCalls(GridClient client, Action create, long timeoutNanos, Codec<?>... codecs) {
        this.client = client;
        this.target = new ProvisionalParts.Target(create, List.of(codecs));
        this.callbacks = client.callbacks();
        this.creation = new LazyCreation(client, create, timeoutNanos, codecs);
        this.sizeQuery = creation.classes.lookup.sizeQuery();
        this.timeoutNanos = timeoutNanos;
    }

    /**
     * The feature level at which the keys of this map are encoded. If this node has not applied the map yet, the first
     * call issues a read, which triggers the creation.
     */
    public int keyLevel() {
        if (creation.keyLevel() == GridClient.UNKNOWN) {
            read(sizeQuery);
        }
        return creation.keyLevel();
    }

    /** The feature level at which elements and values are encoded. */
    public int level() {
        return client.level();
    }

    /** The value of {@code operation.timeout}. */
    public long timeoutNanos() {
        return timeoutNanos;
    }

    public <T extends @Nullable Object> Operation<WriteResult, T> writeAsync(
            Action action, Function<WriteResult, T> mapping) {
        return start(writeOperation(client, action, timeoutNanos, mapping, callbacks));
    }

    /** An asynchronous offer to a topic. It adds the unmatched selectors, and waits until this node knows them. */
    public <T extends @Nullable Object> Operation<WriteResult, T> publishAsync(
            Action offer, Function<WriteResult, T> mapping) {
        List<Prerequisite> selectors = client.selectors().prepare(timeoutNanos);
        if (selectors.isEmpty()) {
            return writeAsync(client.selectors().apply(offer), mapping);
        }
        Operation<WriteResult, T> operation = new Operation<>(
                client,
                offer.bytes(),
                timeoutNanos,
                remaining -> client.write(client.selectors().apply(offer), remaining),
                mapping,
                callbacks);
        if (operation.admit()) {
            creation.send(operation, selectors);
        }
        return operation;
    }

    /** An asynchronous write that may wait like {@link #writeWaiting}. */
    public <T extends @Nullable Object> Operation<WriteResult, T> writeAsync(
            Action action, long waitNanos, Function<WriteResult, T> mapping) {
        return start(new Operation<>(
                client,
                action.bytes(),
                timeoutNanos,
                remaining -> sendWaiting(action, waitNanos, remaining),
                mapping,
                callbacks));
    }

    /**
     * Makes several {@linkplain #writeInternal internal writes} one asynchronous call of the application.
     *
     * @param writes starts them, unless too many completions are pending
     * @param result runs on a callback thread when all have succeeded or failed
     */
    public <T> CompletableFuture<T> combineAsync(
            Supplier<Collection<? extends CompletableFuture<?>>> writes, Supplier<T> result) {
        try {
            if (callbacks != null) {
                callbacks.admit(timeoutNanos);
            }
        } catch (OverloadedException e) {
            return CompletableFuture.failedFuture(e);
        }
        CompletableFuture<T> combined = new CompletableFuture<>();
        var _ = CompletableFuture.allOf(writes.get().toArray(CompletableFuture<?>[]::new))
                .whenCompleteAsync(
                        (done, error) -> {
                            try {
                                combined.complete(result.get());
                            } catch (RuntimeException | Error e) {
                                combined.completeExceptionally(e);
                            }
                        },
                        completionExecutor());
        return combined;
    }

    /** A write that contains a key. It is sent once the feature level of the keys is known. */
    public <T extends @Nullable Object> Operation<WriteResult, T> writeAsync(
            ByKeyLevel<Action> action, Function<WriteResult, T> mapping) {
        return start(new Operation<>(
                client,
                action.any().bytes(),
                timeoutNanos,
                remaining -> client.write(action.at(creation.keyLevel()), remaining),
                mapping,
                callbacks));
    }

    /** A read that contains a key. It is sent once the feature level of the keys is known. */
    public <T extends @Nullable Object> Operation<ReadResult, T> readAsync(
            ByKeyLevel<Query> query, Function<ReadResult, T> mapping) {
        return start(new Operation<>(
                client,
                query.any().bytes(),
                timeoutNanos,
                remaining -> client.read(query.at(creation.keyLevel()), remaining),
                mapping,
                callbacks));
    }

    /**
     * Encodes the request of an asynchronous call, which must not block until the feature level of the keys is known.
     */
    public <T> ByKeyLevel<T> byKeyLevel(IntFunction<T> factory) {
        return ByKeyLevel.of(creation.keyLevel(), factory);
    }

    /** Blocks until the write has a result or times out, ignoring interrupts. */
    public WriteResult write(Action action) {
        return write(action, timeoutNanos);
    }

    public <T extends Result> T write(Class<T> type, Action action) {
        return Failures.expect(type, write(action));
    }

    public WriteResult write(Action action, long nanos) {
        return write(action, nanos, remaining -> client.writeBlocking(action, remaining));
    }

    /** Like {@link #write(Action)}, for an action that another method of the client submits. */
    public WriteResult write(Action action, long nanos, LongFunction<CompletableFuture<WriteResult>> submit) {
        checkNotCallbackThread(client);
        return awaitUninterruptibly(start(blocking(client, action.bytes(), nanos, submit)), nanos);
    }

    /**
     * An asynchronous write that does not create its queue or map first.
     *
     * @param observer sees the result before the mapping, even while the application's callbacks are blocked; must not
     *     block or run application code
     */
    public static <T extends @Nullable Object> CompletableFuture<T> writeAsync(
            GridClient client,
            Action action,
            long nanos,
            Consumer<WriteResult> observer,
            Function<WriteResult, T> mapping) {
        Operation<WriteResult, T> operation = new Operation<>(
                client,
                action.bytes(),
                nanos,
                remaining -> {
                    CompletableFuture<WriteResult> call = client.write(action, remaining);
                    client.awaited(call);
                    return call.thenApply(response -> {
                        observer.accept(response);
                        return response;
                    });
                },
                mapping,
                client.callbacks());
        if (operation.admit()) {
            client.order().send(client, operation);
        }
        return operation;
    }

    /**
     * A follow-up write of NGrid itself, which blocked completions must not delay. It completes on the completion lane,
     * so neither the mapping nor a dependent stage may run application code: see {@link #callbackExecutor}.
     */
    public <T extends @Nullable Object> CompletableFuture<T> writeInternal(
            Action action, Function<WriteResult, T> mapping) {
        return start(writeOperation(client, action, timeoutNanos, mapping, null));
    }

    /** A read that completes like {@link #writeInternal}. */
    public CompletableFuture<ReadResult> readInternal(Query query) {
        return start(new Operation<ReadResult, ReadResult>(
                client,
                query.bytes(),
                timeoutNanos,
                remaining -> client.read(query, remaining),
                Function.identity(),
                null));
    }

    /** An internal write that does not create its queue or map first. */
    public static <T extends @Nullable Object> CompletableFuture<T> writeInternal(
            GridClient client, Action action, long nanos, Function<WriteResult, T> mapping) {
        return writeInternal(client, action, nanos, false, mapping);
    }

    /** An internal write that can wait for this node's next call, as in {@link GridClient#writeWithNext}. */
    public static <T extends @Nullable Object> CompletableFuture<T> writeInternal(
            GridClient client, Action action, long nanos, boolean withNext, Function<WriteResult, T> mapping) {
        Operation<WriteResult, T> operation =
                new Operation<>(client, action.bytes(), nanos, sender(client, action, withNext), mapping, null);
        client.order().send(client, operation);
        return operation;
    }

    /** Like {@link #callbackExecutor}, for a task that is quick enough for a {@link LoopThread}. */
    public Executor completionExecutor() {
        Executor loop = LoopThread.current();
        Executor callbackThread = callbackExecutor();
        return loop == null
                ? callbackThread
                : task -> {
                    if (!Operation.tryExecute(loop, task)) {
                        callbackThread.execute(task);
                    }
                };
    }

    /** Runs application code on behalf of the current thread. */
    public Executor callbackExecutor() {
        CallbackExecutor executor = callbacks;
        long caller = Thread.currentThread().threadId();
        return executor == null ? Runnable::run : task -> executor.execute(caller, 0, task);
    }

    /** Waits for a call that does not create its queue or map first. */
    static <T> T call(GridClient client, long bytes, LongFunction<CompletableFuture<T>> request, long nanos) {
        checkNotCallbackThread(client);
        Operation<T, T> operation = blocking(client, bytes, nanos, request);
        client.order().send(client, operation);
        return awaitUninterruptibly(operation, nanos);
    }

    /** Checks the class lists for a read that does not reach the cluster. */
    public void checkClassesLocally() {
        creation.classes.checkLocally();
    }

    /** Creates the queue or map if necessary. */
    public void ensureCreated() {
        if (!creation.classes.isRecordedLocally()) {
            read(sizeQuery);
        }
    }

    /** Starts the creation of the queue or map if one is needed. */
    List<Prerequisite> prepare() {
        return creation.prepare();
    }

    /** Like {@link #keyLevel}, but never blocks, because the creation has succeeded. */
    int createdKeyLevel() {
        int level = creation.keyLevel();
        if (level == GridClient.UNKNOWN) {
            throw new NotExecutedException("not executed: this node has just joined another cluster; retry the call");
        }
        return level;
    }

    /**
     * Encodes a key, value or element for a part of a step, which itself creates nothing. The queue or map is created now if the cluster is
     * available, so that errors are reported early. Otherwise the result is {@linkplain ProvisionalParts provisional}.
     *
     * @param encoder takes the feature level
     */
    public byte[] encodeForPart(boolean isKey, IntFunction<byte[]> encoder) {
        boolean created = createIfAvailable();
        int level = isKey ? creation.keyLevel() : client.level();
        return created && level != GridClient.UNKNOWN
                ? encoder.apply(level)
                : ProvisionalParts.encode(target, isKey, level, encoder);
    }

    /** Throws if the creation fails for another reason than an outage. Preserves the interrupt flag. */
    public boolean createIfAvailable() {
        if (creation.isCompleteLocally()) {
            return true;
        }
        if (!mayWaitForCluster(client)) {
            return creation.classes.isRecordedLocally();
        }
        long deadline = System.nanoTime() + timeoutNanos;
        for (Prerequisite attempt : prepare()) {
            while (!attempt.isDone()) {
                if (!client.canServe() || deadline - System.nanoTime() <= 0) {
                    return false;
                }
                var _ = Uninterruptibly.until(System.nanoTime() + AVAILABILITY_CHECK_NANOS, attempt::await);
            }
            Supplier<RuntimeException> failure = attempt.failure();
            if (failure != null) {
                RuntimeException error = failure.get();
                if (error instanceof NoQuorumException || error.getCause() instanceof OutcomeUnknownException) {
                    return false;
                }
                throw error;
            }
        }
        return true;
    }

    /**
     * Runs a task once the earlier operations of the current thread have been sent or have failed.
     *
     * @param task must not block
     */
    public static void afterEarlierCalls(GridClient client, Runnable task) {
        if (client.order().isEmpty()) {
            task.run();
            return;
        }
        Operation<Boolean, Boolean> marker = new Operation<>(
                client, 0, 0, remaining -> CompletableFuture.completedFuture(true), Function.identity(), null);
        var _ = marker.whenComplete((result, error) -> OutOfMemory.retry(task));
        client.order().send(client, marker);
    }

    /** A blocking write that does not create its queue or map first. */
    public static WriteResult write(GridClient client, Action action, long nanos) {
        return startWrite(client, action, List.of(), nanos, false).get();
    }

    /**
     * Sends a write that does not create its queue or map first.
     *
     * @param names it also follows the waiting operations of other threads on these queues and maps
     * @param withNext see {@link GridClient#writeWithNext}
     * @return blocks for the result like {@link #write}, on any thread
     */
    public static Supplier<WriteResult> startWrite(
            GridClient client, Action action, List<String> names, long nanos, boolean withNext) {
        checkNotCallbackThread(client);
        Operation<WriteResult, WriteResult> operation =
                blocking(client, action.bytes(), nanos, sender(client, action, withNext));
        client.order().send(client, operation, names, List.of(), null);
        return () -> awaitUninterruptibly(operation, nanos);
    }

    private static LongFunction<CompletableFuture<WriteResult>> sender(
            GridClient client, Action action, boolean withNext) {
        return remaining -> withNext ? client.writeWithNext(action, remaining) : client.write(action, remaining);
    }

    /** A blocking read that does not create its queue or map first. */
    public static ReadResult read(GridClient client, Query query, long nanos) {
        return call(client, query.bytes(), remaining -> client.read(query, remaining), nanos);
    }

    /** The blocking form of {@link GridClient#readIndex}. */
    public static long readIndex(GridClient client, long nanos) {
        return call(client, 0, client::readIndex, nanos).index();
    }

    /** Waits until this node has applied every write that was acknowledged before this call. */
    public static void catchUp(GridClient client, long nanos) {
        client.stateWatch().awaitApplied(client::state, readIndex(client, nanos), nanos);
    }

    /** Blocks until this node has applied every write that was acknowledged before this call. */
    public void awaitReplica() {
        catchUp(client, timeoutNanos);
    }

    /** Like {@link #awaitReplica}, for a part of a step, which can also be created without a cluster, and on any thread. */
    public void awaitReplicaIfAvailable() {
        if (mayWaitForCluster(client)) {
            awaitReplica();
        }
    }

    /** Whether the cluster is available, and the current thread may block for it. */
    public static boolean mayWaitForCluster(GridClient client) {
        return client.canServe() && !mustNotBlock(client) && !client.onApplicationLoop();
    }

    public ReadResult read(Query query) {
        return read(query, timeoutNanos);
    }

    public <T extends Answer> T read(Class<T> type, Query query) {
        return Failures.expect(type, read(query));
    }

    /** The number of ready elements of the queue, or of entries of the map. */
    public long size() {
        return read(Answer.Count.class, sizeQuery).value();
    }

    /** An index that covers every write acknowledged before this call. */
    public long commitIndex() {
        return read(sizeQuery).index();
    }

    public ReadResult read(Query query, long nanos) {
        checkNotCallbackThread(client);
        return awaitUninterruptibly(
                start(blocking(client, query.bytes(), nanos, remaining -> client.read(query, remaining))), nanos);
    }

    /** Blocks for a poll, receive or offer that waits up to {@code waitNanos} for an element or for free capacity [S5]. */
    public WriteResult writeWaiting(Action action, long waitNanos) throws InterruptedException {
        return awaitInterruptibly(
                blocking(
                        client,
                        action.bytes(),
                        timeoutNanos,
                        remaining -> waitNanos > 0
                                ? sendWaiting(action, waitNanos, remaining)
                                : client.writeBlocking(action, remaining)),
                waitNanos);
    }

    private CompletableFuture<WriteResult> sendWaiting(Action action, long waitNanos, long nanos) {
        if (waitNanos <= 0) {
            return client.write(action, nanos);
        } else if (action instanceof DeliveryAction.Receive receive) {
            return client.receiveWaiting(receive, waitNanos, nanos);
        }
        return action instanceof QueueAction.Poll poll
                ? client.pollWaiting(poll, waitNanos, nanos)
                : client.offerWaiting((QueueAction) action, waitNanos, nanos);
    }

    private static <T extends @Nullable Object> Operation<WriteResult, T> writeOperation(
            GridClient client,
            Action action,
            long nanos,
            Function<WriteResult, T> mapping,
            @Nullable CallbackExecutor callbacks) {
        return new Operation<>(
                client, action.bytes(), nanos, remaining -> client.write(action, remaining), mapping, callbacks);
    }

    /** An operation whose caller blocks and processes the result on its own thread. */
    private static <T> Operation<T, T> blocking(
            GridClient client, long bytes, long nanos, LongFunction<CompletableFuture<T>> request) {
        return new Operation<>(
                client,
                bytes,
                nanos,
                remaining -> {
                    CompletableFuture<T> call = request.apply(remaining);
                    client.awaited(call);
                    return call;
                },
                Function.identity(),
                null);
    }

    private <R, T extends @Nullable Object> Operation<R, T> start(Operation<R, T> operation) {
        if (operation.admit()) {
            creation.send(operation, List.of());
        }
        return operation;
    }

    private <T> T awaitInterruptibly(Operation<T, T> operation, long waitNanos) throws InterruptedException {
        checkNotCallbackThread(client);
        if (Thread.interrupted()) {
            throw new InterruptedException("interrupted before it was sent");
        }
        start(operation);
        // The limit covers the wait, one proposal at its start, and one at its end.
        long nanos = Math.max(0, waitNanos) + 2 * timeoutNanos;
        try {
            return await(operation, nanos);
        } catch (InterruptedException e) {
            operation.withdraw();
        } catch (CancellationException e) {
            Thread.interrupted(); // clear the interrupt that cancelled the call while it waited for admission
            throw new InterruptedException("interrupted before it was sent");
        }
        try {
            T value = awaitUninterruptibly(operation, nanos);
            Thread.currentThread().interrupt();
            return value;
        } catch (CancellationException | NotExecutedException e) {
            Thread.interrupted();
            throw new InterruptedException("interrupted; the operation was not executed");
        } catch (RuntimeException e) {
            Thread.currentThread().interrupt();
            throw e;
        }
    }

    private static <T> T awaitUninterruptibly(Operation<?, T> operation, long nanos) {
        boolean interrupted = false;
        long deadline = System.nanoTime() + nanos;
        try {
            while (true) {
                try {
                    return await(operation, deadline - System.nanoTime());
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static <T> T await(Operation<?, T> operation, long nanos) throws InterruptedException {
        try {
            return operation.get(nanos + GRACE_NANOS, TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException error) {
                throw (RuntimeException) error.fillInStackTrace(); // show the caller's stack, not the event loop's
            }
            throw new IllegalStateException("the call failed with " + e.getCause(), e);
        } catch (TimeoutException e) {
            operation.abandon();
            throw new OperationTimeoutException(
                    "outcome unknown: this node's event loop did not complete the call in time", e);
        }
    }

    /** Whether the current thread is needed to complete calls. */
    static boolean mustNotBlock(GridClient client) {
        return client.onCallbackThread() || LoopThread.current() != null;
    }

    private static void checkNotCallbackThread(GridClient client) {
        if (mustNotBlock(client)) {
            throw new IllegalStateException(
                    "a blocking call on the callback thread would deadlock: use the asynchronous method");
        }
    }
}
