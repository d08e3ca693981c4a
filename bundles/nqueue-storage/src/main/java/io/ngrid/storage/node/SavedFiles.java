package io.ngrid.storage.node;

import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.storage.Checkpoints;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.FileCheck;
import io.ngrid.spi.storage.Identity;
import io.ngrid.spi.storage.SavedState;
import io.ngrid.storage.backup.BackupCheck;
import io.ngrid.storage.backup.Manifest;
import io.ngrid.storage.checkpoint.CheckpointFile;
import io.ngrid.storage.checkpoint.CurrentFile;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.StorageFailures;
import io.ngrid.storage.log.LogChain;
import io.ngrid.storage.segment.ListedElements;
import io.ngrid.storage.segment.QueueStore.ListedSegment;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Read-only access to a backup or to the data directory of a stopped node. */
public final class SavedFiles implements SavedState {
    private static final int LOG_PAGE_BYTES = 1 << 20;

    private final Disk disk;
    private final Identity identity;
    private final String bodies;
    private final boolean hasLog;
    private long backupTime;
    private final @Nullable CheckpointFile checkpoint;
    private final Map<Long, List<ListedSegment>> queues;

    /**
     * @param checkpoint the path of the checkpoint, or null if there is none
     * @param generation the directory that contains its queues
     */
    private SavedFiles(Disk disk, Identity identity, @Nullable String checkpoint, String generation, boolean hasLog)
            throws IOException {
        this.disk = disk;
        this.identity = identity;
        this.bodies = Segments.path(generation, "queues");
        this.hasLog = hasLog;
        this.checkpoint = checkpoint == null ? null : CheckpointFile.open(disk, checkpoint);
        this.queues = this.checkpoint == null ? Map.of() : this.checkpoint.queues();
    }

    /**
     * Opens a backup or a data directory.
     *
     * @param disk rooted at the directory; closed with the result, or on failure
     * @param onFile called before each file is read
     */
    public static SavedFiles open(Disk disk, Consumer<String> onFile) {
        boolean done = false;
        try {
            SavedFiles opened = disk.exists(Manifest.NAME) ? ofBackup(disk, onFile) : ofNode(disk);
            done = true;
            return opened;
        } catch (IOException e) {
            throw StorageFailures.of(disk, "read the files", e);
        } finally {
            if (!done) {
                StorageFailures.close(disk, "close the files");
            }
        }
    }

    private static SavedFiles ofBackup(Disk disk, Consumer<String> onFile) throws IOException {
        Manifest manifest = Manifest.read(disk);
        checkLevel(disk, manifest.identity());
        for (FileCheck file : BackupCheck.files(disk, onFile)) {
            if (file.verdict() == FileCheck.Verdict.CORRUPT) {
                throw new CorruptionException(disk.root() + "/" + file.file(), 0, file.note());
            }
        }
        String checkpoint = manifest.files().keySet().stream()
                .filter(name -> name.startsWith(CurrentFile.CHECKPOINT))
                .findFirst()
                .orElseThrow(() -> new CorruptionException(
                        disk.root() + "/" + Manifest.NAME, 0, "the manifest lists no checkpoint"));
        SavedFiles files = new SavedFiles(disk, manifest.identity(), checkpoint, "", false);
        files.backupTime = manifest.logTime();
        return files;
    }

