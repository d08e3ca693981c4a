package io.ngrid.storage.file;

import io.ngrid.spi.storage.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Appends records to a file through a buffer. Large payloads bypass the buffer. */
public final class RecordWriter {
    /** Recommended buffer size. */
    public static final int BUFFER_BYTES = 256 << 10;

    private static final int LARGE_PAYLOAD_BYTES = 64 << 10;
    private static final byte[] PADDING = new byte[Records.ALIGNMENT];

    private final Checksum checksum;
    private final ByteBuffer header = ByteBuffer.allocate(Records.HEADER);
    private ByteBuffer buffer;
    private DiskFile file;
    private long base;
    private long offset;
    private int previousCrc;

    public RecordWriter(ByteBuffer buffer, long seed, DiskFile file, long base, long offset, int previousCrc) {
        this.buffer = buffer;
        this.checksum = new Checksum(seed);
        this.file = file;
        this.base = base;
        this.offset = offset;
        this.previousCrc = previousCrc;
    }

    /** Continues at another offset, possibly in another file. The buffer must be empty. */
    public void moveTo(DiskFile newFile, long newBase, long newOffset, int newPreviousCrc) {
        if (buffer.position() > 0) {
            throw new IllegalStateException(buffer.position() + " bytes are still buffered");
        }
        file = newFile;
        base = newBase;
        offset = newOffset;
        previousCrc = newPreviousCrc;
    }

    /** Continues with another, empty buffer. Records that have not been drained are discarded. */
    public void useBuffer(ByteBuffer newBuffer) {
        buffer = newBuffer;
    }

    /** Returns the file offset of the next record. */
    public long offset() {
        return offset;
    }

    /** Returns the log position of the next record. */
    public long position() {
        return base + offset;
    }

    public int previousCrc() {
        return previousCrc;
    }

    public void add(int kind, long epoch, long index, long time, long flushed, byte[] payload) throws IOException {
        add(kind, epoch, index, time, flushed, ByteBuffer.wrap(payload));
    }

    /** Adds a record whose payload is the remaining part of a heap buffer, which is consumed. */
    public void add(int kind, long epoch, long index, long time, long flushed, ByteBuffer payload) throws IOException {
        int length = payload.remaining();
        int size = (int) Records.size(length);
        int padding = size - Records.HEADER - length;
        if (length >= LARGE_PAYLOAD_BYTES || size > buffer.capacity()) {
            addLarge(kind, epoch, index, time, flushed, payload, padding);
        } else {
            if (size > buffer.remaining()) {
                drain();
            }
            int at = buffer.position();
            putHeader(buffer, kind, epoch, index, time, flushed, length);
            buffer.put(payload).put(PADDING, 0, padding);
            previousCrc = checksum.begin()
                    .add(buffer.array(), buffer.arrayOffset() + at + Integer.BYTES, size - Integer.BYTES)
                    .value();
            buffer.putInt(at, previousCrc);
        }
        offset += size;
    }

    private void addLarge(int kind, long epoch, long index, long time, long flushed, ByteBuffer payload, int padding)
            throws IOException {
        drain();
        putHeader(header.clear(), kind, epoch, index, time, flushed, payload.remaining());
        previousCrc = checksum.begin()
                .add(header.array(), Integer.BYTES, Records.HEADER - Integer.BYTES)
                .add(payload.array(), payload.arrayOffset() + payload.position(), payload.remaining())
                .add(PADDING, 0, padding)
                .value();
        header.putInt(0, previousCrc);
        ByteBuffer[] record = {header.flip(), payload, ByteBuffer.wrap(PADDING, 0, padding)};
        file.write(record, offset);
    }

    private void putHeader(ByteBuffer out, int kind, long epoch, long index, long time, long flushed, int length) {
        out.putInt(0).putInt(length).putLong(position()).putLong(flushed);
        out.putLong(epoch).putLong(index).putLong(time).putInt(previousCrc).putInt(kind);
    }

    /** Writes the buffered records to the file. */
    public void drain() throws IOException {
        if (buffer.position() > 0) {
            long at = offset - buffer.position();
            file.write(new ByteBuffer[] {buffer.flip()}, at);
            buffer.clear();
        }
    }
}
