package io.ngrid.storage;

/** The parts of messages by which several test classes distinguish failures that have the same type. */
public final class Refusals {
    /** A call after a failed write or fsync, as opposed to the call that has failed itself. */
    public static final String STOPPED = "stopped after an earlier failure";

    /** The failure of an fsync, as opposed to a shortage that can end. */
    public static final String FSYNC_FAILED = "fsync failed";

    private Refusals() {}
}
