package io.ngrid.api.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RetryDelaysTest {
    @Test
    void redeliveryDelayDoublesUpToFiveMinutes() {
        long[] nominalSeconds = {1, 2, 4, 8, 16, 32, 64, 128, 256, 300, 300};
        Random random = new Random(1);
        for (int attempt = 1; attempt <= nominalSeconds.length; attempt++) {
            for (int i = 0; i < 100; i++) {
                assertThat(RetryDelays.afterAttempt(attempt, random).toMillis())
                        .isBetween(nominalSeconds[attempt - 1] * 800, nominalSeconds[attempt - 1] * 1_200);
            }
        }
        assertThat(RetryDelays.afterAttempt(Integer.MAX_VALUE, random).toMillis())
                .isGreaterThanOrEqualTo(240_000);
    }

    /** With the default delivery limit, elements survive a database outage of almost an hour. */
    @Test
    void twentyAttemptsSpanAlmostAnHour() {
        long seconds = IntStream.range(1, 20)
                .mapToLong(attempt -> RetryDelays.afterAttempt(attempt, new Random() {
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

    @Test
    void callBackoffIsCappedAtFiveSeconds() {
        assertThat(RetryDelays.millisAfterFailedCalls(1)).isEqualTo(100);
        assertThat(RetryDelays.millisAfterFailedCalls(2)).isEqualTo(200);
        assertThat(RetryDelays.millisAfterFailedCalls(1_000)).isEqualTo(5_000);
    }
}
