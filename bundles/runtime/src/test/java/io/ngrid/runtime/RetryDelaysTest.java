package io.ngrid.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.ConsumerSettings;
import java.time.Duration;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetryDelaysTest {
    @Test
    void redeliveryDelayDoublesUpToFiveMinutes() {
        long[] nominalSeconds = {1, 2, 4, 8, 16, 32, 64, 128, 256, 300, 300};
        Random random = new Random(1);
        for (int attempt = 1; attempt <= nominalSeconds.length; attempt++) {
            for (int i = 0; i < 100; i++) {
                assertThat(RetryDelays.afterAttempt(ConsumerSettings.DEFAULT, attempt, random)
                                .toMillis())
                        .isBetween(nominalSeconds[attempt - 1] * 800, nominalSeconds[attempt - 1] * 1_200);
            }
        }
        assertThat(RetryDelays.afterAttempt(ConsumerSettings.DEFAULT, Integer.MAX_VALUE, random)
                        .toMillis())
                .isGreaterThanOrEqualTo(240_000);
    }

    /** With the default delivery limit, elements survive a database outage of almost an hour. */
    @Test
    void twentyAttemptsSpanAlmostAnHour() {
        long seconds = IntStream.range(1, 20)
                .mapToLong(attempt -> RetryDelays.afterAttempt(ConsumerSettings.DEFAULT, attempt, new Random() {
                            private static final long serialVersionUID = 1L;

                            @Override
                            public double nextDouble() {
                                return 0.5;
                            }
                        })
                        .toSeconds())
                .sum();
        assertThat(seconds / 60).isEqualTo(58);
    }

    @ParameterizedTest
    @CsvSource({
        "PT0.05S, PT1S, 1, PT0.05S",
        "PT0.05S, PT1S, 5, PT0.8S",
        "PT0.05S, PT1S, 6, PT1S",
        "PT7S, PT7S, 9, PT7S",
        "PT0.001S, P30D, 33, P30D",
        "P30D, P30D, 2147483647, P30D"
    })
    void redeliveryDelayFollowsTheSettings(Duration initial, Duration max, int attempt, Duration nominal) {
        ConsumerSettings settings = ConsumerSettings.DEFAULT.withRetryDelay(initial, max);
        assertThat(RetryDelays.afterAttempt(settings, attempt, new Random(attempt))
                        .toMillis())
                .isBetween(nominal.toMillis() * 8 / 10, nominal.toMillis() * 12 / 10);
    }

    @Test
    void jitterNeverRemovesTheDelay() {
        ConsumerSettings shortest = ConsumerSettings.DEFAULT.withRetryDelay(Duration.ofMillis(1), Duration.ofMillis(1));
        Random random = new Random(1);
        for (int i = 0; i < 100; i++) {
            assertThat(RetryDelays.afterAttempt(shortest, 1, random)).isPositive();
        }
    }

    @Test
    void callBackoffIsCappedAtFiveSeconds() {
        assertThat(RetryDelays.millisAfterFailedCalls(1)).isEqualTo(100);
        assertThat(RetryDelays.millisAfterFailedCalls(2)).isEqualTo(200);
        assertThat(RetryDelays.millisAfterFailedCalls(1_000)).isEqualTo(5_000);
    }
}
