package io.ngrid.node.client;

import io.ngrid.api.CodecException;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OverloadedException;
import io.ngrid.node.client.GridClient.ReadResult;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.Result;
import io.ngrid.runtime.worker.Consumption;
import io.ngrid.spi.callback.CallbackExecutor;
import io.ngrid.spi.callback.LoopThread;
import io.ngrid.spi.callback.OutOfMemory;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * An operation on a queue or map, which may be queued until that object is created. Cancelling it stops the wait, not
 * the operation.
 *
 * @param <R> the cluster's result
 * @param <T> the value returned to the caller
 */
public final class Operation<R, T extends @Nullable Object> extends CompletableFuture<T> {
    private final GridClient client;
    private final Function<R, T> mapping;
    private final long bytes;
    private final long deadline;
    private final long caller = Thread.currentThread().threadId();
    private final @Nullable CallbackExecutor callbacks;
    private final @Nullable Executor loop = LoopThread.current();

    /** Null once the operation is answered or has failed. */
    private @Nullable LongFunction<CompletableFuture<R>> request;

    /** Whether a thread is submitting it. That thread then also withdraws or abandons it. */
    private boolean sending;

    private boolean withdrawn;
    private boolean abandoned;
    private @Nullable CompletableFuture<R> sent;

    /**
     * Creates an operation without sending it.
     *
     * @param bytes its size, counted while it is queued
     * @param request sends it, given the remaining timeout in nanoseconds
     * @param callbacks runs the mapping and completes this future; null if neither runs application code
     */
    Operation(
            GridClient client,
            long bytes,
            long timeoutNanos,
            LongFunction<CompletableFuture<R>> request,
            Function<R, T> mapping,
            @Nullable CallbackExecutor callbacks) {
        Consumption.beforeCall();
        this.callbacks = callbacks;
        this.client = client;
        this.bytes = bytes;
        this.deadline = System.nanoTime() + timeoutNanos;
        this.request = request;
        this.mapping = mapping;
    }

    long bytes() {
        return bytes;
    }

    /** The ID of the thread that has made the call. */
    long caller() {
        return caller;
    }

    long remainingNanos() {
        return deadline - System.nanoTime();
    }

    /** Called when it has to wait in the {@link CallOrder}. The caller of a blocking operation cannot proceed meanwhile. */
    void defer() {
        if (callbacks != null) {
            client.deferred(this);
        }
    }

    /** Called before it is sent. Fails it and returns false if too many completions are pending. */
    boolean admit() {
        if (callbacks != null) {
            try {
                callbacks.admit(remainingNanos());
            } catch (OverloadedException e) {
                completeExceptionally(e);
                return false;
            }
        }
        return true;
    }

    /**
     * Sends the operation.
     *
     * @param onUnknownName runs instead of completing it if the queue or map does not exist; may be null
     */
    void send(@Nullable Runnable onUnknownName) {
        LongFunction<CompletableFuture<R>> submit;
        synchronized (this) {
            submit = request;
            if (withdrawn || submit == null || isDone()) {
                return;
            }
            sending = true;
        }
        CompletableFuture<R> call = null;
        try { // outside the monitor, because it can wait for admission
            call = submit.apply(Math.max(1, remainingNanos()));
        } catch (CodecException | NotExecutedException | IllegalArgumentException e) {
            // The key format of the map, the feature level or the length of a name rules it out.
            call = CompletableFuture.failedFuture(e);
        } finally {
            onSent(call);
        }
        if (callbacks != null || loop != null) {
            client.awaited(call); // its result only wakes the executor, so it can bypass the completion lane
        }
        while (true) { // it has been sent, so this method must not fail [D5]
            try {
                call.whenComplete((answer, error) -> onCompleted(answer, error, onUnknownName));
                return;
            } catch (Error e) {
                OutOfMemory.backOff(e);
            }
        }
    }

    /** Takes null if the submission has failed. */
    private void onSent(@Nullable CompletableFuture<R> call) {
        boolean abandon;
        synchronized (this) {
            sending = false;
            sent = call;
            if (!withdrawn) {
                return;
            }
            abandon = abandoned;
        }
        while (true) { // it may have been sent, so this method must not fail [D5]
            try {
                withdraw(call, abandon);
                return;
            } catch (Error e) {
                OutOfMemory.backOff(e);
            }
        }
    }

