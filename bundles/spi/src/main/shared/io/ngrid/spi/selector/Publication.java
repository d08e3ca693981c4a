package io.ngrid.spi.selector;

import io.ngrid.api.Names;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An application's element before it is published, with the values that an AMQP consumer will see at its first delivery. It must agree with
 * the server's conversion of stored elements, which {@code PublicationTest} checks.
 *
 * @param message the payload, if that is an AMQP message. Headers replace its standard fields, but not its application properties
 */
public record Publication(
        Map<String, String> headers, @Nullable String orderingKey, int priority, MessageContent message)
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
                header == null
                        ? Objects.requireNonNullElse(message.get(name), Condition.UNDETERMINED)
                        : MessageIds.messageId(MessageIds.parse(header));
            case "JMSCorrelationID" ->
                header == null ? message.get(name) : MessageIds.correlationId(MessageIds.parse(header));
            case "JMSType" -> header == null ? message.get(name) : header;
            case "JMSReplyTo" -> header == null ? message.get(name) : replyAddress(header);
            case "JMSXGroupID" -> orderingKey == null ? message.get(name) : orderingKey;
            case "JMSPriority" -> Integer.valueOf(priority);
            case "JMSDeliveryMode" -> "PERSISTENT";
            case "JMSExpiration" -> Long.valueOf(0);
            case "JMSRedelivered" -> Boolean.FALSE;
            case "JMSXDeliveryCount" -> Long.valueOf(1);
            case "JMSTimestamp", "JMSDeliveryTime", "JMSDestination", "JMSXGroupSeq", "JMSXUserID" -> message.get(name);
            default -> {
                Object own = message.get(name);
                yield own == null ? header : own;
            }
        };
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
