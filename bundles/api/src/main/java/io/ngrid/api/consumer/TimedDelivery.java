package io.ngrid.api.consumer;

/** A delivery whose handling time is measured. */
public interface TimedDelivery {
    /**
     * Marks the call of the listener, which can be long after the receive.
     *
     * @param nowNanos the value of {@link System#nanoTime}
     */
    void handlingStarted(long nowNanos);
}
