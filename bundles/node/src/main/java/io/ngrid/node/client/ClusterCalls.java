package io.ngrid.node.client;

import io.ngrid.api.Codec;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OperationTimeoutException;
import io.ngrid.node.state.Action;
import io.ngrid.node.state.DeliveryAction;
import io.ngrid.node.state.Query;
import io.ngrid.node.state.QueueAction;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.callback.CallbackExecutor;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * How a queue or map reaches the cluster: behind its creation, and for callers that wait, with what api says of time and
 * interruption.
 */
final class ClusterCalls {
    /** How much longer than its time-out a call waits for the event loop to end it; only a stuck loop takes as long. */
    private static final long GRACE_NANOS = 5_000_000_000L;

    private final GridClient client;
    private final @Nullable CallbackExecutor callbacks;
    private final Creation creation;
    private final long timeoutNanos;

    ClusterCalls(GridClient client, Action create, long timeoutNanos, Codec<?>... codecs) {
        this.client = client;
        this.callbacks = client.callbacks();
        this.creation = new Creation(client, create, timeoutNanos, codecs);
        this.timeoutNanos = timeoutNanos;
    }

    /**
     * The feature level for which the keys of this map are encoded. Known without a call but before the first operation on a
     * map that this node has not applied: that one is a read, which comes behind the creation.
     */
    int keyLevel(String map) {
        if (creation.keyLevel() == GridClient.UNKNOWN) {
            read(new Query.MapSize(map));
        }
        return creation.keyLevel();
    }

    /** The feature level for which elements and values are encoded; a node without a cluster waits until it has one. */
    int level(Query any) {
        if (client.level() == GridClient.UNKNOWN) {
            read(any);
        }
        return levelNow();
    }

    /** The same for a call that an interrupt ends. */
    int levelInterruptibly(Query any) throws InterruptedException {
        if (client.level() == GridClient.UNKNOWN) {
            waiting(awaited(client, any.bytes(), timeoutNanos, left -> client.read(any, left)), 0);
        }
        return levelNow();
    }

    /** The same for an asynchronous call, which must not wait. */
    int levelNow() {
        return Math.max(FeatureLevel.FIRST, client.level());
    }

    /** {@code operation.timeout}. */
    long timeoutNanos() {
        return timeoutNanos;
    }

    <T extends @Nullable Object> Operation<GridClient.Done, T> writing(
            Action action, Function<GridClient.Done, T> mapping) {
        return start(new Operation<>(
                client, action.bytes(), timeoutNanos, left -> client.write(action, left), mapping, callbacks));
    }

    <T extends @Nullable Object> Operation<GridClient.Read, T> reading(
            Query query, Function<GridClient.Read, T> mapping) {
        return start(new Operation<>(
                client, query.bytes(), timeoutNanos, left -> client.read(query, left), mapping, callbacks));
    }

    /** A write that brings a key; it is sent when the level of the keys is known. */
    <T extends @Nullable Object> Operation<GridClient.Done, T> writing(
            ByKeyLevel<Action> action, Function<GridClient.Done, T> mapping) {
        return start(new Operation<>(
                client,
                action.any().bytes(),
                timeoutNanos,
                left -> client.write(action.at(creation.keyLevel()), left),
                mapping,
                callbacks));
    }

    /** A read that brings a key; it is sent when the level of the keys is known. */
    <T extends @Nullable Object> Operation<GridClient.Read, T> reading(
            ByKeyLevel<Query> query, Function<GridClient.Read, T> mapping) {
        return start(new Operation<>(
                client,
                query.any().bytes(),
                timeoutNanos,
                left -> client.read(query.at(creation.keyLevel()), left),
                mapping,
                callbacks));
    }

    /** What an asynchronous call sends: it must not wait until the level of the keys is known. */
    <T> ByKeyLevel<T> byKeyLevel(IntFunction<T> made) {
        return ByKeyLevel.of(creation.keyLevel(), made);
    }

    /** A write that ends by its result or deadline, whatever interrupts the thread. */
    GridClient.Done write(Action action) {
        return write(action, timeoutNanos);
    }

    /** A write within a time of its own. */
    GridClient.Done write(Action action, long nanos) {
        refuseCallbackThread(client);
        return uninterruptibly(
                start(awaited(client, action.bytes(), nanos, left -> client.write(action, left))), nanos);
    }

    /** An asynchronous write that comes behind no creation. */
    static <T extends @Nullable Object> CompletableFuture<T> writing(
            GridClient client, Action action, long nanos, Function<GridClient.Done, T> mapping) {
        Operation<GridClient.Done, T> operation = new Operation<>(
                client,
                action.bytes(),
                nanos,
                left -> client.write(action, left),
                mapping,
                client.callbacks());
        if (operation.admit()) {
            operation.send(null);
        }
        return operation;
    }

    /**
     * A follow-up write of NGrid itself, which blocked completions must not delay. It completes on the lane, so neither the mapping nor a
     * dependent stage may run application code: see {@link #callbackExecutor}.
     */
    <T extends @Nullable Object> CompletableFuture<T> writingInternally(
            Action action, Function<GridClient.Done, T> mapping) {
        return start(new Operation<>(
                client, action.bytes(), timeoutNanos, left -> client.write(action, left), mapping, null));
    }

    /** The same without creating a queue or map first. */
    static <T extends @Nullable Object> CompletableFuture<T> writingInternally(
            GridClient client, Action action, long nanos, Function<GridClient.Done, T> mapping) {
        Operation<GridClient.Done, T> operation =
                new Operation<>(client, action.bytes(), nanos, left -> client.write(action, left), mapping, null);
        operation.send(null);
        return operation;
    }

