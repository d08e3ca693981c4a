package io.ngrid.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.NoQuorumException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The origins include one at which the clock overflows. */
class LeaseTimerTest {
    private static final long SECOND = 1_000_000_000;

    private static CompletableFuture<Boolean> send(LeaseTimer timer, long now) {
        CompletableFuture<Boolean> call = new CompletableFuture<>();
        var _ = timer.renew(now, () -> call);
        return call;
    }

    @ParameterizedTest
    @ValueSource(longs = {0, -5_000, Long.MAX_VALUE - 500})
    void countsFromTheSendingOfTheLastAcknowledgedRenewal(long origin) {
        LeaseTimer timer = new LeaseTimer(1_000, origin);
        assertThat(timer.renewalDue()).isEqualTo(origin + 200);
        assertThat(timer.validUntil()).isEqualTo(origin + 800);

        timer.acknowledged(origin + 200, origin + 799);
        timer.acknowledged(origin + 100, origin + 799);

        assertThat(timer.renewalDue()).isEqualTo(origin + 400);
        assertThat(timer.isValid(origin + 999)).isTrue();
        assertThat(timer.isValid(origin + 1_000)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, -5_000, Long.MAX_VALUE - 500})
    void aLateAcknowledgementDoesNotReviveTheLease(long origin) {
        LeaseTimer timer = new LeaseTimer(1_000, origin);

        timer.acknowledged(origin + 700, origin + 800);

        assertThat(timer.isValid(origin + 800)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"6, true", "8, true", "9, false"})
    void overlappingRenewalsTolerateASteadyDelayBelowThreeFifths(long delaySeconds, boolean kept) {
        LeaseTimer timer = new LeaseTimer(15 * SECOND, 0);
        List<Long> sent = new ArrayList<>();
        for (long now = 0; now <= 60 * SECOND; now += SECOND) {
            if (timer.isDue(now)) {
                var _ = send(timer, now);
                sent.add(now);
            }
            if (sent.contains(now - delaySeconds * SECOND)) {
                timer.acknowledged(now - delaySeconds * SECOND, now);
            }
        }
        assertThat(sent).hasSize(20);
        assertThat(timer.isValid(60 * SECOND)).isEqualTo(kept);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, Long.MAX_VALUE - 4 * SECOND})
    void retriesOnlyTheLatestRenewal(long origin) {
        LeaseTimer timer = new LeaseTimer(15 * SECOND, origin);
        CompletableFuture<?> first = send(timer, origin + 3 * SECOND);
        CompletableFuture<?> second = send(timer, origin + 6 * SECOND);

        first.completeExceptionally(new NoQuorumException("not executed"));
        assertThat(timer.renewalDue()).isEqualTo(origin + 9 * SECOND);
        second.completeExceptionally(new NoQuorumException("not executed"));
        assertThat(timer.renewalDue()).isEqualTo(origin + 6 * SECOND + LeaseTimer.RETRY_NANOS);
        send(timer, origin + 7 * SECOND).complete(true);
        assertThat(timer.renewalDue()).isEqualTo(origin + 10 * SECOND);
    }

    @Test
    void retriesARenewalThatCouldNotStart() {
        LeaseTimer timer = new LeaseTimer(15 * SECOND, 0);
        assertThatThrownBy(() -> timer.renew(3 * SECOND, () -> {
                    throw new OutOfMemoryError();
                }))
                .isInstanceOf(OutOfMemoryError.class);
        assertThat(timer.renewalDue()).isEqualTo(3 * SECOND + LeaseTimer.RETRY_NANOS);
    }

    @Test
    void aShorterLeaseAdvancesTheNextRenewal() {
        LeaseTimer timer = new LeaseTimer(Long.MAX_VALUE, SECOND);
        assertThat(timer.isDue(3 * SECOND)).isFalse();
        timer.setLease(10 * SECOND);
        assertThat(timer.isDue(3 * SECOND)).isTrue();
    }
}
