package io.ngrid.node.backup;

import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeState;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.Printable;
import io.ngrid.node.backup.content.ContentSink;
import io.ngrid.node.backup.json.JsonLinesReader;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Query;
import io.ngrid.node.loop.NodeEngine;
import io.ngrid.node.loop.lanes.RateLimiter;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.MemoryLimits;
import io.ngrid.node.state.checkpoint.StateSummary;
import io.ngrid.spi.storage.Backup;
import io.ngrid.spi.storage.BackupRequest;
import io.ngrid.spi.storage.Checkpoints;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.Selection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a running node does with backups and exported files. The calling thread waits, and hears how far it is. */
public final class Backups {
    private static final Logger LOG = LoggerFactory.getLogger(Backups.class);
    private static final long LOOK_MILLIS = 500;

    /** Whoever copies looks as often whether it is still wanted. */
    private static final long PAUSE_NANOS = 50_000_000L;

    /** Where a backup goes to the disk of the node's data, so much has to be left: with less, offers would be refused soon [D3]. */
    private static final long SPARE_BYTES = 512L << 20;

    /** Whether the caller has given up, and how much is copied. */
    private static final class Copying {
        volatile boolean cancelled;
        volatile long bytes;
        volatile long all;
    }

    private final NGridConfig config;
    private final NodeEngine engine;
    private final GridClient client;
    private final StorageFactory storage;

    /**
     * Makes it.
     *
     * @param config the node's settings
     * @param engine the node
     * @param client its door to the cluster
     * @param storage reads backups
     */
    public Backups(NGridConfig config, NodeEngine engine, GridClient client, StorageFactory storage) {
        this.config = config;
        this.engine = engine;
        this.client = client;
        this.storage = storage;
    }

    /**
     * Writes a backup: one instant of all queues and maps, with everything that was acknowledged to anybody before the call.
     *
     * @param directory where to; must not exist
     * @param listener told how far it is
     * @return what was written, as a sentence
     */
    public String write(Path directory, Consumer<String> listener) {
        Path target = directory.toAbsolutePath().normalize();
        long spare = spareBytes(target);
        long began = System.nanoTime();
        ProgressReporter progress = new ProgressReporter(listener);
        awaitCheckpoint(acknowledgedIndex(), progress);
        long logTime = get(engine.operations().logTime());
        Copying copying = new Copying();
        CompletableFuture<Backup> written = engine.operations()
                .copy((group, step) -> group.backUp(new BackupRequest(
                        target,
                        spare,
                        config.cluster(),
                        Instant.now().truncatedTo(ChronoUnit.SECONDS),
                        logTime,
                        Backups::describe,
                        pace(copying, step))));
        Backup backup;
        try {
            backup = await(written, copying, progress);
        } finally {
            // If the progress consumer has thrown, the copy is still running. Cancelling it deletes its files.
            copying.cancelled = true;
            written.handle((done, error) -> true).join();
        }
        long seconds = (System.nanoTime() - began) / 1_000_000_000L;
        LOG.info(
                "event=backup directory={} entry={} bytes={}", Printable.of(target), backup.position(), backup.bytes());
        return target + " holds everything up to entry " + backup.position().epoch() + ":"
                + backup.position().index() + ": " + String.join(", ", backup.content()) + "; " + backup.bytes()
                + " bytes in " + seconds + " s";
    }

    private long spareBytes(Path target) {
        Path parent = target.getParent();
        if (parent == null || Files.exists(target)) {
            throw new IllegalArgumentException(target + " exists already: name a directory that does not");
        }
        if (!Files.isDirectory(parent)) {
            throw new IllegalArgumentException("there is no directory " + parent + ": make it, or mount its disk");
        }
        Path data = config.dataDirectory().toAbsolutePath().normalize();
        if (target.startsWith(data)) {
            throw new IllegalArgumentException(
                    target + " is in the data directory of the node: name a directory elsewhere, best on another disk");
        }
        try {
            return Files.getFileStore(parent).equals(Files.getFileStore(data)) ? SPARE_BYTES : 0;
        } catch (IOException e) {
            return SPARE_BYTES;
        }
    }

    /** An index that everything is at or below which any node has acknowledged by now: that of a read [L1]. */
    private long acknowledgedIndex() {
        long timeout = config.operationTimeout().toNanos();
        long index = get(client.read(new Query.QueueSize("any"), timeout)).index();
        if (index == 0) {
            throw new IllegalStateException("the leader runs an older version of NGrid, which does not say what is"
                    + " acknowledged: upgrade it, or hand the leadership to an upgraded node, then try again");
        }
        return index;
    }

    private void awaitCheckpoint(long index, ProgressReporter progress) {
        while (true) {
            CompletableFuture<Void> reached = engine.operations().checkpoint(index);
            try {
                reached.get(LOOK_MILLIS, TimeUnit.MILLISECONDS);
                return;
            } catch (TimeoutException e) {
                reached.cancel(false); // asked for again, as a snapshot may have taken the place of the state
                NodeStatus status = engine.status();
                if (status != null && status.state() == NodeState.DEGRADED) {
                    throw new IllegalStateException("this node is DEGRADED: " + status.reason(), e);
                }
                progress.now(() -> "waiting for a checkpoint with everything up to entry " + index);
            } catch (InterruptedException e) {
                reached.cancel(false);
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted; nothing was written", e);
            } catch (ExecutionException e) {
                throw cause(e);
            }
        }
    }

