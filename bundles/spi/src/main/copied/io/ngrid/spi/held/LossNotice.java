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

    // The timer and the callback's thread use these in turns.
    private long delaySeconds;
    private long failedAt;
    private boolean sawOutage;

    LossNotice(EntryOwner owner, String map, Runnable callback) {
        this.owner = owner;
        this.map = map;
        this.callback = callback;
    }

    void start() {
        if (!started) {
            owner.all.timer.schedule(0, this::submit);
            started = true;
        }
    }

    /** Ends the repetitions for the previous loss, and returns a notice with the same callback that has not started. */
    LossNotice forNextLoss() {
        LossNotice next = new LossNotice(owner, map, callback);
        cancelled = true;
        return next;
    }

    /** A callback that closes its old handle before it holds the key again must still be repeated. */
    void cancel() {
        if (running != Thread.currentThread()) {
            cancelled = true;
        }
    }

    /** Repeats a failed callback after its delay, or as soon as an outage has ended. Returns whether it did. */
    boolean retryIfDue(boolean serving, long now) {
        sawOutage |= !serving;
        boolean due = (sawOutage && serving) || now - failedAt >= TimeUnit.SECONDS.toNanos(delaySeconds);
        if (due) {
            submit();
        }
        return due;
    }

    private void submit() {
        // The caller differs from any thread ID, so that a blocked callback isolates only this owner.
        owner.all.callbacks.execute(-1L - System.identityHashCode(owner), 0, this::run);
    }

    private void run() {
        if (cancelled || owner.hasEnded()) {
            return;
        }
        Thread thread = Thread.currentThread();
        ClassLoader loader = thread.getContextClassLoader();
        running = thread;
        try {
            sawOutage = !owner.all.canServe();
            thread.setContextClassLoader(callback.getClass().getClassLoader());
            callback.run();
        } catch (Throwable e) {
            boolean first = delaySeconds == 0;
            delaySeconds = Math.clamp(2 * delaySeconds, 1, MAX_DELAY_SECONDS);
            failedAt = System.nanoTime();
            OutOfMemory.retry(() -> owner.all.retry(this));
            if (first) {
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
