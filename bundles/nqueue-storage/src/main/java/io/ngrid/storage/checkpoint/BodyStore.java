package io.ngrid.storage.checkpoint;

import io.ngrid.api.Printable;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.storage.Bodies;
import io.ngrid.spi.storage.Checkpoints.LiveBodies;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.FrozenBodies;
import io.ngrid.spi.storage.ShortageException;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.StorageOptions;
import io.ngrid.storage.file.RecordWriter;
import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.StorageFailures;
import io.ngrid.storage.segment.Preallocation;
import io.ngrid.storage.segment.QueueSegment;
import io.ngrid.storage.segment.QueueStore;
import io.ngrid.storage.segment.QueueStore.ListedSegment;
import io.ngrid.storage.segment.SegmentCompactor.Compaction;
import io.ngrid.storage.segment.SegmentFiles;
import io.ngrid.storage.segment.SplicedLayout;
import io.ngrid.storage.segment.SplicedSegment;
import io.ngrid.storage.segment.StoreMark;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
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
 * <p>The event loop and readers never wait for a lock [C2], however many bodies a checkpoint releases. Releases are
 * applied in batches so that the apply lane can run in between.
 */
public final class BodyStore implements Bodies {
    private static final Logger LOG = LoggerFactory.getLogger(BodyStore.class);
    private static final long FSYNC_INTERVAL_BYTES = 1 << 20;
    private static final long SEED_STEP = 0x9e37_79b9_7f4a_7c15L;

    /** Maximum number of idle segment files kept open, across all queues. */
    private static final int MAX_IDLE_FILES = 64;

    private static final class Queue {
        final QueueStore store;
        final PendingBodies memory;
        long lastPut;

        Queue(QueueStore store, AtomicLong memoryBytes) {
            this.store = store;
            this.memory = new PendingBodies(memoryBytes);
        }
    }

    /** Maximum number of bodies released per lock acquisition. */
    static final int RELEASE_BATCH_SIZE = 1_000;

    private record ReleasedRange(long queue, long first, long last) {}

    private final Disk disk;
    private final SegmentFiles files;
    private final String directory;
    private final long seed;
    private final long segmentBytes;
    private final PinnedFiles pins;
    private final ByteBuffer buffer = ByteBuffer.allocate(RecordWriter.BUFFER_BYTES);
    private final Map<Long, Queue> queues = new ConcurrentHashMap<>();

    private final AtomicLong memoryBytes = new AtomicLong();
    private volatile @Nullable LogSharing sharing;
    private volatile Map<Long, Long> bytesByQueue = Map.of();
    private long unsyncedBytes; // checkpoint thread only

