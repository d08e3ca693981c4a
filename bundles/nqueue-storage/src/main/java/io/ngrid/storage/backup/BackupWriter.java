package io.ngrid.storage.backup;

import io.ngrid.spi.Digests;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.storage.Backup;
import io.ngrid.spi.storage.BackupRequest;
import io.ngrid.spi.storage.Checkpoints;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import io.ngrid.spi.storage.Identity;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.UnfinishedException;
import io.ngrid.storage.checkpoint.CheckpointFile;
import io.ngrid.storage.checkpoint.PinnedSnapshot;
import io.ngrid.storage.file.NioDisk;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.StorageFailures;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Copies a pinned checkpoint and its segments into a backup directory. A failure removes the partial backup; a crash
 * leaves files without a manifest.
 */
public final class BackupWriter {
    private static final int CHUNK_BYTES = 1 << 20;

    /** Limits dirty data in the page cache, which would otherwise delay the fsyncs of the node's log. */
    private static final long FSYNC_INTERVAL_BYTES = 8L << 20;

    private final PinnedSnapshot snapshot;
    private final BackupRequest request;
    private long copied;
    private long checked;

    private BackupWriter(PinnedSnapshot snapshot, BackupRequest request) {
        this.snapshot = snapshot;
        this.request = request;
    }

    /** Creates the backup directory and writes the backup into it. */
    public static Backup write(PinnedSnapshot snapshot, Identity identity, BackupRequest request) {
        Path directory = request.directory();
        try {
            Files.createDirectory(directory);
        } catch (FileAlreadyExistsException e) {
            throw new IllegalArgumentException(directory + " already exists: specify a new directory", e);
        } catch (NoSuchFileException e) {
            throw new IllegalArgumentException(
                    "cannot create " + directory.getFileName() + " because the directory " + directory.getParent()
                            + " does not exist: create it, or mount its disk",
                    e);
        } catch (IOException e) {
            throw new UnfinishedException("cannot create the directory " + directory + ": " + e + remedy(directory), e);
        }
        try (NioDisk disk = new NioDisk(directory);
                NioDisk parent = NioDisk.readOnly(directory.resolveSibling(""))) {
            StorageFailures.forceDirectory(parent, "");
            return write(disk, snapshot, identity, request);
        } catch (IOException e) {
            throw new UnfinishedException("cannot write the backup " + directory + ": " + e.getMessage(), e);
        }
    }

    /** The operator's own shell can usually write there, so the cause is not obvious. */
    private static String remedy(Path directory) {
        try {
            return Files.getFileStore(directory.resolveSibling("")).isReadOnly()
                    ? ". Under systemd, add its parent to ReadWritePaths of the unit. In a container, mount a writable volume there"
                    : "";
        } catch (IOException e) {
            return "";
        }
    }

    /** Writes the backup to an empty disk. */
    public static Backup write(Disk disk, PinnedSnapshot snapshot, Identity identity, BackupRequest request) {
        try {
            return new BackupWriter(snapshot, request).write(disk, identity);
        } catch (IOException e) {
            throw new UnfinishedException(
                    "cannot write the backup " + disk.root() + ": " + e.getMessage()
                            + (discard(disk)
                                    ? "; the partial backup was removed"
                                    : "; the partial backup could not be removed, so delete it"),
                    e);
        } catch (RuntimeException | Error e) {
            discard(disk);
            throw e;
        }
    }

    /** Returns false if files remain. They have no manifest, so they cannot be mistaken for a backup. */
    private static boolean discard(Disk disk) {
        try {
            Segments.deleteTree(disk, "");
            return true;
        } catch (IOException | StorageException e) {
            return false;
        }
    }

    /** Repeated during the copy, because the node and other programs keep writing. */
    private void checkSpace(Disk disk) throws IOException {
        checked = copied;
        long remaining = snapshot.length() - copied;
        if (disk.usableBytes() - remaining < request.spareBytes()) {
            throw new IOException("it needs " + (copied > 0 ? "another " : "") + mebibytes(remaining) + " MiB"
                    + (request.spareBytes() > 0
                            ? ", and " + mebibytes(request.spareBytes())
                                    + " MiB must stay free for the node on the same disk"
                            : "")
                    + ", but " + mebibytes(disk.usableBytes()) + " MiB are free");
        }
    }

    private Backup write(Disk disk, Identity identity) throws IOException {
        checkSpace(disk);
        SortedMap<String, String> files = new TreeMap<>();
        long position = 0;
        for (PinnedSnapshot.Part part : snapshot.parts()) {
            int slash = part.name().lastIndexOf('/');
            if (slash > 0) {
                disk.createDirectory(part.name().substring(0, slash));
            }
            files.put(part.name(), copy(disk, part, position));
            position += part.length();
        }
        forceDirectories(disk, "");
        CheckpointFile written;
        Map<Long, List<Long>> gaps;
        try {
            written = CheckpointFile.open(disk, snapshot.parts().getFirst().name());
            gaps = PinnedSnapshot.verify(
                    disk, written, "queues", file -> request.progress().copied(copied, snapshot.length()));
        } catch (CorruptionException e) {
            throw new CorruptionException(
                    e.file(), e.offset(), e.detail() + ", or the node's own file is damaged: see ngrid:log-verify");
        }
        List<String> content = List.copyOf(request.describer()
                .describe(new Checkpoints.Loaded(written.index, written.epoch, written.time, written.state()), gaps));
        LogPosition at = new LogPosition(snapshot.epoch(), snapshot.index());
        new Manifest(identity, request.cluster(), at, request.taken().toString(), request.logTime(), content, files)
                .write(disk);
        return new Backup(at, position, content);
    }

    /** Copies one file and returns its SHA-256. */
    private String copy(Disk disk, PinnedSnapshot.Part part, long position) throws IOException {
        MessageDigest digest = Digests.sha256();
        try (DiskFile file = disk.open(part.name(), true)) {
            long forced = 0;
            for (long at = 0; at < part.length(); ) {
                byte[] chunk = snapshot.read(position + at, CHUNK_BYTES);
                file.write(new ByteBuffer[] {ByteBuffer.wrap(chunk)}, at);
                digest.update(chunk);
                at += chunk.length;
                copied += chunk.length;
                if (at - forced >= FSYNC_INTERVAL_BYTES) {
                    StorageFailures.force(file, part.name());
                    forced = at;
                }
                request.progress().copied(copied, snapshot.length());
                if (copied - checked >= CHUNK_BYTES) {
                    checkSpace(disk);
                }
            }
            StorageFailures.force(file, part.name());
        }
        return Digests.hex(digest);
    }

    private static void forceDirectories(Disk disk, String directory) throws IOException {
        StorageFailures.forceDirectory(disk, directory);
        for (String name : disk.list(directory)) {
            String path = Segments.path(directory, name);
            if (!disk.list(path).isEmpty()) {
                forceDirectories(disk, path);
            }
        }
    }

    private static long mebibytes(long bytes) {
        return (bytes >> 20) + 1;
    }
}
