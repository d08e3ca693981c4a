package io.ngrid.spi.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/**
 * A backup to be written.
 *
 * @param directory where to; must not exist, its parent must
 * @param spareBytes so much space has to be left there
 * @param cluster name of the cluster
 * @param taken wall-clock time, for people
 * @param logTime the current log time, which in a quiet cluster is later than that of the last entry [T6]
 * @param describer says what is in it
 * @param copying hears how far it is
 */
public record BackupOrder(
        Path directory,
        long spareBytes,
        String cluster,
        Instant taken,
        long logTime,
        Describer describer,
        Copying copying) {
    /** Says what is in a state. */
    @FunctionalInterface
    public interface Describer {
        /**
         * Describes it.
         *
         * @param state the state
         * @return a line for each queue and map, as {@code queue orders = 12000}
         * @throws IOException from {@code state}
         */
        List<String> describe(Checkpoints.Loaded state) throws IOException;
    }

    /** Hears how far a backup is, between any two pieces of 1 MiB. */
    @FunctionalInterface
    public interface Copying {
        /**
         * Some more was copied. May wait, so that the disk has time for other work; may throw to end the backup.
         *
         * @param bytes what is copied by now
         * @param all what there is to copy
         */
        void copied(long bytes, long all);
    }
}
