package io.ngrid.amqp.grid;

import io.ngrid.api.NGridNode;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.OverloadedException;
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
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The node that a server currently uses. Calls wait without a thread while there is no node or no quorum, for as long as
 * that takes, and are repeated if one of the two has kept them from being executed.
 *
 * <p>All methods are thread-safe, and only {@link #close} blocks. Functions never run on the calling thread, and calls are
 * not ordered. Futures complete on any thread, and fail with the function's own exception. Cancelling one prevents further
 * attempts.
 */
public final class Grid implements AutoCloseable {
    private static final long RETRY_MILLIS = 50;
    private static final int BLOCKING_THREADS = 16;

    /** An overload can also be a limit of the cluster, which waiting does not remove. */
    private static final int MAX_OVERLOADS = 20;

    private final ThreadPoolExecutor starters =
            Threads.pool("call", Math.max(2, Runtime.getRuntime().availableProcessors()));
    private final ThreadPoolExecutor blockers = Threads.pool("blocking", BLOCKING_THREADS);
    private final ScheduledThreadPoolExecutor timer = Threads.timer("retry");
    private final List<Consumer<NGridNode>> listeners = new CopyOnWriteArrayList<>();

    // Guarded by this.
    private final Set<Call<?>> waiting = new LinkedHashSet<>();
    private boolean scheduled;
    private boolean closed;

    private volatile @Nullable NGridNode node;

    /** Uses a node from now on, in place of the previous one. */
    public void bind(NGridNode next) {
        synchronized (this) {
            if (next.equals(node)) {
                return;
            }
            node = next;
        }
        listeners.forEach(listener -> listener.accept(next));
    }

    /** Stops using a node, if it is the current one. */
    public synchronized void unbind(NGridNode previous) {
        if (previous.equals(node)) {
            node = null;
        }
    }

    /** Returns the current node, if any. */
    public @Nullable NGridNode node() {
        return node;
    }

    /**
     * Adds a listener for each later node. It runs inside {@link #bind}, and must neither block nor throw.
     *
     * @return what removes the listener
     */
    public Runnable onNode(Consumer<NGridNode> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /**
     * Starts an asynchronous operation. The function may compute, but must not wait for the cluster. Cancelling the result
     * also cancels the function's future.
     */
    public <T extends @Nullable Object> CompletableFuture<T> call(Function<NGridNode, CompletableFuture<T>> operation) {
        return new Call<>(starters, operation, Grid::isUnavailable).start();
    }

    /** Runs a function that waits for the cluster, on one of a few threads that all connections share. */
    public <T extends @Nullable Object> CompletableFuture<T> blocking(Function<NGridNode, T> operation) {
        return new Call<T>(blockers, completed(operation), Grid::isUnavailable).start();
    }

    /** Like {@link #blocking}, for a function that is also safe to repeat after an unknown outcome. */
    public <T extends @Nullable Object> CompletableFuture<T> idempotent(Function<NGridNode, T> operation) {
        int[] overloads = {0};
        Predicate<Throwable> repeats = failure -> isUnavailable(failure)
                || failure instanceof OutcomeUnknownException
                || (failure instanceof OverloadedException && ++overloads[0] < MAX_OVERLOADS);
        return new Call<T>(blockers, completed(operation), repeats).start();
    }

    /** Returns a future that completes after a delay, or fails if this object is closed. */
    public CompletableFuture<@Nullable Void> after(Duration delay) {
        CompletableFuture<@Nullable Void> due = new CompletableFuture<>();
        try {
            var unused = timer.schedule(() -> due.complete(null), delay.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            due.completeExceptionally(stopped());
        }
        return due;
    }

    /** Returns the exception with which a future has failed, without the wrapper that dependent stages add. */
    public static Throwable cause(Throwable failure) {
        Throwable cause = failure.getCause();
        return failure instanceof CompletionException && cause != null ? cause(cause) : failure;
    }

    private static <T extends @Nullable Object> Function<NGridNode, CompletableFuture<T>> completed(
            Function<NGridNode, T> operation) {
        return current -> CompletableFuture.completedFuture(operation.apply(current));
    }

    private static boolean isUnavailable(Throwable failure) {
        return failure instanceof NoQuorumException || failure instanceof NodeClosedException;
    }

    private static NodeClosedException stopped() {
        return new NodeClosedException("not executed: the AMQP server has stopped");
    }

    private @Nullable NGridNode serving() {
        NGridNode current = node;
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
            var unused = timer.schedule(this::resume, RETRY_MILLIS, TimeUnit.MILLISECONDS);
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
            node = null;
            abandoned = List.copyOf(waiting);
            waiting.clear();
        }
        abandoned.forEach(call -> call.result.completeExceptionally(stopped()));
        Threads.stop(timer, starters, blockers);
    }

    private final class Call<T extends @Nullable Object> {
        final CompletableFuture<T> result = new CompletableFuture<>();
        private final Executor executor;
        private final Function<NGridNode, CompletableFuture<T>> operation;
        private final Predicate<Throwable> repeats;
        private volatile @Nullable CompletableFuture<T> attempt;

        Call(Executor executor, Function<NGridNode, CompletableFuture<T>> operation, Predicate<Throwable> repeats) {
            this.executor = executor;
            this.operation = operation;
            this.repeats = repeats;
        }

        CompletableFuture<T> start() {
            var unused = result.whenComplete((value, failure) -> passOnCancellation());
            submit();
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
                NGridNode current = serving();
                if (current == null) {
                    park(this);
                    return;
                }
                CompletableFuture<T> started = operation.apply(current);
                attempt = started;
                passOnCancellation();
                var unused = started.whenComplete((value, failure) -> {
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
