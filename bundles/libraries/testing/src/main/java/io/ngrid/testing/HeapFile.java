package io.ngrid.testing;

import io.ngrid.spi.storage.DiskFile;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/** A file of a {@link HeapDisk}. It omits pages of zeros, because a node preallocates hundreds of megabytes. */
final class HeapFile implements DiskFile {
    static final int PAGE_BYTES = 16_384;
    private static final byte[] ZEROS = new byte[PAGE_BYTES];

    private final Map<Long, byte[]> pages = new HashMap<>();
    private long size;

    @Override
    public synchronized long size() {
        return size;
    }

    @Override
    public synchronized int read(ByteBuffer target, long position) {
        long at = position;
        while (target.hasRemaining() && at < size) {
            int offset = (int) (at % PAGE_BYTES);
            int count = (int) Math.min(size - at, Math.min(target.remaining(), PAGE_BYTES - offset));
            target.put(pages.getOrDefault(at / PAGE_BYTES, ZEROS), offset, count);
            at += count;
        }
        return (int) (at - position);
    }

    @Override
    public synchronized void write(ByteBuffer[] sources, long position) {
        long at = position;
        for (ByteBuffer source : sources) {
            while (source.hasRemaining()) {
                int offset = (int) (at % PAGE_BYTES);
                int count = Math.min(source.remaining(), PAGE_BYTES - offset);
                ByteBuffer part = source.slice(source.position(), count);
                if (pages.containsKey(at / PAGE_BYTES) || !part.equals(ByteBuffer.wrap(ZEROS, 0, count))) {
                    part.get(pages.computeIfAbsent(at / PAGE_BYTES, page -> new byte[PAGE_BYTES]), offset, count);
                }
                source.position(source.position() + count);
                at += count;
                size = Math.max(size, at);
            }
        }
    }

    @Override
    public synchronized void truncate(long length) {
        if (length < size) {
            size = length;
            pages.keySet().removeIf(page -> page > length / PAGE_BYTES);
            byte[] last = pages.get(length / PAGE_BYTES);
            if (last != null) {
                Arrays.fill(last, (int) (length % PAGE_BYTES), PAGE_BYTES, (byte) 0);
            }
        }
    }

    @Override
    public void force() {}

    @Override
    public void close() {}
}
