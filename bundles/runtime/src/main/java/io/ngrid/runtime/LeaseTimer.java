package io.ngrid.runtime;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Schedules the renewals of one lease, or of several that are renewed together. It has no clock and no thread: all times are arguments, in
 * nanoseconds of one clock. Thread-safe.
 *
 * <p>A renewal is due every fifth of the lease, even while earlier ones are unanswered, and its timeout must be at least the lease. During an
 * outage, a renewal is therefore always waiting for the next leader, or is about to be retried.
 *
 * <p>The cluster starts a lease when it executes a request, which is after the holder sent it. {@link #isValid} counts from the sending, and so ends
 * the lease earlier than the cluster does. Kinds of lease with another rule for a loss use only the schedule.
 *
 * @since 1.10
 */
public final class LeaseTimer {
    /** The time from the sending of a failed renewal to its retry. It does not grow, because that would delay the renewal after an outage. */
    public static final long RETRY_NANOS = 100_000_000;

    /** With renewals at every fifth of the lease, a holder survives an outage of three fifths. */
    public static final int RENEWALS_PER_LEASE = 5;

    /** The last fifth of the lease covers clock drift, and gives the holder time to stop its work. */
    private static final int MARGINS_PER_LEASE = 5;

    private long leaseNanos;
    private long sentAt;
    private long attemptedAt;
    private boolean failed;

    /** Starts the timer of a lease that was granted to a request that was sent at the given time. */
    public LeaseTimer(long leaseNanos, long sentAt) {
        this.leaseNanos = leaseNanos;
        this.sentAt = sentAt;
        this.attemptedAt = sentAt;
    }

    /** Whether the holder may still act. Once false, it is false at all later times. */
    public boolean isValid(long now) {
        return validUntil() - now > 0;
    }

    /** When the holder gives up, unless a renewal is acknowledged first. */
    public synchronized long validUntil() {
        return sentAt + leaseNanos - leaseNanos / MARGINS_PER_LEASE;
    }

    /** The earliest time at which the cluster ends the lease. */
    public synchronized long expiry() {
        return sentAt + leaseNanos;
    }

    /** When to send the next renewal. */
    public synchronized long renewalDue() {
        return attemptedAt + (failed ? RETRY_NANOS : leaseNanos / RENEWALS_PER_LEASE);
    }

    /** Whether {@link #renewalDue} has been reached. */
    public boolean isDue(long now) {
        return now - renewalDue() >= 0;
    }

    /** Sets the shortest of the leases that are renewed together. Only for a holder that does not use {@link #isValid}. */
    public synchronized void setLease(long nanos) {
        leaseNanos = nanos;
    }

    /**
     * Starts a renewal, and schedules the next one.
     *
     * @param send must not block; if it throws or its future fails, a retry is due, unless a later renewal has started
     * @return the renewal's result, once {@link #renewalDue} reflects it
     */
    public CompletableFuture<?> renew(long now, Supplier<CompletableFuture<?>> send) {
        attempted(now, false);
        try {
            return send.get().whenComplete((result, failure) -> attempted(now, failure != null));
        } catch (RuntimeException | Error e) {
            attempted(now, true);
            throw e;
        }
    }

    /** Schedules the next renewal after one that was sent at the given time, unless a later one has started. Also part of {@link #renew}. */
    public synchronized void attempted(long at, boolean hasFailed) {
        if (at - attemptedAt >= 0) {
            attemptedAt = at;
            failed = hasFailed;
        }
    }

    /**
     * Records a successful renewal. One that arrives too late is ignored, because the holder may already have been told
     * that the lease is lost.
     *
     * @param renewalSentAt when that renewal was first sent
     */
    public synchronized void acknowledged(long renewalSentAt, long now) {
        if (isValid(now) && renewalSentAt - sentAt > 0) {
            sentAt = renewalSentAt;
            attempted(renewalSentAt, false);
        }
    }
}
