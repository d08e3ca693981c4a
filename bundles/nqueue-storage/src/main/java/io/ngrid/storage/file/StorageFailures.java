package io.ngrid.storage.file;

import io.ngrid.api.Printable;
import io.ngrid.spi.callback.OutOfMemory;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import io.ngrid.spi.storage.Shortage;
import io.ngrid.spi.storage.ShortageException;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.UnfinishedException;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.AccessDeniedException;
import java.util.concurrent.Callable;

/**
 * Separates recoverable from fatal failures. An {@code IOException} may be a resource shortage [D3], after which the
 * partial file is deleted and the operation retried. A failed fsync is never retried [D1] and immediately becomes a
 * {@link StorageException}.
 */
public final class StorageFailures {
    static {
        OutOfMemory.load();
    }

    private StorageFailures() {}

    /** Returns an {@link UnfinishedException} for a shortage, and a fatal exception for any other error. */
    public static StorageException of(Disk disk, String operation, IOException e) {
        if (Shortage.of(e) != null) {
            return unfinished(disk, operation, e);
        }
        return new StorageException("cannot " + operation + " in " + disk.root() + ": " + e.getMessage(), e);
    }

    /** Returns the exception for an operation that failed before any lasting change and can be retried [D3]. */
    public static UnfinishedException unfinished(Disk disk, String operation, IOException e) {
        return new UnfinishedException("cannot " + operation + " in " + disk.root() + ": " + e.getMessage(), e);
    }

    public static void close(Disk disk, String operation) {
        try {
            disk.close();
        } catch (IOException e) {
            throw of(disk, operation, e);
        }
    }

    public static void force(DiskFile file, String path) {
        try {
            file.force();
        } catch (IOException e) {
            while (true) { // an OutOfMemoryError in its place would let the node reopen the file [D5]
                try {
                    throw new StorageException("fsync failed for " + path + ": " + e.getMessage(), e);
                } catch (Error again) {
                    OutOfMemory.backOff(again);
                }
            }
        }
    }

    /**
     * Returns the exception for a component that stopped after an earlier failure. If that was a shortage, reopening
     * the group recovers it.
     */
    public static StorageException stopped(String component, Throwable earlier) {
        return Shortage.of(earlier) == null
                ? new StorageException(component + " has stopped after an earlier failure", earlier)
                : new UnfinishedException(component + " must be reopened: " + earlier.getMessage(), earlier);
    }

    /** Whether a failure to read a file shows that its content is damaged or gone. A lack of permission, or a closed file, does not. */
    public static boolean isDamage(Exception e) {
        return e instanceof CorruptionException
                || (e instanceof IOException
                        && Shortage.of(e) == null
                        && !(e instanceof AccessDeniedException || e instanceof ClosedChannelException));
    }

    /** Rethrows a shortage, so that it is not mistaken for a missing or damaged file. */
    public static void rethrowShortage(Disk disk, String operation, Exception e) {
        if (e instanceof ShortageException shortage) {
            throw unfinished(disk, operation, shortage);
        }
    }

    /** Syncs a directory. Throws a {@link ShortageException} if it could not be opened and no fsync was attempted. */
    public static void forceDirectory(Disk disk, String directory) throws ShortageException {
        try {
            change(disk, directory, () -> {});
        } catch (ShortageException e) {
            throw e;
        } catch (IOException e) {
            throw failedFsync(disk, directory, e);
        }
    }

    /** Durably renames a file within a directory. After an {@code IOException} the file has its old name. */
    public static void rename(Disk disk, String directory, String from, String to) throws IOException {
        change(disk, directory, () -> disk.rename(from, to));
    }

    /** A change to the entries of a directory. */
    public interface Change {
        void apply() throws IOException;
    }

    /**
     * Applies a change to a directory and syncs it. The directory is opened first, so a shortage cannot separate the
     * change from its fsync.
     */
    public static void change(Disk disk, String directory, Change change) throws IOException {
        try (Disk.OpenDirectory open = disk.openDirectory(directory)) {
            change.apply();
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

    /**
     * Runs a decoder and reports any failure as corruption. A valid checksum does not prove that NGrid wrote the file.
     */
    public static <T> T decode(String path, Callable<T> decoder) {
        try {
            return decoder.call();
        } catch (CorruptionException e) {
            throw e;
        } catch (Exception e) {
            String reason = e.getMessage() == null ? "unexpected end of data" : Printable.message(e.getMessage());
            throw new CorruptionException(path, 0, "the checksum matches, but the content is invalid: " + reason);
        }
    }
}
