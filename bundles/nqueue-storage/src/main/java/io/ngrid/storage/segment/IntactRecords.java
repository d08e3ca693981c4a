package io.ngrid.storage.segment;

import io.ngrid.spi.storage.Disk;
import io.ngrid.storage.file.OffsetIndex;
import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.SegmentHeader;
import java.io.IOException;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The intact elements of a queue segment that may be damaged, truncated or missing. It keeps no file open, and its methods throw only for a
 * shortage or for their visitor. Thread-safe.
 */
public final class IntactRecords {

    private final Disk disk;
    private final String path;
    private final OffsetIndex offsets = new OffsetIndex(0);
    private final OffsetIndex sources = new OffsetIndex(Integer.MIN_VALUE); // in any order
    private final SortedMap<Long, Long> holes = new TreeMap<>();
    private long seed;
    private long last;
    private int lastCrc;
    private int lastKind;
    private long trailingBytes;

    private IntactRecords(Disk disk, String path) {
        this.disk = disk;
        this.path = path;
    }

    /**
     * Reads a segment, and passes its intact elements to a visitor in ascending order.
     *
     * @param owner the key of its queue
     * @param first the sequence in its name
     * @param length the length of its valid data, or {@link Long#MAX_VALUE} if that is unknown
     */
    public static IntactRecords scan(
            Disk disk, String path, long owner, long first, long length, QueueSegment.ElementVisitor visitor)
            throws IOException {
        return scanRecords(disk, path, owner, first, length, (record, payload) -> {
            if (record.header().kind() == Records.ELEMENT) {
                visitor.visit(record.header().index(), record.header().time(), payload);
            }
        });
    }

    /** Like {@link #scan}, but visits the valid records of every kind. */
    static IntactRecords scanRecords(
            Disk disk, String path, long owner, long first, long length, RecordSearch.Visitor visitor)
            throws IOException {
        IntactRecords intact = new IntactRecords(disk, path);
        intact.last = first - 1;
        try (SegmentBytes bytes = new SegmentBytes(disk, path)) {
            SegmentShape shape = SegmentShape.of(bytes, length);
            SegmentHeader header = shape.header();
            if (header == null) {
                header = HeaderInference.infer(disk, path, bytes, shape, owner, first);
            }
            if (header != null && header.owner() == owner && header.number() == first) {
                intact.seed = header.seed();
                new RecordSearch(bytes, shape, header).run((record, payload) -> {
                    intact.add(record);
                    intact.trailingBytes = shape.end() - record.end();
                    visitor.visit(record, payload);
                });
            }
        }
        return intact;
    }

    private void add(StoredRecord record) {
        RecordHeader header = record.header();
        if (header.previousCrc() != lastCrc && header.sequenceBefore() > last) {
            holes.put(last + 1, header.sequenceBefore());
        }
        if (header.kind() == Records.ELEMENT) {
            offsets.maybeAdd(header.index(), header.at());
        }
        if (record.isSpliced()) {
            sources.maybeAdd(header.index(), record.source());
        }
        last = header.index();
        lastCrc = header.crc();
        lastKind = header.kind();
    }

    /** The sequences up to {@link #last} that damaged records may have had: the last of each range by its first. */
    public SortedMap<Long, Long> holes() {
        return Collections.unmodifiableSortedMap(holes);
    }

    /** The highest sequence that a valid record mentions, or the one before the segment's first. */
    public long last() {
        return last;
    }

    /** Whether the file ends with a seal, as the last segment of a closed standalone queue does. */
    public boolean endsWithSeal() {
        return lastKind == Records.SEAL && trailingBytes == 0;
    }

    /** Whether the scan has found an element. */
    public boolean contains(long sequence) {
        return offsets.get(sequence) >= 0;
    }

    /** Reads an element again. Returns null if the scan has not found it, or if it has been damaged since. */
    public byte @Nullable [] read(long sequence) throws IOException {
        if (!contains(sequence)) {
            return null;
        }
        try (SegmentBytes bytes = new SegmentBytes(disk, path)) {
            RecordHeader header = bytes.header(offsets.get(sequence));
            return header.kind() == Records.ELEMENT && header.index() == sequence
                    ? bytes.payload(new StoredRecord(header, sources.get(sequence)), seed)
                    : null;
        }
    }
}
