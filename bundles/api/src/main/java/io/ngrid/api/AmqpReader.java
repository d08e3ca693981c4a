package io.ngrid.api;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the body of an AMQP message, once, so that applications and operators can read it on nodes without the AMQP
 * server.
 */
final class AmqpReader {
    static final int DATA = 0x75;
    static final int VALUE = 0x77;
    static final int BINARY = 0xb0;
    static final int STRING = 0xb1;

    private static final int HEADER = 0x70;
    private static final int PROPERTIES = 0x73;
    private static final int SEQUENCE = 0x76;
    private static final int CONTENT_TYPE = 6;
    private static final int MAX_NESTING = 100;

    /** The descriptors in the order of their codes. */
    private static final List<String> SECTIONS = List.of(
            "amqp:header:list",
            "amqp:delivery-annotations:map",
            "amqp:message-annotations:map",
            "amqp:properties:list",
            "amqp:application-properties:map",
            "amqp:data:binary",
            "amqp:amqp-sequence:list",
            "amqp:amqp-value:*",
            "amqp:footer:map");

    private final byte[] bytes;
    private int position;

    /** The elements of an array can have no bytes, so the size of the message does not bound their number. */
    private long valuesLeft;

    AmqpReader(byte[] bytes) {
        this.bytes = bytes;
        this.valuesLeft = 2L * bytes.length;
    }

    void checkSections() {
        while (position < bytes.length) {
            section();
            skip();
        }
    }

    @Nullable
    String contentType() {
        while (position < bytes.length) {
            if (section() == PROPERTIES) {
                return value(0) instanceof List<?> fields
                                && fields.size() > CONTENT_TYPE
                                && fields.get(CONTENT_TYPE) instanceof String type
                        ? type
                        : null;
            }
            skip();
        }
        return null;
    }

    /** Several data sections or sequences are joined. */
    @Nullable
    Object body() {
        ByteArrayOutputStream data = new ByteArrayOutputStream();
        List<@Nullable Object> sequence = new ArrayList<>();
        boolean hasData = false;
        boolean hasSequence = false;
        while (position < bytes.length) {
            int section = section();
            if (section == VALUE) {
                return value(0);
            }
            if (section == DATA) {
                hasData = true;
                data.writeBytes(value(0) instanceof byte[] part ? part : new byte[0]);
            } else if (section == SEQUENCE) {
                hasSequence = true;
                sequence.addAll(value(0) instanceof List<?> part ? part : List.of());
            } else {
                skip();
            }
        }
        if (hasData) {
            return data.toByteArray();
        }
        return hasSequence ? sequence : null;
    }

    private int section() {
        Object descriptor = number(1) == 0 ? value(0) : null;
        int index = descriptor instanceof BigInteger code && code.bitLength() < 8
                ? code.intValue() - HEADER
                : SECTIONS.indexOf(String.valueOf(descriptor));
        if (index < 0 || index >= SECTIONS.size()) {
            throw malformed();
        }
        return HEADER + index;
    }

    private void skip() {
        int code = format(0);
        advance(code < 0xa0 ? fixedWidth(code) : size(code));
    }

    /** Reads a format code. A described value stands for itself. */
    private int format(int depth) {
        int code = (int) number(1);
        while (code == 0) {
            value(depth + 1);
            code = (int) number(1);
        }
        return code;
    }

    private @Nullable Object value(int depth) {
        if (depth > MAX_NESTING) {
            throw malformed();
        }
        return content(format(depth), depth);
    }

    private @Nullable Object content(int code, int depth) {
        if (--valuesLeft < 0 || depth > MAX_NESTING) {
            throw malformed();
        }
        return switch (code) {
            case 0x45 -> new ArrayList<>();
            case 0xa0, BINARY -> take(size(code));
            case 0xa1, STRING, 0xa3, 0xb3 -> new String(take(size(code)), StandardCharsets.UTF_8);
            case 0xc0, 0xd0, 0xe0, 0xf0 -> items(code, depth + 1);
            case 0xc1, 0xd1 -> map(items(code, depth + 1));
            case 0x74, 0x84, 0x94 -> take(fixedWidth(code)); // decimals, for which Java has no type
            case 0x98 -> new UUID(number(8), number(8));
            default -> primitive(code, code < 0x90 ? number(fixedWidth(code)) : 0);
        };
    }

    private @Nullable Object primitive(int code, long bits) {
        return switch (code) {
            case 0x40 -> null;
            case 0x41, 0x42, 0x56 -> Boolean.valueOf(code == 0x41 || bits != 0);
            case 0x51 -> Byte.valueOf((byte) bits);
            case 0x50, 0x61 -> Short.valueOf((short) bits);
            case 0x54 -> Integer.valueOf((byte) bits);
            case 0x60, 0x71 -> Integer.valueOf((int) bits);
            case 0x55 -> Long.valueOf((byte) bits);
            case 0x43, 0x52, 0x70, 0x81 -> Long.valueOf(bits);
            case 0x44, 0x53, 0x80 -> new BigInteger(Long.toUnsignedString(bits));
            case 0x72 -> Float.valueOf(Float.intBitsToFloat((int) bits));
            case 0x82 -> Double.valueOf(Double.longBitsToDouble(bits));
            case 0x73 -> character(bits);
            case 0x83 -> Instant.ofEpochMilli(bits);
            default -> throw malformed();
        };
    }

    private Object character(long codePoint) {
        if (codePoint > Character.MAX_CODE_POINT) {
            throw malformed();
        }
        return codePoint <= Character.MAX_VALUE
                ? Character.valueOf((char) codePoint)
                : Character.toString((int) codePoint);
    }

    private List<@Nullable Object> items(int code, int depth) {
        size(code);
        long count = size(code);
        boolean array = code >= 0xe0;
        int elementCode = array ? format(depth) : 0;
        List<@Nullable Object> items = new ArrayList<>();
        for (long i = 0; i < count; i++) {
            items.add(array ? content(elementCode, depth) : value(depth));
        }
        return items;
    }

    private static Map<@Nullable Object, @Nullable Object> map(List<@Nullable Object> items) {
        Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
        for (int i = 0; i + 1 < items.size(); i += 2) {
            map.put(items.get(i), items.get(i + 1));
        }
        return map;
    }

    private static int fixedWidth(int code) {
        return code < 0x50 ? 0 : 1 << ((code >> 4) - 5);
    }

    private long size(int code) {
        return number((code & 0x10) == 0 ? 1 : 4);
    }

    private long number(int width) {
        long value = 0;
        for (int i = advance(width); i < position; i++) {
            value = (value << 8) | (bytes[i] & 0xff);
        }
        return value;
    }

    private byte[] take(long length) {
        int start = advance(length);
        return Arrays.copyOfRange(bytes, start, position);
    }

    /** Returns the position before the move. */
    private int advance(long length) {
        if (length > bytes.length - position) {
            throw malformed();
        }
        int start = position;
        position += (int) length;
        return start;
    }

    private CodecException malformed() {
        return new CodecException(bytes.length + " bytes are not a valid AMQP message, at byte " + position);
    }
}
