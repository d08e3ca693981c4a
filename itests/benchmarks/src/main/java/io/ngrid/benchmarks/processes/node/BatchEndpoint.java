package io.ngrid.benchmarks.processes.node;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A queue that has separate calls for batches. */
public interface BatchEndpoint extends Endpoint {
    /** Appends the elements with one call. The future completes once the system has confirmed them. */
    CompletableFuture<?> offerAllAsync(List<byte[]> elements);

    /** Like {@link #startWorker}, for a worker that gets batches. The handler is called for each of their elements, in order. */
    AutoCloseable startBatchWorker(int maxElements, Consumer<byte[]> handler);
}
