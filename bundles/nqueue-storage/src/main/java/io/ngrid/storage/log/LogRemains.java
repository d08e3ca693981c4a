package io.ngrid.storage.log;

import io.ngrid.spi.EntryKind;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.storage.file.RecordReader;
import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.SegmentHeader;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.TolerantFile;
import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the intact entries of a damaged log. No payload can pass for a record, because that needs the log's seed, which never
 * leaves the node.
 */
public final class LogRemains {
    private static final int WINDOW = 64 << 10;

    private final Consumer<LogEntry> entries;
    private long highest;
    private boolean hasHole;

    /** The epoch of the first record at or after the initial index, or 0. */
    private long firstEpoch;

    private boolean endsWithRoll;

    private LogRemains(long after, Consumer<LogEntry> entries) {
        this.highest = after;
        this.entries = entries;
    }

    /** Passes on the entries after an index in ascending order, and returns the highest index that any record mentions. */
    public static long read(Disk disk, String directory, long after, Consumer<LogEntry> entries) throws IOException {
        return scanAll(disk, directory, after, entries).highest;
    }

    /** Whether the log reaches a position, and lacks no entry after it. */
    public static boolean isCompleteAfter(Disk disk, String directory, long index, long epoch) throws IOException {
        LogRemains remains = scanAll(disk, directory, index, entry -> {});
        return remains.firstEpoch == epoch && !remains.hasHole && !remains.endsWithRoll;
    }

    private static LogRemains scanAll(Disk disk, String directory, long after, Consumer<LogEntry> entries)
            throws IOException {
        LogRemains remains = new LogRemains(after, entries);
        SegmentHeader header = null;
        for (long number : Segments.numbers(disk, directory, LogFiles.SUFFIX)) {
            String path = Segments.path(directory, Segments.name(number, LogFiles.SUFFIX));
            try (TolerantFile file = new TolerantFile(disk, path)) {
                SegmentHeader stored = file.header(0, SegmentHeader::decode);
                header = stored != null || header == null
                        ? stored
                        : new SegmentHeader(0, header.seed(), number, header.base() + header.size(), file.size());
                if (header != null) {
                    remains.scan(file, header);
                }
            }
        }
        return remains;
    }

    private void scan(TolerantFile file, SegmentHeader header) throws IOException {
        RecordReader reader = new RecordReader(file::read, header.base(), file.size(), header.seed(), WINDOW);
        for (long at = LogSegment.FIRST_RECORD; at < file.size(); ) {
            boolean valid = reader.read(at);
            if (valid) {
                accept(reader);
            }
            at += valid ? reader.size() : Long.BYTES;
        }
    }

    private void accept(RecordReader record) {
        endsWithRoll = record.kind() == Records.ROLL;
        if (firstEpoch == 0 && record.index() >= highest) {
            firstEpoch = record.epoch();
        }
        if (record.index() > highest) {
            boolean isEntry = record.kind() < Records.START;
            hasHole |= !isEntry || record.index() > highest + 1;
            highest = record.index();
            if (isEntry) {
                entries.accept(new LogEntry(
                        highest, record.epoch(), record.time(), EntryKind.of(record.kind()), record.payload()));
            }
        }
    }

    /**
     * Recovery takes a truncated last segment for one that was still growing at a crash. Returns that suspicion about a
     * scanned log, or null.
     */
    public static @Nullable CorruptionException possibleTruncation(LogChain chain) throws IOException {
        LogSegment last = chain.segments.getLast();
        long size = last.file.size();
        boolean endsEarly = chain.rolled
                ? chain.trailingSegments().isEmpty()
                : size < last.header.size()
                        && !(chain.sealed && chain.isClean && size >= chain.offset + Records.HEADER);
        return endsEarly
                ? new CorruptionException(
                        last.path,
                        size,
                        "the log ends early; unless the node crashed here, the entries after " + chain.lastIndex
                                + " are lost")
                : null;
    }
}
