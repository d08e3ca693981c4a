package io.ngrid.storage.file;

import java.nio.ByteBuffer;

/** Tests whether a sliding window of bytes is the payload of a record, in constant time for each step. */
public final class RollingChecksum {
    private static final int[] ENTERING = effects(0);

    private final int[] leaving;
    private final int wanted;

    /** The difference between the checksum of the window and that of zeros. */
    private int difference;

    /**
     * Begins with a window of zeros.
     *
     * @param header the header of the record
     */
    public RollingChecksum(long seed, ByteBuffer header) {
        int length = header.getInt(Integer.BYTES);
        byte[] zeroed = new byte[(int) Records.size(length)];
        header.get(0, zeroed, 0, Records.HEADER);
        int padding = zeroed.length - Records.HEADER - length;
        this.wanted = Checksum.rewind(Checksum.seeded(seed, zeroed) ^ header.getInt(0), padding);
        this.leaving = effects(length);
    }

    /** How each value of a byte changes a checksum, given the number of bytes after it. */
    private static int[] effects(int following) {
        byte[] bytes = new byte[1 + following];
        int ofZeros = Checksum.of(bytes, 0, bytes.length);
        int[] effects = new int[256];
        for (int value = 1; value < effects.length; value++) {
            int bit = Integer.lowestOneBit(value);
            bytes[0] = (byte) value;
            effects[value] =
                    bit == value ? Checksum.of(bytes, 0, bytes.length) ^ ofZeros : effects[bit] ^ effects[value - bit];
        }
        return effects;
    }

    /** Moves the window by one byte. */
    public void slide(byte out, byte in) {
        difference = ENTERING[(difference ^ in) & 0xff] ^ (difference >>> Byte.SIZE) ^ leaving[out & 0xff];
    }

    public boolean matches() {
        return difference == wanted;
    }
}
