package io.ngrid.spi.storage;

import io.ngrid.spi.LogPosition;
import java.util.List;

/**
 * A completed backup.
 *
 * @param position the last entry included
 * @param bytes the size
 * @param content the summary from the {@link BackupRequest.Describer}
 */
public record Backup(LogPosition position, long bytes, List<String> content) {}
