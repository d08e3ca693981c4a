package io.ngrid.storage.file;

import io.ngrid.spi.storage.DiskFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/**
 * Writes a stream as blocks of up to 64 KiB. Each block holds its length, a CRC32C seeded with the file seed and the
 * block number, and the data.
 */
public final class BlockOutput extends OutputStream {
    static final int BLOCK = 64 << 10;
    public static final int HEADER = 8;

    private final DiskFile file;
    private final long seed;
    private final byte[] block = new byte[HEADER + BLOCK];
    private int filled;
    private long offset;
    private long blocks;

    public BlockOutput(DiskFile file, long offset, long seed) {
        this.file = file;
        this.offset = offset;
        this.seed = seed;
    }

    /** The checksum depends on the seed and block number, so a misplaced block fails verification. */
    static int crc(long seed, long number, byte[] bytes, int offset, int length) {
        return new Checksum(seed + number).begin().add(bytes, offset, length).value();
    }

    @Override
    public void write(int b) throws IOException {
        if (filled == BLOCK) {
            writeBlock();
        }
        block[HEADER + filled++] = (byte) b;
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        int done = 0;
        while (done < length) {
            if (filled == BLOCK) {
                writeBlock();
            }
            int n = Math.min(length - done, BLOCK - filled);
            System.arraycopy(bytes, from + done, block, HEADER + filled, n);
            filled += n;
            done += n;
        }
    }

    /** Writes the last block and returns the offset after it. */
    public long finish() throws IOException {
        if (filled > 0) {
            writeBlock();
        }
        return offset;
    }

    public long blocks() {
        return blocks;
    }

    private void writeBlock() throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(block, 0, HEADER + filled);
        bytes.putInt(0, filled).putInt(4, crc(seed, blocks, block, HEADER, filled));
        file.write(new ByteBuffer[] {bytes}, offset);
        offset += HEADER + filled;
        blocks++;
        filled = 0;
    }
}
