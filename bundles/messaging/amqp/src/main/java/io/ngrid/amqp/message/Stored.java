package io.ngrid.amqp.message;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An element that is about to become a message.
 *
 * @param earlierAttempts the deliveries that have failed, or 1 if there were only some that cost no attempt
 * @param dead whether the element is known to be a dead letter
 * @param exempt whether it is known never to expire, as after a redrive
 */
@SuppressWarnings("ArrayRecordComponent") // It only carries arguments, and is never compared.
record Stored(
        String queue,
        long sequence,
        byte[] payload,
        Optional<byte[]> attachment,
        Map<String, String> headers,
        Optional<String> orderingKey,
        int priority,
        Optional<Duration> timeToLive,
        int earlierAttempts,
        boolean dead,
        boolean exempt) {
    /**
     * The cluster counts a time to live from the commit, so an element outlives the expiry time of its message by the latency of the offer. Up to
     * this time to live, that is the likely reason for a late delivery.
     */
    private static final Duration SHORT_LIFE = Duration.ofMillis(100);

    private static final long MAX_UINT = 0xffff_ffffL;

    Message toMessage(String codec, long now) {
        Attachment.Restored sent =
                attachment.map(bytes -> Attachment.restore(bytes, payload)).orElse(null);
        if (sent == null) {
            return ofApplication(codec);
        }
        Sections sections = timeToLive.isPresent() ? Schedule.withExtendedLife(sent.sections()) : sent.sections();
        List<byte[]> header = sections.encodedFields(Section.HEADER, Section.DELIVERY_COUNT + 1);
        if (timeToLive.isPresent() && (dead || exempt || hasOutlived(sections, timeToLive.get(), now))) {
            header.set(Section.TTL, Encoded.none());
            sections = withoutExpiryTime(sections);
        }
        boolean expired = !dead && !exempt && timeToLive.equals(Optional.of(Offers.NO_TIME));
        return new Message(counted(sections, header), sent.origin(), false, expired);
    }

    /** The cluster delivers an element after its time only if it is a dead letter, or was redriven or moved. A JMS client would drop it. */
    private static boolean hasOutlived(Sections sections, Duration timeToLive, long now) {
        long expiry = expiryTime(sections);
        return expiry != 0 && expiry <= now && timeToLive.compareTo(SHORT_LIFE) > 0;
    }

    private static long expiryTime(Sections sections) {
        return Message.millis(sections.fields(Section.PROPERTIES)[Section.EXPIRY_TIME]);
    }

    private static Sections withoutExpiryTime(Sections sections) {
        if (expiryTime(sections) == 0) {
            return sections;
        }
        List<byte[]> fields = sections.encodedFields(Section.PROPERTIES, 0);
        fields.set(Section.EXPIRY_TIME, Encoded.none());
        return sections.with(Section.PROPERTIES, fields);
    }

    /**
     * The options of the offer take precedence, even if the payload is a message that the application has forwarded. Publishers predict the
     * result with {@link io.ngrid.spi.selector.Publication}.
     */
    private Message ofApplication(String codec) {
        Sections whole = codec.equals(Messages.AMQP) ? wholeMessage() : null;
        Sections sections = whole != null ? whole : Sections.of(body(codec));
        sections = Headers.addTo(sections, headers, orderingKey.orElse(null), "ID:ngrid:" + queue + ":" + sequence);
        List<byte[]> header = sections.encodedFields(Section.HEADER, Section.DELIVERY_COUNT + 1);
        long ttl = dead || exempt ? 0 : timeToLive.map(Duration::toMillis).orElse(0L);
        header.set(Section.DURABLE, Encoded.bool(true));
        header.set(Section.PRIORITY, Encoded.ubyte(priority));
        header.set(Section.TTL, ttl == 0 || ttl > MAX_UINT ? Encoded.none() : Encoded.uint(ttl));
        return new Message(counted(sections, header), null, true, false);
    }

    /** Null if the payload was written with another codec. It is then delivered as bytes. */
    private @Nullable Sections wholeMessage() {
        try {
            return withoutExpiryTime(Sections.of(payload).without(Section.DELIVERY_ANNOTATIONS));
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private byte[] body(String codec) {
        return Body.isTextCodec(codec) && Body.isUtf8(payload)
                ? Encoded.section(Section.VALUE.code, Encoded.string(payload))
                : Encoded.section(Section.DATA.code, Encoded.binary(payload));
    }

    private Sections counted(Sections sections, List<byte[]> header) {
        header.set(Section.FIRST_ACQUIRER, Encoded.bool(earlierAttempts == 0 && !dead));
        header.set(Section.DELIVERY_COUNT, Encoded.uint(earlierAttempts));
        return marked(sections.with(Section.HEADER, header));
    }

    private static Sections marked(Sections sections) {
        Map<String, Object> properties = sections.entries(Section.APPLICATION_PROPERTIES);
        String key = Offers.keyProperty(properties);
        // A gap that was copied from a received message does not concern the next consumer.
        Sections own =
                properties.containsKey(Messages.MISSED) ? sections.withProperty(Messages.MISSED, null) : sections;
        own = Schedule.removed(own, properties);
        return key == null ? own : own.withProperty(Messages.INHERITED_KEY, Encoded.string(key));
    }
}
