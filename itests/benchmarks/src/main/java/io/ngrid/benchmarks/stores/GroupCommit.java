package io.ngrid.benchmarks.stores;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/** Group commit on a single thread: it takes all queued requests, makes them durable together, and completes them. */
final class GroupCommit implements AutoCloseable {
    /** Writes the elements of several calls in order, and calls fsync. */
    @FunctionalInterface
    interface Writer {
        void write(List<List<byte[]>> calls) throws Exception;
    }

    private record Request(List<byte[]> bodies, CompletableFuture<@Nullable Void> done) {}

    private static final Request END = new Request(List.of(), new CompletableFuture<>());

    private final Writer writer;
    private final LinkedBlockingQueue<Request> requests = new LinkedBlockingQueue<>();
    private final Thread thread = new Thread(this::run, "group-commit");

    GroupCommit(Writer writer) {
        this.writer = writer;
        thread.start();
    }

    /** Blocks until the elements are durable. */
    void append(List<byte[]> bodies) throws Exception {
        Request request = new Request(bodies, new CompletableFuture<>());
        requests.add(request);
        request.done.get();
    }

    private void run() {
        List<Request> batch = new ArrayList<>();
        try {
            while (batch.isEmpty() || batch.get(batch.size() - 1) != END) {
                batch.clear();
                batch.add(requests.take());
                requests.drainTo(batch);
                writer.write(batch.stream().map(Request::bodies).toList());
                batch.forEach(request -> request.done.complete(null));
            }
        } catch (Exception e) {
            batch.forEach(request -> request.done.completeExceptionally(e));
        }
    }

    @Override
    public void close() throws InterruptedException {
        requests.add(END);
        thread.join();
    }
}
