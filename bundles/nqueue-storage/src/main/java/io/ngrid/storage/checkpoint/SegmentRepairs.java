package io.ngrid.storage.checkpoint;

import io.ngrid.api.Printable;
import io.ngrid.spi.storage.CheckProgress;
import io.ngrid.spi.storage.Checkpoints;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.FileCheck;
import io.ngrid.spi.storage.Repairs;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.UnfinishedException;
import io.ngrid.storage.file.DamagedMetadata;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.StorageFailures;
import io.ngrid.storage.segment.CheckpointedStore;
import io.ngrid.storage.segment.QueueSegment;
import io.ngrid.storage.segment.QueueStore;
import io.ngrid.storage.segment.SegmentCompactor;
import io.ngrid.storage.segment.SplicedLayout;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tracks the queue segments that are damaged or have gaps, until a published checkpoint lists their complete successors [D6]. */
public final class SegmentRepairs implements Repairs {

    private static final Logger LOG = LoggerFactory.getLogger(SegmentRepairs.class);

    /** The index of a segment's intact records can take megabytes, and thousands of segments can be damaged. */
    private static final int MAX_SCANS = 4;

    private static final Pattern QUEUE_FILE = Pattern.compile(".*/queues/([0-9]+)/([0-9]+)[^/]*");

    private final Disk disk;
    private final String directory;
    private final BodyStore bodies;
    private final DamagedMetadata metadata;
    private final Map<String, DamagedSegment> byPath = new ConcurrentSkipListMap<>();
    private final SequencedSet<DamagedSegment> scanned = new LinkedHashSet<>();
    private final AtomicLong discoveries = new AtomicLong();
    private final AtomicLong repairedFiles = new AtomicLong();

    SegmentRepairs(Disk disk, String directory, BodyStore bodies) {
        this.disk = disk;
        this.directory = directory;
        this.bodies = bodies;
        this.metadata = new DamagedMetadata(disk);
    }

    public DamagedMetadata metadata() {
        return metadata;
    }

    @Override
    public boolean isCheckpointDamaged() {
        return !metadata.files().isEmpty() && metadata.files().stream().anyMatch(SegmentRepairs::isOfCheckpoint);
    }

    /** Whether the next checkpoint replaces a file. */
    static boolean isOfCheckpoint(FileCheck file) {
        return file.file().contains("/" + CurrentFile.CHECKPOINT) || file.file().endsWith("/" + CurrentFile.FILE);
    }

    /** Returns the exception for a failure to read a checkpoint. Damage is not fatal, because the node can write another one. */
    StorageException checkpointUnreadable(String path, Exception failure) {
        if (failure instanceof IOException e && !StorageFailures.isDamage(e)) {
            return StorageFailures.of(disk, "read " + path, e);
        }
        metadata.report(path, failure);
        discoveries.incrementAndGet();
        return new UnfinishedException(
                QueueSegment.describe(path, failure) + "; the node is replacing that checkpoint", failure);
    }

    /** Stores the damage that a verification has found outside the queues. */
    public void verified(List<FileCheck> damaged) {
        metadata.replace(damaged);
        if (damaged.stream().anyMatch(SegmentRepairs::isOfCheckpoint)) {
            discoveries.incrementAndGet();
        }
    }

    // ---- finding damage

    @Override
    public void opened(Checkpoints.LiveBodies live) {
        bodies.locateUnopened(live);
        bodies.stores()
                .forEach((queue, store) -> store.segments().stream()
                        .filter(QueueSegment::needsRepair)
                        .forEach(segment -> discovered(queue, store, segment)));
    }

    /** Starts the repair of a file, unless it has been replaced already. Returns false if it does not belong to a queue. */
    public boolean report(String path, String damage) {
        Matcher name = QUEUE_FILE.matcher(path);
        if (!name.matches()) {
            return false;
        }
        long queue = Long.parseLong(name.group(1));
        CheckpointedStore store = bodies.existingStore(queue);
        QueueSegment segment = store == null ? null : store.find(Long.parseLong(name.group(2)));
        if (store != null
                && segment != null
                && (path.equals(segment.path()) || path.equals(SplicedLayout.linkPath(segment.path())))) {
            report(queue, store, segment, damage);
        }
        return true;
    }

    private void report(long queue, CheckpointedStore store, QueueSegment segment, String damage) {
        if (segment.damage() == null) {
            segment.markDamaged(damage);
            discovered(queue, store, segment);
        }
    }

