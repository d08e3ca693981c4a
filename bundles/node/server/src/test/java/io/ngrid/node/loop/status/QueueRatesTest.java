package io.ngrid.node.loop.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.node.loop.status.QueueRates.Rate;
import io.ngrid.node.loop.status.QueueRates.Traffic;
import org.junit.jupiter.api.Test;

class QueueRatesTest {
    private static final long SECOND = 1_000_000_000L;

    @Test
    void averagesOverLastTenSeconds() {
        QueueRates rates = QueueRates.since(0);
        assertThat(rates.of("q", 1)).isEqualTo(new Rate(0, 0));
        rates = rates.until(SECOND / 2).plus("q", new Traffic(1, 1, 0));
        assertThat(rates.of("q", 1)).isEqualTo(new Rate(2, 0));
        rates = rates.until(2 * SECOND).plus("q", new Traffic(1, 9, 4));
        assertThat(rates.of("q", 1)).isEqualTo(new Rate(5, 2));
        for (int second = 3; second <= 10; second++) {
            rates = rates.until(second * SECOND);
        }
        assertThat(rates.of("q", 1)).isEqualTo(new Rate(1, 0.4));
        assertThat(rates.until(11 * SECOND).of("q", 1)).isEqualTo(new Rate(0, 0));
    }

    @Test
    void steadyTrafficGivesItsExactRate() {
        QueueRates rates = QueueRates.since(0);
        for (int quarter = 1; quarter <= 100; quarter++) {
            rates = rates.until(quarter * SECOND / 4).plus("q", new Traffic(1, 25, 5));
            assertThat(rates.of("q", 1)).isEqualTo(new Rate(100, 20));
        }
    }

    @Test
    void resetsWhenQueueIsRecreated() {
        QueueRates rates = QueueRates.since(0).until(SECOND).plus("q", new Traffic(1, 100, 10));
        assertThat(rates.of("q", 7)).isEqualTo(new Rate(0, 0));
        assertThat(rates.until(2 * SECOND).plus("q", new Traffic(7, 4, 2)).of("q", 7))
                .isEqualTo(new Rate(2, 1));
    }
}
