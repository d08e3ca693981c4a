package io.ngrid.spi.selector;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigInteger;
import java.time.Instant;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Reads the AMQP type system in place. Unlike a decoder, it allocates nothing for what it skips, and never allocates by a declared size. Every
 * method throws {@link IllegalArgumentException} for malformed input.
 */
public final class Cursor {
    /** The result of {@link #scalar} for a list, map, array, decimal or described value. */
    public static final Object OTHER = new Object();

    /** The format code of null. */
    public static final int NULL = 0x40;

    /** The maximum depth of lists, maps, arrays and described values within a section. */
    public static final int MAX_NESTING = 100;

    private static final int DESCRIBED = 0;
    private static final int EMPTY_LIST = 0x45;

    private static final BitSet CODES = new BitSet();

    static {
        String defined = "404142434445505152535455566061707172737480818283849498a0a1a3b0b1b3c0c1d0d1e0f0";
        for (byte code : HexFormat.of().parseHex(defined)) {
            CODES.set(code & 0xff);
        }
    }

    private final byte[] bytes;
    private final int maxNesting;
    private final long maxValues;
    private int position;
    private int limit;
    private long values;

    /** Reads a range of an array. */
    public Cursor(byte[] bytes, int from, int to) {
        this(bytes, from, to, MAX_NESTING, Long.MAX_VALUE);
    }

    /** Reads a range of an array, with limits on the depth and on the total number of the values that it skips. */
    public Cursor(byte[] bytes, int from, int to, int maxNesting, long maxValues) {
        this.bytes = bytes;
        this.position = from;
        this.limit = to;
        this.maxNesting = maxNesting;
        this.maxValues = maxValues;
    }

    /** The index of the next byte in the array. */
    public int position() {
        return position;
    }

    /** Whether the range has further bytes. */
    public boolean hasMore() {
        return position < limit;
    }

    /** The format code of the next value. */
    public int peek() {
        require(1);
        return bytes[position] & 0xff;
    }

    /** Whether the code is that of a list. */
    public static boolean isList(int code) {
        return code == EMPTY_LIST || code == 0xc0 || code == 0xd0;
    }

    /** Whether the code is that of a map. */
    public static boolean isMap(int code) {
        return code == 0xc1 || code == 0xd1;
    }

    /** Whether the code is that of a binary. */
    public static boolean isBinary(int code) {
        return code == 0xa0 || code == 0xb0;
    }

    /** Whether the code is that of a string or a symbol. */
    public static boolean isText(int code) {
        return code == 0xa1 || code == 0xb1 || code == 0xa3 || code == 0xb3;
    }

    /** Reads the start of a described value. */
    public @Nullable Object descriptor() {
        if (unsigned(1) != DESCRIBED) {
            throw malformed("a section has no descriptor");
        }
        return scalar();
    }

    /** Reads the start of a list, a map or null, and returns the number of values that follow. */
    public int enter() {
        int code = (int) unsigned(1);
        if (code == NULL || code == EMPTY_LIST) {
            return 0;
        }
        unsigned(sizeWidth(code));
        return length(code);
    }

    /** Skips a binary, string or symbol, and returns the length of its content, which ends at the new position. */
    public int content() {
        int length = length((int) unsigned(1));
        position += length;
        return length;
    }

    /** Reads a value without decoding it. */
    public byte[] encoded() {
        int start = position;
        skip();
        return Arrays.copyOfRange(bytes, start, position);
    }

    /**
     * Reads a value as a Boolean, Integer, Long, BigInteger (only an ulong), Float, Double, String, Instant, UUID or byte array, or as
     * {@link #OTHER}.
     */
    public @Nullable Object scalar() {
        int code = peek();
        if (isText(code) || isBinary(code)) {
            int length = content();
            return isText(code)
                    ? new String(bytes, position - length, length, UTF_8)
                    : Arrays.copyOfRange(bytes, position - length, position);
        }
        position++;
        return switch (code) {
            case NULL -> null;
            case 0x41 -> true;
            case 0x42 -> false;
            case 0x56 -> Boolean.valueOf(unsigned(1) != 0);
            case 0x50, 0x60 -> Integer.valueOf((int) unsigned(fixedWidth(code)));
            case 0x51, 0x54, 0x61, 0x71 -> Integer.valueOf((int) signed(fixedWidth(code)));
            case 0x43, 0x52, 0x70 -> Long.valueOf(unsigned(fixedWidth(code)));
            case 0x55, 0x81 -> Long.valueOf(signed(fixedWidth(code)));
            case 0x44, 0x53, 0x80 -> ulong(unsigned(fixedWidth(code)));
            case 0x72 -> Float.valueOf(Float.intBitsToFloat((int) unsigned(4)));
            case 0x82 -> Double.valueOf(Double.longBitsToDouble(unsigned(8)));
            case 0x73 -> character((int) unsigned(4));
            case 0x83 -> Instant.ofEpochMilli(unsigned(8));
            case 0x98 -> new UUID(unsigned(8), unsigned(8));
            default -> {
                position--;
                skip();
                yield OTHER;
            }
        };
    }

