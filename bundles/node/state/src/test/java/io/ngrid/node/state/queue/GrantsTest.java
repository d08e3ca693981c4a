package io.ngrid.node.state.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.spi.settings.DeliveryRate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The schedule of a rate [Q56]. */
class GrantsTest {
    private static final long MILLISECOND = 1_000_000;
    private static final long SECOND = 1_000 * MILLISECOND;
    private static final DeliveryRate TWENTY = new DeliveryRate(20, Duration.ofSeconds(1));

    @Property(tries = 200, shrinking = ShrinkingMode.OFF)
    void noPeriodHasMoreGrantsThanTheCount(@ForAll long seed) {
        Random random = new Random(seed);
        int count = 1 + random.nextInt(random.nextBoolean() ? 5 : 300);
        DeliveryRate rate = new DeliveryRate(count, Duration.ofSeconds(1 + random.nextInt(3)));
        Grants grants = Grants.NONE;
        List<Long> times = new ArrayList<>();
        long now = SECOND;
        for (int step = 0; step < 2_000; step++) {
            // A consumer that is late once and then on time is the worst case.
            now = Math.max(now, grants.due(rate)) + (random.nextInt(40) == 0 ? random.nextLong(600 * MILLISECOND) : 0);
            grants = now >= Grants.end(rate, grants.place()) ? Grants.NONE : grants; // as for a key
            long allowed = grants.allowed(rate, now);
            long taken = random.nextBoolean() ? allowed : 1 + random.nextLong(allowed);
            grants = grants.after(rate, taken, now, step > 100 || seed % 2 == 0);
            for (int i = 0; i < taken; i++) {
                times.add(now);
            }
        }
        long shortest = Long.MAX_VALUE;
        for (int i = count; i < times.size(); i++) {
            shortest = Math.min(shortest, times.get(i) - times.get(i - count));
        }
        assertThat(shortest).isGreaterThan(rate.period().toNanos());
    }

    @ParameterizedTest
    @CsvSource({"1, 98", "25, 97", "100, 90", "150, 86", "240, 80"})
    void aConsumerThatAsksAtIntervalsGetsMostOfTheRate(int cycleMillis, int percent) {
        Grants grants = Grants.NONE;
        long total = 0;
        for (long now = SECOND; now < 101 * SECOND; now += cycleMillis * MILLISECOND) {
            long allowed = grants.allowed(TWENTY, now);
            grants = allowed == 0 ? grants : grants.after(TWENTY, allowed, now, true);
            total += allowed;
        }
        assertThat(total).isBetween(20L * percent, 2_000L);
    }

    @Test
    void idleTimeAllowsNoBurstAndLatenessIsForgotten() {
        Grants grants = Grants.NONE.after(TWENTY, 1, SECOND, true);
        long onTime = grants.intervalNanos(TWENTY, 0);
        assertThat(grants.allowed(TWENTY, grants.due(TWENTY) + 251 * MILLISECOND))
                .isEqualTo(1);
        grants = grants.after(TWENTY, 1, grants.due(TWENTY) + 200 * MILLISECOND, true);
        assertThat(grants.intervalNanos(TWENTY, 0)).isGreaterThan(onTime);
        for (int i = 0; i < 30; i++) {
            grants = grants.after(TWENTY, 1, grants.due(TWENTY), true);
        }
        assertThat(grants.intervalNanos(TWENTY, 0)).isEqualTo(onTime);
    }
}
