package io.ngrid.amqp.selector;

import static io.ngrid.amqp.message.Samples.fields;
import static io.ngrid.amqp.message.Samples.message;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.message.Message;
import io.ngrid.amqp.message.Samples;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.OfferOptions;
import io.ngrid.spi.selector.Condition;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.qpid.proton.amqp.UnsignedInteger;
import org.apache.qpid.proton.amqp.UnsignedLong;
import org.apache.qpid.proton.amqp.messaging.ApplicationProperties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SelectorTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        JMSCorrelationID = 'a'                             | true  | false
        JMSCorrelationID = 'b' OR JMSCorrelationID = 'a'   | true  | true
        x = 1 AND (JMSCorrelationID = 'b')                 | false | true
        JMSCorrelationID = 'a' OR x = 1                    | true  | true
        NOT JMSCorrelationID = 'a'                         | true  | true
        JMSCorrelationID <> 'a'                            | true  | true
        JMSCorrelationID IS NULL                           | true  | true
        JMSCorrelationID LIKE 'c'                          | true  | true
        JMSMessageID = 'a'                                 | true  | true
        """)
    void labelsExcludeOnlyMessagesThatCannotMatch(String text, boolean a, boolean b) {
        assertThat(Selector.parse(text).labels().test("a".hashCode())).isEqualTo(a);
        assertThat(Selector.parse(text).labels().test("b".hashCode())).isEqualTo(b);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        true  | a = 1                      | a=1
        true  | a = 1 AND b = 'x'          | ((b = 'x')) and (1 = a)
        true  | a = 1 OR b = 2 OR c = 3    | c = 3 OR (b = 2 OR a = 1)
        true  | a > 100                    | 100.0 < "a" /* large */
        true  | a IN ('x', 'y')            | a in ('y','x','y')
        true  | a + b = 2 * c              | c * 2 = b + a
        true  | a BETWEEN 1 AND 2          | a >= 1 AND a <= 2
        true  | a LIKE 'x%' AND b IN ('y') | b IN ('y') AND a like 'x%'
        true  | ``                         | true
        false | a = 1                      | A = 1
        false | a = 'x'                    | a = 'X'
        false | a = 'x y'                  | a = 'x  y'
        false | a = 1                      | a = '1'
        false | a = b                      | a = 'b'
        false | a > 1                      | a >= 1
        false | a > 1                      | 1 > a
        false | a - b = 0                  | b - a = 0
        false | a IN ('x', 'y')            | a IN ('x, y')
        false | a IN ('x')                 | a NOT IN ('x')
        false | a LIKE 'x%'                | a LIKE 'y%'
        false | a LIKE 'x%'                | a NOT LIKE 'x%'
        false | a LIKE '!%'                | a LIKE '!%' ESCAPE '!'
        false | a LIKE 'x' AND b LIKE 'y'  | a LIKE 'y' AND b LIKE 'x'
        false | a IS NULL                  | a IS NOT NULL
        false | a AND b OR c               | a AND (b OR c)
        false | NOT a AND b                | NOT (a AND b)
        """)
    void spellingsOfOneSelectorAreTheSame(boolean same, String first, String second) {
        assertThat(Selector.parse(first).isSameAs(Selector.parse(second))).isEqualTo(same);
        assertThat(Selector.parse(first).excluding("me").isSameAs(Selector.parse(second)))
                .isFalse();
    }

    private static final Message MESSAGE = message(
            fields(fields -> {
                fields.setMessageId(new UUID(0, 1));
                fields.setCorrelationId("c-1");
                fields.setSubject("order");
                fields.setCreationTime(Date.from(Instant.ofEpochMilli(1_800_000_000_000L)));
                fields.setGroupId("g");
                fields.setGroupSequence(UnsignedInteger.valueOf(2));
            }),
            new ApplicationProperties(Map.of(
                    "color",
                    "red",
                    "n",
                    5,
                    "b",
                    (byte) 5,
                    "s",
                    (short) 5,
                    "u",
                    UnsignedLong.valueOf(5),
                    "f",
                    1.5f,
                    "yes",
                    true,
                    "digits",
                    "5",
                    "a-b",
                    "it's 5%_€😀",
                    "min",
                    Long.MIN_VALUE)));

    private static boolean matches(String selector) {
        return Selector.parse(selector).matches(MESSAGE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "color = 'red' and n > 4 AND yes",
                "s = b AND b = u AND u = 5.0 AND -b = -5 AND f < s AND 0x5 = 05",
                "n * 2 - 1 = 9 AND n / 2 = 2.5 AND n % 2 = 1 AND n * 1000000000 > 0",
                "min = -9223372036854775808",
                "NOT color = 'blue'",
                "NOT n BETWEEN 6 AND 7 AND NOT NOT yes",
                "NOT (n = 5 AND NOT color IN ('red')) OR missing = 1",
                "n NOT BETWEEN 1 AND 2 AND color NOT IN ('a', 'b') AND color NOT LIKE 'b%'",
                "missing IS NULL AND color IS NOT NULL AND NOT color IS NULL",
                "missing = 1 OR yes",
                "NOT (missing = 1 AND n = 6)",
                "color LIKE 'r_d' AND color LIKE '%' AND color LIKE '%e%d' AND color LIKE 'red%%'",
                "\"a-b\" LIKE 'it''s _!%!_!€_' ESCAPE '!'",
                "n = 5 /* five */ -- comment",
                "JMSMessageID = 'ID:AMQP_UUID:00000000-0000-0000-0000-000000000001' AND JMSCorrelationID = 'c-1'",
                "JMSType = 'order' AND JMSPriority = 4 AND JMSDeliveryMode = 'NON_PERSISTENT' AND JMSTimestamp = 1800000000000",
                "JMSXGroupID = 'g' AND JMSXGroupSeq = 2 AND JMSXDeliveryCount = 1 AND NOT JMSRedelivered AND JMSExpiration = 0"
            })
    void isTrue(String selector) {
        assertThat(matches(selector)).isTrue();
        assertThat(matches("NOT (" + selector + "\n)")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "color = 'RED'",
                "digits = 5",
                "digits > 4",
                "yes = 'true'",
                "color LIKE 'r.d'",
                "color LIKE '%e'",
                "color LIKE 'red_'",
                "missing = 1 AND FALSE"
            })
    void isFalse(String selector) {
        assertThat(matches(selector)).isFalse();
        assertThat(matches("NOT (" + selector + ")")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "missing",
                "missing <> 'a'",
                "missing = other",
                "missing NOT LIKE 'a'",
                "missing NOT IN ('a')",
                "missing = 1 OR FALSE",
                "n / 0 > 1",
                "n % 0 = 0",
                "color + 1 = 2",
                "color + color = 'redred'"
            })
    void isUnknown(String selector) {
        assertThat(matches(selector)).isFalse();
        assertThat(matches("NOT (" + selector + ")")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "n =",
                "n == 5",
                "'open",
                "n # 1",
                "5",
                "(yes",
                "yes)",
                "NOT",
                "n > 'a'",
                "color LIKE color",
                "color LIKE 'a' ESCAPE 'ab'",
                "color LIKE 'a!' ESCAPE '!'",
                "n = NULL",
                "n = 0xFFFFFFFFFFFFFFFFF",
                "XPATH '/a'",
                "((n BETWEEN 1 AND 2) + 1) BETWEEN 1 AND 2"
            })
    void isRefused(String selector) {
        assertThatThrownBy(() -> Selector.parse(selector))
                .isInstanceOfSatisfying(
                        Refusal.class,
                        refusal -> assertThat(refusal.condition()).hasToString("amqp:invalid-field"));
    }

    @Test
    void theHeadersOfAnElementAlsoCompareAsNumbersAndBooleans() {
        Message element = Samples.offered(OfferOptions.NONE
                .withHeader("amount", "150")
                .withHeader("rush", "true")
                .withHeader("rate", "0.5"));
        assertThat(Selector.parse("amount > 100 AND amount = '150' AND amount * rate = 75 AND rush AND rush = TRUE")
                        .matches(element))
                .isTrue();
        assertThat(Selector.parse("amount > 200 OR rush > 0 OR amount = '150.0'")
                        .matches(element))
                .isFalse();
    }

    @Test
    void excludesAnOriginAlsoAfterBeingStored() {
        assertThat(Selector.parse(" ").isAll()).isTrue();
        String longest = "color = 'red'" + " ".repeat(Condition.MAX_LENGTH - 13);
        for (String text : List.of("", longest)) {
            Selector original = Selector.parse(text).excluding("it's me");
            Selector selector = Selector.parse(
                    HeaderFilter.selector(original.text()).selector().orElseThrow());
            assertThat(selector).isEqualTo(original);
            assertThat(selector.isAll()).isFalse();
            assertThat(selector.matches(Samples.sentBy("it's me", MESSAGE))).isFalse();
            assertThat(selector.matches(Samples.sentBy("other", MESSAGE))).isTrue();
            assertThat(selector.matches(Samples.sentBy("other", message()))).isEqualTo(text.isEmpty());
        }
    }

    @Test
    void limitsLengthNestingAndOperators() {
        assertThat(matches("(".repeat(32) + "yes" + ")".repeat(32))).isTrue();
        assertThat(matches("1+(".repeat(32) + "n" + ")".repeat(32) + " = 37")).isTrue();
        assertThat(matches("1+".repeat(399) + "n = 404")).isTrue();
        assertThat(matches("+ ".repeat(399) + "n = 5")).isTrue();
        Map.of(
                        "(".repeat(33) + "yes" + ")".repeat(33), "32 levels",
                        "NOT ".repeat(33) + "yes", "32 levels",
                        "- ".repeat(400) + "n = 5", "400 operators",
                        "yes" + " ".repeat(3_998), "4000 characters")
                .forEach((text, limit) -> assertThatThrownBy(() -> Selector.parse(text))
                        .isInstanceOf(Refusal.class)
                        .hasMessageContaining(limit));
    }

    @Test
    void aSelectorThatIsNotStoredCanHaveManyAlternatives() {
        String chain = "n = 0 OR ".repeat(Condition.MAX_ALTERNATIVES);
        assertThat(Selector.parseLong(chain + "n = 5").matches(MESSAGE)).isTrue();
        assertThat(Selector.parseLong("NOT (" + chain + "missing = 5)").matches(MESSAGE))
                .isFalse();
        assertThat(Selector.parse("yes").and(Selector.parseLong(chain + "yes")).matches(MESSAGE))
                .isTrue();
        Map.of(
                        chain + "n = 0 OR yes",
                        "2000 OR operators",
                        chain + "- ".repeat(401) + "n = 5",
                        "400 operators",
                        "(" + chain + "yes) + 1",
                        "syntax",
                        "yes" + " ".repeat(Condition.MAX_LONG_LENGTH),
                        "128000 characters")
                .forEach((text, limit) -> assertThatThrownBy(() -> Selector.parseLong(text))
                        .isInstanceOf(Refusal.class)
                        .hasMessageContaining(limit));
    }

    @Test
    void boundsTheWorkOfLike() {
        Message large = message(new ApplicationProperties(Map.of("text", "a".repeat(100_000))));
        assertThat(Selector.parse("text NOT LIKE '" + "%a".repeat(1_000) + "b'").matches(large))
                .isTrue();
        Selector beyondTheLimit = Selector.parse("text NOT LIKE '%" + "a".repeat(1_000) + "b'");
        assertThat(beyondTheLimit.isQuick()).isFalse();
        assertThat(beyondTheLimit.matches(large)).isFalse();
    }

    @Test
    void anyTextIsRefusedOrEvaluated() {
        List<String> words = List.of(
                "n",
                "color",
                "yes",
                "missing",
                "1",
                "0",
                "'r%'",
                "NULL",
                "TRUE",
                "99999999999999999999",
                "(",
                ")",
                "NOT",
                "AND",
                "OR",
                "=",
                "<>",
                ">",
                "+",
                "-",
                "/",
                "%",
                "LIKE",
                "IS",
                "BETWEEN",
                "IN ('a')",
                "ESCAPE",
                "\\u",
                "'");
        Random random = new Random(1);
        int evaluated = 0;
        for (int i = 0; i < 5_000; i++) {
            String text = random.ints(1 + random.nextInt(6), 0, words.size())
                    .mapToObj(words::get)
                    .collect(Collectors.joining(" "));
            try {
                matches(text);
                evaluated++;
            } catch (Refusal e) {
                assertThat(e).hasMessageContaining("is not allowed");
            }
        }
        assertThat(evaluated).isGreaterThan(100);
    }
}