    /** Runs application code on behalf of the current thread. */
    Executor callbackExecutor() {
        CallbackExecutor executor = callbacks;
        long caller = Thread.currentThread().getId();
        return executor == null ? Runnable::run : task -> executor.execute(caller, 0, task);
    }

    /** Waits for a call that consists of several requests. */
    static <T> T call(GridClient client, LongFunction<CompletableFuture<T>> request, long nanos) {
        refuseCallbackThread(client);
        Operation<T, T> operation = awaited(client, 0, nanos, request);
        operation.send(null);
        return uninterruptibly(operation, nanos);
    }

    /** Checks the class lists for a read that does not reach the cluster. */
    void checkClassesLocally() {
        creation.checkClassesLocally();
    }

    /** Sees to it that the queue or map exists, for a step that does not create it; {@code any} is a read of it. */
    void ensureCreated(Query any) {
        if (!creation.isKnownHere()) {
            read(any);
        }
    }

    /** A write that comes behind no creation. */
    static GridClient.Done write(GridClient client, Action action, long nanos) {
        refuseCallbackThread(client);
        Operation<GridClient.Done, GridClient.Done> operation =
                awaited(client, action.bytes(), nanos, left -> client.write(action, left));
        operation.send(null);
        return uninterruptibly(operation, nanos);
    }

    /** A read that comes behind no creation. */
    static GridClient.Read read(GridClient client, Query query, long nanos) {
        refuseCallbackThread(client);
        Operation<GridClient.Read, GridClient.Read> operation =
                awaited(client, query.bytes(), nanos, left -> client.read(query, left));
        operation.send(null);
        return uninterruptibly(operation, nanos);
    }

    GridClient.Read read(Query query) {
        return read(query, timeoutNanos);
    }

    /** A read within a time of its own. */
    GridClient.Read read(Query query, long nanos) {
        refuseCallbackThread(client);
        return uninterruptibly(start(awaited(client, query.bytes(), nanos, left -> client.read(query, left))), nanos);
    }

    GridClient.Done pollWaiting(QueueAction.Poll poll, long waitNanos) throws InterruptedException {
        return waiting(
                awaited(
                        client,
                        poll.bytes(),
                        timeoutNanos,
                        left -> waitNanos > 0 ? client.pollWaiting(poll, waitNanos, left) : client.write(poll, left)),
                waitNanos);
    }

    GridClient.Done receiveWaiting(DeliveryAction.Receive receive, long waitNanos) throws InterruptedException {
        return waiting(
                awaited(
                        client,
                        receive.bytes(),
                        timeoutNanos,
                        left -> waitNanos > 0
                                ? client.receiveWaiting(receive, waitNanos, left)
                                : client.write(receive, left)),
                waitNanos);
    }

    GridClient.Done offerWaiting(QueueAction.Offer offer, long waitNanos) throws InterruptedException {
        return waiting(
                awaited(
                        client,
                        offer.bytes(),
                        timeoutNanos,
                        left -> waitNanos > 0
                                ? client.offerWaiting(offer, waitNanos, left)
                                : client.write(offer, left)),
                waitNanos);
    }

    /** A call whose thread waits for it, and goes on with the answer itself. */
    private static <T> Operation<T, T> awaited(
            GridClient client, long bytes, long nanos, LongFunction<CompletableFuture<T>> request) {
        return new Operation<>(
                client,
                bytes,
                nanos,
                left -> {
                    CompletableFuture<T> call = request.apply(left);
                    client.awaited(call);
                    return call;
                },
                Function.identity(),
                null);
    }

    private <R, T extends @Nullable Object> Operation<R, T> start(Operation<R, T> operation) {
        if (operation.admit()) {
            creation.send(operation);
        }
        return operation;
    }

    private <T> T waiting(Operation<T, T> operation, long waitNanos) throws InterruptedException {
        refuseCallbackThread(client);
        if (Thread.interrupted()) {
            throw new InterruptedException("interrupted before it was sent");
        }
        start(operation);
        long nanos = Math.max(0, waitNanos) + 2 * timeoutNanos; // the wait, and a proposal when it begins and ends
        try {
            return result(operation, nanos);
        } catch (InterruptedException e) {
            operation.withdraw();
        } catch (CancellationException e) {
            Thread.interrupted(); // the interrupt that withdrew it while it waited to be admitted
            throw new InterruptedException("interrupted before it was sent");
        }
        try {
            T value = uninterruptibly(operation, nanos);
            Thread.currentThread().interrupt();
            return value;
        } catch (CancellationException | NotExecutedException e) {
            Thread.interrupted();
            throw new InterruptedException("interrupted, and not executed");
        } catch (RuntimeException e) {
            Thread.currentThread().interrupt();
            throw e;
        }
    }

    private static <T> T uninterruptibly(Operation<?, T> operation, long nanos) {
        boolean interrupted = false;
        long end = System.nanoTime() + nanos;
        try {
            while (true) {
                try {
                    return result(operation, end - System.nanoTime());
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

    private static <T> T result(Operation<?, T> operation, long nanos) throws InterruptedException {
        try {
            return operation.get(nanos + GRACE_NANOS, java.util.concurrent.TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException error) {
                throw (RuntimeException) error.fillInStackTrace(); // the caller's, not the event loop's
            }
            throw new IllegalStateException("a call ended with " + e.getCause(), e);
        } catch (TimeoutException e) {
            operation.abandon();
            throw new OperationTimeoutException("outcome unknown: this node did not answer in time", e);
        }
    }

    private static void refuseCallbackThread(GridClient client) {
        if (client.onCallbackThread()) {
            throw new IllegalStateException("the callback thread would wait for itself: use the asynchronous method");
        }
    }
}
