package io.ngrid.node.command;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes this bundle's binary formats, which {@link ByteReader} reads. Content is written twice: the first pass only
 * counts bytes, so that the array is allocated once and bodies are copied once.
 */
public final class ByteWriter {
    /** Maximum size of a list of byte arrays or strings. */
    public static final int MAX_COUNT = 1 << 20;

    /** Maximum length of a string in UTF-8 bytes. */
    public static final int MAX_STRING = 1 << 16;

    private final byte @Nullable [] buffer; // null during the counting pass
    private int position;

    private ByteWriter(byte @Nullable [] buffer) {
        this.buffer = buffer;
    }

    /**
     * Encodes content into a new array.
     *
     * @param content called twice; must write the same bytes both times
     */
    public static byte[] encode(Consumer<ByteWriter> content) {
        byte[] bytes = new byte[size(content)];
        ByteWriter writer = new ByteWriter(bytes);
        content.accept(writer);
        if (writer.position != bytes.length) {
            throw new IllegalStateException("counted " + bytes.length + " bytes, wrote " + writer.position);
        }
        return bytes;
    }

    /** Returns the length that {@link #encode} would produce, without copying the content. */
    public static int size(Consumer<ByteWriter> content) {
        ByteWriter counter = new ByteWriter(null);
        content.accept(counter);
        return counter.position;
    }

    /** Writes an unsigned byte. */
    public void u8(int value) {
        if (buffer != null) {
            buffer[position] = (byte) value;
        }
        position++;
    }

    /** Writes a boolean as one byte. */
    public void bool(boolean value) {
        u8(value ? 1 : 0);
    }

    /** Writes a number as 1 to 10 groups of 7 bits, least significant first. */
    public void varint(long value) {
        long rest = value;
        while ((rest & ~0x7FL) != 0) {
            u8((int) (rest & 0x7F | 0x80));
            rest >>>= 7;
        }
        u8((int) rest);
    }

    /** Writes a UUID in 16 bytes. */
    public void uuid(UUID value) {
        fixed(value.getMostSignificantBits());
        fixed(value.getLeastSignificantBits());
    }

    /** Writes a big-endian 8-byte number. */
    public void fixed(long value) {
        for (int shift = 56; shift >= 0; shift -= 8) {
            u8((int) (value >>> shift));
        }
    }

    /** Writes a length-prefixed array. */
    public void bytes(byte[] value) {
        slice(Slice.of(value));
    }

    /** Writes the same format as {@link #bytes}. */
    void slice(Slice value) {
        varint(value.length());
        if (buffer != null) {
            System.arraycopy(value.data(), value.from(), buffer, position, value.length());
        }
        position = Math.addExact(position, value.length());
    }

    /** Writes a presence flag, then the array if there is one. */
    public void optionalBytes(byte @Nullable [] value) {
        bool(value != null);
        if (value != null) {
            bytes(value);
        }
    }

    /** Writes a string of at most {@link #MAX_STRING} bytes in UTF-8. */
    public void string(String value) {
        if (buffer == null && value.length() <= MAX_STRING && isAscii(value)) {
            varint(value.length());
            position = Math.addExact(position, value.length());
            return;
        }
        byte[] utf8 = value.getBytes(StandardCharsets.UTF_8);
        if (utf8.length > MAX_STRING) {
            throw new IllegalArgumentException(
                    "a string of " + utf8.length + " bytes is too long; allowed: " + MAX_STRING);
        }
        bytes(utf8);
    }

    /** Every write is measured several times, so its names are counted without encoding them. */
    private static boolean isAscii(String value) {
        for (int i = 0; i < value.length(); i++) {
            if (value.charAt(i) >= 0x80) {
                return false;
            }
        }
        return true;
    }

    /** Writes an error message as a string. It can quote names and settings of any length, so it is truncated if necessary. */
    public void message(String text) {
        boolean fits = text.getBytes(StandardCharsets.UTF_8).length <= MAX_STRING;
        string(fits ? text : text.substring(0, MAX_STRING / 4) + "... (truncated)");
    }

    /** Writes a presence flag, then the string if there is one. */
    public void optionalString(@Nullable String value) {
        bool(value != null);
        if (value != null) {
            string(value);
        }
    }

    /** Writes delta-encoded numbers, so that an ascending run takes about one byte per number. */
    public void longs(List<Long> values) {
        varint(values.size());
        long previous = 0;
        for (long value : values) {
            varint(value - previous);
            previous = value;
        }
    }

    /** Writes at most {@link #MAX_COUNT} strings. */
    public void strings(List<String> values) {
        count(values.size());
        for (String value : values) {
            string(value);
        }
    }

    /** Writes at most {@link #MAX_COUNT} byte arrays. */
    public void arrays(List<byte[]> values) {
        count(values.size());
        for (int i = 0; i < values.size(); i++) { // on the hot path, so avoid an iterator
            bytes(values.get(i));
        }
    }

    /** Writes the number of bodies, their lengths, and then their concatenated bytes. */
    void elements(PackedBodies elements) {
        count(elements.count());
        int[] bounds = elements.bounds();
        for (int i = 0; i < elements.count(); i++) {
            varint((long) bounds[i + 1] - bounds[i]);
        }
        int length = (int) elements.bytes();
        if (buffer != null) {
            System.arraycopy(elements.data(), bounds[0], buffer, position, length);
        }
        position = Math.addExact(position, length);
    }

    private void count(int count) {
        if (count > MAX_COUNT) {
            throw new IllegalArgumentException("a list of " + count + " is too long; allowed: " + MAX_COUNT);
        }
        varint(count);
    }
}
