package io.ngrid.storage.log;

import io.ngrid.spi.EntryKind;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.storage.file.RecordReader;
import io.ngrid.storage.file.Records;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Reads log entries from disk and verifies their checksums. */
final class LogScan {
    private LogScan() {}

    /** Reads entries in {@code [fromIndex, endIndex)}, up to {@code maxBytes} but at least one. */
    static List<LogEntry> entries(
            List<LogSegment> segments, long fromIndex, long endIndex, int maxBytes, int windowBytes)
            throws IOException {
        List<LogEntry> found = new ArrayList<>();
        LogSegment segment = LogWriter.segmentOf(segments, fromIndex);
        int number = segments.indexOf(segment);
        long offset = segment.offsets.floor(fromIndex, LogSegment.FIRST_RECORD);
        RecordReader reader = segment.reader(windowBytes);
        long next = fromIndex;
        long size = 0;
        while (next < endIndex) {
            if (!reader.read(offset)) {
                offset = skipDamage(segment, reader, offset, next);
            }
            offset += reader.size();
            if (reader.kind() == Records.ROLL) {
                segment = segments.get(++number);
                reader = segment.reader(windowBytes);
                offset = LogSegment.FIRST_RECORD;
            } else if (reader.kind() < Records.START && reader.index() == next) {
                size += reader.payloadLength() + LogEntry.OVERHEAD;
                if (size > maxBytes && !found.isEmpty()) {
                    break;
                }
                found.add(new LogEntry(
                        next, reader.epoch(), reader.time(), EntryKind.of(reader.kind()), reader.payload()));
                next++;
            } else if (reader.kind() < Records.START && reader.index() > next) {
                throw new CorruptionException(
                        segment.path, offset, "found entry " + reader.index() + ", expected " + next);
            }
        }
        return found;
    }

    /** Moves the reader past damage that precedes an entry, and returns its offset. A payload cannot pass for a record; see {@link LogRemains}. */
    static long skipDamage(LogSegment segment, RecordReader reader, long from, long entry) throws IOException {
        long at = from;
        while (at < segment.header.size() && !reader.read(at)) {
            at += Long.BYTES;
        }
        if (at >= segment.header.size() || reader.index() > (reader.kind() < Records.START ? entry : entry - 1)) {
            throw new CorruptionException(segment.path, from, "invalid record while reading entry " + entry);
        }
        return at;
    }
}
