package io.ngrid.runtime.worker.core;

import static io.ngrid.runtime.worker.core.ScriptedWorker.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.ConsumerSettings;
import io.ngrid.runtime.LeaseTimer;
import org.junit.jupiter.api.Test;

/** Renewals and releases, with the default lease of 30 s. */
class LeasesTest {
    private final ScriptedWorker worker = new ScriptedWorker(ConsumerSettings.DEFAULT.withPrefetch(5));

    @Test
    void renewsRunningAndPrefetchedElementsEveryFifthOfTheLease() {
        worker.prefetch(1, 2);
        worker.start(worker.handler, "1");
        assertThat(worker.timerAt(5 * SECOND)).startsWith("wait");
        assertThat(worker.timerAt(6 * SECOND)).isEqualTo("renew 1 2");
        assertThat(worker.timerAt(11 * SECOND)).startsWith("wait");
        assertThat(worker.timerAt(12 * SECOND)).isEqualTo("renew 1 2");
    }

    @Test
    void leasesThatAreAlmostDueShareTheMessage() {
        worker.prefetch(1);
        worker.now = 3 * SECOND;
        worker.prefetch(2);
        worker.now = 4 * SECOND;
        worker.prefetch(3);
        assertThat(worker.timerAt(6 * SECOND)).isEqualTo("renew 1 2");
        assertThat(worker.timerAt(10 * SECOND)).isEqualTo("renew 1 2 3");
    }

    @Test
    void retriesAFailedRenewal() {
        worker.prefetch(1);
        assertThat(worker.timerAt(10 * SECOND)).isEqualTo("renew 1");
        var _ = worker.core.renewed(worker.element(1), 10 * SECOND, Outcome.NOT_EXECUTED);
        assertThat(worker.timerAt(10 * SECOND)).isEqualTo("wait 100");
        assertThat(worker.timerAt(10 * SECOND + LeaseTimer.RETRY_NANOS)).isEqualTo("renew 1");
    }

    @Test
    void repeatsAReleaseUntilTheClusterAnswers() {
        worker.prefetch(1);
        worker.core.setPaused(true);
        worker.expect(worker.timer, "release 1");
        worker.core.released(worker.element(1), Outcome.NOT_EXECUTED);
        assertThat(worker.timerAt(10 * SECOND)).isEqualTo("release 1");
        worker.core.released(worker.element(1), Outcome.UNKNOWN);
        assertThat(worker.timerAt(20 * SECOND)).isEqualTo("release 1");
        worker.confirm(1);
        assertThat(worker.timerAt(30 * SECOND)).startsWith("wait");
    }

    @Test
    void stopsRenewingForAHungListener() {
        worker.prefetch(1);
        worker.start(worker.handler, "1");
        assertThat(worker.timerAt(3600 * SECOND)).isEqualTo("renew 1");
        assertThat(worker.timerAt(3700 * SECOND)).startsWith("wait");
    }

    @Test
    void neverStartsAnElementWhoseRenewalWasRefused() {
        worker.prefetch(1, 2);
        assertThat(worker.core.renewed(worker.element(1), 0, Outcome.STALE)).isEqualTo(Element.Stage.WAITING);
        worker.start(worker.handler, "2");
        assertThat(worker.timerAt(6 * SECOND)).isEqualTo("renew 2");
    }

    @Test
    void afterAnErrorNoLeaseIsRenewedForever() {
        worker.prefetch(1, 2, 3);
        worker.start(worker.handler, "1");
        worker.core.failed(worker.handler, 0);
        worker.expect(worker.handler, "release 2 3");
        worker.core.failed(worker.handler, 0);
        assertThat(worker.timerAt(10 * SECOND)).isEqualTo("release 2 3");
        worker.confirm(2, 3);
        assertThat(worker.timerAt(20 * SECOND)).startsWith("wait");
        worker.expect(worker.handler, "wait");
        worker.prefetch(2);
        worker.start(worker.handler, "2");
    }
}