    /** On the lane that copies: the disk has time for the log in between [C2]. */
    private BackupRequest.ProgressListener pace(Copying copying, Consumer<String> step) {
        RateLimiter limiter = new RateLimiter(config.snapshotRate(), System.nanoTime());
        return (bytes, all) -> {
            long now = System.nanoTime();
            limiter.record(bytes - copying.bytes, now);
            copying.bytes = bytes;
            copying.all = all;
            while (true) {
                step.accept("the rest of a backup");
                if (copying.cancelled) {
                    throw new IllegalStateException("interrupted; nothing was left of the backup");
                }
                if (limiter.allows(now)) {
                    return;
                }
                LockSupport.parkNanos(copying, Math.min(PAUSE_NANOS, limiter.nextAllowedNanos() - now));
                now = System.nanoTime();
            }
        };
    }

    /** An interrupt ends the copying, and then the call: when it has returned, nothing is left behind. */
    private static Backup await(CompletableFuture<Backup> written, Copying copying, ProgressReporter progress) {
        while (true) {
            try {
                Backup backup = written.get(LOOK_MILLIS, TimeUnit.MILLISECONDS);
                if (copying.cancelled) {
                    Thread.currentThread().interrupt();
                }
                return backup;
            } catch (TimeoutException e) {
                progress.now(() -> "copied " + (copying.bytes >> 20) + " of " + (copying.all >> 20) + " MiB");
            } catch (InterruptedException e) {
                copying.cancelled = true;
            } catch (ExecutionException e) {
                if (copying.cancelled) {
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

    private static List<String> describe(Checkpoints.Loaded checkpoint) throws IOException {
        StateSummary contents = StateSummary.read(checkpoint.state());
        List<String> lines = new ArrayList<>();
        contents.queues().forEach(queue -> lines.add("queue " + queue.name() + " = " + queue.size()));
        contents.maps().forEach(map -> lines.add("map " + map.name() + " = " + map.size()));
        return lines;
    }

    /**
     * Puts queues and maps of a backup into the cluster.
     *
     * @param backup the backup, or the data directory of a node that is not running
     * @param selection which of them
     * @param append whether those here may have elements and entries already
     * @param listener told how far it is
     * @return what was done, as a sentence
     */
    public String restore(Path backup, Selection selection, boolean append, Consumer<String> listener) {
        ProgressReporter progress = new ProgressReporter(listener);
        try (SavedGrid grid =
                SavedGrid.open(storage, backup, true, file -> progress.now(() -> "checking " + backup + ": " + file))) {
            grid.uncertain().forEach(progress::tell);
            return load(
                    append,
                    progress,
                    to -> grid.send(selection, to, damage -> {
                        throw damage;
                    }));
        }
    }

    /**
     * Puts the queues and maps of an exported file into the cluster.
     *
     * @param file the file, as {@link io.ngrid.node.backup.json.JsonLinesWriter} writes it
     * @param append whether those here may have elements and entries already
     * @param listener told how far it is
     * @return what was done, as a sentence
     */
    public String importLines(Path file, boolean append, Consumer<String> listener) {
        Path absolute = file.toAbsolutePath().normalize();
        return load(append, new ProgressReporter(listener), to -> JsonLinesReader.send(absolute, to));
    }

    /** A dry run comes first, so that invalid input or a limit is reported before anything changes. */
    private String load(boolean append, ProgressReporter progress, Consumer<ContentSink> source) {
        dryRun(append, progress, source);
        ClusterLoader load =
                new ClusterLoader(currentState(), RestoreTarget.cluster(client, progress), append, progress);
        try {
            source.accept(load);
        } catch (RuntimeException e) {
            throw new IllegalStateException(
                    "incomplete: " + e.getMessage() + ". Loaded so far: " + load.counts()
                            + (e instanceof OutcomeUnknownException ? ", and possibly one more batch" : "")
                            + ". Remove that data before you repeat the command",
                    e);
        }
        return "put here: " + load.counts()
                + load.notes().stream().map(note -> "; " + note).collect(Collectors.joining());
    }

    private void dryRun(boolean append, ProgressReporter progress, Consumer<ContentSink> source) {
        GridState state = currentState();
        RestoreTarget copy = RestoreTarget.dryRun(state, new MemoryLimits(config.mapsMemoryMax()));
        source.accept(new ClusterLoader(
                state, copy, append, new ProgressReporter(line -> progress.tell("checking " + line))));
    }

    /** The state of this node once it has applied every acknowledged write. Fails without a quorum. */
    private GridState currentState() {
        long timeout = config.operationTimeout().toNanos();
        long index = get(client.read(new Query.QueueSize("any"), timeout)).index();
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
