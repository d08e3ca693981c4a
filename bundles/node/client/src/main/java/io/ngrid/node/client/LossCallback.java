package io.ngrid.node.client;

import io.ngrid.spi.callback.ListenerThread;
import io.ngrid.spi.callback.ListenerThreads;
import io.ngrid.spi.callback.Uninterruptibly;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An application's callback for the losses of a lock or temporary queue. Its thread runs only while there is something to report. Thread-safe. */
public final class LossCallback {
    private static final Supplier<String> CONSEQUENCE = () -> "the notification is not repeated";

    private final Supplier<ListenerThread> threads;
    private final CountDownLatch returned = new CountDownLatch(1);

    // Guarded by this.
    private @Nullable ListenerThread thread;
    private boolean started;
    private boolean cancelled;
    private long losses;
    private long reported;

    /** @param call invokes the callback */
    public LossCallback(ListenerThreads owner, String source, Runnable callback, ListenerThread.Call call) {
        threads = () -> new ListenerThread(owner, source, callback, () -> run(call), () -> {});
        thread = threads.get(); // created now, because a full heap may be the cause of the loss [D5]
    }

    /** Runs the callback if the number of losses has grown. Must be repeated if it throws because no thread is available. */
    public synchronized void report(long totalLosses) {
        losses = Math.max(losses, totalLosses);
        if (!started && !cancelled && losses > reported) {
            thread = thread == null ? threads.get() : thread;
            thread.signal();
            thread.startOrKeep();
            started = true;
        }
    }

    private void run(ListenerThread.Call call) {
        ListenerThread current;
        synchronized (this) {
            current = thread;
        }
        if (current != null) {
            while (advance()) {
                current.call(call, CONSEQUENCE);
            }
            returned.countDown();
            current.close();
        }
    }

    /** Returns whether there is something new to report. If not, the next loss starts another thread. */
    private synchronized boolean advance() {
        started = !cancelled && losses > reported;
        reported = losses;
        if (!started) {
            thread = null;
        }
        return started;
    }

    /** Waits until the callback has returned once, or is cancelled. */
    public void await(long deadline) {
        Uninterruptibly.until(deadline, nanos -> returned.await(nanos, TimeUnit.NANOSECONDS));
    }

    /** Prevents further calls, and interrupts one that is in progress on another thread. */
    public void cancel() {
        ListenerThread last;
        synchronized (this) {
            cancelled = true;
            last = thread;
        }
        returned.countDown();
        if (last != null) {
            last.close();
        }
    }
}
