package io.ngrid.node.client.lock;

import io.ngrid.spi.callback.ListenerThread;
import io.ngrid.spi.callback.OutOfMemory;
import io.ngrid.spi.callback.Uninterruptibly;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An application's callback for the loss of a lock. Its thread is started only at the loss, and ends after the call. */
final class LossCallback {
    private static final Logger LOG = LoggerFactory.getLogger(LossCallback.class);

    private static final long RETRY_NANOS = Waits.SECOND / 5;

    private final LockRuntime runtime;
    private final String lock;
    private final ListenerThread thread;
    private final CountDownLatch returned = new CountDownLatch(1);
    private boolean cancelled;
    private boolean started;

    LossCallback(LockRuntime runtime, String lock, Runnable callback) {
        this.runtime = runtime;
        this.lock = lock;
        // Created now, because a full heap may be the cause of the loss [D5].
        ListenerThread.Call once = callback::run;
        ListenerThread.Call repeated = () -> OutOfMemory.call(once);
        Supplier<String> consequence = () -> "the lock is lost regardless";
        this.thread = new ListenerThread(
                runtime.listenerThreads, "lock-" + lock, callback, () -> call(repeated, consequence), () -> {});
    }

    private void call(ListenerThread.Call callback, Supplier<String> consequence) {
        try {
            if (returned.getCount() > 0) {
                thread.call(callback, consequence);
            }
        } finally {
            returned.countDown();
            thread.close();
        }
    }

    /** May be repeated. If no thread is available, the timer tries again until one is. */
    void start() {
        try {
            startThread();
        } catch (OutOfMemoryError e) {
            runtime.after(RETRY_NANOS, this::startThread);
            LOG.warn("event=listener_failed lock={}: cannot start a thread to report its loss; retrying", lock, e);
        }
    }

    private synchronized void startThread() {
        if (!cancelled && !started) {
            thread.signal();
            thread.startOrKeep();
            started = true;
        }
    }

    void await(long deadline) {
        Uninterruptibly.until(deadline, nanos -> returned.await(nanos, TimeUnit.NANOSECONDS));
    }

    void cancel() {
        synchronized (this) {
            cancelled = true;
        }
        returned.countDown();
        thread.close();
    }
}