    /** The future that calls this would swallow an error, and the operation would never complete [D5]. */
    private void onCompleted(R answer, @Nullable Throwable error, @Nullable Runnable onUnknownName) {
        while (true) {
            try {
                if (error != null) {
                    fail(error instanceof CompletionException e && e.getCause() != null ? e.getCause() : error);
                } else if (onUnknownName != null && isUnknownName(answer) && detach()) {
                    onUnknownName.run();
                } else {
                    deliver(answer);
                }
                return;
            } catch (Error e) {
                OutOfMemory.backOff(e);
            }
        }
    }

    private void completeWithError(Throwable error) {
        while (true) {
            try {
                completeExceptionally(error);
                return;
            } catch (Error e) {
                OutOfMemory.backOff(e);
            }
        }
    }

    /** Fails it without running application code on a thread of the node. */
    void fail(Throwable error) {
        synchronized (this) {
            request = null;
        }
        if (callbacks == null || caller == Thread.currentThread().threadId()) {
            completeExceptionally(error);
        } else {
            callbacks.execute(caller, bytes, () -> completeWithError(error));
        }
    }

    private void deliver(R answer) {
        if (loop != null && sizeOf(answer) <= LoopThread.MAX_BYTES && tryExecute(loop, () -> map(answer))) {
            return;
        }
        if (callbacks == null) {
            map(answer);
        } else if (answer instanceof ReadResult && callbacks.shouldShed(caller)) {
            detach();
            fail(callbacks.overloaded());
        } else {
            callbacks.execute(caller, bytes + sizeOf(answer), () -> map(answer));
        }
    }

    /** Returns false if the loop has stopped. */
    static boolean tryExecute(Executor loop, Runnable task) {
        try {
            loop.execute(task);
            return true;
        } catch (RejectedExecutionException stopped) {
            return false;
        }
    }

    private static long sizeOf(Object answer) {
        if (answer instanceof GridClient.WriteResult response) {
            return sizeOf(
                    response.bodies(), response.result() instanceof Result.Previous previous ? previous.value() : null);
        }
        ReadResult read = (ReadResult) answer;
        return sizeOf(read.bodies(), read.answer() instanceof Answer.Value found ? found.value() : null);
    }

    private static long sizeOf(List<byte[]> bodies, byte @Nullable [] value) {
        long size = value == null ? 0 : value.length;
        for (int i = 0; i < bodies.size(); i++) {
            size += bodies.get(i).length;
        }
        return size;
    }

    private void map(R answer) {
        try {
            complete(mapping.apply(answer));
        } catch (Throwable e) { // includes Errors from the codec, or the caller would wait forever
            completeWithError(e);
        }
        release(answer);
    }

    /** A caller can keep many futures, which must not keep their encoded requests and results. Polled elements can still be abandoned. */
    private synchronized void release(R answer) {
        request = null;
        if (!(answer instanceof GridClient.WriteResult write && write.result() instanceof Result.Polled)) {
            sent = null;
        }
    }

    /** See {@link GridClient#withdraw}. */
    public void withdraw() {
        withdraw(false);
    }

    /** The caller will not use the result: withdraws the call if possible; otherwise polled elements become dead letters. At most once. */
    public void abandon() {
        withdraw(true);
    }

    private void withdraw(boolean abandon) {
        CompletableFuture<R> call;
        synchronized (this) {
            withdrawn = true;
            abandoned |= abandon;
            if (sending) {
                return;
            }
            call = sent;
        }
        withdraw(call, abandon);
    }

    private void withdraw(@Nullable CompletableFuture<R> call, boolean abandon) {
        if (call == null) {
            completeExceptionally(new CancellationException("withdrawn before it was sent"));
            return;
        }
        client.withdraw(call);
        if (abandon) {
            client.abandon(call);
        }
    }

    private synchronized boolean detach() {
        sent = null;
        return !withdrawn;
    }

    private static boolean isUnknownName(Object answer) {
        return (answer instanceof GridClient.WriteResult write && write.isUnknownName())
                || (answer instanceof ReadResult read && read.isUnknownName());
    }
}
