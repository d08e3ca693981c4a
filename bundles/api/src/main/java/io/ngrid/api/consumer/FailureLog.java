package io.ngrid.api.consumer;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells of listeners that throw: one in ten seconds with its stack, and how many there were between. Whether the element comes again
 * after the pause, or is a dead letter now, only the cluster knows; the delivery tells of dead letters.
 */
final class FailureLog {
    private static final Logger LOG = LoggerFactory.getLogger(FailureLog.class);
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final String queue;
    private final String listener;
    private boolean told;
    private long toldNanos;
    private long untold;

    FailureLog(String queue, String listener) {
        this.queue = queue;
        this.listener = listener;
    }

    synchronized void failed(Held<?> held, Duration pause, Throwable why, long nowNanos) {
        if (told && nowNanos - toldNanos < PERIOD_NANOS) {
            untold++;
            LOG.debug("queue={} {} pause={}: its listener failed", queue, held, pause, why);
            return;
        }
        LOG.warn(
                "queue={} {} pause={} others_since_last_told={} listener={}: its listener failed",
                queue,
                held,
                pause,
                untold,
                listener,
                why);
        told = true;
        toldNanos = nowNanos;
        untold = 0;
    }
}
