package io.ngrid.api;

/** Determines when a node that returns without its data replaces its former self as a voter. */
public enum Replace {
    /** Automatically, once the node has caught up and its lost storage has been absent for {@code replace.after}. */
    AUTO,
    /** Only when an operator requests it. */
    ASK
}
