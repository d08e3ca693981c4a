package io.ngrid.node.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.NodeId;
import org.junit.jupiter.api.Test;

class DiskPaceTest {
    private static final long MILLI = 1_000_000L;

    private final DiskPace pace = new DiskPace(new NodeId("node-1"), 1_000 * MILLI);
    private long changes;
    private long now;

    private void write(long millis) {
        pace.staged(++changes, now);
        now += millis * MILLI;
        pace.flushed(changes, now);
        pace.judge(pace.hangs(now));
    }

    @Test
    void aDiskIsSlowAfterEightSlowWritesInARow() {
        for (int i = 0; i < 7; i++) {
            write(200);
            assertThat(pace.note()).isEmpty();
        }
        write(200);
        assertThat(pace.note()).isEqualTo("disk slow: writes to the log take 200 ms or longer");
        write(199);
        assertThat(pace.isSlow()).isFalse();
        assertThat(pace.note()).isEmpty();
    }

    @Test
    void threeVerySlowWritesAreEnough() {
        write(5_000);
        write(5_000);
        assertThat(pace.isSlow()).isFalse();
        write(200);
        assertThat(pace.isSlow()).isTrue();
    }

    @Test
    void theWaitForAShortageToEndIsNotTheDisksTime() {
        pace.staged(++changes, now);
        now += 10_000 * MILLI;
        pace.stalled(now);
        assertThat(pace.hangs(now + 100 * MILLI)).isFalse();
        assertThat(pace.hangs(now + 2_000 * MILLI)).isTrue();
    }

    @Test
    void aDiskHangsWhileAWriteDoesNotEnd() {
        pace.staged(1, now);
        pace.staged(2, now + 1_500 * MILLI); // the first one counts
        assertThat(pace.hangs(now + 1_999 * MILLI)).isFalse();
        assertThat(pace.hangs(now + 2_000 * MILLI)).isTrue();

        pace.judge(true);
        assertThat(pace.note()).isEqualTo("disk hangs: a write has taken longer than 1000 ms and has not ended");
        pace.flushed(1, now + 3_000 * MILLI);
        assertThat(pace.hangs(now + 9_000 * MILLI)).isFalse();
    }
}
