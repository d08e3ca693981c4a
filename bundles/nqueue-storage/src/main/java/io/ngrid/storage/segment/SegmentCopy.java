package io.ngrid.storage.segment;

import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import io.ngrid.storage.file.RecordWriter;
import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.SegmentHeader;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.StorageFailures;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Compacts the live elements of consecutive segments into one sealed segment that replaces them. */
public final class SegmentCopy {
    private static final int BUFFER_BYTES = 64 << 10;
    private static final long PAGE_BYTES = 1 << 20;

    private SegmentCopy() {}

    /** The elements of a copy, in order. */
    public interface Elements {
        void writeTo(Sink sink) throws IOException;
    }

    /** Receives an element. One without a body becomes a {@linkplain Records#GAP gap}. */
    public interface Sink {
        void add(long sequence, long time, byte @Nullable [] body) throws IOException;
    }

    /**
     * Durably writes the compacted segment. If this throws, no copy exists.
     *
     * @param sources the segments of the run that may have live elements
     * @param number the copy number in the file name; 0 reuses the name of the first segment
     */
    static QueueSegment write(
            SegmentFiles files,
            String directory,
            List<QueueSegment> run,
            List<QueueSegment> sources,
            int number,
            LongPredicate isLive)
            throws IOException {
        return write(files, directory, run, number, sink -> {
            for (QueueSegment segment : sources) {
                segment.forEach(PAGE_BYTES, (sequence, time, body) -> {
                    if (isLive.test(sequence)) {
                        sink.add(sequence, time, body);
                    }
                });
            }
        });
    }

    /** As above, with the given elements. */
    static QueueSegment write(
            SegmentFiles files, String directory, List<QueueSegment> run, int number, Elements elements)
            throws IOException {
        Disk disk = files.disk();
        QueueSegment first = run.getFirst();
        QueueSegment last = run.getLast();
        SegmentHeader header = new SegmentHeader(
                first.header.owner(),
                first.header.seed(),
                first.first(),
                first.header.base(),
                last.end() - first.header.base());
        String temporary = Segments.path(directory, Segments.name(first.first(), QueueSegment.TEMP_SUFFIX));
        String path = Segments.path(directory, QueueSegment.name(first.first(), number));
        disk.delete(temporary);
        DiskFile file = disk.open(temporary, true);
        QueueSegment copy = new QueueSegment(path, number, file, header);
        try {
            file.write(new ByteBuffer[] {header.encode()}, 0);
            RecordWriter out = new RecordWriter(
                    ByteBuffer.allocate(BUFFER_BYTES), header.seed(), file, header.base(), SegmentHeader.BYTES, 0);
            elements.writeTo((sequence, time, body) -> {
                byte[] payload = body == null ? new byte[0] : body;
                copy.addElement(sequence, out.offset(), payload.length);
                copy.gaps += body == null ? 1 : 0;
                out.add(body == null ? Records.GAP : Records.ELEMENT, 0, sequence, time, header.base(), payload);
            });
            copy.last = last.last;
            copy.writeFooter(out, header.base());
            StorageFailures.force(file, temporary);
            if (path.equals(first.path)) {
                files.evict(first.file, path); // Windows cannot replace an open file
            }
            StorageFailures.rename(disk, directory, temporary, path);
        } catch (IOException | RuntimeException | Error e) { // out of space [D3] or corruption [D2]: keep the originals
            QueueSegment.discard(disk, file, temporary, e);
            throw e;
        }
        copy.file = files.manage(path, file);
        return copy;
    }
}
