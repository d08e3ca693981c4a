package io.ngrid.storage.log;

import io.ngrid.spi.EntryKind;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import io.ngrid.storage.file.RecordReader;
import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.SegmentHeader;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.StorageFailures;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Scans the log's chain of records up to the first invalid one, without modifying any file. If a later valid record
 * proves that this position had been synced, the log is corrupt. Otherwise the log ends there, and the rest is a torn
 * tail of writes that were never acknowledged [D2]. If only the part that a checkpoint replaces is damaged, the chain
 * begins at the checkpoint, and the same rules apply from there.
 */
public final class LogChain {
    static final int WINDOW = 1 << 20;

    private final Consumer<String> onFile;
    private final List<Boolean> validHeaders = new ArrayList<>();
    private final List<Long> records = new ArrayList<>();
    private final NavigableMap<Long, String> paths = new TreeMap<>();
    private long limit = Long.MAX_VALUE;

    /** The first record of the chain, unless it is that of the oldest file. */
    private @Nullable ReplayStart replayStart;

    /** Describes the damage before the beginning of the chain. Empty if there is none. */
    public String skippedDamage = "";

    /** All segment files in the directory, except the {@link #skippedFiles}. */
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
        paths.putAll(new SegmentNames(disk, directory).paths());
        if (paths.isEmpty()) {
            throw new CorruptionException(directory, 0, "the log has no segment");
        }
        openFrom(disk, paths.firstKey());
    }

    private void openFrom(Disk disk, long first) throws IOException {
        long expected = first;
        for (Map.Entry<Long, String> path : paths.tailMap(first).entrySet()) {
            if (path.getKey() != expected) {
                String directory =
                        path.getValue().substring(0, Math.max(0, path.getValue().lastIndexOf('/')));
                String missing = Segments.path(directory, Segments.name(expected, LogFiles.SUFFIX));
                throw new CorruptionException(missing, 0, "the file is missing although later segments exist");
            }
            openFile(disk, path.getValue(), expected);
            expected++;
        }
    }

    /** Reopens the segments of a live log, to read them concurrently with its writer. */
    public void open(Disk disk, List<LogSegment> inUse) throws IOException {
        inUse.forEach(segment -> paths.put(segment.header.number(), segment.path));
        openFrom(disk, paths.firstKey());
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
        SegmentHeader header = files.isEmpty() && replayStart != null ? replayStart.header() : SegmentHeader.read(file);
        if (files.isEmpty()) {
            if (header == null || header.number() != number) {
                add(path, file, new SegmentHeader(0, 0, number, 0, file.size()), false);
            } else {
                add(path, file, header, true);
            }
            return;
        }
        LogSegment before = files.getLast();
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
        return segments.getFirst().firstIndex;
    }

    /** Returns the number of entries in a segment. */
    public long records(LogSegment segment) {
        return records.get(files.indexOf(segment));
    }

    /** Returns the used length of a segment, including its header. */
    public long length(LogSegment segment) {
        return segment == segments.getLast() ? offset : segment.header.size();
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

    /**
     * Opens all segments and finds the end of the log, despite any damage up to a checkpoint. The caller must {@link #close} them.
     *
     * @param checkpoint the last entry of a verified checkpoint, or null
     */
    public void findEnd(Disk disk, String directory, @Nullable LogPosition checkpoint) throws IOException {
        try {
            open(disk, directory);
            findEnd();
            if (checkpoint == null || lastIndex >= checkpoint.index()) {
                return;
            }
            // The log was synced up to the checkpoint, so this is no torn tail, even if no record proves that.
            String end = segments.getLast().path;
            if (!restartAt(disk, checkpoint, new CorruptionException(end, offset, "invalid record"))) {
                return;
            }
        } catch (CorruptionException | IOException e) {
            if (checkpoint == null || !restartAt(disk, checkpoint, e)) {
                throw e;
            }
        }
        findEnd();
    }

    /** Scans a live log up to a position that is known to be completely written, despite any damage up to a checkpoint. */
    void verifyUpTo(long position, Disk disk, @Nullable LogPosition checkpoint) throws IOException {
        limit = position;
        try {
            verifyUpTo(position);
        } catch (CorruptionException | IOException e) {
            if (checkpoint == null || !restartAt(disk, checkpoint, e)) {
                throw e;
            }
            verifyUpTo(position);
        }
    }

    /** Prepares another scan that begins at a checkpoint. Returns false, and changes nothing, if that cannot avoid the failure. */
    private boolean restartAt(Disk disk, LogPosition checkpoint, Exception failure) throws IOException {
        if (replayStart != null || lastIndex > checkpoint.index() || !StorageFailures.isDamage(failure)) {
            return false;
        }
        ReplayStart start = ReplayStart.find(disk, paths, checkpoint, limit);
        if (start == null) {
            return false;
        }
        close();
        List.of(files, validHeaders, segments, records).forEach(List::clear);
        replayStart = start;
        skippedDamage = failure instanceof CorruptionException
                ? String.valueOf(failure.getMessage())
                : "the log cannot be read: " + failure.getMessage();
        previousCrc = start.previousCrc();
        lastIndex = start.previousIndex();
        lastEpoch = checkpoint.epoch();
        runs = new EpochRuns(lastIndex, lastEpoch);
        flushed = 0;
        sealed = false;
        isClean = true;
        trailingSegmentsClean = true;
        openFrom(disk, start.header().number());
        files.getFirst().firstIndex = checkpoint.index() + 1;
        return true;
    }

    /** Returns the files before the beginning of the chain, oldest first. The checkpoint replaces all their entries. */
    public List<String> skippedFiles() {
        return replayStart == null
                ? List.of()
                : List.copyOf(paths.headMap(replayStart.header().number()).values());
    }

    private void verifyUpTo(long position) throws IOException {
        scan();
        LogSegment end = segments.getLast();
        if ((rolled ? end.end() : end.header.base() + offset) < position) {
            LogSegment bad = rolled ? trailingSegments().getFirst() : end;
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
            long first = i == 0 && replayStart != null ? replayStart.offset() : LogSegment.FIRST_RECORD;
            long at = first;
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
            if (at == first) {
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
        LogSegment end = segments.getLast();
        LogSegment next =
                trailingSegments().isEmpty() ? null : trailingSegments().getFirst();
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
