package io.ngrid.node.client.lock;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.ClusterSingleton;
import io.ngrid.api.HeldLock;
import io.ngrid.api.Printable;
import io.ngrid.api.SingletonRegistration;
import io.ngrid.spi.Backoff;
import io.ngrid.spi.callback.ListenerThread.Call;
import io.ngrid.spi.callback.OutOfMemory;
import io.ngrid.spi.callback.TaskTimer;
import io.ngrid.spi.callback.Uninterruptibly;
import io.ngrid.spi.view.OverdueSingleton;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread of one singleton instance: acquires the lock, starts the instance, stops it, and repeats. The lock is
 * renewed until {@code stop} ends or the node closes, and is released only if {@code stop} returns.
 */
final class SingletonRunner implements SingletonRegistration {
    private static final Logger LOG = LoggerFactory.getLogger(SingletonRunner.class);
    private static final long MAX_BACKOFF_NANOS = 30 * Waits.SECOND;
    private static final long BLOCKED_NANOS = 5 * Waits.SECOND;

    /** How long an instance that {@link #yields} leaves a free lock to the others. They retry within a second. */
    private static final long YIELD_NANOS = 3 * Waits.SECOND;

    /** How long after a lock becomes free every waiting instance has tried to acquire it, even one that yields. */
    private static final long TURN_NANOS = YIELD_NANOS + Waits.SECOND;

    /** How long a closing thread waits for an interrupted call. */
    private static final long INTERRUPTED_NANOS = Waits.SECOND;

    private final LockRuntime runtime;
    private final String name;
    private final String owner;
    private final long leaseNanos;
    private final long graceNanos;
    private final ClusterSingleton singleton;
    private final String description;
    private final Thread thread;

    /** Created in advance, because the instance must also stop while the heap is full [D5]. */
    private final Call stop;

    private @Nullable String loggedFailure;

    /** Whether the latest run has left its lock to expire. */
    private boolean unreleased;

    // Guarded by this.
    private boolean closed;
    private boolean nodeClosed;

    /** The lock of the current run, until {@code stop} has ended. */
    private @Nullable RenewedLock current;

    /** When the last grace period began: when {@code stop} was called, or else when the instance had to stop. */
    private long graceStart;

    /** Interrupts the call that has a grace period; null if no call has one. */
    private TaskTimer.@Nullable Task graceTimer;

    private boolean overdue;

    /** Whether other instances go first, because in its latest run this one failed, was overdue or closed its lock. */
    private boolean yields;

    /** The lock of the current run, until it ends or the instance asks to give it up. */
    private @Nullable RenewedLock wanted;

    /** False from the end of {@code start} until the release, so that {@code stop} can finish its work. */
    private boolean interruptible = true;

    SingletonRunner(
            LockRuntime runtime,
            String name,
            String owner,
            long leaseNanos,
            long graceNanos,
            ClusterSingleton singleton,
            Consumer<SingletonRunner> terminated) {
        this.runtime = runtime;
        this.name = name;
        this.owner = owner;
        this.leaseNanos = leaseNanos;
        this.graceNanos = graceNanos;
        this.singleton = singleton;
        this.description = "node=" + runtime.node + " singleton=" + LockNames.inLog(name) + " class="
                + singleton.getClass().getName();
        Call stopOnce = singleton::stop;
        this.stop = () -> OutOfMemory.call(stopOnce);
        Runnable body = this::run;
        this.thread = runtime.thread("singleton-" + name, () -> {
            try {
                OutOfMemory.retry(body);
            } finally {
                runtime.singletons.remove(this);
                terminated.accept(this);
            }
        });
    }

    void start() {
        thread.start();
    }

    /** Starts again after an {@link OutOfMemoryError}, which it never throws while the instance runs. */
    private void run() {
        runtime.singletons.add(this);
        setInterruptible(true);
        Backoff backoff = new Backoff(Waits.SECOND, MAX_BACKOFF_NANOS);
        while (!isClosed()) {
            RenewedLock lock = acquire(yieldNanos());
            long pause = lock == null ? Waits.SECOND : pauseAfter(lock, serve(lock), backoff);
            Uninterruptibly.until(Waits.deadline(pause), this::awaitClose);
        }
    }

