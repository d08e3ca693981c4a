package io.ngrid.node.client.lock;

import io.ngrid.api.NodeId;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.RemoteViews;
import io.ngrid.runtime.LeaseTimer;
import io.ngrid.spi.callback.ListenerThreads;
import io.ngrid.spi.callback.TaskTimer;
import io.ngrid.spi.callback.Threads;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/** What all locks of a node share. Its two threads run no application code, and exist only while they have work. */
final class LockRuntime {
    final NodeId node;
    final GridClient client;
    final long timeoutNanos;
    final ListenerThreads listenerThreads;
    final LockWaiters waiters;
    final LockTurns turns = new LockTurns();
    final Releases releases;

    /** The singletons whose threads are alive. One whose {@code stop} hangs outlives its {@link LockScope}. */
    final Set<SingletonRunner> singletons = ConcurrentHashMap.newKeySet();

    /** The clock of {@link LeaseTimer}. Waits and timers use {@link System#nanoTime}. */
    final LongSupplier leaseClock;

    private final TaskTimer sender;

    /** Separate from the sender of releases, which blocks while the node has too many pending calls. */
    private final TaskTimer timer;

    LockRuntime(
            NodeId node,
            GridClient client,
            long timeoutNanos,
            ListenerThreads listenerThreads,
            LongSupplier leaseClock) {
        this.node = node;
        this.client = client;
        this.timeoutNanos = timeoutNanos;
        this.listenerThreads = listenerThreads;
        this.leaseClock = leaseClock;
        this.waiters = new LockWaiters();
        this.sender = new TaskTimer("ngrid-" + node + "-lock-sender");
        this.timer = new TaskTimer("ngrid-" + node + "-lock-timer");
        this.releases = new Releases(client, timeoutNanos, sender, turns);
    }

    Thread thread(String name, Runnable body) {
        Thread thread = Threads.daemon("ngrid-" + node + "-" + name, body);
        thread.setContextClassLoader(LockRuntime.class.getClassLoader());
        return thread;
    }

    /** Makes the {@link #waiters} see a lock, until the result is run. A node sees all locks anyway. */
    Runnable follow(String lock) {
        RemoteViews remote = client.remote();
        return remote == null ? () -> {} : remote.followLock(lock);
    }

    /** Schedules a task that does not block. */
    TaskTimer.Task after(long delayNanos, Runnable task) {
        return timer.schedule(delayNanos, task);
    }

    void close() {
        sender.close();
        timer.close();
    }
}
