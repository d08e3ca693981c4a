package io.ngrid.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.AtomicResult;
import io.ngrid.api.CancelResult;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import io.ngrid.api.JobId;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OfferResult;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueElement;
import io.ngrid.api.QueueSettings;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;

/** Job IDs, the last attempt, and the capacity of a key. */
class JobTest extends Contract {
    private static final JobId JOB = JobId.of("tenant", "hook-17");
    private static final OfferOptions KEEP = OfferOptions.NONE.keeping(JOB);
    private static final OfferOptions REPLACE = OfferOptions.NONE.replacing(JOB);

    @Case(queue = "cancel(JobId)")
    void aJobIsKeptReplacedFoundAndCancelled() {
        long first = queue.offer("a", KEEP.withDelay(HOUR)).sequence();

        assertThat(queue.offer("b", KEEP)).isEqualTo(new OfferResult(OfferResult.Status.KEPT, first));
        assertThat(queue.offer("c", REPLACE).status()).isEqualTo(OfferResult.Status.ADDED);

        QueueElement<String> found = queue.admin().get(JOB).orElseThrow();
        assertThat(found.element()).isEqualTo("c");
        assertThat(found.jobId()).contains(JOB);
        assertThat(found.orderingKey()).contains("tenant");
        assertThat(queue.cancel(JOB)).isEqualTo(CancelResult.CANCELLED);
        assertThat(queue.cancel(JOB)).isEqualTo(CancelResult.NOT_FOUND);
        assertThat(queue.admin().get(JOB)).isEmpty();
    }

    @Case(queue = "cancelling(JobId)")
    void aStepCancelsAJobInFlight() throws InterruptedException {
        queue.offer("a", KEEP);
        Delivery<String> running = queue.receive(HOUR, HOUR).orElseThrow();

        assertThat(node.atomically(queue.cancelling(JOB), queue.cancelling(JOB), queue.offering("note"))
                        .isDone())
                .isTrue();

        assertThat(running.jobId()).contains(JOB);
        assertThat(queue.cancel(JOB)).isEqualTo(CancelResult.MAYBE_STARTED);
        running.nack();
        assertThat(queue).containsExactly("note");
    }

    @Case(queue = "consume(ConsumerSettings,QueueListener)")
    void aHandlerSeesItsLastAttempt() throws Exception {
        DistributedQueue<String> twice = with(DeliverySettings.UNSET.withMaxDeliveries(2));
        List<Boolean> seen = new CopyOnWriteArrayList<>();
        twice.offer("a", KEEP);

        DeliveryListener<String> failing = delivery -> {
            seen.add(delivery.isLastAttempt());
            delivery.nack();
        };
        try (QueueConsumer _ = twice.consume(ConsumerSettings.DEFAULT, failing)) {
            await().until(() -> !twice.deadLetters(0, 1).isEmpty());
        }

        assertThat(seen).containsExactly(false, true);
        assertThat(twice.admin().list(ElementState.DEAD, 0, 9).elements())
                .map(QueueElement::jobId)
                .containsExactly(Optional.of(JOB));
    }

    @Case(queue = "offer(Object,OfferOptions,Duration)")
    void aBlockingOfferWaitsOnlyForItsOwnKey() throws Exception {
        DistributedQueue<String> fair =
                with(DeliverySettings.UNSET.withOption("order", "fair").withOption("key.capacity", "1"));
        OfferOptions flooding = OfferOptions.NONE.withOrderingKey("a");
        fair.offer("a1", flooding);
        assertThat(fair.offer("x", flooding).status()).isEqualTo(OfferResult.Status.FULL);
        assertThat(fair.offer("x", flooding, BRIEF).status()).isEqualTo(OfferResult.Status.FULL);
        assertThat(node.atomically(fair.offering("x", flooding)).status()).isEqualTo(AtomicResult.Status.FULL);
        assertInterruptible(() -> fair.offer("x", flooding, HOUR));

        Future<OfferResult> waiting = blocked(() -> fair.offer("a2", flooding, HOUR));

        assertThat(fair.offer("b1", OfferOptions.NONE.withOrderingKey("b"), HOUR)
                        .status())
                .isEqualTo(OfferResult.Status.ADDED);
        assertThat(fair.poll()).isEqualTo("a1");
        assertThat(waiting.get().status()).isEqualTo(OfferResult.Status.ADDED);
        assertThat(fair.pollBatch(9)).containsExactly("b1", "a2");
    }

    @Case(topic = "publish(Object,OfferOptions) publishing(Object,OfferOptions)")
    void anIdHasLimitsAndIncludesItsKey() {
        assertThat(JobId.of("x".repeat(JobId.MAX_LENGTH)).id()).hasSize(256);
        assertAllThrow(
                IllegalArgumentException.class,
                () -> JobId.of(""),
                () -> JobId.of("x".repeat(JobId.MAX_LENGTH + 1)),
                () -> JobId.of("\ud800"),
                () -> JobId.of("", "id"),
                () -> KEEP.withOrderingKey("other"),
                () -> OfferOptions.NONE.withOrderingKey("tenant").keeping(JobId.of("id")),
                () -> topic.publish("x", KEEP),
                () -> topic.publishing("x", KEEP));
    }

    private DistributedQueue<String> with(DeliverySettings settings) {
        return node.queue(QueueSettings.of(name + "-set", "string").with(settings), Codecs.string());
    }
}
