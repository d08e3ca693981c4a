package io.ngrid.node.settings;

/** When a node's asynchronous calls block [R8]. */
public enum Backpressure {
    /** At the fixed limits, and also once calls wait for a twentieth of the operation timeout before they are sent. */
    ADAPTIVE,
    /** Only at the fixed limits on the number and size of pending calls. */
    FIXED
}
