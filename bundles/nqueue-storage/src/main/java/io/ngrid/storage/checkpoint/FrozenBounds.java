package io.ngrid.storage.checkpoint;

import io.ngrid.spi.storage.FrozenBodies;
import java.util.Map;

/**
 * The bodies that were live at one log index: for each queue, all unreleased bodies up to a bound.
 *
 * @param index the last applied index
 * @param epoch the epoch of that entry
 * @param time the log time of that entry
 * @param bounds the last stored sequence of each queue
 */
record FrozenBounds(long index, long epoch, long time, Map<Long, Long> bounds) implements FrozenBodies {}
