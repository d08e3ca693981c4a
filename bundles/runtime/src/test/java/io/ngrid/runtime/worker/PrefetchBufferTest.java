package io.ngrid.runtime.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** With automatic prefetch, no element overtakes a buffered or released one. */
class PrefetchBufferTest {
    private final AutoPrefetch auto = new AutoPrefetch(1, 1000, 0);
    private final PrefetchBuffer<String> buffer = new PrefetchBuffer<>(1000, auto, 1000);

    private void beginReceive() throws InterruptedException {
        for (int i = 0; i < 10; i++) {
            auto.finished(0);
        }
        assertThat(buffer.awaitDemand()).isPositive();
    }

    private void becomeOverdue(Consumer<List<String>> release) {
        for (int check = 1; check <= 3; check++) {
            buffer.releaseIfOverdue(check * AutoPrefetch.HORIZON_NANOS, release);
        }
    }

    @Test
    void refusesAReceiveThatBeganBeforeARelease() throws Exception {
        buffer.add(List.of("a", "b"), 2);
        beginReceive();
        List<String> released = new ArrayList<>();
        becomeOverdue(released::addAll);
        assertThat(released).containsExactly("a", "b");
        assertThat(buffer.mayBypass()).isFalse();
        assertThat(buffer.add(List.of("c"), 1)).isFalse();

        beginReceive();
        assertThat(buffer.add(List.of("a"), 1)).isTrue();
    }

    @Test
    void refusesAReceiveThatBeganBeforeAPauseOrTheEndOfALease() throws Exception {
        buffer.add(List.of("a"), 1);
        beginReceive();
        assertThat(buffer.drainAndBackOff()).containsExactly("a");
        assertThat(buffer.add(List.of("b"), 1)).isFalse();
    }

    @Test
    void workerBypassesTheBufferOnlyAfterItsElementsAreReleased() {
        buffer.add(List.of("a"), 1);
        assertThat(buffer.mayBypass()).isFalse();
        becomeOverdue(elements -> assertThat(buffer.mayBypass()).isFalse());
        assertThat(buffer.mayBypass()).isTrue();
        buffer.pause();
        assertThat(buffer.mayBypass()).isFalse();
    }
}
