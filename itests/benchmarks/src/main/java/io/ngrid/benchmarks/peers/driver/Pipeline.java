package io.ngrid.benchmarks.peers.driver;

import io.ngrid.benchmarks.processes.node.BatchEndpoint;
import io.ngrid.benchmarks.processes.node.Endpoint;
import io.ngrid.benchmarks.processes.node.Ledger;
import io.ngrid.benchmarks.processes.node.Outcome;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Asynchronous sends to an acknowledging consumer. The time ends when the last element is confirmed and handled. */
final class Pipeline implements Load {
    static final int IN_FLIGHT = 1_000;

    /** The elements of one offer, and the most that the worker gets in one call. */
    static final int BATCH = 100;

    private static final int MAX_BACKLOG = 10_000;
    private static final long TIMEOUT_SECONDS = 40;

    private interface Sender {
        CompletableFuture<?> send(Ledger ledger) throws Exception;
    }

    private interface WorkerFactory {
        AutoCloseable start(Consumer<byte[]> handler) throws Exception;
    }

    private final int elementsPerSend;
    private final Sender sender;
    private final WorkerFactory workers;
    private final Ledger ledger = new Ledger();
    private final Semaphore inFlight = new Semaphore(IN_FLIGHT);
    private final Semaphore room = new Semaphore(MAX_BACKLOG);
    private volatile @Nullable Throwable failure;
    private AutoCloseable worker = () -> {};

    private Pipeline(int elementsPerSend, Sender sender, WorkerFactory workers) {
        this.elementsPerSend = elementsPerSend;
        this.sender = sender;
        this.workers = workers;
    }

    /** Sends and handles each element with a separate call. */
    static Pipeline of(Endpoint queue) {
        return new Pipeline(1, ledger -> queue.offerAsync(next(ledger)), queue::startWorker);
    }

    /** Sends and handles batches, with the same number of elements in flight. */
    static Pipeline ofBatches(BatchEndpoint queue) {
        return new Pipeline(
                BATCH,
                ledger -> queue.offerAllAsync(
                        Stream.generate(() -> next(ledger)).limit(BATCH).toList()),
                handler -> queue.startBatchWorker(BATCH, handler));
    }

    private static byte[] next(Ledger ledger) {
        return ledger.create(Ledger.SMALL, 0);
    }

    @Override
    public void prepare() throws Exception {
        worker = workers.start(element -> {
            ledger.consumeInOrder(element);
            room.release();
        });
        send(); // its arrival proves that the consumer is running
        awaitAll();
    }

    @Override
    public Outcome run(Duration duration) throws Exception {
        long start = System.nanoTime();
        long sent = 0;
        do {
            send();
            sent += elementsPerSend;
        } while (System.nanoTime() - start < duration.toNanos());
        awaitAll();
        return new Outcome(sent, System.nanoTime() - start, sent, 0, 0);
    }

    @Override
    public void check() throws Exception {
        worker.close();
        Load.expect("the number of missing elements", 0, ledger.remaining());
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a later call reports a failure
    private void send() throws Exception {
        acquire(room, elementsPerSend, "the consumer");
        acquire(inFlight, elementsPerSend, "a confirmation");
        sender.send(ledger).whenComplete((result, thrown) -> {
            if (thrown != null) {
                failure = thrown;
            }
            inFlight.release(elementsPerSend);
        });
    }

    private void awaitAll() throws InterruptedException {
        acquire(inFlight, IN_FLIGHT, "a confirmation");
        inFlight.release(IN_FLIGHT);
        acquire(room, MAX_BACKLOG, "the consumer");
        room.release(MAX_BACKLOG);
    }

    private void acquire(Semaphore permits, int count, String awaited) throws InterruptedException {
        boolean acquired = permits.tryAcquire(count, TIMEOUT_SECONDS, TimeUnit.SECONDS);
        if (failure != null) {
            throw new IllegalStateException("a send has failed", failure);
        }
        if (!acquired) {
            throw new IllegalStateException("waited " + TIMEOUT_SECONDS + " s for " + awaited);
        }
    }
}
