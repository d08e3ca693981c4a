package io.ngrid.storage.log;

import io.ngrid.spi.storage.DiskFile;
import io.ngrid.storage.file.OffsetIndex;
import io.ngrid.storage.file.RecordReader;
import io.ngrid.storage.file.SegmentHeader;

/** An open log segment. Its file and header are immutable; the log writer tracks how much of it is in use. */
public final class LogSegment {
    /** Offset of the {@code START} record. */
    static final long FIRST_RECORD = SegmentHeader.BYTES;

    public final String path;
    final DiskFile file;
    public final SegmentHeader header;
    final OffsetIndex offsets = new OffsetIndex();

    /** The payload offsets of the entries whose bodies a checkpoint may share. Empty after a restart. */
    final OffsetIndex payloads = new OffsetIndex(0);

    /** The length up to which the file has disk space. Less than its size while it grows. Log thread only. */
    long allocated;

    /** The index that its first entry has or will have. Constant once the segment is in use. */
    volatile long firstIndex;

    LogSegment(String path, DiskFile file, SegmentHeader header) {
        this.path = path;
        this.file = file;
        this.header = header;
        this.allocated = header.size();
    }

    long end() {
        return header.base() + header.size();
    }

    RecordReader reader(int windowBytes) {
        int window = (int) Math.min(windowBytes, header.size());
        return new RecordReader(file, header.base(), header.size(), header.seed(), window);
    }

    @Override
    public String toString() {
        return path;
    }
}
