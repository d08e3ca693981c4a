package io.ngrid.node.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MedianClockTest {
    private static final long YEAR = Duration.ofDays(365).toMillis();
    private long seconds;
    private final MedianClock clock = new MedianClock(
            new NodeId("a"), () -> Instant.ofEpochSecond(seconds), () -> TimeUnit.SECONDS.toNanos(seconds));

    @ParameterizedTest
    @ValueSource(ints = {-1, 1})
    void wrongClockWaitsForTheMajority(int sign) {
        assertThat(clock.agreedMillis(3)).isEmpty();
        clock.received(new NodeId("b"), sign * YEAR);
        assertThat(clock.agreedMillis(3)).isEmpty();
        clock.received(new NodeId("c"), sign * YEAR);
        seconds = 2;

        assertThat(clock.agreedMillis(3)).hasValue(sign * YEAR + 2_000);
        assertThat(clock.outliers()).isEqualTo(Map.of(new NodeId("a"), -sign * YEAR));

        seconds = 600; // the node was cut off, and has no reports yet
        assertThat(clock.agreedMillis(3)).isEmpty();
    }

    @Test
    void lastingDisagreementUsesTheEarlierClock() {
        for (; seconds <= 10; seconds++) {
            clock.received(new NodeId("b"), YEAR);
            assertThat(clock.agreedMillis(3)).isEmpty();
        }

        assertThat(clock.agreedMillis(3)).hasValue(11_000);
    }

    @Test
    void lastAgreedTimeDecidesBetweenTwoClocks() {
        clock.received(new NodeId("c"), 0);
        for (; seconds < 30; seconds++) {
            clock.received(new NodeId("b"), -YEAR);
            var _ = clock.agreedMillis(3);
        }

        assertThat(clock.agreedMillis(3)).hasValue(30_000);
        assertThat(clock.outliers()).containsOnlyKeys(new NodeId("b"));
        assertThat(clock.isDisputed()).isTrue();
    }
}
