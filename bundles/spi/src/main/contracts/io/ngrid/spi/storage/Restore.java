package io.ngrid.spi.storage;

import io.ngrid.spi.ClusterId;

/**
 * Marks a data directory that an offline restore has written, until its cluster may serve [M10].
 *
 * @param id equal for all restores of the same data; see {@link ClusterId#ofRestore}
 * @param founded whether the node has announced the directory's own cluster ID, so that its peers may have joined it
 */
public record Restore(ClusterId id, boolean founded) {}
