package io.ngrid.node.command;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads the encodings of {@link ByteWriter} from untrusted input. Malformed input causes only IllegalArgumentException,
 * and every length is checked against the remaining bytes before memory is allocated.
 */
public final class ByteReader {
    /** Maximum sequence of an operation. Leaves headroom, so that arithmetic on sequences cannot overflow. */
    public static final long MAX_SEQUENCE = 1L << 62;

    private final byte[] buffer;
    private final int limit;
    private int position;

    /** The list items that may still be read. The readers of one message share it. */
    private final long[] itemsLeft;

    public ByteReader(byte[] buffer) {
        this(Slice.of(buffer));
    }

    /** Creates a reader that refuses more than this number of list items, each of which takes far more heap than input. */
    public ByteReader(byte[] buffer, long maxItems) {
        this(Slice.of(buffer), new long[] {maxItems});
    }

    ByteReader(Slice range) {
        this(range, new long[] {Long.MAX_VALUE});
    }

    private ByteReader(Slice range, long[] itemsLeft) {
        this.buffer = range.data();
        this.position = range.from();
        this.limit = range.to();
        this.itemsLeft = itemsLeft;
    }

    /** Returns a reader for a part of the same message. */
    public ByteReader nested(byte[] part) {
        return new ByteReader(Slice.of(part), itemsLeft);
    }

    private int items(long count) {
        itemsLeft[0] -= Math.max(0, count);
        if (itemsLeft[0] < 0) {
            throw new IllegalArgumentException("too many items in one message, before byte " + position);
        }
        return (int) count;
    }

    public int remaining() {
        return limit - position;
    }

    /** Checks that no bytes remain. */
    public void end() {
        if (remaining() != 0) {
            throw new IllegalArgumentException(remaining() + " trailing bytes at byte " + position);
        }
    }

    /** Reads the leading version byte of a format and checks it. */
    public void version(String format, int expected) {
        int version = u8();
        if (version != expected) {
            throw new IllegalArgumentException(format + " has version " + version + ", expected " + expected);
        }
    }

    /** Reads an unsigned byte. */
    public int u8() {
        if (position >= limit) {
            throw truncated(1);
        }
        return buffer[position++] & 0xFF;
    }

    public boolean bool() {
        int value = u8();
        if (value > 1) {
            throw new IllegalArgumentException(value + " is not a boolean, at byte " + (position - 1));
        }
        return value == 1;
    }

    public long varint() {
        long value = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            int next = u8();
            if (shift == 63 && next > 1) {
                break;
            }
            value |= (next & 0x7FL) << shift;
            if (next < 0x80) {
                return value;
            }
        }
        throw new IllegalArgumentException("a number is longer than 64 bits, at byte " + (position - 1));
    }

    /** Reads a varint that must fit in an int. */
    public int integer() {
        long value = varint();
        if (value != (int) value) {
            throw new IllegalArgumentException(value + " is out of range, before byte " + position);
        }
        return (int) value;
    }

    /** Reads an operation sequence, from 1 to {@link #MAX_SEQUENCE}. */
    public long sequence() {
        return checkSequence(varint());
    }

    /** Reads a list of operation sequences. */
    public List<Long> sequences() {
        List<Long> values = longs();
        for (long value : values) {
            checkSequence(value);
        }
        return values;
    }

    private long checkSequence(long value) {
        if (value < 1 || value > MAX_SEQUENCE) {
            throw new IllegalArgumentException(value + " is not a valid operation sequence, before byte " + position);
        }
        return value;
    }

    public UUID uuid() {
        return new UUID(fixed(), fixed());
    }

    /** Reads a big-endian 8-byte number. */
    public long fixed() {
        long value = 0;
        for (int i = 0; i < 8; i++) {
            value = value << 8 | u8();
        }
        return value;
    }

    public byte[] bytes() {
        return take(length(Integer.MAX_VALUE));
    }

    public byte @Nullable [] optionalBytes() {
        return bool() ? bytes() : null;
    }

    public @Nullable String optionalString() {
        return bool() ? string() : null;
    }

    public String string() {
        int length = length(ByteWriter.MAX_STRING);
        ByteBuffer utf8 = ByteBuffer.wrap(buffer, position, length);
        position += length;
        // This constructor is much faster than a decoder, but replaces malformed input.
        String text = new String(buffer, position - length, length, StandardCharsets.UTF_8);
        if (text.indexOf('\uFFFD') < 0) {
            return text;
        }
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(utf8).toString();
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("a string is not UTF-8, before byte " + position, e);
        }
    }

    public List<Long> longs() {
        int count = items(length(Integer.MAX_VALUE));
        if (count == 0) {
            return Collections.emptyList();
        }
        List<Long> values = new ArrayList<>(count);
        long previous = 0;
        for (int i = 0; i < count; i++) {
            previous += varint();
            values.add(previous);
        }
        return values;
    }

    public List<String> strings() {
        return list(length(ByteWriter.MAX_COUNT), ByteReader::string);
    }

    public List<byte[]> arrays() {
        int count = items(length(ByteWriter.MAX_COUNT));
        List<byte[]> values = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            values.add(bytes());
        }
        return values;
    }

    /** Reads {@code count} items, each of which takes at least one byte. */
    public <T> List<T> list(long count, Function<ByteReader, T> item) {
        List<T> items = new ArrayList<>(items(Math.clamp(count, 0, remaining())));
        for (long i = 0; i < count; i++) {
            items.add(item.apply(this));
        }
        return items;
    }

    /** Reads a one-byte code and returns the constant that has it. */
    public <T> T constant(String kind, T[] constants, ToIntFunction<T> codeOf) {
        int code = u8();
        for (T constant : constants) {
            if (codeOf.applyAsInt(constant) == code) {
                return constant;
            }
        }
        throw new IllegalArgumentException("unknown " + kind + " code " + code);
    }

    /** Reads one or more bodies without copying them. */
    PackedBodies elements() {
        int count = items(length(ByteWriter.MAX_COUNT));
        if (count == 0) {
            throw new IllegalArgumentException("empty list of elements, before byte " + position);
        }
        int[] bounds = new int[count + 1];
        long end = 0;
        for (int i = 1; i <= count; i++) {
            end += length(Integer.MAX_VALUE);
            if (end > remaining()) {
                throw truncated(end);
            }
            bounds[i] = (int) end;
        }
        for (int i = 0; i <= count; i++) {
            bounds[i] += position;
        }
        position += (int) end;
        return new PackedBodies(buffer, bounds);
    }

    /** Reads a length in bytes, or a count of items that take at least one byte each. */
    private int length(int max) {
        long length = varint();
        if (length < 0 || length > max) {
            throw new IllegalArgumentException("a length of " + length + " is not allowed, before byte " + position);
        }
        if (length > remaining()) {
            throw truncated(length);
        }
        return (int) length;
    }

    private byte[] take(int length) {
        byte[] value = new byte[length];
        System.arraycopy(buffer, position, value, 0, length);
        position += length;
        return value;
    }

    private IllegalArgumentException truncated(long needed) {
        return new IllegalArgumentException(
                "cut short at byte " + position + ": " + needed + " needed, " + remaining() + " available");
    }

    /** Like {@link #bytes}, but shares the buffer. */
    Slice slice() {
        int length = length(Integer.MAX_VALUE);
        position += length;
        return new Slice(buffer, position - length, position);
    }
}
