package io.ngrid.camel;

import io.ngrid.api.ClusterSingleton;
import io.ngrid.api.HeldLock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.apache.camel.CamelContext;
import org.apache.camel.spi.RouteError;
import org.jspecify.annotations.Nullable;

/** The singleton of a view, from the start of the view until the routes have stopped after its end. */
final class Candidate implements ClusterSingleton {
    private static final long POLL_MILLIS = 20;

    /**
     * In Camel 4, a {@code master:} route starts its consumer 1 to 5 s after it is notified, even if the leadership has
     * ended meanwhile. So a loss is announced again after this time.
     */
    private static final long MASTER_START_NANOS = TimeUnit.SECONDS.toNanos(6);

    private final NamespaceView view;
    private final CamelContext camel;
    private final ClusteredRoutes routes;
    private final Duration grace;

    /**
     * Held from {@link #start} to the end of {@link #stop}, and shared by the candidates of the view. A lost lock can return
     * while its routes are stopping. A policy that has not been notified yet would then leave its consumer suspended.
     */
    private final ReentrantLock term;

    private volatile @Nullable Runnable unregister;
    private volatile @Nullable Thread withdrawal;
    private volatile @Nullable HeldLock lock;
    private volatile boolean running;
    private volatile long notifiedNanos;

    /** Whether the current call of {@link #stop} was interrupted. Only the singleton's thread uses it. */
    private boolean interrupted;

    Candidate(NamespaceView view, ReentrantLock term, Duration grace) {
        this.view = view;
        this.camel = view.getCamelContext();
        this.routes = new ClusteredRoutes(view);
        this.term = term;
        this.grace = grace;
    }

    void register(SingletonHost host, String lockName, Duration lease) {
        unregister = host.register(lockName, lease, grace, this);
    }

    /** Stops the routes and releases the lock on another thread. */
    void withdraw() {
        Thread thread = new Thread(unregister, "ngrid-camel-withdrawal-" + view.getNamespace());
        thread.setDaemon(true);
        withdrawal = thread;
        thread.start();
    }

    void awaitWithdrawal() throws InterruptedException {
        Thread thread = withdrawal;
        if (thread != null) {
            thread.join();
        }
    }

    boolean hasEnded() {
        Thread thread = withdrawal;
        return thread != null && !thread.isAlive() && lock == null;
    }

    Optional<HeldLock> lock() {
        return Optional.ofNullable(lock);
    }

    boolean leads() {
        return running && lock().filter(HeldLock::isHeld).isPresent();
    }

    void listenerNotified() {
        notifiedNanos = System.nanoTime();
    }

    @Override
    public void start(HeldLock acquired) throws InterruptedException {
        term.lockInterruptibly();
        if (withdrawal != null || camel.isStopping() || view.withdrawIfSuspended()) {
            acquired.close();
            return;
        }
        lock = acquired;
        running = true;
        acquired.onLost(view::haltConsumers); // stop comes too late if this thread is waiting for Camel
        List<RouteError> earlier = routes.startErrors();
        announce(routes::awaitAdditions);
        listenerNotified();
        for (RouteError error : routes.startErrors()) {
            if (earlier.stream().noneMatch(each -> each == error)) { // the policy only logs it
                throw new IllegalStateException(
                        "a route of the namespace " + view.getNamespace() + " has failed to start",
                        error.getException());
            }
        }
    }

    @Override
    public void stop() throws TimeoutException {
        if (!term.isHeldByCurrentThread()) {
            return;
        }
        try {
            if (running) {
                stopRoutes();
            }
        } finally {
            lock = null;
            term.unlock();
        }
    }

    private void stopRoutes() throws TimeoutException {
        long begin = System.nanoTime();
        running = false;
        interrupted = false;
        if (lock().filter(HeldLock::isHeld).isEmpty()) {
            view.haltConsumers(); // a consumer may have been starting during the callback
        }
        announce(() -> {});
        if (mayStartLate()) {
            await(() -> !mayStartLate(), begin);
            announce(() -> {});
        }
        await(routes::areIdle, begin);
    }

    private boolean mayStartLate() {
        return System.nanoTime() - notifiedNanos < MASTER_START_NANOS && routes.haveDelayedStart();
    }

    /** The routes' threads inherit the class loader. NGrid sets it again before each call. */
    private void announce(Runnable preparation) {
        ClassLoader application = camel.getApplicationContextClassLoader();
        if (application != null) {
            Thread.currentThread().setContextClassLoader(application);
        }
        view.announce(preparation);
    }

    /** Waits beyond the grace period while the lock is held, because giving up would let the routes run twice. */
    private void await(BooleanSupplier condition, long begin) throws TimeoutException {
        while (!condition.getAsBoolean()) {
            boolean overdue = interrupted || System.nanoTime() - begin > grace.toNanos();
            if (overdue && lock().filter(HeldLock::isHeld).isEmpty()) {
                throw new TimeoutException("the Camel context " + camel.getName() + " has lost the namespace "
                        + view.getNamespace() + ", but its routes have not stopped. Find the blocked exchange in a"
                        + " thread dump; it can overlap with those of another node");
            }
            try {
                Thread.sleep(POLL_MILLIS);
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
    }
}
