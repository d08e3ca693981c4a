package io.ngrid.runtime.worker;

import io.ngrid.runtime.LimitedPrefetch;
import io.ngrid.runtime.RetryDelays;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes elements from the receiver thread to the workers. Demand is limited to the idle workers plus the prefetch,
 * so that elements do not pile up in one process while another is idle. An element of this buffer is the input of one call of the listener.
 *
 * <p>Only workers wait on the monitor, and the receiver thread parks, so that an element wakes one thread.
 */
final class PrefetchBuffer<T> {
    private final int prefetch;
    private final @Nullable AutoPrefetch auto;
    private final int maxBatch;
    private final ArrayDeque<T> buffered = new ArrayDeque<>();

    /** The elements of failed batches. They precede the others, and never become overdue, or they would form the same batch again. */
    private final ArrayDeque<T> repeated = new ArrayDeque<>();

    private final LimitedPrefetch limited = new LimitedPrefetch();
    private volatile boolean isQueueLimited;
    private int idleWorkers;
    private boolean hasStartedAny;
    private @Nullable Thread receiver;
    private boolean suspended;
    private boolean paused;
    private boolean closed;

    /** Whether the receiver thread is between two calls of {@link #awaitDemand}. */
    private boolean receiving;

    /** Whether overdue elements are being released. A new receive would return their successors. */
    private boolean releasing;

    /** Whether the current receive began before the buffer was released, so that its elements could overtake. */
    private boolean receiveOutdated;

    /** The backoffs since an element was last started, and the end of the latest one. */
    private volatile int backoffs;

    private long backoffEndNanos;

    /**
     * Creates a buffer.
     *
     * @param prefetch the number of elements to buffer in addition to one per idle worker
     * @param auto determines that number instead, unless it is null
     * @param maxBatch the maximum number of elements to request at a time
     */
    PrefetchBuffer(int prefetch, @Nullable AutoPrefetch auto, int maxBatch) {
        this.prefetch = prefetch;
        this.auto = auto;
        this.maxBatch = maxBatch;
    }

    /** Waits for demand and returns the number of elements to request, or 0 if the buffer is closed. */
    int awaitDemand() throws InterruptedException {
        while (true) {
            long backoffNanos;
            synchronized (this) {
                receiver = Thread.currentThread();
                receiving = false;
                if (closed) {
                    return 0;
                }
                backoffNanos = remainingBackoffNanos();
                if (backoffNanos <= 0 && demand() > 0) {
                    receiving = true;
                    receiveOutdated = false;
                    return Math.min(demand(), maxBatch);
                }
            }
            if (backoffNanos > 0) {
                LockSupport.parkNanos(this, backoffNanos);
            } else {
                LockSupport.park(this);
            }
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }
    }

    private void wakeReceiver() {
        if (!receiving) {
            LockSupport.unpark(receiver);
        }
    }

    private long remainingBackoffNanos() {
        return backoffs == 0 ? 0 : backoffEndNanos - System.nanoTime();
    }

    /**
     * Removes the buffered elements because they cannot start, and requests none for a while. Otherwise a lasting cause
     * would have the consumer receive and release them in a loop.
     */
    synchronized List<T> drainAndBackOff() {
        if (remainingBackoffNanos() <= 0) { // several workers can notice the same cause
            int count = backoffs + 1;
            backoffEndNanos =
                    System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(RetryDelays.millisAfterFailedCalls(count));
            backoffs = count;
        }
        receiveOutdated = prefetch > 0; // without prefetch, that receive is for a concurrent worker
        return drain();
    }

    /** Called for each element that starts. */
    void resetBackoff() {
        if (backoffs > 0) {
            synchronized (this) {
                backoffs = 0;
                wakeReceiver();
            }
        }
    }

    private int demand() {
        return suspended || paused || releasing ? 0 : idleWorkers + limit() - buffered.size() - repeated.size();
    }

    private int limit() {
        if (limited.forbidsPrefetch()) {
            return 0;
        }
        int wanted = auto == null ? prefetch : auto.limit();
        return isQueueLimited ? Math.min(wanted, limited.max(System.nanoTime())) : wanted;
    }

    /** Called with the limit that the queue had at the latest receive. */
    synchronized void setQueueLimit(LimitedPrefetch.Limit limit) {
        boolean wasForbidden = limited.forbidsPrefetch();
        limited.set(limit);
        isQueueLimited = limited.isLimited();
        if (wasForbidden && !limited.forbidsPrefetch()) {
            wakeReceiver();
        }
    }

