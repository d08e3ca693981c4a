package io.ngrid.amqp.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Names;
import io.ngrid.api.OfferOptions;
import io.ngrid.spi.selector.Condition;
import io.ngrid.spi.selector.MessageContent;
import io.ngrid.spi.selector.Publication;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.qpid.proton.amqp.Binary;
import org.apache.qpid.proton.amqp.UnsignedInteger;
import org.apache.qpid.proton.amqp.messaging.AmqpValue;
import org.apache.qpid.proton.amqp.messaging.ApplicationProperties;
import org.junit.jupiter.api.Test;

/** A publisher sees an element as the consumers of its subscriptions will. */
class PublicationTest {
    private static final List<String> NAMES = List.of(
            "JMSMessageID",
            "JMSCorrelationID",
            "JMSType",
            "JMSDestination",
            "JMSReplyTo",
            "JMSPriority",
            "JMSDeliveryMode",
            "JMSTimestamp",
            "JMSExpiration",
            "JMSDeliveryTime",
            "JMSRedelivered",
            "JMSXDeliveryCount",
            "JMSXGroupID",
            "JMSXGroupSeq",
            "JMSXUserID",
            "region");
    private static final List<String> VALUES = List.of(
            "",
            "7",
            "true",
            "ID:a",
            "ID:AMQP_UUID:0-0-0-0-A",
            "ID:AMQP_UUID:wrong",
            "ID:AMQP_ULONG:+07",
            "ID:AMQP_ULONG:18446744073709551615",
            "ID:AMQP_BINARY:0a",
            "ID:AMQP_STRING:a",
            "ID:AMQP_STRING:ID:AMQP_ULONG:1",
            "ID:AMQP_NO_PREFIX:a",
            "topic:replies",
            "orders_x2F_eu",
            Names.ofTemporary(new UUID(1, 2)));

    /** The value that a publisher has for the ID, which contains the sequence. */
    private static final Object UNDETERMINED =
            published(OfferOptions.NONE, MessageContent.NONE).property("JMSMessageID");

    private static Publication published(OfferOptions options, MessageContent message) {
        return new Publication(options.headers(), options.orderingKey().orElse(null), options.priority(), message);
    }

    private static List<OfferOptions> options() {
        List<OfferOptions> all = new ArrayList<>();
        all.add(OfferOptions.NONE);
        all.add(OfferOptions.NONE
                .withPriority(9)
                .withOrderingKey("key")
                .withDelay(Duration.ofMinutes(1))
                .withTimeToLive(Duration.ofHours(1)));
        NAMES.forEach(name -> VALUES.forEach(value -> all.add(OfferOptions.NONE.withHeader(name, value))));
        return all;
    }

    @Test
    void hasTheValuesOfTheDeliveredMessage() {
        for (OfferOptions options : options()) {
            Publication publication = published(options, MessageContent.NONE);
            Message delivered = Samples.offered(options);
            assertThat(publication.isUntyped()).isEqualTo(delivered.isUntyped());
            for (String name : NAMES) {
                String header = options.headers().get(name);
                boolean unknown = (name.equals("JMSMessageID") && header == null)
                        || (name.equals("JMSReplyTo") && "orders_x2F_eu".equals(header));
                assertThat(publication.property(name))
                        .as("%s with %s", name, options.headers())
                        .isEqualTo(unknown ? UNDETERMINED : delivered.property(name));
            }
        }
    }

    @Test
    void hasTheValuesOfAMessageInThePayload() {
        byte[] payload = Samples.encode(
                Samples.fields(fields -> {
                    fields.setMessageId("id");
                    fields.setCorrelationId("correlation");
                    fields.setSubject("type");
                    fields.setTo("to");
                    fields.setReplyTo("replies");
                    fields.setCreationTime(new Date(Samples.NOW));
                    fields.setAbsoluteExpiryTime(new Date(Samples.NOW + 1));
                    fields.setGroupId("group");
                    fields.setGroupSequence(UnsignedInteger.ONE);
                    fields.setUserId(new Binary(new byte[] {'u'}));
                }),
                new ApplicationProperties(Map.of("region", "eu")));
        MessageContent content = MessageContent.of(payload, 0, payload.length);
        for (OfferOptions options : options()) {
            Message delivered = delivered(payload, options);
            for (String name : NAMES) {
                boolean unknown = name.equals("JMSReplyTo")
                        && "orders_x2F_eu".equals(options.headers().get(name));
                assertThat(published(options, content).property(name))
                        .as("%s with %s", name, options.headers())
                        .isEqualTo(unknown ? UNDETERMINED : delivered.property(name));
            }
        }
    }

    @Test
    void neverContradictsADamagedMessageOrAPropertyThatTheServerChanges() {
        Map<String, Object> properties =
                Map.of("region", "eu", "AMQ_SCHEDULED_DELAY", 5, Messages.MISSED, 1, Messages.DEDUPLICATION_KEY, "k");
        byte[] intact = Samples.encode(
                Samples.fields(fields -> fields.setSubject("type")),
                new ApplicationProperties(properties),
                new AmqpValue("text"));
        List<String> names = new ArrayList<>(NAMES);
        names.addAll(properties.keySet());
        names.add(Messages.INHERITED_KEY);
        OfferOptions options = OfferOptions.NONE.withHeader("region", "us");
        for (int position = 0; position < intact.length; position++) {
            for (int change : new int[] {0, 1, 2, 3, 5, 0x10, -1, -2}) {
                byte[] payload = intact.clone();
                payload[position] = (byte) (payload[position] + change);
                Publication publication = published(options, MessageContent.of(payload, 0, payload.length));
                Message delivered = delivered(payload, options);
                for (String name : names) {
                    assertThat(publication.property(name))
                            .as("%s after adding %d to byte %d", name, change, position)
                            .isIn(UNDETERMINED, delivered.property(name));
                }
            }
        }
    }

    private static Message delivered(byte[] payload, OfferOptions options) {
        return Samples.stored(new Messages.Element(payload, options), Messages.AMQP, 0, false, Samples.NOW);
    }

    @Test
    void matchesWheneverTheDeliveredMessageDoes() {
        OfferOptions options = OfferOptions.NONE.withHeader("n", "5");
        List<String> predicates = List.of(
                "JMSMessageID = 'ID:ngrid:q:7'",
                "JMSMessageID <> 'ID:ngrid:q:7'",
                "JMSMessageID IS NULL",
                "JMSMessageID NOT LIKE 'ID:%'",
                "JMSMessageID NOT IN ('a')",
                "(JMSMessageID = 'a' OR n = 6) = FALSE",
                "(NOT JMSMessageID = 'a') = TRUE",
                "n = 5",
                "n > 5",
                "missing = 1");
        for (String left : predicates) {
            for (String right : predicates) {
                for (String form : List.of("L AND R", "L OR R", "NOT (L AND R)", "NOT (L OR NOT (R))")) {
                    String text = form.replaceAll("\\bL\\b", left).replaceAll("\\bR\\b", right);
                    Condition condition = Condition.parse(text);
                    boolean delivered = condition.matches(Samples.offered(options));
                    if (delivered || !text.contains("JMSMessageID")) {
                        assertThat(condition.matches(published(options, MessageContent.NONE)))
                                .as(text)
                                .isEqualTo(delivered);
                    }
                }
            }
        }
    }
}
