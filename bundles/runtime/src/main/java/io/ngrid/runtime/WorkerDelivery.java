package io.ngrid.runtime;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.AtomicResult;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryId;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The port through which a worker settles and renews a delivery. It belongs to the delivery rather than to the queue, so that it also
 * works through an application's wrapper of the queue. Only {@link PendingAck}, {@link #fail} and {@link #backOff} wait for the cluster.
 */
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

        /**
         * Acknowledges with a blocking call.
         *
         * @param delivery the delivery
         * @param parts the other parts of its step, if any
         * @return the result of that call
         */
        static PendingAck completed(Delivery<?> delivery, List<AtomicPart> parts) {
            if (parts.isEmpty()) {
                delivery.ack();
                return () -> AtomicResult.DONE;
            }
            AtomicResult result = delivery.ackWith(parts.toArray(AtomicPart[]::new));
            return () -> result;
        }
    }

    /**
     * Returns the port of any delivery.
     *
     * @param delivery the delivery
     * @return the delivery itself, unless the application has wrapped it
     */
    static WorkerDelivery of(Delivery<?> delivery) {
        return delivery instanceof WorkerDelivery own ? own : new WrappedDelivery(delivery);
    }

    /**
     * Checks the lease on this node's clock, and the element in its replica.
     *
     * @return whether the element may be started and, if not, why
     */
    Standing standing();

    /**
     * Reads the replica.
     *
     * @return the current traits
     */
    QueueTraits traits();

    /**
     * Reads the replica for an incomplete batch, of which this delivery is the latest.
     *
     * @param batch all its deliveries
     * @param keyBacklog from this number, the elements that wait for its ordering keys count as a backlog
     * @param waitNanos the longest time for which it waits
     * @return when it can grow
     */
    Growth growth(List<DeliveryId> batch, int keyBacklog, long waitNanos);

    /**
     * Lets another node of this process continue timing the lease.
     *
     * @return the nanoseconds for which the lease still counts as held; 0 if it has ended or is unknown
     */
    long remainingLeaseNanos();

    /**
     * Returns the node of this process, whose log a reason can refer to.
     *
     * @return its ID; empty if it is unknown
     */
    String node();

    /**
     * Marks the call of the listener, which can be long after the receive.
     *
     * @param nowNanos the value of {@link System#nanoTime}
     */
    void handlingStarted(long nowNanos);

    /**
     * Marks the successful end of that call, which can be long before the acknowledgement.
     *
     * @param nowNanos the value of {@link System#nanoTime}
     */
    void handlingEnded(long nowNanos);

    /**
     * Starts the acknowledgement. It takes effect before later calls of the current thread. Unlike
     * {@link Delivery#ackAsync}, it does not depend on the threads that run the application's callbacks.
     *
     * @param parts the other parts of its step, if any
     * @param withNext whether another call follows immediately, so that both should share a message
     * @return the acknowledgement, which is {@linkplain PendingAck#completed completed} if it cannot be left in flight
     */
    PendingAck startAck(List<AtomicPart> parts, boolean withNext);

    /**
     * Like {@link Delivery#nack(Duration, String)}. If the element becomes a dead letter, it keeps the stack trace.
     *
     * @param delay the time until the element becomes available
     * @param reason describes the failure
     * @param trace the stack trace of the failure
     */
    void fail(Duration delay, String reason, StackTraceText trace);

    /**
     * Like {@link Delivery#release(Duration)}, but never holds back the other elements of the ordering key.
     *
     * @param delay the time until the element becomes available
     */
    void backOff(Duration delay);

    /**
     * Starts an automatic extension. It overtakes other writes, never blocks, and completes on a thread that runs no application code.
     *
     * @param lease the new lease
     * @param timeout the timeout of the call
     * @return whether the delivery was valid
     */
    CompletableFuture<Boolean> startRenewal(Duration lease, Duration timeout);

    /**
     * Starts a release that the application's callbacks cannot block, because the caller also renews leases.
     *
     * @return completes when the cluster has answered
     */
    CompletableFuture<?> startRelease();
}
