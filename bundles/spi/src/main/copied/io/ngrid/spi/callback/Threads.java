package io.ngrid.spi.callback;

import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/** Creates threads that do not retain the class loader of a replaced bundle, and joins threads. */
public final class Threads {
    /** How long a close waits for application code, both before and after interrupting it. */
    static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

    static {
        OutOfMemory.load();
        Uninterruptibly.load();
    }

    private Threads() {}

    /**
     * Returns a daemon thread that is not started. It inherits no thread-local values. It inherits the caller's context class loader,
     * so set another one if the caller can be an application.
     */
    public static Thread daemon(String name, Runnable body) {
        return daemon(name, body, (task, threadName) -> new Thread(null, task, threadName, 0, false));
    }

    /** Returns a daemon thread of a subclass, which {@code constructor} creates from a task and a name. It is not started. */
    public static Thread daemon(String name, Runnable body, BiFunction<Runnable, String, Thread> constructor) {
        Thread thread = constructor.apply(() -> runAndReleaseLoader(body), name);
        thread.setDaemon(true);
        return thread;
    }

    /** Felix can keep a terminated thread that once loaded a class, and with it that thread's context class loader. */
    private static void runAndReleaseLoader(Runnable body) {
        try {
            body.run();
        } finally {
            Thread.currentThread().setContextClassLoader(null);
        }
    }

    /** Returns a daemon thread whose body starts again if it runs out of memory [D5]. */
    public static Thread repeating(String name, Runnable body) {
        return daemon(name, () -> OutOfMemory.retry(body));
    }

    /** Waits up to one second in total. Skips the current thread and preserves its interrupt flag. */
    public static void join(Iterable<Thread> threads) {
        long deadline = System.nanoTime() + GRACE_NANOS;
        for (Thread thread : threads) {
            if (thread != Thread.currentThread()) {
                Uninterruptibly.join(thread, deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            }
        }
    }
}
