package io.ngrid.storage;

import io.ngrid.api.ConfigurationException;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.Shortage;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.UnfinishedException;
import io.ngrid.storage.NQueueOptions.Durability;
import io.ngrid.storage.file.StorageFailures;
import io.ngrid.storage.segment.Preallocation;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The I/O thread of an {@link NQueue} and the lock it shares with callers. Callers update in-memory state and write to
 * files, which is safe from interrupts; this thread performs all other I/O [D4]. It syncs elements without holding the
 * lock, so that concurrent changes can queue up for the next group commit. The same applies to the cursor, except with
 * durability OS, where callers write it.
 *
 * <p>A resource shortage in the middle of a change suspends the queue [D3]. Its in-memory state may then be ahead of
 * its files, so the next call recovers from the files. Any other failure is fatal [D1].
 */
final class QueueThread {
    static final String LOCK = "lock";

    @FunctionalInterface
    interface Call<T> {
        @Nullable
        T apply(QueueCore core) throws IOException;
    }

    private final Disk disk;
    private final NQueueOptions options;
    private final Thread thread;
    private final Waiter opened = new Waiter();

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition workAvailable = lock.newCondition();
    private final Appender appender;

    // Guarded by the lock.
    private final Deque<Job<?>> jobs = new ArrayDeque<>();
    private final List<Waiter> waiters = new ArrayList<>();
    private final List<Waiter> resumeWaiters = new ArrayList<>();
    private @Nullable QueueCore core;
    private @Nullable RuntimeException terminalError;
    private @Nullable UnfinishedException suspension;
    private boolean closing;
    private boolean awake = true;
    private boolean wakeRequested;

    QueueThread(Disk disk, NQueueOptions options) {
        this.disk = disk;
        this.options = options;
        this.appender = new Appender(this, options, disk.root(), lock);
        this.thread = new Thread(this::run, "ngrid-nqueue");
        thread.setDaemon(true);
    }

    Appender appender() {
        return appender;
    }

    /** Starts the thread and waits until it has opened the queue. */
    void start() {
        thread.start();
        opened.await();
    }

    /** Runs a call on the queue thread and waits until its changes have the configured durability. */
    <T> @Nullable T call(Call<T> call) {
        return submit(new Job<>(call, options.durability() == Durability.FSYNC));
    }

    /** Makes all earlier changes durable. */
    void sync() {
        submit(new Job<>(
                queue -> {
                    queue.committer().requestSync();
                    return true;
                },
                true));
    }

    private <T> @Nullable T submit(Job<T> job) {
        lock.lock();
        try {
            requireOpen();
            jobs.add(job);
            wake();
        } finally {
            lock.unlock();
        }
        return job.result();
    }

    /** Reads in-memory state under the lock. */
    <T> T inspect(Function<QueueCore, T> call) {
        lock.lock();
        try {
            return call.apply(requireOpen());
        } finally {
            lock.unlock();
        }
    }

    @Nullable
    Element poll() {
        Waiter waiter = null;
        Element element = null;
        lock.lock();
        try {
            QueueCore queue = requireOpen();
            if (queue.headInMemory()) {
                boolean wasIdle = queue.committer().isIdle();
                try {
                    element = queue.poll();
                    if (element == null) {
                        return null;
                    }
                    waiter = afterChange(queue, wasIdle);
                } catch (IOException | RuntimeException | Error e) {
                    throw fail(e);
                }
            }
        } finally {
            lock.unlock();
        }
        if (element == null) {
            return call(QueueCore::poll);
        }
        if (waiter != null) {
            waiter.await();
        }
        return element;
    }

