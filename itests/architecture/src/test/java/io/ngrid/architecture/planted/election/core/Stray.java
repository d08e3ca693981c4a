package io.ngrid.architecture.planted.election.core;

/** A core that depends on the other core. */
public final class Stray {
    private Stray() {}

    static Class<?> use() {
        return io.ngrid.architecture.planted.replication.core.Stray.class;
    }
}
