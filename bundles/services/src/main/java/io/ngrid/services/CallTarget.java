package io.ngrid.services;

import io.ngrid.api.NGridNode;

/** The receiver of proxied calls, resolved per node. */
interface CallTarget {
    /** Returns the object on the given node, without blocking. */
    Object resolve(NGridNode node);

    /** Returns the name of the queue or map, which is available without a node. */
    String name();

    /** Refreshes the settings from a node. Returns true if the object must be reopened. */
    boolean refreshFrom(NGridNode node);
}
