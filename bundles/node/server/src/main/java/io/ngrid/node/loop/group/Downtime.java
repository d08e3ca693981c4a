package io.ngrid.node.loop.group;

import io.ngrid.spi.message.ClockReport;
import java.util.List;
import java.util.LongSummaryStatistics;

/**
 * A new leader's decision about the time that has passed since the last entry [T3] [T4]. Pure.
 *
 * @param verdict what was decided
 * @param measured the log time that monotonic clocks have measured
 * @param gap the additional time that has passed according to wall clocks
 */
record Downtime(Verdict verdict, long measured, long gap) {
    /** Estimates that differ by more than this disagree. */
    static final long TOLERANCE_NANOS = 2_000_000_000L;

    enum Verdict {
        /** A voter was running throughout, so there is no gap. */
        MEASURED,
        /** The gap counts. */
        BRIDGED,
        /** The gap counts, but it may be too short because a wall clock is wrong. */
        CLOCKS_DISAGREE,
        /** The gap exceeds {@code downtime.max}. */
        TOO_LONG,
        /** A voter has no estimate, and the others alone are not trusted. */
        NO_ESTIMATE
    }

    /**
     * Decides.
     *
     * @param quorum the reports of the election quorum, the leader's first
     * @param all the same, followed by those of other voters
     * @param timeline the timeline of the leader's last entry
     * @param maxNanos {@code downtime.max}
     */
    static Downtime decide(List<ClockReport> quorum, List<ClockReport> all, long timeline, long maxNanos) {
        ClockReport own = quorum.getFirst();
        long measured = own.measured();
        ClockReport witness = null;
        for (ClockReport report : all) {
            if (report.epoch() == own.epoch()) {
                measured = Math.max(measured, report.measured());
            }
            if (report.running()
                    && hasEstimate(report, timeline, own.epoch())
                    && (witness == null || report.syncedEpoch() > witness.syncedEpoch())) {
                witness = report;
            }
        }
        if (witness != null) {
            return new Downtime(Verdict.MEASURED, Math.max(own.measured(), witness.estimate()), 0);
        }
        LongSummaryStatistics estimates = quorum.stream()
                .filter(report -> hasEstimate(report, timeline, own.epoch()))
                .mapToLong(ClockReport::estimate)
                .summaryStatistics();
        long gap = estimates.getCount() == 0 ? 0 : Math.max(0, estimates.getMin() - measured);
        if (estimates.getCount() < quorum.size()) {
            return new Downtime(Verdict.NO_ESTIMATE, measured, gap);
        }
        if (gap > maxNanos) {
            return new Downtime(Verdict.TOO_LONG, measured, gap);
        }
        boolean agree = Math.max(measured, estimates.getMax()) - estimates.getMin() <= TOLERANCE_NANOS;
        return new Downtime(agree ? Verdict.BRIDGED : Verdict.CLOCKS_DISAGREE, measured, gap);
    }

    /** An estimate from before the timeline began includes time that the cluster has decided not to count. */
    private static boolean hasEstimate(ClockReport report, long timeline, long lastEpoch) {
        return report.syncedEpoch() >= timeline && report.syncedEpoch() <= lastEpoch;
    }

    /** The part of the gap that counts. */
    long bridged() {
        return verdict == Verdict.BRIDGED || verdict == Verdict.CLOCKS_DISAGREE ? gap : 0;
    }

    /** Whether time may have been left out, so that a new timeline begins. */
    boolean pauses() {
        return verdict != Verdict.MEASURED && verdict != Verdict.BRIDGED;
    }
}
