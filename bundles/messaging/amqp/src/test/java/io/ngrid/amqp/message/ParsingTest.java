package io.ngrid.amqp.message;

import static io.ngrid.amqp.message.Samples.data;
import static io.ngrid.amqp.message.Samples.encode;
import static io.ngrid.amqp.message.Samples.fields;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.amqp.link.Refusal;
import io.ngrid.api.AmqpMessage;
import io.ngrid.api.CodecException;
import io.ngrid.api.OfferOptions;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.amqp.UnsignedByte;
import org.apache.qpid.proton.amqp.UnsignedLong;
import org.apache.qpid.proton.amqp.messaging.AmqpSequence;
import org.apache.qpid.proton.amqp.messaging.AmqpValue;
import org.apache.qpid.proton.amqp.messaging.ApplicationProperties;
import org.apache.qpid.proton.amqp.messaging.Header;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Covers both readers of messages: the server's, and that of the codec {@code ngrid.amqp}. */
class ParsingTest {
    private static AmqpMessage read(Object... sections) {
        return AmqpMessage.codec().decode(Samples.message(sections).bytes());
    }

    private static Object nested(int depth) {
        Object value = "x";
        for (int i = 0; i < depth; i++) {
            value = List.of(value);
        }
        return value;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a10161", // no descriptor
                "00537940", // unknown section
                "0053774000537740", // two values
                "005375a00000537045", // header after the body
                "005370a100", // header that is a string
                "005377b07fffffff", // binary of 2 GiB
                "005377d0000000047fffffff", // list with 2 billion items
                "005377f0000000057fffffff40", // array of 2 billion nulls
                "005377c1020140", // key without a value
                "005377c003014040", // list that is shorter than its size
                "00537746" // unknown type
            })
    void refusesAMalformedMessage(String hex) {
        assertThatThrownBy(() -> Message.parse(HexFormat.of().parseHex(hex)))
                .isInstanceOfSatisfying(
                        Refusal.class,
                        refusal -> assertThat(refusal.condition()).hasToString("amqp:decode-error"));
    }

    @Test
    void limitsNesting() {
        assertThat(read(new AmqpValue(nested(Message.MAX_NESTING))).body()).isEqualTo(nested(Message.MAX_NESTING));
        byte[] descriptors = Arrays.copyOf(new byte[] {0, 0x53, 0x77}, 1_000_000);
        for (byte[] deep : List.of(encode(new AmqpValue(nested(Message.MAX_NESTING + 1))), descriptors)) {
            assertThatThrownBy(() -> Message.parse(deep))
                    .isInstanceOf(Refusal.class)
                    .hasMessageContaining("100 levels");
            assertThatThrownBy(() -> AmqpMessage.codec().decode(deep).body()).isInstanceOf(CodecException.class);
        }
        byte[] nulls = HexFormat.of().parseHex("005377f0000000057fffffff40");
        assertThatThrownBy(() -> AmqpMessage.codec().decode(nulls).body()).isInstanceOf(CodecException.class);
    }

    @Test
    void acceptsSymbolicDescriptors() {
        byte[] bytes = HexFormat.of()
                .parseHex("00a310" + HexFormat.of().formatHex("amqp:data:binary".getBytes(UTF_8)) + "a00161");
        assertThat(Messages.toElement(Message.parse(bytes), "bytes", false, null)
                        .payload())
                .containsExactly('a');
        assertThat(AmqpMessage.codec().decode(bytes).text()).contains("a");
    }

    @Test
    void theCodecReadsEveryKindOfBody() {
        List<Object> same = List.of(
                true,
                (byte) -1,
                (short) -2,
                -3,
                70_000,
                -4L,
                1L << 40,
                1.5f,
                2.5,
                'c',
                "é",
                new UUID(1, 2),
                List.of(),
                Map.of("a", 1));
        assertThat(read(new AmqpSequence(same.subList(0, 3)), new AmqpSequence(same.subList(3, same.size())))
                        .body())
                .isEqualTo(same);
        List<Object> others = List.of(
                UnsignedByte.valueOf((byte) -1),
                UnsignedLong.valueOf(3),
                new Boolean[] {true, true, true},
                new String[] {"a"});
        assertThat(read(new AmqpValue(others)).body())
                .isEqualTo(List.of((short) 255, BigInteger.valueOf(3), List.of(true, true, true), List.of("a")));
        assertThat(read(data((byte) 'a'), data((byte) 'b')).text()).contains("ab");
        assertThat(read(data((byte) 0xe9)).text()).isEmpty();
        assertThat(read(
                                fields(fields -> fields.setContentType(Symbol.valueOf("text/plain;charset=latin1"))),
                                data((byte) 0xe9))
                        .text())
                .contains("é");
        assertThat(read(new Header()).body()).isNull();
        assertThat(AmqpMessage.ofBytes(new byte[] {1}).body()).isEqualTo(new byte[] {1});
    }

    @Test
    void aDamagedMessageIsRefusedOrDelivered() {
        List<byte[]> seeds = List.of(
                        new AmqpValue("[1]"), data((byte) 1), new AmqpValue(Map.of("a", List.of(3, new Integer[] {1, 2
                        }))))
                .stream()
                .map(body -> encode(
                        new Header(),
                        Samples.annotation("x-opt-delivery-delay", 5),
                        fields(fields -> {
                            fields.setMessageId("m");
                            fields.setReplyTo("topic://r");
                            fields.setGroupId("g");
                        }),
                        new ApplicationProperties(Map.of("_AMQ_DUPL_ID", 'c')),
                        body))
                .toList();
        Random random = new Random(1);
        int accepted = 0;
        for (int i = 0; i < 10_000; i++) {
            byte[] bytes = seeds.get(i % seeds.size()).clone();
            for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            }
            accepted += deliver(
                            bytes,
                            List.of("ngrid.amqp", "string", "json", "bytes").get(i % 4))
                    ? 1
                    : 0;
        }
        assertThat(accepted).isBetween(500, 9_500);
    }

    private static boolean deliver(byte[] bytes, String codec) {
        Samples.stored(
                new Messages.Element(bytes, OfferOptions.NONE.withHeader("a", "b")), codec, 0, false, Samples.NOW);
        try {
            var _ = AmqpMessage.codec().decode(bytes).text();
        } catch (CodecException e) {
            assertThat(e).hasMessageContaining("not a valid AMQP message");
        }
        try {
            Message delivered = Samples.stored(
                    Messages.toElement(Message.parse(bytes), codec, true, "o"), codec, 1, false, Samples.NOW);
            assertThat(Message.parse(delivered.bytes()).property("JMSRedelivered"))
                    .isEqualTo(true);
            assertThat(delivered.isUntyped()).isFalse();
            return true;
        } catch (Refusal e) {
            return false;
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0",
                "-1.5e+3",
                "true",
                " \"é\\u00e9\\n\" ",
                "[]",
                "{ }",
                "[null, {\"a\": [[], {}], \"b\" : false}, 1]\n"
            })
    void acceptsJson(String text) {
        assertThat(JsonBodies.firstError(text.getBytes(UTF_8))).isEqualTo(-1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " null",
                "\ufeff1",
                "1\0",
                "\"\\u000İ\"",
                "01",
                "1.",
                "-",
                "1e",
                "tru",
                "\"a",
                "\"\\x\"",
                "\"\\u12\"",
                "\"\n\"",
                "\"\\",
                "[1,]",
                "[,1]",
                "[1}",
                "[1 2]",
                "{\"a\"}",
                "{\"a\":1,}",
                "{a:1}",
                "{\"a\":1,2}",
                "{} {}",
                "1,2",
                "[",
                "[]]"
            })
    void refusesWhatIsNotJson(String text) {
        assertThat(JsonBodies.firstError(text.getBytes(UTF_8))).isNotNegative();
    }

    @Test
    void acceptsJsonBeyondTheDefaultLengthsOfJackson() {
        String text = "{\"" + "n".repeat(50_001) + "\": " + "1".repeat(1_001) + "}";
        assertThat(JsonBodies.firstError(text.getBytes(UTF_8))).isEqualTo(-1);
    }

    @Test
    void locatesAJsonErrorInBytes() {
        assertThat(JsonBodies.firstError("[\"é\";1]".getBytes(UTF_8))).isEqualTo(5);
        assertThat(JsonBodies.firstError("{} {}".getBytes(UTF_8))).isEqualTo(3);
    }

    @Test
    void limitsTheNestingOfJsonLikeTheCodec() {
        assertThat(JsonBodies.firstError(("[".repeat(1_000) + "]".repeat(1_000)).getBytes(UTF_8)))
                .isEqualTo(-1);
        assertThat(JsonBodies.firstError(("[".repeat(1_001) + "]".repeat(1_001)).getBytes(UTF_8)))
                .isNotNegative();
    }
}
