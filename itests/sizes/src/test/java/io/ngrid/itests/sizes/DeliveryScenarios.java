package io.ngrid.itests.sizes;

import static io.ngrid.itests.sizes.Calls.assertRefused;
import static io.ngrid.itests.sizes.Calls.assertSameBlobs;
import static io.ngrid.itests.sizes.Calls.mapped;
import static io.ngrid.itests.sizes.Calls.pipelined;
import static io.ngrid.itests.sizes.Calls.threaded;
import static io.ngrid.itests.sizes.Calls.threadedEach;
import static io.ngrid.itests.sizes.Calls.times;
import static io.ngrid.itests.sizes.Inputs.text;
import static io.ngrid.itests.sizes.Limits.MAX_BATCH;
import static io.ngrid.itests.sizes.Limits.MAX_BYTES;
import static io.ngrid.itests.sizes.Limits.MAX_DELAY;
import static io.ngrid.itests.sizes.Limits.MAX_LEASE;
import static io.ngrid.itests.sizes.Limits.MAX_NAME;
import static io.ngrid.itests.sizes.Limits.MAX_PAGE;
import static io.ngrid.itests.sizes.Limits.MAX_REASON;
import static io.ngrid.itests.sizes.Limits.MAX_RECEIVE;
import static io.ngrid.itests.sizes.Limits.PART_OVERHEAD;
import static io.ngrid.itests.sizes.Queues.collected;
import static io.ngrid.itests.sizes.Queues.drained;
import static io.ngrid.itests.sizes.Queues.listed;
import static io.ngrid.itests.sizes.Queues.paged;
import static io.ngrid.itests.sizes.Queues.received;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.AtomicResult;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DeadLetter;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import io.ngrid.api.QueueAdmin;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueElement;
import io.ngrid.api.QueueScan;
import io.ngrid.testkit.Timeouts;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;

/** Leases, dead letters, and the operator's lists and changes. */
final class DeliveryScenarios {
    private static final String REASON = text(MAX_REASON);
    private static final String TOO_LONG_REASON = text(MAX_REASON + 1);

    private DeliveryScenarios() {}

    /** Takes each element through every state. */
    static void singleElements(Step step) throws InterruptedException {
        DistributedQueue<Blob> queue = step.queue();
        DistributedQueue<Blob> target = step.queue();
        QueueAdmin<Blob> admin = queue.admin();
        assertRefused(() -> queue.receive(MAX_RECEIVE + 1, Duration.ZERO, MAX_LEASE));
        assertRefused(() -> queue.receive(Duration.ZERO, MAX_LEASE.plusMillis(1)));
        assertRefused(() -> queue.receiveChosenAsync(mapped(times(MAX_RECEIVE + 1), i -> i + 1L), MAX_LEASE)
                .join());
        assertRefused(() -> queue.deadLetters(0, MAX_BATCH + 1));
        assertRefused(() -> admin.list(ElementState.READY, 0, MAX_PAGE + 1));
        assertRefused(() -> admin.scan().nextAsync(MAX_PAGE + 1, Duration.ZERO).join());
        for (Blob element : step.inputs.emptyTo(MAX_BYTES)) {
            assertThat(queue.offerDelayed(element, MAX_DELAY)).isTrue();
            long sequence = listed(queue, ElementState.DELAYED).get(0).sequence();
            admin.deliverNow(sequence);
            receive(queue, element).nack(Duration.ZERO, TOO_LONG_REASON);
            receive(queue, element).release();
            receive(queue, element).reject(TOO_LONG_REASON);
            if (element.size() == MAX_BYTES) {
                step.disrupt();
            }
            admin.retry(sequence);
            receive(queue, element).reject("");
            admin.move(sequence, target.name());
            Delivery<Blob> moved = receive(target, element);
            moved.extend(MAX_LEASE);
            int room = MAX_BYTES - 2 * PART_OVERHEAD;
            assertRefused(() -> moved.ackWith(queue.offering(step.inputs.blob(room + 1))));
            Blob output = step.inputs.blob(Math.min(room, element.size()));
            assertThat(moved.ackWith(queue.offering(output))).isEqualTo(AtomicResult.DONE);
            assertThat(admin.delete(receive(queue, output).sequence())).isTrue();
        }
    }

    private static Delivery<Blob> receive(DistributedQueue<Blob> queue, Blob expected) throws InterruptedException {
        Delivery<Blob> delivery = queue.receive(Timeouts.HANG, MAX_LEASE).orElseThrow();
        assertThat(delivery.element()).isEqualTo(expected);
        return delivery;
    }

