package io.ngrid.spi.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The parameters of a backup.
 *
 * @param directory the target directory; must not exist, but its parent must
 * @param spareBytes the minimum space to leave free there
 * @param cluster the cluster name
 * @param taken the wall-clock time, for display
 * @param logTime the current log time, which in an idle cluster is later than that of the last entry [T6]
 * @param describer summarizes the content
 * @param progress receives progress updates
 */
public record BackupRequest(
        Path directory,
        long spareBytes,
        String cluster,
        Instant taken,
        long logTime,
        Describer describer,
        ProgressListener progress) {
    /** Summarizes the content of a state. */
    @FunctionalInterface
    public interface Describer {
        /**
         * Describes a state.
         *
         * @param state the state
         * @param gaps the sequences of the bodies that the backup lacks, by their key [D6]
         * @return one line per queue and map, such as {@code queue orders = 12000}, and any line with {@link Backup#LACKS}
         * @throws IOException from {@code state}
         */
        List<String> describe(Checkpoints.Loaded state, Map<Long, List<Long>> gaps) throws IOException;
    }

    /** Receives the progress of a backup after each chunk of 1 MiB. */
    @FunctionalInterface
    public interface ProgressListener {
        /**
         * Reports progress. May block to throttle the backup, or throw to abort it.
         *
         * @param bytes the bytes copied so far
         * @param totalBytes the total bytes to copy
         */
        void copied(long bytes, long totalBytes);
    }
}
