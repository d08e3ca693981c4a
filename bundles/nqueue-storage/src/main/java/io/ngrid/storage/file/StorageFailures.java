package io.ngrid.storage.file;

import io.ngrid.api.Printable;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import io.ngrid.spi.storage.Shortage;
import io.ngrid.spi.storage.ShortageException;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.UnfinishedException;
import java.io.IOException;
import java.util.concurrent.Callable;

/**
 * Tells two kinds of failure apart: an {@code IOException} may be lack of space [D3], after which an unfinished file is
 * deleted and the attempt repeated; a failed fsync never is [D1] and becomes a {@link StorageException} at once.
 */
public final class StorageFailures {
    private StorageFailures() {}

    /** Returns an {@link UnfinishedException} for a shortage, and a fatal exception for any other error. */
    public static StorageException of(Disk disk, String doing, IOException e) {
        if (Shortage.of(e) != null) {
            return unfinished(disk, doing, e);
        }
        return new StorageException("cannot " + doing + " in " + disk.root() + ": " + e.getMessage(), e);
    }

    /** The attempt failed before it changed anything that counts; it may be repeated [D3]. */
    public static UnfinishedException unfinished(Disk disk, String doing, IOException e) {
        return new UnfinishedException("cannot " + doing + " in " + disk.root() + ": " + e.getMessage(), e);
    }

    public static void force(DiskFile file, String path) {
        try {
            file.force();
        } catch (IOException e) {
            throw new StorageException("fsync failed for " + path + ": " + e.getMessage(), e);
        }
    }

    /** The refusal of a file that has stopped. Reopening the group ends it if the cause was a shortage. */
    public static StorageException stopped(String what, Throwable earlier) {
        return Shortage.of(earlier) == null
                ? new StorageException(what + " has stopped after an earlier failure", earlier)
                : new UnfinishedException(what + " must be reopened: " + earlier.getMessage(), earlier);
    }

    /** Keeps a shortage from being treated as a missing or damaged file. */
    public static void rethrowShortage(Disk disk, String doing, Exception e) {
        if (e instanceof ShortageException shortage) {
            throw unfinished(disk, doing, shortage);
        }
    }

    /** Throws a {@link ShortageException} if the directory could not be opened, so that no fsync was attempted. */
    public static void forceDirectory(Disk disk, String directory) throws ShortageException {
        try {
            change(disk, directory, () -> {});
        } catch (ShortageException e) {
            throw e;
        } catch (IOException e) {
            throw failedFsync(disk, directory, e);
        }
    }

    /** Renames a file within a directory, durably. After an {@code IOException} the file has its old name. */
    public static void rename(Disk disk, String directory, String from, String to) throws IOException {
        change(disk, directory, () -> disk.rename(from, to));
    }

    /** A change to the entries of a directory. */
    public interface Change {
        void make() throws IOException;
    }

    /** Changes a directory, durably. It is opened first, so no shortage comes between the change and its fsync. */
    public static void change(Disk disk, String directory, Change change) throws IOException {
        try (Disk.OpenDirectory open = disk.openDirectory(directory)) {
            change.make();
            try {
                open.force();
            } catch (IOException e) {
                throw failedFsync(disk, directory, e);
            }
        }
    }

    private static StorageException failedFsync(Disk disk, String directory, IOException e) {
        return new StorageException(
                "cannot fsync directory " + directory + " in " + disk.root() + ": " + e.getMessage(), e);
    }

    /** Decodes what a file holds. A right checksum does not prove that NGrid wrote it. */
    public static <T> T decode(String path, Callable<T> decoding) {
        try {
            return decoding.call();
        } catch (CorruptionException e) {
            throw e;
        } catch (Exception e) {
            String reason = e.getMessage() == null ? "it ends too early" : Printable.message(e.getMessage());
            throw new CorruptionException(path, 0, "its checksum matches, but not its content: " + reason);
        }
    }
}
