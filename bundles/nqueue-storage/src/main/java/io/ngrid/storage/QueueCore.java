package io.ngrid.storage;

import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.ShortageException;
import io.ngrid.storage.NQueueOptions.Durability;
import io.ngrid.storage.file.RecordWriter;
import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.SlotFile;
import io.ngrid.storage.segment.Preallocation;
import io.ngrid.storage.segment.QueueSegment;
import io.ngrid.storage.segment.QueueStore;
import io.ngrid.storage.segment.SegmentFiles;
import io.ngrid.storage.segment.StandaloneStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The single-threaded state of an {@link NQueue}. Changes accumulate until the {@link Committer} persists them all. An
 * element reaches the disk before the cursor that consumes it, and a segment is deleted only after the cursor past it
 * is durable.
 */
final class QueueCore {
    static final String CURSOR = "cursor";
    static final String SEGMENTS = "segments";
    static final long MAGIC = 0x4e47_4355_5253_4f52L; // NGCURSOR

    /**
     * With durability OS, up to this many full segments stay unsynced until the queue is idle or explicitly synced.
     * Syncing each one immediately would halve the append throughput. Recovery after a kill scans these segments.
     */
    private static final int MAX_UNSYNCED_SEGMENTS = 64;

    private final NQueueOptions options;
    private final StandaloneStore store;
    private final SlotFile cursorFile;
    private final Cursor cursor;
    private final SegmentReclaimer reclaimer;
    private final Committer committer;
    private final Deque<Element> readAhead = new ArrayDeque<>();
    private ElementCache tail;
    private long nextSequence;
    private long live;
    private long liveBytes;
    private long truncations;

    private QueueCore(
            Disk disk,
            NQueueOptions options,
            long seed,
            int maxUnsyncedSegments,
            SlotFile cursorFile,
            byte[] consumed) {
        this.options = options;
        this.cursorFile = cursorFile;
        this.cursor = Cursor.decode(CURSOR, consumed);
        this.tail = new ElementCache(options.cacheBytes(), 0);
        this.store = new StandaloneStore(
                new SegmentFiles(disk, QueueStore.MAX_IDLE_FILES),
                SEGMENTS,
                0,
                seed,
                options.segmentBytes(),
                preallocation(options.durability()),
                maxUnsyncedSegments,
                ByteBuffer.allocate(RecordWriter.BUFFER_BYTES));
        this.reclaimer = new SegmentReclaimer(store, cursor, options.cacheBytes());
        this.committer = new Committer(options, store, cursor, cursorFile, reclaimer);
    }

    private static Preallocation.Mode preallocation(Durability durability) {
        return switch (durability) {
            case FSYNC -> Preallocation.Mode.FOR_FSYNCS;
            case OS -> Preallocation.Mode.FOR_WRITES;
            case INTERVAL -> Preallocation.Mode.NEVER;
        };
    }

    static QueueCore open(Disk disk, NQueueOptions options, long seed) throws IOException {
        return open(disk, options, seed, maxUnsyncedSegments(options));
    }

    private static int maxUnsyncedSegments(NQueueOptions options) {
        return options.durability() == Durability.OS ? MAX_UNSYNCED_SEGMENTS : 0;
    }

    /**
     * @param maxUnsyncedSegments number of full segments that may stay unsynced before a background fsync starts
     */
    static QueueCore open(Disk disk, NQueueOptions options, long seed, int maxUnsyncedSegments) throws IOException {
        if (!disk.exists(CURSOR)) {
            if (!disk.list(SEGMENTS).isEmpty()) { // a new cursor would resurrect consumed elements
                throw new CorruptionException(CURSOR, 0, "the file is missing although segments exist");
            }
            SlotFile.create(disk, "", CURSOR, MAGIC, Cursor.SLOT_BYTES, new Cursor().encode());
        }
        SlotFile file = SlotFile.open(disk, CURSOR, MAGIC, Cursor.SLOT_BYTES);
        return new QueueCore(disk, options, seed, maxUnsyncedSegments, file, file.value()).recovered(true);
    }

