package io.ngrid.simulation;

/** A node's monotonic clock, with an arbitrary origin and a rate that may drift. */
final class NodeClock {
    private static final long MILLION = 1_000_000;

    private long sinceNanos;
    private long baseNanos;
    private long rate;

    /**
     * @param nowNanos current virtual time
     * @param baseNanos current reading of this clock
     * @param rate nanoseconds that it advances per million nanoseconds of virtual time
     */
    NodeClock(long nowNanos, long baseNanos, long rate) {
        this.sinceNanos = nowNanos;
        this.baseNanos = baseNanos;
        this.rate = rate;
    }

    /** Changes the rate without changing the current reading. */
    void drift(long nowNanos, long newRate) {
        baseNanos = at(nowNanos);
        sinceNanos = nowNanos;
        rate = newRate;
    }

    void jump(long nanos) {
        baseNanos += nanos;
    }

    /** The reading at a given virtual time. */
    long at(long virtualNanos) {
        long elapsed = virtualNanos - sinceNanos;
        return baseNanos + elapsed / MILLION * rate + elapsed % MILLION * rate / MILLION;
    }

    /** The earliest virtual time at which the reading is at least {@code localNanos}. */
    long toVirtual(long localNanos) {
        long ahead = localNanos - baseNanos;
        return sinceNanos + ahead / rate * MILLION + (ahead % rate * MILLION + rate - 1) / rate;
    }
}
