package io.ngrid.runtime.worker;

import io.ngrid.api.Delivery;
import io.ngrid.runtime.LeaseTimer;
import io.ngrid.runtime.WorkerDelivery;
import io.ngrid.runtime.WorkerDelivery.PendingAck;
import io.ngrid.runtime.worker.core.Element;
import org.jspecify.annotations.Nullable;

/** An {@link Element} with its delivery, and with what the executors of its effects pass to each other. The core's lock publishes those fields. */
final class HeldDelivery<E> extends Element {
    private final Delivery<E> delivery;
    private final WorkerDelivery port;
    private volatile long expiryNanos;
    private volatile boolean settled;

    /** From the call of its listener. */
    @Nullable
    TrackingDelivery<E> tracking;

    /** Why its attempt has failed, if it has. */
    @Nullable
    Failure failure;

    /** The text of that failure, once it is logged. */
    @Nullable
    String reason;

    /** The acknowledgement in flight, of which it is the first element. */
    @Nullable
    PendingAck pendingAck;

    HeldDelivery(Delivery<E> delivery, WorkerDelivery port, long bytes, LeaseTimer timer) {
        super(
                delivery.id(),
                delivery.attempt(),
                delivery.orderingKey().orElse(null),
                isWrapped(delivery),
                bytes,
                timer);
        this.delivery = delivery;
        this.port = port;
        this.expiryNanos = timer.expiry();
    }

    private static boolean isWrapped(Delivery<?> delivery) {
        return !(delivery instanceof WorkerDelivery);
    }

    /** All elements of a core are from its {@link Receiver}, and have one type. */
    @SuppressWarnings("unchecked")
    static <E> HeldDelivery<E> of(Element element) {
        return (HeldDelivery<E>) element;
    }

    Delivery<E> delivery() {
        return delivery;
    }

    WorkerDelivery port() {
        return port;
    }

    /** Records that the listener has settled the delivery, or has tried to after it had become stale. */
    void markSettled() {
        settled = true;
    }

    boolean isSettled() {
        return settled;
    }

    /** Records a successful renewal. */
    void extendedTo(long nanos) {
        if (nanos - expiryNanos > 0) {
            expiryNanos = nanos;
        }
    }

    /** Whether a stale renewal is due to the time. It is also stale after a settlement, or if an operator has removed the element. */
    boolean hasExpired(long nowNanos) {
        return !settled && nowNanos - expiryNanos >= 0;
    }
}
