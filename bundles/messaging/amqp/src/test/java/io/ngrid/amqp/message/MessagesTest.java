package io.ngrid.amqp.message;

import static io.ngrid.amqp.message.Samples.NOW;
import static io.ngrid.amqp.message.Samples.annotation;
import static io.ngrid.amqp.message.Samples.data;
import static io.ngrid.amqp.message.Samples.decode;
import static io.ngrid.amqp.message.Samples.encode;
import static io.ngrid.amqp.message.Samples.fields;
import static io.ngrid.amqp.message.Samples.message;
import static io.ngrid.amqp.message.Samples.stored;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.message.Messages.Element;
import io.ngrid.api.AmqpMessage;
import io.ngrid.api.OfferOptions;
import io.ngrid.spi.Digests;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.qpid.jms.provider.amqp.message.AmqpMessageIdHelper;
import org.apache.qpid.proton.amqp.Binary;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.amqp.UnsignedByte;
import org.apache.qpid.proton.amqp.UnsignedInteger;
import org.apache.qpid.proton.amqp.UnsignedLong;
import org.apache.qpid.proton.amqp.messaging.AmqpSequence;
import org.apache.qpid.proton.amqp.messaging.AmqpValue;
import org.apache.qpid.proton.amqp.messaging.ApplicationProperties;
import org.apache.qpid.proton.amqp.messaging.Data;
import org.apache.qpid.proton.amqp.messaging.DeliveryAnnotations;
import org.apache.qpid.proton.amqp.messaging.Footer;
import org.apache.qpid.proton.amqp.messaging.Header;
import org.apache.qpid.proton.amqp.messaging.Properties;
import org.apache.qpid.proton.message.ProtonJMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@SuppressWarnings("JavaUtilDate") // Proton-J's type for timestamps
class MessagesTest {
    private static final AmqpValue TEXT = new AmqpValue("tea");

    private static Element element(String codec, Object... sections) {
        return Messages.toElement(message(sections), codec, false, null, NOW);
    }

    private static OfferOptions options(Object... sections) {
        return element("ngrid.amqp", sections).options();
    }

    private static Properties type(String contentType) {
        return fields(fields -> fields.setContentType(Symbol.valueOf(contentType)));
    }

    private static Properties expiring(long millis) {
        return fields(fields -> fields.setAbsoluteExpiryTime(new Date(NOW + millis)));
    }

    private static Header ttl(long millis) {
        Header header = new Header();
        header.setTtl(UnsignedInteger.valueOf(millis));
        return header;
    }

    private static ApplicationProperties property(String name, Object value) {
        return new ApplicationProperties(Map.of(name, value));
    }

    static Stream<Arguments> heldBodies() {
        Data euro = data((byte) 0xe2, (byte) 0x82);
        return Stream.of(
                arguments("string", "", List.of(new AmqpValue("thé")), "thé"),
                arguments("string", "", List.of(new AmqpValue("x".repeat(300))), "x".repeat(300)),
                arguments("string", "", List.of(new AmqpValue("")), ""),
                arguments("string", "", List.of(new AmqpValue(null)), ""),
                arguments("string", "", List.of(), ""),
                arguments("string", "text/plain", List.of(euro, data(), data((byte) 0xac)), "€"),
                arguments("string", "text/plain; charset=\"ISO-8859-1\"", List.of(data((byte) 0xe9)), "é"),
                arguments("json", "", List.of(new AmqpValue("{\"a\": 1}")), "{\"a\": 1}"),
                arguments("json", "application/json;charset=utf-8", List.of(data("[1]".getBytes(UTF_8))), "[1]"),
                arguments("bytes", "", List.of(data((byte) 'a'), data((byte) 'b')), "ab"),
                arguments("bytes", "", List.of(new AmqpValue(new Binary(new byte[] {'a'}))), "a"),
                arguments("bytes", "", List.of(TEXT), "tea"),
                arguments("bytes", "application/x-java-serialized-object", List.of(data((byte) 'a')), "a"),
                arguments("kryo", "", List.of(data((byte) 'a')), "a"),
                arguments("xml", "", List.of(TEXT), "tea"));
    }

