package io.ngrid.amqp.grid;

import io.ngrid.spi.callback.Threads;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Creates and stops the executors that call the node. */
final class CallPools {
    private static final long IDLE_SECONDS = 30;
    private static final long STOP_NANOS = TimeUnit.SECONDS.toNanos(1);

    private CallPools() {}

    /** Returns a pool whose idle threads end. The limits on connections and links bound its queue. */
    static ThreadPoolExecutor pool(String job, int threads) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads, threads, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), factory(job));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    private static ThreadFactory factory(String job) {
        AtomicInteger count = new AtomicInteger();
        return task -> {
            Thread thread = Threads.daemon("ngrid-amqp-" + job + "-" + count.incrementAndGet(), task);
            thread.setContextClassLoader(CallPools.class.getClassLoader());
            return thread;
        };
    }

    /**
     * Gives the accepted tasks a second, interrupts the rest, and waits another second. A task that still waits for the
     * cluster then ends with its {@code operation.timeout}.
     */
    static void stop(ExecutorService... executors) {
        for (ExecutorService executor : executors) {
            executor.shutdown();
        }
        await(executors);
        for (ExecutorService executor : executors) {
            executor.shutdownNow();
        }
        await(executors);
    }

    private static void await(ExecutorService... executors) {
        long deadline = System.nanoTime() + STOP_NANOS;
        try {
            for (ExecutorService executor : executors) {
                executor.awaitTermination(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
