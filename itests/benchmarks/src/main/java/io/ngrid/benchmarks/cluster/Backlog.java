package io.ngrid.benchmarks.cluster;

import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.OfferResult;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;

/** Times the filling and draining of queues, and fails if an element is missing. */
final class Backlog {
    static final int ELEMENT_BYTES = 1_024;

    private static final int IN_FLIGHT = 1_000;
    private static final int RECEIVERS = 4;
    private static final int RECEIVE_BATCH = 100;

    private Backlog() {}

    /** Makes the given number of offers, 1,000 at a time, and returns the seconds that they took. */
    static double fill(int count, IntFunction<CompletableFuture<?>> offer) throws InterruptedException {
        Semaphore permits = new Semaphore(IN_FLIGHT);
        AtomicInteger added = new AtomicInteger();
        long start = System.nanoTime();
        for (int i = 0; i < count; i++) {
            permits.acquire();
            var unused = offer.apply(i).whenComplete((result, error) -> {
                if (result instanceof OfferResult one ? one.status() == OfferResult.Status.ADDED : error == null) {
                    added.incrementAndGet();
                }
                permits.release();
            });
        }
        permits.acquire(IN_FLIGHT);
        double seconds = (System.nanoTime() - start) / 1e9;
        if (added.get() != count) {
            throw new IllegalStateException("only " + added + " of " + count + " offers were added");
        }
        return seconds;
    }

    /** Receives and acknowledges the given total with four threads, which visit the queues in turn. Returns the seconds. */
    static double drain(List<DistributedQueue<byte[]>> queues, int count) throws Exception {
        AtomicInteger left = new AtomicInteger(count);
        AtomicInteger turn = new AtomicInteger();
        Duration wait = Duration.ofMillis(queues.size() == 1 ? 100 : 0);
        CompletableFuture<Long> finished = new CompletableFuture<>();
        Callable<Integer> receiver = () -> {
            while (left.get() > 0) {
                List<Delivery<byte[]>> batch = queues.get(turn.getAndIncrement() % queues.size())
                        .receive(RECEIVE_BATCH, wait, Duration.ofMinutes(1));
                CompletableFuture.allOf(batch.stream().map(Delivery::ackAsync).toArray(CompletableFuture<?>[]::new))
                        .join();
                if (left.addAndGet(-batch.size()) == 0) {
                    finished.complete(System.nanoTime());
                }
            }
            return 0;
        };
        ExecutorService threads = Executors.newFixedThreadPool(RECEIVERS);
        long start = System.nanoTime();
        try {
            for (Future<Integer> result : threads.invokeAll(Collections.nCopies(RECEIVERS, receiver))) {
                result.get();
            }
        } finally {
            threads.shutdownNow();
        }
        if (left.get() != 0) {
            throw new IllegalStateException("received " + -left.get() + " more elements than were added");
        }
        return (finished.join() - start) / 1e9;
    }
}
