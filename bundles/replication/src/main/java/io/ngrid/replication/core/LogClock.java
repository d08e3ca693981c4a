package io.ngrid.replication.core;

import io.ngrid.spi.LogEntry;
import java.util.List;

/** Log time [R6]: the last entry's time plus the monotonic time since it was appended, or since the restart. */
final class LogClock {
    private long time;
    private long sinceNanos;

    LogClock(long lastTime, long nowNanos) {
        time = lastTime;
        sinceNanos = nowNanos;
    }

    long stamp(long nowNanos) {
        return time + Math.max(0, nowNanos - sinceNanos);
    }

    /**
     * Returns the monotonic time at which the clock reaches a log time if nothing is appended first, or
     * {@link Long#MAX_VALUE} on overflow.
     */
    long reachesNanos(long logTime) {
        long remaining = Math.max(0, logTime - time);
        return remaining > Long.MAX_VALUE - Math.max(0, sinceNanos) ? Long.MAX_VALUE : sinceNanos + remaining;
    }

    /** Adds time that this clock has missed [T3]. An entry must be appended in the same step. */
    void advanceTo(long logTime, long nowNanos) {
        time = Math.max(stamp(nowNanos), logTime);
        sinceNanos = nowNanos;
    }

    /** Returns the log time of the last entry. */
    long last() {
        return time;
    }

    /** Truncation needs no handling, because a truncated tail is always replaced in the same step. */
    void appended(List<LogEntry> entries, long nowNanos) {
        time = entries.getLast().time();
        sinceNanos = nowNanos;
    }
}
