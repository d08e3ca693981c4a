package io.ngrid.node.backup;

import io.ngrid.api.NGridConfig;
import io.ngrid.api.Names;
import io.ngrid.api.NodeState;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.Printable;
import io.ngrid.node.backup.ClusterLoader.Existing;
import io.ngrid.node.backup.content.ContentSink;
import io.ngrid.node.backup.json.JsonLinesReader;
import io.ngrid.node.backup.json.JsonLinesWriter;
import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.queue.ReplicaElements;
import io.ngrid.node.loop.NodeEngine;
import io.ngrid.node.loop.lanes.RateLimiter;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.MemoryLimits;
import io.ngrid.node.state.QueueBudget;
import io.ngrid.node.state.checkpoint.StateSummary;
import io.ngrid.spi.settings.UserPaths;
import io.ngrid.spi.storage.Backup;
import io.ngrid.spi.storage.BackupRequest;
import io.ngrid.spi.storage.Checkpoints;
import io.ngrid.spi.storage.Repairs;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.spi.view.ElementStore;
import io.ngrid.spi.view.Integrity;
import io.ngrid.spi.view.NodeReport;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.QueueResources;
import io.ngrid.spi.view.Selection;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Backup, restore and import on a running node. Each method blocks the calling thread and reports progress to a
 * listener.
 */
public final class Backups {
    private static final Logger LOG = LoggerFactory.getLogger(Backups.class);
    private static final long POLL_MILLIS = 500;
    private static final int MAX_ATTEMPTS = 3;

    /** How long a backup waits for a repair that makes no progress. */
    private static final long REPAIR_TIMEOUT_NANOS = 60_000_000_000L;

    /** Maximum pause between checks for cancellation. */
    private static final long PAUSE_NANOS = 50_000_000L;

    /**
     * Space that must remain free when a backup shares the disk with the node's data. With less, offers would soon be
     * rejected [D3].
     */
    private static final long SPARE_BYTES = 512L << 20;

    /** State shared between the caller and the lane that copies. */
    private static final class CopyState {
        volatile boolean cancelled;
        volatile long bytes;
        volatile long total;
    }

    private final NGridConfig config;
    private final NodeEngine engine;
    private final GridClient client;
    private final StorageFactory storage;
    private final Supplier<List<NodeReport>> reports;

    /** @param reports provides the free disk space of the nodes */
    public Backups(
            NGridConfig config,
            NodeEngine engine,
            GridClient client,
            StorageFactory storage,
            Supplier<List<NodeReport>> reports) {
        this.reports = reports;
        this.config = config;
        this.engine = engine;
        this.client = client;
        this.storage = storage;
    }

    /**
     * Writes a point-in-time backup of all queues and maps, which includes every write acknowledged before the call.
     *
     * @param directory the destination, which must not exist
     * @param listener receives progress messages
     * @return a summary for the operator
     */
    public String write(Path directory, Consumer<String> listener) {
        return write(directory, () -> SPARE_BYTES, listener);
    }

    /** No operator watches the data disk, so the backup also leaves room for the second copy that a snapshot needs. */
    void writeUnattended(Path directory) {
        var _ = write(
                directory,
                () -> SPARE_BYTES + get(engine.operations().diskRoom()).copyBytes(),
                line -> {});
    }

    /** @param spareBytes the space that must remain free if the backup is on the data disk */
    private String write(Path directory, LongSupplier spareBytes, Consumer<String> listener) {
        Path target = UserPaths.check(directory).toAbsolutePath().normalize();
        boolean onDataDisk = mayBeOnDataDisk(checkedParent(target));
        long startNanos = System.nanoTime();
        ProgressReporter progress = new ProgressReporter(listener);
        awaitCheckpoint(acknowledgedIndex(), progress);
        Backup backup = copyAfterRepairs(target, onDataDisk ? spareBytes.getAsLong() : 0, progress);
        long seconds = (System.nanoTime() - startNanos) / 1_000_000_000L;
        LOG.info(
                "event=backup directory={} entry={} bytes={}", Printable.of(target), backup.position(), backup.bytes());
        String gaps = Backup.lacks(backup.content()).orElse("");
        return (gaps.isEmpty()
                        ? target + " holds everything"
                        : "INCOMPLETE: " + target + " " + gaps + " (see ngrid:findings). It holds everything else")
                + " up to entry " + backup.position().epoch() + ":"
                + backup.position().index() + ": "
                + backup.content().stream().filter(line -> !line.equals(gaps)).collect(Collectors.joining(", ")) + "; "
                + backup.bytes()
                + " bytes in " + seconds + " s";
    }

