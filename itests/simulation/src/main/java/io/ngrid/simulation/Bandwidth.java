package io.ngrid.simulation;

/** The capacity of a link, or of one direction of a port. Its users are served in the order of their requests. */
final class Bandwidth {
    static final long UNLIMITED = Long.MAX_VALUE;
    static final long MEGABIT = 125_000;

    long bytesPerSecond = UNLIMITED;
    private long busyUntil;

    boolean isLimited() {
        return bytesPerSecond != UNLIMITED;
    }

    /** Returns the time at which the bytes have been transferred. */
    long reserve(long bytes, long now) {
        if (!isLimited()) {
            return now;
        }
        busyUntil = Math.max(busyUntil, now) + bytes * SimulatedCluster.SECOND / bytesPerSecond;
        return busyUntil;
    }
}
