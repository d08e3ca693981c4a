package io.ngrid.runtime;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.AtomicResult;
import io.ngrid.api.Delivery;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** What NGrid's own deliveries offer to a worker, in addition to {@link Delivery}. Only {@link PendingAck}, {@link #fail} and {@link #backOff} wait for the cluster. */
public interface WorkerDelivery {
    /** An acknowledgement in flight. */
    @FunctionalInterface
    interface PendingAck {
        /**
         * Waits for the outcome, once and on any thread.
         *
         * @return the result of {@link Delivery#ackWith}, whose exceptions also apply
         */
        AtomicResult await();
    }

    /**
     * Checks the lease on this node's clock, and the element in its replica.
     *
     * @return whether the element may be started and, if not, why
     */
    Standing standing();

    /**
     * Checks any delivery. One that the application has wrapped reveals only whether its lease holds.
     *
     * @param delivery the delivery
     * @return its standing
     */
    static Standing standingOf(Delivery<?> delivery) {
        if (delivery instanceof WorkerDelivery own) {
            return own.standing();
        }
        return delivery.isHeld() ? Standing.HELD : Standing.LEASE_ENDED;
    }

    /**
     * Lets another node of this process continue timing the lease.
     *
     * @return the nanoseconds for which the lease still counts as held; 0 if it has ended
     */
    long remainingLeaseNanos();

    /**
     * Returns the node of this process, whose log a reason can refer to.
     *
     * @return its ID; empty if it is unknown
     * @since 1.5
     */
    default String node() {
        return "";
    }

    /**
     * Like {@link Delivery#nack(Duration, String)}. If the element becomes a dead letter, it keeps the stack trace.
     *
     * @param delay the time until the element becomes available
     * @param reason describes the failure
     * @param trace the stack trace of the failure
     * @since 1.11
     */
    default void fail(Duration delay, String reason, StackTraceText trace) {
        ((Delivery<?>) this).nack(delay, reason);
    }

    /**
     * Like {@link Delivery#release(Duration)}, but never holds back the other elements of the ordering key.
     *
     * @param delay the time until the element becomes available
     * @since 1.12
     */
    default void backOff(Duration delay) {
        ((Delivery<?>) this).release(delay);
    }

    /**
     * Marks the call of the listener, which can be long after the receive.
     *
     * @param nowNanos the value of {@link System#nanoTime}
     */
    void handlingStarted(long nowNanos);

    /**
     * Estimates, without asking the cluster, whether the queue has another element that is ready, or that the acknowledgement of this one frees.
     *
     * @return {@code true} if a receive right after the acknowledgement would probably return an element
     */
    boolean hasBacklog();

    /**
     * Like {@link #hasBacklog}, for a receive whose element waits while the listener continues.
     *
     * @return {@code false} also if the queue has limits or priorities, which that element would circumvent, or allows only one attempt
     * @since 1.12
     */
    default boolean allowsEarlyReceive() {
        return hasBacklog();
    }

    /**
     * Looks up, without asking the cluster, whether a failure of this attempt ends the element's deliveries.
     *
     * @return {@code true} if it has reached {@code max.deliveries}
     * @since 1.12
     */
    default boolean isLastAttempt() {
        return false;
    }

    /**
     * Estimates, without asking the cluster, whether the queue has a backlog that it delivers only when a delivery ends.
     *
     * @return {@code true} if a batch should not wait for further elements
     * @since 1.12
     */
    default boolean delaysOthers() {
        return false;
    }

    /**
     * Looks up, without asking the cluster, whether this element may be crashing its consumers [Q10].
     *
     * @return {@code true} if it must not share a batch with others
     * @since 1.12
     */
    default boolean isDeliveredAlone() {
        return false;
    }

    /**
     * Looks up, without asking the cluster, whether several elements of one ordering key may run together.
     *
     * @return {@code true} if the queue has a {@code key.in.flight.max} above 1
     * @since 1.12
     */
    default boolean hasConcurrentKey() {
        return false;
    }

    /**
     * Looks up the limit on the deliveries of the queue, without asking the cluster.
     *
     * @return the limit that the local replica shows
     * @since 1.11
     */
    default LimitedPrefetch.Limit queueLimit() {
        return LimitedPrefetch.Limit.NONE;
    }

    /**
     * Ends the handling, if the acknowledgement may follow later. It may not if another call probably waits for it.
     *
     * @return whether it may follow later
     * @since 1.12
     */
    default boolean deferAck() {
        return false;
    }

    /**
     * Starts the acknowledgement. It takes effect before later calls of the current thread. Unlike
     * {@link Delivery#ackAsync}, it does not depend on the threads that run the application's callbacks.
     *
     * @param parts the other parts of its step, if any
     * @param withNext whether another call follows immediately, so that both should share a message
     * @return null if nothing was started, in which case the caller must use {@link Delivery#ack} or {@link Delivery#ackWith}
     */
    @Nullable
    PendingAck startAck(List<AtomicPart> parts, boolean withNext);

    /**
     * Starts an automatic extension. It overtakes other writes, never blocks, and completes on a thread that runs no application code.
     *
     * @param lease the new lease
     * @param timeout the timeout of the call
     * @return whether the delivery was valid; null if nothing was started, in which case the caller must use {@link Delivery#extendAsync}
     * @since 1.10
     */
    default @Nullable CompletableFuture<Boolean> startRenewal(Duration lease, Duration timeout) {
        return null;
    }

    /**
     * Starts a release that the application's callbacks cannot block, because the caller also renews leases.
     *
     * @return null if nothing was started, in which case the caller must use {@link Delivery#releaseAsync}
     * @since 1.10
     */
    default @Nullable CompletableFuture<?> startRelease() {
        return null;
    }
}
