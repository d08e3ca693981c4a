package io.ngrid.runtime;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryId;
import io.ngrid.runtime.WorkerDelivery.PendingAck;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Adapts a delivery that the application has wrapped. It uses only the methods of {@link Delivery}, so that the wrapper sees every call. */
record WrappedDelivery(Delivery<?> delivery) implements WorkerDelivery {
    @Override
    public Standing standing() {
        return delivery.isHeld() ? Standing.HELD : Standing.LEASE_ENDED;
    }

    @Override
    public QueueTraits traits() {
        return QueueTraits.UNKNOWN;
    }

    @Override
    public Growth growth(List<DeliveryId> batch, int keyBacklog, long waitNanos) {
        return Growth.UNKNOWN;
    }

    @Override
    public long remainingLeaseNanos() {
        return 0;
    }

    @Override
    public String node() {
        return "";
    }

    @Override
    public void handlingStarted(long nowNanos) {}

    @Override
    public void handlingEnded(long nowNanos) {}

    @Override
    public PendingAck startAck(List<AtomicPart> parts, boolean withNext) {
        return PendingAck.completed(delivery, parts);
    }

    @Override
    public void fail(Duration delay, String reason, StackTraceText trace) {
        delivery.nack(delay, reason);
    }

    @Override
    public void backOff(Duration delay) {
        delivery.release(delay);
    }

    @Override
    public CompletableFuture<Boolean> startRenewal(Duration lease, Duration timeout) {
        return delivery.extendAsync(lease).thenApply(_ -> true); // it fails if the delivery is stale
    }

    @Override
    public CompletableFuture<?> startRelease() {
        return delivery.releaseAsync();
    }
}
