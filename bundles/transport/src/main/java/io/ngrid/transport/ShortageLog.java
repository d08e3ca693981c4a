package io.ngrid.transport;

import io.ngrid.api.Printable;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs operations that fail for lack of file descriptors or threads, each at most once a minute [D3]. Thread-safe. */
final class ShortageLog {
    private static final Logger LOG = LoggerFactory.getLogger(ShortageLog.class);
    private static final long REPEAT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final String node;
    private final Map<String, Long> logged = new HashMap<>();

    ShortageLog(String node) {
        this.node = node;
    }

    synchronized void warn(String operation, Throwable failure, String limit) {
        long now = System.nanoTime();
        Long last = logged.get(operation);
        if (last == null || now - last >= REPEAT_NANOS) {
            logged.put(operation, now);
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