    @ParameterizedTest
    @MethodSource("heldBodies")
    void storesTheBodyAsThePayloadAndRestoresEveryOtherByte(
            String codec, String contentType, List<Object> body, String payload) {
        List<Object> sections =
                new ArrayList<>(List.of(annotation("x-opt-a", 1), type(contentType), property("n", (short) 3)));
        sections.addAll(body);
        sections.add(new Footer(Map.of(Symbol.valueOf("hash"), 5L)));
        byte[] kept = encode(sections.toArray());
        sections.add(0, new DeliveryAnnotations(Map.of(Symbol.valueOf("hop"), 1)));

        assertThat(element(codec, sections.toArray()).payload()).asString(UTF_8).isEqualTo(payload);
        for (String each : List.of(codec, "ngrid.amqp")) {
            Message delivered = stored(element(each, sections.toArray()), each, 0, false, NOW);
            assertThat(delivered.sections().without(Section.HEADER).bytes()).isEqualTo(kept);
        }
    }

    static Stream<Arguments> refusedBodies() {
        return Stream.of(
                arguments("string", "", new AmqpValue(Map.of("a", 1)), "a map"),
                arguments("bytes", "", new AmqpSequence(List.of(1)), "a list"),
                arguments("bytes", "", new AmqpValue(5), "neither text nor bytes"),
                arguments("string", "", data((byte) 0xff), "not UTF-8"),
                arguments("string", "text/plain;charset=none", data((byte) 1), "character set none"),
                arguments("kryo", "application/x-java-serialized-object", data((byte) 1), "Java object"),
                arguments("kryo", "", TEXT, "cannot hold text"),
                arguments("json", "", TEXT, "not JSON"),
                arguments("json", "", new AmqpValue(null), "not JSON"));
    }

    @ParameterizedTest
    @MethodSource("refusedBodies")
    void refusesABodyThatTheCodecCannotHold(String codec, String contentType, Object body, String reason) {
        assertThatThrownBy(() -> element(codec, type(contentType), body))
                .isInstanceOf(Refusal.class)
                .hasMessageContainingAll("codec " + codec, reason);
        assertThat(element("ngrid.amqp", type(contentType), body).payload()).isEqualTo(encode(type(contentType), body));
    }

    @Test
    void readsTheStoredFormatOfTheFirstRelease() {
        byte[] attachment = HexFormat.of().parseHex("a100" + "00000001" + "0000000500000003" + "005377a103");
        assertThat(element("string", TEXT).options().attachment().orElseThrow()).isEqualTo(attachment);
        assertThat(Digests.of("").toString()).isEqualTo("e3b0c442-98fc-1c14-9afb-f4c8996fb924");
    }

    @Test
    void ignoresAnAttachmentThatDoesNotFitThePayload() {
        OfferOptions ofTea = element("string", TEXT).options();
        for (OfferOptions options : List.of(ofTea, OfferOptions.NONE.withAttachment(new byte[0], Map.of()))) {
            for (String text : List.of("", "te", "coffee")) {
                Message delivered = stored(new Element(text.getBytes(UTF_8), options), "string", 0, false, NOW);
                assertThat(((AmqpValue) decode(delivered).getBody()).getValue()).isEqualTo(text);
            }
        }
    }

    @Test
    void rewritesOnlyTheCountsOfTheHeader() {
        Header header = ttl(60_000);
        header.setDurable(true);
        header.setPriority(UnsignedByte.valueOf((byte) 200));
        header.setDeliveryCount(UnsignedInteger.valueOf(9));
        Element element = element("string", header, TEXT);
        assertThat(element.options().priority()).isEqualTo(9);
        assertThat(options(TEXT).priority()).isEqualTo(4);
        for (int attempts : new int[] {0, 1, 300}) {
            header.setDeliveryCount(UnsignedInteger.valueOf(attempts));
            header.setFirstAcquirer(attempts == 0);
            assertThat(decode(stored(element, "string", attempts, false, NOW)).getHeader())
                    .hasToString(header.toString());
        }
    }

