package io.ngrid.spi.storage;

import io.ngrid.spi.LogPosition;
import java.util.List;
import java.util.Optional;

/**
 * A completed backup.
 *
 * @param position the last entry included
 * @param bytes the size
 * @param content the summary from the {@link BackupRequest.Describer}
 */
public record Backup(LogPosition position, long bytes, List<String> content) {
    /** Begins the line of the content that names the queued elements that a backup lacks. */
    public static final String LACKS = "lacks ";

    /** Returns the line with {@link #LACKS} from the content of a backup, unless that is complete. */
    public static Optional<String> lacks(List<String> content) {
        return content.stream().filter(line -> line.startsWith(LACKS)).findAny();
    }
}
