package io.ngrid.runtime.worker;

import io.ngrid.runtime.LeaseTimer;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.OperationTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The receiver thread, with the test as its only worker and no lease timer. */
class ReceiverTest {
    private static final ConsumerSettings AUTO = ConsumerSettings.DEFAULT.withAutoPrefetch();

    private final FakeQueue orders = new FakeQueue();
    private final AutoPrefetch auto = new AutoPrefetch(1, 1000, 0);
    private final PrefetchBuffer<HeldBatch<String>> buffer = new PrefetchBuffer<>(1000, auto, 1000);
    private final LeaseKeeper<String> leases = new LeaseKeeper<>("orders", AUTO);
    private final Receiver<String> receiver = new Receiver<>(
            orders.queue(),
            AUTO,
            new BatchLimits(1, 0),
            buffer,
            leases,
            new QueueOrder(orders.queue()),
            new OutageLog("orders", "receive"),
            new CountDownLatch(1),
            () -> {});
    private final Thread thread = new ConsumerThread("receiver", null, receiver::run).thread();

    @BeforeEach
    void start() {
        orders.offer("a", "b", "c");
        thread.start();
    }

    @AfterEach
    void stop() throws InterruptedException {
        buffer.close();
        thread.join();
    }

    private List<HeldDelivery<String>> hold(int count) throws InterruptedException {
        return orders.queue().receive(count, Duration.ZERO, AUTO.lease()).stream()
                .map(delivery ->
                        new HeldDelivery<>(delivery, new LeaseTimer(AUTO.lease().toNanos(), 0)))
                .toList();
    }

    private String next() throws InterruptedException {
        return Objects.requireNonNull(buffer.take()).last().delivery().element();
    }

    @Test
    void repeatsFailedReleasesBeforeItReceives() throws Exception {
        List<HeldDelivery<String>> held = hold(2);
        orders.failNext(new OperationTimeoutException("outcome unknown: no answer"));
        for (int i = 0; i < 4; i++) { // the outage outlasts the first repetition
            orders.failNext(new NoQuorumException("not executed: no leader"));
        }
        leases.release(held);
        assertThat(next()).isEqualTo("a");
        assertThat(next()).isEqualTo("b");
        assertThat(next()).isEqualTo("c");
    }

    @Test
    void confirmsReleasesWhoseFuturesDoNotComplete() throws Exception {
        orders.loseAsyncReleases();
        leases.release(hold(2));
        assertThat(next()).isEqualTo("a");
        assertThat(next()).isEqualTo("b");
    }

    @Test
    void continuesIfAReleaseCannotSucceed() throws Exception {
        orders.loseAsyncReleases();
        leases.release(hold(1));
        orders.failNext(new IllegalStateException("permanent"));
        assertThat(next()).isEqualTo("b");
    }

    @Test
    void countsHeadersAndAttachmentsTowardsTheMemoryLimit() throws Exception {
        orders.setMetadata(Map.of("h", "v".repeat(1023)), new byte[63 << 10]);
        assertThat(next()).isEqualTo("a");
        stop();
        for (int i = 0; i < 1000; i++) {
            auto.finished(0);
        }
        assertThat(auto.limit()).isEqualTo(AutoPrefetch.MAX_BYTES / (64 << 10));
    }
}