    @Test
    void showsAllPropertiesAsTextHeaders() {
        Map<String, Object> properties = new HashMap<>(Map.of(
                "int",
                -7,
                "flag",
                true,
                "ulong",
                UnsignedLong.valueOf(-1),
                "time",
                new Date(0),
                "char",
                'c',
                "float",
                1.5f,
                "binary",
                new Binary(new byte[] {1}),
                "list",
                List.of(1),
                "",
                "unnamed",
                "long",
                "x".repeat(5_000)));
        properties.put("null", null);
        Properties fields = fields(each -> {
            each.setMessageId("ID:1");
            each.setCorrelationId("c");
            each.setSubject("order");
            each.setReplyTo("replies/eu");
        });
        assertThat(options(fields, new ApplicationProperties(properties)).attachmentHeaders())
                .containsAllEntriesOf(Map.of(
                        "JMSMessageID",
                        "ID:1",
                        "JMSCorrelationID",
                        "c",
                        "JMSType",
                        "order",
                        "JMSReplyTo",
                        "replies_x2F_eu"))
                .containsAllEntriesOf(Map.of(
                        "int",
                        "-7",
                        "flag",
                        "true",
                        "ulong",
                        "18446744073709551615",
                        "time",
                        "1970-01-01T00:00:00Z",
                        "char",
                        "c",
                        "float",
                        "1.5",
                        "binary",
                        "0x01",
                        "long",
                        "x".repeat(5_000)))
                .hasSize(12);
        assertThat(options(annotation("x-opt-jms-reply-to", (byte) 1), fields).attachmentHeaders())
                .containsEntry("JMSReplyTo", "topic:replies_x2F_eu");
        assertThat(options(fields(each -> each.setReplyTo("topic://news"))).attachmentHeaders())
                .containsEntry("JMSReplyTo", "topic:news");
    }

    @Test
    void idsHaveTheTextOfQpidJmsAndKeepTheirTypeInAReply() {
        for (Object id : List.of(
                "plain", "ID:a", "ID:AMQP_UUID:x", new UUID(1, 2), UnsignedLong.valueOf(-2), new Binary(new byte[] {-85
                }))) {
            Map<String, String> headers = options(fields(fields -> {
                        fields.setMessageId(id);
                        fields.setCorrelationId(id);
                    }))
                    .attachmentHeaders();
            assertThat(headers)
                    .containsEntry("JMSMessageID", AmqpMessageIdHelper.toMessageIdString(id))
                    .containsEntry("JMSCorrelationID", AmqpMessageIdHelper.toCorrelationIdString(id));
            for (String text : headers.values()) {
                Message reply = Samples.offered(OfferOptions.NONE.withHeader("JMSCorrelationID", text));
                assertThat(decode(reply).getCorrelationId()).isEqualTo(id);
            }
        }
    }

    @Test
    void deliversAnApplicationsElementWithItsOptions() {
        OfferOptions options = OfferOptions.NONE
                .withHeader("region", "eu")
                .withHeader("JMSReplyTo", "topic:a_x2F_b")
                .withOrderingKey("k")
                .withPriority(8)
                .withTimeToLive(Duration.ofSeconds(5));
        byte[] text = AmqpMessage.codec().encode(AmqpMessage.ofText("1"));
        Map.of("json", new byte[] {'1'}, "ngrid.amqp", text).forEach((codec, payload) -> {
            ProtonJMessage message = decode(stored(new Element(payload, options), codec, 2, false, NOW));
            assertThat(((AmqpValue) message.getBody()).getValue()).isEqualTo("1");
            assertThat(message.getApplicationProperties().getValue()).isEqualTo(Map.of("region", "eu"));
            assertThat(message.getMessageAnnotations().getValue())
                    .isEqualTo(Map.of(Symbol.valueOf("x-opt-jms-reply-to"), (byte) 1));
            assertThat(List.of(message.getMessageId(), message.getGroupId(), message.getReplyTo(), message.isDurable()))
                    .isEqualTo(List.of("ID:ngrid:q:7", "k", "a/b", true));
            assertThat(new long[] {message.getPriority(), message.getTtl(), message.getDeliveryCount()})
                    .containsExactly(8, 5_000, 2);
        });
        for (String codec : List.of("bytes", "kryo", "string", "ngrid.amqp")) {
            Message message = stored(new Element(new byte[] {-1}, OfferOptions.NONE), codec, 0, false, NOW);
            assertThat(((Data) decode(message).getBody()).getValue()).isEqualTo(new Binary(new byte[] {-1}));
        }
    }