    private static SavedFiles ofNode(Disk disk) throws IOException {
        if (disk.list("").stream().anyMatch(name -> name.startsWith(CurrentFile.CHECKPOINT))) {
            throw new CorruptionException(
                    disk.root() + "/" + Manifest.NAME,
                    0,
                    "the file is missing: the backup is unfinished or was only partly copied");
        }
        if (!DirectoryCheck.isNodeDirectory(disk)) {
            throw new IllegalArgumentException(disk.root() + " holds neither a backup (with a file " + Manifest.NAME
                    + ") nor the data of a node (with a file " + IdentityFile.NAME + ")");
        }
        if (disk.exists(NodeStorage.LOCK) && !disk.lock(NodeStorage.LOCK)) {
            throw new IllegalArgumentException(
                    disk.root() + " is in use: stop the node, or take a backup with ngrid:backup and read that");
        }
        Identity identity = IdentityFile.read(disk);
        if (identity == null) {
            throw new CorruptionException(disk.root() + "/" + IdentityFile.NAME, 0, "the file is missing");
        }
        checkLevel(disk, identity);
        boolean hasGroup = identity.cluster() != null && disk.exists(NodeGroup.DIRECTORY);
        CurrentFile current = hasGroup ? CurrentFile.read(disk, NodeGroup.DIRECTORY) : null;
        if (current == null) {
            return new SavedFiles(disk, identity, null, "", hasGroup);
        }
        String path = current.path(NodeGroup.DIRECTORY);
        String generation = path.substring(0, path.lastIndexOf('/'));
        return new SavedFiles(disk, identity, path, generation, !current.restartsLog());
    }

    private static void checkLevel(Disk disk, Identity identity) {
        if (identity.level() > FeatureLevel.LATEST) {
            throw new IllegalArgumentException(disk.root() + " needs feature level " + identity.level()
                    + ", but this version of NGrid supports at most level " + FeatureLevel.LATEST
                    + ": use a newer version");
        }
    }

    @Override
    public long logTime(long lastEpoch) {
        return hasLog ? ClockFile.read(disk).measuredIn(lastEpoch) : backupTime;
    }

    @Override
    public Identity identity() {
        return identity;
    }

    @Override
    public Checkpoints.@Nullable Loaded checkpoint() {
        try {
            return checkpoint == null
                    ? null
                    : new Checkpoints.Loaded(checkpoint.index, checkpoint.epoch, checkpoint.time, checkpoint.state());
        } catch (IOException e) {
            throw StorageFailures.of(disk, "read the checkpoint", e);
        }
    }

    @Override
    public void bodies(long queue, SortedMap<Long, Long> ranges, BodySink sink) {
        String directory = Segments.path(bodies, String.valueOf(queue));
        try {
            ListedElements.read(disk, directory, queue, queues.getOrDefault(queue, List.of()), ranges, sink);
        } catch (IOException e) {
            throw StorageFailures.of(disk, "read " + directory, e);
        }
    }

    @Override
    public void log(Consumer<LogEntry> entries) {
        if (!hasLog) {
            return;
        }
        LogChain chain = new LogChain();
        try {
            try {
                chain.open(disk, NodeGroup.LOG);
                CorruptionException damage = follow(chain);
                if (!chain.segments.isEmpty()) {
                    read(chain, entries);
                }
                if (damage != null) {
                    throw damage;
                }
            } finally {
                chain.close();
            }
        } catch (IOException e) {
            throw StorageFailures.of(disk, "read the log", e);
        }
    }

    /** Scans the log and returns the corruption found, if any. The entries before it are intact. */
    private static @Nullable CorruptionException follow(LogChain chain) throws IOException {
        try {
            chain.findEnd();
            return null;
        } catch (CorruptionException e) {
            return e;
        }
    }

    private void read(LogChain chain, Consumer<LogEntry> entries) throws IOException {
        if (checkpoint == null) {
            CurrentFile.checkMayBeMissing(NodeGroup.DIRECTORY, chain.firstIndex());
        } else {
            checkpoint.checkLog(NodeGroup.LOG, chain.firstIndex(), chain.lastIndex, chain.runs::at);
        }
        long next = checkpoint == null ? 1 : checkpoint.index + 1;
        while (next <= chain.lastIndex) {
            List<LogEntry> page = chain.entries(next, LOG_PAGE_BYTES);
            page.forEach(entries);
            next += page.size();
        }
    }

    @Override
    public void close() {
        StorageFailures.close(disk, "close the files");
    }
}