    /** A copy that finds damage starts its repair, and is repeated afterwards [D6]. */
    private Backup copyAfterRepairs(Path target, long spare, ProgressReporter progress) {
        for (int attempt = 1; ; attempt++) {
            Repairs repairs = awaitRepairs(progress);
            long discoveries = repairs.discoveries();
            try {
                return copy(target, spare, progress);
            } catch (StorageException e) {
                if (repairs.discoveries() == discoveries || attempt == MAX_ATTEMPTS) {
                    throw e;
                }
                progress.report("found damaged files, and will start again after their repair");
            }
        }
    }

    private Repairs awaitRepairs(ProgressReporter progress) {
        Integrity before = engine.integrity();
        for (long deadline = System.nanoTime() + REPAIR_TIMEOUT_NANOS; deadline - System.nanoTime() > 0; ) {
            Repairs repairs = get(engine.operations().repairs());
            long pending = repairs.pendingFiles();
            if (pending == 0) {
                return repairs;
            }
            if (engine.integrity().repairedElements() != before.repairedElements()
                    || engine.integrity().damagedFiles() != before.damagedFiles()) {
                before = engine.integrity();
                deadline = System.nanoTime() + REPAIR_TIMEOUT_NANOS;
            }
            progress.reportIfDue(() -> "waiting for the repair of " + pending + " files");
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        throw new IllegalStateException(
                "this node cannot repair its damaged files now; nothing was written. See ngrid:findings, or take the backup on another node. "
                        + before.firstDamage());
    }

    private Backup copy(Path target, long spare, ProgressReporter progress) {
        long logTime = get(engine.operations().logTime());
        CopyState copy = new CopyState();
        CompletableFuture<Backup> written = engine.operations()
                .copy((group, step) -> group.backUp(new BackupRequest(
                        target,
                        spare,
                        config.cluster(),
                        Instant.now().truncatedTo(ChronoUnit.SECONDS),
                        logTime,
                        (checkpoint, gaps) -> describe(checkpoint, new BackupGaps(gaps, engine.state())),
                        throttle(copy, step))));
        try {
            return await(written, copy, progress);
        } finally {
            // If the progress consumer has thrown, the copy is still running. Cancelling it deletes its files.
            copy.cancelled = true;
            written.handle((done, error) -> true).join();
        }
    }

    private Path checkedParent(Path target) {
        Path parent = target.getParent();
        if (parent == null || Files.exists(target)) {
            throw new IllegalArgumentException(target + " already exists: specify a new directory");
        }
        if (!Files.isDirectory(parent)) {
            throw new IllegalArgumentException(missing(parent));
        }
        Path data = config.dataDirectory().toAbsolutePath().normalize();
        if (target.startsWith(data)) {
            throw new IllegalArgumentException(
                    target
                            + " is in the data directory of the node: specify another directory, preferably on a different disk");
        }
        return parent;
    }

    static String missing(Path directory) {
        return "directory " + directory + " does not exist: create it, or mount its disk";
    }

    /** Two mounts of one disk, such as the volumes of a container, are different file stores of the same size. */
    private boolean mayBeOnDataDisk(Path directory) {
        try {
            FileStore store = Files.getFileStore(directory);
            FileStore data = Files.getFileStore(config.dataDirectory());
            return store.equals(data) || store.getTotalSpace() == data.getTotalSpace();
        } catch (IOException e) {
            return true;
        }
    }

    /** The index of a linearizable read, which covers every write that any node has acknowledged so far [L1]. */
    private long acknowledgedIndex() {
        return get(client.readIndex(config.operationTimeout().toNanos())).index();
    }

    private void awaitCheckpoint(long index, ProgressReporter progress) {
        while (true) {
            CompletableFuture<Void> reached = engine.operations().checkpoint(index);
            try {
                reached.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
                return;
            } catch (TimeoutException e) {
                reached.cancel(false); // request it again, because a snapshot may have replaced the state
                NodeStatus status = engine.status();
                if (status != null && status.state() == NodeState.DEGRADED) {
                    throw new IllegalStateException("this node is DEGRADED: " + status.reason(), e);
                }
                progress.reportIfDue(() -> "waiting for a checkpoint with everything up to entry " + index);
            } catch (InterruptedException e) {
                reached.cancel(false);
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted; nothing was written", e);
            } catch (ExecutionException e) {
                throw cause(e);
            }
        }
    }

    /** Throttles the copy on its lane, to leave disk bandwidth for the log [C2]. */
    private BackupRequest.ProgressListener throttle(CopyState copy, Consumer<String> step) {
        RateLimiter limiter = new RateLimiter(config.snapshotRate(), System.nanoTime());
        return (bytes, total) -> {
            long now = System.nanoTime();
            limiter.record(bytes - copy.bytes, now);
            copy.bytes = bytes;
            copy.total = total;
            while (true) {
                step.accept("the rest of a backup");
                if (copy.cancelled) {
                    throw new IllegalStateException("interrupted; the partial backup was deleted");
                }
                if (limiter.allows(now)) {
                    return;
                }
                LockSupport.parkNanos(copy, Math.min(PAUSE_NANOS, limiter.nextAllowedNanos() - now));
                now = System.nanoTime();
            }
        };
    }

    /** An interrupt cancels the copy. The method still waits for it to end, so that no files are left over. */
    private static Backup await(CompletableFuture<Backup> written, CopyState copy, ProgressReporter progress) {
        while (true) {
            try {
                Backup backup = written.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
                if (copy.cancelled) {
                    Thread.currentThread().interrupt();
                }
                return backup;
            } catch (TimeoutException e) {
                progress.reportIfDue(() -> "copied " + (copy.bytes >> 20) + " of " + (copy.total >> 20) + " MiB");
            } catch (InterruptedException e) {
                copy.cancelled = true;
            } catch (ExecutionException e) {
                if (copy.cancelled) {
                    Thread.currentThread().interrupt();
                }
                throw cause(e);
            }
        }
    }

    private static <T> T get(CompletableFuture<T> answer) {
        try {
            return answer.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted; nothing was written", e);
        } catch (ExecutionException e) {
            throw cause(e);
        }
    }

    static RuntimeException cause(ExecutionException e) {
        return e.getCause() instanceof RuntimeException known ? known : new IllegalStateException(e.getCause());
    }

    private static List<String> describe(Checkpoints.Loaded checkpoint, BackupGaps gaps) throws IOException {
        StateSummary contents = StateSummary.read(checkpoint.state());
        List<String> lines = new ArrayList<>();
        for (StateSummary.Part queue : contents.queues()) {
            if (Names.isTopic(queue.name())) {
                lines.add("topic " + Names.unqualified(queue.name()));
            } else if (!Names.isTemporary(queue.name())) {
                lines.add("queue " + queue.name() + " = " + Math.max(0, queue.size() - gaps.count(queue.name())));
            }
        }
        contents.maps().forEach(map -> lines.add("map " + map.name() + " = " + map.size()));
        gaps.describe().ifPresent(text -> lines.add(Backup.LACKS + text));
        return lines;
    }

    /**
     * Loads queues and maps from a backup into the cluster.
     *
     * @param backup a backup, or the data directory of a stopped node
     * @param append whether the targets may already have content
     * @param listener receives progress messages
     * @return a summary for the operator
     */
    public String restore(Path backup, Selection selection, boolean append, Consumer<String> listener) {
        ProgressReporter progress = new ProgressReporter(listener);
        try (SavedGrid grid = SavedGrid.open(
                storage, backup, true, file -> progress.reportIfDue(() -> "checking " + backup + ": " + file))) {
            IntactData data = Salvage.forRestore(grid, selection, progress::report);
            List<String> skipped = new ArrayList<>();
            IntactData merged = DeadLetterMerge.apply(data, currentState(), this::elements, progress, skipped::add);
            String loaded = load(append, true, data.queues().state().highestNumber(), progress, merged::streamTo)
                    + appended(skipped);
            return data.lossSummary()
                    .map(summary -> "DAMAGED, " + summary + "; " + loaded)
                    .orElse(loaded);
        }
    }

    private ElementStore elements(String queue) {
        long timeout = config.operationTimeout().toNanos();
        return new ReplicaElements(
                queue, client, engine.replica(), () -> ClusterCalls.catchUp(client, timeout), timeout);
    }

    /**
     * Loads the queues and maps of an exported file into the cluster.
     *
     * @param file in the format of {@link JsonLinesWriter}
     * @param append whether the targets may already have content
     * @param listener receives progress messages
     * @return a summary for the operator
     */
    public String importLines(Path file, boolean append, Consumer<String> listener) {
        Path absolute = UserPaths.check(file).toAbsolutePath().normalize();
        return load(append, false, 0, new ProgressReporter(listener), to -> JsonLinesReader.readInto(absolute, to));
    }

    /**
     * A dry run comes first, so that invalid input or a limit is reported before anything changes.
     *
     * @param merges whether the source omits the dead letters that the cluster has
     * @param highestNumber the highest sequence that the source is known to have issued
     */
    private String load(
            boolean append,
            boolean merges,
            long highestNumber,
            ProgressReporter progress,
            Consumer<ContentSink> source) {
        Existing allowed = append ? Existing.ANYTHING : merges ? Existing.DEAD_LETTERS : Existing.NOTHING;
        dryRun(allowed, progress, source);
        ClusterLoader load =
                new ClusterLoader(currentState(), RestoreTarget.cluster(client, progress), budget(), allowed, progress);
        try {
            load.raiseNumbers(highestNumber, Instant.now());
            source.accept(load);
        } catch (RuntimeException e) {
            throw new IllegalStateException(
                    "incomplete: " + e.getMessage() + ". Loaded so far: " + load.counts()
                            + (e instanceof OutcomeUnknownException ? ", and possibly one more batch" : "")
                            + ". Remove that data before you repeat the command"
                            + (merges ? ", but keep the dead letters, which a restore does not double" : ""),
                    e);
        }
        return "loaded: " + load.counts() + appended(load.notes());
    }

    private static String appended(List<String> notes) {
        return notes.stream().map(note -> "; " + note).collect(Collectors.joining());
    }

    private void dryRun(Existing allowed, ProgressReporter progress, Consumer<ContentSink> source) {
        GridState state = currentState();
        QueueBudget budget = budget();
        RestoreTarget copy = RestoreTarget.dryRun(state, new MemoryLimits(config.mapsMemoryMax(), budget));
        ClusterLoader load = new ClusterLoader(
                state, copy, budget, allowed, new ProgressReporter(line -> progress.report("checking " + line)));
        source.accept(load);
        LoadSpace.check(
                load.storedBytes(),
                get(engine.operations().diskRoom()),
                Objects.requireNonNull(engine.status()),
                reports.get());
    }

    private QueueBudget budget() {
        QueueResources queues =
                Objects.requireNonNull(engine.status()).applied().queueResources();
        return queues.budgetBytes() > 0
                ? new QueueBudget(queues.budgetBytes(), queues.budgetNode())
                : QueueBudget.UNLIMITED;
    }

    /** The state of this node once it has applied every acknowledged write. Fails without a quorum. */
    private GridState currentState() {
        long timeout = config.operationTimeout().toNanos();
        long index = acknowledgedIndex();
        for (long deadline = System.nanoTime() + timeout; deadline - System.nanoTime() > 0; ) {
            GridState state = engine.state();
            if (state != null && state.appliedIndex() >= Math.max(1, index)) {
                return state;
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        throw new IllegalStateException("this node has not applied entry " + index
                + " yet; nothing was written. Run the command on the leader, or when this node has caught up");
    }
}