    // Guarded by this.
    private @Nullable FrozenBounds activeFreeze;
    private BodyLocator locator = new BodyLocator(StorageOptions.NEVER);
    private final Deque<ReleasedRange> deferred = new ArrayDeque<>();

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
    }

    /** Lets checkpoints leave large bodies in the log. */
    public synchronized void shareWith(LogSharing log) {
        sharing = log;
        locator = log.locator();
    }

    /** Opens the segments listed in a checkpoint and deletes all others. Must be called first. */
    void restore(Map<Long, List<ListedSegment>> listed) throws IOException {
        for (Map.Entry<Long, List<ListedSegment>> entry : listed.entrySet()) {
            Queue queue = new Queue(store(entry.getKey()), memoryBytes);
            queues.put(entry.getKey(), queue); // register first, so that its files are closed on failure
            queue.store.restore(entry.getValue());
            queue.lastPut = queue.store.lastSequence();
        }
        Set<String> needed = listed.keySet().stream().map(String::valueOf).collect(Collectors.toSet());
        for (String name : disk.list(directory)) {
            if (Segments.isNumbered(name) && !needed.contains(name)) {
                Segments.deleteTree(disk, Segments.path(directory, name));
            }
        }
        if (disk.exists(directory)) {
            StorageFailures.forceDirectory(disk, directory);
        }
        measure(listed);
    }

    private void measure(Map<Long, List<ListedSegment>> listed) {
        Map<Long, Long> sorted = new LinkedHashMap<>();
        listed.entrySet().stream()
                .map(queue -> Map.entry(
                        queue.getKey(),
                        queue.getValue().stream()
                                .mapToLong(ListedSegment::length)
                                .sum()))
                .sorted(Map.Entry.<Long, Long>comparingByValue().reversed())
                .forEach(queue -> sorted.put(queue.getKey(), queue.getValue()));
        bytesByQueue = Collections.unmodifiableMap(sorted);
    }

    @Override
    public Map<Long, Long> diskBytesByQueue() {
        return bytesByQueue;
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
        to.memory.put(first, data, starts, ends, locator.locate(data, starts, ends));
    }

    @Override
    public synchronized void release(long queue, long first, long last) {
        FrozenBounds frozen = activeFreeze;
        long bound = frozen == null ? 0 : frozen.bounds().getOrDefault(queue, 0L);
        if (first <= bound) {
            defer(queue, first, Math.min(last, bound));
        }
        if (last > bound) {
            releaseNow(queue, Math.max(first, bound + 1), last);
        }
    }

    private void defer(long queue, long first, long last) {
        ReleasedRange previous = deferred.peekLast();
        boolean contiguous = previous != null && previous.queue == queue && previous.last + 1 == first;
        if (contiguous) {
            deferred.removeLast();
        }
        deferred.add(new ReleasedRange(queue, contiguous ? previous.first : first, last));
    }

    @Override
    public byte[] read(long queue, long sequence) {
        Queue from = queues.get(queue);
        byte[] body = from == null ? null : from.memory.get(sequence);
        try {
            if (body == null && from != null) {
                body = from.store.read(sequence);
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
    public Map<Long, byte[]> readAhead(long queue, long fromSequence, long maxBytes) {
        Queue from = queues.get(queue);
        Map<Long, byte[]> found = new HashMap<>();
        try {
            if (from != null) {
                from.store.range(fromSequence, maxBytes, (sequence, time, body) -> found.put(sequence, body));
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
        queues.forEach((number, queue) -> bounds.put(number, queue.lastPut));
        FrozenBounds frozen = new FrozenBounds(index, epoch, time, bounds);
        activeFreeze = frozen;
        return frozen;
    }

    @Override
    public long memoryBytes() {
        return memoryBytes.get();
    }

    /**
     * Durably writes all bodies that were live at the freeze and are not yet on disk. Returns the segments that the
     * checkpoint must list. An {@code IOException} rolls the writes back. This method and those below run on the
     * checkpoint thread only.
     */
    Map<Long, List<ListedSegment>> write(FrozenBounds frozen, LiveBodies live) throws IOException {
        synchronized (this) {
            if (activeFreeze != frozen) {
                throw new IllegalStateException("the freeze at index " + frozen.index() + " is not the latest");
            }
        }
        Map<QueueStore, StoreMark> marks = new LinkedHashMap<>();
        try {
            for (Map.Entry<Long, List<LogSharing.Run>> runs :
                    LogSharing.plan(sharing, unwritten(frozen), segments()).entrySet()) {
                QueueStore store = Objects.requireNonNull(queues.get(runs.getKey())).store;
                marks.put(store, store.mark());
                for (LogSharing.Run run : runs.getValue()) {
                    SplicedSegment.Source source = run.source();
                    if (source == null || !store.appendSpliced(run.first(), frozen.time(), source, run::writeTo)) {
                        run.writeTo((sequence, body, logOffset) -> append(store, sequence, frozen, body));
                    }
                }
                store.force();
            }
        } catch (IOException e) {
            marks.forEach((store, mark) -> undo(store, mark, e));
            throw e;
        }
        Set<QueueSegment> wasteful = LogSharing.wasteful(segments());
        for (Map.Entry<Long, Queue> queue : queues.entrySet()) {
            if (frozen.bounds().containsKey(queue.getKey())) {
                compact(frozen, queue.getKey(), queue.getValue().store, live, wasteful);
            }
        }
        return list(frozen);
    }

    private Map<Long, List<PendingBodies.Batch>> unwritten(FrozenBounds frozen) {
        Map<Long, List<PendingBodies.Batch>> unwritten = new LinkedHashMap<>();
        frozen.bounds().forEach((number, bound) -> {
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

    /** Syncs periodically, because one large fsync would delay the fsyncs of the log. */
    private void append(QueueStore store, long sequence, FrozenBounds frozen, ByteBuffer body) throws IOException {
        unsyncedBytes += Records.size(body.remaining());
        store.append(sequence, frozen.time(), body);
        if (unsyncedBytes >= FSYNC_INTERVAL_BYTES) {
            store.force();
            unsyncedBytes = 0;
        }
    }

    /**
     * Compacts sparse segments, so that one old element does not retain a lot of space. The originals are deleted once
     * a checkpoint that lists the copies is published.
     */
    private void compact(
            FrozenBounds frozen, long number, QueueStore store, LiveBodies live, Set<QueueSegment> wasteful) {
        if (store.segments().stream().noneMatch(segment -> segment.isSparse() || wasteful.contains(segment))) {
            return;
        }
        LongPredicate isLive = live.of(number);
        try {
            for (QueueSegment sparse = nextToCompact(store, isLive, wasteful);
                    sparse != null;
                    sparse = nextToCompact(store, isLive, wasteful)) {
                Compaction copied = store.compactor().compactToNewFile(sparse, isLive);
                if (!replace(frozen, store, copied)) {
                    store.compactor().drop(copied.copy());
                    throw new IllegalStateException("queue " + number + ": of " + copied.run() + " "
                            + copied.copy().count() + " elements are live, or a concurrent freeze occurred");
                }
            }
        } catch (IOException e) { // out of space [D3]; the segments stay uncompacted
            LOG.warn("event=copy_failed queue={} reason=\"{}\"", number, Printable.message(e.getMessage()));
        }
    }

    private static @Nullable QueueSegment nextToCompact(
            QueueStore store, LongPredicate isLive, Set<QueueSegment> wasteful) {
        QueueSegment sparse = store.compactor().first(isLive);
        return sparse != null ? sparse : store.compactor().firstOf(wasteful);
    }

    private synchronized boolean replace(FrozenBounds frozen, QueueStore store, Compaction copied) {
        boolean valid = activeFreeze == frozen && copied.isComplete(); // releases are deferred while frozen
        if (valid) {
            store.compactor().replace(copied);
        }
        return valid;
    }

    private static void undo(QueueStore store, StoreMark mark, IOException cause) {
        try {
            store.rollBack(mark);
        } catch (ShortageException e) { // the next checkpoint overwrites the remains, or the next startup removes them
            LOG.debug("a half-written checkpoint stays on disk: {}", e.getMessage());
        } catch (IOException e) {
            cause.addSuppressed(e);
            throw new StorageException("cannot roll back a half-written checkpoint: " + e.getMessage(), cause);
        }
    }

    private synchronized Map<Long, List<ListedSegment>> list(FrozenBounds frozen) {
        if (activeFreeze != frozen) { // some releases were not deferred
            throw new IllegalStateException("a concurrent freeze occurred while writing checkpoint " + frozen.index());
        }
        Map<Long, List<ListedSegment>> listed = new TreeMap<>();
        for (Long number : frozen.bounds().keySet()) {
            Queue queue = queues.get(number);
            List<ListedSegment> segments = queue == null
                    ? List.of()
                    : queue.store.segments().stream()
                            .filter(s -> s.live() > 0)
                            .map(QueueSegment::listed)
                            .toList();
            if (!segments.isEmpty()) {
                listed.put(number, segments);
            }
        }
        return listed;
    }

    /**
     * Called after a checkpoint is published. Evicts the bodies it persisted and deletes the segments it does not list.
     */
    void onPublished(FrozenBounds frozen, Map<Long, List<ListedSegment>> listed) {
        frozen.bounds().forEach((number, bound) -> {
            Queue queue = queues.get(number);
            if (queue != null) {
                queue.memory.remove(0, bound);
            }
        });
        releaseAllDeferred(frozen);
        for (Long number : frozen.bounds().keySet()) {
            Queue queue = queues.get(number);
            if (queue != null) {
                deleteUnlisted(number, queue, listed.getOrDefault(number, List.of()));
            }
        }
        measure(listed);
    }

    private void deleteUnlisted(long number, Queue queue, List<ListedSegment> needed) {
        Set<Long> firsts = needed.stream().map(ListedSegment::first).collect(Collectors.toSet());
        try {
            for (QueueSegment segment : queue.store.segments()) {
                if (!firsts.contains(segment.first()) && !pins.contains(segment.path())) {
                    queue.store.delete(segment);
                }
            }
            for (QueueSegment segment : queue.store.compactor().replaced()) {
                if (!pins.contains(segment.path())) {
                    queue.store.compactor().drop(segment);
                }
            }
            boolean empty;
            synchronized (this) {
                empty = queue.store.segments().isEmpty()
                        && queue.store.compactor().replaced().isEmpty()
                        && queue.memory.isEmpty();
                if (empty) {
                    queues.remove(number);
                }
            }
            if (empty) {
                disk.delete(Segments.path(directory, String.valueOf(number)));
            }
        } catch (IOException e) { // deleted at the next startup
            LOG.warn("event=release_failed queue={} reason=\"{}\"", number, Printable.message(e.getMessage()));
        }
    }

    public long diskBytes() {
        long bytes = 0;
        Set<Long> counted = new HashSet<>();
        for (Queue queue : queues.values()) { // no streams: the event loop calls this for every status update
            for (QueueSegment segment : queue.store.segments()) {
                bytes += diskBytes(segment, counted);
            }
            for (QueueSegment segment : queue.store.compactor().replaced()) {
                bytes += diskBytes(segment, counted);
            }
        }
        return bytes;
    }

    /** Includes a shared log segment once, after the log has released it. */
    private long diskBytes(QueueSegment segment, Set<Long> counted) {
        SplicedLayout layout = segment.spliced();
        LogSharing log = sharing;
        boolean owns =
                layout != null && log != null && !log.isInLog(layout.logSegment()) && counted.add(layout.logSegment());
        return segment.diskBytes() + (layout != null && owns ? layout.logBytes() : 0);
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
            ReleasedRange next = deferred.poll();
            if (next == null) {
                activeFreeze = null;
                return false;
            }
            long last = Math.min(next.last, next.first + more - 1);
            releaseNow(next.queue, next.first, last);
            if (last < next.last) {
                deferred.addFirst(new ReleasedRange(next.queue, last + 1, next.last));
            }
            more -= last - next.first + 1;
        }
        return true;
    }

    private void releaseNow(long number, long first, long last) {
        Queue queue = queues.get(number);
        long found = queue == null ? 0 : queue.memory.remove(first, last) + queue.store.release(first, last);
        if (found < last - first + 1) { // bodies that were just checkpointed are counted twice
            throw new IllegalStateException(
                    "queue " + number + " does not have all bodies from " + first + " to " + last + " to release");
        }
    }

    private QueueStore store(long queue) {
        return new QueueStore(
                files,
                Segments.path(directory, String.valueOf(queue)),
                queue,
                seed + queue * SEED_STEP,
                segmentBytes,
                Preallocation.Mode.NEVER,
                0,
                buffer);
    }
}
