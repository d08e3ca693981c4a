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
 * Follows the chain of a changelog's records to the first place that has none, and changes nothing. If a valid record
 * behind that place says that the place was once on disk, this is corruption; otherwise it is the end, and what lies
 * behind is the torn rest of writes that were never acknowledged [D2].
 */
public final class LogChain {
    static final int WINDOW = 1 << 20;

    private final Consumer<String> reading;
    private final List<Boolean> validHeaders = new ArrayList<>();
    private final List<Long> records = new ArrayList<>();
    private long limit = Long.MAX_VALUE;

    /** All segments there are. */
    public final List<LogSegment> files = new ArrayList<>();

    /** Those in use, the last one being where the log ends. */
    public final List<LogSegment> segments = new ArrayList<>();

    /** Whether the last segment is left and the next one has no record yet. */
    boolean rolled;

    /** Where the next record goes in the last segment. */
    public long offset;

    int previousCrc;
    public long lastIndex;
    long lastEpoch;
    public EpochRuns runs = new EpochRuns(0, 0);

    /** Whether nothing unproven ends the log. */
    boolean sealed;

    /** Proven to be on disk. */
    long flushed;

    /** Whether there is no rest of a record behind the end in the last segment. */
    public boolean isClean = true;

    /** The same of all segments behind it. */
    public boolean isRestClean = true;

    public LogChain() {
        this(path -> {});
    }

    /** @param reading told each segment before it is read */
    public LogChain(Consumer<String> reading) {
        this.reading = reading;
    }

    /** Opens all segments; {@link #close} closes them. */
    public void open(Disk disk, String directory) throws IOException {
        NavigableMap<Long, String> paths = new SegmentNames(disk, directory).paths();
        if (paths.isEmpty()) {
            throw new CorruptionException(directory, 0, "the log has no segment");
        }
        long expected = paths.firstKey();
        for (Map.Entry<Long, String> path : paths.entrySet()) {
            if (path.getKey() != expected) {
                String missing = Segments.path(directory, Segments.name(expected, LogFiles.SUFFIX));
                throw new CorruptionException(missing, 0, "it is missing, but later segments are there");
            }
            openFile(disk, path.getValue(), expected);
            expected++;
        }
    }

    /** Opens the segments of a log in use once more, to read them beside its writer. */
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
                throw new CorruptionException(path, 0, "its header is not valid");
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

    /** Index of the first entry, had it one. */
    public long firstIndex() {
        return segments.get(0).firstIndex;
    }

    /** Entries in a segment in use. */
    public long records(LogSegment segment) {
        return records.get(files.indexOf(segment));
    }

    /** Bytes of a segment that hold records, the header among them. */
    public long length(LogSegment segment) {
        return segment == segments.get(segments.size() - 1) ? offset : segment.header.size();
    }

    /** Segments behind the end. */
    public List<LogSegment> rest() {
        return files.subList(segments.size(), files.size());
    }

    /** Some entries that were found whole, from an index on; at least one. */
    public List<LogEntry> entries(long fromIndex, int maxBytes) throws IOException {
        return LogScan.entries(segments, fromIndex, lastIndex + 1, maxBytes, WINDOW);
    }

    /** Finds the end, and decides between torn tail and corruption. */
    public void follow() throws IOException {
        scan();
        judge();
    }

    /** Follows a log that is being written, as far as a position up to which it is known to be whole. */
    void followTo(long position) throws IOException {
        limit = position;
        scan();
        LogSegment end = segments.get(segments.size() - 1);
        if ((rolled ? end.end() : end.header.base() + offset) < position) {
            LogSegment bad = rolled ? rest().get(0) : end;
            throw new CorruptionException(
                    bad.path,
                    rolled ? LogSegment.FIRST_RECORD : offset,
                    "no valid record, but the log was written up to position " + position);
        }
    }

    private void scan() throws IOException {
        for (int i = 0; i < files.size(); i++) {
            LogSegment segment = files.get(i);
            if (!validHeaders.get(i)) { // it had its fsync before the segment got its name
                throw new CorruptionException(segment.path, 0, "its header is not valid");
            }
            reading.accept(segment.path);
            RecordReader reader = segment.reader(WINDOW);
            long before = lastIndex;
            long at = LogSegment.FIRST_RECORD;
            boolean left = false;
            while (!left
                    && segment.header.base() + at < limit
                    && reader.read(at)
                    && follows(reader, segment, at, i == 0)) {
                before = i == 0 && at == LogSegment.FIRST_RECORD ? lastIndex : before;
                previousCrc = reader.crc();
                flushed = Math.max(flushed, reader.flushed());
                sealed = reader.kind() == Records.SEAL || (sealed && reader.kind() >= Records.START);
                left = reader.kind() == Records.ROLL;
                at += reader.size();
            }
            if (at == LogSegment.FIRST_RECORD) {
                if (i == 0) {
                    throw new CorruptionException(segment.path, at, "its first record is not valid");
                }
                return; // left, and the next one not yet begun
            }
            rolled = left;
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
        segment.offsets.note(lastIndex, at);
        return true;
    }

    private void judge() throws IOException {
        LogSegment end = segments.get(segments.size() - 1);
        LogSegment next = rest().isEmpty() ? null : rest().get(0);
        String badFile = rolled && next != null ? next.path : end.path;
        long badOffset = rolled && next != null ? LogSegment.FIRST_RECORD : offset;
        long badPosition = rolled ? end.end() : end.header.base() + offset;
        if (!rolled) {
            isClean = !holdsRecord(end, offset, badPosition, badFile, badOffset);
        }
        for (LogSegment later : rest()) {
            boolean holds = holdsRecord(later, LogSegment.FIRST_RECORD, badPosition, badFile, badOffset);
            isRestClean &= validHeaders.get(files.indexOf(later)) && !holds;
        }
    }

    /** Whether there is something of a record. A proof is one, so an empty rest is read once only. */
    private static boolean holdsRecord(LogSegment segment, long from, long badPosition, String badFile, long badOffset)
            throws IOException {
        RecordReader reader = segment.reader(WINDOW);
        if (!reader.holdsRecord(from)) {
            return false;
        }
        refuseProof(reader.findProof(from, badPosition), segment, badPosition, badFile, badOffset);
        return true;
    }

    private static void refuseProof(long proof, LogSegment where, long badPosition, String badFile, long badOffset) {
        if (proof >= 0) {
            throw new CorruptionException(
                    badFile,
                    badOffset,
                    "no valid record, but the one at offset " + proof + " of " + where
                            + " says that the log was once on disk beyond position " + badPosition);
        }
    }
}
