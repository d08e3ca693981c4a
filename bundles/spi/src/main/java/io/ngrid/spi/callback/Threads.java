package io.ngrid.spi.callback;

import java.security.AccessController;
import java.security.PrivilegedAction;
import java.util.concurrent.TimeUnit;

/** Creates and joins the threads of this package. */
final class Threads {
    /** How long a close waits for application code, both before and after interrupting it. */
    static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

    static {
        OutOfMemory.load();
    }

    private Threads() {}

    /** Before JDK 24, a thread refers to the class loaders of all callers that created it, unless it is created as a privileged action. */
    @SuppressWarnings("removal")
    static Thread daemon(String name, Runnable body) {
        PrivilegedAction<Thread> creation = () -> new Thread(null, body, name, 0, false);
        Thread thread = Runtime.version().feature() < 24 ? AccessController.doPrivileged(creation) : creation.run();
        thread.setDaemon(true);
        return thread;
    }

    /** A daemon thread whose body starts again if it runs out of memory [D5]. */
    static Thread repeating(String name, Runnable body) {
        return daemon(name, () -> OutOfMemory.retry(body));
    }

    /** Waits up to {@link #GRACE_NANOS} in total. Skips the current thread and preserves its interrupt flag. */
    static void join(Iterable<Thread> threads) {
        long deadline = System.nanoTime() + GRACE_NANOS;
        boolean interrupted = false;
        for (Thread thread : threads) {
            while (thread != Thread.currentThread() && thread.isAlive() && deadline - System.nanoTime() > 0) {
                try {
                    TimeUnit.NANOSECONDS.timedJoin(thread, deadline - System.nanoTime());
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
