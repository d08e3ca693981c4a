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

/** How callers append: they wait for room in the queue and in its file, then change the queue under the lock of its thread. */
final class Appends {
    private final QueueThread thread;
    private final NQueueOptions options;
    private final String root;
    private final ReentrantLock lock;
    private final Condition room; // for another element
    private final Condition fileRoom;
    private int blocked;

    /** @param root the queue's directory, for messages */
    Appends(QueueThread thread, NQueueOptions options, String root, ReentrantLock lock) {
        this.thread = thread;
        this.options = options;
        this.root = root;
        this.lock = lock;
        this.room = lock.newCondition();
        this.fileRoom = lock.newCondition();
    }

    /** Elements may have gone. Holds the lock, as the two below. */
    void roomInQueue() {
        if (blocked > 0) {
            room.signalAll();
        }
    }

    /** Room in the file that was being made is there. */
    void roomInFile() {
        fileRoom.signalAll();
    }

    /** The queue has ended or is suspended: waiting callers must check again. */
    void ended() {
        room.signalAll();
        fileRoom.signalAll();
    }

    /** Appends elements if there is room for them in time; sequence 0 for the next one. */
    OptionalLong append(long sequence, List<byte[]> bodies, long bytes, long waitNanos) {
        long until = waitNanos == Long.MAX_VALUE ? Long.MAX_VALUE : System.nanoTime() + waitNanos;
        if (SegmentHeader.BYTES + QueueCore.size(bodies) > options.segmentBytes()) {
            return options.whenFull() == WhenFull.DROP_OLDEST
                    ? number(thread.call(dropAndAppend(sequence, bodies, bytes)))
                    : appendLarge(sequence, bodies, bytes, until);
        }
        Waiter waiter;
        long first;
        lock.lock();
        try {
            if (!admit(sequence, bodies, bytes, until)) {
                return OptionalLong.empty();
            }
            QueueCore queue = thread.open();
            boolean settled = queue.commits().isSettled();
            boolean fits = queue.fits(bodies.size(), bytes);
            if (!fits && !queue.fitsWithoutFirst(bodies.size(), bytes)) {
                return number(callUnlocked(dropAndAppend(sequence, bodies, bytes)));
            }
            try {
                if (!fits) {
                    queue.poll();
                }
                first = queue.append(sequence, bodies);
                waiter = thread.changed(queue, settled);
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

    /** On the thread, at one go: one commit is to bring the new ones to disk, then the cursor that drops the oldest. */
    private static QueueThread.Call<Long> dropAndAppend(long sequence, List<byte[]> bodies, long bytes) {
        return core -> {
            core.checkNumber(sequence, bodies.size()); // before something is dropped for it
            core.dropOldest(bodies.size(), bytes);
            return core.append(sequence, bodies);
        };
    }

    private static OptionalLong number(@Nullable Long first) {
        return OptionalLong.of(Objects.requireNonNull(first));
    }

    /**
     * What is larger than a segment, on the thread, which alone makes segments. Others may take the room meanwhile; so none
     * is made before that is had.
     */
    private OptionalLong appendLarge(long sequence, List<byte[]> bodies, long bytes, long untilNanos) {
        while (true) {
            lock.lock();
            try {
                if (!hasRoom(sequence, bodies, bytes, untilNanos)) {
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
     * Sees to it that elements fit into the queue's present segment and, unless the oldest go for them, into the queue;
     * false if there was no room in time.
     */
    private boolean admit(long sequence, List<byte[]> bodies, long bytes, long untilNanos) {
        long size = QueueCore.size(bodies);
        while (hasRoom(sequence, bodies, bytes, untilNanos)) {
            QueueCore queue = thread.open();
            if (queue.store().isFull(size)) {
                callUnlocked(q -> {
                    if (q.store().isFull(size)) {
                        q.rollAhead();
                    }
                    return null;
                });
            } else if (queue.store().mustWait(size)) {
                fileRoom.awaitUninterruptibly();
            } else {
                return true;
            }
        }
        return false;
    }

    /** Waits until there is room, unless the oldest go; false if there was none in time. */
    private boolean hasRoom(long sequence, List<byte[]> bodies, long bytes, long untilNanos) {
        while (true) {
            QueueCore queue = thread.open();
            queue.checkNumber(sequence, bodies.size());
            if (queue.fits(bodies.size(), bytes) || options.whenFull() == WhenFull.DROP_OLDEST) {
                return true;
            }
            if (options.whenFull() == WhenFull.REJECT || !awaitRoom(untilNanos)) {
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

    private boolean awaitRoom(long untilNanos) {
        long left = untilNanos == Long.MAX_VALUE ? Long.MAX_VALUE : untilNanos - System.nanoTime();
        if (left <= 0) {
            return false;
        }
        blocked++;
        try {
            room.awaitNanos(left);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new QueueFullException("interrupted while waiting for room in the queue in " + root);
        } finally {
            blocked--;
        }
    }
}
