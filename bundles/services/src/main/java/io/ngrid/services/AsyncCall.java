package io.ngrid.services;

import io.ngrid.api.NGridNode;
import io.ngrid.runtime.TraceHook;
import io.ngrid.runtime.Tracing;
import io.ngrid.spi.callback.OutOfMemory;
import io.ngrid.spi.callback.TaskTimer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An asynchronous call that is reissued on the next node if its node closes without executing it. */
final class AsyncCall {
    /** Performs the call on a node. */
    @FunctionalInterface
    interface Body {
        CompletableFuture<?> on(NGridNode node) throws Throwable;

        /** Converts the node's result to the caller's. A dependent future would not pass a cancellation to the node. */
        default @Nullable Object result(@Nullable Object value, NGridNode node) {
            return value;
        }
    }

    private final CurrentNode nodes;
    private final Body body;
    private final long ticket;
    private final long caller = Thread.currentThread().threadId();
    private final long startNanos = System.nanoTime();
    private final long deadlineNanos;
    private final AsyncResult result = new AsyncResult();

    /**
     * The trace context of the caller, because another thread issues a call that has waited for a node. It is dropped at the end of the call,
     * which the timer can keep until its deadline, and with it the classes of an uninstalled tracing bundle.
     */
    private volatile @Nullable Supplier<Runnable> traceContext;

    private volatile TaskTimer.@Nullable Task timeoutTask;
    private volatile @Nullable NGridNode failedOn;

    AsyncCall(CurrentNode nodes, Body body, long timeoutNanos) {
        this.nodes = nodes;
        this.body = body;
        this.ticket = nodes.ticket();
        this.deadlineNanos = startNanos + timeoutNanos;
        TraceHook hook = Tracing.hook();
        this.traceContext = hook == null ? null : hook.capture();
    }

    CompletableFuture<@Nullable Object> result() {
        return result;
    }

    /** The ID of the calling thread. */
    long caller() {
        return caller;
    }

    long ticket() {
        return ticket;
    }

    long deadlineNanos() {
        return deadlineNanos;
    }

    long waitedNanos() {
        return System.nanoTime() - startNanos;
    }

    /** Whether the call already failed on this node because the node was closed. */
    boolean failedOn(NGridNode node) {
        return failedOn == node;
    }

    void setTimeoutTask(TaskTimer.Task timer) {
        timeoutTask = timer;
    }

    void issue(NGridNode node) {
        TaskTimer.Task timer = timeoutTask;
        if (timer != null) {
            timer.cancel();
        }
        result.attempt(() -> {
            CompletableFuture<@Nullable Object> future = call(node);
            var _ = future.whenComplete((value, error) -> onCompletion(node, value, error));
            return future;
        });
    }

    @SuppressWarnings("unchecked") // the caller's future has the same type as the node's
    private CompletableFuture<@Nullable Object> call(NGridNode node) {
        Supplier<Runnable> context = traceContext;
        Runnable leaveContext = context == null ? null : context.get();
        try {
            return (CompletableFuture<@Nullable Object>) body.on(node);
        } catch (Throwable e) {
            return CompletableFuture.failedFuture(e);
        } finally {
            if (leaveContext != null) {
                leaveContext.run();
            }
        }
    }

    void fail(Throwable error) {
        traceContext = null;
        while (true) { // the future that calls this would swallow an error, and the caller would wait forever [D5]
            try {
                result.fail(error);
                return;
            } catch (Error e) {
                OutOfMemory.backOff(e);
            }
        }
    }

    private void onCompletion(NGridNode node, @Nullable Object value, @Nullable Throwable error) {
        Throwable cause = error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
        if (cause != null && RetryingInvocationHandler.isNodeClosed(cause)) { // not executed, so it is safe to retry
            failedOn = node;
            result.discardAttempt();
            nodes.submit(this, node);
        } else if (cause != null) {
            fail(cause);
        } else {
            succeed(node, value);
        }
    }

    private void succeed(NGridNode node, @Nullable Object value) {
        traceContext = null;
        while (true) { // as in fail
            try {
                result.succeed(body.result(value, node));
                return;
            } catch (Error e) {
                OutOfMemory.backOff(e);
            }
        }
    }
}
