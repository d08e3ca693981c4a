package io.ngrid.node.client.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.OverloadedException;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.OneNodeGrid;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Tests the limits on a node's pending calls [R7]. */
class EventLoopClientTest {
    private static final long SECOND = 1_000_000_000;
    private static final long HOUR = 3_600 * SECOND;

    private static final GridClient.WriteResult OK =
            new GridClient.WriteResult(new io.ngrid.node.command.Result.Flag(true), List.of());

    private final RecordingInbox inbox = new RecordingInbox();

    private static QueueAction.Offer offer(int bytes) {
        return new QueueAction.Offer("q", List.of(new byte[bytes]));
    }

    private EventLoopClient limitedClient(int maxCalls, long maxBytes) {
        return new EventLoopClient(
                "",
                inbox,
                System::nanoTime,
                System::nanoTime,
                () -> Thread.currentThread().threadId(),
                maxCalls,
                maxBytes,
                null);
    }

    @Test
    void callLimitBlocksCallersAndThenFailsThem() {
        EventLoopClient client = limitedClient(2, 1 << 20);
        CompletableFuture<?> first = client.write(offer(1), SECOND);
        client.read(new Query.QueueSize("q"), SECOND);
        long before = System.nanoTime();
        CompletableFuture<?> third = client.write(offer(1), SECOND / 10);
        assertThat(System.nanoTime() - before).isGreaterThan(SECOND / 12);
        assertThatThrownBy(third::join).hasCauseInstanceOf(OverloadedException.class);
        assertThat(first).isNotDone();
        assertThat(inbox.calls).hasSize(2);
        inbox.write(0).succeed(OK);
        assertThat(client.write(offer(1), SECOND)).isNotDone();
    }

    @Test
    void backlogLimitBlocksOnlyOrdinaryCallsOfThreadsThatMayBlock() throws InterruptedException {
        EventLoopClient client = limitedClient(100, 1 << 20);
        inbox.backlogLimit.set(1_000);
        assertThat(client.write(offer(1_000), HOUR)).isNotDone();
        Thread blocked = new Thread(() -> {
            var _ = client.write(offer(1), HOUR);
        });
        blocked.start();
        await().until(() -> blocked.getState() == Thread.State.TIMED_WAITING);

        assertThat(client.hasCapacity()).isFalse();
        assertThat(client.write(new QueueAction.Poll("q", 1), HOUR)).isNotDone();
        assertThat(client.renew(new LockAction.Renew("lock", 1, SECOND), HOUR)).isNotDone();
        client.enterCallbackThread();
        assertThat(client.write(offer(1_000), HOUR)).isNotDone();
        assertThat(inbox.size()).isEqualTo(4);

        inbox.write(0).succeed(OK);
        blocked.join();
        assertThat(inbox.size()).isEqualTo(5);
    }

    @Test
    void polledElementsBecomeDeadLettersDespiteAFullBacklog() {
        EventLoopClient client = limitedClient(1, 1_000);
        assertThat(client.write(offer(1_000), 0)).isNotDone();

        assertThat(client.write(new DeliveryAction.AddDeadLetters("q", List.of(new byte[2_000]), "late"), 0))
                .isNotDone();
    }

    @Test
    void backlogLimitBlocksWhileAQueueIsCreated() throws InterruptedException {
        inbox.backlogLimit.set(1_000);
        ClusterCalls calls = new ClusterCalls(
                limitedClient(100, 1 << 20),
                new CatalogAction.CreateQueue(QueueSettings.of("q", "bytes")),
                HOUR,
                Codecs.bytes());
        Thread caller = new Thread(() -> {
            for (int i = 0; i < 2; i++) {
                var _ = calls.writeAsync(offer(1_000), result -> result);
            }
        });
        caller.start();

        await().until(() -> caller.getState() == Thread.State.TIMED_WAITING);
        assertThat(inbox.size()).as("only the creation").isEqualTo(1);

        inbox.backlogLimit.set(1 << 20);
        inbox.write(0).succeed(OK);
        caller.join();
        assertThat(inbox.size()).isEqualTo(3);
    }

