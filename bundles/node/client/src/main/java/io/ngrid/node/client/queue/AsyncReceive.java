package io.ngrid.node.client.queue;

import io.ngrid.api.Delivery;
import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.Failures;
import io.ngrid.node.client.GridClient.WriteResult;
import io.ngrid.node.client.Operation;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.Result;
import io.ngrid.spi.callback.LoopThread;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One asynchronous receive. It waits in the proxy [S5], and decodes on a callback thread. If the caller completes the future first, the
 * request is withdrawn, and any elements that it has leased are released.
 */
final class AsyncReceive<E> {
    private final CompletableFuture<List<Delivery<E>>> future = new CompletableFuture<>();
    private final QueueReceiver<E> receiver;
    private final ClusterCalls calls;
    private final LongSupplier leaseClock;
    private final DeliveryAction.Leasing action;
    private final long deadline;

    /** Holds the latest request until it is withdrawn. */
    private volatile AtomicReference<@Nullable Operation<?, ?>> latest = new AtomicReference<>();

    private volatile boolean stopped;

    AsyncReceive(
            QueueReceiver<E> receiver,
            ClusterCalls calls,
            LongSupplier leaseClock,
            DeliveryAction.Leasing action,
            long waitNanos) {
        this.receiver = receiver;
        this.calls = calls;
        this.leaseClock = leaseClock;
        this.action = action;
        this.deadline = System.nanoTime() + Math.max(0, waitNanos);
    }

    CompletableFuture<List<Delivery<E>>> start() {
        var _ = future.whenComplete((deliveries, error) -> withdraw());
        if (receiver.isPausedByDecodeFailures() && action instanceof DeliveryAction.Receive) {
            calls.callbackExecutor().execute(this::resume); // a probe blocks
        } else {
            send();
        }
        return future;
    }

    /** Ends the wait. Unlike a cancellation, it keeps the result of a request that may have been executed. */
    void stop() {
        stopped = true;
        Operation<?, ?> request = latest.get();
        if (request != null) {
            request.withdraw();
        }
    }

    private long remainingNanos() {
        return stopped ? 0 : deadline - System.nanoTime();
    }

    /** Waits at most {@code operation.timeout} per request, so that an outage fails the future. */
    private void send() {
        long waitNanos = Math.min(remainingNanos(), calls.timeoutNanos());
        receiver.onCalled(waitNanos);
        long calledAt = leaseClock.getAsLong();
        AtomicReference<@Nullable Operation<?, ?>> request = new AtomicReference<>();
        latest = request; // first, because the result can start the next request before this call returns
        Operation<WriteResult, Boolean> started = calls.writeAsync(
                action instanceof DeliveryAction.Receive receive ? receiver.limited(receive) : action,
                waitNanos,
                response -> {
                    onResult(response, calledAt);
                    return true;
                });
        request.set(started);
        if (future.isDone()) {
            withdraw();
        } else if (stopped && waitNanos > 0) {
            started.withdraw();
        }
        var _ = started.exceptionally(error -> stopped && error instanceof CancellationException
                ? future.complete(List.of())
                : future.completeExceptionally(error));
    }

    private void withdraw() {
        Operation<?, ?> request = latest.getAndSet(null);
        if (request != null) {
            request.abandon();
        }
    }

    private void onResult(WriteResult response, long calledAt) {
        try {
            if (future.isDone()) {
                receiver.releaseBatch(Failures.expect(Result.Received.class, response));
                return;
            }
            List<Delivery<E>> deliveries = receiver.received(response, action.leaseNanos(), calledAt);
            boolean repeat = action instanceof DeliveryAction.Receive
                    && (remainingNanos() > 0 || !response.bodies().isEmpty());
            if (deliveries.isEmpty() && repeat) {
                resume();
            } else if (!future.complete(deliveries)) {
                receiver.release(deliveries);
            }
        } catch (InterruptedException | RuntimeException | Error e) { // or the caller would wait forever
            future.completeExceptionally(e);
        }
    }

    /** Sends the next request as soon as the {@link DecodeFailureGuard} allows it. */
    private void resume() {
        try {
            if (future.isDone()) {
                return;
            }
            if (receiver.isPausedByDecodeFailures() && LoopThread.current() != null) {
                calls.callbackExecutor().execute(this::resume); // a probe blocks
            } else if (receiver.awaitPermission(System.nanoTime())) {
                send();
            } else if (remainingNanos() <= 0) {
                future.complete(List.of());
            } else {
                long pauseNanos = Math.min(remainingNanos(), DecodeFailureGuard.MIN_PROBE_PAUSE_NANOS);
                CompletableFuture.delayedExecutor(pauseNanos, TimeUnit.NANOSECONDS, calls.callbackExecutor())
                        .execute(this::resume);
            }
        } catch (InterruptedException | RuntimeException | Error e) {
            future.completeExceptionally(e);
        }
    }
}
