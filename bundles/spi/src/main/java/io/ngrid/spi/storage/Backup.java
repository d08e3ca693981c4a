package io.ngrid.spi.storage;

import io.ngrid.spi.LogPosition;
import java.util.List;
import java.util.Map;

/**
 * A completed backup.
 *
 * @param position the last entry included
 * @param bytes the size
 * @param content the summary from the {@link BackupRequest.Describer}
 * @param gaps the sequences of the bodies that it lacks, by their key [D6]
 */
public record Backup(LogPosition position, long bytes, List<String> content, Map<Long, List<Long>> gaps) {
    /** Begins the line of the content that names the queued elements that a backup lacks. */
    public static final String LACKS = "lacks ";
}
