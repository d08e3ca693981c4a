package io.ngrid.amqp.message;

import io.ngrid.api.Names;
import io.ngrid.spi.gateway.GatewayNode;
import io.ngrid.spi.selector.Cursor;
import io.ngrid.spi.selector.MessageIds;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Converts between the properties of a message and the text headers of an element. */
final class Headers {
    private static final String MESSAGE_ID = "JMSMessageID";
    private static final String CORRELATION_ID = "JMSCorrelationID";
    private static final String TYPE = "JMSType";
    static final String REPLY_TO = "JMSReplyTo";

    /** How clients without JMS state the kind of a destination. */
    private static final Pattern PREFIXED = Pattern.compile("(?s)(queue|topic):(?://)?+(.+)");

    /** The largest name or value that the cluster stores as a header. A longer property is only in the message. */
    static final int MAX_BYTES = 65_536;

    private Headers() {}

    /** The application properties that have a text form, and the standard fields that a worker needs to reply. */
    static Map<String, String> of(Message message) {
        Map<String, String> headers = new LinkedHashMap<>();
        message.properties().forEach((name, value) -> put(headers, name, value));
        put(headers, MESSAGE_ID, message.property(MESSAGE_ID));
        put(headers, CORRELATION_ID, message.property(CORRELATION_ID));
        put(headers, TYPE, message.property(TYPE));
        put(headers, REPLY_TO, replyName(message));
        return headers;
    }

    private static void put(Map<String, String> headers, String name, @Nullable Object value) {
        String text = text(value);
        if (text != null && !name.isEmpty() && fits(name) && fits(text)) {
            headers.put(name, text);
        }
    }

    private static boolean fits(String text) {
        return text.length() <= MAX_BYTES / 3 || text.getBytes(StandardCharsets.UTF_8).length <= MAX_BYTES;
    }

    static @Nullable String text(@Nullable Object value) {
        if (value instanceof byte[] bytes) {
            return "0x" + HexFormat.of().formatHex(bytes);
        }
        return value == null || value.equals(Cursor.OTHER) ? null : value.toString();
    }

    /** The name under which an application in the cluster finds the destination for replies. */
    private static @Nullable String replyName(Message message) {
        String address = message.text(Section.REPLY_TO);
        if (address == null || address.isEmpty()) {
            return null;
        }
        if (Names.isTemporary(address)) {
            return address;
        }
        if (message.annotation(Message.REPLY_TO_TYPE) instanceof Number type) {
            return name(address, type.intValue() == Message.TOPIC);
        }
        Matcher prefixed = PREFIXED.matcher(address);
        return prefixed.matches() ? name(prefixed.group(2), prefixed.group(1).equals("topic")) : name(address, false);
    }

    /** Returns null unless the reply address has both a kind and a prefix. */
    static @Nullable String unprefixedReplyName(GatewayNode node, Message message) {
        String address = message.text(Section.REPLY_TO);
        Addresses.Unprefixed plain = address != null && message.annotation(Message.REPLY_TO_TYPE) instanceof Number type
                ? Addresses.withoutPrefix(node, address, type.intValue() == Message.TOPIC)
                : null;
        return plain == null ? null : name(plain.address(), plain.topic());
    }

    private static String name(String address, boolean topic) {
        String name = Addresses.toName(address);
        return topic ? Names.ofTopic(name) : name;
    }

    /**
     * Writes what an application has offered with an element into its message. Headers replace the standard fields of the message, but not its
     * application properties, whose types they would lose.
     *
     * @param id the message ID, unless the message or the headers have one
     */
    static Sections addTo(Sections message, Map<String, String> headers, @Nullable String group, String id) {
        List<byte[]> fields = message.encodedFields(Section.PROPERTIES, Section.GROUP_ID + 1);
        if (fields.get(Section.MESSAGE_ID)[0] == Cursor.NULL) {
            fields.set(Section.MESSAGE_ID, Encoded.string(id));
        }
        if (group != null) {
            fields.set(Section.GROUP_ID, Encoded.string(group));
        }
        Map<String, String> properties = new LinkedHashMap<>();
        headers.forEach((name, value) -> {
            switch (name) {
                case MESSAGE_ID -> fields.set(Section.MESSAGE_ID, encodeId(value));
                case CORRELATION_ID -> fields.set(Section.CORRELATION_ID, encodeId(value));
                case TYPE -> fields.set(Section.SUBJECT, Encoded.string(value));
                case REPLY_TO -> fields.set(Section.REPLY_TO, Encoded.string(replyAddress(value)));
                default -> properties.put(name, value);
            }
        });
        Sections result = withProperties(message.with(Section.PROPERTIES, fields), properties);
        String replyTo = headers.get(REPLY_TO);
        return replyTo == null ? result : withReplyType(result, replyTo);
    }

    private static byte[] encodeId(String text) {
        Object id = MessageIds.parse(text);
        if (id instanceof UUID uuid) {
            return Encoded.uuid(uuid);
        }
        if (id instanceof BigInteger number) {
            return Encoded.ulong(number.longValue());
        }
        return id instanceof byte[] bytes ? Encoded.binary(bytes) : Encoded.string((String) id);
    }

    private static String replyAddress(String name) {
        return Names.isTemporary(name) ? name : Addresses.toAddress(Names.unqualified(name));
    }

    private static Sections withProperties(Sections message, Map<String, String> added) {
        if (added.isEmpty()) {
            return message;
        }
        List<byte[]> entries = message.encodedEntries(Section.APPLICATION_PROPERTIES);
        Map<String, Object> existing = message.entries(Section.APPLICATION_PROPERTIES);
        added.forEach((name, value) -> {
            if (!existing.containsKey(name)) {
                entries.add(Encoded.string(name));
                entries.add(Encoded.string(value));
            }
        });
        return message.with(Section.APPLICATION_PROPERTIES, entries);
    }

    /** Without the annotation, a JMS client assumes the type of the destination from which it has received the message. */
    private static Sections withReplyType(Sections message, String name) {
        if (message.entries(Section.ANNOTATIONS).containsKey(Message.REPLY_TO_TYPE)) {
            return message;
        }
        int queue = Names.isTemporary(name) ? Message.TEMPORARY_QUEUE : Message.QUEUE;
        List<byte[]> entries = message.encodedEntries(Section.ANNOTATIONS);
        entries.add(Encoded.symbol(Message.REPLY_TO_TYPE));
        entries.add(Encoded.signedByte(Names.isTopic(name) ? Message.TOPIC : queue));
        return message.with(Section.ANNOTATIONS, entries);
    }
}
