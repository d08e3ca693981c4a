package io.ngrid.spi.admin;

import io.ngrid.runtime.Outboxes;
import io.ngrid.spi.gateway.GatewayNode;
import io.ngrid.spi.view.Schedules;

/**
 * The maps in which NGrid keeps its own state. Operators can read them, but not change them.
 *
 * @since 1.10
 */
public final class InternalMaps {
    private InternalMaps() {}

    /** Returns whether a map belongs to NGrid. The console's {@code names.js} has the same list. */
    public static boolean contains(String map) {
        return map.equals(Schedules.MAP) || map.equals(GatewayNode.CLAIMS) || map.equals(Outboxes.MAP);
    }
}
