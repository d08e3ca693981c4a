package io.ngrid.node.state.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class JobIndexTest {
    private static final UUID FIRST = new UUID(7, 1);
    private static final UUID SECOND = new UUID(7, 2);

    private static DeliveryRecord record(UUID job) {
        return DeliveryRecord.offered(0, 0).with(ElementOptions.NONE.withJob(job));
    }

    @Test
    void distinguishesDigestsWithTheSameUpperHalf() {
        JobIndex both = JobIndex.NONE.changed(1, null, record(FIRST)).changed(2, null, record(SECOND));

        assertThat(Stream.of(FIRST, SECOND, new UUID(7, 3)).map(both::sequenceOf))
                .containsExactly(1L, 2L, 0L);
        assertThat(both)
                .isEqualTo(JobIndex.NONE.changed(2, null, record(SECOND)).changed(1, null, record(FIRST)));
        assertThat(both.changed(1, record(FIRST), null)).isEqualTo(JobIndex.NONE.changed(2, null, record(SECOND)));
        assertThat(both.changed(2, record(SECOND), null)).isEqualTo(JobIndex.NONE.changed(1, null, record(FIRST)));
    }
}
