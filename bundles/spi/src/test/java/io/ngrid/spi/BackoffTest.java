package io.ngrid.spi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BackoffTest {
    @Test
    void doublesUpToMaximum() {
        Backoff backoff = new Backoff(1, 31);
        assertThat(LongStream.generate(backoff::nextNanos).limit(7)).containsExactly(1L, 2L, 4L, 8L, 16L, 31L, 31L);
    }

    @Test
    void resetRestoresInitialDelay() {
        Backoff backoff = new Backoff(Duration.ofMillis(25), Duration.ofMillis(400));
        backoff.nextNanos();
        backoff.reset();
        assertThat(backoff.nextNanos()).isEqualTo(25_000_000);
    }

    @Test
    void doesNotOverflow() {
        Backoff backoff = new Backoff(3, Long.MAX_VALUE);
        assertThat(LongStream.generate(backoff::nextNanos).limit(100))
                .isSorted()
                .endsWith(Long.MAX_VALUE);
    }

    @Test
    void rejectsInvalidBounds() {
        assertThatIllegalArgumentException().isThrownBy(() -> new Backoff(0, 1));
        assertThatIllegalArgumentException().isThrownBy(() -> new Backoff(2, 1));
    }
}
