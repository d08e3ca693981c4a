package io.ngrid.spi.callback;

import io.ngrid.api.Printable;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs misbehaving application code, at a limited rate. Thread-safe. */
final class CallbackLog {
    private static final Logger LOG = LoggerFactory.getLogger(CallbackLog.class);
    private static final int MAX_PER_MINUTE = 20;

    private long minuteStart = System.nanoTime();
    private int logged;

    /** Logs the stack of a thread, which identifies the code even if it is an anonymous lambda. */
    void stack(String event, Thread thread, String message) {
        if (acquire()) {
            Throwable stack = new Throwable("stack of " + thread.getName());
            stack.setStackTrace(thread.getStackTrace());
            LOG.warn("event={} {}", event, message, Printable.trace(stack));
        }
    }

    void failure(String event, Throwable failure, String message) {
        if (acquire()) {
            try {
                LOG.warn("event={} {}", event, message, Printable.trace(failure));
            } catch (Throwable unprintable) { // getMessage() is application code too
                LOG.warn("event={} {} ({})", event, message, failure.getClass().getName());
            }
        }
    }

    private synchronized boolean acquire() {
        long now = System.nanoTime();
        if (now - minuteStart >= TimeUnit.MINUTES.toNanos(1)) {
            minuteStart = now;
            logged = 0;
        }
        if (logged == MAX_PER_MINUTE) {
            return false;
        }
        logged++;
        return true;
    }
}
