package io.ngrid.storage.file;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;

/** An incremental CRC32C with a seed, so that bytes copied from another file fail verification. */
public final class Checksum {
    private final CRC32C crc = new CRC32C();
    private final byte[] seed;

    Checksum(long seed) {
        this.seed = ByteBuffer.allocate(Long.BYTES).putLong(seed).array();
    }

    Checksum begin() {
        crc.reset();
        crc.update(seed);
        return this;
    }

    Checksum add(byte[] bytes, int offset, int length) {
        crc.update(bytes, offset, length);
        return this;
    }

    int value() {
        return (int) crc.getValue();
    }

    /** Returns the checksum of a record whose own four-byte checksum field, at the given offset, counts as zero. */
    static int ofRecord(byte[] bytes, int length, int checksumOffset) {
        return of(
                ByteBuffer.wrap(Arrays.copyOf(bytes, length))
                        .putInt(checksumOffset, 0)
                        .array(),
                0,
                length);
    }

    public static int of(byte[] bytes, int offset, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, offset, length);
        return (int) crc.getValue();
    }
}
