package io.ngrid.management.content;

import io.ngrid.spi.selector.Publication;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The types of a stored AMQP message and of its properties. A node without the AMQP server shows them too, so this reads the server's
 * attachment itself. {@code OperatorTextsTest} checks that both agree.
 */
record MessageTypes(String message, Map<String, String> properties) {
    /** By the value of the annotation {@code x-opt-jms-msg-type}. */
    private static final List<String> JMS_TYPES =
            List.of("Message", "ObjectMessage", "MapMessage", "BytesMessage", "StreamMessage", "TextMessage");

    private static final int HAS_ORIGIN = 1;
    private static final int WHOLE = 2;

    /** Any application can offer an attachment, so a malformed one only has no types. */
    static MessageTypes of(String codec, byte[] body, byte @Nullable [] attachment) {
        try {
            boolean isSent =
                    attachment != null && attachment.length > 1 && attachment[0] == Publication.MESSAGE_ATTACHMENT;
            if (attachment != null && isSent && (attachment[1] & WHOLE) == 0) {
                ByteBuffer in = ByteBuffer.wrap(attachment).position((attachment[1] & HAS_ORIGIN) == 0 ? 2 : 18);
                take(in, 8L * in.getInt()); // the gaps, which are all in the body
                return read(in);
            } else if (isSent || codec.equals(Contents.AMQP)) {
                return read(ByteBuffer.wrap(body));
            }
        } catch (BufferUnderflowException | IndexOutOfBoundsException | IllegalArgumentException e) {
            // It is shown like any other element.
        }
        return new MessageTypes("", new TreeMap<>());
    }

    /** Stops at the body, whose content an attachment lacks. */
    private static MessageTypes read(ByteBuffer in) {
        String jms = "";
        String body = "";
        Map<String, String> properties = new TreeMap<>();
        while (in.hasRemaining() && body.isEmpty()) {
            if (in.get() != 0) {
                throw new IllegalArgumentException("a section has no descriptor");
            }
            boolean symbolic = type(in).equals("symbol");
            ByteBuffer descriptor = value(in);
            switch (symbolic ? text(descriptor) : Integer.toHexString(last(descriptor))) {
                case "72", "amqp:message-annotations:map" -> {
                    for (ByteBuffer map = entries(in); map.hasRemaining(); ) {
                        boolean isType = text(value(map)).equals("x-opt-jms-msg-type")
                                && type(map).equals("byte");
                        int type = last(value(map));
                        jms = isType && type < JMS_TYPES.size() ? JMS_TYPES.get(type) : jms;
                    }
                }
                case "74", "amqp:application-properties:map" -> {
                    for (ByteBuffer map = entries(in); map.hasRemaining(); value(map)) {
                        properties.put(text(value(map)), type(map));
                    }
                }
                case "75", "amqp:data:binary" -> body = "AMQP data";
                case "76", "amqp:amqp-sequence:list" -> body = "AMQP sequence";
                case "77", "amqp:amqp-value:*" -> body = "AMQP " + type(in);
                default -> value(in);
            }
        }
        return new MessageTypes(!jms.isEmpty() ? jms : body.isEmpty() ? "AMQP without a body" : body, properties);
    }

    /** The type of the next value. */
    private static String type(ByteBuffer in) {
        return switch (in.get(in.position()) & 0xff) {
            case 0x40 -> "null";
            case 0x41, 0x42, 0x56 -> "boolean";
            case 0x50 -> "ubyte";
            case 0x60 -> "ushort";
            case 0x43, 0x52, 0x70 -> "uint";
            case 0x44, 0x53, 0x80 -> "ulong";
            case 0x51 -> "byte";
            case 0x61 -> "short";
            case 0x54, 0x71 -> "int";
            case 0x55, 0x81 -> "long";
            case 0x72 -> "float";
            case 0x82 -> "double";
            case 0x73 -> "char";
            case 0x83 -> "timestamp";
            case 0x98 -> "uuid";
            case 0xa0, 0xb0 -> "binary";
            case 0xa1, 0xb1 -> "string";
            case 0xa3, 0xb3 -> "symbol";
            case 0x45, 0xc0, 0xd0 -> "list";
            case 0xc1, 0xd1 -> "map";
            default -> "value";
        };
    }

    /** Reads a map or null, and returns its keys and values. */
    private static ByteBuffer entries(ByteBuffer in) {
        boolean wide = (in.get(in.position()) & 0x10) != 0;
        ByteBuffer map = value(in);
        return map.hasRemaining() ? map.position(wide ? 4 : 1) : map;
    }

    /** Reads a value, and returns its content. A descriptor is skipped. */
    private static ByteBuffer value(ByteBuffer in) {
        ByteBuffer content = in;
        for (int left = 1; left > 0; left--) {
            int code = in.get() & 0xff;
            if (code == 0) {
                left += 2;
            } else if (code < 0xa0) {
                content = take(in, code < 0x50 ? 0 : 1 << ((code >> 4) - 5));
            } else {
                content = take(in, (code & 0x10) == 0 ? in.get() & 0xff : in.getInt());
            }
        }
        return content;
    }

    private static ByteBuffer take(ByteBuffer in, long length) {
        ByteBuffer part = in.slice(in.position(), Math.clamp(length, -1, Integer.MAX_VALUE));
        in.position(in.position() + part.limit());
        return part;
    }

    private static int last(ByteBuffer content) {
        return content.hasRemaining() ? content.get(content.limit() - 1) & 0xff : 0;
    }

    private static String text(ByteBuffer content) {
        return StandardCharsets.UTF_8.decode(content).toString();
    }
}
