package io.ngrid.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsumerSettingsTest {
    @Test
    void copiesKeepTheOtherSettings() {
        Duration minute = Duration.ofMinutes(1);
        assertThat(ConsumerSettings.DEFAULT
                        .withRetryDelay(Duration.ofMillis(1), Duration.ofDays(30))
                        .withShutdownGrace(Duration.ofHours(1))
                        .withConcurrency(2)
                        .withPrefetch(3)
                        .withLease(minute)
                        .withHandlingMax(minute))
                .isEqualTo(new ConsumerSettings(
                        2,
                        3,
                        minute,
                        minute,
                        Duration.ofMillis(1),
                        Duration.ofDays(30),
                        Duration.ofHours(1),
                        false,
                        null,
                        null));
    }

    @Test
    void onlyAFixedPrefetchReplacesAnAutomaticOne() {
        Duration minute = Duration.ofMinutes(1);
        ConsumerSettings auto = ConsumerSettings.DEFAULT
                .withAutoPrefetch()
                .withConcurrency(2)
                .withLease(minute)
                .withHandlingMax(minute)
                .withRetryDelay(minute, minute)
                .withShutdownGrace(minute);
        assertThat(auto)
                .isEqualTo(new ConsumerSettings(2, 1000, minute, minute, minute, minute, minute, true, null, null));
        assertThat(auto.withPrefetch(1000).autoPrefetch()).isFalse();
        assertThat(ConsumerSettings.DEFAULT.autoPrefetch()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "PT0S, PT1S, PT1S, retry.delay, 1ms to 30d",
        "P31D, P31D, PT1S, retry.delay, 1ms to 30d",
        "PT2S, PT1S, PT1S, retry.delay.max, at least retry.delay (2000ms)",
        "PT2S, P31D, PT1S, retry.delay.max, at most 30d",
        "PT1S, PT1S, PT-1S, shutdown.grace, 0s to 1h",
        "PT1S, PT1S, PT61M, shutdown.grace, 0s to 1h"
    })
    void rejectsValuesOutOfRange(Duration initial, Duration max, Duration grace, String key, String allowed) {
        assertThatThrownBy(() ->
                        ConsumerSettings.DEFAULT.withRetryDelay(initial, max).withShutdownGrace(grace))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageStartingWith(key + " = ")
                .hasMessageContaining(allowed);
    }
}
