package io.ngrid.node.client.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.runtime.LeaseTimer;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class LeaseClockTest {
    private static final Duration LEASE = Duration.ofSeconds(15);

    private long nanos = Long.MAX_VALUE - 1_000;
    private long millis = 1_800_000_000_000L;
    private Duration pauseBeforeWallReading = Duration.ZERO;
    private Duration pauseAfterWallReading = Duration.ZERO;

    private final LeaseClock clock = new LeaseClock(() -> nanos, () -> {
        pass(pauseBeforeWallReading);
        long reading = millis;
        pass(pauseAfterWallReading);
        return reading;
    });
    private final long start = clock.getAsLong();
    private final LeaseTimer timer = new LeaseTimer(LEASE.toNanos(), start);

    private void pass(Duration time) {
        nanos += time.toNanos();
        millis += time.toMillis();
    }

    private Duration elapsed() {
        return Duration.ofNanos(clock.getAsLong() - start);
    }

    @Test
    void aSuspendCountsOnceAndEndsALease() {
        pass(Duration.ofSeconds(1));
        millis += 11_000;

        assertThat(timer.isValid(clock.getAsLong())).isFalse();
        assertThat(elapsed()).hasSeconds(12);
    }

    @Test
    void aWallClockThatIsSetBackNeitherLengthensALeaseNorHidesALaterSuspend() {
        millis -= 3_600_000;
        pass(Duration.ofSeconds(2));
        assertThat(elapsed()).hasSeconds(2);

        millis += 10_000;
        assertThat(elapsed()).hasSeconds(12);

        millis -= 10_000;
        assertThat(elapsed()).hasSeconds(12);
    }

    @Test
    void aSmallStepEndsNoLease() {
        millis += 99;
        assertThat(elapsed()).isZero();

        millis += 100;
        assertThat(elapsed()).hasMillis(100);

        millis += 5_000;
        assertThat(timer.isValid(clock.getAsLong())).isTrue();
    }

    @Test
    void aPauseBetweenTheReadingsOfTheTwoClocksCountsOnce() {
        pauseBeforeWallReading = Duration.ofSeconds(1);
        assertThat(elapsed()).hasSeconds(1);
        pauseBeforeWallReading = Duration.ZERO;
        pauseAfterWallReading = Duration.ofSeconds(1);
        assertThat(elapsed()).hasSeconds(2);
        pauseAfterWallReading = Duration.ZERO;
        assertThat(elapsed()).hasSeconds(2);
    }
}
