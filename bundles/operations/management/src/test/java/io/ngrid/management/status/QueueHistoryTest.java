package io.ngrid.management.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.ngrid.spi.admin.QueueSummary;
import io.ngrid.spi.admin.Sample;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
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
        assertThat(history.of("a")).containsExactly(new Sample(3, 0, 0, 0, 0, 0, 0, 0));
    }

    @Test
    void totalAddsCountsAndExcludesDeadLetters() {
        history.add(1, List.of(queue("a", "", 1), queue("a.dlq", "a", 100), queue("b", "", 2)));
        assertThat(history.total()).containsExactly(new Sample(1, 3, 0, 0, 0, 2, 0, 0));
    }

    @Test
    void keepsFiguresThatChangeAfterLongPauses() {
        long[] expected = new long[5 * QueueHistory.SAMPLES];
        for (int i = 0; i < expected.length; i++) {
            expected[i] = 1 + i / (QueueHistory.SAMPLES + 7) + (i == 900 ? 5 : 0);
            history.add(i, List.of(queue("a", "", expected[i])));
            assertThat(history.of("a").stream().mapToLong(Sample::backlog).toArray())
                    .isEqualTo(Arrays.copyOfRange(expected, Math.max(0, i + 1 - QueueHistory.SAMPLES), i + 1));
        }
    }

    /** Only the age of its oldest element changes. */
    @Test
    void idleBacklogTakesLessThanTwoKibibytes() {
        List<List<QueueSummary>> samples = LongStream.of(1, 2, 3)
                .mapToObj(age -> IntStream.range(0, 1_000)
                        .mapToObj(i -> new QueueSummary(
                                "q" + i, "", "string", false, 5, 0, 0, 0, -1, 0, 0, age, 0, 0, "", "", 0, -1, 0,
                                "q" + i, "", ""))
                        .toList())
                .toList();
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        new QueueHistory().add(0, samples.get(0)); // loads the classes
        long before = threads.getCurrentThreadAllocatedBytes();
        samples.forEach(sample -> history.add(0, sample));

        assertThat((threads.getCurrentThreadAllocatedBytes() - before) / 1_000).isLessThan(2_048);
    }

    private static QueueSummary queue(String name, String source, long ready) {
        return new QueueSummary(
                name, source, "string", false, ready, 0, 0, 0, -1, 0, 0, ready, 0, 0, "", "", 0, -1, 0, name, "", "");
    }
}
