package io.ngrid.storage.node;

import io.ngrid.api.Durability;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.election.Vote;
import io.ngrid.spi.message.StorageHistories;
import io.ngrid.spi.storage.Backup;
import io.ngrid.spi.storage.BackupRequest;
import io.ngrid.spi.storage.Bodies;
import io.ngrid.spi.storage.ChangeLog;
import io.ngrid.spi.storage.CheckProgress;
import io.ngrid.spi.storage.Checkpoints;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.FileCheck;
import io.ngrid.spi.storage.Group;
import io.ngrid.spi.storage.Identity;
import io.ngrid.spi.storage.IncomingSnapshot;
import io.ngrid.spi.storage.Repairs;
import io.ngrid.spi.storage.SavedClock;
import io.ngrid.spi.storage.Shortage;
import io.ngrid.spi.storage.ShortageException;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.StorageOptions;
import io.ngrid.spi.storage.StorageReport;
import io.ngrid.spi.storage.VoteStore;
import io.ngrid.storage.backup.BackupWriter;
import io.ngrid.storage.checkpoint.BodyStore;
import io.ngrid.storage.checkpoint.CheckpointFile;
import io.ngrid.storage.checkpoint.CheckpointStore;
import io.ngrid.storage.checkpoint.CurrentFile;
import io.ngrid.storage.checkpoint.LogSharing;
import io.ngrid.storage.checkpoint.PinnedFiles;
import io.ngrid.storage.checkpoint.PinnedSnapshot;
import io.ngrid.storage.checkpoint.ReceivedSnapshot;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.StorageFailures;
import io.ngrid.storage.log.SegmentedLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The {@code group-0} directory, which holds the vote, the log and the checkpoints. */
public final class NodeGroup implements Group {
    public static final String DIRECTORY = "group-0";
    static final String LOG = DIRECTORY + "/log";

    /** The log enters low-space mode when its size plus the free space is less than this many segments. */
    private static final int LOW_SPACE_SEGMENTS = 8;

    private final Disk disk;
    private final VoteFile votes;
    private final SegmentedLog log;
    private final BodyStore bodies;
    private final CheckpointStore checkpoints;
    private final Reserve reserve;

    /** Not read from its file, because damage to that file is a reason to take a backup. */
    private final Supplier<Identity> identity;

    private volatile boolean closed;

    private NodeGroup(
            Disk disk,
            VoteFile votes,
            SegmentedLog log,
            BodyStore bodies,
            CheckpointStore checkpoints,
            Reserve reserve,
            Supplier<Identity> identity) {
        this.identity = identity;
        this.reserve = reserve;

        this.disk = disk;
        this.votes = votes;
        this.log = log;
        this.bodies = bodies;
        this.checkpoints = checkpoints;
    }

    /** Durably creates the vote and then the log [M1]. Deletes the remains of any earlier attempt. */
    static void create(Disk disk, StorageOptions options, LogEntry entry, long seed) throws IOException {
        Segments.deleteTree(disk, DIRECTORY);
        disk.createDirectory(LOG);
        CheckpointStore.createDirectories(disk, DIRECTORY, 1);
        StorageFailures.forceDirectory(disk, "");
        StorageFailures.forceDirectory(disk, DIRECTORY);
        VoteFile.create(disk, DIRECTORY, new Vote(1, null));
        SegmentedLog.create(disk, LOG, seed, options.logSegmentBytes(), LogPosition.ZERO);
        SegmentedLog log = SegmentedLog.open(
                disk,
                LOG,
                Durability.FSYNC, // always synced: the cluster ID is meaningless without this entry [M1]
                options.logSegmentBytes(),
                options.tailCacheBytes(),
                StorageOptions.NEVER,
                null,
                () -> 0,
                () -> false);
        try {
            log.append(1, List.of(entry));
            log.flush(0);
        } finally {
            log.closeFiles(); // sealed when it is reopened
        }
    }

