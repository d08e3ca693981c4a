package io.ngrid.node.settings;

/** When a node's asynchronous calls block [R8]. */
public enum Backpressure {
    /** At the fixed limits, and also once the pending calls need a third of the operation timeout to complete. */
    ADAPTIVE,
    /** Only at the fixed limits on the number and size of pending calls. */
    FIXED
}
