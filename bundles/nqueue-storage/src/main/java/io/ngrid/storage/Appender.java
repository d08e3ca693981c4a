package io.ngrid.storage;

import io.ngrid.storage.NQueueOptions.WhenFull;
import io.ngrid.storage.file.SegmentHeader;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The append path. Callers wait for capacity in the queue and for space in the active segment, then modify the queue
 * while holding the lock they share with the queue thread.
 */
final class Appender {
    private final QueueThread thread;
    private final NQueueOptions options;
    private final String root;
    private final ReentrantLock lock;
    private final Condition notFull;
    private final Condition preallocated;
    private int blockedProducers;

    /**
     * @param root the queue's directory, used in error messages
     */
    Appender(QueueThread thread, NQueueOptions options, String root, ReentrantLock lock) {
        this.thread = thread;
        this.options = options;
        this.root = root;
        this.lock = lock;
        this.notFull = lock.newCondition();
        this.preallocated = lock.newCondition();
    }

    /** Wakes blocked producers after elements may have been removed. All signal methods require the lock. */
    void signalNotFull() {
        if (blockedProducers > 0) {
            notFull.signalAll();
        }
    }

    /** Wakes producers that wait for preallocation to finish. */
    void signalPreallocated() {
        preallocated.signalAll();
    }

    /** Wakes all producers after the queue has terminated or been suspended. */
    void signalAll() {
        notFull.signalAll();
        preallocated.signalAll();
    }

    /** Appends the elements unless the wait for capacity times out. A sequence of 0 assigns the next number. */
    OptionalLong append(long sequence, List<byte[]> bodies, long bytes, long waitNanos) {
        long deadlineNanos = waitNanos == Long.MAX_VALUE ? Long.MAX_VALUE : System.nanoTime() + waitNanos;
        if (SegmentHeader.BYTES + QueueCore.size(bodies) > options.segmentBytes()) {
            return options.whenFull() == WhenFull.DROP_OLDEST
                    ? firstSequence(thread.call(dropAndAppend(sequence, bodies, bytes)))
                    : appendLarge(sequence, bodies, bytes, deadlineNanos);
        }
        Waiter waiter;
        long first;
        lock.lock();
        try {
            if (!admit(sequence, bodies, bytes, deadlineNanos)) {
                return OptionalLong.empty();
            }
            QueueCore queue = thread.requireOpen();
            boolean wasIdle = queue.committer().isIdle();
            boolean fits = queue.fits(bodies.size(), bytes);
            if (!fits && !queue.fitsWithoutFirst(bodies.size(), bytes)) {
                return firstSequence(callUnlocked(dropAndAppend(sequence, bodies, bytes)));
            }
            try {
                if (!fits) {
                    queue.poll();
                }
                first = queue.append(sequence, bodies);
                waiter = thread.afterChange(queue, wasIdle);
            } catch (IOException | RuntimeException | Error e) {
                throw thread.fail(e);
            }
        } finally {
            lock.unlock();
        }
        if (waiter != null) {
            waiter.await();
        }
        return OptionalLong.of(first);
    }

    /**
     * Runs on the queue thread as a single call, so that one commit persists the new elements and then the cursor that
     * drops the oldest.
     */
    private static QueueThread.Call<Long> dropAndAppend(long sequence, List<byte[]> bodies, long bytes) {
        return core -> {
            core.checkSequence(sequence, bodies.size()); // validate before dropping anything
            core.dropOldest(bodies.size(), bytes);
            return core.append(sequence, bodies);
        };
    }

    private static OptionalLong firstSequence(@Nullable Long first) {
        return OptionalLong.of(Objects.requireNonNull(first));
    }

    /**
     * Appends a batch larger than a segment. This runs on the queue thread, because only that thread creates segments.
     * Other producers may use up the capacity in the meantime, so it is checked again before a segment is created.
     */
    private OptionalLong appendLarge(long sequence, List<byte[]> bodies, long bytes, long deadlineNanos) {
        while (true) {
            lock.lock();
            try {
                if (!ensureCapacity(sequence, bodies, bytes, deadlineNanos)) {
                    return OptionalLong.empty();
                }
            } finally {
                lock.unlock();
            }
            Long first = thread.call(core -> core.fits(bodies.size(), bytes) ? core.append(sequence, bodies) : null);
            if (first != null) {
                return OptionalLong.of(first);
            }
        }
    }

    /**
     * Waits until the batch fits in the active segment and, unless the policy is DROP_OLDEST, in the queue. Returns
     * false if no capacity became available.
     */
    private boolean admit(long sequence, List<byte[]> bodies, long bytes, long deadlineNanos) {
        long size = QueueCore.size(bodies);
        while (ensureCapacity(sequence, bodies, bytes, deadlineNanos)) {
            QueueCore queue = thread.requireOpen();
            if (queue.store().isFull(size)) {
                callUnlocked(q -> {
                    if (q.store().isFull(size)) {
                        q.rollBeforeAppend();
                    }
                    return null;
                });
            } else if (queue.store().mustWait(size)) {
                preallocated.awaitUninterruptibly();
            } else {
                return true;
            }
        }
        return false;
    }

    /** Waits for capacity as the policy requires. Returns false if none became available. */
    private boolean ensureCapacity(long sequence, List<byte[]> bodies, long bytes, long deadlineNanos) {
        while (true) {
            QueueCore queue = thread.requireOpen();
            queue.checkSequence(sequence, bodies.size());
            if (queue.fits(bodies.size(), bytes) || options.whenFull() == WhenFull.DROP_OLDEST) {
                return true;
            }
            if (options.whenFull() == WhenFull.REJECT || !awaitNotFull(deadlineNanos)) {
                return false;
            }
        }
    }

    private <T> @Nullable T callUnlocked(QueueThread.Call<T> call) {
        lock.unlock();
        try {
            return thread.call(call);
        } finally {
            lock.lock();
        }
    }

    private boolean awaitNotFull(long deadlineNanos) {
        long remainingNanos = deadlineNanos == Long.MAX_VALUE ? Long.MAX_VALUE : deadlineNanos - System.nanoTime();
        if (remainingNanos <= 0) {
            return false;
        }
        blockedProducers++;
        try {
            notFull.awaitNanos(remainingNanos);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new QueueFullException("interrupted while waiting for space in the queue in " + root);
        } finally {
            blockedProducers--;
        }
    }
}
