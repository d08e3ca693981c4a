package io.ngrid.spi.selector;

import java.math.BigInteger;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The text form that the AMQP JMS mapping gives to message and correlation IDs. It keeps their type, so different IDs have different texts. */
public final class MessageIds {
    private static final String ID = "ID:";
    private static final String STRING = "ID:AMQP_STRING:";
    private static final String NO_PREFIX = "ID:AMQP_NO_PREFIX:";
    private static final String UUID_TYPE = "ID:AMQP_UUID:";
    private static final String ULONG = "ID:AMQP_ULONG:";
    private static final String BINARY = "ID:AMQP_BINARY:";
    private static final List<String> PREFIXES = List.of(STRING, NO_PREFIX, UUID_TYPE, ULONG, BINARY);

    private MessageIds() {}

    /** The value of {@code JMSMessageID}; null if the ID is absent or has no valid type. */
    public static @Nullable String messageId(@Nullable Object id) {
        return id instanceof String text && !text.startsWith(ID) ? NO_PREFIX + text : correlationId(id);
    }

    /** Like {@link #messageId}, for {@code JMSCorrelationID}. */
    public static @Nullable String correlationId(@Nullable Object id) {
        if (id instanceof String text) {
            return text.startsWith("ID:AMQP_") && PREFIXES.stream().anyMatch(text::startsWith) ? STRING + text : text;
        }
        if (id instanceof UUID) {
            return UUID_TYPE + id;
        }
        if (id instanceof BigInteger || id instanceof Long || id instanceof Integer) {
            return ULONG + id;
        }
        return id instanceof byte[] bytes
                ? BINARY + HexFormat.of().withUpperCase().formatHex(bytes)
                : null;
    }

    /** The String, UUID, BigInteger or byte array that a text stands for. A text that only resembles a typed ID is a string. */
    public static Object parse(String text) {
        String prefix = PREFIXES.stream().filter(text::startsWith).findFirst().orElse("");
        String rest = text.substring(prefix.length());
        try {
            return switch (prefix) {
                case UUID_TYPE -> UUID.fromString(rest);
                case ULONG -> new BigInteger(Long.toUnsignedString(Long.parseUnsignedLong(rest)));
                case BINARY -> HexFormat.of().parseHex(rest);
                default -> rest;
            };
        } catch (IllegalArgumentException e) {
            return text;
        }
    }
}
