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
import org.jspecify.annotations.Nullable;

/** Writes a sealed queue segment that refers to bodies in a log segment instead of containing them. */
public final class SplicedSegment {
    /** The log offset of a body that must be stored in the queue segment. */
    public static final long NOT_IN_LOG = -1;

    /** The log segment that holds the bodies. */
    public record Source(String path, long number, long size) {}

    /** The elements of the segment, in order. At least one must be in the log segment. */
    public interface Elements {
        void writeTo(Sink sink) throws IOException;
    }

    /** Receives an element, and the offset of its body in the log segment or {@link #NOT_IN_LOG}. */
    public interface Sink {
        void add(long sequence, ByteBuffer body, long logOffset) throws IOException;
    }

    private SplicedSegment() {}

    /** Durably writes the segment and its link. Returns null if the file system has no hard links. */
    static @Nullable QueueSegment write(
            SegmentFiles files,
            String directory,
            SegmentHeader header,
            ByteBuffer buffer,
            Source source,
            long time,
            Elements elements)
            throws IOException {
        Disk disk = files.disk();
        String temporary = Segments.path(directory, Segments.name(header.number(), QueueSegment.TEMP_SUFFIX));
        String path = Segments.path(directory, QueueSegment.name(header.number(), 0));
        String link = SplicedLayout.linkPath(path);
        disk.delete(temporary);
        disk.delete(link);
        DiskFile file = disk.open(temporary, true);
        try {
            if (!disk.hardLink(source.path, link)) {
                file.close();
                disk.delete(temporary);
                return null;
            }
            SplicingOutput output = new SplicingOutput(file, temporary, source.size);
            QueueSegment segment = new QueueSegment(path, 0, output, header);
            output.write(new ByteBuffer[] {header.encode()}, 0);
            RecordWriter out = new RecordWriter(buffer, header.seed(), output, header.base(), SegmentHeader.BYTES, 0);
            elements.writeTo((sequence, body, logOffset) -> {
                segment.addElement(sequence, out.offset(), body.remaining());
                if (logOffset != NOT_IN_LOG) {
                    output.omit(out.offset() + Records.HEADER, body.remaining(), logOffset);
                }
                out.add(Records.ELEMENT, 0, sequence, time, header.base(), body);
            });
            segment.writeFooter(out, header.base());
            segment.setLive(segment.count);
            SplicedLayout layout = output.finish(source.number, source.size);
            file = SplicedFile.of(disk, path, file, layout);
            StorageFailures.rename(disk, directory, temporary, path); // also makes the link durable
            segment.spliced = layout;
            segment.file = files.manage(path, file);
            return segment;
        } catch (IOException | RuntimeException | Error e) {
            buffer.clear();
            QueueSegment.discard(disk, file, temporary, e);
            QueueSegment.discard(disk, file, link, e);
            throw e;
        }
    }
}
