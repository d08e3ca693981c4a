package io.ngrid.runtime.worker.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The sizing rules, in virtual time. */
class AutoPrefetchTest {
    private long now = Long.MAX_VALUE - 150_000_000; // System.nanoTime can overflow
    private AutoPrefetch auto = new AutoPrefetch(1, 1000, now);

    private void finish(int count, double millis) {
        for (int i = 0; i < count; i++) {
            auto.finished((long) (millis * 1e6));
        }
    }

    private boolean overdueAfter(long millis, int buffered) {
        now += millis * 1_000_000;
        return auto.checkOverdue(buffered, now);
    }

    @ParameterizedTest
    @CsvSource({
        "1, 0, 1000",
        "1, 0.05, 1000",
        "1, 1, 99",
        "1, 50, 1",
        "1, 100, 0",
        "1, 200, 0",
        "4, 10, 36",
        "4, 200, 0",
        "1000, 200, 0",
        "1000, 1, 1000"
    })
    void convergesFromBothSides(int concurrency, double millis, int limit) {
        auto = new AutoPrefetch(concurrency, 1000, now);
        finish(10_000, millis);
        assertThat(auto.limit()).isEqualTo(limit);
        finish(10_000, 0);
        finish(10_000, millis);
        assertThat(auto.limit()).isEqualTo(limit);
    }

    @Test
    void fewFastElementsAmongSlowOnesClaimLittle() {
        assertThat(auto.limit()).isZero();
        for (int i = 0; i < 100; i++) {
            finish(3, 0);
            assertThat(auto.limit()).isLessThanOrEqualTo(3);
            finish(1, 200);
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "8, 749"})
    void slowElementCostsItsShareOfTheThreads(int concurrency, int limit) {
        auto = new AutoPrefetch(concurrency, 1000, now);
        finish(10_000, 0);
        finish(1, 200);
        assertThat(auto.limit()).isEqualTo(limit);
    }

    @Test
    void largeElementsLowerTheLimitUntilManySmallOnesArrive() {
        finish(10_000, 0);
        add(auto, 4, 4 << 20);
        assertThat(auto.limit()).isEqualTo(16);
        add(auto, 1, 10);
        assertThat(auto.limit()).isEqualTo(16);
        add(auto, 500, 5000);
        assertThat(auto.limit()).isEqualTo(1000);
    }

    @ParameterizedTest
    @CsvSource({"0", "10"})
    void hungOrSlowedWorkerIsOverdueAtTheThirdCheck(int startedPerCheck) {
        finish(10_000, 0);
        add(auto, 1000, 0);
        for (int check = 1; check <= 3; check++) {
            add(auto, startedPerCheck, 0);
            assertThat(overdueAfter(100, 1000)).isEqualTo(check == 3);
        }
        assertThat(auto.limit()).isZero();
        assertThat(overdueAfter(100, 0)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"0", "1000"})
    void idleOrFlowingBufferKeepsItsLimit(int elements) {
        finish(10_000, 0);
        for (int i = 0; i < 100; i++) {
            add(auto, elements, 0);
            assertThat(overdueAfter(100, elements)).isFalse();
        }
        assertThat(auto.limit()).isEqualTo(1000);
    }

    @Test
    void neitherAJvmPauseNorEarlyChecksMakeElementsOverdue() {
        add(auto, 10, 0);
        assertThat(overdueAfter(100, 10)).isFalse();
        assertThat(overdueAfter(5000, 10)).isFalse();
        assertThat(overdueAfter(1, 10)).isFalse();
    }

    private static void add(AutoPrefetch auto, int count, long bytes) {
        for (int i = 0; i < count; i++) {
            auto.added(bytes / count);
        }
    }
}
