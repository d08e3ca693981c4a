package io.ngrid.storage.segment;

import io.ngrid.spi.storage.DiskFile;
import io.ngrid.storage.file.StorageFailures;
import io.ngrid.storage.segment.SplicedLayout.Splice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Receives the bytes of a queue segment in order, and stores them as a {@linkplain SplicedLayout spliced file}. */
final class SplicingOutput implements DiskFile {
    private static final int BUFFER_BYTES = 1 << 20;

    private final DiskFile file;
    private final String path;
    private final List<Splice> splices = new ArrayList<>();
    private final ByteBuffer buffer;
    private int nextSplice;
    private long omittedBytes;
    private long received;
    private long written = SplicedLayout.BYTES;

    /** @param expectedBytes roughly the size of the segment, which limits the buffer */
    SplicingOutput(DiskFile file, String path, long expectedBytes) {
        this.file = file;
        this.path = path;
        this.buffer = ByteBuffer.allocate((int) Math.min(BUFFER_BYTES, expectedBytes));
    }

    /** Declares that a range, which has not been received yet, equals one in the log segment. */
    void omit(long start, int length, long source) {
        splices.add(new Splice(Math.toIntExact(start), length, Math.toIntExact(source), (int) (start - omittedBytes)));
        omittedBytes += length;
    }

    @Override
    public void write(ByteBuffer[] sources, long position) throws IOException {
        if (position != received) {
            throw new IllegalStateException(path + ": a write at " + position + " cannot follow " + received);
        }
        for (ByteBuffer source : sources) {
            while (source.hasRemaining()) {
                Splice next = nextSplice < splices.size() ? splices.get(nextSplice) : null;
                int count;
                if (next != null && received >= next.start()) {
                    count = (int) Math.min(source.remaining(), next.end() - received);
                    nextSplice += received + count == next.end() ? 1 : 0;
                } else {
                    ensureRoom(1);
                    count = (int) Math.min(
                            Math.min(source.remaining(), buffer.remaining()),
                            next == null ? Long.MAX_VALUE : next.start() - received);
                    buffer.put(source.array(), source.arrayOffset() + source.position(), count);
                }
                source.position(source.position() + count);
                received += count;
            }
        }
    }

    /** Appends the splices, writes the header and syncs the file. */
    SplicedLayout finish(long logSegment, long logBytes) throws IOException {
        for (Splice splice : splices) {
            ensureRoom(Splice.BYTES);
            splice.write(buffer);
        }
        SplicedLayout layout =
                new SplicedLayout(logSegment, logBytes, received, received - omittedBytes, splices.size());
        file.write(new ByteBuffer[] {layout.encode()}, 0);
        force();
        return layout;
    }

    /** Syncs each full buffer, because one large fsync would delay those of the log. */
    private void ensureRoom(int bytes) throws IOException {
        if (buffer.remaining() < bytes) {
            force();
        }
    }

    @Override
    public void force() throws IOException {
        int count = buffer.position();
        file.write(new ByteBuffer[] {buffer.flip()}, written);
        buffer.clear();
        written += count;
        StorageFailures.force(file, path);
    }

    @Override
    public long size() {
        return received;
    }

    @Override
    public int read(ByteBuffer target, long position) {
        throw new IllegalStateException(path + " is being written");
    }

    @Override
    public void truncate(long size) {
        throw new IllegalStateException(path + " is being written");
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