    @Test
    void publicationCountsForEachOfItsCopies() {
        try (OneNodeGrid grid = new OneNodeGrid()) {
            for (int i = 0; i < 10; i++) {
                QueueSettings subscription =
                        QueueSettings.of("s" + i, "bytes").with(DeliverySettings.UNSET.withTopic("t"));
                grid.client
                        .write(new CatalogAction.CreateQueue(subscription), HOUR)
                        .join();
            }
            inbox.state = grid.state();
        }
        EventLoopClient client = limitedClient(100, 20_000);
        QueueAction.Offer publication = new QueueAction.Offer("topic:t", List.of(new byte[1]));
        assertThat(client.write(publication, 0)).isNotDone();
        assertThat(client.write(publication, 0)).isNotDone();
        assertThatThrownBy(client.write(publication, 0)::join).hasCauseInstanceOf(OverloadedException.class);
        assertThat(client.write(offer(1), 0)).isNotDone();
        inbox.write(0).succeed(OK);
        assertThat(client.write(publication, 0)).isNotDone();
    }

    @Test
    void receivesAndSettlementsHaveTheirOwnLimits() {
        EventLoopClient client = limitedClient(1, 1 << 20);
        Action ack = new DeliveryAction.Ack(new DeliveryRef("q", 1, 1, 1));
        for (Action first : List.of(
                offer(1), new DeliveryAction.Receive("q", 1, SECOND), new LockAction.Renew("lock", 1, SECOND))) {
            assertThat(client.write(first, 0)).isNotDone();
        }
        for (Action second : List.of(offer(1), new QueueAction.Poll("q", 1), ack)) {
            assertThatThrownBy(client.write(second, 0)::join).hasCauseInstanceOf(OverloadedException.class);
        }
    }

    @Test
    void waitingCallHoldsNoCapacityAndLeavesPlacesForOtherQueues() {
        EventLoopClient client = limitedClient(1, 1 << 20);
        WaitingCalls waiting = new WaitingCalls();
        for (int i = 0; i < CallAdmission.WAITING_PER_QUEUE; i++) {
            assertThat(client.offerWaiting(offer(1 << 19), HOUR, 0)).isNotDone();
            waiting.add(inbox.write(i));
        }
        assertThatThrownBy(client.offerWaiting(offer(1), HOUR, 0)::join)
                .hasCauseInstanceOf(OverloadedException.class)
                .hasMessageContaining("64 of them for queue q");
        assertThat(client.pollWaiting(new QueueAction.Poll("q", 1), HOUR, 0)).isNotDone();

        inbox.write(0).succeed(OK);
        assertThat(client.offerWaiting(offer(1), HOUR, 0)).isNotDone();
    }

    @Test
    void blockedCallersOfDifferentQueuesTakeTurns() throws Exception {
        EventLoopClient client = limitedClient(1, 1 << 20);
        client.write(offer(1), HOUR);
        List<String> queues = List.of("q", "q", "q", "other");
        for (String queue : queues) {
            Thread caller = new Thread(() -> client.write(new QueueAction.Offer(queue, List.of()), HOUR));
            caller.start();
            await().until(() -> caller.getState() == Thread.State.TIMED_WAITING);
        }
        List<String> admitted = new ArrayList<>();
        while (admitted.size() < queues.size()) {
            inbox.write(admitted.size()).succeed(OK);
            await().until(() -> inbox.size() == admitted.size() + 2);
            admitted.add(((QueueAction.Offer) inbox.write(admitted.size() + 1).action).queue());
        }
        assertThat(admitted).containsExactly("q", "other", "q", "q");
    }

    @Test
    void byteLimitAdmitsOversizedCallOnlyAlone() {
        EventLoopClient client = limitedClient(100, 1_000);
        CompletableFuture<?> large = client.write(offer(5_000), SECOND);
        assertThat(large).isNotDone();
        assertThat(client.write(offer(1), 0)).isCompletedExceptionally();
        inbox.write(0).succeed(OK);
        assertThat(client.write(offer(400), 0)).isNotDone();
        assertThat(client.write(offer(400), 0)).isCompletedExceptionally();
    }