    static NodeGroup open(Disk disk, StorageOptions options, long seed, Supplier<Identity> identity)
            throws IOException {
        if (!disk.exists(DIRECTORY)) {
            throw new CorruptionException(
                    DIRECTORY, 0, "the directory is missing although the node belongs to a cluster");
        }
        StorageFailures.forceDirectory(disk, DIRECTORY); // before deleting files that CURRENT does not refer to
        CurrentFile current = CurrentFile.read(disk, DIRECTORY);
        if (current != null && current.restartsLog()) {
            restartLog(disk, options, current, seed);
        }
        VoteFile votes = VoteFile.open(disk, DIRECTORY);
        SegmentedLog log = null;
        PinnedFiles pins = new PinnedFiles();
        int generation = current == null ? 1 : current.generation();
        BodyStore bodies =
                new BodyStore(disk, CurrentFile.bodies(DIRECTORY, generation), seed, options.queueSegmentBytes(), pins);
        boolean done = false;
        try {
            CheckpointFile checkpoint = current == null ? null : CheckpointFile.open(disk, current.path(DIRECTORY));
            AtomicLong index = new AtomicLong();
            Reserve reserve = new Reserve(disk, DIRECTORY);
            log = SegmentedLog.open(
                    disk,
                    LOG,
                    options.durability(),
                    options.logSegmentBytes(),
                    options.tailCacheBytes(),
                    options.largeBodyBytes(),
                    checkpoint == null ? null : checkpoint.position(),
                    index::get,
                    reserve::release);
            bodies.shareWith(new LogSharing(
                    log, options.largeBodyBytes(), () -> identity.get().level()));
            CheckpointStore checkpoints =
                    CheckpointStore.open(disk, DIRECTORY, current, checkpoint, log, bodies, pins, index);
            done = true;
            return new NodeGroup(disk, votes, log, bodies, checkpoints, reserve, identity);
        } finally {
            if (!done) {
                votes.close();
                bodies.closeFiles();
                if (log != null) {
                    log.close();
                }
            }
        }
    }

    /** Restarts the log after an installed snapshot. Repeated at the next startup if a crash interrupts it. */
    private static void restartLog(Disk disk, StorageOptions options, CurrentFile current, long seed)
            throws IOException {
        CheckpointFile checkpoint = CheckpointFile.open(disk, current.path(DIRECTORY));
        Segments.deleteTree(disk, LOG);
        disk.createDirectory(LOG);
        StorageFailures.forceDirectory(disk, DIRECTORY);
        SegmentedLog.create(disk, LOG, ~seed, options.logSegmentBytes(), checkpoint.position());
        new CurrentFile(current.generation(), current.index(), false).write(disk, DIRECTORY);
    }

    @Override
    public VoteStore votes() {
        return votes;
    }

    @Override
    public List<StorageHistories.Known> histories() {
        return HistoriesFile.read(disk, DIRECTORY);
    }

    @Override
    public void saveHistories(List<StorageHistories.Known> known) {
        save(HistoriesFile.NAME, () -> HistoriesFile.write(disk, DIRECTORY, known));
    }

    private void save(String name, StorageFailures.Change write) {
        checkpoints.checkFailure();
        try {
            write.apply();
        } catch (IOException e) {
            throw StorageFailures.unfinished(disk, "write " + name, e);
        } catch (StorageException e) {
            checkpoints.stop(e);
            throw e;
        }
    }

    @Override
    public SavedClock savedClock() {
        return ClockFile.read(disk);
    }

    @Override
    public void saveClock(SavedClock clock) {
        save(ClockFile.PATH, () -> ClockFile.write(disk, clock));
    }

    @Override
    public CheckProgress checkProgress() {
        return CheckFile.read(disk);
    }

    @Override
    public void saveCheckProgress(CheckProgress progress) {
        save(CheckFile.PATH, () -> CheckFile.write(disk, progress));
    }

    @Override
    public Repairs repairs() {
        return bodies.repairs();
    }

    @Override
    public ChangeLog log() {
        return log;
    }

    @Override
    public Checkpoints checkpoints() {
        return checkpoints;
    }

    @Override
    public Bodies bodies() {
        return bodies;
    }

    @Override
    public void install(IncomingSnapshot snapshot) {
        ReceivedSnapshot received = (ReceivedSnapshot) snapshot;
        long index = received.index();
        if (!received.isComplete() || index <= checkpoints.index()) {
            throw new IllegalStateException("snapshot " + received.epoch() + ":" + index
                    + " cannot follow the checkpoint at " + checkpoints.index());
        }
        boolean keepsLog =
                log.firstIndex() - 1 <= index && index <= log.flushedIndex() && log.epochAt(index) == received.epoch();
        if (keepsLog) {
            log.forceUpTo(index);
        }
        try {
            received.current(!keepsLog).write(disk, DIRECTORY);
        } catch (IOException e) {
            throw StorageFailures.unfinished(disk, "install snapshot " + index, e);
        }
    }

