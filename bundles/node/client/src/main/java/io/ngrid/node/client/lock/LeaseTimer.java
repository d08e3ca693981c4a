package io.ngrid.node.client.lock;

/**
 * Decides when a holder renews its lease and when it gives the lease up. Pure: all times are arguments. Take them from
 * one {@link LeaseClock}, which also counts a suspend of the machine. Not thread-safe.
 *
 * <p>The cluster starts a lease when it executes a request, which is after the holder sent it. Counting from the
 * sending therefore ends the lease earlier here than there, however long the request and its response took.
 */
public final class LeaseTimer {
    /** With renewals at every fifth of the lease, a holder survives an outage of three fifths. */
    private static final int RENEWALS_PER_LEASE = 5;

    /** The last fifth of the lease covers clock drift, and gives the holder time to stop its work. */
    private static final int MARGINS_PER_LEASE = 5;

    private final long leaseNanos;
    private long sentAt;

    /**
     * Starts the timer of a lease that was granted.
     *
     * @param sentAt when the request for it was sent
     */
    public LeaseTimer(long leaseNanos, long sentAt) {
        this.leaseNanos = leaseNanos;
        this.sentAt = sentAt;
    }

    /** Whether the holder may still act. Once false, it is false at all later times. */
    public boolean isValid(long now) {
        return validUntil() - now > 0;
    }

    /** When the holder gives up, unless a renewal is acknowledged first. */
    public long validUntil() {
        return sentAt + leaseNanos - leaseNanos / MARGINS_PER_LEASE;
    }

    /** The earliest time at which the cluster frees the lock. */
    long expiry() {
        return sentAt + leaseNanos;
    }

    /** When to send the next renewal. */
    public long renewalDue() {
        return sentAt + leaseNanos / RENEWALS_PER_LEASE;
    }

    /**
     * Records a successful renewal. One that arrives too late is ignored, because the holder may already have been told
     * that the lease is lost.
     *
     * @param renewalSentAt when that renewal was first sent
     */
    public void acknowledged(long renewalSentAt, long now) {
        if (isValid(now) && renewalSentAt - sentAt > 0) {
            sentAt = renewalSentAt;
        }
    }
}
