package io.ngrid.architecture.planted.replication.core;

import io.ngrid.architecture.planted.replication.InvalidReplication;

/** A core that depends on its component and on the clock. */
public final class Stray {
    private Stray() {}

    static boolean isLate(InvalidReplication component, long deadlineMillis) {
        return component != null && System.currentTimeMillis() > deadlineMillis;
    }
}
