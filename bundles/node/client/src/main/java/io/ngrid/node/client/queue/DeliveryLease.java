package io.ngrid.node.client.queue;

import static io.ngrid.node.state.DeliveryStanding.UNKNOWN;

import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.state.DeliveryStanding;
import io.ngrid.node.state.GridState;
import io.ngrid.runtime.LeaseTimer;
import io.ngrid.runtime.Standing;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The lease of a delivery as its holder sees it: timed by {@link LeaseTimer}, and checked against the local replica.
 * Unlike a lock, it is valid again after a late extension, because the cluster extends only a lease that has never
 * ended [Q4]. All times are readings of one lease clock. Thread-safe.
 */
final class DeliveryLease {
    private final LongSupplier clock;
    private final long receivedAt;
    private long validUntil;
    private boolean ended;

    /** The lease that the receive asked for; 0 once the deadline in the replica may be that of an extension. */
    private long firstLeaseNanos;

    /** A lower bound of the log time at {@link #receivedAt}. */
    private long receivedLogTime = UNKNOWN;

    private DeliveryLease(LongSupplier clock, long receivedAt, long validUntil, long firstLeaseNanos) {
        this.clock = clock;
        this.receivedAt = receivedAt;
        this.validUntil = validUntil;
        this.firstLeaseNanos = firstLeaseNanos;
    }

    /** The lease from a receive that was sent and answered at the given times. */
    static DeliveryLease granted(LongSupplier clock, long leaseNanos, long sentAt, long receivedAt) {
        return new DeliveryLease(clock, receivedAt, new LeaseTimer(leaseNanos, sentAt).validUntil(), leaseNanos);
    }

    /** Continues a lease that was timed on another clock. */
    static DeliveryLease resumed(LongSupplier clock, LongSupplier remainingNanos) {
        long now = clock.getAsLong(); // first, so that a pause between the two readings shortens the lease
        return new DeliveryLease(clock, now, now + remainingNanos.getAsLong(), 0);
    }

    synchronized long remainingNanos() {
        return ended ? 0 : Math.max(0, validUntil - clock.getAsLong());
    }

    synchronized Standing standing(@Nullable GridState replica, DeliveryRef id) {
        Standing known = replica == null ? Standing.HELD : DeliveryStanding.of(replica, id, () -> logTime(replica, id));
        // The clock is read last, so that a pause during this check cannot hide the end of the lease.
        return known.isLeased() && remainingNanos() == 0 ? Standing.LEASE_ENDED : known;
    }

    private long logTime(GridState replica, DeliveryRef id) {
        learnLogTime(replica, id);
        return receivedLogTime == UNKNOWN ? 0 : receivedLogTime + (clock.getAsLong() - receivedAt);
    }

    /**
     * No entry marks the end of the TTL of an element in flight [Q11], so the replica's time can be old. The first
     * deadline of the lease shows when the receive was executed, and log time has run on since then.
     */
    private void learnLogTime(GridState replica, DeliveryRef id) {
        if (receivedLogTime == UNKNOWN && firstLeaseNanos > 0) {
            receivedLogTime = DeliveryStanding.receiveTime(replica, id, firstLeaseNanos);
        }
    }

    /** Called before an extension is sent. Returns the action that records its success. */
    synchronized Runnable extending(long leaseNanos, @Nullable GridState replica, DeliveryRef id) {
        if (replica != null) {
            learnLogTime(replica, id);
        }
        firstLeaseNanos = 0;
        long until = new LeaseTimer(leaseNanos, clock.getAsLong()).validUntil();
        return () -> extendTo(until);
    }

    private synchronized void extendTo(long until) {
        if (until - validUntil > 0) {
            validUntil = until;
        }
    }

    /** Records that the delivery is settled or stale. */
    synchronized void end() {
        ended = true;
    }
}