    /**
     * Returns how many elements of the latest receive the consumer may keep, because that receive may have been sized before the queue's limit was
     * known. A rate alone has already bounded the batch, and a release would waste its grants.
     */
    synchronized int room() {
        // The first receive can return before any worker thread has begun to wait.
        return limited.forbidsPrefetch() ? Math.max(hasStartedAny || !isEmpty() ? 0 : 1, demand()) : Integer.MAX_VALUE;
    }

    /** Called when a worker has finished the element that it started at the given {@link System#nanoTime}. */
    void finished(long startNanos) {
        if (auto != null || isQueueLimited) {
            long now = System.nanoTime();
            synchronized (this) {
                limited.finished(now);
                if (auto != null) {
                    auto.finished(now - startNanos);
                }
            }
        }
    }

    /** Whether a worker may receive its next element itself: nothing is to be prefetched, and it would overtake nothing. */
    synchronized boolean mayBypass() {
        return isAccepting()
                && repeated.isEmpty()
                && ((auto == null && prefetch == 0)
                        || (buffered.isEmpty() && !receiving && !releasing && limit() == 0));
    }

    /** With automatic prefetch, passes all buffered elements to {@code release} if the oldest has waited too long. */
    void releaseIfOverdue(long nowNanos, Consumer<List<T>> release) {
        List<T> overdue;
        synchronized (this) {
            if (auto == null || !repeated.isEmpty() || !auto.checkOverdue(buffered.size(), nowNanos)) {
                return;
            }
            overdue = drain();
            releasing = true;
            receiveOutdated = true;
        }
        try {
            release.accept(overdue);
        } finally {
            synchronized (this) {
                releasing = false;
                wakeReceiver();
            }
        }
    }

    /**
     * Adds elements with the given total encoded size. Returns false if the buffer is closed, suspended or paused, or if
     * they could overtake released elements; the caller then still owns them.
     */
    synchronized boolean add(List<T> elements, long bytes) {
        if (!isAccepting() || receiveOutdated) {
            return false;
        }
        buffered.addAll(elements);
        if (auto != null) {
            auto.added(elements.size(), bytes);
        }
        wakeWorkers(elements.size());
        return true;
    }

    /** Adds the elements of a failed batch. Returns false if the buffer is closed, suspended or paused; the caller then still owns them. */
    synchronized boolean addRepeated(List<T> elements) {
        if (!isAccepting()) {
            return false;
        }
        repeated.addAll(elements);
        wakeWorkers(elements.size());
        return true;
    }

    @SuppressWarnings(
            "NotifyNotNotifyAll") // Each waiting thread can take any element, and an interrupt loses no notification.
    private void wakeWorkers(int elements) {
        for (int i = Math.min(elements, idleWorkers); i > 0; i--) {
            notify();
        }
    }

    /** Waits for an element. Returns null if the buffer is closed. */
    synchronized @Nullable T take() throws InterruptedException {
        idleWorkers++;
        wakeReceiver();
        try {
            while (!closed && isEmpty()) {
                wait();
            }
            hasStartedAny = true;
            return repeated.isEmpty() ? buffered.poll() : repeated.poll();
        } finally {
            idleWorkers--;
        }
    }

    synchronized boolean isAccepting() {
        return !closed && !suspended && !paused;
    }

    synchronized boolean isEmpty() {
        return buffered.isEmpty() && repeated.isEmpty();
    }

    synchronized List<T> elements() {
        List<T> all = new ArrayList<>(repeated);
        all.addAll(buffered);
        return all;
    }

    synchronized boolean isSuspended() {
        return suspended;
    }

    /** A suspended buffer neither requests nor accepts elements. */
    synchronized void setSuspended(boolean value) {
        if (suspended != value) {
            suspended = value;
            wakeReceiver();
        }
    }

    /** Whether the buffer is paused or closed. */
    synchronized boolean isStopped() {
        return paused || closed;
    }

    /** Discards the buffered elements, and neither requests nor accepts more until {@link #resume}. */
    synchronized void pause() {
        paused = true;
        drain();
    }

    synchronized void resume() {
        paused = false;
        wakeReceiver();
    }

    /** Wakes all waiting threads and discards the buffered elements. */
    synchronized void close() {
        closed = true;
        notifyAll();
        drain();
    }

    synchronized List<T> drain() {
        List<T> drained = elements();
        repeated.clear();
        buffered.clear();
        wakeReceiver();
        return drained;
    }

    /** Like {@link #drain}, but keeps the elements of failed batches. */
    synchronized List<T> drainPrefetched() {
        List<T> drained = new ArrayList<>(buffered);
        buffered.clear();
        wakeReceiver();
        return drained;
    }
}
