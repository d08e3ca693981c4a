package io.ngrid.amqp.server;

import io.ngrid.amqp.link.Refusal;
import io.ngrid.spi.selector.Cursor;
import org.apache.qpid.protonj2.types.transport.AmqpError;

/**
 * Checks encoded AMQP values before protonj2 decodes them, because its decoder recurses into nested values and
 * allocates by declared counts. Every declared size must be exact, so that both read the same structure.
 */
final class ValueGuard {
    static final int MAX_DEPTH = 32;
    static final int MAX_VALUES = 1_000;

    private ValueGuard() {}

    /**
     * Checks one value, and returns the offset of its end.
     *
     * @throws Refusal if it is malformed or beyond the limits
     */
    static int check(byte[] bytes, int offset) {
        Cursor in = new Cursor(bytes, offset, bytes.length, MAX_DEPTH, MAX_VALUES);
        skip(in);
        return in.position();
    }

    /** Checks that the bytes are a sequence of values which together stay within the limits. */
    static void checkAll(byte[] bytes) {
        Cursor in = new Cursor(bytes, 0, bytes.length, MAX_DEPTH, MAX_VALUES);
        while (in.hasMore()) {
            skip(in);
        }
    }

    private static void skip(Cursor in) {
        try {
            in.skip();
        } catch (IllegalArgumentException e) {
            throw new Refusal(AmqpError.DECODE_ERROR, "A frame cannot be decoded: " + e.getMessage());
        }
    }
}
