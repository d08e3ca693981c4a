package io.ngrid.runtime.worker;

import io.ngrid.runtime.LeaseTimer;
import io.ngrid.runtime.WorkerDelivery;
import io.ngrid.api.Delivery;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A delivery that this consumer holds. Its stages are WAITING -> WORKING -> SETTLING, or WAITING -> DROPPED. After a failed batch, it is WAITING again. A delivery
 * is never dropped while its listener runs, because another worker would then process the element concurrently.
 */
final class HeldDelivery<E> {
    private enum Stage {
        WAITING,
        WORKING,
        SETTLING,
        DROPPED
    }

    private final Delivery<E> delivery;
    private final AtomicReference<Stage> stage = new AtomicReference<>(Stage.WAITING);
    private final LeaseTimer timer;
    private volatile long startNanos;
    private volatile long expiryNanos;
    private volatile boolean settled;

    HeldDelivery(Delivery<E> delivery, LeaseTimer timer) {
        this.delivery = delivery;
        this.timer = timer;
        this.expiryNanos = timer.expiry();
    }

    Delivery<E> delivery() {
        return delivery;
    }

    /** Claims the delivery for a worker. Returns false if it has been dropped. */
    boolean begin(long nowNanos) {
        startNanos = nowNanos;
        boolean claimed = stage.compareAndSet(Stage.WAITING, Stage.WORKING);
        if (claimed && delivery instanceof WorkerDelivery own) {
            own.handlingStarted(nowNanos);
        }
        return claimed;
    }

    /** Records that the listener has returned or thrown. */
    void end() {
        stage.set(Stage.SETTLING);
    }

    /** Lets a worker claim the delivery again. */
    void waitAgain() {
        delivery.reportHolder("", false);
        stage.set(Stage.WAITING);
    }

    /** Prevents processing from starting. Returns false if the delivery has already been started or dropped. */
    boolean dropWaiting() {
        return stage.compareAndSet(Stage.WAITING, Stage.DROPPED);
    }

    boolean isDropped() {
        return stage.get() == Stage.DROPPED;
    }

    boolean isWaiting() {
        return stage.get() == Stage.WAITING;
    }

    boolean isProcessing() {
        return stage.get() == Stage.WORKING;
    }

    /** Schedules its renewals on {@link System#nanoTime}. */
    LeaseTimer timer() {
        return timer;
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

    long processingNanos(long nowNanos) {
        return isProcessing() ? nowNanos - startNanos : 0;
    }

    @Override
    public String toString() {
        return "sequence=" + delivery.sequence() + " attempt=" + delivery.attempt();
    }
}
