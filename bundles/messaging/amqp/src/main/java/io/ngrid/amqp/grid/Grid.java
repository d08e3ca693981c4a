package io.ngrid.amqp.grid;

import io.ngrid.api.NGridNode;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.OverloadedException;
import io.ngrid.spi.callback.LoopThread;
import io.ngrid.spi.callback.TaskTimer;
import io.ngrid.spi.gateway.GatewayHost;
import io.ngrid.spi.gateway.GatewayNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The node that a server currently uses. Calls wait without a thread while there is no node or no quorum, for as long as
 * that takes, and are repeated if one of the two has kept them from being executed.
 *
 * <p>All methods are thread-safe, and only {@link #close} blocks. A connection's loop runs a quick function itself while the node has capacity; all others run on a pool.
 * Calls are not ordered. Futures complete on any thread, and fail with the function's own exception. Cancelling one prevents further
 * attempts.
 */
public final class Grid implements NodeAccess, AutoCloseable {
    private static final long RETRY_MILLIS = 50;

    private static final int BLOCKING_THREADS = 16;

    /** A loop starts at most this number of operations, or converts this number of messages, in one function. */
    public static final int MAX_QUICK = 64;

    /** An overload can also be a limit of the cluster, which waiting does not remove. */
    private static final int MAX_OVERLOADS = 20;

    private static final int COMPUTING_THREADS =
            Math.max(2, Runtime.getRuntime().availableProcessors());

    // Sends can block while the node has too many pending calls, and selectors can be slow. Neither may delay a
    // settlement.
    private final ThreadPoolExecutor senders = CallPools.pool("send", COMPUTING_THREADS);
    private final ThreadPoolExecutor converters = CallPools.pool("convert", COMPUTING_THREADS);
    private final ThreadPoolExecutor files = CallPools.pool("file", 1);
    private final ThreadPoolExecutor starters = CallPools.pool("call", COMPUTING_THREADS);
    private final ThreadPoolExecutor blockers = CallPools.pool("blocking", BLOCKING_THREADS);
    private final TaskTimer timer = new TaskTimer("ngrid-amqp-retry");
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final SharedCatchUp sharedCatchUp = new SharedCatchUp(this);

    // Guarded by this.
    private final Set<Call<?>> waiting = new LinkedHashSet<>();
    private boolean scheduled;
    private boolean closed;

    private volatile @Nullable GatewayHost host;

    /**
     * Uses a node from now on, in place of the previous one.
     *
     * @throws IllegalArgumentException if NGrid has not provided the node
     */
    public void bind(NGridNode node) {
        if (!(node instanceof GatewayHost next)) {
            throw new IllegalArgumentException(
                    "The AMQP server cannot use a " + node.getClass().getName()
                            + ": pass the node that NGridNodes, TestNode or the service registry has returned, without a wrapper");
        }
        synchronized (this) {
            if (next.equals(host)) {
                return;
            }
            host = next;
        }
        listeners.forEach(Runnable::run);
    }

    /** Stops using a node, if it is the current one. */
    public synchronized void unbind(NGridNode previous) {
        if (previous instanceof GatewayHost bound && bound.equals(host)) {
            host = null;
        }
    }

    @Override
    public @Nullable GatewayNode node() {
        GatewayHost current = host;
        return current == null ? null : current.gateway();
    }

    /**
     * Adds a listener for each later node. It runs inside {@link #bind}, and must neither block nor throw.
     *
     * @return what removes the listener
     */
    public Runnable onNode(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /**
     * Starts a receive, settlement or wait. The function must be quick, and must not wait for the cluster. Cancelling the result
     * also cancels the function's future.
     */
    public <T extends @Nullable Object> CompletableFuture<T> call(
            Function<GatewayNode, CompletableFuture<T>> operation) {
        return call(1, operation);
    }

    @Override
    public <T extends @Nullable Object> CompletableFuture<T> call(
            int count, Function<GatewayNode, CompletableFuture<T>> operation) {
        return new Call<>(starters, operation, Grid::isUnavailable).start(node -> count <= MAX_QUICK);
    }

    @Override
    public <T> CompletableFuture<T> renew(Function<GatewayNode, CompletableFuture<T>> renewals) {
        GatewayNode node = serving();
        return node == null
                ? CompletableFuture.failedFuture(new NoQuorumException("not executed: no node can serve"))
                : CompletableFuture.completedFuture(node).thenComposeAsync(renewals, task -> timer.schedule(0, task));
    }

    /**
     * Like {@link #call(Function)}, for a function that converts messages and stores them.
     *
     * @param isQuick whether a loop may run the function
     */
    public <T extends @Nullable Object> CompletableFuture<T> send(
            Predicate<GatewayNode> isQuick, Function<GatewayNode, CompletableFuture<T>> operation) {
        return new Call<>(senders, operation, Grid::isUnavailable).start(isQuick);
    }

    /** Returns the threads that convert received elements and evaluate selectors, so that other completions need not wait. */
    public Executor converters() {
        return converters;
    }

    /** Returns the thread that writes and closes temporary files. */
    public Executor files() {
        return files;
    }

    /** Runs a function that waits for the cluster, on one of a few threads that all connections share. */
    public <T extends @Nullable Object> CompletableFuture<T> blocking(Function<GatewayNode, T> operation) {
        return new Call<T>(blockers, completed(operation), Grid::isUnavailable).start(node -> false);
    }

    /** Like {@link #blocking}, for a function that is also safe to repeat after an unknown outcome. */
    public <T extends @Nullable Object> CompletableFuture<T> idempotent(Function<GatewayNode, T> operation) {
        int[] overloads = {0};
        Predicate<Throwable> repeats = failure -> isUnavailable(failure)
                || failure instanceof OutcomeUnknownException
                || (failure instanceof OverloadedException && ++overloads[0] < MAX_OVERLOADS);
        return new Call<T>(blockers, completed(operation), repeats).start(node -> false);
    }

    @Override
    public CompletableFuture<GatewayNode> sharedCatchUp() {
        return sharedCatchUp.join();
    }

    /** Returns the node once its replica has every write that was acknowledged before this call. */
    public CompletableFuture<GatewayNode> catchUp() {
        return idempotent(node -> {
            node.catchUp();
            return node;
        });
    }

    /** Returns a future that completes after a delay, or fails if this object is closed. */
    public CompletableFuture<@Nullable Void> after(Duration delay) {
        CompletableFuture<@Nullable Void> due = new CompletableFuture<>();
        timer.schedule(delay.toNanos(), () -> due.complete(null));
        if (timer.isClosed()) {
            due.completeExceptionally(stopped());
        }
        return due;
    }

    /** Returns the exception with which a future has failed, without the wrapper that dependent stages add. */
    public static Throwable cause(Throwable failure) {
        Throwable cause = failure.getCause();
        return failure instanceof CompletionException && cause != null ? cause(cause) : failure;
    }

    private static <T extends @Nullable Object> Function<GatewayNode, CompletableFuture<T>> completed(
            Function<GatewayNode, T> operation) {
        return current -> CompletableFuture.completedFuture(operation.apply(current));
    }

    private static boolean isUnavailable(Throwable failure) {
        return failure instanceof NoQuorumException || failure instanceof NodeClosedException;
    }

    private static NodeClosedException stopped() {
        return new NodeClosedException("not executed: the AMQP server has stopped");
    }

    /** Returns the current node if it can commit. */
    public @Nullable GatewayNode serving() {
        GatewayNode current = node();
        return current != null && current.canServe() ? current : null;
    }

    private void park(Call<?> call) {
        synchronized (this) {
            if (!closed) {
                waiting.add(call);
                scheduleResumption();
                return;
            }
        }
        call.result.completeExceptionally(stopped());
    }

    private synchronized void scheduleResumption() {
        if (!scheduled && !waiting.isEmpty()) {
            timer.schedule(TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS), this::resume);
            scheduled = true;
        }
    }

    private void resume() {
        List<Call<?>> due = new ArrayList<>();
        synchronized (this) {
            scheduled = false;
            waiting.removeIf(call -> call.result.isDone());
            if (serving() != null) {
                due.addAll(waiting);
                waiting.clear();
            }
            scheduleResumption();
        }
        due.forEach(Call::submit);
    }

    /** Fails the calls that are waiting, and waits briefly for those that are running. It does not close the node. */
    @Override
    public void close() {
        List<Call<?>> abandoned;
        synchronized (this) {
            closed = true;
            host = null;
            abandoned = List.copyOf(waiting);
            waiting.clear();
        }
        abandoned.forEach(call -> call.result.completeExceptionally(stopped()));
        timer.close();
        CallPools.stop(senders, converters, files, starters, blockers);
    }

    private final class Call<T extends @Nullable Object> {
        final CompletableFuture<T> result = new CompletableFuture<>();
        private final Executor executor;
        private final Function<GatewayNode, CompletableFuture<T>> operation;
        private final Predicate<Throwable> repeats;
        private volatile @Nullable CompletableFuture<T> attempt;

        Call(Executor executor, Function<GatewayNode, CompletableFuture<T>> operation, Predicate<Throwable> repeats) {
            this.executor = executor;
            this.operation = operation;
            this.repeats = repeats;
        }

        CompletableFuture<T> start(Predicate<GatewayNode> isQuick) {
            var _ = result.whenComplete((value, failure) -> passOnCancellation());
            GatewayNode current = LoopThread.current() == null ? null : node();
            if (current != null && isQuick.test(current) && current.hasCapacity()) {
                run();
            } else {
                submit();
            }
            return result;
        }

        private void passOnCancellation() {
            CompletableFuture<T> running = attempt;
            if (running != null && result.isCancelled()) {
                running.cancel(false);
            }
        }

        void submit() {
            try {
                executor.execute(this::run);
            } catch (RejectedExecutionException e) {
                result.completeExceptionally(stopped());
            }
        }

        private void run() {
            if (result.isDone()) {
                return;
            }
            try {
                GatewayNode current = serving();
                if (current == null) {
                    park(this);
                    return;
                }
                CompletableFuture<T> started = operation.apply(current);
                attempt = started;
                passOnCancellation();
                var _ = started.whenComplete((value, failure) -> {
                    if (failure == null) {
                        result.complete(value);
                    } else {
                        failed(cause(failure));
                    }
                });
            } catch (RuntimeException | Error e) {
                failed(cause(e));
            }
        }

        private void failed(Throwable failure) {
            if (repeats.test(failure)) {
                park(this);
            } else {
                result.completeExceptionally(failure);
            }
        }
    }
}
