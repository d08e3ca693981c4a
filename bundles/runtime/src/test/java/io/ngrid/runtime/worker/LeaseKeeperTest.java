package io.ngrid.runtime.worker;

import io.ngrid.runtime.LeaseTimer;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.OperationTimeoutException;
import io.ngrid.api.StaleDeliveryException;
import io.ngrid.testlog.LogCapture;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeaseKeeperTest {
    private static final long SECOND = 1_000_000_000;

    private final FakeQueue orders = new FakeQueue();
    private final LeaseKeeper<String> keeper = new LeaseKeeper<>("orders", ConsumerSettings.DEFAULT);

    private List<HeldDelivery<String>> receive(int count, long now) throws InterruptedException {
        List<Delivery<String>> received = orders.queue().receive(count, Duration.ZERO, Duration.ofSeconds(30));
        List<HeldDelivery<String>> held = received.stream()
                .map(delivery -> new HeldDelivery<>(delivery, new LeaseTimer(30 * SECOND, now)))
                .toList();
        keeper.add(held);
        return held;
    }

    @Test
    void extendsRunningAndPrefetchedEveryFifthOfLease() throws Exception {
        orders.offer("a", "b");
        receive(2, 0).get(0).begin(0);
        assertThat(keeper.renew(4 * SECOND)).isEqualTo(2 * SECOND);
        assertThat(orders.log()).isEmpty();
        assertThat(keeper.renew(6 * SECOND)).isEqualTo(6 * SECOND);
        assertThat(orders.log()).containsExactlyInAnyOrder("extend a", "extend b");
        keeper.renew(11 * SECOND);
        assertThat(orders.log()).hasSize(2);
        keeper.renew(12 * SECOND);
        assertThat(orders.log()).hasSize(4);
    }

    @Test
    void leasesThatAreAlmostDueShareTheBatch() throws Exception {
        orders.offer("a", "b", "c");
        receive(1, 0);
        receive(1, 3 * SECOND);
        receive(1, 4 * SECOND);
        assertThat(keeper.renew(6 * SECOND)).isEqualTo(4 * SECOND);
        assertThat(orders.log()).containsExactlyInAnyOrder("extend a", "extend b");
    }

    @Test
    void aStaleRenewalIsLoggedOnlyIfTheLeaseHasExpired() throws Exception {
        orders.offer("removed", "acknowledged", "expired");
        long now = System.nanoTime();
        List<HeldDelivery<String>> held = List.of(
                receive(1, now - 10 * SECOND).get(0),
                receive(1, now - 31 * SECOND).get(0),
                receive(1, now - 31 * SECOND).get(0));
        held.forEach(entry -> entry.begin(now));
        held.forEach(entry -> orders.failNext(new StaleDeliveryException("stale")));
        held.get(1).markSettled();

        try (LogCapture log = LogCapture.start()) {
            keeper.renew(now);
            assertThat(log.linesWith("lease expired"))
                    .singleElement()
                    .asString()
                    .contains(held.get(2).toString());
        }
        assertThat(keeper.all()).isEmpty();
    }

    @Test
    void retriesFailedExtension() throws Exception {
        orders.offer("a");
        receive(1, 0);
        orders.failNext(new NoQuorumException("not executed: no leader"));
        keeper.renew(10 * SECOND);
        assertThat(orders.log()).isEmpty();
        keeper.renew(11 * SECOND);
        assertThat(orders.log()).containsExactly("extend a");
    }

    @Test
    void repeatsAReleaseUntilTheClusterAnswers() throws Exception {
        orders.offer("a");
        List<HeldDelivery<String>> held = receive(1, 0);
        orders.failNext(new NoQuorumException("not executed: no leader"));
        orders.failNext(new OperationTimeoutException("outcome unknown: no answer"));
        keeper.release(held);
        keeper.tick();
        assertThat(orders.log()).isEmpty();
        keeper.tick();
        assertThat(orders.log()).containsExactly("release a");
    }

    @Test
    void stopsExtendingForHungListener() throws Exception {
        orders.offer("a");
        receive(1, 0).get(0).begin(0);
        keeper.renew(3600 * SECOND);
        assertThat(orders.log()).containsExactly("extend a");
        keeper.renew(3601 * SECOND);
        keeper.renew(3700 * SECOND);
        assertThat(orders.log()).hasSize(1);
    }

    @Test
    void dropsPrefetchedElementWhoseLeaseExpired() throws Exception {
        orders.offer("a", "b");
        List<HeldDelivery<String>> held = receive(2, 0);
        held.get(0).begin(0);
        orders.expireLeases();
        keeper.renew(10 * SECOND);
        assertThat(held.get(0).isProcessing()).isTrue();
        assertThat(held.get(1).begin(10 * SECOND)).isFalse();
        assertThat(keeper.all()).isEmpty();
    }
}
