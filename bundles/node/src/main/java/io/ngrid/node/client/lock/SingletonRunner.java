package io.ngrid.node.client.lock;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.ClusterSingleton;
import io.ngrid.api.HeldLock;
import io.ngrid.api.Printable;
import io.ngrid.api.SingletonRegistration;
import io.ngrid.spi.callback.ListenerThread.Call;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The thread of one singleton instance: acquires the lock, starts the instance, stops it, releases, and repeats. */
final class SingletonRunner implements SingletonRegistration {
    private static final Logger LOG = LoggerFactory.getLogger(SingletonRunner.class);
    private static final long MAX_BACKOFF_NANOS = 30 * Waits.SECOND;
    private static final long BLOCKED_NANOS = 5 * Waits.SECOND;
    private static final long STOP_GRACE_NANOS = 10 * Waits.SECOND;

    private final LockRuntime runtime;
    private final String name;
    private final String owner;
    private final long leaseNanos;
    private final ClusterSingleton singleton;
    private final String description;
    private final Thread thread;
    private @Nullable String loggedFailure;

    // Guarded by this.
    private boolean closed;
    private long closeDeadline;
    private boolean overdue;

    /** The lock of the current run, until it ends or the instance asks to give it up. */
    private @Nullable RenewedLock wanted;

    /** False from the end of {@code start} until the release, so that {@code stop} can finish its work. */
    private boolean interruptible = true;

    SingletonRunner(
            LockRuntime runtime,
            String name,
            String owner,
            long leaseNanos,
            ClusterSingleton singleton,
            Consumer<SingletonRunner> terminated) {
        this.runtime = runtime;
        this.name = name;
        this.owner = owner;
        this.leaseNanos = leaseNanos;
        this.singleton = singleton;
        this.description = "node=" + runtime.node + " singleton=" + name + " class="
                + singleton.getClass().getName();
        this.thread = runtime.thread("singleton-" + name, () -> {
            try {
                run();
            } finally {
                terminated.accept(this);
            }
        });
    }

    void start() {
        thread.start();
    }

    private void run() {
        long backoff = Waits.SECOND;
        while (!isClosed()) {
            RenewedLock lock = acquire();
            if (lock != null && serve(lock)) {
                backoff = Waits.SECOND;
            }
            // The pause gives other instances the first chance.
            long deadline = Waits.deadline(lock == null ? Waits.SECOND : backoff);
            Waits.until(deadline, this::awaitClose);
            backoff = lock == null ? backoff : Math.min(2 * backoff, MAX_BACKOFF_NANOS);
        }
    }

    private @Nullable RenewedLock acquire() {
        try {
            RenewedLock lock =
                    new Acquisition(runtime, name, owner, leaseNanos, this::isClosed, true).run(Waits.FOREVER);
            loggedFailure = null;
            return lock;
        } catch (InterruptedException e) {
            return null;
        } catch (RuntimeException e) {
            if (!isClosed() && !e.getClass().getName().equals(loggedFailure)) {
                loggedFailure = e.getClass().getName();
                LOG.warn("event=singleton_waits {}: retrying: {}", description, Printable.message(e.getMessage()));
            }
            return null;
        }
    }

    /** Returns whether the instance started successfully. */
    private boolean serve(RenewedLock lock) {
        try {
            if (!begin(lock)) {
                return false;
            }
            boolean started = call("start", () -> singleton.start(new InstanceLock(lock)));
            setInterruptible(false);
            if (started) {
                LOG.info("event=singleton_started {} token={}", description, lock.token());
                Waits.until(Waits.deadline(Waits.FOREVER), nanos -> awaitEnd());
            }
            Thread.interrupted();
            call("stop", singleton::stop);
            LOG.info("event=singleton_stopped {} token={}", description, lock.token());
            return started;
        } finally {
            end(lock);
            Thread.interrupted();
            var unused = lock.release();
            setInterruptible(true);
        }
    }

    private boolean begin(RenewedLock lock) {
        synchronized (this) {
            if (closed) {
                return false;
            }
            wanted = lock;
        }
        lock.start(() -> end(lock));
        return true;
    }

