package io.ngrid.storage.file;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;

/** An incremental CRC32C with a seed, so that bytes copied from another file fail verification. */
public final class Checksum {
    private static final int POLYNOMIAL = 0x82f63b78;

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

    /** Returns the checksum of a whole record, which covers all but its first four bytes. */
    public static int seeded(long seed, byte[] record) {
        return new Checksum(seed)
                .begin()
                .add(record, Integer.BYTES, record.length - Integer.BYTES)
                .value();
    }

    /**
     * Returns the one seed below 2^32 that gives a record the stated checksum. A CRC is linear, so running it backwards over
     * the difference between two checksums yields the difference between their seeds.
     */
    public static long seedOf(byte[] record, int checksum) {
        return Integer.toUnsignedLong(Integer.reverseBytes(rewind(seeded(0, record) ^ checksum, record.length)));
    }

    /** Returns the difference that two checksums had before the same bytes were added to both. */
    static int rewind(int difference, int bytes) {
        int earlier = difference;
        for (long bits = (long) Byte.SIZE * bytes; bits > 0; bits--) {
            earlier = (earlier << 1) ^ ((earlier >> 31) & ((POLYNOMIAL << 1) | 1));
        }
        return earlier;
    }

    /** Returns the one seed below 2^32 that yields the same checksums as the given one. */
    public static long equivalentSeed(long seed) {
        byte[] empty = new byte[Integer.BYTES];
        return seedOf(empty, seeded(seed, empty));
    }

    public static int of(byte[] bytes, int offset, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, offset, length);
        return (int) crc.getValue();
    }
}
