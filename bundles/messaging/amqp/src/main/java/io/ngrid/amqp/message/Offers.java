package io.ngrid.amqp.message;

import io.ngrid.amqp.link.Refusal;
import io.ngrid.api.Delivery;
import io.ngrid.api.OfferOptions;
import io.ngrid.spi.Digests;
import io.ngrid.spi.selector.MessageIds;
import java.time.Duration;
import java.util.Map;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.jspecify.annotations.Nullable;

/** Derives the options of an offer from the fields of a message. */
final class Offers {
    /** The time to live of a message that can never be delivered in time. It is stored all the same, so that it counts as expired. */
    static final Duration NO_TIME = Duration.ofMillis(1);

    private static final long MAX_TTL_MILLIS = Duration.ofDays(3_660).toMillis();

    private Offers() {}

    static OfferOptions options(Message message, boolean deduplicateById, long now) {
        OfferOptions options = OfferOptions.NONE.withDuplicateOmitted().withPriority(message.priority());
        String group = message.text(Section.GROUP_ID);
        if (group != null && !group.isEmpty()) {
            int max = OfferOptions.MAX_ORDERING_KEY;
            options = options.withOrderingKey(group.length() <= max ? group : Digests.shorten(group, max, group));
        }
        String key = deduplicationKey(message, deduplicateById);
        return withTimes(key == null ? options : options.withDeduplicationKey(key), message, now);
    }

    private static @Nullable String deduplicationKey(Message message, boolean byId) {
        String key = keyProperty(message.properties());
        if (key != null && key.equals(message.properties().get(Messages.INHERITED_KEY))) {
            key = null;
        }
        Object id = message.field(Section.MESSAGE_ID);
        return key == null && byId && key(id) != null ? MessageIds.messageId(id) : key;
    }

    /** The deduplication key in a message's application properties, even if it is inherited. */
    static @Nullable String keyProperty(Map<String, Object> properties) {
        String key = key(properties.get(Messages.DEDUPLICATION_KEY));
        return key != null ? key : key(properties.get("_AMQ_DUPL_ID"));
    }

    /** An empty value is no key, because it would make unrelated messages duplicates of each other. */
    private static @Nullable String key(@Nullable Object value) {
        return "".equals(value) || (value instanceof byte[] bytes && bytes.length == 0) ? null : Headers.text(value);
    }

    private static OfferOptions withTimes(OfferOptions options, Message message, long now) {
        long delay = Schedule.delay(message, now);
        if (delay > Delivery.MAX_DELAY.toMillis()) {
            throw new Refusal(
                    AmqpError.INVALID_FIELD,
                    "A delivery delay of " + delay + " ms is not allowed. The maximum is " + Delivery.MAX_DELAY.toDays()
                            + " days.");
        }
        long ttl = Message.millis(message.header(Section.TTL));
        long expiry = Message.millis(message.field(Section.EXPIRY_TIME));
        // The expiry time is negative if a client has added a time to live such as Long.MAX_VALUE to its clock.
        long left = Math.min(ttl > 0 ? ttl : Long.MAX_VALUE, expiry > 0 ? Schedule.until(expiry, now) : Long.MAX_VALUE);
        long extension = Schedule.lifeExtension(message.properties());
        if (extension > 0 && left <= MAX_TTL_MILLIS) {
            left = extension + (ttl > 0 ? ttl : left); // the time before a commit does not count either
        }
        if (left <= delay) {
            return options.withTimeToLive(NO_TIME);
        }
        OfferOptions delayed = delay == 0 ? options : options.withDelay(Duration.ofMillis(delay));
        return left > MAX_TTL_MILLIS ? delayed : delayed.withTimeToLive(Duration.ofMillis(left));
    }
}
