package io.ngrid.spi.callback;

import io.ngrid.api.Printable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs misbehaving application code, at a limited rate. Thread-safe. */
final class CallbackLog {
    private static final Logger LOG = LoggerFactory.getLogger(CallbackLog.class);
    private static final int MAX_PER_MINUTE = 20;

    private final LogLimiter limiter = new LogLimiter(MAX_PER_MINUTE);

    /** Logs the stack of a thread, which identifies the code even if it is an anonymous lambda. */
    void stack(String event, Thread thread, String message) {
        if (limiter.admit(System.nanoTime())) {
            Throwable stack = new Throwable("stack of " + thread.getName());
            stack.setStackTrace(thread.getStackTrace());
            LOG.warn("event={} {}", event, message, Printable.trace(stack));
        }
    }

    void failure(String event, Throwable failure, String message) {
        if (limiter.admit(System.nanoTime())) {
            try {
                LOG.warn("event={} {}", event, message, Printable.trace(failure));
            } catch (Throwable unprintable) { // getMessage() is application code too
                LOG.warn("event={} {} ({})", event, message, failure.getClass().getName());
            }
        }
    }
}
