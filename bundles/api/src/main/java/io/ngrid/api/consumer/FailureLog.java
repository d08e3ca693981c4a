package io.ngrid.api.consumer;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rate-limits the logging of listener failures: one warning with a stack trace every ten seconds, with a count of the
 * suppressed ones. Only the cluster knows whether a failed element is redelivered or becomes a dead letter, so the
 * delivery logs dead letters.
 */
final class FailureLog {
    private static final Logger LOG = LoggerFactory.getLogger(FailureLog.class);
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final String queue;
    private final String listener;
    private boolean logged;
    private long loggedNanos;
    private long suppressed;

    FailureLog(String queue, String listener) {
        this.queue = queue;
        this.listener = listener;
    }

    synchronized void failed(HeldDelivery<?> held, Duration pause, Throwable error, long nowNanos) {
        if (logged && nowNanos - loggedNanos < INTERVAL_NANOS) {
            suppressed++;
            LOG.debug("queue={} {} pause={}: its listener failed", queue, held, pause, error);
            return;
        }
        LOG.warn(
                "queue={} {} pause={} others_since_last_told={} listener={}: its listener failed",
                queue,
                held,
                pause,
                suppressed,
                listener,
                error);
        logged = true;
        loggedNanos = nowNanos;
        suppressed = 0;
    }
}
