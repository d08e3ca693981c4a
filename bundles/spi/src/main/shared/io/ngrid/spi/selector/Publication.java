package io.ngrid.spi.selector;

import io.ngrid.api.Names;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An application's element before it is published, with the values that an AMQP consumer will see at its first delivery. It must agree with
 * the server's conversion of stored elements, which {@code PublicationTest} checks.
 *
 * @param mayBeMessage whether the payload may be an AMQP message, whose own fields and properties are not known here
 */
public record Publication(
        Map<String, String> headers, @Nullable String orderingKey, int priority, boolean mayBeMessage)
        implements Selectable {
    /** The codec whose elements are whole AMQP messages. */
    public static final String MESSAGE_CODEC = "ngrid.amqp";

    /** The first byte of the attachment with which the AMQP server stores a message. Selectors see that message instead of the headers. */
    public static final byte MESSAGE_ATTACHMENT = (byte) 0xa1;

    @Override
    public @Nullable Object property(String name) {
        String header = headers.get(name);
        return switch (name) {
            // Otherwise the ID contains the element's sequence in the subscription.
            case "JMSMessageID" ->
                header == null ? Condition.UNDETERMINED : MessageIds.messageId(MessageIds.parse(header));
            case "JMSCorrelationID" ->
                header == null ? unlessInMessage(null) : MessageIds.correlationId(MessageIds.parse(header));
            case "JMSType" -> header == null ? unlessInMessage(null) : header;
            case "JMSReplyTo" -> header == null ? unlessInMessage(null) : replyAddress(header);
            case "JMSXGroupID" -> orderingKey == null ? unlessInMessage(null) : orderingKey;
            case "JMSPriority" -> Integer.valueOf(priority);
            case "JMSDeliveryMode" -> "PERSISTENT";
            case "JMSExpiration" -> Long.valueOf(0);
            case "JMSRedelivered" -> Boolean.FALSE;
            case "JMSXDeliveryCount" -> Long.valueOf(1);
            case "JMSTimestamp", "JMSDeliveryTime" -> unlessInMessage(0L);
            case "JMSDestination", "JMSXGroupSeq", "JMSXUserID" -> unlessInMessage(null);
            default -> unlessInMessage(header);
        };
    }

    private @Nullable Object unlessInMessage(@Nullable Object value) {
        return mayBeMessage ? Condition.UNDETERMINED : value;
    }

    /** Only the server decodes the escapes in a name. */
    private static Object replyAddress(String name) {
        if (Names.isTemporary(name)) {
            return name;
        }
        return name.contains("_x") ? Condition.UNDETERMINED : Names.unqualified(name);
    }

    @Override
    public boolean isUntyped() {
        return true;
    }
}
