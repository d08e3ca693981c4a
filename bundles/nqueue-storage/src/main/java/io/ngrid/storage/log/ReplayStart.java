package io.ngrid.storage.log;

import io.ngrid.spi.LogPosition;
import io.ngrid.spi.storage.Disk;
import io.ngrid.storage.file.RecordReader;
import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.SegmentHeader;
import io.ngrid.storage.file.TolerantFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The record from which a damaged log continues its checkpoint [D2]: the entry after the checkpoint or, without one, the last record
 * with the checkpoint's index. Indexes never decrease within a log, so no later entry precedes that record. No payload can pass for it;
 * see {@link LogRemains}.
 *
 * @param header the header of its segment, in which a flipped bit is corrected
 * @param previousIndex the index of the last entry before the record
 */
record ReplayStart(SegmentHeader header, long offset, int previousCrc, long previousIndex) {
    private static final int WINDOW = 64 << 10;

    /**
     * Returns null if there is no such record, or if it contradicts the checkpoint.
     *
     * @param limit the position at which the search ends
     */
    static @Nullable ReplayStart find(Disk disk, NavigableMap<Long, String> paths, LogPosition checkpoint, long limit)
            throws IOException {
        List<SegmentHeader> headers = headers(disk, paths);
        if (headers.stream().mapToLong(SegmentHeader::seed).distinct().count() > 1) {
            return null; // a file of another log proves nothing about this one
        }
        ReplayStart found = null;
        for (SegmentHeader header : headers) {
            try (TolerantFile file = new TolerantFile(disk, Objects.requireNonNull(paths.get(header.number())))) {
                long end = Math.min(Math.min(file.size(), header.size()), limit - header.base());
                RecordReader record = new RecordReader(file::read, header.base(), end, header.seed(), WINDOW);
                for (long at = LogSegment.FIRST_RECORD; at < end; ) {
                    if (!record.read(at)) {
                        at += Long.BYTES;
                        continue;
                    }
                    long previous = record.kind() < Records.START ? record.index() - 1 : record.index();
                    if (record.index() > checkpoint.index()) {
                        return previous == checkpoint.index()
                                ? new ReplayStart(header, at, record.previousCrc(), previous)
                                : found;
                    }
                    if (record.index() == checkpoint.index()) {
                        if (record.epoch() != checkpoint.epoch()) {
                            return null;
                        }
                        found = new ReplayStart(header, at, record.previousCrc(), previous);
                    }
                    at += record.size();
                }
            }
        }
        return found;
    }

    private static List<SegmentHeader> headers(Disk disk, NavigableMap<Long, String> paths) throws IOException {
        List<SegmentHeader> headers = new ArrayList<>();
        for (Map.Entry<Long, String> path : paths.entrySet()) {
            try (TolerantFile file = new TolerantFile(disk, path.getValue())) {
                SegmentHeader header = file.header(0, SegmentHeader::decode);
                if (header != null && header.number() == path.getKey()) {
                    headers.add(header);
                }
            }
        }
        return headers;
    }
}
