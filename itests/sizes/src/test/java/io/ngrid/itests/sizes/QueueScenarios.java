package io.ngrid.itests.sizes;

import static io.ngrid.itests.sizes.Calls.assertRefused;
import static io.ngrid.itests.sizes.Calls.assertSameBlobs;
import static io.ngrid.itests.sizes.Calls.mapped;
import static io.ngrid.itests.sizes.Calls.pipelined;
import static io.ngrid.itests.sizes.Calls.threaded;
import static io.ngrid.itests.sizes.Calls.threadedEach;
import static io.ngrid.itests.sizes.Limits.MAX_BATCH;
import static io.ngrid.itests.sizes.Limits.MAX_BYTES;
import static io.ngrid.itests.sizes.Limits.MAX_DELAY;
import static io.ngrid.itests.sizes.Limits.MAX_PAGE;
import static io.ngrid.itests.sizes.Limits.PART_OVERHEAD;
import static io.ngrid.itests.sizes.Queues.collected;
import static io.ngrid.itests.sizes.Queues.listed;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OfferResult;
import io.ngrid.api.QueueAdmin;
import io.ngrid.api.QueueElement;
import io.ngrid.testkit.Timeouts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;

/** Offers without options, polls and reads. */
final class QueueScenarios {
    private QueueScenarios() {}

    static void singleElements(Step step) throws InterruptedException {
        DistributedQueue<Blob> queue = step.queue();
        Blob tooLarge = step.inputs.blob(MAX_BYTES + 1);
        assertRefused(() -> queue.offer(tooLarge));
        assertRefused(() -> queue.offer(tooLarge, Timeouts.HANG));
        assertRefused(() -> queue.offer(tooLarge, step.operationId()));
        assertRefused(() -> queue.offerAsync(tooLarge).join());
        assertRefused(() -> queue.offerDelayed(tooLarge, MAX_DELAY));
        assertRefused(() -> queue.offerDelayed(Blob.EMPTY, MAX_DELAY.plusMillis(1)));
        assertRefused(() -> queue.put(tooLarge));
        assertRefused(() -> queue.addAll(List.of(Blob.EMPTY, tooLarge)));

        Blob largest = step.inputs.blob(MAX_BYTES);
        assertThat(queue.offer(largest, step.operationId())).isTrue();
        step.disrupt();
        assertThat(queue.offer(largest, step.operationId())).isTrue();
        assertThat(queue.remove()).isEqualTo(largest);
        for (Blob element : step.inputs.emptyTo(MAX_BYTES)) {
            assertThat(queue.offer(element)).isTrue();
            assertThat(queue.element()).isEqualTo(element);
            assertThat(queue.contains(element)).isTrue();
            assertThat(queue.poll()).isEqualTo(element);
            queue.put(element);
            assertThat(queue.take()).isEqualTo(element);
            assertThat(queue.offer(element, Timeouts.HANG)).isTrue();
            assertThat(queue.poll(Timeouts.HANG)).isEqualTo(element);
        }
        assertThat(queue.poll()).isNull();
    }

    static void batches(Step step) throws InterruptedException {
        DistributedQueue<Blob> queue = step.queue();
        int count = step.inputs.between(2, MAX_BATCH);
        List<Blob> tooLarge = step.inputs.fullBatch(count, 1);
        assertRefused(() -> queue.offerAll(tooLarge));
        assertRefused(() -> queue.offerAll(tooLarge, step.operationId()));
        assertRefused(() -> queue.offerAll(tooLarge, element -> OfferOptions.NONE));
        assertRefused(() -> queue.offerAllAsync(tooLarge).join());
        assertRefused(() -> queue.offerAll(step.inputs.blobs(MAX_BATCH + 1, 0), element -> OfferOptions.NONE));
        assertRefused(() -> queue.pollBatch(MAX_BATCH + 1));
        assertRefused(() -> queue.browse(0, MAX_BATCH + 1));
        assertThat(queue.offerAll(List.of())).isTrue();

        List<Blob> batch = step.inputs.fullBatch(count, 0);
        assertThat(queue.offerAll(batch, step.operationId())).isTrue();
        assertThat(queue.offerAllAsync(batch).join()).isTrue();
        assertThat(queue.offerAll(batch, element -> OfferOptions.NONE.withDeduplicationKey("key-" + element.id())))
                .hasSize(count)
                .allMatch(result -> result.status() == OfferResult.Status.ADDED);
        int mostElements = MAX_BYTES / PART_OVERHEAD;
        assertRefused(() -> queue.offerAll(Collections.nCopies(mostElements + 1, Blob.EMPTY)));
        assertThat(queue.offerAll(Collections.nCopies(mostElements, Blob.EMPTY)))
                .isTrue();
        step.disrupt();
        assertThat(queue.pollBatch(count)).isEqualTo(batch);
        assertThat(queue.pollBatch(count, Timeouts.HANG)).isEqualTo(batch);
        assertThat(queue.pollBatchAsync(count).join()).isEqualTo(batch);
        assertThat(queue.sizeAsLong()).isEqualTo(mostElements);
        assertThat(queue.drainTo(new ArrayList<>(), MAX_BATCH + 1)).isEqualTo(MAX_BATCH + 1);
        queue.clear();
        assertThat(queue.isEmpty()).isTrue();
    }

    static void bursts(Step step) {
        DistributedQueue<Blob> queue = step.queue();
        List<Blob> elements = step.inputs.burst(MAX_BYTES);
        assertThat(pipelined(elements, queue::offerAsync)).containsOnly(true);
        step.disrupt();
        List<Supplier<List<Blob>>> readers = List.of(
                () -> queue.stream().toList(),
                () -> List.of(queue.toArray(new Blob[0])),
                () -> collected(elements.size(), offset -> queue.browse(offset, MAX_BATCH)),
                () -> mapped(listed(queue, ElementState.READY), QueueElement::element));
        threadedEach(readers, reader -> assertThat(reader.get()).isEqualTo(elements));
        assertThat(pipelined(elements, element -> queue.pollAsync())).isEqualTo(elements);

        assertThat(threaded(elements, queue::offer)).containsOnly(true);
        assertSameBlobs(
                step.inputs.oneIn(2) ? queue.pollBatch(MAX_BATCH) : threaded(elements, element -> queue.poll()),
                elements);
        assertThat(queue.isEmpty()).isTrue();
    }

    static void repeatedAnswers(Step step) {
        DistributedQueue<Blob> queue = step.queue();
        QueueAdmin<Blob> admin = queue.admin();
        Blob element = RepeatedAnswers.answer(step.inputs);
        long sequence = queue.offer(element, OfferOptions.NONE).sequence();
        step.disrupt();
        RepeatedAnswers.assertBlocking(element, queue::peek);
        RepeatedAnswers.assertBlocking(element, () -> queue.browse(0, MAX_BATCH).get(0));
        RepeatedAnswers.assertBlocking(
                element, () -> admin.get(sequence).orElseThrow().element());
        RepeatedAnswers.assertBlocking(
                element, () -> listed(queue, ElementState.READY).get(0).element());
        RepeatedAnswers.assertAsynchronous(
                element,
                () -> admin.scan()
                        .nextAsync(MAX_PAGE, Timeouts.HANG)
                        .thenApply(page -> page.get(0).element()));
    }
}
