package io.ngrid.spi.callback;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The dedicated thread of one listener. It calls the listener with the listener's class loader as context class loader, and survives
 * anything that the listener throws. Only closing ends it; an interrupt does not.
 */
public final class ListenerThread implements AutoCloseable {
    /** An invocation of application code. */
    @FunctionalInterface
    public interface Call {
        /**
         * Invokes it.
         *
         * @throws Exception whatever it throws
         */
        void run() throws Exception;
    }

    /**
     * An event that a listener has failed to handle, and that is still being retried.
     *
     * @param source what it listens to
     * @param listener the name of its class
     * @param error the class name of the latest exception
     */
    public record Retry(String source, String listener, int failures, String error) {}

    private final ListenerThreads owner;
    private final String source;
    private final Class<?> type;
    private final String description;
    private final Runnable deliver;
    private final Runnable cleanUp;
    private final Thread thread;
    private final CallbackLog log = new CallbackLog();
    private volatile boolean closed;
    private volatile int failures;
    private volatile String lastError = "";

    // Guarded by this.
    private boolean signalled;
    private boolean draining;
    private boolean inUnreportedCall;
    private long callStartNanos;

    /**
     * Creates the thread without starting it.
     *
     * @param owner monitors it
     * @param source what the listener listens to, for the thread name and the log
     * @param listener the application's object
     * @param deliver runs after each {@link #signal}, and passes the pending events to the listener through {@link #call}
     * @param cleanUp unregisters the listener from its source when it is closed; must be idempotent
     */
    public ListenerThread(ListenerThreads owner, String source, Object listener, Runnable deliver, Runnable cleanUp) {
        this.owner = owner;
        this.source = source;
        this.type = listener.getClass();
        this.deliver = deliver;
        this.cleanUp = cleanUp;
        this.thread = Threads.repeating(owner.name() + "-" + source, this::run);
        this.description = "thread=" + thread.getName() + " listener=" + type.getName();
    }

    /** Starts the thread, unless its owner is closed. */
    public void start() {
        try {
            startOrKeep();
        } catch (OutOfMemoryError e) {
            close(); // otherwise its source would buffer events for a thread that never runs
            throw e;
        }
    }

    /** Like {@link #start}, but may be called again after it has thrown an {@link OutOfMemoryError}. */
    public void startOrKeep() {
        if (owner.add(this)) {
            thread.start();
        } else {
            close();
        }
    }

    /** Reports that events are pending. Never blocks. Signals that arrive during a delivery are merged. */
    public synchronized void signal() {
        signalled = true;
        notifyAll();
    }

    /**
     * Invokes the listener unless it is closed. Only on this thread.
     *
     * @param call the invocation
     * @param consequence what happens if it throws, for the log
     * @return whether it was invoked and returned normally
     */
    public boolean call(Call call, Supplier<String> consequence) {
        synchronized (this) {
            if (closed) {
                return false;
            }
            Thread.interrupted();
            inUnreportedCall = true;
            callStartNanos = System.nanoTime();
        }
        thread.setContextClassLoader(type.getClassLoader());
        try {
            call.run();
            return true;
        } catch (Throwable e) {
            lastError = e.getClass().getName();
            if (!closed) {
                log.failure("listener_failed", e, description + ": " + consequence.get());
            }
            return false;
        } finally {
            synchronized (this) {
                inUnreportedCall = false;
            }
        }
    }

    /**
     * Publishes how often the current event has failed, for {@link ListenerThreads#retries}. Only on this thread.
     *
     * @param count 0 once the listener has handled it
     */
    public void reportFailures(int count) {
        failures = count;
    }

    Optional<Retry> retry() {
        int count = failures;
        return count == 0 ? Optional.empty() : Optional.of(new Retry(source, type.getName(), count, lastError));
    }

    /**
     * Waits before a retry. Only on this thread.
     *
     * @param delay how long
     * @return false if the listener is closed or closing
     */
    public synchronized boolean backOff(Duration delay) {
        long deadline = System.nanoTime() + delay.toNanos();
        while (!closed && !draining && deadline - System.nanoTime() > 0) {
            await(deadline - System.nanoTime());
        }
        return !closed && !draining;
    }

    /**
     * Waits for the thread to end.
     *
     * @param timeout how long
     * @return whether it has ended
     * @throws InterruptedException if the current thread is interrupted
     */
    public boolean awaitTermination(Duration timeout) throws InterruptedException {
        TimeUnit.NANOSECONDS.timedJoin(thread, TimeUnit.NANOSECONDS.convert(timeout));
        return !thread.isAlive();
    }

    /** Prevents further calls. Unless the listener closes itself, interrupts a call in progress and waits up to a second for it. */
    @Override
    public void close() {
        closeAll(List.of(this));
    }

    static void closeAll(List<ListenerThread> listeners) {
        List<ListenerThread> stopped =
                listeners.stream().filter(ListenerThread::stop).toList();
        stopped.forEach(listener -> listener.cleanUp.run());
        join(stopped);
        stopped.forEach(listener -> listener.logIfBlocked(Duration.ZERO));
    }

    static void drainAll(List<ListenerThread> listeners) {
        listeners.forEach(ListenerThread::drain);
        join(listeners);
    }

    private static void join(List<ListenerThread> listeners) {
        Threads.join(listeners.stream().map(listener -> listener.thread).toList());
    }

    private synchronized void drain() {
        draining = true;
        notifyAll();
    }

    private synchronized boolean stop() {
        if (closed) {
            return false;
        }
        closed = true;
        owner.remove(this);
        notifyAll();
        if (thread != Thread.currentThread()) {
            thread.interrupt();
        }
        return true;
    }

    Class<?> type() {
        return type;
    }

    void logIfBlocked(Duration limit) {
        Duration elapsed;
        synchronized (this) {
            elapsed = Duration.ofNanos(System.nanoTime() - callStartNanos);
            if (!inUnreportedCall || elapsed.compareTo(limit) < 0 || thread == Thread.currentThread()) {
                return;
            }
            inUnreportedCall = false;
        }
        log.stack(
                "listener_blocked",
                thread,
                description + ": a call has not returned after " + elapsed.toMillis()
                        + " ms; only this listener is delayed");
    }

    private void run() {
        while (awaitSignal()) {
            try {
                deliver.run();
            } catch (Throwable e) {
                if (OutOfMemory.caused(e)) {
                    signal(); // its source may not have noticed the failure
                }
                log.failure("listener_failed", e, description + ": delivery will be retried");
                if (!backOff(Duration.ofSeconds(1))) {
                    return;
                }
            }
        }
    }

    private synchronized boolean awaitSignal() {
        while (!signalled && !closed && !draining) {
            await(Long.MAX_VALUE);
        }
        boolean pending = signalled && !closed;
        signalled = false;
        return pending;
    }

    private void await(long nanos) {
        try {
            TimeUnit.NANOSECONDS.timedWait(this, nanos);
        } catch (InterruptedException ignored) {
            // The listener may have set the flag. The callers check whether it was closed.
        }
    }
}
