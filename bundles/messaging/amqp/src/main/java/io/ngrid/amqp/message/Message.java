package io.ngrid.amqp.message;

import io.ngrid.amqp.link.Refusal;
import io.ngrid.api.OfferOptions;
import io.ngrid.spi.Digests;
import io.ngrid.spi.selector.Cursor;
import io.ngrid.spi.selector.MessageIds;
import io.ngrid.spi.selector.Selectable;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.jspecify.annotations.Nullable;

/** An encoded AMQP message whose structure has been checked. Its body is never decoded. Immutable, and usable on any thread. */
public final class Message implements Selectable {
    /** The maximum depth of lists, maps, arrays and described values within a section. */
    public static final int MAX_NESTING = Cursor.MAX_NESTING;

    static final String REPLY_TO_TYPE = "x-opt-jms-reply-to";
    static final String DELIVERY_TIME = "x-opt-delivery-time";

    // The types of destinations in the annotations of the JMS mapping.
    static final int QUEUE = 0;
    static final int TOPIC = 1;
    static final int TEMPORARY_QUEUE = 2;
    static final int TEMPORARY_TOPIC = 3;

    private final Sections sections;
    private final @Nullable UUID origin;
    private final boolean untyped;
    private final boolean expired;

    /** Decoded on first use, because most deliveries only need the bytes. A race decodes it twice. */
    private volatile @Nullable Decoded decoded;

    private static final class Decoded {
        final @Nullable Object[] header;
        final @Nullable Object[] fields;
        final Map<String, Object> annotations;
        final Map<String, Object> properties;

        Decoded(Sections sections) {
            header = sections.fields(Section.HEADER);
            fields = sections.fields(Section.PROPERTIES);
            annotations = sections.entries(Section.ANNOTATIONS);
            properties = sections.entries(Section.APPLICATION_PROPERTIES);
        }
    }

    Message(Sections sections, @Nullable UUID origin, boolean untyped, boolean expired) {
        this.sections = sections;
        this.origin = origin;
        this.untyped = untyped;
        this.expired = expired;
    }

    /**
     * Checks the payload of a transfer, in a time proportional to its number of values, and drops its delivery annotations.
     *
     * @param bytes the sections; the message keeps the array, so do not change it
     * @throws Refusal if they are malformed, or nested deeper than {@value #MAX_NESTING} levels
     */
    public static Message parse(byte[] bytes) {
        try {
            return new Message(Sections.of(bytes).without(Section.DELIVERY_ANNOTATIONS), null, false, false);
        } catch (IllegalArgumentException e) {
            throw new Refusal(AmqpError.DECODE_ERROR, "The message is not valid AMQP 1.0: " + e.getMessage() + ".");
        }
    }

    /** Returns a delivery annotation of a message that {@link #parse} has accepted. */
    public static @Nullable Object deliveryAnnotation(byte[] bytes, String name) {
        return Sections.of(bytes).entries(Section.DELIVERY_ANNOTATIONS).get(name);
    }

    /** The encoded sections, which the caller must not change. */
    public byte[] bytes() {
        return sections.bytes();
    }

    /** The number of bytes. */
    public int size() {
        return sections.bytes().length;
    }

    /** The address in the field {@code to}. */
    public @Nullable String to() {
        return text(Section.TO);
    }

    /** Whether a JMS client has marked {@link #to} as a topic, temporary or not; null if the message does not say. */
    public @Nullable Boolean isToTopic() {
        return annotation("x-opt-jms-dest") instanceof Number type
                ? Boolean.valueOf(type.intValue() == TOPIC || type.intValue() == TEMPORARY_TOPIC)
                : null;
    }

    /**
     * Whether this delivery is of a message that had no time left when it was stored. The cluster keeps such an element for a millisecond, in
     * which a waiting consumer can get it. Acknowledge it without sending it.
     */
    public boolean isExpired() {
        return expired;
    }

    /** The time in epoch milliseconds from which a client drops the message, or 0. Without an expiry time, it counts from now. */
    public long expiryMillis() {
        // Neither section with entries is decoded, because every delivery needs this.
        long expiry = millis(sections.fields(Section.PROPERTIES)[Section.EXPIRY_TIME]);
        long ttl = expiry != 0 ? 0 : millis(sections.fields(Section.HEADER)[Section.TTL]);
        return ttl > 0 ? System.currentTimeMillis() + ttl : expiry;
    }