    private static BigInteger ulong(long bits) {
        return bits < 0 ? new BigInteger(Long.toUnsignedString(bits)) : BigInteger.valueOf(bits);
    }

    private static String character(int codePoint) {
        boolean valid = Character.isValidCodePoint(codePoint) && Character.getType(codePoint) != Character.SURROGATE;
        return Character.toString(valid ? codePoint : 0xfffd);
    }

    /** Skips a value, and checks its structure. */
    public void skip() {
        skip(0);
    }

    private void skip(int depth) {
        int inner = depth;
        while (peek() == DESCRIBED) {
            inner = skipDescriptor(inner);
        }
        skipContent((int) unsigned(1), inner);
    }

    private int skipDescriptor(int depth) {
        position++;
        int inner = deeper(depth);
        skip(inner);
        return inner;
    }

    private void skipContent(int code, int depth) {
        count(1);
        if (!CODES.get(code)) {
            throw malformed("0x" + Integer.toHexString(code) + " is not a type");
        }
        int size = code < 0xa0 ? fixedWidth(code) : length(code);
        require(size);
        if (code < 0xc0) {
            position += size;
            return;
        }
        int outer = limit;
        limit = position + size;
        if (code < 0xe0) {
            skipItems(code, deeper(depth));
        } else {
            skipArray(code, deeper(depth));
        }
        if (position != limit) {
            throw malformed("a list, map or array is shorter than its declared size");
        }
        limit = outer;
    }

    private void skipItems(int code, int depth) {
        int count = length(code);
        if (isMap(code) && count % 2 != 0) {
            throw malformed("a map has a key without a value");
        }
        for (int i = 0; i < count; i++) {
            skip(depth);
        }
    }

    private void skipArray(int code, int depth) {
        long count = unsigned(sizeWidth(code));
        int inner = depth;
        while (peek() == DESCRIBED) {
            inner = skipDescriptor(inner);
        }
        int element = (int) unsigned(1);
        // Elements without content, such as true, are all alike, and a few bytes could declare millions of them.
        long distinct = element < 0x50 ? Math.min(count, 1) : count;
        count(count - distinct);
        if (count > bytes.length) {
            throw malformed("an array has more elements than the message has bytes");
        }
        for (long left = distinct; left > 0; left--) {
            skipContent(element, inner);
        }
    }

    private void count(long further) {
        values += further;
        if (values > maxValues) {
            throw malformed("there are more than " + maxValues + " values");
        }
    }

    private int deeper(int depth) {
        if (depth == maxNesting) {
            throw malformed("values are nested more than " + maxNesting + " levels deep");
        }
        return depth + 1;
    }

    private static int fixedWidth(int code) {
        return code < 0x50 ? 0 : 1 << ((code >> 4) - 5);
    }

    private static int sizeWidth(int code) {
        return (code & 0x10) == 0 ? 1 : 4;
    }

    private int length(int code) {
        long length = unsigned(sizeWidth(code));
        require(length);
        return (int) length;
    }

    private long signed(int width) {
        int shift = Long.SIZE - width * Byte.SIZE;
        return (unsigned(width) << shift) >> shift;
    }

    private long unsigned(int width) {
        require(width);
        long value = 0;
        for (int i = 0; i < width; i++) {
            value = (value << 8) | (bytes[position++] & 0xff);
        }
        return value;
    }

    private void require(long length) {
        if (length > limit - position) {
            throw malformed("a value is longer than what contains it");
        }
    }

    /** Returns the exception for a problem at the current position. */
    public IllegalArgumentException malformed(String problem) {
        return new IllegalArgumentException(problem + ", at byte " + position);
    }
}
