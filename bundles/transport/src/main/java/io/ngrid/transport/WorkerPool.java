package io.ngrid.transport;

import io.ngrid.spi.callback.Uninterruptibly;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** A small pool for work that would block the I/O thread. Idle threads end. */
final class WorkerPool implements Executor {
    private static final int IDLE_SECONDS = 5;

    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
    private final ThreadPoolExecutor executor;
    private final ShortageLog shortages;

    WorkerPool(String node, String role, int maxThreads, ThreadFactory factory) {
        shortages = new ShortageLog(node);
        executor = new ThreadPoolExecutor(
                maxThreads, maxThreads, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), task -> {
                    Thread thread = factory.newThread(() -> {
                        // The thread adds itself, because a thread that fails to start would stay in the set forever.
                        threads.add(Thread.currentThread());
                        task.run();
                    });
                    thread.setName("ngrid-" + node + "-" + role);
                    thread.setDaemon(true);
                    threads.removeIf(earlier -> earlier.getState() == Thread.State.TERMINATED);
                    return thread;
                });
        executor.allowCoreThreadTimeOut(true);
    }

    /** Throws {@link RejectedExecutionException} if no thread is available; the task does not run then. */
    @Override
    public void execute(Runnable task) {
        try {
            executor.execute(task);
        } catch (OutOfMemoryError e) {
            executor.remove(task);
            shortages.warn("start a thread", e, "the thread limit (ulimit -u, pids.max) and free memory");
            throw new RejectedExecutionException("cannot start a thread: " + e.getMessage(), e);
        }
    }

    /** Shuts the pool down. A hung thread ends when it returns, or with the JVM. */
    void close() {
        executor.shutdownNow();
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
        Uninterruptibly.until(deadline, nanos -> executor.awaitTermination(nanos, TimeUnit.NANOSECONDS));
        // the executor reports termination just before its threads end
        threads.forEach(thread -> Uninterruptibly.join(thread, 1, TimeUnit.SECONDS));
    }
}