    private synchronized void end(RenewedLock lock) {
        if (wanted == lock) {
            wanted = null;
            wake();
        }
    }

    private void wake() {
        notifyAll();
        if (interruptible && thread != Thread.currentThread()) {
            thread.interrupt();
        }
    }

    private boolean call(String method, Call call) {
        thread.setContextClassLoader(singleton.getClass().getClassLoader());
        Future<?> warning = runtime.after(BLOCKED_NANOS, () -> logBlocked(method + " has not returned after 5 s"));
        try {
            call.run();
            return true;
        } catch (Throwable e) {
            if (!(e instanceof InterruptedException && method.equals("start") && hasEnded())) {
                logFailure(method, e);
            }
            return false;
        } finally {
            warning.cancel(false);
        }
    }

    private void logFailure(String method, Throwable failure) {
        try {
            LOG.warn("event=singleton_failed {}: {} failed", description, method, Printable.trace(failure));
        } catch (Throwable unprintable) { // getMessage() is application code too
            LOG.warn(
                    "event=singleton_failed {}: {} threw {}",
                    description,
                    method,
                    failure.getClass().getName());
        }
    }

    private void logBlocked(String message) {
        Throwable stack = new Throwable("stack of " + thread.getName());
        stack.setStackTrace(thread.getStackTrace());
        LOG.warn("event=singleton_blocked {}: {}", description, message, Printable.trace(stack));
    }

    private synchronized void setInterruptible(boolean value) {
        interruptible = value;
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    private synchronized boolean hasEnded() {
        return closed || wanted == null;
    }

    private synchronized boolean awaitEnd() throws InterruptedException {
        while (!hasEnded()) {
            wait();
        }
        return true;
    }

    private synchronized boolean awaitClose(long nanos) throws InterruptedException {
        long deadline = Waits.deadline(nanos);
        while (!closed && deadline - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
        }
        return closed;
    }

    /** Starts closing, and with it the grace period. Does not wait. */
    synchronized void requestClose() {
        if (!closed) {
            closed = true;
            closeDeadline = Waits.deadline(STOP_GRACE_NANOS);
            wake();
        }
    }

    @Override
    public void close() {
        closeAll(List.of(this));
    }

    /** Closes several instances so that their grace periods overlap. */
    static void closeAll(List<SingletonRunner> runners) {
        runners.forEach(SingletonRunner::requestClose);
        List<SingletonRunner> late = runners.stream()
                .filter(runner -> runner.thread != Thread.currentThread())
                .filter(runner -> !runner.join(runner.closeDeadline()) && runner.interruptOnce())
                .toList();
        long deadline = Waits.deadline(Waits.SECOND);
        for (SingletonRunner runner : late) {
            if (!runner.join(deadline)) {
                runner.logBlocked("it did not stop within 10 s and ignores an interrupt; no other instance starts until"
                        + " it stops, or until this node closes and the lease expires");
            }
        }
    }

    private synchronized long closeDeadline() {
        return closeDeadline;
    }

    private synchronized boolean interruptOnce() {
        boolean first = !overdue;
        if (first) {
            overdue = true;
            thread.interrupt();
        }
        return first;
    }

    private boolean join(long deadline) {
        return Waits.until(deadline, nanos -> {
            TimeUnit.NANOSECONDS.timedJoin(thread, nanos);
            return !thread.isAlive();
        });
    }

    /** The lock as the instance sees it. Closing it must not release it before {@code stop} has returned. */
    private final class InstanceLock implements HeldLock {
        private final RenewedLock lock;

        InstanceLock(RenewedLock lock) {
            this.lock = lock;
        }

        @Override
        public String name() {
            return lock.name();
        }

        @Override
        public long token() {
            return lock.token();
        }

        @Override
        public boolean isHeld() {
            return lock.isHeld();
        }

        @Override
        public AtomicPart holding() {
            return lock.holding();
        }

        @Override
        public void onLost(Runnable callback) {
            lock.onLost(callback);
        }

        @Override
        public void close() {
            end(lock);
        }

        @Override
        public String toString() {
            return lock.toString();
        }
    }
}