    @Override
    public Space space() {
        try {
            long available = disk.usableBytes() - checkpoints.diskBytes() - bodies.memoryBytes();
            log.setLowSpace(available + log.diskBytes() < LOW_SPACE_SEGMENTS * log.segmentBytes());
            Shortage shortage = log.shortage();
            // The free byte count below reflects only a shortage of space.
            if (shortage != null && shortage != Shortage.SPACE) {
                throw new ShortageException(shortage, LOG, null);
            }
            disk.list(DIRECTORY); // needs a descriptor, so it detects a shortage before the log stalls
            return new Space(
                    available,
                    2 * log.segmentBytes(),
                    reserve.missingBytes(reserveBytes()),
                    reserve.isReleased() || log.isStalled());
        } catch (IOException e) {
            throw StorageFailures.unfinished(disk, "use the storage", e);
        }
    }

    @Override
    public boolean reserve() {
        try {
            return reserve.allocate(reserveBytes());
        } catch (IOException e) {
            throw StorageFailures.unfinished(disk, "allocate the reserve", e);
        }
    }

    /** Frees the reserved space. Returns false if there is none. */
    boolean releaseReserve() {
        return reserve.release();
    }

    private long reserveBytes() {
        return 2 * log.nextSegmentBytes() + checkpoints.diskBytes();
    }

    @Override
    public long diskBytes() {
        return log.diskBytes() + checkpoints.diskBytes() + bodies.diskBytes() + reserve.diskBytes();
    }

    @Override
    public StorageReport verify(Consumer<String> onFile) {
        return verify(true, onFile);
    }

    @Override
    public void verifyMetadata(Consumer<String> onFile) {
        verify(false, onFile);
    }

    @Override
    public @Nullable FileCheck metadataDamage() {
        List<FileCheck> damaged = bodies.repairs().metadata().files();
        return damaged.isEmpty() ? null : damaged.getLast();
    }

    private StorageReport verify(boolean withQueues, Consumer<String> onFile) {
        try {
            DirectoryCheck check = new DirectoryCheck(disk, path -> {
                checkOpen();
                onFile.accept(path);
            });
            StorageReport report =
                    check.verifyOnline(log, votes, checkpoints, withQueues).report();
            checkOpen(); // a concurrent close invalidates the report
            reportDamage(report);
            return report;
        } catch (IOException e) {
            throw StorageFailures.of(disk, "verify " + DIRECTORY, e);
        }
    }

    private void reportDamage(StorageReport report) {
        List<FileCheck> others = new ArrayList<>();
        for (FileCheck file : report.files()) {
            boolean damaged = file.verdict() == FileCheck.Verdict.CORRUPT
                    && !file.content().equals(DirectoryCheck.WITH_GAPS);
            if (damaged && !bodies.repairs().report(file.file(), file.file() + " is corrupt: " + file.note())) {
                others.add(file);
            }
        }
        bodies.repairs().verified(others);
    }

    @Override
    public Backup backUp(BackupRequest order) {
        try (PinnedSnapshot snapshot = (PinnedSnapshot) checkpoints.pin()) {
            if (snapshot == null) {
                throw new IllegalStateException("there is no checkpoint yet");
            }
            long discoveries = repairs().discoveries();
            try {
                return BackupWriter.write(snapshot, identity.get(), order);
            } catch (StorageException e) {
                if (e instanceof CorruptionException || repairs().discoveries() != discoveries) {
                    // The next attempt should not fail at the next damaged file.
                    verify(file -> order.progress().copied(0, snapshot.length()));
                }
                throw e;
            }
        }
    }

    private void checkOpen() {
        if (closed) {
            throw new StorageException(
                    "the files in " + disk.root() + " were closed during verification: try again", null);
        }
    }

    boolean isClosed() {
        return closed;
    }

    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        try {
            votes.close();
            bodies.closeFiles();
            checkpoints.closeFiles();
            reserve.close();
            log.close(); // last, because its fsync may fail
        } catch (IOException e) {
            throw new StorageException("cannot close files in " + disk.root(), e);
        }
    }
}
