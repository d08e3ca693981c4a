package io.ngrid.storage;

import io.ngrid.api.ConfigurationException;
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
import org.jspecify.annotations.Nullable;

/**
 * The thread of an {@link NQueue} and the lock that its callers share with it. Callers change what is in memory and
 * write, which an interrupt cannot harm; the thread does all other I/O [D4]. It makes the fsync of elements without the
 * lock, so that what comes meanwhile is ready to share the next one; that of the cursor too, but where callers write it.
 *
 * <p>A shortage in the middle of a change suspends the queue [D3]: its memory may be ahead of its files, so the next call
 * recovers it from them. Any other failure ends it [D1].
 */
final class QueueThread {
    static final String LOCK = "lock";

    @FunctionalInterface
    interface Call<T> {
        @Nullable
        T on(QueueCore core) throws IOException;
    }

    private final Disk disk;
    private final NQueueOptions options;
    private final Thread thread;
    private final Waiter opened = new Waiter();

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition work = lock.newCondition();
    private final Appends appends;

    // Guarded by the lock.
    private final Deque<Job<?>> jobs = new ArrayDeque<>();
    private final List<Waiter> waiters = new ArrayList<>();
    private final List<Waiter> resuming = new ArrayList<>();
    private @Nullable QueueCore core;
    private @Nullable RuntimeException end;
    private @Nullable UnfinishedException suspension;
    private boolean closing;
    private boolean awake = true;
    private boolean wanted;

    QueueThread(Disk disk, NQueueOptions options) {
        this.disk = disk;
        this.options = options;
        this.appends = new Appends(this, options, disk.root(), lock);
        this.thread = new Thread(this::run, "ngrid-nqueue");
        thread.setDaemon(true);
    }

    /** How callers append. */
    Appends appends() {
        return appends;
    }

    /** Opens the queue. */
    void start() {
        thread.start();
        opened.await();
    }

    /** Does something on the thread; returns when it is as durable as the options say. */
    <T> @Nullable T call(Call<T> call) {
        return submit(new Job<>(call, options.durability() == Durability.FSYNC));
    }

    /** Makes all earlier changes durable. */
    void sync() {
        submit(new Job<>(
                queue -> {
                    queue.commits().askSync();
                    return true;
                },
                true));
    }

    private <T> @Nullable T submit(Job<T> job) {
        lock.lock();
        try {
            open();
            jobs.add(job);
            wake();
        } finally {
            lock.unlock();
        }
        return job.result();
    }

    /** Sees the queue as it is in memory. */
    <T> T look(java.util.function.Function<QueueCore, T> call) {
        lock.lock();
        try {
            return call.apply(open());
        } finally {
            lock.unlock();
        }
    }

