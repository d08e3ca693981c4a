package io.ngrid.storage.log;

import io.ngrid.spi.EntryKind;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import io.ngrid.storage.file.RecordReader;
import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.SegmentHeader;
import io.ngrid.storage.file.Segments;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.function.Consumer;

/**
 * Scans the log's chain of records up to the first invalid one, without modifying any file. If a later valid record
 * proves that this position had been synced, the log is corrupt. Otherwise the log ends there, and the rest is a torn
 * tail of writes that were never acknowledged [D2].
 */
public final class LogChain {
    static final int WINDOW = 1 << 20;

    private final Consumer<String> onFile;
    private final List<Boolean> validHeaders = new ArrayList<>();
    private final List<Long> records = new ArrayList<>();
    private long limit = Long.MAX_VALUE;

    /** All segment files in the directory. */
    public final List<LogSegment> files = new ArrayList<>();

    /** The segments that contain records. The log ends in the last one. */
    public final List<LogSegment> segments = new ArrayList<>();

    /** Whether the last segment ends with a ROLL record and the next one is still empty. */
    boolean rolled;

    /** The offset of the next record in the last segment. */
    public long offset;

    int previousCrc;
    public long lastIndex;
    long lastEpoch;
    public EpochRuns runs = new EpochRuns(0, 0);

    /** Whether every entry is followed by a seal. */
    boolean sealed;

    /** The position up to which the log is proven to be synced. */
    long flushed;

    /** Whether the last segment has no torn record after the end of the log. */
    public boolean isClean = true;

    /** Whether the segments after the end of the log are free of records too. */
    public boolean trailingSegmentsClean = true;

    public LogChain() {
        this(path -> {});
    }

    /**
     * @param onFile called before each segment is read
     */
    public LogChain(Consumer<String> onFile) {
        this.onFile = onFile;
    }

    /** Opens all segments. The caller must {@link #close} them. */
    public void open(Disk disk, String directory) throws IOException {
        NavigableMap<Long, String> paths = new SegmentNames(disk, directory).paths();
        if (paths.isEmpty()) {
            throw new CorruptionException(directory, 0, "the log has no segment");
        }
        long expected = paths.firstKey();
        for (Map.Entry<Long, String> path : paths.entrySet()) {
            if (path.getKey() != expected) {
                String missing = Segments.path(directory, Segments.name(expected, LogFiles.SUFFIX));
                throw new CorruptionException(missing, 0, "the file is missing although later segments exist");
            }
            openFile(disk, path.getValue(), expected);
            expected++;
        }
    }

    /** Reopens the segments of a live log, to read them concurrently with its writer. */
    public void open(Disk disk, List<LogSegment> inUse) throws IOException {
        for (LogSegment segment : inUse) {
            openFile(disk, segment.path, segment.header.number());
        }
    }

