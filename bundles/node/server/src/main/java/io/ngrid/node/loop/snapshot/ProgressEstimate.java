package io.ngrid.node.loop.snapshot;

import io.ngrid.spi.Units;

/** Estimates the remaining time of a long operation from its average rate so far. */
public final class ProgressEstimate {
    private static final long SECOND = 1_000_000_000L;

    private final long initial;
    private final long startNanos;

    /**
     * Starts measuring.
     *
     * @param done the amount already done, which does not count toward the rate
     */
    public ProgressEstimate(long done, long nowNanos) {
        this.initial = done;
        this.startNanos = nowNanos;
    }

    /** Whether the operation has run long enough to be worth reporting. */
    public boolean isReportable(long nowNanos) {
        return nowNanos - startNanos >= SECOND;
    }

    /** The remaining time, as a suffix for a progress message; empty while the rate is unknown. */
    public String remaining(long done, long total, long nowNanos) {
        if (!isReportable(nowNanos) || done <= initial || done >= total) {
            return "";
        }
        double rate = (double) (done - initial) / (nowNanos - startNanos);
        return ", about " + Units.duration(1_000 * (long) Math.ceil((total - done) / rate / SECOND)) + " left";
    }

    /** The progress of a transfer in MiB, followed by the remaining time. */
    String describeBytes(long done, long total, long nowNanos) {
        return (done >> 20) + " of " + (total >> 20) + " MiB" + remaining(done, total, nowNanos);
    }
}
