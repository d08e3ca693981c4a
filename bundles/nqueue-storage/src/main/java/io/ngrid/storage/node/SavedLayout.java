package io.ngrid.storage.node;

import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.FileCheck;
import io.ngrid.spi.storage.Identity;
import io.ngrid.spi.storage.SavedState.Damage;
import io.ngrid.spi.storage.SavedState.Damage.Scope;
import io.ngrid.spi.storage.Shortage;
import io.ngrid.storage.backup.BackupCheck;
import io.ngrid.storage.backup.Manifest;
import io.ngrid.storage.checkpoint.CheckpointFile;
import io.ngrid.storage.checkpoint.CurrentFile;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.TolerantFile;
import io.ngrid.storage.log.LogChain;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the identity and the checkpoint of a backup or a data directory, and records the damage that it has to work around. */
final class SavedLayout {
    private static final Pattern CHECKPOINT = Pattern.compile(CurrentFile.CHECKPOINT + "[0-9]{12,18}");

    private final Disk disk;
    final List<Damage> damage = new ArrayList<>();

    @Nullable
    Identity identity;

    @Nullable
    CheckpointFile checkpoint;

    /** The directory that contains the checkpoint and its queues. */
    String generation = "";

    /** The path of the latest checkpoint, if it is lost and the log cannot replace it. */
    @Nullable
    String lostCheckpoint;

    boolean hasLog;
    long backupTime;

    /** The files of a backup that differ from its manifest. */
    final Set<String> modified = new HashSet<>();

    SavedLayout(Disk disk, Consumer<String> onFile) throws IOException {
        this.disk = disk;
        if (disk.exists(Manifest.NAME) || !checkpointsIn("").isEmpty()) {
            findInBackup(onFile);
        } else if (DirectoryCheck.isNodeDirectory(disk)) {
            findInNode();
        } else if (disk.list("queues").stream().anyMatch(Segments::isNumbered)) {
            findInBackup(onFile);
        } else {
            throw new IllegalArgumentException(disk.root() + " holds neither a backup (with a file " + Manifest.NAME
                    + ") nor the data of a node (with a file " + IdentityFile.NAME + ")");
        }
    }

    private void findInBackup(Consumer<String> onFile) throws IOException {
        Manifest manifest = null;
        if (disk.exists(Manifest.NAME)) {
            manifest = attempt(Manifest.NAME, () -> Manifest.read(disk));
        } else {
            report(
                    Manifest.NAME,
                    "the file is missing: the backup is unfinished or was only partly copied",
                    Scope.PROOF);
        }
        if (manifest != null) {
            identify(manifest.identity());
            backupTime = manifest.logTime();
            for (FileCheck file : BackupCheck.files(disk, onFile)) {
                if (file.verdict() == FileCheck.Verdict.CORRUPT) {
                    modified.add(file.file());
                    report(file.file(), file.note(), isCheckpoint(file.file()) ? Scope.STATE : Scope.BODIES);
                }
            }
        }
        String path = (manifest == null ? disk.list("") : manifest.files().keySet())
                .stream().filter(SavedLayout::isCheckpoint).findFirst().orElse(CurrentFile.CHECKPOINT + 0);
        checkpoint = disk.exists(path) ? attempt(path, () -> CheckpointFile.open(disk, path)) : null;
        if (checkpoint == null) {
            lose(path);
        }
    }

    private void findInNode() throws IOException {
        if (disk.exists(NodeStorage.LOCK) && !disk.lock(NodeStorage.LOCK)) {
            throw new IllegalArgumentException(
                    disk.root() + " is in use: stop the node, or take a backup with ngrid:backup and read that");
        }
        if (!disk.exists(IdentityFile.NAME)) {
            report(IdentityFile.NAME, "the file is missing", Scope.PROOF);
        }
        identify(attempt(IdentityFile.NAME, () -> IdentityFile.read(disk)));
        if (identity != null && identity.cluster() == null) {
            return; // a node without a cluster has no data
        }
        if (!disk.exists(NodeGroup.DIRECTORY)) {
            report(NodeGroup.DIRECTORY, "the directory with all queues and maps is missing", Scope.STATE);
            return;
        }
        findCheckpoint();
    }

    /** Opens the checkpoint that {@code CURRENT} names, or the most likely one if that file is damaged or missing. */
    private void findCheckpoint() throws IOException {
        String pointer = Segments.path(NodeGroup.DIRECTORY, CurrentFile.FILE);
        CurrentFile current = attempt(pointer, () -> CurrentFile.read(disk, NodeGroup.DIRECTORY));
        hasLog = current == null || !current.restartsLog();
        if (current != null) {
            open(current.path(NodeGroup.DIRECTORY));
            return;
        }
        List<String> candidates = allCheckpoints();
        if (candidates.isEmpty()) {
            return;
        }
        if (!disk.exists(pointer)) {
            if (logCovers(1, 0)) {
                return; // the first checkpoint may never have been published, and the log has all entries
            }
            report(pointer, "the file is missing", Scope.PROOF);
        }
        open(mostLikely(candidates));
    }

