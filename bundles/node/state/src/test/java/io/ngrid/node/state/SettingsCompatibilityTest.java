package io.ngrid.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.ReplayLevels;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SettingsCompatibilityTest {
    /** Nodes of different releases must give the same result for one entry [U1]. */
    @Test
    void reportsTheFirstDifferenceAsEarlierReleasesDo() {
        Duration hour = Duration.ofHours(1);
        Duration day = Duration.ofDays(1);
        QueueSettings existing =
                QueueSettings.of("q", "string").with(new DeliverySettings(1, hour, 1L, true, "a", hour));

        assertThat(Stream.of(
                                new DeliverySettings(2, day, 2L, false, "b", day),
                                new DeliverySettings(1, day, 2L, false, "b", day),
                                new DeliverySettings(1, hour, 2L, false, "b", day),
                                new DeliverySettings(1, hour, 1L, false, "b", day),
                                new DeliverySettings(1, hour, 1L, false, "b", hour),
                                new DeliverySettings(1, hour, 1L, true, "b", hour))
                        .map(requested -> SettingsCompatibility.difference(
                                existing, existing.with(requested), ReplayLevels.DIAGNOSIS - 1)))
                .containsExactly(
                        "queue q exists with max.deliveries = 1, but the request has 2",
                        "queue q exists with element.ttl = PT1H, but the request has PT24H",
                        "queue q exists with capacity.bytes = 1, but the request has 2",
                        "queue q exists with dedup.window = PT1H, but the request has PT24H",
                        "queue q exists with strict order = true, but the request has false",
                        null);
        assertThat(SettingsCompatibility.difference(
                        existing,
                        existing.with(new DeliverySettings(1, day, 2L, false, "b", day)),
                        FeatureLevel.LATEST))
                .isEqualTo("queue q exists with element.ttl = 1h, but the request has 1d");
    }
}
