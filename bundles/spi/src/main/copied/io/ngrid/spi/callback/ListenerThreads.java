package io.ngrid.spi.callback;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/** Tracks the threads of a node's listeners, logs those that block, and stops them. Thread-safe. */
public final class ListenerThreads implements AutoCloseable {
    private static final Duration BLOCKED_AFTER = Duration.ofSeconds(5);
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final String name;
    private final Set<ListenerThread> running = ConcurrentHashMap.newKeySet();
    private final Thread watchdog;
    private volatile boolean closed;

    /**
     * Starts the watchdog.
     *
     * @param name the prefix of the thread names
     */
    public ListenerThreads(String name) {
        this.name = name;
        this.watchdog = Threads.repeating(name + "-watchdog", this::watch);
        watchdog.start();
    }

    String name() {
        return name;
    }

    /** Returns false if it is too late to start a listener. */
    boolean add(ListenerThread listener) {
        running.add(listener);
        return !closed;
    }

    void remove(ListenerThread listener) {
        running.remove(listener);
    }

    /**
     * Lists the open listeners that have reported failures of their current event.
     *
     * @return them in no particular order
     */
    public List<ListenerThread.Retry> retries() {
        return running.stream().flatMap(listener -> listener.retry().stream()).toList();
    }

    private void watch() {
        while (!closed) {
            running.forEach(listener -> listener.logIfBlocked(BLOCKED_AFTER));
            LockSupport.parkNanos(this, PERIOD_NANOS);
            Thread.interrupted();
        }
    }

    /**
     * Closes some listeners, as {@link ListenerThread#close} does.
     *
     * @param selected selects them by class
     */
    public void closeIf(Predicate<Class<?>> selected) {
        ListenerThread.closeAll(running.stream()
                .filter(listener -> selected.test(listener.type()))
                .toList());
    }

    /** Gives the listeners a second to handle their remaining events, then closes them. */
    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(watchdog);
        List<ListenerThread> all = List.copyOf(running);
        ListenerThread.drainAll(all);
        ListenerThread.closeAll(all);
        Threads.join(List.of(watchdog));
    }
}