    /**
     * The latest checkpoint that the log continues, or else the latest of all. One that the log does not continue may belong to a snapshot
     * that was still being received.
     */
    private String mostLikely(List<String> latestFirst) throws IOException {
        if (latestFirst.size() > 1) { // otherwise the log need not be read
            for (String path : latestFirst) {
                if (logContinues(path)) {
                    return path;
                }
            }
        }
        return latestFirst.getFirst();
    }

    private void open(String path) throws IOException {
        generation = path.substring(0, path.lastIndexOf('/'));
        checkpoint = attempt(path, () -> CheckpointFile.open(disk, path));
        if (checkpoint == null && !(hasLog && logCovers(1, indexOf(path)))) {
            lose(path);
        }
    }

    /** Replaces the earlier reports about the checkpoint with one that also states the consequence. */
    private void lose(String path) {
        lostCheckpoint = path;
        String file = disk.root() + "/" + path;
        List<Damage> earlier = damage.stream()
                .filter(each -> List.of(path, file).contains(each.cause().file()))
                .toList();
        damage.removeAll(earlier);
        CorruptionException cause = earlier.isEmpty()
                ? new CorruptionException(file, 0, "the file is missing")
                : earlier.getLast().cause();
        String detail =
                cause.detail() + "; without the checkpoint, the maps and the names and states of the queues are lost";
        damage.add(new Damage(new CorruptionException(file, cause.offset(), detail), Scope.STATE));
    }

    private boolean logContinues(String checkpointPath) throws IOException {
        return logCovers(indexOf(checkpointPath) + 1, indexOf(checkpointPath));
    }

    private boolean logCovers(long first, long last) throws IOException {
        LogChain chain = new LogChain();
        try {
            chain.open(disk, NodeGroup.LOG);
            chain.findEnd();
            return chain.firstIndex() <= first && chain.lastIndex >= last;
        } catch (CorruptionException e) { // reported when the log is read
            return last > 0 && !chain.segments.isEmpty() && chain.firstIndex() <= first && chain.lastIndex >= last;
        } catch (IOException e) {
            TolerantFile.rethrowShortage(e);
            return false;
        } finally {
            chain.close();
        }
    }

    /** The checkpoints of all generations, latest first. */
    private List<String> allCheckpoints() throws IOException {
        List<String> paths = new ArrayList<>();
        for (String name : disk.list(NodeGroup.DIRECTORY)) {
            if (Segments.isNumbered(name)) {
                String directory = Segments.path(NodeGroup.DIRECTORY, name);
                List<String> found = checkpointsIn(directory);
                paths.addAll(found);
                if (found.isEmpty() && !disk.list(directory + "/queues").isEmpty()) {
                    paths.add(Segments.path(directory, CurrentFile.CHECKPOINT + 0)); // stands for the missing one
                }
            }
        }
        paths.sort(Comparator.comparingLong(SavedLayout::indexOf).reversed());
        return paths;
    }

    private List<String> checkpointsIn(String directory) throws IOException {
        return disk.list(directory).stream()
                .filter(SavedLayout::isCheckpoint)
                .map(name -> Segments.path(directory, name))
                .toList();
    }

    private static boolean isCheckpoint(String name) {
        return CHECKPOINT.matcher(name).matches();
    }

    static long indexOf(String checkpointPath) {
        return Long.parseLong(checkpointPath.substring(checkpointPath.lastIndexOf('-') + 1));
    }

    private void identify(@Nullable Identity found) {
        if (found != null && found.level() > FeatureLevel.LATEST) {
            throw new IllegalArgumentException(disk.root() + " needs feature level " + found.level()
                    + ", but this version of NGrid supports at most level " + FeatureLevel.LATEST
                    + ": use a newer version");
        }
        identity = found;
    }

    private interface Read<T> {
        @Nullable
        T run() throws IOException;
    }

    private <T> @Nullable T attempt(String path, Read<T> read) throws IOException {
        try {
            return read.run();
        } catch (CorruptionException e) {
            damage.add(new Damage(e, Scope.PROOF));
        } catch (IOException e) {
            damage.add(new Damage(asDamage(path, e), Scope.PROOF));
        }
        return null;
    }

    /** Converts a read error, but throws one that the operator can remedy. */
    static CorruptionException asDamage(String path, IOException e) throws IOException {
        if (Shortage.of(e) != null
                || e instanceof AccessDeniedException
                || Thread.currentThread().isInterrupted()) {
            throw e;
        }
        return new CorruptionException(path, 0, "it cannot be read: " + e.getMessage());
    }

    private void report(String path, String detail, Scope scope) {
        damage.add(new Damage(new CorruptionException(disk.root() + "/" + path, 0, detail), scope));
    }
}