    /** Makes all changes durable and closes the files. */
    void close() {
        lock.lock();
        try {
            closing = true;
            wake();
        } finally {
            lock.unlock();
        }
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        lock.lock();
        try {
            if (terminalError instanceof StorageException failure) {
                throw new StorageException(
                        // wrapped, because a call may already have thrown this instance
                        String.valueOf(failure.getMessage()), failure);
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns the queue, or throws if it is closed or has failed. Requires the lock, and releases it while a suspended
     * queue resumes.
     */
    QueueCore requireOpen() {
        if (suspension != null && terminalError == null && !closing) {
            Waiter waiter = new Waiter();
            resumeWaiters.add(waiter);
            wake();
            lock.unlock();
            try {
                waiter.await();
            } finally {
                lock.lock();
            }
        }
        checkRunning();
        if (closing) {
            throw closed();
        }
        return Objects.requireNonNull(core);
    }

    private void checkRunning() {
        if (terminalError != null) {
            throw terminalError;
        }
        if (suspension != null) {
            throw suspension;
        }
    }

    private IllegalStateException closed() {
        return new IllegalStateException("the queue in " + disk.root() + " is closed");
    }

    /** Persists a change made on a caller's thread. Returns the waiter to await, or null if no fsync is required. */
    @Nullable
    Waiter afterChange(QueueCore queue, boolean wasIdle) throws IOException {
        appender.signalNotFull();
        if (options.durability() == Durability.FSYNC) {
            Waiter waiter = new Waiter();
            waiters.add(waiter);
            wake();
            return waiter;
        }
        if (options.durability() == Durability.OS) {
            queue.committer().write();
        }
        if (wasIdle || queue.committer().needsBackgroundWork()) {
            wake();
        }
        return null;
    }

    private void wake() {
        wakeRequested = true;
        if (!awake) {
            awake = true;
            workAvailable.signal();
        }
    }

    /** Suspends or terminates the queue after a failure in the middle of a change. Requires the lock. */
    RuntimeException fail(Throwable e) {
        StorageException failure = failure(e);
        if (failure instanceof UnfinishedException shortage) {
            suspension = shortage;
        } else if (terminalError == null) {
            terminalError = failure; // [D1]
        }
        wake();
        return failure;
    }

    private void run() {
        QueueCore queue;
        try {
            queue = openCore();
        } catch (IOException e) {
            opened.complete(StorageFailures.of(disk, "open the queue", e));
            return;
        } catch (RuntimeException e) {
            opened.complete(e);
            return;
        } catch (Error e) { // or the caller would wait forever
            opened.complete(failure(e));
            return;
        }
        lock.lock();
        core = queue;
        lock.unlock();
        opened.complete(null);
        List<Waiter> batch = new ArrayList<>();
        RuntimeException reason = closed();
        try {
            while (!stepOrResume(batch)) {
                batch.forEach(waiter -> waiter.complete(null));
                batch.clear();
            }
            queue().close();
            disk.close();
            batch.forEach(waiter -> waiter.complete(null));
            batch.clear();
        } catch (Throwable e) {
            reason = failure(e);
        } finally {
            terminate(reason, batch);
        }
    }

    /** Needs no lock on the queue thread, which is the only writer of the field. */
    private QueueCore queue() {
        return Objects.requireNonNull(core);
    }

    /**
     * Returns an {@link UnfinishedException} if the queue can resume. With INTERVAL it cannot, because resuming would
     * silently drop acknowledged changes.
     */
    private StorageException failure(Throwable e) {
        StorageException failure = e instanceof StorageException known
                ? known
                : e instanceof IOException io
                        ? StorageFailures.of(disk, "write the queue", io)
                        : new StorageException("the queue in " + disk.root() + " failed: " + e, e);
        return Shortage.of(failure) != null && options.durability() == Durability.INTERVAL
                ? new StorageException(String.valueOf(failure.getMessage()), failure)
                : failure;
    }

    /** Returns true if the queue should close. */
    private boolean stepOrResume(List<Waiter> batch) throws IOException, InterruptedException {
        try {
            return step(queue(), batch);
        } catch (IOException | UnfinishedException e) {
            suspend(e, batch);
            return resume();
        }
    }

    private void suspend(Exception cause, List<Waiter> batch) throws IOException {
        RuntimeException shortage;
        lock.lock();
        try {
            shortage = fail(cause);
            if (terminalError != null) {
                throw terminalError;
            }
            drainPending(batch);
        } finally {
            lock.unlock();
        }
        queue().suspend();
        batch.forEach(waiter -> waiter.completeInShortage(shortage));
        batch.clear();
    }

    /** Retries recovery whenever a caller needs the queue. Returns true if the queue should close. */
    private boolean resume() throws InterruptedException {
        while (true) {
            boolean shouldClose;
            lock.lock();
            try {
                while (resumeWaiters.isEmpty() && !closing) {
                    awake = false;
                    workAvailable.await();
                }
                shouldClose = closing;
            } finally {
                lock.unlock();
            }
            try {
                resumed(queue().resume(disk, new SecureRandom().nextLong()), null);
                return shouldClose;
            } catch (IOException | UnfinishedException e) {
                if (shouldClose || !(failure(e) instanceof UnfinishedException shortage)) {
                    throw failure(e);
                }
                resumed(queue(), shortage);
            }
        }
    }

    private void resumed(QueueCore queue, @Nullable UnfinishedException shortage) {
        lock.lock();
        try {
            core = queue;
            suspension = shortage;
            resumeWaiters.forEach(waiter -> waiter.complete(shortage));
            resumeWaiters.clear();
        } finally {
            lock.unlock();
        }
    }

    private QueueCore openCore() throws IOException {
        if (!disk.lock(LOCK)) {
            throw new ConfigurationException(
                    "queue directory " + disk.root() + " is in use: each queue needs its own directory");
        }
        boolean done = false;
        try {
            QueueCore opening = QueueCore.open(disk, options, new SecureRandom().nextLong());
            done = true;
            return opening;
        } catch (CorruptionException e) {
            CorruptionException advised = new CorruptionException(
                    e.file(), e.offset(), e.detail() + "; read the intact elements with NQueue.salvage");
            advised.addSuppressed(e);
            throw advised;
        } finally {
            if (!done) {
                disk.close();
            }
        }
    }

    /** Serves all pending calls. Returns true if the queue should close. */
    private boolean step(QueueCore queue, List<Waiter> batch) throws IOException, InterruptedException {
        Committer.Sync sync;
        Preallocation.Extent preallocation;
        boolean shouldClose;
        lock.lock();
        try {
            awaitWork(queue);
            shouldClose = closing;
            batch.addAll(waiters);
            waiters.clear();
            for (Job<?> job = jobs.poll(); job != null; job = jobs.poll()) {
                batch.add(job);
                runJob(job, queue, batch);
            }
            sync = queue.committer().start(System.nanoTime());
            batch.forEach(waiter -> waiter.written(false));
            preallocation = queue.store().startPreallocation();
            if (sync == null) {
                sync = queue.committer().startWriteBack();
            }
            appender.signalNotFull();
        } catch (IOException | UnfinishedException e) {
            throw fail(e); // under the lock, or a caller could commit the partial change
        } finally {
            lock.unlock();
        }
        if (preallocation != null) {
            preallocation.allocate();
            lock.lock();
            try {
                queue.store().finish(preallocation);
                wakeRequested |= queue.store().needsPreallocation();
                appender.signalPreallocated();
            } finally {
                lock.unlock();
            }
        }
        if (sync != null) {
            perform(queue, sync, batch);
        }
        return shouldClose;
    }

    private void runJob(Job<?> job, QueueCore queue, List<Waiter> batch) throws IOException {
        long truncations = queue.truncations();
        try {
            job.run(queue, disk);
        } finally {
            if (queue.truncations() != truncations) {
                batch.forEach(waiter -> waiter.written(true));
            }
        }
    }

    private void perform(QueueCore queue, Committer.Sync sync, List<Waiter> batch) throws IOException {
        boolean callersWriteCursor = options.durability() == Durability.OS;
        sync.syncElements();
        if (!callersWriteCursor) {
            sync.writeCursor();
        }
        lock.lock();
        try {
            if (callersWriteCursor) {
                checkRunning(); // a caller may have failed in the meantime [D1]
                sync.writeCursor();
            }
            batch.forEach(waiter -> waiter.written(true));
            if (suspension == null) {
                queue.committer().finish(sync);
            }
        } catch (IOException | UnfinishedException e) {
            throw fail(e);
        } finally {
            lock.unlock();
        }
    }

    private void awaitWork(QueueCore queue) throws InterruptedException {
        while (!wakeRequested && terminalError == null) {
            long due = queue.committer().nextTaskNanos();
            long remainingNanos = due - System.nanoTime();
            awake = false;
            if (due == Long.MAX_VALUE) {
                workAvailable.await();
            } else if (remainingNanos <= 0 || workAvailable.awaitNanos(remainingNanos) <= 0) {
                wakeRequested = true;
            }
        }
        awake = true;
        wakeRequested = false;
        checkRunning();
    }

    private void drainPending(List<Waiter> batch) {
        batch.addAll(jobs);
        batch.addAll(waiters);
        jobs.clear();
        waiters.clear();
        appender.signalAll();
    }

    private void terminate(RuntimeException reason, List<Waiter> batch) {
        lock.lock();
        try {
            terminalError = reason;
            drainPending(batch);
            batch.addAll(resumeWaiters);
            resumeWaiters.clear();
        } finally {
            lock.unlock();
        }
        batch.forEach(waiter -> waiter.complete(reason));
        if (reason instanceof StorageException) {
            try {
                queue().closeFiles();
                disk.close();
            } catch (IOException e) {
                reason.addSuppressed(e);
            }
        }
    }
}
