package io.ngrid.api.consumer;

import io.ngrid.api.Printable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs each kind of failed cluster call once per outage, and logs the recovery. Thread-safe. */
final class OutageLog {
    private static final Logger LOG = LoggerFactory.getLogger(OutageLog.class);

    private final String queue;
    private @Nullable String loggedKind;

    OutageLog(String queue) {
        this.queue = queue;
    }

    synchronized void failed(String action, Throwable e) {
        String message = Printable.message(e.getMessage());
        String kind = e.getClass().getName(); // messages may contain changing numbers
        if (!kind.equals(loggedKind)) {
            loggedKind = kind;
            LOG.warn("queue={}: cannot {}, retrying: {}", queue, action, message);
        }
    }

    synchronized void recovered() {
        if (loggedKind != null) {
            loggedKind = null;
            LOG.info("queue={}: the consumer has reconnected to the cluster", queue);
        }
    }
}
