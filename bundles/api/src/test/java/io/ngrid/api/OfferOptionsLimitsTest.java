package io.ngrid.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class OfferOptionsLimitsTest {
    private static final OfferOptions NONE = OfferOptions.NONE;

    @Test
    void orderingKeyHas1To256Characters() {
        assertThat(NONE.withOrderingKey("k".repeat(256)).orderingKey()).contains("k".repeat(256));
        assertRejected(() -> NONE.withOrderingKey("k".repeat(257)), "1 to 256");
        assertRejected(() -> NONE.withOrderingKey(""), "1 to 256");
    }

    @Test
    void elementHasAtMost16Headers() {
        OfferOptions options = NONE;
        for (int i = 0; i < 16; i++) {
            options = options.withHeader("h" + i, "v");
        }
        OfferOptions full = options;
        assertThat(full.withHeader("h0", "replaced").headers()).hasSize(16).containsEntry("h0", "replaced");
        assertRejected(() -> full.withHeader("more", "v"), "16 named headers");
        assertRejected(() -> NONE.withHeader("", "v"), "16 named headers");
    }

    @Test
    void headersHaveAtMost4096Characters() {
        OfferOptions full = NONE.withHeader("a", "v".repeat(4_094)).withHeader("b", "");
        assertThat(full.headers()).containsOnlyKeys("a", "b");
        assertRejected(() -> full.withHeader("b", "v"), "4096 characters");
    }

    @Test
    void delayIsZeroTo366Days() {
        assertThat(NONE.withDelay(Duration.ofDays(366)).delay()).hasDays(366);
        assertRejected(() -> NONE.withDelay(Duration.ofDays(366).plusNanos(1)), "0 to 366 days");
        assertRejected(() -> NONE.withDelay(Duration.ofNanos(-1)), "0 to 366 days");
    }

    @Test
    void priorityIsZeroToNine() {
        assertThat(NONE.priority()).isEqualTo(4);
        assertThat(NONE.withPriority(0).priority()).isZero();
        assertThat(NONE.withPriority(9).priority()).isEqualTo(9);
        assertRejected(() -> NONE.withPriority(-1), "0 to 9");
        assertRejected(() -> NONE.withPriority(10), "0 to 9");
    }

    @Test
    void timeToLiveIsOneMillisecondTo3660Days() {
        Duration min = Duration.ofMillis(1);
        Duration max = Duration.ofDays(3_660);
        assertThat(NONE.timeToLive()).isEmpty();
        assertThat(NONE.withTimeToLive(min).timeToLive()).contains(min);
        assertThat(NONE.withTimeToLive(max).timeToLive()).contains(max);
        assertRejected(() -> NONE.withTimeToLive(min.minusNanos(1)), "1 ms to 3660 days");
        assertRejected(() -> NONE.withTimeToLive(max.plusNanos(1)), "1 ms to 3660 days");
    }

    @Test
    void onlyADeduplicationKeyMayContainAnUnpairedSurrogate() {
        assertThat(NONE.withOrderingKey("\uD83D\uDE00").orderingKey()).contains("\uD83D\uDE00");
        assertThat(NONE.withDeduplicationKey("\uD83D").deduplicationKey()).contains("\uD83D");
        assertRejected(() -> NONE.withOrderingKey("\uD83D"), "unpaired surrogate");
        assertRejected(() -> NONE.withHeader("\uDE00", "v"), "unpaired surrogate");
        assertRejected(() -> NONE.withHeader("h", "a\uD83D"), "unpaired surrogate");
    }

    private static void assertRejected(Runnable call, String message) {
        assertThatIllegalArgumentException().isThrownBy(call::run).withMessageContaining(message);
    }
}