    @Test
    void readCountsItsKeyAgainstByteLimit() {
        byte[] key = new byte[1_000];
        for (Query query : List.of(new Query.Get("m", key), new Query.MapPage("m", key, 1))) {
            EventLoopClient client = limitedClient(100, 2_000);
            assertThat(client.read(query, SECOND)).isNotDone();
            assertThat(client.read(query, 0)).isCompletedExceptionally();
            assertThat(client.read(new Query.MapPage("m", null, 1), 0))
                    .as("the first page has no key")
                    .isNotDone();
        }
    }

    @Test
    void appliesDefaultLimits() {
        EventLoopClient client = new EventLoopClient(inbox, System::nanoTime);
        for (int i = 0; i < EventLoopClient.MAX_PENDING_CALLS; i++) {
            assertThat(client.write(offer(0), SECOND)).isNotDone();
        }
        assertThat(client.write(offer(0), 0)).isCompletedExceptionally();
        EventLoopClient other = new EventLoopClient(inbox, System::nanoTime);
        for (int i = 0; i < 7; i++) {
            assertThat(other.write(offer(8 << 20), SECOND)).isNotDone();
        }
        assertThat(other.write(offer(8 << 20), 0)).isCompletedExceptionally();
    }

    @Test
    void blockedCallerProceedsWhenCapacityIsReleased() throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            EventLoopClient client = limitedClient(1, 1 << 20);
            client.write(offer(1), HOUR);
            List<Future<CompletableFuture<?>>> waiting = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                waiting.add(threads.submit(() -> client.write(offer(1), HOUR)));
            }
            for (int i = 0; i < 3; i++) {
                int served = i;
                await().until(() -> inbox.size() == served + 1);
                inbox.write(served).succeed(OK);
            }
            for (Future<CompletableFuture<?>> call : waiting) {
                assertThat(call.get()).isNotNull();
            }
            await().until(() -> inbox.size() == 4);
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void interruptUnblocksOnlyInterruptibleCalls() throws Exception {
        EventLoopClient client = limitedClient(1, 1 << 20);
        client.write(offer(1), HOUR);
        AtomicReference<CompletableFuture<?>> waiting = new AtomicReference<>();
        Thread thread = new Thread(() -> waiting.set(client.offerWaiting(offer(1), HOUR, HOUR)));
        thread.start();
        await().until(() -> thread.getState() == Thread.State.TIMED_WAITING);
        thread.interrupt();
        thread.join();
        assertThat(waiting.get()).isCancelled();
        // An uninterruptible call keeps waiting until its timeout, and preserves the flag.
        Thread.currentThread().interrupt();
        CompletableFuture<?> write = client.write(offer(1), SECOND / 10);
        assertThat(Thread.interrupted()).isTrue();
        assertThatThrownBy(write::join).hasCauseInstanceOf(OverloadedException.class);
        inbox.write(0).succeed(OK);
        assertThat(client.write(offer(1), 0)).isNotDone();
    }

    @Test
    void callbackThreadNeverBlocks() {
        EventLoopClient client = limitedClient(1, 1 << 20);
        client.enterCallbackThread();
        assertThat(client.onCallbackThread()).isTrue();
        client.write(offer(1), HOUR);
        assertThatThrownBy(client.write(offer(1), HOUR)::join).hasCauseInstanceOf(OverloadedException.class);
    }

    @Test
    void closedNodeRejectsCalls() {
        EventLoopClient client = limitedClient(1, 1 << 20);
        inbox.closed = true;
        for (int i = 0; i < 3; i++) {
            assertThatThrownBy(client.write(offer(1), SECOND)::join).hasCauseInstanceOf(NodeClosedException.class);
        }
        assertThat(client.onCallbackThread()).isFalse();
    }

    @Test
    void forwardsCancellationToEventLoop() {
        EventLoopClient client = new EventLoopClient(inbox, System::nanoTime);
        CompletableFuture<?> call = client.write(offer(1), SECOND);
        call.cancel(true);
        call.cancel(true);
        assertThat(inbox.cancelled).hasSize(1);
        client.withdraw(call);
        assertThat(inbox.cancelled).as("the call has already completed").hasSize(1);
        client.withdraw(client.write(offer(1), SECOND));
        assertThat(inbox.cancelled).hasSize(2);
    }
}