    /** Finds a deleted or replaced segment before a checkpoint appends to it, because its fsync would fail the node [D1]. */
    void checkPresent(long queue, CheckpointedStore store) throws IOException {
        List<QueueSegment> segments = store.segments();
        QueueSegment last = segments.isEmpty() ? null : segments.getLast();
        if (last != null && last.damage() == null && !last.isPresent(disk)) {
            report(queue, store, last, last.path() + " was deleted, moved or replaced");
        }
    }

    private void discovered(long queue, CheckpointedStore store, QueueSegment segment) {
        track(queue, store, segment).forgetScan();
        discoveries.incrementAndGet();
        if (segment.damage() != null) {
            LOG.warn(
                    "event=damage_found directory={} reason=\"{}\"; repairing",
                    disk.root(),
                    Printable.message(segment.damage()));
        }
    }

    private DamagedSegment track(long queue, CheckpointedStore store, QueueSegment segment) {
        return byPath.computeIfAbsent(
                segment.path(), path -> new DamagedSegment(disk, queue, store, segment, this::limitScans));
    }

    private synchronized void limitScans(DamagedSegment latest) {
        scanned.remove(latest);
        scanned.add(latest);
        if (scanned.size() > MAX_SCANS) {
            forget(scanned.getFirst());
        }
    }

    private synchronized void forget(DamagedSegment damaged) {
        scanned.remove(damaged);
        damaged.forgetScan();
    }

    @Override
    public CheckProgress.@Nullable Position checkBefore(CheckProgress.Position position) {
        for (long queue = position.queue(); queue >= 0; queue = bodies.queueBefore(queue)) {
            CheckpointedStore store = bodies.existingStore(queue);
            long end = queue == position.queue() ? position.first() : Long.MAX_VALUE;
            QueueSegment segment = store == null
                    ? null
                    : store.segments().stream()
                            .filter(each -> each.first() < end)
                            .reduce((earlier, later) -> later)
                            .orElse(null);
            if (store != null && segment != null) {
                try {
                    QueueSegment.verify(disk, Segments.path(directory, String.valueOf(queue)), queue, segment.listed());
                } catch (IOException | CorruptionException e) {
                    StorageFailures.rethrowShortage(disk, "verify " + segment, e);
                    report(queue, store, segment, QueueSegment.describe(segment.path(), e));
                }
                return new CheckProgress.Position(queue, segment.first(), segment.length());
            }
        }
        return null;
    }

    // ---- reading

    /**
     * Reads a body from its segment, or else from what remains of that segment. Returns null if it is not stored.
     *
     * @throws CorruptionException if this node has no intact copy
     */
    byte @Nullable [] read(long queue, CheckpointedStore store, long sequence) throws IOException {
        for (QueueSegment segment = store.find(sequence); segment != null; segment = store.find(sequence)) {
            byte[] body = null;
            try {
                body = segment.damage() == null ? segment.read(sequence) : null;
            } catch (IOException | CorruptionException e) {
                if (store.find(sequence) != segment) {
                    continue; // a checkpoint has replaced and closed it
                }
                if (!StorageFailures.isDamage(e)) {
                    throw e;
                }
                report(queue, store, segment, QueueSegment.describe(segment.path(), e));
            }
            if (body == null && segment.needsRepair()) {
                body = track(queue, store, segment).read(sequence);
            }
            if (body != null || !segment.needsRepair()) {
                return body;
            }
            if (store.find(sequence) == segment) {
                throw segment.damagedElement(sequence);
            }
        }
        return null;
    }

    private @Nullable DamagedSegment find(long queue, long sequence) {
        CheckpointedStore store = bodies.existingStore(queue);
        QueueSegment segment = store == null ? null : store.find(sequence);
        return segment == null ? null : byPath.get(segment.path());
    }

    @Override
    public boolean lacks(long queue, long sequence) {
        DamagedSegment damaged = find(queue, sequence);
        return damaged != null && lacks(damaged, sequence) && damaged.isCurrent();
    }

    private boolean lacks(DamagedSegment damaged, long sequence) {
        try {
            return damaged.lacks(sequence);
        } catch (IOException e) {
            throw StorageFailures.unfinished(disk, "read " + damaged.segment, e);
        }
    }

    @Override
    public List<Long> missing(DamagedFile file, Checkpoints.LiveBodies live) {
        DamagedSegment damaged = byPath.get(file.path());
        if (damaged == null || !damaged.isCurrent()) {
            discoveries.incrementAndGet(); // its successor may have gaps
            return List.of();
        }
        damaged.forgetScan(); // a read error may have ended, or an operator may have put the file back
        return live.between(damaged.queue, damaged.segment.first(), damaged.segment.last())
                .filter(sequence -> lacks(damaged, sequence))
                .boxed()
                .toList();
    }