    /**
     * The pause gives other instances the first chance. An acquisition yields only after it has found the lock held, so
     * the pause must not end just when an unreleased lease expires.
     */
    private long pauseAfter(RenewedLock lock, boolean started, Backoff backoff) {
        if (started) {
            backoff.reset();
        }
        long pause = started && yieldNanos() > 0 ? TURN_NANOS : backoff.nextNanos();
        long toExpiry = lock.nanosToExpiry();
        return unreleased && Math.abs(toExpiry - pause) < TURN_NANOS ? toExpiry + TURN_NANOS : pause;
    }

    private synchronized long yieldNanos() {
        return yields ? YIELD_NANOS : 0;
    }

    private synchronized void letOthersGoFirst() {
        yields = true;
    }

    private @Nullable RenewedLock acquire(long yieldNanos) {
        try {
            RenewedLock lock = new Acquisition(runtime, name, owner, leaseNanos, this::isClosed, true)
                    .yielding(yieldNanos)
                    .run(Waits.FOREVER);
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
        if (!begin(lock)) {
            var _ = lock.release();
            return false;
        }
        boolean stopped = true; // there is no work before start is called
        try {
            TaskTimer.Task warning =
                    runtime.after(BLOCKED_NANOS, () -> logBlocked("start has not returned after 5 s", stack()));
            boolean started = callStart(lock, warning);
            stopped = false;
            setInterruptible(false);
            if (started) {
                awaitEnd(lock);
            }
            beginStop();
            stopped = call(stop, false);
            return started;
        } finally {
            finishStop();
            unreleased = !stopped;
            giveUp(lock, stopped);
            setInterruptible(true);
        }
    }

    private void awaitEnd(RenewedLock lock) {
        try {
            LOG.info("event=singleton_started {} token={}", description, lock.token());
        } catch (Error e) {
            OutOfMemory.backOff(e); // the instance runs, so stop must be called
        }
        while (!hasEnded()) {
            try {
                waitForEnd();
            } catch (InterruptedException | OutOfMemoryError e) {
                // only the end of the run ends the wait; creating the exception for an interrupt can fail
            }
        }
    }

    /** The lock must not be renewed any longer, even if the heap is full. */
    private void giveUp(RenewedLock lock, boolean stopped) {
        while (true) {
            try {
                if (stopped) {
                    LOG.info("event=singleton_stopped {} token={}", description, lock.token());
                    var _ = lock.release();
                } else {
                    lock.lose();
                    LOG.warn(
                            "event=lock_not_released {}: stop failed, so its work may still be running; another"
                                    + " instance starts when the lease expires",
                            description);
                }
                return;
            } catch (Error e) {
                OutOfMemory.backOff(e);
            }
        }
    }

    private boolean begin(RenewedLock lock) {
        synchronized (this) {
            if (closed) {
                return false;
            }
            wanted = lock;
            current = lock;
            yields = false;
        }
        try {
            lock.start(() -> end(lock));
        } catch (Error e) {
            finishStop();
            throw e;
        }
        return true;
    }

    private synchronized void end(RenewedLock lock) {
        if (wanted == lock) {
            wanted = null;
            wake();
        }
    }

    /** Closing a lock that is already lost, or whose run has ended, is only cleanup. */
    private synchronized void resign(RenewedLock lock) {
        yields |= wanted == lock;
        end(lock);
    }

    private void wake() {
        notifyAll();
        if (interruptible) {
            interrupt();
        }
        if (graceTimer == null) {
            graceStart = System.nanoTime();
            if (interruptible && current != null) { // start may ignore the interrupt, and then keeps the lock too
                startGrace();
            }
        }
    }

    private void interrupt() {
        if (thread != Thread.currentThread()) {
            thread.interrupt();
        }
    }

    /** {@code stop} gets a whole grace period, however long {@code start} took to return. */
    private synchronized void beginStop() {
        wanted = null;
        Thread.interrupted();
        startGrace();
        if (nodeClosed) { // the node's timer has ended
            thread.interrupt();
        }
    }

    private synchronized void finishStop() {
        wanted = null;
        current = null;
        cancelGrace();
        Thread.interrupted();
    }

    private void startGrace() {
        cancelGrace();
        graceStart = System.nanoTime();
        try {
            graceTimer = runtime.after(graceNanos, this::checkGrace);
        } catch (Error e) { // stopping without a time limit is better than not stopping
            if (!OutOfMemory.caused(e)) {
                throw e;
            }
        }
    }

    private void cancelGrace() {
        if (graceTimer != null) {
            graceTimer.cancel();
            graceTimer = null;
        }
        overdue = false;
    }

    private void checkGrace() {
        Throwable stack;
        synchronized (this) {
            if (graceTimer == null || overdue || System.nanoTime() - graceStart < graceNanos) {
                return; // this timer was cancelled while it fired
            }
            stack = stack();
            overdue = true;
            yields = true;
            interrupt();
        }
        logBlocked(
                "it has not stopped within its grace period of " + TimeUnit.NANOSECONDS.toMillis(graceNanos)
                        + " ms, and is interrupted; if it needs longer, raise ngrid.shutdown.grace",
                stack);
    }

    /** Describes the instance if it has exceeded its grace period and has still not stopped. */
    synchronized Optional<OverdueSingleton> overdue() {
        return overdue
                ? Optional.of(new OverdueSingleton(name, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - graceStart)))
                : Optional.empty();
    }

