package io.ngrid.node.client.session;

/** Schedules the resending of rejected requests. The backoff doubles from 25 ms to 400 ms until a request succeeds. */
final class ResendTimer {
    static final long FIRST_NANOS = 25_000_000;
    static final long LAST_NANOS = 400_000_000;

    private long step = FIRST_NANOS;
    private boolean scheduled;
    private long dueNanos;
    private boolean fired;
    private long lastFiredNanos;

    /** Schedules a resend after the backoff, unless one is already scheduled. */
    void scheduleAfterBackoff(long now) {
        if (!scheduled) {
            scheduled = true;
            dueNanos = now + step;
            step = Math.min(2 * step, LAST_NANOS);
        }
    }

    /** Schedules an immediate resend, unless the last one is so recent that older responses may still arrive. */
    void scheduleSoon(long now) {
        if (!scheduled) {
            scheduled = true;
            dueNanos = fired && now - lastFiredNanos < FIRST_NANOS ? lastFiredNanos + FIRST_NANOS : now;
        }
    }

    /** Returns whether the resend is due, and if so stops the timer. */
    boolean fireIfDue(long now) {
        if (!scheduled || dueNanos - now > 0) {
            return false;
        }
        scheduled = false;
        fired = true;
        lastFiredNanos = now;
        return true;
    }

    long nextDueNanos(long limit) {
        return scheduled && dueNanos - limit < 0 ? dueNanos : limit;
    }

    void resetBackoff() {
        step = FIRST_NANOS;
    }

    /** Cancels the timer for a new connection, on which everything is resent anyway. */
    void reset() {
        scheduled = false;
        step = FIRST_NANOS;
    }
}