    /**
     * Closes the files after a resource shortage has interrupted a change. Syncs them first, or a writeback error could
     * be lost.
     */
    void suspend() throws IOException {
        store.forceFiles();
        cursorFile.force();
        closeFiles();
    }

    /**
     * Recovers a suspended queue from its files. Uses the last cursor that was written successfully, so a failed poll
     * consumes nothing.
     */
    QueueCore resume(Disk disk, long seed) throws IOException {
        SlotFile file = SlotFile.open(disk, CURSOR, MAGIC, Cursor.SLOT_BYTES);
        return new QueueCore(disk, options, seed, maxUnsyncedSegments(options), file, cursorFile.value())
                .recovered(false);
    }

    private QueueCore recovered(boolean fsyncMayHaveFailed) throws IOException {
        boolean done = false;
        try {
            recover(fsyncMayHaveFailed);
            done = true;
            return this;
        } finally {
            if (!done) {
                closeFiles();
            }
        }
    }

    private void recover(boolean fsyncMayHaveFailed) throws IOException {
        store.recover(fsyncMayHaveFailed);
        List<QueueSegment> segments = store.segments();
        if (!segments.isEmpty() && segments.getFirst().first() > cursor.head()) {
            throw new CorruptionException(
                    segments.getFirst().path(),
                    0,
                    "earlier segments are missing: the first unconsumed element is " + cursor.head());
        }
        nextSequence = Math.max(store.lastSequence() + 1, cursor.head());
        tail = new ElementCache(options.cacheBytes(), nextSequence - 1);
        if (cursor.truncate(nextSequence) || !Arrays.equals(cursor.encode(), cursorFile.value())) {
            cursorFile.write(cursor.encode()); // must be durable before these sequences are reused
        }
        for (QueueSegment segment : store.segments()) {
            liveBytes += reclaimer.recount(segment);
            live += segment.live();
        }
        committer.reclaim(cursor);
    }

    Committer committer() {
        return committer;
    }

    StandaloneStore store() {
        return store;
    }

    /** Returns the on-disk size of the elements. */
    static long size(List<byte[]> bodies) {
        long bytes = 0;
        for (byte[] body : bodies) {
            bytes += Records.size(body.length);
        }
        return bytes;
    }

    /** Starts a new segment. Segments cover the sequences without gaps, starting at the head. */
    void roll() throws IOException {
        checkSequence(0, 1); // the sequence becomes the file name
        List<QueueSegment> all = store.segments();
        store.roll(all.isEmpty() ? cursor.head() : store.lastSequence() + 1);
        if (!all.isEmpty()) {
            reclaimer.onSealed(all.getLast());
        }
    }

    /** Starts a new segment before an append has changed anything, so that a shortage fails only that append. */
    void rollBeforeAppend() throws IOException {
        checkSequence(0, 1);
        store.finishSegment();
        try {
            roll();
        } catch (ShortageException e) {
            throw new RetriableShortageException(e);
        }
    }

    long nextSequence() {
        return nextSequence;
    }

    long append(long timeMillis, byte[] body) throws IOException {
        return append(nextSequence, timeMillis, body);
    }

    /** Appends a batch starting at the given sequence, or at the next one if it is 0. Returns the first sequence. */
    long append(long sequence, List<byte[]> bodies) throws IOException {
        checkSequence(sequence, bodies.size());
        long now = System.currentTimeMillis();
        long first = sequence == 0 ? nextSequence : sequence;
        long at = first;
        for (byte[] body : bodies) {
            append(at++, now, body);
        }
        return first;
    }

    /** Validates the sequence range of a batch. A sequence of 0 stands for the next one. */
    void checkSequence(long sequence, int count) {
        long first = sequence == 0 ? nextSequence : sequence;
        if (first < nextSequence) {
            throw new IllegalArgumentException(
                    "sequence " + sequence + " must be greater than the last sequence, " + (nextSequence - 1));
        }
        if (first > NQueue.MAX_SEQUENCE - count + 1) {
            throw new IllegalArgumentException(count + " elements starting at sequence " + first
                    + " would exceed the maximum sequence " + NQueue.MAX_SEQUENCE);
        }
    }

