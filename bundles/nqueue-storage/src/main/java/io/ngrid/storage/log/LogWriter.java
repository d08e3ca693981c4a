package io.ngrid.storage.log;

import io.ngrid.api.Durability;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.storage.ShortageException;
import io.ngrid.storage.file.RecordReader;
import io.ngrid.storage.file.RecordWriter;
import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.StorageFailures;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Writes log changes to disk. Log-writer thread only, unless a method is marked thread-safe. */
final class LogWriter {
    private static final byte[] EMPTY = new byte[0];
    private static final int WINDOW = 64 << 10;

    private final LogFiles files;
    private final WriteLoad load;
    private final boolean syncEveryFlush;
    private final RecordWriter records;
    private final List<LogSegment> dirty = new ArrayList<>();
    private volatile List<LogSegment> segments;
    private LogSegment current;
    private long lastIndex;
    private long lastEpoch;
    private long flushed;

    LogWriter(LogFiles files, Durability durability, LogChain chain, WriteLoad load) throws IOException {
        this.files = files;
        this.load = load;
        this.syncEveryFlush = durability == Durability.FSYNC;
        this.segments = List.copyOf(chain.segments);
        this.current = segments.getLast();
        this.lastIndex = chain.lastIndex;
        this.lastEpoch = chain.lastEpoch;
        this.flushed = chain.flushed;
        this.records = new RecordWriter(
                ByteBuffer.allocate(RecordWriter.BUFFER_BYTES),
                current.header.seed(),
                current.file,
                current.header.base(),
                chain.offset,
                chain.previousCrc);
        if (chain.rolled) {
            startSegment(files.next(current, 0, false));
            write();
        }
        if (!chain.sealed) {
            seal();
        }
        forceAll();
    }

    /** Returns the segments in use, oldest first. Thread-safe. */
    List<LogSegment> segments() {
        return segments;
    }

    long lastIndex() {
        return lastIndex;
    }

    /** Returns the position after the last record. */
    long position() {
        return records.position();
    }

    void append(LogEntry entry) throws IOException {
        if (entry.index() != lastIndex + 1) {
            throw new IllegalStateException("entry " + entry + " cannot follow " + lastIndex);
        }
        byte[] payload = entry.payload();
        ensureSpace(Records.size(payload.length));
        current.offsets.maybeAdd(entry.index(), records.offset());
        if (isBulk() && load.mayHoldLargeBody(payload)) {
            current.payloads.maybeAdd(entry.index(), records.offset() + Records.HEADER);
        }
        records.add(entry.kind().code(), entry.epoch(), entry.index(), entry.time(), flushed, payload);
        lastIndex = entry.index();
        lastEpoch = entry.epoch();
    }

    /** Hands the appended records to the operating system. */
    void write() throws IOException {
        records.drain();
        if (!dirty.contains(current)) {
            dirty.add(current);
        }
    }

    /** Syncs the written records [R1]. Later records may report as flushed only what has really been synced. */
    void force() throws IOException {
        if (syncEveryFlush) {
            forceAll();
        } else {
            current.file.checkPresent();
        }
    }

    /**
     * Syncs the log up to a written entry; earlier segments are already synced. Thread-safe, provided that the entry
     * cannot be truncated concurrently.
     */
    void forceUpTo(long index) {
        if (!syncEveryFlush) {
            LogSegment segment = segmentOf(segments, index);
            StorageFailures.force(segment.file, segment.path);
        }
    }

    /** Appends a record that proves all earlier ones were synced. */
    void seal() throws IOException {
        ensureSpace(Records.HEADER);
        write();
        forceAll();
        records.add(Records.SEAL, lastEpoch, lastIndex, 0, flushed, EMPTY);
        write();
        forceAll();
    }

    /**
     * Appends the final seal on close, with bounded work. The record is not synced, since losing it is harmless. No
     * segment is created either: if a seal does not fit, the space reserved for a {@code ROLL} is used.
     */
    void sealEnd() throws IOException {
        if (flushed < records.position()) { // with durability "os"
            forceAll();
        }
        boolean fits = records.offset() + 2L * Records.HEADER <= current.header.size();
        records.add(fits ? Records.SEAL : Records.ROLL, lastEpoch, lastIndex, 0, flushed, EMPTY);
        records.drain();
    }

