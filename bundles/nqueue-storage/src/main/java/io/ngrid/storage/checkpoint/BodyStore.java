package io.ngrid.storage.checkpoint;

import io.ngrid.api.Printable;
import io.ngrid.spi.storage.Bodies;
import io.ngrid.spi.storage.Checkpoints.LiveBodies;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.FrozenBodies;
import io.ngrid.spi.storage.ShortageException;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.storage.file.RecordWriter;
import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.StorageFailures;
import io.ngrid.storage.segment.Preallocation;
import io.ngrid.storage.segment.QueueSegment;
import io.ngrid.storage.segment.QueueStore;
import io.ngrid.storage.segment.QueueStore.Listed;
import io.ngrid.storage.segment.SegmentFiles;
import io.ngrid.storage.segment.SparseSegments.Copied;
import io.ngrid.storage.segment.StoreMark;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
 * Bodies of queue elements: in memory until a checkpoint that holds them is published, in segments from then on.
 *
 * <p>While an instant is open (frozen, not yet published), releases of what was live at it are put off: so the live counts
 * that its checkpoint lists, and the bodies that it writes, are those of the instant, and replay repeats the releases.
 *
 * <p>However many bodies a checkpoint lets go of, the event loop and readers wait for no lock [C2], and the apply lane gets
 * its turn between some of them and the next.
 */
public final class BodyStore implements Bodies {
    private static final Logger LOG = LoggerFactory.getLogger(BodyStore.class);
    private static final long FSYNC_EVERY = 1 << 20;
    private static final long SEED_STEP = 0x9e37_79b9_7f4a_7c15L;

    /** Idle segment files that stay open, for all queues together. */
    private static final int IDLE_FILES = 64;

    private static final class Queue {
        final QueueStore store;
        final WaitingBodies memory;
        long lastPut;

        Queue(QueueStore store, AtomicLong memoryBytes) {
            this.store = store;
            this.memory = new WaitingBodies(memoryBytes);
        }
    }

    /** How many bodies are released under one hold of the lock. */
    static final int RELEASED_AT_ONCE = 1_000;

    private record Released(long queue, long first, long last) {}

    private final Disk disk;
    private final SegmentFiles files;
    private final String directory;
    private final long seed;
    private final long segmentBytes;
    private final Pins pins;
    private final ByteBuffer buffer = ByteBuffer.allocate(RecordWriter.BUFFER);
    private final Map<Long, Queue> queues = new ConcurrentHashMap<>();

    private final AtomicLong memoryBytes = new AtomicLong();
    private long withoutFsync; // checkpoint thread

    // Guarded by this.
    private @Nullable FrozenBounds open;
    private final Deque<Released> putOff = new ArrayDeque<>();

    /** @param pins files that have to stay */
    public BodyStore(Disk disk, String directory, long seed, long segmentBytes, Pins pins) {
        this.disk = disk;
        this.files = new SegmentFiles(disk, IDLE_FILES);
        this.pins = pins;
        this.directory = directory;
        this.seed = seed;
        this.segmentBytes = segmentBytes;
    }