    // ---- repairing

    @Override
    public boolean supply(long queue, long sequence, byte[] body) {
        DamagedSegment damaged = find(queue, sequence);
        return damaged != null && damaged.supply(sequence, body);
    }

    /** Frees supplied bodies, which could otherwise fill the heap while a full disk prevents the rewrite. */
    void release(long queue, long first, long last) {
        if (!byPath.isEmpty()) {
            byPath.values().stream()
                    .filter(damaged -> damaged.queue == queue)
                    .forEach(damaged -> damaged.release(first, last));
        }
    }

    @Override
    public void scheduleRewrite(DamagedFile file, long gaps) {
        DamagedSegment damaged = byPath.get(file.path());
        if (damaged != null && (damaged.segment.damage() != null || gaps < damaged.segment.gaps())) {
            damaged.allowedGaps = gaps;
        }
    }

    /** Performs the scheduled rewrites for a checkpoint, before it appends to the queues. */
    void rewrite(Checkpoints.LiveBodies live, long time, SpaceReclaimer.Host host) {
        for (DamagedSegment damaged : current().toList()) {
            try {
                damaged.store.prepareRepair();
                if (damaged.allowedGaps != DamagedSegment.NOT_SCHEDULED && damaged.segment.live() > 0) {
                    replace(damaged, damaged.rewrite(live, time), host);
                }
            } catch (IOException e) { // the checkpoint must continue, because it frees space [D3]
                damaged.allowedGaps = DamagedSegment.NOT_SCHEDULED;
                LOG.warn(
                        "event=repair_failed file={} reason=\"{}\"; retrying",
                        damaged.segment,
                        Printable.message(e.getMessage()));
            }
        }
    }

    private void replace(DamagedSegment damaged, SegmentCompactor.Compaction rewritten, SpaceReclaimer.Host host)
            throws IOException {
        QueueSegment copy = rewritten.copy();
        if (copy.gaps() > damaged.allowedGaps) { // the peers have not been asked for all of them
            damaged.allowedGaps = DamagedSegment.NOT_SCHEDULED;
            discoveries.incrementAndGet();
            damaged.store.compactor().drop(copy);
            return;
        }
        if (!host.replace(damaged.store, rewritten)) {
            throw new IllegalStateException(
                    damaged.segment + ": " + copy.count() + " elements are live, or a concurrent freeze occurred");
        }
        if (copy.gaps() > 0) {
            track(damaged.queue, damaged.store, copy);
        } else {
            repairedFiles.incrementAndGet();
        }
        LOG.info("event=file_rewritten file={} elements={} gaps={}", copy, copy.count(), copy.gaps());
    }

    /** Forgets the segments that neither readers nor the published checkpoint need. */
    void onPublished(Map<Long, List<QueueStore.ListedSegment>> listed) {
        for (DamagedSegment damaged : byPath.values()) {
            if ((!damaged.isCurrent() || damaged.segment.live() == 0)
                    && listed.getOrDefault(damaged.queue, List.of()).stream().noneMatch(damaged.segment::isListedAs)) {
                byPath.remove(damaged.segment.path());
                forget(damaged);
            }
        }
    }

    // ---- status

    private Stream<DamagedSegment> current() {
        return byPath.values().stream().filter(DamagedSegment::isCurrent);
    }

    @Override
    public List<DamagedFile> files() {
        return current()
                .map(damaged -> new DamagedFile(
                        damaged.segment.path(),
                        damaged.queue,
                        Objects.requireNonNullElse(damaged.segment.damage(), ""),
                        damaged.suppliedBytes()))
                .toList();
    }

    @Override
    public long discoveries() {
        return discoveries.get();
    }

    @Override
    public long suppliedBytes() {
        return byPath.values().stream().mapToLong(DamagedSegment::suppliedBytes).sum();
    }

    @Override
    public boolean needsCheckpoint() {
        return !byPath.isEmpty() && byPath.values().stream().anyMatch(SegmentRepairs::awaitsCheckpoint);
    }

    private static boolean awaitsCheckpoint(DamagedSegment damaged) {
        return damaged.allowedGaps != DamagedSegment.NOT_SCHEDULED || !damaged.isCurrent();
    }

    @Override
    public long pendingFiles() {
        return byPath.values().stream()
                        .filter(damaged -> damaged.segment.damage() != null || awaitsCheckpoint(damaged))
                        .count()
                + (isCheckpointDamaged() ? 1 : 0);
    }

    @Override
    public long repairedFiles() {
        return repairedFiles.get();
    }
}
