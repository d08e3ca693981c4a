package io.ngrid.amqp.grid;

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
            Thread thread = new Thread(() -> run(task), "ngrid-amqp-" + job + "-" + count.incrementAndGet());
            thread.setDaemon(true);
            thread.setContextClassLoader(CallPools.class.getClassLoader());
            return thread;
        };
    }

    /** Felix can keep a terminated thread that once loaded another bundle's class, and with it this bundle's class loader. */
    private static void run(Runnable task) {
        try {
            task.run();
        } finally {
            Thread.currentThread().setContextClassLoader(null);
        }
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
