package io.ngrid.management.operations;

import static io.ngrid.spi.settings.Settings.MAP;
import static io.ngrid.spi.settings.Settings.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.MapSettings;
import io.ngrid.api.QueueSettings;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SettingsTextTest {
    private static final QueueSettings PLAIN = QueueSettings.of("q", "string");
    private static final Map<String, String> ALL = Map.ofEntries(
            Map.entry("codec", "kryo"),
            Map.entry("classes", "a.B, a.C"),
            Map.entry("capacity", "5"),
            Map.entry("capacity.bytes", "2048"),
            Map.entry("full.policy", "drop-oldest"),
            Map.entry("element.ttl", "90m"),
            Map.entry("max.deliveries", "3"),
            Map.entry("dead.letters", "failed"),
            Map.entry("dead.letters.max", "9"),
            Map.entry("redelivery.delay.first", "3s"),
            Map.entry("order", "strict"),
            Map.entry("dedup.window", "1h"),
            Map.entry("topic", "orders"),
            Map.entry("redelivery.delay", "2s"),
            Map.entry("redelivery.delay.max", "1m"),
            Map.entry("expiry.policy", "dead-letter"),
            Map.entry("policy", "orders.*"),
            Map.entry("filter", "region=eu|us"));

    @Test
    void readsWhatItWrites() {
        assertThat(SettingsText.of(QUEUE, SettingsText.apply(QUEUE, ALL, PLAIN)))
                .containsAllEntriesOf(ALL);
        assertThat(SettingsText.of(QUEUE, SettingsText.apply(QUEUE, SettingsText.of(QUEUE, PLAIN), PLAIN)))
                .isEqualTo(SettingsText.of(QUEUE, PLAIN));
        Map<String, String> map = Map.of(
                "key.codec", "bytes", "key.classes", "", "value.codec", "kryo", "value.classes", "a.B", "ttl", "2d");
        assertThat(SettingsText.of(MAP, SettingsText.apply(MAP, map, MapSettings.of("m", "string", "string"))))
                .isEqualTo(map);
    }

    @Test
    void noneClearsALimitAndOtherSettingsAreKept() {
        QueueSettings limited = SettingsText.apply(QUEUE, ALL, PLAIN);
        QueueSettings cleared = SettingsText.apply(
                QUEUE, Map.of("capacity", "none", "capacity.bytes", "none", "element.ttl", "none"), limited);
        assertThat(cleared)
                .isEqualTo(new QueueSettings(
                        "q",
                        "kryo",
                        limited.classes(),
                        Long.MAX_VALUE,
                        FullPolicy.DROP_OLDEST,
                        new DeliverySettings(
                                3,
                                null,
                                null,
                                true,
                                "failed",
                                Duration.ofHours(1),
                                "orders",
                                HeaderFilter.parse("region=eu|us"),
                                Duration.ofSeconds(2),
                                Duration.ofMinutes(1),
                                true,
                                "orders.*",
                                Map.of("dead.letters.max", "9", "redelivery.delay.first", "3s"))));
    }

    @Test
    void errorsNameTheKeyAndTheAllowedValues() {
        assertThatThrownBy(() -> SettingsText.apply(QUEUE, Map.of("ttl", "1h"), PLAIN))
                .hasMessageStartingWith("there is no setting ttl; allowed: codec, classes, capacity,");
        assertThatThrownBy(() -> SettingsText.apply(QUEUE, Map.of("element.ttl", "soon"), PLAIN))
                .hasMessage(
                        "element.ttl soon is not allowed; allowed: a whole number with the unit ms, s, m, h or d, from 1s to 3660d, or none");
        assertThatThrownBy(
                        () -> SettingsText.apply(QUEUE, Map.of("classes", ""), SettingsText.apply(QUEUE, ALL, PLAIN)))
                .hasMessageContaining("cannot be removed");
    }
}
