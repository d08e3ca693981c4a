package io.ngrid.services;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The future returned to the caller of a service. While a node holds the call, that node's future decides whether the
 * caller may cancel or complete it, because only the node can prevent polled elements from being lost.
 */
final class AsyncResult extends CompletableFuture<@Nullable Object> {
    private final Object lock = new Object();

    /**
     * Completes with the node's future once the node has accepted the call. Null while the call is waiting for a node.
     */
    private @Nullable CompletableFuture<CompletableFuture<@Nullable Object>> attempt;

    private boolean completedByCaller;

    /** Issues the call on a node, unless the caller completed or cancelled it while it was waiting. */
    void attempt(Supplier<CompletableFuture<@Nullable Object>> call) {
        CompletableFuture<CompletableFuture<@Nullable Object>> accepted = new CompletableFuture<>();
        synchronized (lock) {
            if (completedByCaller || isDone()) {
                return;
            }
            attempt = accepted;
        }
        accepted.complete(call.get());
    }

    /** Records that the node closed without executing the call. */
    void discardAttempt() {
        synchronized (lock) {
            attempt = null;
        }
    }

    void succeed(@Nullable Object value) {
        super.complete(value);
    }

    void fail(Throwable error) {
        super.completeExceptionally(error);
    }

    @Override
    public boolean cancel(boolean interrupt) {
        return finish(node -> node.cancel(interrupt), () -> super.cancel(interrupt), false);
    }

    @Override
    public boolean complete(@Nullable Object value) {
        return finish(node -> node.complete(value), () -> super.complete(value), true);
    }

    @Override
    public boolean completeExceptionally(Throwable error) {
        Objects.requireNonNull(error, "error");
        return finish(node -> node.completeExceptionally(error), () -> super.completeExceptionally(error), true);
    }

    /** The inherited method bypasses {@link #complete}. */
    @Override
    public CompletableFuture<@Nullable Object> completeAsync(
            Supplier<? extends @Nullable Object> supplier, Executor executor) {
        var _ = supplyAsync(supplier, executor)
                .handle((value, error) -> error == null ? complete(value) : completeExceptionally(error));
        return this;
    }

    private boolean finish(
            Predicate<CompletableFuture<@Nullable Object>> onNode, BooleanSupplier locally, boolean retry) {
        CompletableFuture<CompletableFuture<@Nullable Object>> current;
        synchronized (lock) {
            current = attempt;
            completedByCaller |= current == null;
        }
        if (current == null) {
            return locally.getAsBoolean();
        }
        if (!current.isDone()) { // submission can block, and the JDK has only one thread for all timeouts
            if (retry) {
                var _ = current.thenRun(() -> finish(onNode, locally, true));
            }
            return false;
        }
        boolean finished = onNode.test(current.join());
        if (finished) {
            boolean unused = locally.getAsBoolean(); // the node's future has usually completed this one already
        }
        return finished;
    }
}