    /** Takes the first element. */
    @Nullable
    Element poll() {
        Waiter waiter;
        Element element;
        lock.lock();
        try {
            QueueCore queue = open();
            if (!queue.headInMemory()) {
                element = null;
                waiter = null;
            } else {
                boolean settled = queue.commits().isSettled();
                try {
                    element = queue.poll();
                    if (element == null) {
                        return null;
                    }
                    waiter = changed(queue, settled);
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

    /** Makes all durable and closes the files. */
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
            if (end instanceof StorageException failure) {
                throw new StorageException(
                        String.valueOf(failure.getMessage()), failure); // a call may have thrown it already
            }
        } finally {
            lock.unlock();
        }
    }

    /** The queue, if it is open. Holds the lock, but releases it while a suspended queue resumes. */
    QueueCore open() {
        if (suspension != null && end == null && !closing) {
            Waiter waiter = new Waiter();
            resuming.add(waiter);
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
        if (end != null) {
            throw end;
        }
        if (suspension != null) {
            throw suspension;
        }
    }

    private IllegalStateException closed() {
        return new IllegalStateException("the queue in " + disk.root() + " is closed");
    }

    /** After a change by a caller: brings it as far as it must be, or says whom to wait for. */
    @Nullable
    Waiter changed(QueueCore queue, boolean wasSettled) throws IOException {
        appends.roomInQueue();
        if (options.durability() == Durability.FSYNC) {
            Waiter waiter = new Waiter();
            waiters.add(waiter);
            wake();
            return waiter;
        }
        if (options.durability() == Durability.OS) {
            queue.commits().write();
        }
        if (wasSettled || queue.commits().wantHelp()) {
            wake();
        }
        return null;
    }

    private void wake() {
        wanted = true;
        if (!awake) {
            awake = true;
            work.signal();
        }
    }

    /** A failure in the middle of a change suspends or ends the queue. Holds the lock. */
    RuntimeException fail(Throwable e) {
        StorageException failure = failure(e);
        if (failure instanceof UnfinishedException shortage) {
            suspension = shortage;
        } else if (end == null) {
            end = failure; // [D1]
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
        } catch (Error e) { // else its caller waits for ever
            opened.complete(failure(e));
            return;
        }
        lock.lock();
        core = queue;
        lock.unlock();
        opened.complete(null);
        List<Waiter> served = new ArrayList<>();
        RuntimeException reason = closed();
        try {
            while (!stepOrResume(served)) {
                served.forEach(waiter -> waiter.complete(null));
                served.clear();
            }
            queue().close();
            disk.close();
            served.forEach(waiter -> waiter.complete(null));
            served.clear();
        } catch (Throwable e) {
            reason = failure(e);
        } finally {
            end(reason, served);
        }
    }

    /** On the queue's thread, which alone replaces it. */
    private QueueCore queue() {
        return Objects.requireNonNull(core);
    }

    /** An {@link UnfinishedException} if the queue can resume. With INTERVAL that would silently drop acknowledged changes. */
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

    /** Returns true if the queue is to be closed. */
    private boolean stepOrResume(List<Waiter> served) throws IOException, InterruptedException {
        try {
            return step(queue(), served);
        } catch (IOException | UnfinishedException e) {
            suspend(e, served);
            return resume();
        }
    }

    private void suspend(Exception cause, List<Waiter> served) throws IOException {
        RuntimeException shortage;
        lock.lock();
        try {
            shortage = fail(cause);
            if (end != null) {
                throw end;
            }
            takeWaiting(served);
        } finally {
            lock.unlock();
        }
        queue().suspend();
        served.forEach(waiter -> waiter.completeInShortage(shortage));
        served.clear();
    }

    /** Tries to recover the queue whenever a caller asks for it; returns true if it is to be closed. */
    private boolean resume() throws InterruptedException {
        while (true) {
            boolean last;
            lock.lock();
            try {
                while (resuming.isEmpty() && !closing) {
                    awake = false;
                    work.await();
                }
                last = closing;
            } finally {
                lock.unlock();
            }
            try {
                resumed(queue().resume(disk, new SecureRandom().nextLong()), null);
                return last;
            } catch (IOException | UnfinishedException e) {
                if (last || !(failure(e) instanceof UnfinishedException shortage)) {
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
            resuming.forEach(waiter -> waiter.complete(shortage));
            resuming.clear();
        } finally {
            lock.unlock();
        }
    }

    private QueueCore openCore() throws IOException {
        if (!disk.lock(LOCK)) {
            throw new ConfigurationException("queue directory " + disk.root() + " is in use: one queue a directory");
        }
        boolean done = false;
        try {
            QueueCore opening = QueueCore.open(disk, options, new SecureRandom().nextLong());
            done = true;
            return opening;
        } finally {
            if (!done) {
                disk.close();
            }
        }
    }

    /** Serves whatever has queued up; true if the queue is to be closed. */
    private boolean step(QueueCore queue, List<Waiter> served) throws IOException, InterruptedException {
        Commits.Sync sync;
        Preallocation.Room fileRoomToMake;
        boolean last;
        lock.lock();
        try {
            awaitWork(queue);
            last = closing;
            served.addAll(waiters);
            waiters.clear();
            for (Job<?> job = jobs.poll(); job != null; job = jobs.poll()) {
                served.add(job);
                runJob(job, queue, served);
            }
            sync = queue.commits().start(System.nanoTime());
            served.forEach(waiter -> waiter.written(false));
            fileRoomToMake = queue.store().startRoom();
            if (sync == null) {
                sync = queue.commits().startWriteBack();
            }
            appends.roomInQueue();
        } catch (IOException | UnfinishedException e) {
            throw fail(e); // under the lock, or a caller could commit the half-done change
        } finally {
            lock.unlock();
        }
        if (fileRoomToMake != null) {
            fileRoomToMake.make();
            lock.lock();
            try {
                queue.store().finish(fileRoomToMake);
                wanted |= queue.store().wantsRoom();
                appends.roomInFile();
            } finally {
                lock.unlock();
            }
        }
        if (sync != null) {
            perform(queue, sync, served);
        }
        return last;
    }

    private void runJob(Job<?> job, QueueCore queue, List<Waiter> served) throws IOException {
        long truncations = queue.truncations();
        try {
            job.run(queue, disk);
        } finally {
            if (queue.truncations() != truncations) {
                served.forEach(waiter -> waiter.written(true));
            }
        }
    }

    private void perform(QueueCore queue, Commits.Sync sync, List<Waiter> served) throws IOException {
        boolean callersWriteCursor = options.durability() == Durability.OS;
        sync.syncElements();
        if (!callersWriteCursor) {
            sync.writeCursor();
        }
        lock.lock();
        try {
            if (callersWriteCursor) {
                checkRunning(); // a caller may have failed meanwhile [D1]
                sync.writeCursor();
            }
            served.forEach(waiter -> waiter.written(true));
            if (suspension == null) {
                queue.commits().finish(sync);
            }
        } catch (IOException | UnfinishedException e) {
            throw fail(e);
        } finally {
            lock.unlock();
        }
    }

    private void awaitWork(QueueCore queue) throws InterruptedException {
        while (!wanted && end == null) {
            long due = queue.commits().nextTaskNanos();
            long left = due - System.nanoTime();
            awake = false;
            if (due == Long.MAX_VALUE) {
                work.await();
            } else if (left <= 0 || work.awaitNanos(left) <= 0) {
                wanted = true;
            }
        }
        awake = true;
        wanted = false;
        checkRunning();
    }

    private void takeWaiting(List<Waiter> served) {
        served.addAll(jobs);
        served.addAll(waiters);
        jobs.clear();
        waiters.clear();
        appends.ended();
    }

    private void end(RuntimeException reason, List<Waiter> served) {
        lock.lock();
        try {
            end = reason;
            takeWaiting(served);
            served.addAll(resuming);
            resuming.clear();
        } finally {
            lock.unlock();
        }
        served.forEach(waiter -> waiter.complete(reason));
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