    private void openFile(Disk disk, String path, long number) throws IOException {
        DiskFile file = disk.open(path, false);
        try {
            addFile(path, file, number);
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    private void addFile(String path, DiskFile file, long number) throws IOException {
        SegmentHeader header = SegmentHeader.read(file);
        if (files.isEmpty()) {
            if (header == null || header.number() != number) {
                throw new CorruptionException(path, 0, "invalid segment header");
            }
            add(path, file, header, true);
            return;
        }
        LogSegment before = files.get(files.size() - 1);
        if (header != null
                && header.number() == number
                && header.seed() == before.header.seed()
                && header.base() == before.end()) {
            add(path, file, header, true);
        } else {
            add(path, file, new SegmentHeader(0, before.header.seed(), number, before.end(), file.size()), false);
        }
    }

    private void add(String path, DiskFile file, SegmentHeader header, boolean valid) {
        files.add(new LogSegment(path, file, header));
        validHeaders.add(valid);
    }

    public void close() throws IOException {
        for (LogSegment segment : files) {
            segment.file.close();
        }
    }

    /** Returns the index of the first entry, or of the next one if the log is empty. */
    public long firstIndex() {
        return segments.get(0).firstIndex;
    }

    /** Returns the number of entries in a segment. */
    public long records(LogSegment segment) {
        return records.get(files.indexOf(segment));
    }

    /** Returns the used length of a segment, including its header. */
    public long length(LogSegment segment) {
        return segment == segments.get(segments.size() - 1) ? offset : segment.header.size();
    }

    /** Returns the segments after the end of the log. */
    public List<LogSegment> trailingSegments() {
        return files.subList(segments.size(), files.size());
    }

    /** Returns at least one verified entry, starting at the given index. */
    public List<LogEntry> entries(long fromIndex, int maxBytes) throws IOException {
        return LogScan.entries(segments, fromIndex, lastIndex + 1, maxBytes, WINDOW);
    }

    /** Finds the end of the log, and distinguishes a torn tail from corruption. */
    public void findEnd() throws IOException {
        scan();
        checkTail();
    }

    /** Scans a live log up to a position that is known to be completely written. */
    void verifyUpTo(long position) throws IOException {
        limit = position;
        scan();
        LogSegment end = segments.get(segments.size() - 1);
        if ((rolled ? end.end() : end.header.base() + offset) < position) {
            LogSegment bad = rolled ? trailingSegments().get(0) : end;
            throw new CorruptionException(
                    bad.path,
                    rolled ? LogSegment.FIRST_RECORD : offset,
                    "invalid record, although the log was written up to position " + position);
        }
    }

    private void scan() throws IOException {
        for (int i = 0; i < files.size(); i++) {
            LogSegment segment = files.get(i);
            if (!validHeaders.get(i)) { // the header is synced before the segment gets its final name
                throw new CorruptionException(segment.path, 0, "invalid segment header");
            }
            onFile.accept(segment.path);
            RecordReader reader = segment.reader(WINDOW);
            long before = lastIndex;
            long at = LogSegment.FIRST_RECORD;
            boolean endsWithRoll = false;
            while (!endsWithRoll
                    && segment.header.base() + at < limit
                    && reader.read(at)
                    && follows(reader, segment, at, i == 0)) {
                before = i == 0 && at == LogSegment.FIRST_RECORD ? lastIndex : before;
                previousCrc = reader.crc();
                flushed = Math.max(flushed, reader.flushed());
                sealed = reader.kind() == Records.SEAL || (sealed && reader.kind() >= Records.START);
                endsWithRoll = reader.kind() == Records.ROLL;
                at += reader.size();
            }
            if (at == LogSegment.FIRST_RECORD) {
                if (i == 0) {
                    throw new CorruptionException(segment.path, at, "invalid first record");
                }
                return; // rolled, but the next segment is still empty
            }
            rolled = endsWithRoll;
            offset = at;
            segments.add(segment);
            records.add(lastIndex - before);
            if (!rolled) {
                return;
            }
        }
    }

    private boolean follows(RecordReader record, LogSegment segment, long at, boolean firstSegment) {
        boolean start = at == LogSegment.FIRST_RECORD;
        if (start != (record.kind() == Records.START)) {
            return false;
        }
        if (start && firstSegment) {
            lastIndex = record.index();
            lastEpoch = record.epoch();
            runs = new EpochRuns(lastIndex, lastEpoch);
            segment.firstIndex = lastIndex + 1;
            sealed = true;
            return true;
        }
        if (record.previousCrc() != previousCrc) {
            return false;
        }
        if (record.kind() >= Records.START) {
            segment.firstIndex = start ? lastIndex + 1 : segment.firstIndex;
            return record.index() == lastIndex && record.epoch() == lastEpoch;
        }
        if (record.index() != lastIndex + 1 || record.epoch() < lastEpoch) {
            return false;
        }
        EntryKind.of(record.kind());
        lastIndex = record.index();
        lastEpoch = record.epoch();
        runs.add(lastIndex, lastEpoch);
        segment.offsets.maybeAdd(lastIndex, at);
        return true;
    }

    private void checkTail() throws IOException {
        LogSegment end = segments.get(segments.size() - 1);
        LogSegment next =
                trailingSegments().isEmpty() ? null : trailingSegments().get(0);
        String badFile = rolled && next != null ? next.path : end.path;
        long badOffset = rolled && next != null ? LogSegment.FIRST_RECORD : offset;
        long badPosition = rolled ? end.end() : end.header.base() + offset;
        if (!rolled) {
            isClean = !holdsRecord(end, offset, badPosition, badFile, badOffset);
        }
        for (LogSegment later : trailingSegments()) {
            boolean holds = holdsRecord(later, LogSegment.FIRST_RECORD, badPosition, badFile, badOffset);
            trailingSegmentsClean &= validHeaders.get(files.indexOf(later)) && !holds;
        }
    }

    /**
     * Returns whether the range contains a complete or torn record, and throws if one proves corruption. Proofs are
     * records, so an empty range is read only once.
     */
    private static boolean holdsRecord(LogSegment segment, long from, long badPosition, String badFile, long badOffset)
            throws IOException {
        RecordReader reader = segment.reader(WINDOW);
        if (!reader.holdsRecord(from)) {
            return false;
        }
        long proof = reader.findProof(from, badPosition);
        if (proof >= 0) {
            throw new CorruptionException(
                    badFile,
                    badOffset,
                    "invalid record, although the record at offset " + proof + " of " + segment
                            + " proves that the log had been synced past position " + badPosition);
        }
        return true;
    }
}
