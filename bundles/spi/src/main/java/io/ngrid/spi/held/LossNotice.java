package io.ngrid.spi.held;

import io.ngrid.api.Printable;
import io.ngrid.spi.callback.OutOfMemory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs an application's callback for a lost entry until it succeeds, so that the callback can hold the key again during an outage. */
final class LossNotice {
    private static final Logger LOG = LoggerFactory.getLogger(LossNotice.class);
    private static final long MAX_DELAY_SECONDS = 10;

    private final EntryOwner owner;
    private final String map;
    private final Runnable callback;
    private boolean started; // guarded by the entry
    private volatile boolean cancelled;
    private volatile @Nullable Thread running;

    LossNotice(EntryOwner owner, String map, Runnable callback) {
        this.owner = owner;
        this.map = map;
        this.callback = callback;
    }

    void start() {
        if (!started) {
            schedule(0);
            started = true;
        }
    }

    /** A callback that closes its old handle before it holds the key again must still be repeated. */
    void cancel() {
        if (running != Thread.currentThread()) {
            cancelled = true;
        }
    }

    private void schedule(long delaySeconds) {
        long caller = -1L
                - System.identityHashCode(
                        owner); // unlike any thread ID, so that a blocked callback isolates only this owner
        owner.all.timer.schedule(
                TimeUnit.SECONDS.toNanos(delaySeconds),
                () -> owner.all.callbacks.execute(caller, 0, () -> run(delaySeconds)));
    }

    private void run(long delaySeconds) {
        if (cancelled || owner.hasEnded()) {
            return;
        }
        Thread thread = Thread.currentThread();
        ClassLoader loader = thread.getContextClassLoader();
        running = thread;
        try {
            thread.setContextClassLoader(callback.getClass().getClassLoader());
            callback.run();
        } catch (Throwable e) {
            OutOfMemory.retry(() -> schedule(Math.min(Math.max(1, 2 * delaySeconds), MAX_DELAY_SECONDS)));
            if (delaySeconds == 0) {
                LOG.warn(
                        "event=listener_failed map={}: the callback for a lost entry is repeated until it succeeds",
                        map,
                        Printable.trace(e));
            }
        } finally {
            running = null;
            thread.setContextClassLoader(loader);
        }
    }
}
