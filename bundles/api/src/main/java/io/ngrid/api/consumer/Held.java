package io.ngrid.api.consumer;

import io.ngrid.api.Delivery;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A delivery that this consumer holds. It goes WAITING -> WORKING -> SETTLING, or WAITING -> TAKEN_AWAY. It is never taken away from a
 * running listener: another worker would process the element at the same time.
 *
 * @param <E> type of the element
 */
final class Held<E> {
    private enum Stage {
        WAITING,
        WORKING,
        SETTLING,
        TAKEN_AWAY
    }

    private final Delivery<E> delivery;
    private final AtomicReference<Stage> stage = new AtomicReference<>(Stage.WAITING);
    private volatile long leasedNanos;
    private volatile long begunNanos;

    Held(Delivery<E> delivery, long nowNanos) {
        this.delivery = delivery;
        this.leasedNanos = nowNanos;
    }

    Delivery<E> delivery() {
        return delivery;
    }

    /** A thread takes it on; false if it was taken away. */
    boolean begin(long nowNanos) {
        begunNanos = nowNanos;
        return stage.compareAndSet(Stage.WAITING, Stage.WORKING);
    }

    /** The listener has returned or thrown. */
    void end() {
        stage.set(Stage.SETTLING);
    }

    /** Prevents it from being started; false if it was started or dropped before. */
    boolean dropWaiting() {
        return stage.compareAndSet(Stage.WAITING, Stage.TAKEN_AWAY);
    }

    boolean isWorkedOn() {
        return stage.get() == Stage.WORKING;
    }

    /** When its lease began, or was last made longer, by {@link System#nanoTime}. */
    long leasedNanos() {
        return leasedNanos;
    }

    void extended(long nowNanos) {
        leasedNanos = nowNanos;
    }

    long workedOnNanos(long nowNanos) {
        return isWorkedOn() ? nowNanos - begunNanos : 0;
    }

    @Override
    public String toString() {
        return "sequence=" + delivery.sequence() + " attempt=" + delivery.attempt();
    }
}
