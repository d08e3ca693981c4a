package io.ngrid.node.client.lock;

import io.ngrid.runtime.LeaseTimer;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The clock for a {@link LeaseTimer}: monotonic nanoseconds that include the time for which the machine was suspended.
 * Only readings of one instance can be compared, and not with {@link System#nanoTime}. Thread-safe.
 *
 * <p>On Linux, {@code nanoTime} stands still during a suspend, while the lease runs on in the cluster. The wall clock
 * continues, so whatever it gains between two readings is added. A wall clock that is set forward looks the same, and
 * shortens the current leases by that step. One that is set back has no effect.
 */
public final class LeaseClock implements LongSupplier {
    /** Smaller gains are rounding or corrections of the wall clock. This is half the margin of a 1 s lease. */
    private static final long MIN_GAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final LongSupplier monotonicNanos;
    private final LongSupplier wallMillis;

    // Guarded by this.
    private long lastNanos;
    private long lastMillis;
    private long gainedNanos;

    /** Creates a clock that reads the system's clocks. */
    public LeaseClock() {
        this(System::nanoTime, System::currentTimeMillis);
    }

    /** Creates a clock that reads the given clocks. */
    public LeaseClock(LongSupplier monotonicNanos, LongSupplier wallMillis) {
        this.monotonicNanos = monotonicNanos;
        this.wallMillis = wallMillis;
        this.lastNanos = monotonicNanos.getAsLong();
        this.lastMillis = wallMillis.getAsLong();
    }

    @Override
    public synchronized long getAsLong() {
        // The monotonic readings enclose the wall readings, so that a pause of this thread is never taken for a gain.
        long before = monotonicNanos.getAsLong();
        long millis = wallMillis.getAsLong();
        long after = monotonicNanos.getAsLong();
        long gain = TimeUnit.MILLISECONDS.toNanos(Math.max(0, millis - lastMillis)) - (after - lastNanos);
        if (gain >= MIN_GAIN_NANOS) {
            gainedNanos += gain;
        }
        lastNanos = before;
        lastMillis = millis;
        return after + gainedNanos;
    }
}
