package io.ngrid.node.state;

import io.ngrid.node.command.Action;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.state.map.MapState;
import io.ngrid.spi.gateway.GatewayNode;

/**
 * Recognizes the writes to {@link GatewayNode#CLAIMS}. Subscribers need them in order to attach, so the limits that only
 * consumers can relieve must not reject them [D3].
 */
public final class GatewayClaims {
    /** Enough for a subscription with thousands of consumers. */
    private static final long MAX_ACTION_BYTES = 128 << 10;

    /** Any program can open the map, so its exemption has a limit. */
    private static final long MAX_MAP_BYTES = 16 << 20;

    private GatewayClaims() {}

    /** Whether an action is small, and writes nothing but claims. */
    public static boolean isClaim(Action action) {
        boolean claims = action instanceof CompositeAction.Atomically step
                ? step.steps().stream().allMatch(GatewayClaims::isClaim)
                : action instanceof MapAction write && write.map().equals(GatewayNode.CLAIMS);
        return claims && action.bytes() <= MAX_ACTION_BYTES;
    }

    /** Whether an action is admitted although the disk or the memory for maps is full. */
    public static boolean isExempt(GridState state, Action action) {
        MapState map = state.map(GatewayNode.CLAIMS);
        return map != null && map.memory() < MAX_MAP_BYTES && isClaim(action);
    }
}
