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
 * An {@link NQueue} without its threads: changes, then one {@link #commit} for them all. An element is on disk before
 * the cursor that consumes it, and a file goes only when the cursor behind it is durable.
 */
final class QueueCore {
    static final String CURSOR = "cursor";
    static final String SEGMENTS = "segments";
    static final long MAGIC = 0x4e47_4355_5253_4f52L; // NGCURSOR

    /**
     * With durability OS so many full segments are left to the system until there is a pause, or a sync: an fsync of each one at once
     * would halve what can be appended in a while. A start after a kill reads them.
     */
    private static final int KEPT_UNSYNCED = 64;

    private final NQueueOptions options;
    private final QueueStore store;
    private final SlotFile cursorFile;
    private final Cursor cursor;
    private final Reclaiming reclaiming;
    private final Commits commits;
    private final Deque<Element> ahead = new ArrayDeque<>();
    private ElementCache tail;
    private long next;
    private long live;
    private long liveBytes;
    private long truncations;

    private QueueCore(
            Disk disk, NQueueOptions options, long seed, int keptUnsynced, SlotFile cursorFile, byte[] consumed) {
        this.options = options;
        this.cursorFile = cursorFile;
        this.cursor = Cursor.decode(CURSOR, consumed);
        this.tail = new ElementCache(options.cacheBytes(), 0);
        this.store = new QueueStore(
                disk,
                SEGMENTS,
                0,
                seed,
                options.segmentBytes(),
                headroom(options.durability()),
                keptUnsynced,
                ByteBuffer.allocate(RecordWriter.BUFFER));
        this.reclaiming = new Reclaiming(store, cursor, options.cacheBytes());
        this.commits = new Commits(options, store, cursor, cursorFile, reclaiming);
    }

    private static Preallocation.Use headroom(Durability durability) {
        return switch (durability) {
            case FSYNC -> Preallocation.Use.FOR_FSYNCS;
            case OS -> Preallocation.Use.FOR_WRITES;
            case INTERVAL -> Preallocation.Use.NEVER;
        };
    }

    static QueueCore open(Disk disk, NQueueOptions options, long seed) throws IOException {
        return open(disk, options, seed, keptUnsynced(options));
    }

    private static int keptUnsynced(NQueueOptions options) {
        return options.durability() == Durability.OS ? KEPT_UNSYNCED : 0;
    }

    /** @param keptUnsynced how many full segments are left to the system before they get an fsync unasked */
    static QueueCore open(Disk disk, NQueueOptions options, long seed, int keptUnsynced) throws IOException {
        if (!disk.exists(CURSOR)) {
            if (!disk.list(SEGMENTS).isEmpty()) { // a cursor made up would bring consumed elements back
                throw new CorruptionException(CURSOR, 0, "it is missing beside segments");
            }
            SlotFile.create(disk, "", CURSOR, MAGIC, Cursor.SLOT, new Cursor().encode());
        }
        SlotFile file = SlotFile.open(disk, CURSOR, MAGIC, Cursor.SLOT);
        return new QueueCore(disk, options, seed, keptUnsynced, file, file.value()).recovered(true);
    }

    /** Closes the files after a shortage has interrupted a change. The fsyncs come first, or a writeback error could be lost. */
    void suspend() throws IOException {
        store.forceFiles();
        cursorFile.force();
        closeFiles();
    }

    /** Recovers a suspended queue from its files, with the last cursor whose write succeeded: a failed poll consumes nothing. */
    QueueCore resume(Disk disk, long seed) throws IOException {
        SlotFile file = SlotFile.open(disk, CURSOR, MAGIC, Cursor.SLOT);
        return new QueueCore(disk, options, seed, keptUnsynced(options), file, cursorFile.value()).recovered(false);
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
        if (!segments.isEmpty() && segments.get(0).first() > cursor.head()) {
            throw new CorruptionException(
                    segments.get(0).path(),
                    0,
                    "it is the first, but elements from " + cursor.head() + " on are not consumed");
        }
        next = Math.max(store.lastSequence() + 1, cursor.head());
        tail = new ElementCache(options.cacheBytes(), next - 1);
        if (cursor.cut(next) || !Arrays.equals(cursor.encode(), cursorFile.value())) {
            cursorFile.write(cursor.encode()); // durably, before these sequences are given again
        }
        for (QueueSegment segment : store.segments()) {
            liveBytes += reclaiming.count(segment);
            live += segment.live();
        }
        commits.reclaim(cursor);
    }

    /** What becomes of changes. */
    Commits commits() {
        return commits;
    }

    /** The elements on disk. */
    QueueStore store() {
        return store;
    }

    /** Bytes that they take in a file. */
    static long size(List<byte[]> bodies) {
        long bytes = 0;
        for (byte[] body : bodies) {
            bytes += Records.size(body.length);
        }
        return bytes;
    }

    /** No sequence lies between two segments, nor between the head and the first one. */
    void roll() throws IOException {
        checkNumber(0, 1); // it names the file
        List<QueueSegment> all = store.segments();
        store.roll(all.isEmpty() ? cursor.head() : store.lastSequence() + 1);
        if (!all.isEmpty()) {
            reclaiming.sealed(all.get(all.size() - 1));
        }
    }

    /** Begins a segment for an append that has not changed anything yet. */
    void rollAhead() throws IOException {
        checkNumber(0, 1);
        store.finishSegment();
        try {
            roll();
        } catch (ShortageException e) {
            throw new RefusedException(e);
        }
    }

    /** Sequence of the next element. */
    long next() {
        return next;
    }

    long append(long timeMillis, byte[] body) throws IOException {
        return append(next, timeMillis, body);
    }

    /** Appends elements, the first under a sequence of its own, or 0 for the next one; returns the first's. */
    long append(long sequence, List<byte[]> bodies) throws IOException {
        checkNumber(sequence, bodies.size());
        long now = System.currentTimeMillis();
        long first = sequence == 0 ? next : sequence;
        long at = first;
        for (byte[] body : bodies) {
            append(at++, now, body);
        }
        return first;
    }

    /** Refuses a sequence for the first of some elements, or 0 for the next one, if it is not higher than all before. */
    void checkNumber(long sequence, int count) {
        long first = sequence == 0 ? next : sequence;
        if (first < next) {
            throw new IllegalArgumentException(
                    "sequence " + sequence + " is not higher than the last one, " + (next - 1));
        }
        if (first > NQueue.MAX_SEQUENCE - count + 1) {
            throw new IllegalArgumentException(
                    count + " elements from sequence " + first + " on: the highest sequence is " + NQueue.MAX_SEQUENCE);
        }
    }

    /** Appends an element under a sequence of its own, higher than all before. */
    long append(long sequence, long timeMillis, byte[] body) throws IOException {
        checkNumber(sequence, 1);
        if (store.isFull(Records.size(body.length))) {
            roll();
        }
        store.append(sequence, timeMillis, body);
        next = sequence + 1;
        live++;
        liveBytes += body.length;
        tail.add(new Element(sequence, timeMillis, body));
        commits.appended();
        return sequence;
    }

    /** Whether {@link #peek} and {@link #poll} need no disk. */
    boolean headInMemory() {
        return live == 0 || first() != null;
    }

    /** The first element that is not consumed. */
    @Nullable
    Element peek() throws IOException {
        if (live == 0) {
            return null;
        }
        Element first = first();
        if (first == null) {
            load();
            first = first();
        }
        if (first == null) {
            throw new CorruptionException(SEGMENTS, 0, "element " + cursor.head() + " is not there");
        }
        return first;
    }

    /** The first element, if it is in memory. */
    private @Nullable Element first() {
        while (!ahead.isEmpty() && cursor.isConsumed(ahead.getFirst().sequence())) {
            ahead.removeFirst();
        }
        if (!ahead.isEmpty()) {
            return ahead.getFirst();
        }
        return tail.covers(cursor.head()) ? tail.ceiling(cursor.head()) : null;
    }

    /** Reads the head of the queue into memory. */
    private void load() throws IOException {
        ahead.clear();
        ahead.addAll(page(cursor.head()));
    }

    /** The first elements; what cannot be read ends them, unless it is the first. */
    List<Element> poll(int max) throws IOException {
        List<Element> taken = new ArrayList<>();
        try {
            for (Element element; taken.size() < max && (element = poll()) != null; ) {
                taken.add(element);
            }
        } catch (CorruptionException | RefusedException e) {
            if (taken.isEmpty()) {
                throw e;
            }
        }
        return taken;
    }

    @Nullable
    Element poll() throws IOException {
        Element element = peek();
        if (element != null) {
            cursor.advance(element.sequence()); // what lies between is a gap
            consume(element.sequence(), element.body().length);
        }
        return element;
    }

    /** Lets the oldest go until there is room for more elements; none of them if one that has to go cannot be read. */
    void dropOldest(int count, long bytes) throws IOException {
        if (fits(count, bytes)) {
            return;
        }
        record Oldest(long sequence, int bytes) {}
        List<Oldest> oldest = new ArrayList<>();
        long left = live;
        long leftBytes = liveBytes;
        peek(); // reads ahead
        long from = cursor.head();
        Collection<Element> page = ahead;
        while (!fits(left, leftBytes, count, bytes) && !tail.covers(from)) { // the rest is in memory
            page = page.isEmpty() ? page(from) : page;
            if (page.isEmpty()) {
                throw new CorruptionException(SEGMENTS, 0, "element " + from + " is not there");
            }
            for (Element element : page) {
                from = element.sequence() + 1;
                if (!cursor.isConsumed(element.sequence()) && !fits(left, leftBytes, count, bytes)) {
                    oldest.add(new Oldest(element.sequence(), element.body().length));
                    left--;
                    leftBytes -= element.body().length;
                }
            }
            page = List.of();
        }
        for (Oldest element : oldest) {
            cursor.advance(element.sequence); // what lies between is a gap
            consume(element.sequence, element.bytes);
        }
        if (!fits(count, bytes)) {
            cursor.advance(from); // and the rest from memory
        }
        while (!fits(count, bytes)) {
            poll();
        }
    }

    /** Whether it was there to be released. */
    boolean release(long sequence) throws IOException {
        byte[] body = read(sequence);
        if (body == null) {
            return false;
        }
        if (isFirst(sequence)) {
            cursor.advance(sequence); // what lies between is a gap
        }
        consume(sequence, body.length);
        return true;
    }

    /** Whether an element that is not consumed is the first one, as far as those before can be read. */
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
        reclaiming.consumed(sequence);
        live--;
        liveBytes -= bytes;
        tail.remove(sequence);
        commits.consumed();
    }

    byte @Nullable [] read(long sequence) throws IOException {
        if (sequence >= next || cursor.isConsumed(sequence)) {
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
            throw new RefusedException(e);
        }
    }

    /** Some elements from a sequence on that are not consumed; empty at the end. */
    List<Element> page(long fromSequence) throws IOException {
        store.write();
        long from = Math.max(fromSequence, cursor.head());
        List<Element> found = new ArrayList<>();
        while (found.isEmpty() && from < next) {
            List<Element> page = range(from);
            if (page.isEmpty()) {
                break;
            }
            from = page.get(page.size() - 1).sequence() + 1;
            page.stream().filter(e -> !cursor.isConsumed(e.sequence())).forEach(found::add);
        }
        return found;
    }

    private List<Element> range(long fromSequence) throws IOException {
        try {
            return store.range(fromSequence, options.cacheBytes(), Element::new);
        } catch (ShortageException e) {
            throw new RefusedException(e);
        }
    }

    /** Drops elements from a sequence on, durably: first the elements, then what the cursor says of them. */
    void truncateTail(long fromSequence) throws IOException {
        long from = Math.max(fromSequence, cursor.head());
        if (from >= next) {
            return;
        }
        store.force();
        long gone = 0;
        long goneBytes = 0;
        for (List<Element> page = page(from); !page.isEmpty(); ) {
            gone += page.size();
            goneBytes += page.stream().mapToLong(e -> e.body().length).sum();
            page = page(page.get(page.size() - 1).sequence() + 1);
        }
        List<QueueSegment> before = store.segments();
        store.cut(from);
        live -= gone;
        liveBytes -= goneBytes;
        cursor.cut(from);
        cursorFile.write(cursor.encode());
        truncations++;
        next = from;
        tail.cut(from);
        ahead.clear();
        recountLast(before);
    }

    /** Counts the truncations, each of which has made all earlier changes durable. */
    long truncations() {
        return truncations;
    }

    /** One that was cut, and read for it. */
    private void recountLast(List<QueueSegment> before) throws IOException {
        List<QueueSegment> segments = store.segments();
        if (!before.containsAll(segments)) {
            reclaiming.count(segments.get(segments.size() - 1));
        }
    }

    /** Brings all changes where the durability wants them. */
    void commit(long nowNanos) throws IOException {
        Commits.Sync sync = commits.start(nowNanos);
        if (sync != null) {
            sync.perform();
            commits.finish(sync);
        }
    }

    /** Makes everything durable, the elements before the cursor that consumes them. */
    void sync() throws IOException {
        Commits.Sync sync = commits.startSync();
        sync.perform();
        commits.finish(sync);
    }

    /** Whether there is room for more elements. */
    boolean fits(int count, long bytes) {
        return fits(live, liveBytes, count, bytes);
    }

    /** Whether there is room for more elements beside others. */
    private boolean fits(long others, long othersBytes, int count, long bytes) {
        return others + count <= options.maxElements() && othersBytes <= options.maxBytes() - bytes;
    }

    /** Whether there is room for more elements once the first one has gone, which is in memory. */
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
            commits.seal();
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
