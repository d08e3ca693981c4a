package io.ngrid.storage.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a path still names an open file. On Linux with multigrain timestamps, reading a file's attributes makes its next write update the inode, which
 * slows down a small write and its fsync by about 40%. The check therefore reads only the directory's attributes while they are unchanged:
 * deleting, moving or replacing a file changes its directory's ctime, which no program can reset.
 */
final class PresenceCheck {
    /** Changes within one tick of the file system's clock have the same ctime. This is longer than a tick that is a fraction of a second. */
    static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final long COARSE_TICK_NANOS = TimeUnit.SECONDS.toNanos(3);

    private record Directory(Path file, @Nullable Object key, FileTime changed) {
        long tickNanos() {
            return changed.to(TimeUnit.NANOSECONDS) % TimeUnit.SECONDS.toNanos(1) == 0 ? COARSE_TICK_NANOS : TICK_NANOS;
        }
    }

    private final @Nullable Object fileKey;
    private final LongSupplier nanoTime;

    private @Nullable Directory seen;
    private long seenSince;

    /** Whether the file was present more than a tick after {@link #seen} was first read, so that any later change has another ctime. */
    private boolean settled;

    PresenceCheck(@Nullable Object fileKey, LongSupplier nanoTime) {
        this.fileKey = fileKey;
        this.nanoTime = nanoTime;
    }

    synchronized boolean isAt(Path file) throws IOException {
        try {
            Directory directory = directoryOf(file);
            if (directory == null || !directory.equals(seen)) {
                seen = directory;
                seenSince = nanoTime.getAsLong();
                settled = false;
            } else if (settled) {
                return true;
            }
            boolean old = directory != null && nanoTime.getAsLong() - seenSince > directory.tickNanos();
            boolean present = Objects.equals(
                    fileKey,
                    Files.readAttributes(file, BasicFileAttributes.class).fileKey());
            settled = present && old && !Files.isSymbolicLink(file); // a link's target is in another directory
            return present;
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    /** Whether the next check reads only the directory, unless that has changed. */
    synchronized boolean isSettled() {
        return settled;
    }

    /** Null if the file system has no ctime. */
    private static @Nullable Directory directoryOf(Path file) throws IOException {
        Path parent = file.getParent();
        if (parent == null
                || !file.getFileSystem().supportedFileAttributeViews().contains("unix")) {
            return null;
        }
        Map<String, Object> attributes = Files.readAttributes(parent, "unix:fileKey,ctime");
        return new Directory(
                file, attributes.get("fileKey"), (FileTime) Objects.requireNonNull(attributes.get("ctime")));
    }
}
