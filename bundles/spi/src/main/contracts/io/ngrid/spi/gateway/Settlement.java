package io.ngrid.spi.gateway;

import io.ngrid.api.Delivery;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How one delivery ends.
 *
 * @param delivery the delivery, which need not have its content
 * @param kind what becomes of its element
 * @param delay how long a returned element waits before it is ready again
 * @param reason the element's last error, or the reason of its dead letter; may be empty
 */
public record Settlement(Delivery<byte[]> delivery, Kind kind, Duration delay, String reason) {
    /** What becomes of an element. */
    public enum Kind {
        /** It is removed. */
        ACK,
        /** It becomes a dead letter. One that is a dead letter already is ready again immediately. */
        REJECT,
        /** It returns to its queue, and the attempt counts. */
        FAIL,
        /** It returns to its queue, and the attempt does not count. */
        RELEASE,
        /** Like {@link #RELEASE}, but its next delivery is marked as a repeat [Q45]. */
        INTERRUPT,
        /** Like {@link #INTERRUPT}, and it counts toward {@link GatewayDelivery#SUSPECT_LOSSES}. */
        LOSE,
        /** It ends as if its time to live had ended in the queue. */
        EXPIRE;

        /**
         * Tells returns from removals.
         *
         * @return whether the element returns to its queue
         */
        public boolean returns() {
            return this != ACK && this != REJECT && this != EXPIRE;
        }
    }

    /**
     * The result of a settlement.
     *
     * @param applied whether it has taken effect. If it has not and there is no failure, the lease had ended before
     * @param failure why the call has failed. It is safe to repeat, even after an unknown outcome
     */
    public record Result(boolean applied, @Nullable Throwable failure) {}
}
