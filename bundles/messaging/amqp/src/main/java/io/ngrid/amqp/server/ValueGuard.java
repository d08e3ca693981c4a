package io.ngrid.amqp.server;

import io.ngrid.amqp.link.Refusal;
import java.nio.ByteBuffer;
import org.apache.qpid.protonj2.types.transport.AmqpError;

/**
 * Checks encoded AMQP values before protonj2 decodes them, because its decoder recurses into nested values and
 * allocates by declared counts. Every declared size must be exact, so that both read the same structure.
 */
final class ValueGuard {
    static final int MAX_DEPTH = 32;
    static final int MAX_VALUES = 1_000;

    private static final int DESCRIBED = 0;

    private final ByteBuffer input;
    private int values;

    private ValueGuard(byte[] bytes, int offset) {
        input = ByteBuffer.wrap(bytes).position(offset);
    }

    /**
     * Checks one value, and returns the offset of its end.
     *
     * @throws Refusal if it is malformed or beyond the limits
     */
    static int check(byte[] bytes, int offset) {
        ValueGuard guard = new ValueGuard(bytes, offset);
        guard.value(1);
        return guard.input.position();
    }

    /** Checks that the bytes are a sequence of values which together stay within the limits. */
    static void checkAll(byte[] bytes) {
        ValueGuard guard = new ValueGuard(bytes, 0);
        while (guard.input.hasRemaining()) {
            guard.value(1);
        }
    }

    private void value(int depth) {
        content(constructor(depth), depth);
    }

    private int constructor(int depth) {
        if (depth > MAX_DEPTH) {
            throw malformed("its values are nested more than " + MAX_DEPTH + " deep");
        }
        int code = (int) unsigned(1);
        if (code != DESCRIBED) {
            return code;
        }
        value(depth + 1);
        return constructor(depth + 1);
    }

    /** The upper half of a type code tells how the value's size is encoded. */
    private void content(int code, int depth) {
        if (++values > MAX_VALUES) {
            throw malformed("it has more than " + MAX_VALUES + " values");
        }
        switch (code >> 4) {
            case 0x4 -> {}
            case 0x5 -> skip(1);
            case 0x6 -> skip(2);
            case 0x7 -> skip(4);
            case 0x8 -> skip(8);
            case 0x9 -> skip(16);
            case 0xa -> skip(unsigned(1));
            case 0xb -> skip(unsigned(4));
            case 0xc -> compound(1, false, depth);
            case 0xd -> compound(4, false, depth);
            case 0xe -> compound(1, true, depth);
            case 0xf -> compound(4, true, depth);
            default -> throw malformed("0x" + Integer.toHexString(code) + " is not a type code");
        }
    }

    private void compound(int width, boolean array, int depth) {
        long size = unsigned(width);
        require(size);
        int outerLimit = input.limit();
        input.limit(input.position() + (int) size);
        long count = unsigned(width);
        int elementCode = array ? constructor(depth + 1) : 0;
        for (long i = 0; i < count; i++) {
            content(array ? elementCode : constructor(depth + 1), depth + 1);
        }
        if (input.hasRemaining()) {
            throw malformed("a list, map or array is shorter than it declares");
        }
        input.limit(outerLimit);
    }

    private long unsigned(int width) {
        require(width);
        return width == 1 ? Byte.toUnsignedInt(input.get()) : Integer.toUnsignedLong(input.getInt());
    }

    private void skip(long bytes) {
        require(bytes);
        input.position(input.position() + (int) bytes);
    }

    private void require(long bytes) {
        if (bytes > input.remaining()) {
            throw malformed("a value declares more content than it has");
        }
    }

    private static Refusal malformed(String reason) {
        return new Refusal(AmqpError.DECODE_ERROR, "A frame cannot be decoded: " + reason);
    }
}
