package io.ngrid.power.node;

import java.util.Locale;

/** What a node's storage is doing when the power fails. */
public enum Phase {
    /** Recycling a log segment, up to the first fsync of its new records. */
    REUSE,
    /** Writing or publishing a checkpoint. */
    CHECKPOINT,
    /** Receiving or installing a snapshot. */
    SNAPSHOT,
    /** Opening the data directory after the previous cut. */
    RECOVERY,
    /** Any moment under load. */
    LOAD;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