    /** Throws only if it has not called the instance. */
    private boolean callStart(RenewedLock lock, TaskTimer.Task warning) {
        try {
            InstanceLock instanceLock = new InstanceLock(lock);
            return call(() -> singleton.start(instanceLock), true);
        } finally {
            warning.cancel();
        }
    }

    private boolean call(Call call, boolean isStart) {
        thread.setContextClassLoader(singleton.getClass().getClassLoader());
        try {
            call.run();
            return true;
        } catch (Throwable e) {
            letOthersGoFirst();
            try {
                if (!(e instanceof InterruptedException && isStart && hasEnded())) {
                    logFailure(isStart ? "start" : "stop", e);
                }
            } catch (Error unlogged) {
                OutOfMemory.backOff(unlogged);
            }
            return false;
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

    private Throwable stack() {
        Throwable stack = new Throwable("stack of " + thread.getName());
        stack.setStackTrace(thread.getStackTrace());
        return stack;
    }

    private void logBlocked(String message, Throwable stack) {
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

    private synchronized void waitForEnd() throws InterruptedException {
        while (!hasEnded()) {
            wait();
        }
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
        runners.stream()
                .filter(runner -> runner.thread != Thread.currentThread())
                .forEach(SingletonRunner::awaitStop);
    }

    /** The deadline moves once, when {@code stop} is called. */
    private void awaitStop() {
        long deadline;
        do {
            deadline = closeDeadline();
        } while (!join(deadline) && deadline != closeDeadline());
    }

    private synchronized long closeDeadline() {
        return graceStart + graceNanos + INTERRUPTED_NANOS;
    }

    /** Stops renewing the lock of an instance that has not stopped, because the node closes. */
    void nodeClosed() {
        RenewedLock lock;
        synchronized (this) {
            nodeClosed = true;
            lock = current;
            if (lock != null && !overdue) {
                interrupt();
            }
        }
        if (lock != null && lock.lose()) {
            LOG.warn(
                    "event=lock_not_released {}: its node closes before it has stopped; another instance starts when"
                            + " the lease expires",
                    description);
        }
    }

    private boolean join(long deadline) {
        return Uninterruptibly.join(thread, deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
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
            resign(lock);
        }

        @Override
        public String toString() {
            return lock.toString();
        }
    }

    /** The lock of the current run, if there is one. */
    synchronized Stream<RenewedLock> lock() {
        return Stream.ofNullable(current);
    }
}
