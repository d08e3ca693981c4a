package io.ngrid.spi.storage;

/**
 * The log time information that a node keeps across a restart [T2].
 *
 * @param epoch the epoch of the last entry in its log
 * @param measured the log time that it had measured in that epoch
 * @param syncedEpoch the epoch of the leader with which it last synchronized its clock, 0 for none
 * @param timeline that leader's timeline [T4]
 * @param wallOffsetMillis its wall clock minus that leader's log time
 * @param idle whether no deadline was pending, so that the node may have run for long without saving again [C3]
 */
public record SavedClock(
        long epoch, long measured, long syncedEpoch, long timeline, long wallOffsetMillis, boolean idle) {
    /** Nothing was saved. */
    public static final SavedClock NONE = new SavedClock(0, 0, 0, 0, 0, true);

    /**
     * A lower bound of log time.
     *
     * @param lastEpoch the epoch of the last entry in the log
     * @return the measured time, or 0 if it belongs to another epoch
     */
    public long measuredIn(long lastEpoch) {
        return epoch == lastEpoch ? measured : 0;
    }
}