    static void bursts(Step step) {
        DistributedQueue<Blob> queue = step.queue();
        List<Blob> elements = step.inputs.burst(MAX_BYTES);
        queue.admin().pause();
        queue.addAll(elements);
        List<CompletableFuture<List<Delivery<Blob>>>> waiting =
                mapped(elements, element -> queue.receiveAsync(1, MAX_LEASE, MAX_LEASE));
        queue.admin().resume();
        List<Delivery<Blob>> held = mapped(waiting, receive -> receive.join().get(0));
        assertSameBlobs(mapped(held, Delivery::element), elements);
        step.disrupt();
        assertThat(mapped(listed(queue, ElementState.IN_FLIGHT), QueueElement::element))
                .isEqualTo(elements);
        assertThat(step.view().held(queue.name())).hasSize(Math.min(100, elements.size()));

        List<Delivery<Blob>> tooMany = Collections.nCopies(MAX_BATCH + 1, held.get(0));
        assertRefused(() -> queue.extendAllAsync(tooMany, MAX_LEASE).join());
        assertRefused(() -> queue.releaseAllAsync(tooMany).join());
        assertRefused(() -> queue.nackAllAsync(tooMany, Duration.ZERO, "").join());
        pipelined(held, delivery -> delivery.extendAsync(MAX_LEASE));
        assertThat(queue.extendAllAsync(held, MAX_LEASE).join()).isEmpty();
        assertThat(queue.releaseAllAsync(held).join()).isEmpty();
        assertThat(queue.extendAllAsync(held, MAX_LEASE).join())
                .as("stale deliveries")
                .hasSameSizeAs(held);

        QueueScan<Blob> scan = queue.admin().scan();
        List<Delivery<Blob>> chosen = collected(elements.size(), done -> {
            List<QueueElement<Blob>> page =
                    scan.nextAsync(MAX_PAGE, Timeouts.HANG).join();
            return queue.receiveChosenAsync(mapped(page, QueueElement::sequence), MAX_LEASE)
                    .join();
        });
        assertSameBlobs(mapped(chosen, Delivery::element), elements);
        assertThat(queue.nackAllAsync(chosen, MAX_DELAY, TOO_LONG_REASON).join())
                .isEmpty();
        List<QueueElement<Blob>> delayed = paged(from -> queue.admin().listScheduled(from, MAX_PAGE));
        assertThat(mapped(delayed, QueueElement::element)).isEqualTo(elements);
        assertThat(mapped(delayed, element -> element.lastError().orElseThrow()))
                .containsOnly(REASON);
        assertThat(threaded(delayed, element -> queue.cancel(element.sequence())))
                .containsOnly(true);
    }

    static void deadLetters(Step step) {
        String deadName = step.name(MAX_NAME);
        DistributedQueue<Blob> queue = step.queue(settings ->
                settings.with(DeliverySettings.UNSET.withMaxDeliveries(1).withDeadLetters(deadName)));
        List<Blob> elements = step.inputs.burst(MAX_BYTES);
        queue.addAll(elements);
        List<Delivery<Blob>> held = received(queue, elements.size());
        assertSameBlobs(mapped(held, Delivery::element), elements);
        assertThat(queue.nackAllAsync(held, Duration.ZERO, TOO_LONG_REASON).join())
                .isEmpty();
        assertThat(queue.redrive(Long.MAX_VALUE)).isEqualTo(elements.size());
        threadedEach(received(queue, elements.size()), delivery -> delivery.reject(TOO_LONG_REASON));
        step.disrupt();
        threadedEach(
                times(8),
                i -> assertThat(mapped(queue.deadLetters(0, MAX_BATCH), DeadLetter::reason))
                        .hasSameSizeAs(elements)
                        .containsOnly(REASON));
        assertThat(mapped(listed(queue, ElementState.DEAD), QueueElement::element))
                .isEqualTo(elements);

        DistributedQueue<Blob> target = step.queue();
        List<Delivery<Blob>> moved = held.subList(0, step.inputs.between(0, Math.min(held.size(), MAX_PAGE)));
        threadedEach(moved, delivery -> queue.admin().move(delivery.sequence(), target.name()));
        List<Delivery<Blob>> dead = received(step.node.queue(deadName, Blob.CODEC), held.size() - moved.size());
        pipelined(dead, Delivery::ackAsync);
        List<Blob> found = drained(target);
        found.addAll(mapped(dead, Delivery::element));
        assertSameBlobs(found, elements);
        assertThat(queue.deadLetters(0, 1)).isEmpty();
    }

    static void worker(Step step) {
        DistributedQueue<Blob> queue = step.queue();
        List<Blob> elements = step.inputs.burst(MAX_BYTES);
        queue.addAll(elements);
        step.disrupt();
        ConsumerSettings settings =
                ConsumerSettings.DEFAULT.withLease(MAX_LEASE).withConcurrency(step.inputs.between(1, 32));
        Collection<Blob> handled = new LinkedBlockingQueue<>();
        QueueConsumer worker = queue.consume(
                step.inputs.oneIn(2) ? settings.withAutoPrefetch() : settings.withPrefetch(MAX_BATCH), handled::add);
        try (worker) {
            await().until(() -> handled.size() >= elements.size()
                    && step.view().held(queue.name()).isEmpty());
        }
        assertSameBlobs(handled, elements);
        assertThat(queue.isEmpty()).isTrue();
    }
}