    /**
     * Truncates the tail [R3]. Deletes later segments, newest first, and then truncates the one that holds the entry,
     * so every intermediate state is a prefix of the old log.
     */
    void truncate(long fromIndex, long previousEpoch) throws IOException {
        files.dropSpare();
        LogSegment segment = segmentOf(segments, fromIndex);
        while (current != segment) {
            dirty.remove(current);
            files.delete(current);
            List<LogSegment> remaining = segments.subList(0, segments.size() - 1);
            segments = List.copyOf(remaining);
            current = segments.getLast();
        }
        RecordReader reader = segment.reader(WINDOW);
        long at = segment.offsets.floor(fromIndex, LogSegment.FIRST_RECORD);
        while (true) {
            at = reader.read(at) ? at : LogScan.skipDamage(segment, reader, at, fromIndex);
            if (reader.index() == fromIndex && reader.kind() < Records.START) {
                break;
            }
            at += reader.size();
        }
        int previousCrc = reader.previousCrc();
        LogFiles.truncate(segment, at);
        segment.offsets.truncate(fromIndex);
        segment.payloads.truncate(fromIndex);
        records.moveTo(segment.file, segment.header.base(), at, previousCrc);
        lastIndex = fromIndex - 1;
        lastEpoch = previousEpoch;
        flushed = Math.min(flushed, records.position());
    }

    /**
     * Removes the segments before the one that holds the given entry, oldest first so that a crash leaves no gap.
     *
     * @param hasReaders whether the segments may have readers, in which case they must not be recycled
     */
    void compact(long firstIndex, boolean hasReaders) throws IOException {
        if (segments.size() > 1 && segments.get(1).firstIndex <= firstIndex) {
            forceAll(); // the START record of the new first segment must be durable
        }
        while (segments.size() > 1 && segments.get(1).firstIndex <= firstIndex) {
            LogSegment oldest = segments.getFirst();
            segments = List.copyOf(segments.subList(1, segments.size()));
            dirty.remove(oldest);
            if (hasReaders) {
                files.discard(oldest);
            } else {
                files.recycle(oldest);
            }
        }
    }

    /**
     * Preallocates more of a growing segment, and part of the next one once the current one is half full. Under bulk
     * load it only prepares a recycled file.
     */
    void preallocate(long writtenBytes) throws IOException {
        load.flushed(writtenBytes);
        if (!isBulk()) {
            try {
                allocate(LogFiles.step(writtenBytes));
            } catch (ShortageException e) {
                return; // the next flush tries again
            }
        }
        if (records.offset() > current.header.size() / 2 && (!isBulk() || files.hasRecycled())) {
            files.preallocate(current, writtenBytes);
        }
    }

    void allocateRest() throws IOException {
        allocate(Long.MAX_VALUE);
    }

    private boolean isBulk() {
        return load.isBulk() && !files.isLowSpace();
    }

    /** Zero-fills up to the given number of bytes at the end of a growing segment. */
    private void allocate(long bytes) throws IOException {
        long from = Math.max(current.allocated, records.offset());
        long to = from + Math.min(bytes, current.header.size() - from);
        Segments.fillWithZeros(current.file, from, to);
        current.allocated = to;
    }

    /** Returns the segment that holds, or would hold, the given entry. */
    static LogSegment segmentOf(List<LogSegment> segments, long index) {
        int at = segments.size() - 1;
        while (at > 0 && segments.get(at).firstIndex > index) {
            at--;
        }
        return segments.get(at);
    }

    private void ensureSpace(long size) throws IOException {
        if (records.offset() + size + Records.HEADER <= current.header.size()) {
            return;
        }
        allocateRest(); // only the last segment may be short
        LogSegment next = files.next(current, size, isBulk()); // first, so that a full disk changes nothing [D3]
        records.add(Records.ROLL, lastEpoch, lastIndex, 0, flushed, EMPTY);
        write();
        if (!syncEveryFlush) {
            forceAll(); // once per segment, so that the next segment proves this one
        }
        startSegment(next);
    }

    private void startSegment(LogSegment next) throws IOException {
        next.firstIndex = lastIndex + 1;
        records.moveTo(next.file, next.header.base(), LogSegment.FIRST_RECORD, records.previousCrc());
        records.add(Records.START, lastEpoch, lastIndex, 0, flushed, EMPTY);
        current = next;
        List<LogSegment> extended = new ArrayList<>(segments);
        extended.add(next);
        segments = List.copyOf(extended);
    }

    private void forceAll() throws IOException {
        for (LogSegment segment : dirty) {
            StorageFailures.force(segment.file, segment.path);
        }
        dirty.clear();
        flushed = records.position();
    }
}
