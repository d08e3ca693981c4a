package io.ngrid.node.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.node.state.GridState;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NumberFloorTest {
    @Test
    void countsMicrosecondsSince2026() {
        assertThat(NumberFloor.choose(GridState.EMPTY.highestNumber(), Instant.parse("2026-01-01T00:00:01Z")))
                .isEqualTo(1_000_000);
        assertThat(NumberFloor.choose(GridState.EMPTY.highestNumber(), Instant.parse("2096-01-01T00:00:00Z")))
                .isBetween(1L << 50, 1L << 51);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1970-01-01T00:00:00Z", "2026-01-01T00:00:00Z", "2400-01-01T00:00:00Z"})
    void aWrongClockStillJumps(String now) {
        assertThat(NumberFloor.choose(GridState.EMPTY.highestNumber(), Instant.parse(now)))
                .isEqualTo(GridState.EMPTY.highestNumber() + NumberFloor.FALLBACK_JUMP);
    }
}
