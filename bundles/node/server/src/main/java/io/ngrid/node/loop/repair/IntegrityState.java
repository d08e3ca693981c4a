package io.ngrid.node.loop.repair;

import io.ngrid.spi.view.Integrity;

/** Publishes a node's {@link Integrity}. It outlives the group, so that the counters survive the installation of a snapshot. */
public final class IntegrityState {

    // Event loop only.
    long repairedElements;
    long repairedFiles;

    private volatile Integrity current = Integrity.NONE;

    /** Any thread. */
    public Integrity get() {
        return current;
    }

    void set(Integrity next) {
        current = next;
    }
}
