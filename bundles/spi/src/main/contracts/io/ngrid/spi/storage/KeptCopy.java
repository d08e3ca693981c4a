package io.ngrid.spi.storage;

import io.ngrid.spi.ClusterId;
import org.jspecify.annotations.Nullable;

/**
 * The files that a node had before a refill [D2].
 *
 * @param directory a subdirectory of the data directory, which is itself a data directory
 * @param cluster the cluster whose data it has; null if its identity cannot be read
 */
public record KeptCopy(String directory, @Nullable ClusterId cluster) {}
