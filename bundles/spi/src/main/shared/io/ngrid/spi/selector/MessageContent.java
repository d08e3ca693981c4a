package io.ngrid.spi.selector;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What selectors see of an AMQP message that an application publishes as the payload of an element. Immutable. */
public final class MessageContent {
    /** The content of a payload that is no message. */
    public static final MessageContent NONE = new MessageContent(true);

    private static final MessageContent UNKNOWN = new MessageContent(false);

    // The descriptors of the sections.
    private static final int HEADER = 0x70;
    private static final int ANNOTATIONS = 0x72;
    private static final int PROPERTIES = 0x73;
    private static final int APPLICATION_PROPERTIES = 0x74;
    private static final int DATA = 0x75;
    private static final int SEQUENCE = 0x76;
    private static final int VALUE = 0x77;
    private static final int FOOTER = 0x78;

    private final boolean known;
    private final @Nullable Object[] fields = new Object[12];
    private final Map<String, Object> annotations = new HashMap<>();
    private final Map<String, Object> properties = new HashMap<>();

    private MessageContent(boolean known) {
        this.known = known;
    }

    /**
     * Reads a payload of the codec {@value Publication#MESSAGE_CODEC}, without decoding its body. If it is malformed or has an unusual
     * encoding, all values are undetermined.
     */
    public static MessageContent of(byte[] bytes, int from, int to) {
        if (from == to || bytes[from] != 0) { // every section starts with a descriptor
            return NONE;
        }
        MessageContent content = new MessageContent(true);
        try {
            return content.read(bytes, new Cursor(bytes, from, to)) ? content : UNKNOWN;
        } catch (IllegalArgumentException malformed) {
            return UNKNOWN;
        }
    }

    private boolean read(byte[] bytes, Cursor in) {
        int previous = 0;
        while (in.hasMore()) {
            int section = in.descriptor() instanceof BigInteger code && code.bitLength() < 8 ? code.intValue() : 0;
            if (!follows(section, previous) || !accepts(section, in.peek())) {
                return false;
            }
            int start = in.position();
            in.skip();
            Cursor value = new Cursor(bytes, start, in.position());
            if (section == PROPERTIES) {
                for (int i = 0, count = Math.min(value.enter(), fields.length); i < count; i++) {
                    fields[i] = value.scalar();
                }
            } else if (section == ANNOTATIONS || section == APPLICATION_PROPERTIES) {
                readEntries(value, section == ANNOTATIONS ? annotations : properties);
            }
            previous = section;
        }
        return true;
    }

    private static boolean follows(int section, int previous) {
        if (previous >= DATA && section != FOOTER) {
            return section == previous && section != VALUE;
        }
        return section > previous && section >= HEADER && section <= FOOTER;
    }

    private static boolean accepts(int section, int format) {
        return format == Cursor.NULL
                || switch (section) {
                    case VALUE -> true;
                    case DATA -> Cursor.isBinary(format);
                    case HEADER, PROPERTIES, SEQUENCE -> Cursor.isList(format);
                    default -> Cursor.isMap(format);
                };
    }

    private static void readEntries(Cursor in, Map<String, Object> entries) {
        for (int left = in.enter(); left > 0; left -= 2) {
            Object key = in.scalar();
            Object value = in.scalar();
            if (key instanceof String name && value != null) {
                entries.put(name, value);
            }
        }
    }

    /** The value of a standard field or an application property; null if it is absent. */
    @Nullable
    Object get(String name) {
        if (!known) {
            return Condition.UNDETERMINED;
        }
        return switch (name) {
            case "JMSMessageID" -> MessageIds.messageId(fields[0]);
            case "JMSXUserID" ->
                fields[1] instanceof byte[] user && user.length > 0 ? new String(user, StandardCharsets.UTF_8) : null;
            case "JMSDestination" -> text(fields[2]);
            case "JMSType" -> text(fields[3]);
            case "JMSReplyTo" -> text(fields[4]);
            case "JMSCorrelationID" -> MessageIds.correlationId(fields[5]);
            case "JMSTimestamp" -> millis(fields[9]);
            case "JMSDeliveryTime" -> millis(annotations.getOrDefault("x-opt-delivery-time", fields[9]));
            case "JMSXGroupID" -> text(fields[10]);
            case "JMSXGroupSeq" -> fields[11] instanceof Number number ? Integer.valueOf(number.intValue()) : null;
            default ->
                !properties.isEmpty() && isChangedAtDelivery(name) ? Condition.UNDETERMINED : properties.get(name);
        };
    }

    /** The AMQP server removes the properties that schedule a message, and maintains its own. */
    private static boolean isChangedAtDelivery(String name) {
        return name.startsWith("NGRID_") || name.contains("Q_SCHED");
    }

    private static @Nullable String text(@Nullable Object value) {
        return value instanceof String text ? text : null;
    }

    private static Long millis(@Nullable Object value) {
        if (value instanceof Instant time) {
            return time.toEpochMilli();
        }
        return value instanceof Number number ? (long) number.doubleValue() : 0L;
    }
}