    @Test
    void takesTheShorterTimeToLiveAndTheDelay() {
        assertThat(options(ttl(5_000), expiring(3_000)).timeToLive()).contains(Duration.ofSeconds(3));
        assertThat(options(ttl(2_000), expiring(3_000)).timeToLive()).contains(Duration.ofSeconds(2));
        assertThat(options(ttl(0), expiring(-NOW)).timeToLive()).isEmpty();
        assertThat(options(expiring(Long.MAX_VALUE - NOW)).timeToLive()).isEmpty();
        assertThat(options(expiring(Long.MAX_VALUE)).timeToLive())
                .as("an expiry time that has overflowed")
                .isEmpty();
        assertThat(options(annotation("x-opt-delivery-time", NOW + 700)).delay())
                .hasMillis(700);
        assertThat(options(annotation("x-opt-delivery-time", new Date(NOW + 700)))
                        .delay())
                .hasMillis(700);
        assertThat(options(annotation("x-opt-delivery-time", Long.MIN_VALUE)).delay())
                .isZero();
        assertThat(options(annotation("x-opt-delivery-delay", 300)).delay()).hasMillis(300);
        assertThatThrownBy(() -> options(
                        annotation("x-opt-delivery-delay", Duration.ofDays(367).toMillis())))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining("366 days");
    }

    @Test
    void acceptsButNeverDeliversAMessageWithoutTimeLeft() {
        for (Element element : List.of(
                element("ngrid.amqp", expiring(-5)),
                element("ngrid.amqp", ttl(500), annotation("x-opt-delivery-delay", 500)))) {
            assertThat(element.options().delay()).isZero();
            assertThat(element.options().timeToLive()).contains(Duration.ofMillis(1));
            assertThat(stored(element, "ngrid.amqp", 0, false, NOW).isExpired()).isTrue();
        }
    }

    @Test
    void aDeadOrRedrivenElementDoesNotLookExpired() {
        Element element = element("string", ttl(1_000), expiring(1_000), TEXT);
        assertThat(decode(stored(element, "string", 0, false, NOW + 999)).getExpiryTime())
                .isEqualTo(NOW + 1_000);
        for (Message late :
                List.of(stored(element, "string", 0, true, NOW), stored(element, "string", 0, false, NOW + 1_000))) {
            assertThat(late.isExpired()).isFalse();
            assertThat(decode(late).getExpiryTime()).isZero();
            assertThat(decode(late).getTtl()).isZero();
        }
        Message slow = stored(element("ngrid.amqp", expiring(20)), "ngrid.amqp", 0, false, NOW + 25);
        assertThat(decode(slow).getExpiryTime()).isEqualTo(NOW + 20);
    }

    @Test
    void everyGroupHasItsOwnOrderingKey() {
        assertThat(options(fields(fields -> fields.setGroupId(""))).orderingKey())
                .isEmpty();
        String start = "😀".repeat(128);
        assertThat(Stream.of(start, start + "a", start + "b")
                        .map(group -> options(fields(fields -> fields.setGroupId(group)))
                                .orderingKey()
                                .orElseThrow()))
                .startsWith(start)
                .doesNotHaveDuplicates();
    }

    @Test
    void deduplicatesByAPropertyOrTheMessageId() {
        Properties id = fields(fields -> fields.setMessageId("ID:1"));
        assertThat(options(id).deduplicationKey()).isEmpty();
        assertThat(options(property("_AMQ_DUPL_ID", "")).deduplicationKey()).isEmpty();
        assertThat(options(property("_AMQ_DUPL_ID", new Binary(new byte[] {1}))).deduplicationKey())
                .contains("0x01");
        assertThat(options(new ApplicationProperties(Map.of("_AMQ_DUPL_ID", "a", "NGRID_DEDUP_KEY", "b")))
                        .deduplicationKey())
                .contains("b");
        assertThat(Messages.toElement(message(id), "ngrid.amqp", true, null)
                        .options()
                        .deduplicationKey())
                .contains("ID:1");
        assertThat(Messages.toElement(message(TEXT), "ngrid.amqp", true, null)
                        .options()
                        .deduplicationKey())
                .isEmpty();
        OfferOptions both = Messages.toElement(message(id, property("_AMQ_DUPL_ID", "a")), "ngrid.amqp", true, null)
                .options();
        assertThat(both.deduplicationKey()).contains("a");
        assertThat(both.isDuplicateOmitted()).isTrue();
    }
}
