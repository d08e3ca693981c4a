package io.ngrid.node.client;

import io.ngrid.api.OverloadedException;
import io.ngrid.node.client.HeldCalls.Call;
import io.ngrid.node.rpc.Request;
import io.ngrid.spi.callback.OutOfMemory;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the operations of a node that wait for a {@link Prerequisite}. Later operations of the same thread, or on the same queue, topic or map, wait
 * behind them, so that all are sent in call order [S1]. Other operations are not delayed. Thread-safe.
 */
public final class CallOrder {
    // Guarded by this.
    private final HeldCalls held = new HeldCalls();
    private volatile int count;
    private long bytes;
    private @Nullable Thread releasing;

    /** Completes at the end of the current or next release. It exists only if a caller waits for it. */
    private @Nullable CompletableFuture<Boolean> released;

    /** Whether every operation without a prerequisite would be sent immediately. */
    boolean isEmpty() {
        return count == 0;
    }

    /** Sends an operation that is ordered only after the others of its thread. Flow control does not block it here. */
    void send(GridClient client, Operation<?, ?> operation) {
        send(client, operation, List.of(), List.of(), null);
    }

    /**
     * Sends an operation now or later, or fails it if a prerequisite fails.
     *
     * @param names the queues, topics and maps that it uses
     * @param onUnknownName see {@link Operation#send}
     */
    void send(
            GridClient client,
            Operation<?, ?> operation,
            List<String> names,
            List<Prerequisite> prerequisites,
            @Nullable Runnable onUnknownName) {
        if (prerequisites.isEmpty() && isEmpty()) {
            operation.send(onUnknownName);
            return;
        }
        Call call = new Call(operation, names, prerequisites, onUnknownName);
        if (mustWait(call)) {
            if (!names.isEmpty()) {
                awaitIfBacklogged(client, call);
            }
            awaitRelease(client, operation.remainingNanos());
            operation.defer();
        }
        boolean waits;
        synchronized (this) {
            waits = mustWait(call);
            if (waits
                    && count < GridClient.MAX_PENDING_CALLS
                    && bytes + operation.bytes() <= GridClient.MAX_PENDING_BYTES) {
                held.add(call);
                count++;
                bytes += operation.bytes();
                return;
            }
        }
        if (waits) {
            operation.fail(
                    new OverloadedException(
                            "not executed: " + GridClient.MAX_PENDING_CALLS + " calls, or "
                                    + GridClient.MAX_PENDING_BYTES
                                    + " bytes, are already waiting for their queue or map to be created; retry when they have completed"));
        } else {
            sendOrFail(call);
        }
    }

    private synchronized boolean mustWait(Call call) {
        return held.mustWait(call);
    }

    /** Throws an error only before it has sent anything. */
    private static void sendOrFail(Call call) {
        Supplier<RuntimeException> failure = call.failure();
        if (failure != null) {
            call.operation.fail(failure.get());
        } else if (call.hasPrerequisites() && call.operation.remainingNanos() <= 0) {
            call.operation.fail(
                    new OverloadedException(
                            "not executed: the call's timeout has elapsed while it waited for the creation of a queue, topic or map. Retry the call, or raise operation.timeout"));
        } else {
            call.operation.send(call.onUnknownName);
        }
    }

    /** Blocks a caller as the node's admission would, because the held operations later bypass it [R8]. An interrupt ends the wait. */
    private void awaitIfBacklogged(GridClient client, Call call) {
        try {
            while (true) {
                CompletableFuture<Boolean> progress;
                long backlog;
                synchronized (this) {
                    if (isEmpty() || !mustWait(call)) {
                        return;
                    }
                    progress = released();
                    backlog = bytes + count * Request.OVERHEAD_BYTES;
                }
                if (!client.awaitBacklog(backlog, progress, call.operation.remainingNanos())) {
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A release usually runs on the completion lane. A caller in a tight loop could keep it busy forever, so that no call would complete. */
    private void awaitRelease(GridClient client, long nanos) {
        CompletableFuture<Boolean> end;
        synchronized (this) {
            if (releasing == null || releasing == Thread.currentThread() || ClusterCalls.mustNotBlock(client)) {
                return;
            }
            end = released();
        }
        if (client.onApplicationLoop()) {
            return;
        }
        try {
            var _ = end.get(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            // The operation is held like any other, and then times out.
        }
    }

    private CompletableFuture<Boolean> released() {
        if (released == null) {
            released = new CompletableFuture<>();
        }
        return released;
    }

    /**
     * Ends a prerequisite, and sends or fails the operations that no longer have to wait. If another thread is doing that, it takes them over.
     *
     * @param failure see {@link Prerequisite#complete}
     */
    void release(Prerequisite prerequisite, @Nullable Supplier<RuntimeException> failure) {
        synchronized (this) {
            prerequisite.setOutcome(failure);
            held.onDone(prerequisite);
            if (releasing != null) {
                return;
            }
            releasing = Thread.currentThread();
        }
        CompletableFuture<Boolean> end;
        try {
            for (Call call = nextDue(null); call != null; call = nextDue(call)) {
                release(call);
            }
        } finally {
            synchronized (this) {
                releasing = releasing == Thread.currentThread() ? null : releasing;
                end = released;
                released = null;
            }
            if (end != null) {
                end.complete(true);
            }
        }
    }

    /** Removes the call that has just been released, if any. Ends the release if no other is due. */
    private synchronized @Nullable Call nextDue(@Nullable Call previous) {
        if (previous != null) {
            held.removeDue(previous);
            count--;
            bytes -= previous.operation.bytes();
        }
        Call next = held.firstDue();
        if (next == null) {
            releasing = null;
        }
        return next;
    }

    private static void release(Call call) {
        while (true) {
            try {
                try {
                    sendOrFail(call);
                } catch (RuntimeException e) {
                    // Its caller has returned, and the later operations must not wait forever.
                    call.operation.fail(e);
                }
                return;
            } catch (Error e) {
                OutOfMemory.backOff(e);
            }
        }
    }
}
