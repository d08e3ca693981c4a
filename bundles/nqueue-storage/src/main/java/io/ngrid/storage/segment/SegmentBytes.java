package io.ngrid.storage.segment;

import io.ngrid.spi.storage.Disk;
import io.ngrid.storage.file.Checksum;
import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.TolerantFile;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The two files of a segment that may be damaged. The link to the log segment is opened on demand. */
final class SegmentBytes implements AutoCloseable {
    final TolerantFile file;

    private final Disk disk;
    private final String path;
    private @Nullable TolerantFile log;

    SegmentBytes(Disk disk, String path) throws IOException {
        this.disk = disk;
        this.path = path;
        this.file = new TolerantFile(disk, path);
    }

    TolerantFile log() throws IOException {
        if (log == null) {
            log = new TolerantFile(disk, SplicedLayout.linkPath(path));
        }
        return log;
    }

    RecordHeader header(long at) throws IOException {
        return RecordHeader.read(file, at);
    }

    /** Returns the unverified bytes of a record with a plausible header. */
    byte[] assemble(StoredRecord record) throws IOException {
        RecordHeader header = record.header();
        if (!record.isSpliced()) {
            return file.read(header.at(), header.size());
        }
        byte[] bytes = new byte[header.size()];
        int padding = Records.HEADER + header.length();
        file.read(header.at(), bytes, 0, Records.HEADER);
        log().read(record.source(), bytes, Records.HEADER, header.length());
        file.read(header.at() + Records.HEADER, bytes, padding, bytes.length - padding);
        return bytes;
    }

    /** Returns the payload of a record, or null if its checksum does not match. */
    byte @Nullable [] payload(StoredRecord record, long seed) throws IOException {
        RecordHeader header = record.header();
        if (!header.isPlausible()
                || record.end() > file.size()
                || (record.isSpliced() && record.source() + header.length() > log().size())) {
            return null;
        }
        byte[] bytes = assemble(record);
        return Checksum.seeded(seed, bytes) == header.crc()
                ? Arrays.copyOfRange(bytes, Records.HEADER, Records.HEADER + header.length())
                : null;
    }

    @Override
    public void close() throws IOException {
        try {
            file.close();
        } finally {
            if (log != null) {
                log.close();
            }
        }
    }
}
