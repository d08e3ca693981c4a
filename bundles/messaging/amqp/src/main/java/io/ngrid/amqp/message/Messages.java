package io.ngrid.amqp.message;

import io.ngrid.amqp.link.Refusal;
import io.ngrid.api.Delivery;
import io.ngrid.api.ElementState;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueElement;
import io.ngrid.spi.Digests;
import io.ngrid.spi.gateway.GatewayDelivery;
import io.ngrid.spi.gateway.GatewayNode;
import io.ngrid.spi.selector.Publication;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Converts between messages and the elements of queues that were opened with a raw codec. Usable on any thread; nothing blocks. */
public final class Messages {
    /** The codec whose elements are whole messages. */
    public static final String AMQP = Publication.MESSAGE_CODEC;

    /** The application property whose value is the deduplication key of a message. */
    public static final String DEDUPLICATION_KEY = "NGRID_DEDUP_KEY";

    /** Repeats the key of a delivered message. Frameworks copy properties, and a key that was only copied must not drop the copy. */
    public static final String INHERITED_KEY = "NGRID_DEDUP_INHERITED";

    /** The number of messages that a non-durable subscriber has missed before this one. */
    public static final String MISSED = "NGRID_MISSED";

    /** Why a message has become a dead letter. */
    static final String DEAD_REASON = "NGRID_DEAD_REASON";

    /** The address of the queue in which a message has become a dead letter. */
    static final String DEAD_ORIGIN = "NGRID_DEAD_ORIGIN";

    /** What to offer or publish. */
    @SuppressWarnings("ArrayRecordComponent") // It only carries a result, and is never compared.
    public record Element(byte[] payload, OfferOptions options) {}

    private Messages() {}

    /**
     * Converts a message. Its delay and time to live count from now, so call this right before each attempt to offer it.
     *
     * @param codec the name of the destination's codec
     * @param deduplicateById whether the message ID is the deduplication key of a message that has no other
     * @param origin identifies the sender for subscriptions that exclude their own messages; null if none can
     * @throws Refusal if the codec cannot hold the body, or the delay is too long
     */
    public static Element toElement(Message message, String codec, boolean deduplicateById, @Nullable String origin) {
        return toElement(message, codec, deduplicateById, origin, System.currentTimeMillis());
    }

    static Element toElement(
            Message message, String codec, boolean deduplicateById, @Nullable String origin, long now) {
        OfferOptions options = Offers.options(message, deduplicateById, now);
        UUID sender = origin == null ? null : Digests.of(origin);
        if (codec.equals(AMQP)) {
            return new Element(
                    message.bytes(), options.withAttachment(Attachment.ofWhole(sender), Headers.of(message)));
        }
        Body body = Body.of(message, codec);
        byte[] rest = Attachment.around(message.bytes(), body.gaps, sender);
        return new Element(body.payload, options.withAttachment(rest, Headers.of(message)));
    }

    /** Lets workers find the reply destination of a client that puts a prefix before its addresses; see {@link Addresses#withoutPrefix}. */
    public static OfferOptions withUnprefixedReply(GatewayNode node, Message message, OfferOptions options) {
        String name = Headers.unprefixedReplyName(node, message);
        if (name == null) {
            return options;
        }
        Map<String, String> headers = Headers.of(message);
        headers.put(Headers.REPLY_TO, name);
        return options.withAttachment(options.attachment().orElseThrow(), headers);
    }

    /**
     * Converts a leased element. This succeeds for every element.
     *
     * @param queue the name of its queue
     * @param codec the name of that queue's codec
     * @param deadLetters whether that queue holds the dead letters of another
     */
    public static Message fromElement(String queue, String codec, boolean deadLetters, Delivery<byte[]> delivery) {
        GatewayDelivery history = delivery instanceof GatewayDelivery known ? known : null;
        int repeats = history == null ? 0 : Math.min(1, history.lostDeliveries());
        return new Stored(
                        queue,
                        delivery.sequence(),
                        delivery.element(),
                        delivery.attachment(),
                        delivery.headers(),
                        delivery.orderingKey(),
                        delivery.priority(),
                        delivery.timeToLive(),
                        Math.max(repeats, delivery.attempt() - 1),
                        deadLetters,
                        history != null && history.neverExpires())
                .toMessage(codec, System.currentTimeMillis());
    }

    /** Converts a listed element to the message that its next delivery would be. This succeeds for every element. */
    public static Message fromElement(String queue, String codec, boolean deadLetters, QueueElement<byte[]> element) {
        return new Stored(
                        queue,
                        element.sequence(),
                        element.bytes(),
                        element.attachment(),
                        element.headers(),
                        element.orderingKey(),
                        element.priority(),
                        element.timeToLive(),
                        element.attempts(),
                        element.state() == ElementState.DEAD || deadLetters,
                        false)
                .toMessage(codec, System.currentTimeMillis());
    }
}
