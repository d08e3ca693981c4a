package io.ngrid.runtime.worker;

import io.ngrid.api.Printable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs each kind of failure of one activity once per outage, and logs the recovery. A queue at a limit alternates between
 * both, so the same kind is logged at most once a minute. Thread-safe.
 */
final class OutageLog {
    private static final Logger LOG = LoggerFactory.getLogger(OutageLog.class);
    private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final String queue;
    private final String activity;
    private @Nullable String loggedKind;
    private long loggedNanos;
    private volatile boolean failing;

    /** @param activity completes the sentence "the consumer can ... again" */
    OutageLog(String queue, String activity) {
        this.queue = queue;
        this.activity = activity;
    }

    synchronized void failed(String action, Throwable e) {
        long now = System.nanoTime();
        // compares types, because messages may contain changing numbers
        if (!e.getClass().getName().equals(loggedKind) || (!failing && now - loggedNanos >= QUIET_NANOS)) {
            LOG.warn("queue={}: cannot {}, retrying: {}", queue, action, Printable.message(e.getMessage()));
            loggedKind = e.getClass().getName();
            loggedNanos = now;
            failing = true;
        }
    }

    void recovered() {
        if (failing) {
            logRecovery();
        }
    }

    private synchronized void logRecovery() {
        if (failing) {
            failing = false;
            LOG.info("queue={}: the consumer can {} again", queue, activity);
        }
    }
}
