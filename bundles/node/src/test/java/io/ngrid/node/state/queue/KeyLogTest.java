package io.ngrid.node.state.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.UUID;
import org.junit.jupiter.api.Test;

class KeyLogTest {
    private static DedupKeys.Entry entry(long number) {
        return new DedupKeys.Entry(new UUID(number % 3, number), number + 1, 1_000 + number);
    }

    @Test
    void findsExactlyTheKeysThatHaveNotBeenRemoved() {
        KeyLog log = KeyLog.EMPTY;
        for (long number = 0; number < 60_000; number++) {
            log = log.with(entry(number));
            log = number % 3 == 2 ? log.withoutOldest() : log;
        }

        KeyLog rebuilt = KeyLog.EMPTY;
        for (long number = 0; number < 70_000; number++) {
            boolean present = number >= 20_000 && number < 60_000;
            assertThat(log.get(entry(number).key())).isEqualTo(present ? entry(number) : null);
            rebuilt = present ? rebuilt.with(entry(number)) : rebuilt;
        }
        assertThat(log.size()).isEqualTo(40_000);
        assertThat(log.oldestTime()).isEqualTo(entry(20_000).time());
        assertThat(log.equals(rebuilt)).isTrue();
        assertThat(log.equals(rebuilt.withoutOldest())).isFalse();
    }
}
