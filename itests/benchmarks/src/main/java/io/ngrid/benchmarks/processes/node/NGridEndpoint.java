package io.ngrid.benchmarks.processes.node;

import io.ngrid.api.BatchListener;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import io.ngrid.api.QueueConsumer;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** An NGrid queue, used through the public API. */
record NGridEndpoint(DistributedQueue<byte[]> queue) implements BatchEndpoint {
    @Override
    public CompletableFuture<?> offerAsync(byte[] element) {
        return queue.offerAsync(element);
    }

    @Override
    public void offer(byte[] element) {
        queue.add(element);
    }

    @Override
    public AutoCloseable startWorker(Consumer<byte[]> handler) {
        return QueueConsumer.start(queue, ConsumerSettings.DEFAULT.withPrefetch(Application.PREFETCH), handler::accept);
    }

    @Override
    public CompletableFuture<?> offerAllAsync(List<byte[]> elements) {
        return queue.offerAllAsync(elements);
    }

    @Override
    public AutoCloseable startBatchWorker(int maxElements, Consumer<byte[]> handler) {
        BatchListener<byte[]> listener = batch -> batch.forEach(delivery -> handler.accept(delivery.element()));
        return QueueConsumer.start(
                queue,
                ConsumerSettings.DEFAULT.withPrefetch(Application.PREFETCH).withBatch(maxElements, Duration.ZERO),
                listener);
    }

    @Override
    public OptionalLong size() {
        int unacknowledged =
                queue.admin().list(ElementState.IN_FLIGHT, 0, 100).elements().size();
        return OptionalLong.of(queue.sizeAsLong() + unacknowledged);
    }

    @Override
    public void clear() {
        queue.clear();
    }
}
