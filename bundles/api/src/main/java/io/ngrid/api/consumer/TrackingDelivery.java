package io.ngrid.api.consumer;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.AtomicResult;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryId;
import io.ngrid.api.StaleDeliveryException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The delivery passed to a listener. Records whether the listener settles it explicitly. */
final class TrackingDelivery<E> implements Delivery<E> {
    private final Delivery<E> delivery;
    private volatile boolean settled;
    private volatile boolean inAtomicOperation;

    TrackingDelivery(Delivery<E> delivery) {
        this.delivery = delivery;
    }

    /** Whether the listener settled the delivery, or tried to after it had become stale. */
    boolean isSettled() {
        return settled;
    }

    /** Whether the listener included the delivery in an atomic operation, which may or may not have been applied. False if it was a duplicate, since its output exists and a retry would fail again. Listener's thread only. */
    boolean isInAtomicOperation() {
        return inAtomicOperation && !DuplicateSteps.includes(delivery.id());
    }

    private void settle(Runnable call) {
        try {
            call.run();
            settled = true;
        } catch (StaleDeliveryException e) {
            settled = true;
            throw e;
        }
    }

    @Override
    public E element() {
        return delivery.element();
    }

    @Override
    public long sequence() {
        return delivery.sequence();
    }

    @Override
    public int attempt() {
        return delivery.attempt();
    }

    @Override
    public Map<String, String> headers() {
        return delivery.headers();
    }

    @Override
    public Optional<String> orderingKey() {
        return delivery.orderingKey();
    }

    @Override
    public DeliveryId id() {
        return delivery.id();
    }

    @Override
    public void ack() {
        settle(delivery::ack);
    }

    @Override
    public void nack(Duration delay, String reason) {
        settle(() -> delivery.nack(delay, reason));
    }

    @Override
    public void release(Duration delay) {
        settle(() -> delivery.release(delay));
    }

    @Override
    public AtomicResult ackWith(AtomicPart... others) {
        inAtomicOperation = true;
        try {
            AtomicResult result = delivery.ackWith(others);
            settled = result.isDone();
            return result;
        } catch (StaleDeliveryException e) {
            settled = true;
            throw e;
        }
    }

    @Override
    public void extend(Duration lease) {
        delivery.extend(lease);
    }

    @Override
    public void reject(String reason) {
        settle(() -> delivery.reject(reason));
    }

    @Override
    public CompletableFuture<Void> ackAsync() {
        settled = true;
        return delivery.ackAsync();
    }

    @Override
    public CompletableFuture<Void> extendAsync(Duration lease) {
        return delivery.extendAsync(lease);
    }

    @Override
    public CompletableFuture<Void> releaseAsync() {
        settled = true;
        return delivery.releaseAsync();
    }

    @Override
    public AtomicPart acking() {
        inAtomicOperation = true;
        return delivery.acking();
    }

    @Override
    public String toString() {
        return delivery.toString();
    }
}
