package io.ngrid.amqp.send;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LingerTest {
    private final Linger linger = new Linger();

    /** The number of intervals that a step waits, given the number of messages after each. */
    private int intervals(int committed, IntUnaryOperator waiting) {
        Linger.Wait wait = linger.afterCommit(committed, waiting.applyAsInt(0));
        if (wait == null) {
            return 0;
        }
        int intervals = 1;
        while (wait.check(waiting.applyAsInt(intervals))) {
            intervals++;
        }
        return intervals;
    }

    @Test
    void aStreamWaitsForAtMostFiveIntervals() {
        for (int step = 0; step < 10; step++) {
            assertThat(intervals(60, elapsed -> 10 + 10 * elapsed)).isEqualTo(5);
        }
    }

    @Test
    void theWaitEndsWithEnoughMessagesOrWhenNoneArrives() {
        assertThat(intervals(1, elapsed -> Linger.ENOUGH)).isZero();
        assertThat(intervals(1, elapsed -> 1 + 100 * elapsed)).isEqualTo(2);
        assertThat(intervals(1, elapsed -> 9)).isEqualTo(1);
    }

    @Test
    void aClientWithFewMessagesInFlightRarelyWaitsUntilItSendsMore() {
        assertThat(IntStream.range(0, 1_000)
                        .filter(step -> intervals(5, elapsed -> elapsed == 0 ? 5 : 10) > 0)
                        .count())
                .isBetween(1L, 25L);
        assertThat(IntStream.range(0, 1_000)
                        .filter(step -> intervals(5, elapsed -> 5 + 10 * elapsed) == 0)
                        .count())
                .isLessThan(64);
    }
}
