package io.ngrid.amqp.server;

import io.ngrid.api.Printable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Logs one kind of event that clients can cause at will, so that they cannot flood the log. Thread-safe. */
final class ThrottledLog {
    static final int LINES_PER_MINUTE = 10;

    private final Logger log;
    private long minuteStart = System.nanoTime();
    private int lines;
    private long omitted;

    ThrottledLog(Logger log) {
        this.log = log;
    }

    void warn(String message, @Nullable Throwable cause) {
        long before = admit();
        String text = Printable.message(message);
        if (before < 0) {
            log.debug("{}", text);
        } else {
            String note = before == 0 ? "" : " (" + before + " similar events were logged only at debug level)";
            log.warn("{}{}", text, note, cause == null ? null : Printable.trace(cause));
        }
    }

    /** Returns the number of events omitted since the last line, or -1 if this one is omitted too. */
    private synchronized long admit() {
        long now = System.nanoTime();
        if (now - minuteStart >= TimeUnit.MINUTES.toNanos(1)) {
            minuteStart = now;
            lines = 0;
        }
        if (lines == LINES_PER_MINUTE) {
            omitted++;
            return -1;
        }
        lines++;
        long before = omitted;
        omitted = 0;
        return before;
    }
}
