package io.ngrid.node.state.map;

import org.jspecify.annotations.Nullable;

/**
 * What an entry has done to a map, for the listeners of this node.
 *
 * @param map name of the map
 * @param index the entry's index
 * @param key the key; null if all entries went at once
 * @param value the key's new value; null if it was removed
 */
public record MapChange(String map, long index, byte @Nullable [] key, byte @Nullable [] value) {}
