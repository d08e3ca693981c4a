package io.ngrid.node.state;

import io.ngrid.node.command.Footprint;
import io.ngrid.node.state.map.MapState;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether maps may grow [Q16]. Any map may use all of {@code maps.memory.max}. Small maps then continue in a reserve above it, so
 * that one map cannot stop the others.
 *
 * @param maxBytes the value of {@code maps.memory.max}
 */
record MapBudget(long maxBytes) {
    /** Writes are checked against the applied state, so those in flight can take large maps this far beyond the limit. */
    private static final long MAX_OVERSHOOT_BYTES = 64L << 20;

    /** The size up to which a map may use the reserve. */
    long smallBytes() {
        return maxBytes / 128;
    }

    long reserveBytes() {
        return maxBytes / 8;
    }

    boolean isFull(GridState state) {
        return state.mapsMemory() >= maxBytes;
    }

    /** Returns the reason for rejecting an action while the maps are full, or null. */
    @Nullable
    String rejection(GridState state, Footprint footprint) {
        long growth = footprint.mapBytes();
        if (growth <= 0) {
            return null;
        }
        Map<String, Long> byMap = new TreeMap<>();
        footprint.entries().forEach((entry, bytes) -> byMap.merge(entry.map(), bytes, Long::sum));
        byMap.entrySet().removeIf(map -> memory(state, map.getKey()) + map.getValue() <= smallBytes());
        if (byMap.values().stream().mapToLong(Long::longValue).sum() > 0) {
            String name = Collections.max(byMap.entrySet(), Map.Entry.comparingByValue())
                    .getKey();
            return message(
                    state,
                    "only maps of up to " + smallBytes() + " bytes may grow, but map " + name + " would be larger");
        }
        return fitsReserve(state, growth)
                ? null
                : message(state, "they have also used up the reserve of " + reserveBytes() + " bytes for small maps");
    }

    /** The overshoot of large maps does not use the reserve. It has a maximum, because steps can move entries from small maps to them. */
    private boolean fitsReserve(GridState state, long growth) {
        long excess = state.mapsMemory() + growth - maxBytes;
        if (excess <= reserveBytes()) {
            return true;
        }
        long large =
                state.maps().foldLeft(0L, (sum, map) -> map._2.memory() > smallBytes() ? sum + map._2.memory() : sum);
        return excess - Math.min(large - maxBytes, MAX_OVERSHOOT_BYTES) <= reserveBytes();
    }

    private static long memory(GridState state, String name) {
        MapState map = state.map(name);
        return map == null ? 0 : map.memory();
    }

    private String message(GridState state, String cause) {
        return "maps are full: they take " + state.mapsMemory() + " bytes on every node, maps.memory.max = " + maxBytes
                + ", and " + cause + ". Remove entries from the largest maps, or raise the limit on every node";
    }
}
