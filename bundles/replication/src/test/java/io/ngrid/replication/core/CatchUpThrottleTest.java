package io.ngrid.replication.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.spi.replication.ReplicationOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** [R7] A voter acknowledges 1,000 bytes in each step of 100 ms, and writes are offered at a constant rate. */
class CatchUpThrottleTest {
    private static final long STEP_NANOS = 100_000_000L;
    private static final long TIMEOUT_NANOS = 50 * STEP_NANOS;
    private static final long ACK_BYTES = 1_000;
    private static final long BOUND = 1_000_000;

    private LagThrottle throttle = new LagThrottle(TestReplica.THREE, BOUND, TIMEOUT_NANOS);
    private long lag;
    private long inFlight;
    private long now;
    private boolean saturated = true;

    /** Returns the bytes that were offered but not admitted. */
    private long run(int steps, long offeredBytes) {
        long withheld = 0;
        for (int i = 0; i < steps; i++) {
            now += STEP_NANOS;
            long acked = Math.min(lag, ACK_BYTES);
            lag -= acked;
            throttle.onAcked(acked, now);
            throttle.observe(lag, lag - inFlight, saturated, now);
            long admitted = Math.min(offeredBytes, throttle.proposalBudget(lag));
            withheld += offeredBytes - admitted;
            lag += admitted;
            throttle.observe(lag, lag - inFlight, saturated, now);
        }
        return withheld;
    }

    @ParameterizedTest(name = "a lag of {0} bytes")
    @CsvSource({"100000", "1500000"})
    void voterAsFastAsTheWritesCatchesUp(long missedBytes) {
        lag = missedBytes;
        inFlight = 2 * ACK_BYTES;

        run((int) (5 * missedBytes / ACK_BYTES), ACK_BYTES);

        assertThat(lag).isLessThan(10 * ACK_BYTES);
        assertThat(run(1_000, ACK_BYTES)).as("afterwards").isZero();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"a slower voter may lag up to the bound, 1300", "a faster voter needs no help, 700"})
    void withholdsNothing(String what, long offeredBytes) {
        lag = 100_000;

        assertThat(run(1_000, offeredBytes)).as(what).isZero();
    }

    @Test
    void loadNearTheSpeedOfOneSlowLinkIsNotSlowed() {
        saturated = false;
        lag = 100_000;

        assertThat(run(1_000, ACK_BYTES)).isZero();
    }

    @Test
    void slowVoterStaysAtTheBound() {
        lag = 100_000;
        run(2_000, 2 * ACK_BYTES);

        assertThat(run(1_000, 2 * ACK_BYTES)).isEqualTo(1_000 * ACK_BYTES);
        assertThat(lag).isEqualTo(BOUND);
    }

    @Test
    void entriesInFlightToADistantVoterAreNoBacklog() {
        lag = 20 * ACK_BYTES;
        inFlight = lag;

        assertThat(run(1_000, ACK_BYTES)).isZero();
    }

    @Test
    void unlimitedLagNeverSlowsTheWrites() {
        throttle = new LagThrottle(TestReplica.THREE, ReplicationOptions.UNLIMITED_LAG_BYTES, TIMEOUT_NANOS);
        lag = 100_000;

        assertThat(run(1_000, ACK_BYTES)).isZero();
    }

    @Test
    void writesResumeSoonIfTheVoterFallsSilent() {
        lag = 100_000;
        assertThat(run(30, ACK_BYTES)).isPositive();
        assertThat(throttle.proposalBudget(lag)).isZero();

        assertThat(throttle.deadlineNanos()).isEqualTo(now + TIMEOUT_NANOS / 5);
        throttle.observe(lag, lag, true, throttle.deadlineNanos());
        assertThat(throttle.proposalBudget(lag)).isEqualTo(BOUND - lag);
    }
}
