package io.ngrid.runtime.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.BatchListener;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.OperationTimeoutException;
import io.ngrid.api.QueueConsumer;
import io.ngrid.runtime.LeaseTimer;
import io.ngrid.runtime.QueueTraits;
import io.ngrid.runtime.Standing;
import io.ngrid.runtime.WorkerDelivery;
import io.ngrid.runtime.worker.core.Agent;
import io.ngrid.runtime.worker.core.Agent.Role;
import io.ngrid.runtime.worker.core.Effect;
import io.ngrid.runtime.worker.core.WorkerCore;
import io.ngrid.testlog.LogCapture;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What the threads of a worker add to the decisions of its core. */
@Timeout(120)
class ExecutorsTest {
    private static final long SECOND = 1_000_000_000;

    private final FakeQueue orders = new FakeQueue();
    private final List<String> handled = new CopyOnWriteArrayList<>();

    /** Fails the batch of a and b, which the worker then releases, and returns the elements that it handles afterwards. */
    private List<String> handledAfterAFailedBatch(int count) {
        orders.offer("a", "b", "c");
        BatchListener<String> listener = batch -> {
            if (batch.size() == 2) {
                throw new IllegalStateException("invalid");
            }
            handled.add(batch.getFirst().element());
        };
        try (QueueConsumer _ =
                QueueConsumer.start(orders.queue(), ConsumerSettings.DEFAULT.withBatch(2, Duration.ZERO), listener)) {
            await().forever().until(() -> handled.size() >= count);
        }
        return handled;
    }

    @Test
    void repeatsFailedReleasesBeforeItReceives() {
        orders.failReleases(new OperationTimeoutException("outcome unknown: no answer"));
        for (int i = 0; i < 4; i++) { // the outage outlasts the first repetition
            orders.failReleases(new NoQuorumException("not executed: no leader"));
        }
        assertThat(handledAfterAFailedBatch(3)).containsExactly("a", "b", "c");
    }

    @Test
    void confirmsReleasesWhoseFuturesDoNotComplete() {
        orders.loseAsyncReleases();
        assertThat(handledAfterAFailedBatch(3)).containsExactly("a", "b", "c");
    }

    @Test
    void continuesIfAReleaseCannotSucceed() {
        orders.loseAsyncReleases();
        orders.failReleases(new IllegalStateException("permanent"));
        assertThat(handledAfterAFailedBatch(2)).containsExactly("a", "c");
    }

    @Test
    void countsHeadersAndAttachmentsTowardsTheSizeOfABatch() {
        orders.setMetadata(Map.of("h", "v".repeat(4 << 20)), new byte[4 << 20]);
        orders.offer("a");
        List<Integer> sizes = new CopyOnWriteArrayList<>();
        BatchListener<String> listener = batch -> sizes.add(batch.size());
        ConsumerSettings settings = ConsumerSettings.DEFAULT.withBatch(3, ConsumerSettings.MAX_BATCH_WAIT);
        try (QueueConsumer _ = QueueConsumer.start(orders.queue(), settings, listener)) {
            await().forever().until(() -> orders.leased().size() == 1);
            orders.offer("b");
            await().forever().until(() -> !sizes.isEmpty());
        }
        assertThat(sizes).containsExactly(2);
    }

    @Test
    void aStaleRenewalIsLoggedOnlyIfTheLeaseHasExpired() throws InterruptedException {
        orders.offer("removed", "acknowledged", "expired");
        long now = System.nanoTime();
        List<HeldDelivery<String>> held =
                List.of(hold(now - 10 * SECOND), hold(now - 31 * SECOND), hold(now - 31 * SECOND));
        held.get(1).markSettled();
        WorkerCore core = new WorkerCore(ConsumerSettings.DEFAULT, 3, 0, new SplittableRandom(1), now);
        Agent handler = new Agent(Role.HANDLER);
        Agent receiver = new Agent(Role.RECEIVER);
        ConsumerThread timer = new ConsumerThread(Role.TIMER, "timer", null, _ -> {});
        assertThat(core.next(handler, now)).isInstanceOf(Effect.Wait.class);
        assertThat(core.next(receiver, now)).isInstanceOf(Effect.Receive.class);
        core.received(receiver, List.copyOf(held), QueueTraits.UNKNOWN, false, now);
        core.orderRead(receiver, false, now);
        assertThat(core.pollWoken()).isSameAs(handler);
        assertThat(core.next(handler, now)).isInstanceOf(Effect.Check.class);
        assertThat(core.checked(handler, Collections.nCopies(3, Standing.HELD), now))
                .isZero();
        assertThat(core.next(handler, now)).isInstanceOf(Effect.Handle.class);
        orders.expireLeases();

        try (LogCapture log = LogCapture.start()) {
            var _ = new LeaseCalls("orders", ConsumerSettings.DEFAULT.lease(), new SharedCore(core))
                    .renew((Effect.Renew) core.next(timer, now));
            assertThat(log.linesWith("lease expired during processing"))
                    .singleElement()
                    .asString()
                    .contains(held.get(2).toString());
        }
    }

    private HeldDelivery<String> hold(long sentNanos) throws InterruptedException {
        Delivery<String> delivery =
                orders.queue().receive(1, Duration.ZERO, Duration.ofSeconds(30)).getFirst();
        return new HeldDelivery<>(delivery, WorkerDelivery.of(delivery), 0, new LeaseTimer(30 * SECOND, sentNanos));
    }
}
