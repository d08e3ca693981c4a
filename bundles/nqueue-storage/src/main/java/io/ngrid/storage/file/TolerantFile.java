package io.ngrid.storage.file;

import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import io.ngrid.spi.storage.Shortage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads a file in which missing and unreadable sectors appear as zeros, which checksums then reject. Throws only for a shortage. */
public final class TolerantFile implements AutoCloseable {
    private static final int SECTOR = 512;
    private static final int WINDOW = 64 << 10;

    private @Nullable DiskFile file;
    private long size;
    private ByteBuffer window = ByteBuffer.allocate(0);
    private long windowStart;

    /** A failing disk can take seconds for each attempt. */
    private final TreeSet<Long> badSectors = new TreeSet<>();

    public TolerantFile(Disk disk, String path) throws IOException {
        try {
            file = disk.open(path, false);
            size = file.size();
        } catch (IOException e) {
            close();
            rethrowShortage(e);
        }
    }

    public static void rethrowShortage(IOException e) throws IOException {
        if (Shortage.of(e) != null) {
            throw e;
        }
    }

    public long size() {
        return size;
    }

    /** Returns a short range through a buffer. The result is valid until the next call. */
    public ByteBuffer view(long offset, int length) throws IOException {
        if (!isBuffered(offset, length)) {
            // The buffer starts small, because a single record may be all that is needed.
            int capacity = Math.max(length, Math.min(WINDOW, 4 * window.capacity()));
            window = capacity > window.capacity() ? ByteBuffer.allocate(capacity) : window;
            windowStart = offset;
            load(offset, window.array(), 0, window.capacity());
        }
        return window.slice((int) (offset - windowStart), length);
    }

    private boolean isBuffered(long offset, int length) {
        return offset >= windowStart && offset + length <= windowStart + window.capacity();
    }

    /** Fills a heap buffer, without moving its position, and returns the number of bytes. */
    public int read(ByteBuffer target, long offset) throws IOException {
        load(offset, target.array(), target.arrayOffset() + target.position(), target.remaining());
        return target.remaining();
    }

    public byte[] read(long offset, int length) throws IOException {
        byte[] bytes = new byte[length];
        read(offset, bytes, 0, length);
        return bytes;
    }

    public void read(long offset, byte[] target, int from, int length) throws IOException {
        if (length <= WINDOW) {
            view(offset, length).get(target, from, length);
        } else {
            load(offset, target, from, length);
        }
    }

    /** Decodes a checksummed header of 64 bytes in which at most one bit has flipped. */
    public <T> @Nullable T header(long offset, Function<byte[], @Nullable T> decoder) throws IOException {
        byte[] bytes = read(offset, SegmentHeader.BYTES);
        T decoded = decoder.apply(bytes);
        for (int bit = 0; decoded == null && bit < bytes.length * Byte.SIZE; bit++) {
            byte[] changed = bytes.clone();
            changed[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
            decoded = decoder.apply(changed);
        }
        return decoded;
    }

    private void load(long offset, byte[] target, int from, int length) throws IOException {
        if (tryLoad(offset, target, from, length)) {
            return;
        }
        for (int done = 0; done < length; ) {
            int count = (int) Math.min(length - done, SECTOR - (offset + done) % SECTOR);
            if (!tryLoad(offset + done, target, from + done, count)) {
                badSectors.add((offset + done) / SECTOR);
                Arrays.fill(target, from + done, from + done + count, (byte) 0);
            }
            done += count;
        }
    }

    private boolean tryLoad(long offset, byte[] target, int from, int length) throws IOException {
        Long bad = badSectors.ceiling(offset / SECTOR);
        if (bad != null && bad * SECTOR < offset + length) {
            return false;
        }
        try {
            int count = file == null || offset >= size ? 0 : file.read(ByteBuffer.wrap(target, from, length), offset);
            Arrays.fill(target, from + count, from + length, (byte) 0);
            return true;
        } catch (IOException e) {
            rethrowShortage(e);
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException e) { // nothing was written, so nothing is lost
            rethrowShortage(e);
        } finally {
            file = null;
        }
    }
}