    long append(long sequence, long timeMillis, byte[] body) throws IOException {
        checkSequence(sequence, 1);
        if (store.isFull(Records.size(body.length))) {
            roll();
        }
        store.append(sequence, timeMillis, body);
        nextSequence = sequence + 1;
        live++;
        liveBytes += body.length;
        tail.add(new Element(sequence, timeMillis, body));
        committer.appended();
        return sequence;
    }

    /** Returns whether {@link #peek} and {@link #poll} can complete without disk I/O. */
    boolean headInMemory() {
        return live == 0 || first() != null;
    }

    @Nullable
    Element peek() throws IOException {
        if (live == 0) {
            return null;
        }
        Element first = first();
        if (first == null) {
            fillReadAhead();
            first = first();
        }
        if (first == null) {
            throw new CorruptionException(SEGMENTS, 0, "element " + cursor.head() + " is missing");
        }
        return first;
    }

    /** Returns the head element if it is cached. */
    private @Nullable Element first() {
        while (!readAhead.isEmpty() && cursor.isConsumed(readAhead.getFirst().sequence())) {
            readAhead.removeFirst();
        }
        if (!readAhead.isEmpty()) {
            return readAhead.getFirst();
        }
        return tail.covers(cursor.head()) ? tail.ceiling(cursor.head()) : null;
    }

    private void fillReadAhead() throws IOException {
        readAhead.clear();
        readAhead.addAll(page(cursor.head()));
    }

    /**
     * Removes up to {@code max} elements. An unreadable element ends the batch, or fails the call if it is the first.
     */
    List<Element> poll(int max) throws IOException {
        List<Element> polled = new ArrayList<>();
        try {
            for (Element element; polled.size() < max && (element = poll()) != null; ) {
                polled.add(element);
            }
        } catch (CorruptionException | RetriableShortageException e) {
            if (polled.isEmpty()) {
                throw e;
            }
        }
        return polled;
    }

    @Nullable
    Element poll() throws IOException {
        Element element = peek();
        if (element != null) {
            cursor.advance(element.sequence()); // skip any gap in the sequence
            consume(element.sequence(), element.body().length);
        }
        return element;
    }

    /** Drops the oldest elements until the given batch fits. Drops nothing if one of them is unreadable. */
    void dropOldest(int count, long bytes) throws IOException {
        if (fits(count, bytes)) {
            return;
        }
        record Oldest(long sequence, int bytes) {}
        List<Oldest> oldest = new ArrayList<>();
        long remaining = live;
        long remainingBytes = liveBytes;
        peek(); // fills the read-ahead buffer
        long from = cursor.head();
        Collection<Element> page = readAhead;
        while (!fits(remaining, remainingBytes, count, bytes) && !tail.covers(from)) { // the rest is cached
            page = page.isEmpty() ? page(from) : page;
            if (page.isEmpty()) {
                throw new CorruptionException(SEGMENTS, 0, "element " + from + " is missing");
            }
            for (Element element : page) {
                from = element.sequence() + 1;
                if (!cursor.isConsumed(element.sequence()) && !fits(remaining, remainingBytes, count, bytes)) {
                    oldest.add(new Oldest(element.sequence(), element.body().length));
                    remaining--;
                    remainingBytes -= element.body().length;
                }
            }
            page = List.of();
        }
        for (Oldest element : oldest) {
            cursor.advance(element.sequence); // skip any gap in the sequence
            consume(element.sequence, element.bytes);
        }
        if (!fits(count, bytes)) {
            cursor.advance(from); // continue in the tail cache
        }
        while (!fits(count, bytes)) {
            poll();
        }
    }

    /** Returns false if the element is not in the queue. */
    boolean release(long sequence) throws IOException {
        byte[] body = read(sequence);
        if (body == null) {
            return false;
        }
        if (isFirst(sequence)) {
            cursor.advance(sequence); // skip any gap in the sequence
        }
        consume(sequence, body.length);
        return true;
    }

