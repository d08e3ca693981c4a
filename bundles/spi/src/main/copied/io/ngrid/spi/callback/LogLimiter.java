package io.ngrid.spi.callback;

import io.ngrid.api.Printable;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Limits the lines within any minute, so that peers, clients and application code cannot flood the log. Thread-safe. */
public final class LogLimiter {
    private static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final int linesPerMinute;

    /** The times of the last minute's lines by their keys, oldest first. */
    private final Map<Object, Long> admitted = new LinkedHashMap<>();

    private long omitted;

    /**
     * Creates a limiter that has admitted no line.
     *
     * @param linesPerMinute the limit for all keys together
     */
    public LogLimiter(int linesPerMinute) {
        this.linesPerMinute = linesPerMinute;
    }

    /**
     * Counts a line, unless the limit is reached.
     *
     * @param nowNanos the time, which must not decrease
     * @return whether the caller may log it
     */
    public boolean admit(long nowNanos) {
        return admit(new Object(), nowNanos);
    }

    /**
     * Counts a line, unless the limit is reached or a line with an equal key was admitted in the last minute.
     *
     * @param key identifies repetitions
     * @param nowNanos the time, which must not decrease
     * @return whether the caller may log it
     */
    public synchronized boolean admit(Object key, long nowNanos) {
        Iterator<Long> oldest = admitted.values().iterator();
        while (oldest.hasNext() && nowNanos - oldest.next() >= MINUTE_NANOS) {
            oldest.remove();
        }
        return admitted.size() < linesPerMinute && admitted.putIfAbsent(key, nowNanos) == null;
    }

    /**
     * Logs a warning, or a debug line if the limit is reached. The next warning states the number of such lines.
     *
     * @param log the logger
     * @param message is escaped, so it may contain foreign text
     * @param cause its stack trace is logged with a warning
     */
    public void warn(Logger log, String message, @Nullable Throwable cause) {
        String text = Printable.message(message);
        long before = omittedBefore();
        if (before < 0) {
            log.debug("{}", text);
        } else {
            String note = before == 0 ? "" : " (" + before + " similar events were logged only at debug level)";
            log.warn("{}{}", text, note, cause == null ? null : Printable.trace(cause));
        }
    }

    /** Returns the number of warnings omitted since the last one, or -1 if this one is omitted too. */
    private synchronized long omittedBefore() {
        if (!admit(System.nanoTime())) {
            omitted++;
            return -1;
        }
        long before = omitted;
        omitted = 0;
        return before;
    }

    /** Forgets the admitted lines, so that each is admitted again. */
    public synchronized void clear() {
        admitted.clear();
    }
}
