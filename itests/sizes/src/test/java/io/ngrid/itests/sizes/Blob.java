package io.ngrid.itests.sizes;

import static io.ngrid.itests.sizes.Limits.MAX_BYTES;

import io.ngrid.api.Codec;
import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * An element, key or value whose bytes follow from its ID and size. The test thus needs no heap for the expected data, and its failure
 * messages are short.
 */
record Blob(int id, int size) {
    static final Blob EMPTY = new Blob(0, 0);

    /** The smallest size that holds a whole ID. Smaller blobs can be equal although they were created with different IDs. */
    static final int ID_BYTES = Integer.BYTES;

    /** Verifies every byte that it decodes. */
    static final Codec<Blob> CODEC = new Codec<>() {
        @Override
        public String name() {
            return "blob";
        }

        @Override
        public boolean preservesPrefixes() {
            return true;
        }

        @Override
        public byte[] encode(Blob blob) {
            return blob.bytes();
        }

        @Override
        public Blob decode(byte[] bytes) {
            return of(bytes);
        }
    };

    /** Equals nothing that was written. An exception would not do, because receives and listeners skip undecodable data. */
    private static final Blob CORRUPT = new Blob(-1, Integer.MAX_VALUE);

    private static final int OFFSETS = 65_521;
    private static final byte[] NOISE = new byte[MAX_BYTES + 1 + OFFSETS];

    static {
        new SplittableRandom(0).nextBytes(NOISE);
    }

    Blob {
        if (size < ID_BYTES) {
            id &= (1 << (8 * size)) - 1;
        }
    }

    static Blob of(byte[] bytes) {
        int header = Math.min(ID_BYTES, bytes.length);
        int id = 0;
        for (int i = 0; i < header; i++) {
            id |= (bytes[i] & 0xff) << (8 * i);
        }
        int offset = Math.floorMod(id, OFFSETS);
        return Arrays.equals(bytes, header, bytes.length, NOISE, offset + header, offset + bytes.length)
                ? new Blob(id, bytes.length)
                : CORRUPT;
    }

    byte[] bytes() {
        int offset = id % OFFSETS;
        byte[] bytes = Arrays.copyOfRange(NOISE, offset, offset + size);
        for (int i = 0; i < Math.min(ID_BYTES, size); i++) {
            bytes[i] = (byte) (id >> (8 * i));
        }
        return bytes;
    }

    /** Returns other content of the same size. */
    Blob changed() {
        return new Blob(id + 1_000_001, size);
    }
}
