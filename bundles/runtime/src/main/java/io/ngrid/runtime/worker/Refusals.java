package io.ngrid.runtime.worker;

import io.ngrid.runtime.CapacityReachedException;
import io.ngrid.runtime.RetryDelays;
import io.ngrid.api.NGridException;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.OverloadedException;
import io.ngrid.api.StorageFullException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Handles the calls of a listener that NGrid refuses for a reason that passes: a full disk, heap or queue, overload, or
 * a missing quorum. The element is not at fault then, so the attempt does not count. Thread-safe.
 */
final class Refusals {
    /** A few refusals in a row do not slow the worker down, because its other elements may have other targets. */
    static final int WITHOUT_PAUSE = 3;

    static final long MAX_PAUSE_MILLIS = 1_000;

    /** Causes can form a cycle. */
    private static final int MAX_CAUSES = 16;

    private final OutageLog log;
    private final CountDownLatch closing;

    /** The elements that were refused for the first time since the last success. */
    private final AtomicInteger consecutive = new AtomicInteger();

    private final AtomicLong requestedPauseMillis = new AtomicLong();

    Refusals(OutageLog log, CountDownLatch closing) {
        this.log = log;
        this.closing = closing;
    }

    /** Returns the refusal that an exception is or wraps, or null. */
    static @Nullable Throwable find(Throwable thrown) {
        Throwable cause = thrown;
        for (int i = 0; i < MAX_CAUSES && cause != null; i++, cause = cause.getCause()) {
            if (cause instanceof StorageFullException
                    || cause instanceof OverloadedException
                    || cause instanceof NoQuorumException
                    || cause instanceof CapacityReachedException) {
                return cause;
            }
        }
        return null;
    }

    /**
     * Records a refusal, and returns how long the worker must pause so that it does not turn a whole backlog into delayed
     * elements. An element that was returned before causes no pause, or a few of them would hold up all later ones.
     *
     * @param returns how often the element has been returned, including this time
     */
    long refused(Throwable refusal, int returns) {
        log.failed("complete elements (their attempts do not count)", refusal);
        if (returns > 1 || !(refusal instanceof NGridException)) { // a full queue or a conflict says nothing of others
            return 0;
        }
        int excess = consecutive.incrementAndGet() - WITHOUT_PAUSE;
        return excess <= 0 ? 0 : Math.min(RetryDelays.millisAfterFailedCalls(excess), MAX_PAUSE_MILLIS);
    }

    /** The thread that waits for acknowledgements must not pause itself, because it would keep the other elements in flight. */
    void requestPause(long millis) {
        requestedPauseMillis.accumulateAndGet(millis, Math::max);
    }

    /** Called by a worker thread between two calls of the listener. */
    void pauseIfRequested() {
        if (requestedPauseMillis.get() == 0) {
            return;
        }
        try {
            boolean unused = closing.await(requestedPauseMillis.getAndSet(0), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            // left over from the listener
        }
    }

    void succeeded() {
        if (consecutive.get() != 0) {
            consecutive.set(0);
        }
        log.recovered();
    }
}
