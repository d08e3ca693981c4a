package io.ngrid.runtime.worker;

import io.ngrid.runtime.FailureReason;
import io.ngrid.runtime.TraceLimiter;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs listener failures as {@link TraceLimiter} allows, with a count of the suppressed ones. Only the cluster knows
 * whether a failed element is redelivered or becomes a dead letter, so the delivery logs dead letters.
 */
final class FailureLog {
    private static final Logger LOG = LoggerFactory.getLogger(FailureLog.class);

    private final String queue;
    private final String listener;
    private final TraceLimiter limiter = new TraceLimiter();
    private long suppressed;

    FailureLog(String queue, String listener) {
        this.queue = queue;
        this.listener = listener;
    }

    /**
     * Returns whether the log has the stack trace.
     *
     * @param subject what has failed
     */
    synchronized boolean failed(
            HeldDelivery<?> held, String subject, Duration pause, FailureReason failure, long nowNanos) {
        TraceLimiter.Decision decision = limiter.decide(failure, nowNanos);
        if (decision == TraceLimiter.Decision.LOG) {
            LOG.warn(
                    "queue={} {} pause={} others_since_last_told={} listener={}: {} failed",
                    queue,
                    held,
                    pause,
                    suppressed,
                    listener,
                    subject,
                    failure.trace());
            suppressed = 0;
        } else {
            suppressed++;
            LOG.debug("queue={} {} pause={}: {} failed", queue, held, pause, subject, failure.trace());
        }
        return decision != TraceLimiter.Decision.OMIT;
    }

    /** Without this entry, a listener that fails only for batches would be slow for no visible reason. */
    synchronized void batchFailed(String batch, FailureReason failure, long nowNanos) {
        String format =
                "queue={} {} listener={}: its listener failed for a batch; the elements are released, and it is called with each element alone";
        if (limiter.decide(failure, nowNanos) == TraceLimiter.Decision.LOG) {
            LOG.warn(format, queue, batch, listener, failure.trace());
        } else {
            LOG.debug(format, queue, batch, listener, failure.trace());
        }
    }
}