    /** Returns whether an unconsumed element is the head of the queue; false if an earlier element is corrupt. */
    private boolean isFirst(long sequence) throws IOException {
        try {
            Element first = sequence == cursor.head() ? null : peek();
            return first == null || first.sequence() == sequence;
        } catch (CorruptionException e) {
            return false;
        }
    }

    private void consume(long sequence, int bytes) {
        cursor.consume(sequence);
        reclaimer.onConsumed(sequence, bytes);
        live--;
        liveBytes -= bytes;
        tail.remove(sequence);
        committer.consumed();
    }

    byte @Nullable [] read(long sequence) throws IOException {
        if (sequence >= nextSequence || cursor.isConsumed(sequence)) {
            return null;
        }
        Element element = tail.get(sequence);
        if (element != null || tail.covers(sequence)) {
            return element == null ? null : element.body();
        }
        store.write();
        try {
            return store.read(sequence);
        } catch (ShortageException e) {
            throw new RetriableShortageException(e);
        }
    }

    /** Returns the next page of unconsumed elements, or an empty list at the end of the queue. */
    List<Element> page(long fromSequence) throws IOException {
        store.write();
        long from = Math.max(fromSequence, cursor.head());
        List<Element> found = new ArrayList<>();
        while (found.isEmpty() && from < nextSequence) {
            List<Element> page = range(from);
            if (page.isEmpty()) {
                break;
            }
            from = page.getLast().sequence() + 1;
            page.stream().filter(e -> !cursor.isConsumed(e.sequence())).forEach(found::add);
        }
        return found;
    }

    private List<Element> range(long fromSequence) throws IOException {
        try {
            return store.range(fromSequence, options.cacheBytes(), Element::new);
        } catch (ShortageException e) {
            throw new RetriableShortageException(e);
        }
    }

    /** Durably removes the elements from the given sequence onwards: first from the segments, then from the cursor. */
    void truncateTail(long fromSequence) throws IOException {
        long from = Math.max(fromSequence, cursor.head());
        if (from >= nextSequence) {
            return;
        }
        store.force();
        long removed = 0;
        long removedBytes = 0;
        for (List<Element> page = page(from); !page.isEmpty(); ) {
            removed += page.size();
            removedBytes += page.stream().mapToLong(e -> e.body().length).sum();
            page = page(page.getLast().sequence() + 1);
        }
        List<QueueSegment> before = store.segments();
        store.truncate(from);
        live -= removed;
        liveBytes -= removedBytes;
        cursor.truncate(from);
        cursorFile.write(cursor.encode());
        truncations++;
        nextSequence = from;
        tail.truncate(from);
        readAhead.clear();
        recountLast(before);
    }

    /** Returns the number of truncations so far. Each one makes all earlier changes durable. */
    long truncations() {
        return truncations;
    }

    /** Recounts the last segment if the truncation replaced it. */
    private void recountLast(List<QueueSegment> before) throws IOException {
        List<QueueSegment> segments = store.segments();
        if (!before.containsAll(segments)) {
            reclaimer.recount(segments.getLast());
        }
    }

    /** Makes all changes durable, elements before the cursor. */
    void sync() throws IOException {
        Committer.Sync sync = committer.startSync();
        sync.perform();
        committer.finish(sync);
    }

    boolean fits(int count, long bytes) {
        return fits(live, liveBytes, count, bytes);
    }

    private boolean fits(long queued, long queuedBytes, int count, long bytes) {
        return queued + count <= options.maxElements() && queuedBytes <= options.maxBytes() - bytes;
    }

    /** Returns whether the batch would fit after dropping the head element. False if the head is not cached. */
    boolean fitsWithoutFirst(int count, long bytes) {
        Element first = first();
        return first != null && fits(live - 1, liveBytes - first.body().length, count, bytes);
    }

    long size() {
        return live;
    }

    long bytes() {
        return liveBytes;
    }

    void close() throws IOException {
        try {
            sync();
            committer.seal();
            store.trim();
        } finally {
            closeFiles();
        }
    }

    void closeFiles() throws IOException {
        store.close();
        cursorFile.close();
    }
}
