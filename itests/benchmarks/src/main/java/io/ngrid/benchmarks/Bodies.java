package io.ngrid.benchmarks;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;

/** Generates distinguishable elements, and verifies that a store returns exactly those, in order. */
final class Bodies {
    private static final int HEADER_BYTES = 2 * Long.BYTES;

    private final byte[] template;

    Bodies(int size) {
        if (size < HEADER_BYTES + Long.BYTES) {
            throw new IllegalArgumentException(
                    "an element needs at least " + (HEADER_BYTES + Long.BYTES) + " bytes: " + size);
        }
        this.template = new byte[size];
        new Random(size).nextBytes(template); // incompressible
    }

    byte[] create(int thread, long number) {
        byte[] body = template.clone();
        ByteBuffer.wrap(body)
                .putLong(thread)
                .putLong(number)
                .putLong(body.length - Long.BYTES, checksum(thread, number));
        return body;
    }

    List<byte[]> create(int thread, long number, int count) {
        List<byte[]> bodies = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            bodies.add(create(thread, number + i));
        }
        return bodies;
    }

    private static long checksum(long thread, long number) {
        return (thread * 0x9e37_79b9_7f4a_7c15L) ^ Long.rotateLeft(number * 0xc2b2_ae3d_27d4_eb4fL, 31);
    }

    /** Fails unless each thread's elements appear exactly once, in order, starting at 0. */
    static final class Verifier implements Consumer<byte[]> {
        private final Map<Long, Long> next = new HashMap<>();
        private final int size;
        private long count;

        Verifier(int size) {
            this.size = size;
        }

        @Override
        public void accept(byte[] body) {
            ByteBuffer in = ByteBuffer.wrap(body);
            long thread = in.getLong();
            long number = in.getLong();
            long expected = next.getOrDefault(thread, 0L);
            if (body.length != size || in.getLong(size - Long.BYTES) != checksum(thread, number)) {
                throw new IllegalStateException("element " + count + " differs from what was appended");
            }
            if (number != expected) {
                throw new IllegalStateException("thread " + thread + ": element " + number + ", expected " + expected);
            }
            next.put(thread, expected + 1);
            count++;
        }

        void expect(long appended) {
            if (count != appended) {
                throw new IllegalStateException(count + " elements were read, but " + appended + " were appended");
            }
        }
    }
}
