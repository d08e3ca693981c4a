package io.ngrid.transport;

import io.ngrid.api.Printable;
import io.ngrid.spi.callback.LogLimiter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs operations that fail for lack of file descriptors or threads, each at most once a minute [D3]. Thread-safe. */
final class ShortageLog {
    private static final Logger LOG = LoggerFactory.getLogger(ShortageLog.class);
    private static final int MAX_OPERATIONS = 10;

    private final String node;
    private final LogLimiter limiter = new LogLimiter(MAX_OPERATIONS);

    ShortageLog(String node) {
        this.node = node;
    }

    void warn(String operation, Throwable failure, String limit) {
        if (limiter.admit(operation, System.nanoTime())) {
            Throwable cause = failure.getCause() == null ? failure : failure.getCause();
            LOG.warn(
                    "event=transport_shortage node={} cannot {}: {}; check {}; retrying",
                    node,
                    operation,
                    Printable.message(cause.getMessage()),
                    limit);
        }
    }
}
