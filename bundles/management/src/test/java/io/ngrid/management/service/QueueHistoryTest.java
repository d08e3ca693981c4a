package io.ngrid.management.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.spi.admin.QueueSummary;
import io.ngrid.spi.admin.Sample;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;

class QueueHistoryTest {
    private final QueueHistory history = new QueueHistory();

    @Test
    void keepsTheLatestSamplesInOrder() {
        for (int i = 0; i < QueueHistory.SAMPLES + 5; i++) {
            history.add(i, List.of(queue("a", "", i)));
        }
        assertThat(history.of("a"))
                .hasSize(QueueHistory.SAMPLES)
                .allSatisfy(sample -> assertThat(sample.backlog()).isEqualTo(sample.timeMillis()))
                .isSortedAccordingTo(Comparator.comparingLong(Sample::timeMillis))
                .first()
                .extracting(Sample::timeMillis)
                .isEqualTo(5L);
    }

    @Test
    void forgetsADeletedQueue() {
        history.add(1, List.of(queue("a", "", 7)));
        history.add(2, List.of());
        assertThat(history.of("a")).isEmpty();
        history.add(3, List.of(queue("a", "", 0)));
        assertThat(history.of("a")).containsExactly(new Sample(3, 0, 0, 0, 0, 0, 0));
    }

    @Test
    void totalAddsCountsAndExcludesDeadLetters() {
        history.add(1, List.of(queue("a", "", 1), queue("a.dlq", "a", 100), queue("b", "", 2)));
        assertThat(history.total()).containsExactly(new Sample(1, 3, 0, 0, 0, 2, 0));
    }

    private static QueueSummary queue(String name, String source, long ready) {
        return new QueueSummary(name, source, "string", false, ready, 0, 0, 0, -1, 0, 0, ready, 0, 0);
    }
}
