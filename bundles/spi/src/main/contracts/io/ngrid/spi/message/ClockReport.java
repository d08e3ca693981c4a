package io.ngrid.spi.message;

/**
 * CLOCK_REPORT: the sender's view of log time. A leader sends it periodically [T1], and a voter before it answers a candidate [T3].
 *
 * @param epoch the epoch of the last entry in the sender's log
 * @param measured the log time that monotonic clocks have measured in that epoch; a lower bound
 * @param syncedEpoch the epoch of the leader with which the sender last synchronized its clock, 0 for none
 * @param timeline that leader's timeline [T4]
 * @param estimate that leader's log time, extrapolated to now
 * @param running true if the sender has been running since, and extrapolates by its monotonic clock; false if by its wall clock
 */
public record ClockReport(long epoch, long measured, long syncedEpoch, long timeline, long estimate, boolean running)
        implements Message {
    /** The highest time in a report, about 146 years, so that adding a duration cannot overflow. */
    public static final long MAX_TIME = 1L << 62;

    /**
     * The same report at a later instant.
     *
     * @param nanos the elapsed time
     * @return the report
     */
    public ClockReport after(long nanos) {
        return new ClockReport(epoch, measured + nanos, syncedEpoch, timeline, estimate + nanos, running);
    }
}
