package io.ngrid.node.state;

import io.ngrid.node.command.Action;
import io.ngrid.node.command.Footprint;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the state that every node keeps on its heap: maps, and in-flight, delayed and dead-lettered elements [Q16].
 * The leader checks the applied state before it proposes, so operations that are already in flight can exceed a limit.
 */
public final class MemoryLimits {
    private static final long MAX_HELD = 2_000_000;
    private static final long HELD_RESERVE = 100_000;

    private final long maxMapBytes;

    /** Creates the limits for a value of {@code maps.memory.max}. */
    public MemoryLimits(long maxMapBytes) {
        this.maxMapBytes = maxMapBytes;
    }

    /** Returns the reason for rejecting an action, or null if it uses no more of an exhausted resource. */
    public @Nullable String rejection(GridState state, Action action) {
        long mapBytes = state.mapsMemory();
        long held = state.expiry().held();
        if (mapBytes < maxMapBytes && held < MAX_HELD) {
            return null;
        }
        Footprint footprint = action.footprint(state);
        if (mapBytes >= maxMapBytes && footprint.mapBytes() > 0) {
            return "maps are full: they take " + mapBytes + " bytes on every node, maps.memory.max = " + maxMapBytes
                    + ". Remove entries, or raise the limit on every node";
        }
        if ((held >= MAX_HELD && footprint.held() > 0)
                || (held >= MAX_HELD + HELD_RESERVE && footprint.heldReserve())) {
            return held + " elements are in flight, delayed or dead letters, and the limit is " + MAX_HELD
                    + ". Acknowledge elements, or redrive or purge dead letters";
        }
        return null;
    }
}
