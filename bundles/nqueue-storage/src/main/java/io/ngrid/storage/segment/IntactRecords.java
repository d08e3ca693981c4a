package io.ngrid.storage.segment;

import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import io.ngrid.spi.storage.Shortage;
import io.ngrid.storage.file.OffsetIndex;
import io.ngrid.storage.file.RecordReader;
import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.SegmentHeader;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The intact elements of a queue segment that may be damaged, truncated or missing. It keeps no file open, and its methods throw only for a
 * shortage or for their visitor. Thread-safe.
 */
public final class IntactRecords {

    private static final int WINDOW = 4 << 10;

    private final Disk disk;
    private final String path;
    private final OffsetIndex offsets = new OffsetIndex(0);
    private @Nullable SegmentHeader header;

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
        IntactRecords intact = new IntactRecords(disk, path);
        try (DiskFile file = SplicedFile.open(disk, path)) {
            SegmentHeader header = SegmentHeader.read(file);
            if (header != null && header.owner() == owner && header.number() == first) {
                intact.header = header;
                long end = Math.min(length, file.size());
                RecordReader reader = new RecordReader(file, header.base(), end, header.seed(), WINDOW);
                for (long at = SegmentHeader.BYTES; at < end; ) {
                    boolean valid = reader.read(at);
                    if (valid && reader.kind() == Records.ELEMENT) {
                        intact.offsets.maybeAdd(reader.index(), at);
                        visitor.visit(reader.index(), reader.time(), reader.payload());
                    }
                    at += valid ? reader.size() : Long.BYTES;
                }
            }
        } catch (IOException | CorruptionException e) {
            if (Shortage.of(e) != null) {
                throw e;
            }
        }
        return intact;
    }

    /** Whether the scan has found an element. */
    public boolean contains(long sequence) {
        return offsets.get(sequence) >= 0;
    }

    /** Reads an element again. Returns null if the scan has not found it, or if it has been damaged since. */
    public byte @Nullable [] read(long sequence) throws IOException {
        if (header == null || !contains(sequence)) {
            return null;
        }
        try (DiskFile file = SplicedFile.open(disk, path)) {
            RecordReader reader = new RecordReader(file, header.base(), file.size(), header.seed(), 0);
            return reader.read(offsets.get(sequence)) && reader.index() == sequence ? reader.payload() : null;
        } catch (IOException | CorruptionException e) {
            if (Shortage.of(e) != null) {
                throw e;
            }
            return null;
        }
    }
}
