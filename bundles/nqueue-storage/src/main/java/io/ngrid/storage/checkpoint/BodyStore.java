package io.ngrid.storage.checkpoint;

import io.ngrid.api.Printable;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.storage.Bodies;
import io.ngrid.spi.storage.BodyFilter;
import io.ngrid.spi.storage.Checkpoints.LiveBodies;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.FrozenBodies;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.StorageOptions;
import io.ngrid.storage.file.Leftovers;
import io.ngrid.storage.file.ParallelTasks;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.StorageFailures;
import io.ngrid.storage.segment.CheckpointedStore;
import io.ngrid.storage.segment.QueueSegment;
import io.ngrid.storage.segment.QueueStore.ListedSegment;
import io.ngrid.storage.segment.SegmentCompactor.Compaction;
import io.ngrid.storage.segment.SegmentFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the bodies of queue elements: in memory until a checkpoint that contains them is published, and in segments
 * afterwards.
 *
 * <p>Between a freeze and the publication of its checkpoint, releases of bodies that were live at the freeze are
 * deferred. The checkpoint therefore records the bodies and live counts as of the freeze, and log replay repeats the
 * releases.
 *
 * <p>A checkpoint of thousands of queues takes seconds, in which one busy queue can fill the memory. It therefore
 * {@linkplain #spill spills} the bodies that arrive meanwhile to segments that only later checkpoints list.
 *
 * <p>The event loop and readers never wait for a lock [C2], however many bodies a checkpoint releases. Releases are
 * applied in batches so that the apply lane can run in between.
 */
public final class BodyStore implements Bodies {
    private static final Logger LOG = LoggerFactory.getLogger(BodyStore.class);
    private static final long SEED_STEP = 0x9e37_79b9_7f4a_7c15L;

    /** Maximum number of idle segment files kept open, across all queues. */
    private static final int MAX_IDLE_FILES = 64;

    /** A queue is spilled if its bodies in memory fill this fraction of a segment, which is worth the fsyncs. */
    private static final int SPILL_DIVISOR = 64;

    private static final class Queue {
        final CheckpointedStore store;
        final PendingBodies memory;
        long lastPut;

        final ReleasedSpace released = new ReleasedSpace();

        Queue(CheckpointedStore store, AtomicLong memoryBytes) {
            this.store = store;
            this.memory = new PendingBodies(memoryBytes);
        }

        boolean isEmpty() {
            return store.segments().isEmpty()
                    && store.compactor().replaced().isEmpty()
                    && !store.hasUnlistedFiles()
                    && memory.isEmpty();
        }
    }

    /** Maximum number of bodies released per lock acquisition. */
    static final int RELEASE_BATCH_SIZE = 1_000;

    private final Disk disk;
    private final SegmentFiles files;
    private final String directory;
    private final long seed;
    private final long segmentBytes;
    private final PinnedFiles pins;
    private final SegmentRepairs repairs;
    private final Map<Long, Queue> queues = new ConcurrentHashMap<>();

    private final AtomicLong memoryBytes = new AtomicLong();
    private final AtomicLong reclaimableBytes = new AtomicLong();
    private volatile long memoryBytesAtFreeze;
    private volatile @Nullable LogSharing sharing;
    private volatile DiskUse diskUse = DiskUse.NONE;

    // Checkpoint thread only.
    private Map<Long, List<ListedSegment>> published = Map.of();
    private long memoryBytesAtSpill; // or at the freeze, before the first spill

    // Guarded by this.
    private @Nullable FrozenBounds activeFreeze;
    private BodyLocator locator = new BodyLocator(StorageOptions.NEVER);
    private final PendingBodies.Copies copies = new PendingBodies.Copies();
    private final DeferredReleases deferred = new DeferredReleases();

    /** For each queue that was spilled during the active freeze, the last sequence whose release is deferred. */
    private final Map<Long, Long> spillBounds = new HashMap<>();

    /**
     * @param pins the files that must not be deleted
     */
    public BodyStore(Disk disk, String directory, long seed, long segmentBytes, PinnedFiles pins) {
        this.disk = disk;
        this.files = new SegmentFiles(disk, MAX_IDLE_FILES);
        this.pins = pins;
        this.directory = directory;
        this.seed = seed;
        this.segmentBytes = segmentBytes;
        this.repairs = new SegmentRepairs(disk, directory, this);
    }

    public SegmentRepairs repairs() {
        return repairs;
    }

    /** Lets checkpoints leave large bodies in the log. */
    public synchronized void shareWith(LogSharing log) {
        sharing = log;
        locator = log.locator();
    }

    /** Opens the segments listed in a checkpoint and deletes all others. Must be called first. */
    void restore(Map<Long, List<ListedSegment>> listed) throws IOException {
        // Register the queues first, so that their files are closed on failure.
        listed.keySet().forEach(number -> queues.put(number, new Queue(store(number), memoryBytes)));
        ParallelTasks.run(disk, List.copyOf(listed.entrySet()), entry -> unsealedBytes(entry.getValue()), entry -> {
            Queue queue = queue(entry.getKey());
            queue.store.restore(entry.getValue());
            queue.lastPut = queue.store.lastSequence();
        });
        Set<String> needed = listed.keySet().stream().map(String::valueOf).collect(Collectors.toSet());
        deleteQueues(disk.list(directory).stream()
                .filter(name -> Segments.isNumbered(name) && !needed.contains(name))
                .toList());
        if (disk.exists(directory)) {
            StorageFailures.forceDirectory(disk, directory);
        }
        published = listed;
        diskUse = new DiskUse(stores());
    }

    /** A directory that cannot be deleted becomes an empty queue, which later checkpoints clean up unless the log refills it. */
    private void deleteQueues(List<String> names) throws IOException {
        try {
            Segments.deleteTrees(disk, directory, names);
        } catch (IOException e) {
            Leftovers.tolerate(directory, e);
            for (String name : names) {
                if (name.matches("[1-9][0-9]{0,17}")) {
                    long number = Long.parseLong(name);
                    queues.put(number, new Queue(store(number), memoryBytes));
                    queue(number).store.restore(List.of());
                }
            }
        }
    }

    private static long unsealedBytes(List<ListedSegment> segments) {
        return segments.stream()
                .filter(segment -> !segment.sealed())
                .mapToLong(ListedSegment::length)
                .sum();
    }

    synchronized void locateUnopened(LiveBodies live) {
        for (Queue queue : queues.values()) {
            queue.store.locateUnopened(live);
            queue.lastPut = Math.max(queue.lastPut, queue.store.lastSequence());
        }
    }

    @Nullable
    CheckpointedStore existingStore(long number) {
        Queue queue = queues.get(number);
        return queue == null ? null : queue.store;
    }

    /** The highest key below the given one, or -1. */
    long queueBefore(long number) {
        return queues.keySet().stream()
                .mapToLong(Long::longValue)
                .filter(key -> key < number)
                .max()
                .orElse(-1);
    }

    Map<Long, CheckpointedStore> stores() {
        Map<Long, CheckpointedStore> stores = new TreeMap<>();
        queues.forEach((number, queue) -> stores.put(number, queue.store));
        return stores;
    }

    @Override
    public synchronized void applying(LogEntry entry) {
        locator.applying(entry);
    }

    @Override
    public void put(long queue, long sequence, byte[] body) {
        put(queue, sequence, body, new int[] {0}, new int[] {body.length});
    }

    @Override
    public synchronized void put(long queue, long first, byte[] data, int[] starts, int[] ends) {
        Queue to = queues.computeIfAbsent(queue, q -> new Queue(store(q), memoryBytes));
        if (first <= to.lastPut) {
            throw new IllegalStateException(
                    "queue " + queue + ": body " + first + " is not after the last body " + to.lastPut);
        }
        to.lastPut = first + starts.length - 1;
        to.memory.put(first, data, starts, ends, locator.locate(data, starts, ends), copies);
    }

    @Override
    public synchronized void release(long queue, long first, long last) {
        FrozenBounds frozen = activeFreeze;
        long bound = frozen == null ? 0 : frozen.bounds().getOrDefault(queue, 0L);
        bound = Math.max(bound, spillBounds.getOrDefault(queue, 0L));
        if (first <= bound) {
            deferred.add(queue, first, Math.min(last, bound));
        }
        if (last > bound) {
            releaseNow(queue, Math.max(first, bound + 1), last);
        }
    }

    @Override
    public byte[] read(long queue, long sequence) {
        Queue from = queues.get(queue);
        byte[] body = from == null ? null : from.memory.get(sequence);
        try {
            if (body == null && from != null) {
                body = repairs.read(queue, from.store, sequence);
            }
        } catch (IOException e) {
            throw StorageFailures.of(disk, "read body " + sequence + " of queue " + queue, e);
        }
        if (body == null) {
            throw new StorageException("queue " + queue + " has no body " + sequence, null);
        }
        return body;
    }

    @Override
    public Map<Long, byte[]> readAhead(long queue, long fromSequence, long maxBytes, BodyFilter filter) {
        Queue from = queues.get(queue);
        Map<Long, byte[]> found = new HashMap<>();
        try {
            if (from != null) {
                from.store.range(fromSequence, maxBytes, filter, (sequence, time, body) -> found.put(sequence, body));
            }
        } catch (IOException | StorageException e) { // the regular read will report the error
            LOG.debug("queue {} cannot be read ahead: {}", queue, e.getMessage());
        }
        return found;
    }

    @Override
    public boolean inMemory(long queue, long sequence) {
        Queue from = queues.get(queue);
        return from != null && from.memory.contains(sequence);
    }

    @Override
    public synchronized FrozenBodies freeze(long index, long epoch, long time) {
        if (activeFreeze != null) { // abandon the previous freeze, which was never published
            releaseAllDeferred(activeFreeze);
        }
        Map<Long, Long> bounds = new TreeMap<>();
        queues.forEach((number, queue) -> {
            bounds.put(number, queue.lastPut);
            queue.released.reset();
        });
        reclaimableBytes.set(0);
        FrozenBounds frozen = new FrozenBounds(index, epoch, time, bounds);
        activeFreeze = frozen;
        memoryBytesAtFreeze = memoryBytes.get();
        return frozen;
    }

    @Override
    public long memoryBytes() {
        return memoryBytes.get();
    }

    @Override
    public long reclaimableBytes() {
        return reclaimableBytes.get();
    }

    /** Makes the next checkpoint due, because this one leaves work of an unknown size to it. */
    private void postponeReclaiming() {
        reclaimableBytes.accumulateAndGet(diskBytes(), Math::max);
    }

    /**
     * Durably writes all bodies that were live at the freeze and are not yet on disk. Returns the segments that the
     * checkpoint must list. An {@code IOException} rolls the writes back. This method and those below run on the
     * checkpoint thread only.
     */
    Map<Long, List<ListedSegment>> write(FrozenBounds frozen, LiveBodies live, QueueAppends.BetweenRounds deadline)
            throws IOException {
        checkActive(frozen);
        Map<Long, List<PendingBodies.Batch>> unwritten = unwritten(frozen.bounds());
        for (long number : unwritten.keySet()) {
            repairs.checkPresent(number, queue(number).store);
        }
        repairs.rewrite(live, frozen.time(), new ReclaimerHost(frozen));
        QueueAppends appends = new QueueAppends(disk, directory, frozen.time());
        LogSharing.plan(sharing, unwritten, segments())
                .forEach((number, runs) -> appends.add(queue(number).store, runs, 0));
        memoryBytesAtSpill = memoryBytesAtFreeze;
        appends.write(() -> {
            deadline.run();
            if (hasGrownSince(memoryBytesAtSpill)) {
                spill(frozen, appends);
                memoryBytesAtSpill = memoryBytes.get();
            }
        });
        Map<Long, CheckpointedStore> stores = stores();
        new SpaceReclaimer(disk, stores, frozen.bounds(), segmentBytes, live, new ReclaimerHost(frozen)).run();
        diskUse = new DiskUse(stores);
        return list(frozen);
    }

    /** Like {@link #write} for a state that has not changed since the last checkpoint. It lists the same number of segments. */
    Map<Long, List<ListedSegment>> writeRepairs(FrozenBounds frozen, LiveBodies live) {
        checkActive(frozen);
        repairs.rewrite(live, frozen.time(), new ReclaimerHost(frozen));
        return list(frozen);
    }

    private synchronized void checkActive(FrozenBounds frozen) {
        if (activeFreeze != frozen) {
            throw new IllegalStateException("the freeze at index " + frozen.index() + " is not the latest");
        }
    }

    /** Whether enough bodies have arrived to interrupt long work. */
    private boolean hasGrownSince(long earlierMemoryBytes) {
        return memoryBytes.get() - earlierMemoryBytes >= segmentBytes / 2;
    }

    /**
     * Writes and evicts all bodies of the queues that have many in memory. Those that arrived after the freeze start a
     * new segment, so every segment is either wholly part of this checkpoint or not at all.
     */
    private void spill(FrozenBounds frozen, QueueAppends checkpoint) throws IOException {
        List<Long> busy = queues.keySet().stream()
                .filter(number -> queue(number).memory.heapBytes() * SPILL_DIVISOR >= segmentBytes)
                .toList();
        checkpoint.commit(busy.stream().map(number -> queue(number).store).toList());
        Map<Long, Long> bounds = new TreeMap<>();
        synchronized (this) {
            checkActive(frozen);
            busy.forEach(number -> bounds.put(number, queue(number).lastPut));
            spillBounds.putAll(bounds);
        }
        QueueAppends later = new QueueAppends(disk, directory, frozen.time());
        // Nothing is shared, because the frozen state cannot tell how much of such a log segment is live.
        LogSharing.plan(null, unwritten(bounds), List.of())
                .forEach((number, runs) ->
                        later.add(queue(number).store, runs, frozen.bounds().getOrDefault(number, 0L)));
        later.write(() -> {});
        evict(bounds);
    }

    private void evict(Map<Long, Long> bounds) {
        bounds.forEach((number, bound) -> {
            Queue queue = queues.get(number);
            if (queue != null) {
                queue.memory.remove(0, bound);
            }
        });
    }

    /** Only the checkpoint thread removes queues. */
    private Queue queue(long number) {
        return Objects.requireNonNull(queues.get(number));
    }

    private Map<Long, List<PendingBodies.Batch>> unwritten(Map<Long, Long> bounds) {
        Map<Long, List<PendingBodies.Batch>> unwritten = new LinkedHashMap<>();
        bounds.forEach((number, bound) -> {
            Queue queue = queues.get(number);
            if (queue != null && queue.store.lastSequence() < bound) {
                unwritten.put(number, queue.memory.batches(queue.store.lastSequence(), bound));
            }
        });
        return unwritten;
    }

    private List<QueueSegment> segments() {
        return queues.values().stream()
                .flatMap(queue -> queue.store.segments().stream())
                .toList();
    }

    private final class ReclaimerHost implements SpaceReclaimer.Host {
        private final FrozenBounds frozen;

        ReclaimerHost(FrozenBounds frozen) {
            this.frozen = frozen;
        }

        @Override
        public boolean replace(CheckpointedStore store, Compaction copied) {
            synchronized (BodyStore.this) {
                boolean valid = activeFreeze == frozen && copied.isComplete(); // releases are deferred while frozen
                if (valid) {
                    store.replace(copied);
                }
                return valid;
            }
        }

        @Override
        public void damaged(CorruptionException damage) {
            repairs.report(damage.file(), String.valueOf(damage.getMessage()));
        }

        /** Each checkpoint may still read twice as much as it wrote, so that compaction keeps up with the traffic. */
        @Override
        public boolean shouldPostpone(long workBytes) {
            boolean postponed = hasGrownSince(memoryBytesAtSpill) && workBytes > 2 * memoryBytesAtFreeze;
            if (postponed) {
                postponeReclaiming();
            }
            return postponed;
        }
    }

    private synchronized Map<Long, List<ListedSegment>> list(FrozenBounds frozen) {
        if (activeFreeze != frozen) { // some releases were not deferred
            throw new IllegalStateException("a concurrent freeze occurred while writing checkpoint " + frozen.index());
        }
        Map<Long, List<ListedSegment>> listed = new TreeMap<>();
        frozen.bounds().forEach((number, bound) -> {
            Queue queue = queues.get(number);
            List<ListedSegment> segments = queue == null
                    ? List.of()
                    : queue.store.segments().stream()
                            .filter(s -> s.live() > 0 && s.first() <= bound)
                            .map(QueueSegment::listed)
                            .toList();
            if (!segments.isEmpty()) {
                listed.put(number, segments);
            }
        });
        return listed;
    }

    /**
     * Called after a checkpoint is published. Evicts the bodies it persisted and deletes the segments it does not list.
     */
    void onPublished(FrozenBounds frozen, Map<Long, List<ListedSegment>> listed) {
        evict(frozen.bounds());
        releaseAllDeferred(frozen);
        published = listed;
        deleteObsoleteSegments();
        repairs.onPublished(listed);
    }

    /**
     * Deletes the unneeded segments that are not pinned, and the directories of queues that have no bodies left. While
     * new bodies fill the memory, it leaves all but the largest to the next checkpoint.
     */
    void deleteObsoleteSegments() {
        List<Cleanup> cleanups = new ArrayList<>();
        queues.forEach((number, queue) -> {
            List<QueueSegment> unused =
                    obsolete(number, queue.store.segments().stream().filter(s -> s.live() == 0));
            List<QueueSegment> replaced = obsolete(number, queue.store.compactor().replaced().stream());
            if (!unused.isEmpty() || !replaced.isEmpty() || queue.store.hasUnlistedFiles() || queue.isEmpty()) {
                cleanups.add(new Cleanup(number, queue, unused, replaced));
            }
        });
        long memoryBytesBefore = memoryBytes.get();
        try {
            for (List<Cleanup> round : ParallelTasks.rounds(cleanups, Cleanup::bytes)) {
                ParallelTasks.run(disk, round, this::clean);
                if (hasGrownSince(memoryBytesBefore)) {
                    postponeReclaiming();
                    break;
                }
            }
        } catch (IOException e) {
            throw StorageFailures.of(disk, "delete the obsolete segments in " + directory, e);
        }
        diskUse = new DiskUse(stores());
    }

    private record Cleanup(long number, Queue queue, List<QueueSegment> unused, List<QueueSegment> replaced) {
        long bytes() {
            return Stream.concat(unused.stream(), replaced.stream())
                    .mapToLong(QueueSegment::length)
                    .sum();
        }
    }

    /** A segment that is unused in memory is still needed for recovery while the published checkpoint lists it. */
    private List<QueueSegment> obsolete(long number, Stream<QueueSegment> unused) {
        List<ListedSegment> listed = published.getOrDefault(number, List.of());
        return unused.filter(segment -> listed.stream().noneMatch(segment::isListedAs) && !pins.retains(segment.path()))
                .toList();
    }

    private void clean(Cleanup cleanup) {
        try {
            for (QueueSegment segment : cleanup.unused) {
                cleanup.queue.store.delete(segment);
            }
            // Newest first, because a copy with gaps keeps its damaged originals [D6].
            for (int i = cleanup.replaced.size() - 1; i >= 0; i--) {
                QueueSegment segment = cleanup.replaced.get(i);
                if (segment.damage() == null
                        || !cleanup.queue.store.neededOriginals().contains(segment.path())) {
                    cleanup.queue.store.compactor().drop(segment);
                }
            }
            cleanup.queue.store.deleteUnlistedFiles();
            if (removeIfEmpty(cleanup.number, cleanup.queue)) {
                disk.delete(Segments.path(directory, String.valueOf(cleanup.number)));
            }
        } catch (IOException e) { // deleted after the next checkpoint, or at the next startup
            LOG.warn("event=release_failed queue={} reason=\"{}\"", cleanup.number, Printable.message(e.getMessage()));
        }
    }

    private synchronized boolean removeIfEmpty(long number, Queue queue) {
        return queue.isEmpty() && queues.remove(number, queue);
    }

    /** The size of the files as of the last checkpoint. Any thread; takes no time per queue. */
    public long diskBytes() {
        LogSharing log = sharing;
        return diskUse.bytes(log == null ? 0 : log.firstSegment());
    }

    @Override
    public Map<Long, Long> diskBytesByQueue() {
        return diskUse.byQueue();
    }

    public void closeFiles() throws IOException {
        for (Queue queue : queues.values()) {
            queue.store.close();
        }
    }

    private void releaseAllDeferred(FrozenBounds frozen) {
        boolean more = true;
        while (more) {
            more = releaseDeferredBatch(frozen);
        }
    }

    /**
     * Applies the next batch of deferred releases in order, and ends the freeze after the last one.
     *
     * @return whether the freeze is still active
     */
    synchronized boolean releaseDeferredBatch(FrozenBounds frozen) {
        if (activeFreeze != frozen) {
            return false;
        }
        long more = RELEASE_BATCH_SIZE;
        while (more > 0) {
            DeferredReleases.Range next = deferred.take(more);
            if (next == null) {
                activeFreeze = null;
                spillBounds.clear();
                return false;
            }
            releaseNow(next.queue(), next.first(), next.last());
            more -= next.last() - next.first() + 1;
        }
        return true;
    }

    private void releaseNow(long number, long first, long last) {
        Queue queue = queues.get(number);
        long found = queue == null ? 0 : queue.memory.remove(first, last) + releaseStored(number, queue, first, last);
        if (found < last - first + 1) { // bodies that were just checkpointed are counted twice
            throw new IllegalStateException(
                    "queue " + number + " does not have all bodies from " + first + " to " + last + " to release");
        }
    }

    private long releaseStored(long number, Queue queue, long first, long last) {
        long released = queue.store.release(first, last);
        if (released > 0) {
            repairs.release(number, first, last);
            long fileBytes = diskUse.byQueue().getOrDefault(number, 0L);
            reclaimableBytes.addAndGet(queue.released.add(queue.store, first, last, fileBytes));
        }
        return released;
    }

    private CheckpointedStore store(long queue) {
        return new CheckpointedStore(
                files, Segments.path(directory, String.valueOf(queue)), queue, seed + queue * SEED_STEP, segmentBytes);
    }
}
