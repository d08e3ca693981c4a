package io.ngrid.storage.file;

import io.ngrid.api.Printable;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.FileCheck;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The known damage to a running node's files outside its queues [D8]. Thread-safe. */
public final class DamagedMetadata {
    private static final Logger LOG = LoggerFactory.getLogger(DamagedMetadata.class);

    private final Disk disk;
    private volatile List<FileCheck> files = List.of();

    public DamagedMetadata(Disk disk) {
        this.disk = disk;
    }

    public List<FileCheck> files() {
        return files;
    }

    /** Adds what a reader has found. */
    public synchronized void report(String path, Exception failure) {
        FileCheck file = failure instanceof CorruptionException e
                ? new FileCheck(
                        e.file(), "", 0, 0, FileCheck.Verdict.CORRUPT, "at offset " + e.offset() + ": " + e.detail())
                : new FileCheck(
                        path, "", 0, 0, FileCheck.Verdict.CORRUPT, "the file cannot be read: " + failure.getMessage());
        if (isNew(file)) {
            replace(Stream.concat(files.stream(), Stream.of(file)).toList());
        }
    }

    /** Stores the result of a verification of all these files. */
    public synchronized void replace(List<FileCheck> found) {
        found.stream()
                .filter(this::isNew)
                .forEach(file -> LOG.error(
                        "event=damage_found directory={} reason=\"{} is corrupt: {}\"; see ngrid:findings",
                        disk.root(),
                        file.file(),
                        Printable.message(file.note())));
        files = List.copyOf(found);
    }

    private boolean isNew(FileCheck file) {
        return files.stream().noneMatch(known -> known.file().equals(file.file()));
    }

    /** Forgets the files that have been replaced. */
    public synchronized void forget(Predicate<FileCheck> replaced) {
        files = files.stream().filter(replaced.negate()).toList();
    }
}