    /** Opens what a checkpoint lists, deletes the rest. Before anything else. */
    void restore(Map<Long, List<Listed>> listed) throws IOException {
        for (Map.Entry<Long, List<Listed>> entry : listed.entrySet()) {
            Queue queue = new Queue(store(entry.getKey()), memoryBytes);
            queues.put(entry.getKey(), queue); // first, so that its files are closed after a failure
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
    }

    @Override
    public void put(long queue, long sequence, byte[] body) {
        put(queue, sequence, body, new int[] {0, body.length});
    }

    @Override
    public synchronized void put(long queue, long first, byte[] data, int[] bounds) {
        Queue to = queues.computeIfAbsent(queue, q -> new Queue(store(q), memoryBytes));
        if (first <= to.lastPut) {
            throw new IllegalStateException("queue " + queue + ": body " + first + " behind " + to.lastPut);
        }
        to.lastPut = first + bounds.length - 2;
        to.memory.put(first, data, bounds);
    }

    @Override
    public synchronized void release(long queue, long first, long last) {
        FrozenBounds instant = open;
        long bound = instant == null ? 0 : instant.bounds().getOrDefault(queue, 0L);
        if (first <= bound) {
            putOff(queue, first, Math.min(last, bound));
        }
        if (last > bound) {
            releaseNow(queue, Math.max(first, bound + 1), last);
        }
    }

    private void putOff(long queue, long first, long last) {
        Released before = putOff.peekLast();
        boolean goesOn = before != null && before.queue == queue && before.last + 1 == first;
        if (goesOn) {
            putOff.removeLast();
        }
        putOff.add(new Released(queue, goesOn ? before.first : first, last));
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
        } catch (IOException | StorageException e) { // whoever needs it will read it and say so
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
        if (open != null) { // one that was never published is given up
            releaseAllPutOff(open);
        }
        Map<Long, Long> bounds = new TreeMap<>();
        queues.forEach((number, queue) -> bounds.put(number, queue.lastPut));
        FrozenBounds instant = new FrozenBounds(index, epoch, time, bounds);
        open = instant;
        return instant;
    }

    @Override
    public long memoryBytes() {
        return memoryBytes.get();
    }

    /**
     * Writes every body live at an instant that is not on disk, durably; lists what its checkpoint needs. After an
     * {@code IOException} nothing is written. Checkpoint thread only, as all below.
     */
    Map<Long, List<Listed>> write(FrozenBounds instant, LiveBodies live) throws IOException {
        synchronized (this) {
            if (open != instant) {
                throw new IllegalStateException("instant " + instant.index() + " is not the one frozen last");
            }
        }
        Map<QueueStore, StoreMark> begun = new LinkedHashMap<>();
        try {
            for (Map.Entry<Long, Long> bound : instant.bounds().entrySet()) {
                Queue queue = queues.get(bound.getKey());
                long written = queue == null ? 0 : queue.store.lastSequence();
                if (queue != null && written < bound.getValue()) {
                    begun.put(queue.store, queue.store.mark());
                    queue.memory.read(
                            written,
                            bound.getValue(),
                            (sequence, body) -> append(queue.store, sequence, instant, body));
                    queue.store.force();
                }
            }
        } catch (IOException e) {
            begun.forEach((store, mark) -> undo(store, mark, e));
            throw e;
        }
        for (Map.Entry<Long, Queue> queue : queues.entrySet()) {
            if (instant.bounds().containsKey(queue.getKey())) {
                copyOn(instant, queue.getKey(), queue.getValue().store, live);
            }
        }
        return list(instant);
    }

    /** Much at a time would hold up the fsyncs of the log. */
    private void append(QueueStore store, long sequence, FrozenBounds instant, byte[] body) throws IOException {
        store.append(sequence, instant.time(), body);
        withoutFsync += Records.size(body.length);
        if (withoutFsync >= FSYNC_EVERY) {
            store.force();
            withoutFsync = 0;
        }
    }

    /** One old element that stays shall not keep much: the old files go once a checkpoint that lists the copies counts. */
    private void copyOn(FrozenBounds instant, long number, QueueStore store, LiveBodies live) {
        if (store.segments().stream().noneMatch(QueueSegment::isSparse)) {
            return;
        }
        LongPredicate isLive = live.of(number);
        try {
            for (QueueSegment sparse = store.sparse().first(isLive);
                    sparse != null;
                    sparse = store.sparse().first(isLive)) {
                Copied copied = store.sparse().copyBeside(sparse, isLive);
                if (!replace(instant, store, copied)) {
                    store.sparse().drop(copied.copy());
                    throw new IllegalStateException("queue " + number + ": of " + copied.run() + " "
                            + copied.copy().count() + " elements are live, or another instant was frozen meanwhile");
                }
            }
        } catch (IOException e) { // no space [D3]: it takes more than it need
            LOG.warn("event=copy_failed queue={} reason=\"{}\"", number, Printable.message(e.getMessage()));
        }
    }

    private synchronized boolean replace(FrozenBounds instant, QueueStore store, Copied copied) {
        boolean same = open == instant && copied.isWhole(); // no release while an instant is open
        if (same) {
            store.sparse().replace(copied);
        }
        return same;
    }

    private static void undo(QueueStore store, StoreMark mark, IOException cause) {
        try {
            store.rollBack(mark);
        } catch (ShortageException e) { // the next checkpoint overwrites what is left, or the next start removes it
            LOG.debug("a half-written checkpoint stays on disk: {}", e.getMessage());
        } catch (IOException e) {
            cause.addSuppressed(e);
            throw new StorageException("cannot take back a half-written checkpoint: " + e.getMessage(), cause);
        }
    }

    private synchronized Map<Long, List<Listed>> list(FrozenBounds instant) {
        if (open != instant) { // releases were not put off all the time
            throw new IllegalStateException("another instant was frozen while " + instant.index() + " was written");
        }
        Map<Long, List<Listed>> listed = new TreeMap<>();
        for (Long number : instant.bounds().keySet()) {
            Queue queue = queues.get(number);
            List<Listed> segments = queue == null
                    ? List.of()
                    : queue.store.segments().stream()
                            .filter(s -> s.live() > 0)
                            .map(s -> new Listed(s.first(), s.copy(), s.length(), s.isSealed(), s.live()))
                            .toList();
            if (!segments.isEmpty()) {
                listed.put(number, segments);
            }
        }
        return listed;
    }

    /** A checkpoint is published: drops from memory what it has on disk, and files that it does not list. */
    void published(FrozenBounds instant, Map<Long, List<Listed>> listed) {
        instant.bounds().forEach((number, bound) -> {
            Queue queue = queues.get(number);
            if (queue != null) {
                queue.memory.remove(0, bound);
            }
        });
        releaseAllPutOff(instant);
        for (Long number : instant.bounds().keySet()) {
            Queue queue = queues.get(number);
            if (queue != null) {
                deleteUnlisted(number, queue, listed.getOrDefault(number, List.of()));
            }
        }
    }

    private void deleteUnlisted(long number, Queue queue, List<Listed> needed) {
        Set<Long> firsts = needed.stream().map(Listed::first).collect(Collectors.toSet());
        try {
            for (QueueSegment segment : queue.store.segments()) {
                if (!firsts.contains(segment.first()) && !pins.contains(segment.path())) {
                    queue.store.delete(segment);
                }
            }
            for (QueueSegment segment : queue.store.sparse().replaced()) {
                if (!pins.contains(segment.path())) {
                    queue.store.sparse().drop(segment);
                }
            }
            boolean gone;
            synchronized (this) {
                gone = queue.store.segments().isEmpty()
                        && queue.store.sparse().replaced().isEmpty()
                        && queue.memory.isEmpty();
                if (gone) {
                    queues.remove(number);
                }
            }
            if (gone) {
                disk.delete(Segments.path(directory, String.valueOf(number)));
            }
        } catch (IOException e) { // the next start deletes it
            LOG.warn("event=release_failed queue={} reason=\"{}\"", number, Printable.message(e.getMessage()));
        }
    }

    public long diskBytes() {
        long bytes = 0;
        for (Queue queue : queues.values()) { // no streams: the event loop calls this for every status
            for (QueueSegment segment : queue.store.segments()) {
                bytes += segment.length();
            }
            for (QueueSegment segment : queue.store.sparse().replaced()) {
                bytes += segment.length();
            }
        }
        return bytes;
    }

    public void closeFiles() throws IOException {
        for (Queue queue : queues.values()) {
            queue.store.close();
        }
    }

    private void releaseAllPutOff(FrozenBounds instant) {
        boolean more = true;
        while (more) {
            more = releasePutOff(instant);
        }
    }

    /**
     * Lets some releases happen that were put off, in their order, and ends the instant with the last one.
     *
     * @return whether the instant is still open
     */
    synchronized boolean releasePutOff(FrozenBounds instant) {
        if (open != instant) {
            return false;
        }
        long more = RELEASED_AT_ONCE;
        while (more > 0) {
            Released next = putOff.poll();
            if (next == null) {
                open = null;
                return false;
            }
            long last = Math.min(next.last, next.first + more - 1);
            releaseNow(next.queue, next.first, last);
            if (last < next.last) {
                putOff.addFirst(new Released(next.queue, last + 1, next.last));
            }
            more -= last - next.first + 1;
        }
        return true;
    }

    private void releaseNow(long number, long first, long last) {
        Queue queue = queues.get(number);
        long found = queue == null ? 0 : queue.memory.remove(first, last) + queue.store.release(first, last);
        if (found < last - first + 1) { // those that a checkpoint has just written are in both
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
                Preallocation.Use.NEVER,
                0,
                buffer);
    }
}
