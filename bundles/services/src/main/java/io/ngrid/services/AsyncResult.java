package io.ngrid.services;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The future that the caller of a service holds. While a node has the call, that node's future decides whether the caller may cancel or
 * complete it: only the node can keep the elements of a poll from being lost.
 */
final class AsyncResult extends CompletableFuture<@Nullable Object> {
    private final Object lock = new Object();

    /** Yields the node's future when the node has accepted the call; null while the call waits for a node. */
    private @Nullable CompletableFuture<CompletableFuture<@Nullable Object>> attempt;

    private boolean endedByCaller;

    /** Makes the call on a node, unless the caller has ended it while it waited. */
    void attempt(Supplier<CompletableFuture<@Nullable Object>> call) {
        CompletableFuture<CompletableFuture<@Nullable Object>> accepted = new CompletableFuture<>();
        synchronized (lock) {
            if (endedByCaller || isDone()) {
                return;
            }
            attempt = accepted;
        }
        accepted.complete(call.get());
    }

    /** The node has closed without executing the call. */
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
        return end(node -> node.cancel(interrupt), () -> super.cancel(interrupt), false);
    }

    @Override
    public boolean complete(@Nullable Object value) {
        return end(node -> node.complete(value), () -> super.complete(value), true);
    }

    @Override
    public boolean completeExceptionally(Throwable error) {
        Objects.requireNonNull(error, "error");
        return end(node -> node.completeExceptionally(error), () -> super.completeExceptionally(error), true);
    }

    /** The inherited method bypasses {@link #complete}. */
    @Override
    public CompletableFuture<@Nullable Object> completeAsync(
            Supplier<? extends @Nullable Object> supplier, Executor executor) {
        var unused = supplyAsync(supplier, executor)
                .handle((value, error) -> error == null ? complete(value) : completeExceptionally(error));
        return this;
    }

    private boolean end(Predicate<CompletableFuture<@Nullable Object>> onNode, BooleanSupplier here, boolean retry) {
        CompletableFuture<CompletableFuture<@Nullable Object>> current;
        synchronized (lock) {
            current = attempt;
            endedByCaller |= current == null;
        }
        if (current == null) {
            return here.getAsBoolean();
        }
        if (!current.isDone()) { // submission can block, and the JDK has only one thread for all timeouts
            if (retry) {
                var unused = current.thenRun(() -> end(onNode, here, true));
            }
            return false;
        }
        boolean ended = onNode.test(current.join());
        if (ended) {
            boolean unused = here.getAsBoolean(); // the node's future has usually completed this one already
        }
        return ended;
    }
}
