package io.ngrid.spi.storage;

import io.ngrid.spi.ClusterId;
import java.util.Optional;

/**
 * What the manifest of a backup states about it.
 *
 * @param cluster the cluster that it was taken from
 * @param lacks see {@link Backup#lacks}
 * @since 1.10
 */
public record BackupLabel(ClusterId cluster, Optional<String> lacks) {}
