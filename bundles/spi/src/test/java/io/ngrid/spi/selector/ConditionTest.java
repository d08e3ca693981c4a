package io.ngrid.spi.selector;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What publishers need. The AMQP server's {@code SelectorTest} covers the syntax, with typed messages. */
class ConditionTest {
    private static final Publication US =
            new Publication(Map.of("region", "us", "text", "a".repeat(100_000)), null, 4, MessageContent.NONE);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "JMSMessageID = 'a'",
                "JMSMessageID <> 'a'",
                "NOT JMSMessageID LIKE 'a%' AND region = 'us'",
                "region = 'eu' OR JMSMessageID IN ('a')"
            })
    void aValueThatIsNotKnownYetMayMatch(String selector) {
        assertThat(Condition.parse(selector).matches(US)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "JMSMessageID = 'a' AND region = 'eu'",
                "JMSMessageID <> 'a' AND missing = 1",
                "NOT (JMSMessageID = 'a' OR region = 'us')"
            })
    void theKnownValuesStillExclude(String selector) {
        assertThat(Condition.parse(selector).matches(US)).isFalse();
    }

    @Test
    void stepsThatOnlyAnAssumptionHasUsedExcludeNothing() {
        String exhausting = "text LIKE '%" + "a".repeat(1_000) + "b'";
        assertThat(Condition.parse("(JMSMessageID = 'a' AND " + exhausting + ") OR region LIKE 'u_'")
                        .matches(US))
                .isTrue();
    }

    @Test
    void theCacheParsesAgainOnlyAfterItWasFull() {
        SelectorCache<Integer> cache = new SelectorCache<>();
        AtomicInteger parses = new AtomicInteger();
        cache.get("a", parses::incrementAndGet);
        cache.get(
                "b".repeat((int) SelectorCache.MAX_CHARS - 2 * SelectorCache.ENTRY_CHARS - 1), parses::incrementAndGet);
        assertThat(cache.get("a", parses::incrementAndGet)).isEqualTo(1);
        cache.get("c", parses::incrementAndGet);
        assertThat(cache.get("a", parses::incrementAndGet)).isEqualTo(4);
    }
}
