package io.ngrid.api;

/** Determines whether the leader transfers leadership to a node with a higher ID when that node returns. */
public enum Handback {
    /**
     * Leadership is transferred once that node has been caught up and healthy for {@code handback.delay}. Calls wait
     * during the transfer but do not fail.
     */
    AUTO,
    /** The leader keeps its role until it fails. */
    OFF
}