    /** Returns this message as selectors will see it once it has been stored with an origin. */
    public Message from(String sender) {
        return new Message(sections, Digests.of(sender), untyped, expired);
    }

    /** Returns this message with the property {@link Messages#MISSED}. */
    public Message withMissed(long count) {
        return new Message(sections.withProperty(Messages.MISSED, Encoded.signedLong(count)), origin, untyped, expired);
    }

    /** Returns this message with the properties of a dead letter of the queue with the given name. */
    public Message asDeadLetter(String queue, String reason) {
        Sections marked = sections.withProperty(Messages.DEAD_ORIGIN, Encoded.string(Addresses.toAddress(queue)))
                .withProperty(Messages.DEAD_REASON, Encoded.string(reason));
        return new Message(marked, origin, untyped, expired);
    }

    /** Returns this message with a data section and a content type, if its body is text or the queue's codec stores text. */
    public Message withTextAsData(String codec) {
        return new Message(Body.textAsData(sections, codec), origin, untyped, expired);
    }

    /** The {@linkplain Digests#of digest} of the origin with which the message was stored, if any. */
    public @Nullable UUID origin() {
        return origin;
    }

    @Override
    public boolean isUntyped() {
        return untyped;
    }

    /** Shows each value as Qpid JMS does. */
    @Override
    public @Nullable Object property(String name) {
        return switch (name) {
            case "JMSMessageID" -> MessageIds.messageId(field(Section.MESSAGE_ID));
            case "JMSCorrelationID" -> MessageIds.correlationId(field(Section.CORRELATION_ID));
            case "JMSType" -> text(Section.SUBJECT);
            case "JMSDestination" -> to();
            case "JMSReplyTo" -> text(Section.REPLY_TO);
            case "JMSPriority" -> Integer.valueOf(priority());
            case "JMSDeliveryMode" -> Boolean.TRUE.equals(header(Section.DURABLE)) ? "PERSISTENT" : "NON_PERSISTENT";
            case "JMSTimestamp" -> Long.valueOf(millis(field(Section.CREATION_TIME)));
            case "JMSExpiration" -> Long.valueOf(millis(field(Section.EXPIRY_TIME)));
            case "JMSDeliveryTime" -> {
                Object time = annotation(DELIVERY_TIME);
                yield Long.valueOf(millis(time != null ? time : field(Section.CREATION_TIME)));
            }
            case "JMSRedelivered" -> Boolean.valueOf(deliveryCount() > 0);
            case "JMSXDeliveryCount" -> Long.valueOf(deliveryCount() + 1);
            case "JMSXGroupID" -> text(Section.GROUP_ID);
            case "JMSXGroupSeq" ->
                field(Section.GROUP_SEQUENCE) instanceof Number number ? Integer.valueOf(number.intValue()) : null;
            case "JMSXUserID" ->
                field(Section.USER_ID) instanceof byte[] user && user.length > 0
                        ? new String(user, StandardCharsets.UTF_8)
                        : null;
            default -> properties().get(name);
        };
    }

    private long deliveryCount() {
        return header(Section.DELIVERY_COUNT) instanceof Number count ? count.longValue() : 0;
    }

    int priority() {
        return header(Section.PRIORITY) instanceof Number priority
                ? Math.clamp(priority.longValue(), 0, OfferOptions.MAX_PRIORITY)
                : OfferOptions.DEFAULT_PRIORITY;
    }

    /** A time or duration in milliseconds. It is 0 if the value is absent, which is also how JMS and Proton say so. */
    static long millis(@Nullable Object value) {
        if (value instanceof Instant time) {
            return time.toEpochMilli();
        }
        // Through double, which is exact for any real time, and saturates instead of overflowing.
        return value instanceof Number number ? (long) number.doubleValue() : 0;
    }

    Sections sections() {
        return sections;
    }

    @Nullable
    Object header(int index) {
        return decoded().header[index];
    }

    @Nullable
    Object field(int index) {
        return decoded().fields[index];
    }

    @Nullable
    String text(int index) {
        return field(index) instanceof String text ? text : null;
    }

    @Nullable
    Object annotation(String name) {
        return decoded().annotations.get(name);
    }

    Map<String, Object> properties() {
        return decoded().properties;
    }

    private Decoded decoded() {
        Decoded current = decoded;
        if (current == null) {
            current = new Decoded(sections);
            decoded = current;
        }
        return current;
    }
}
