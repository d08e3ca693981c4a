package io.ngrid.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OfferResult;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueScan;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Batches, asynchronous receives and bulk calls of a queue service, on a real node that restarts. */
class QueueServiceRestartTest {
    private static final Duration LEASE = Duration.ofMinutes(10);

    @TempDir
    Path directory;

    private SingleNodeFixture fixture;
    private DistributedQueue<String> queue;

    @BeforeEach
    void start() {
        fixture = new SingleNodeFixture(directory);
        queue = fixture.service(
                ObjectKind.QUEUE, "orders", QueueSettings.of("orders", "string").withCapacity(4));
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void asynchronousReceiveWaitsAcrossRestartsUnlessItIsCancelled() throws Exception {
        queue.sizeAsLong();
        var cancelledOnNode = queue.receiveAsync(1, Timeouts.HANG, LEASE);
        var cancelledWithoutNode = queue.receiveAsync(1, Timeouts.HANG, LEASE);
        var waiting = queue.receiveAsync(1, Timeouts.HANG, LEASE);
        assertThat(cancelledOnNode.cancel(false)).isTrue();

        fixture.stopNode();
        await().atMost(Timeouts.HANG).until(() -> cancelledWithoutNode.cancel(false));
        fixture.startNode();
        queue.offer("a", OfferOptions.NONE.withPriority(7).withTimeToLive(LEASE));

        Delivery<String> delivery = waiting.get().get(0);
        assertThat(delivery.attempt()).isEqualTo(1);
        assertThat(delivery.priority()).isEqualTo(7);
        assertThat(delivery.timeToLive()).contains(LEASE);
        fixture.replaceNode();
        delivery.ack();
        assertThat(queue.remainingCapacity()).isEqualTo(4);
    }

    @Test
    void aDeadLetterKeepsTheStackTraceOfAListenerWhoseNodeWasReplaced() {
        DistributedQueue<String> once = fixture.service(
                ObjectKind.QUEUE,
                "once",
                QueueSettings.of("once", "string").with(DeliverySettings.UNSET.withMaxDeliveries(1)));
        once.offer("a");
        CountDownLatch replaced = new CountDownLatch(1);
        AtomicBoolean started = new AtomicBoolean();
        QueueConsumer consumer = once.consume(ConsumerSettings.DEFAULT, element -> {
            started.set(true);
            replaced.await();
            throw new IllegalStateException("no customer");
        });
        try (consumer) {
            await().atMost(Timeouts.HANG).untilTrue(started);
            fixture.replaceNode();
            assertThat(once.deadLetters(0, 1)).isEmpty();
            replaced.countDown();
            await().atMost(Timeouts.HANG).until(() -> !once.deadLetters(0, 1).isEmpty());
        }
        assertThat(((NodeAdmin) fixture.node()).stackTrace("once", 1))
                .startsWith("java.lang.IllegalStateException: no customer\n");
    }

    @Test
    void attachmentsAndDeliveriesWithoutContentSurviveRestarts() throws Exception {
        byte[] attachment = {1, 2};
        queue.offer("a", OfferOptions.NONE.withOrderingKey("k").withAttachment(attachment, Map.of("h", "v")));
        fixture.replaceNode();
        Delivery<String> delivery = queue.receiveAsync(1, Timeouts.HANG, LEASE, new CompletableFuture<>())
                .get()
                .get(0);
        assertThat(delivery.attachment()).contains(attachment);
        assertThat(delivery.headers()).isEqualTo(Map.of("h", "v"));

        Delivery<String> small = delivery.withoutContent();
        fixture.replaceNode();

        assertThatThrownBy(small::element).isInstanceOf(IllegalStateException.class);
        assertThat(small.attachment()).isEmpty();
        assertThat(small.orderingKey()).contains("k");
        assertThat(queue.extendAllAsync(List.of(small), LEASE).get()).isEmpty();
        small.ack();
        assertThat(queue.remainingCapacity()).isEqualTo(4);
    }

    @Test
    void waitingScanFailsWhenItsNodeCloses() throws Exception {
        QueueScan<String> scan = queue.admin().scan();
        var waiting = scan.nextAsync(1, Duration.ofHours(1));
        assertThat(scan.nextAsync(1, Duration.ZERO).get()).isEmpty();

        fixture.replaceNode();

        assertThatThrownBy(waiting::get).hasCauseInstanceOf(NodeClosedException.class);
        assertThatThrownBy(scan.nextAsync(1, Duration.ZERO)::get).hasCauseInstanceOf(NodeClosedException.class);
    }

    @Test
    void offerWithOptionsWaitsForRoomAcrossARestart() throws Exception {
        queue.offerAll(List.of("a", "b", "c", "d"));
        FutureTask<OfferResult> offer =
                new FutureTask<>(() -> queue.offer("e", OfferOptions.NONE.withPriority(9), Timeouts.HANG));
        fixture.stopNode();
        new Thread(offer).start();
        fixture.startNode();

        assertThat(queue.poll()).isEqualTo("a");

        assertThat(offer.get().status()).isEqualTo(OfferResult.Status.ADDED);
        assertThat(queue.poll()).isEqualTo("e");
    }

    @Test
    void deliveriesOfAnEarlierNodeWorkInBulkCalls() throws Exception {
        List<OfferResult> offered = queue.offerAll(
                List.of("a", "b", "c", "other"), each -> OfferOptions.NONE.withOrderingKey(each.length() + ""));
        Delivery<String> first = queue.receiveChosenAsync(List.of(offered.get(0).sequence()), LEASE)
                .get()
                .get(0);
        Delivery<String> settled = queue.receive(Timeouts.HANG, LEASE).orElseThrow();
        settled.ack();

        fixture.replaceNode();
        List<Delivery<String>> following =
                queue.receiveFollowingAsync(List.of(first), 10, LEASE).get();
        assertThat(following).extracting(Delivery::element).containsExactly("b", "c");

        fixture.stopNode();
        List<Delivery<String>> reused = new ArrayList<>(List.of(first, settled));
        CompletableFuture<List<Delivery<String>>> extended = queue.extendAllAsync(reused, LEASE);
        reused.clear();
        fixture.startNode();
        assertThat(extended.get()).singleElement().isSameAs(settled);
        assertThat(first.isHeld()).isTrue();

        first.ack();
        assertThat(queue.releaseAllAsync(List.of(following.get(1))).get()).isEmpty();
        assertThat(queue.nackAllAsync(List.of(following.get(0)), Duration.ZERO, "test")
                        .get())
                .isEmpty();
        assertThat(following).noneMatch(Delivery::isHeld);
        assertThat(queue.receive(Timeouts.HANG, LEASE).orElseThrow().attempt()).isEqualTo(2);
    }

    @Test
    void retriedBatchAsksForEachElementsOptionsOnce() {
        queue.sizeAsLong();
        List<String> asked = new ArrayList<>();

        List<OfferResult> results = queue.offerAll(List.of("same", "same", "last"), element -> {
            asked.add(element);
            if (asked.size() == 3) {
                fixture.replaceNode(); // the call then finds its node closed
            }
            return OfferOptions.NONE.withDeduplicationKey("key-" + asked.size());
        });

        assertThat(asked).containsExactly("same", "same", "last");
        assertThat(results).extracting(OfferResult::status).containsOnly(OfferResult.Status.ADDED);
        assertThat(queue).containsExactly("same", "same", "last");
    }
}
