package io.ngrid.storage.node;

import io.ngrid.spi.LogEntry;
import io.ngrid.spi.storage.Checkpoints;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.Identity;
import io.ngrid.spi.storage.SavedState;
import io.ngrid.storage.checkpoint.CheckpointFile;
import io.ngrid.storage.checkpoint.CurrentFile;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.StorageFailures;
import io.ngrid.storage.file.TolerantFile;
import io.ngrid.storage.log.LogChain;
import io.ngrid.storage.log.LogRemains;
import io.ngrid.storage.segment.ListedElements;
import io.ngrid.storage.segment.QueueSegment;
import io.ngrid.storage.segment.QueueStore.ListedSegment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Read-only access to a backup or to the data directory of a stopped node. */
public final class SavedFiles implements SavedState {
    private static final int LOG_PAGE_BYTES = 1 << 20;

    private final Disk disk;
    private final SavedLayout layout;
    private final String bodies;
    private final @Nullable CheckpointFile checkpoint;
    private final Map<Long, List<ListedSegment>> queues;

    private SavedFiles(Disk disk, SavedLayout layout) throws IOException {
        this.disk = disk;
        this.layout = layout;
        this.bodies = Segments.path(layout.generation, "queues");
        this.checkpoint = layout.checkpoint;
        this.queues = this.checkpoint == null ? Map.of() : this.checkpoint.queues();
    }

    /**
     * Opens a backup or a data directory.
     *
     * @param disk rooted at the directory; closed with the result, or on failure
     * @param onFile called before each file is read
     */
    public static SavedFiles open(Disk disk, Consumer<String> onFile) {
        SavedFiles files = salvage(disk, onFile);
        if (!files.damage().isEmpty()) {
            files.close();
            throw files.damage().getFirst().cause();
        }
        return files;
    }

    /** Like {@link #open}, but tolerates {@link #damage}. */
    public static SavedFiles salvage(Disk disk, Consumer<String> onFile) {
        boolean done = false;
        try {
            SavedFiles opened = new SavedFiles(disk, new SavedLayout(disk, onFile));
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

    @Override
    public List<Damage> damage() {
        return List.copyOf(layout.damage);
    }

    @Override
    public long logTime(long lastEpoch) {
        return layout.hasLog ? ClockFile.read(disk).measuredIn(lastEpoch) : layout.backupTime;
    }

    @Override
    public Identity identity() {
        Identity identity = layout.identity;
        if (identity == null) {
            throw layout.damage.getFirst().cause(); // it is the first file that is read
        }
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
            List<ListedSegment> segments = new ArrayList<>();
            for (ListedSegment listed : queues.getOrDefault(queue, List.of())) {
                segments.add(
                        isReplaced(directory, queue, listed)
                                ? new ListedSegment(listed.first(), listed.copy(), 0, false, 0)
                                : listed);
            }
            ListedElements.read(disk, directory, queue, segments, ranges, sink);
        } catch (IOException e) {
            throw StorageFailures.of(disk, "read " + directory, e);
        }
    }

    /** A flawless segment that differs from the manifest comes from elsewhere, so none of its records count. */
    private boolean isReplaced(String directory, long queue, ListedSegment listed) throws IOException {
        try {
            return layout.modified.contains(Segments.path(directory, listed.name()))
                    && QueueSegment.verify(disk, directory, queue, listed).trailingBytes() == 0;
        } catch (CorruptionException e) {
            return false;
        } catch (IOException e) {
            TolerantFile.rethrowShortage(e);
            return false;
        }
    }

    @Override
    public Map<Long, Consumer<BodySink>> unlistedBodies() {
        Map<Long, Consumer<BodySink>> sources = new TreeMap<>();
        try {
            for (String name : layout.lostCheckpoint == null ? List.<String>of() : disk.list(bodies)) {
                if (name.matches("[0-9]{1,18}")) {
                    sources.put(Long.parseLong(name), sink -> readUnlisted(name, sink));
                }
            }
        } catch (IOException e) {
            throw StorageFailures.of(disk, "list " + bodies, e);
        }
        return sources;
    }

    private void readUnlisted(String name, BodySink sink) {
        String directory = Segments.path(bodies, name);
        try {
            ListedElements.readUnlisted(disk, directory, Long.parseLong(name), sink);
        } catch (IOException e) {
            throw StorageFailures.of(disk, "read " + directory, e);
        }
    }

    @Override
    public long remainingLog(long after, Consumer<LogEntry> entries) {
        // The segments of a lost checkpoint hold what remained of the earlier entries.
        String lost = layout.lostCheckpoint;
        long from = lost == null ? after : Math.max(after, SavedLayout.indexOf(lost));
        try {
            return layout.hasLog ? LogRemains.read(disk, NodeGroup.LOG, from, entries) : after;
        } catch (IOException e) {
            throw StorageFailures.of(disk, "read the log", e);
        }
    }

    @Override
    public void log(Consumer<LogEntry> entries) {
        if (!layout.hasLog || layout.lostCheckpoint != null) {
            return;
        }
        LogChain chain = new LogChain();
        try {
            try {
                CorruptionException damage = follow(chain);
                if (damage != null && isCompleteWithoutHeader(chain)) {
                    layout.damage.add(new Damage(damage, Damage.Scope.PROOF));
                    checkLogEnd(
                            LogRemains.read(disk, NodeGroup.LOG, Objects.requireNonNull(checkpoint).index, entries));
                    return;
                }
                if (!chain.segments.isEmpty()
                        && (damage == null || checkpoint == null || chain.lastIndex > checkpoint.index)) {
                    read(chain, entries);
                }
                if (damage != null) {
                    throw damage;
                }
                checkLogEnd(chain.lastIndex);
                CorruptionException truncation = LogRemains.possibleTruncation(chain);
                if (truncation != null) {
                    layout.damage.add(new Damage(truncation, Damage.Scope.PROOF));
                }
            } catch (IOException e) {
                throw SavedLayout.asDamage(NodeGroup.LOG, e);
            } finally {
                chain.close();
            }
        } catch (IOException e) {
            throw StorageFailures.of(disk, "read the log", e);
        }
    }

    private void checkLogEnd(long lastIndex) {
        if (layout.identity != null) {
            HistoriesFile.checkLogEnd(disk, NodeGroup.DIRECTORY, layout.identity, lastIndex);
        }
    }

    /** A node cannot continue a segment whose header is destroyed, but a reader can infer the header from the previous one. */
    private boolean isCompleteWithoutHeader(LogChain chain) throws IOException {
        return checkpoint != null
                && chain.lastIndex < checkpoint.index
                && LogRemains.isCompleteAfter(disk, NodeGroup.LOG, checkpoint.index, checkpoint.epoch);
    }

    /** Scans the log and returns the corruption found, if any. The entries before it are intact. */
    private @Nullable CorruptionException follow(LogChain chain) throws IOException {
        try {
            chain.findEnd(disk, NodeGroup.LOG, checkpoint == null ? null : checkpoint.position());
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
