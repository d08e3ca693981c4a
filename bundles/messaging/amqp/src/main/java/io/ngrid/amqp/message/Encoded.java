package io.ngrid.amqp.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ngrid.spi.selector.Cursor;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;

/** Encodes the few AMQP values that the server writes into messages. */
@SuppressWarnings("ByteBufferBackingArray") // Every buffer is allocated here, with the exact size.
final class Encoded {
    private Encoded() {}

    static byte[] none() {
        return new byte[] {Cursor.NULL};
    }

    static byte[] bool(boolean value) {
        return new byte[] {(byte) (value ? 0x41 : 0x42)};
    }

    static byte[] signedByte(int value) {
        return new byte[] {0x51, (byte) value};
    }

    static byte[] ubyte(int value) {
        return new byte[] {0x50, (byte) value};
    }

    static byte[] uint(long value) {
        return value < 256
                ? new byte[] {0x52, (byte) value}
                : start(0x70, 4).putInt((int) value).array();
    }

    static byte[] signedLong(long value) {
        return start(0x81, 8).putLong(value).array();
    }

    static byte[] timestamp(long millis) {
        return ByteBuffer.allocate(9).put((byte) 0x83).putLong(millis).array();
    }

    static byte[] ulong(long value) {
        return start(0x80, 8).putLong(value).array();
    }

    static byte[] uuid(UUID value) {
        return start(0x98, 16)
                .putLong(value.getMostSignificantBits())
                .putLong(value.getLeastSignificantBits())
                .array();
    }

    static byte[] binary(byte[] value) {
        return variable(0xa0, value);
    }

    static byte[] string(String value) {
        return string(value.getBytes(UTF_8));
    }

    static byte[] string(byte[] utf8) {
        return variable(0xa1, utf8);
    }

    static byte[] symbol(String value) {
        return variable(0xa3, value.getBytes(UTF_8));
    }

    static byte[] list(List<byte[]> items) {
        return compound(0xd0, items);
    }

    static byte[] map(List<byte[]> keysAndValues) {
        return compound(0xd1, keysAndValues);
    }

    static byte[] section(int descriptor, byte[] value) {
        return start(0, 2 + value.length)
                .put((byte) 0x53)
                .put((byte) descriptor)
                .put(value)
                .array();
    }

    private static byte[] variable(int shortCode, byte[] content) {
        ByteBuffer out = content.length < 256
                ? start(shortCode, 1 + content.length).put((byte) content.length)
                : start(shortCode + 0x10, 4 + content.length).putInt(content.length);
        return out.put(content).array();
    }

    private static byte[] compound(int code, List<byte[]> items) {
        int size = 4;
        for (byte[] item : items) {
            size += item.length;
        }
        ByteBuffer out = start(code, 4 + size).putInt(size).putInt(items.size());
        items.forEach(out::put);
        return out.array();
    }

    private static ByteBuffer start(int code, int length) {
        return ByteBuffer.allocate(1 + length).put((byte) code);
    }
}
