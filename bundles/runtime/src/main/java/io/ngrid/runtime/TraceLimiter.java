package io.ngrid.runtime;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Limits the stack traces in a log to one per origin, and to {@value #MAX_ORIGINS} in total, within ten seconds. A frequent failure
 * therefore does not hide a rare one. Not thread-safe.
 *
 * @since 1.5
 */
public final class TraceLimiter {
    static final int MAX_ORIGINS = 10;
    static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** What to do with a stack trace. */
    public enum Decision {
        /** The caller must log it. */
        LOG,
        /** The log has the same stack trace, possibly with other messages. */
        REPEATED,
        /** It is not logged, so no reason may refer to the log. */
        OMIT
    }

    private final Map<Integer, Long> loggedNanos = new HashMap<>();

    /** Creates a limiter that has seen no failure. */
    public TraceLimiter() {}

    /**
     * Decides on a failure.
     *
     * @param failure the failure
     * @param nowNanos the value of {@link System#nanoTime}
     * @return the decision
     */
    public Decision decide(FailureReason failure, long nowNanos) {
        loggedNanos.values().removeIf(logged -> nowNanos - logged >= INTERVAL_NANOS);
        if (loggedNanos.containsKey(failure.origin())) {
            return Decision.REPEATED;
        }
        if (loggedNanos.size() >= MAX_ORIGINS) {
            return Decision.OMIT;
        }
        loggedNanos.put(failure.origin(), nowNanos);
        return Decision.LOG;
    }
}
