package io.ngrid.storage.segment;

import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.SegmentHeader;
import io.ngrid.storage.file.TolerantFile;
import io.ngrid.storage.segment.SplicedLayout.Splice;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The plausible splices of a file that may be damaged. They have no checksum, so they serve only as hints. Methods take the
 * offset of a record in the file.
 */
final class SpliceTable {
    private static final Splice ORIGIN = new Splice(0, 0, 0, 0);

    private final TreeMap<Long, Splice> byRecord = new TreeMap<>();

    /** @param layout null if it is lost; the table is then found from the end of the file */
    SpliceTable(TolerantFile file, @Nullable SplicedLayout layout) throws IOException {
        long from = layout == null ? findStart(file) : layout.offsetOf(0);
        for (long at = from; at + Splice.BYTES <= file.size(); at += Splice.BYTES) {
            Splice splice = Splice.read(file.view(at, Splice.BYTES));
            if (isPlausible(splice, at)) {
                byRecord.put((long) SplicedLayout.BYTES + splice.kept() - Records.HEADER, splice);
            }
        }
        if (layout != null) {
            byRecord.put(from, new Splice((int) layout.length(), 0, (int) layout.logBytes(), (int) layout.keptBytes()));
        }
    }

    /** No bytes are omitted before the first splice. */
    private static long findStart(TolerantFile file) throws IOException {
        long start = file.size() % Splice.BYTES;
        for (long at = start; at < file.size(); at += Splice.BYTES) {
            Splice splice = Splice.read(file.view(at, Splice.BYTES));
            if (isPlausible(splice, at) && splice.start() == splice.kept()) {
                start = at;
            }
        }
        return start;
    }

    private static boolean isPlausible(Splice splice, long at) {
        return splice.kept() >= SegmentHeader.BYTES + Records.HEADER
                && splice.kept() < at
                && splice.start() >= splice.kept()
                && splice.length() > 0
                && splice.source() >= 0;
    }

    long source(long at) {
        Splice splice = byRecord.get(at);
        return splice == null ? SplicedSegment.NOT_IN_LOG : splice.source();
    }

    /** The source of the next body after a record, or -1. */
    long nextSource(long at) {
        Map.Entry<Long, Splice> next = byRecord.higherEntry(at);
        return next == null ? -1 : next.getValue().source();
    }

    /** The number of omitted bytes before a record, according to the preceding splice. */
    long omittedBefore(long at) {
        Map.Entry<Long, Splice> entry = byRecord.lowerEntry(at);
        Splice previous = entry == null ? ORIGIN : entry.getValue();
        return previous.end() - previous.kept();
    }

    /** Whether the following splice confirms {@link #omittedBefore}. */
    boolean isConfirmed(long at) {
        Map.Entry<Long, Splice> next = byRecord.ceilingEntry(at);
        return next != null && next.getValue().start() - next.getValue().kept() == omittedBefore(at);
    }
}
