package io.ngrid.node.management;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NoticeBacklogTest {
    @ParameterizedTest
    @CsvSource({"1, 1000", "8388608, 4"})
    void dropsMessagesAtItsLimitsUntilOneIsHandled(int size, int fitting) {
        NoticeBacklog backlog = new NoticeBacklog();
        for (int count = 0; count < fitting; count++) {
            assertThat(backlog.add(size)).isTrue();
        }

        assertThat(backlog.add(size)).isFalse();
        backlog.remove(size);
        assertThat(backlog.add(size)).isTrue();
    }
}
