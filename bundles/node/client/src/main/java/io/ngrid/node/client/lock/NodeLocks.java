package io.ngrid.node.client.lock;

import io.ngrid.api.Names;
import io.ngrid.api.NodeId;
import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.Failures;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.lock.Locks;
import io.ngrid.spi.callback.ListenerThreads;
import io.ngrid.spi.view.BrokenLock;
import io.ngrid.spi.view.OverdueSingleton;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All locks and singletons of a node, and the order in which they end. Thread-safe. */
public final class NodeLocks {
    private static final Logger LOG = LoggerFactory.getLogger(NodeLocks.class);
    private static final long HOLDER_GRACE_NANOS = 2 * Waits.SECOND;
    private static final long RELEASE_GRACE_NANOS = 2 * Waits.SECOND;

    /** Bounds the node's report. No more findings than this are listed. */
    private static final int MAX_OVERDUE = 100;

    private final LockRuntime runtime;

    // Guarded by this.
    private final Map<String, LockScope> scopes = new HashMap<>();
    private boolean singletonsClosed;
    private boolean closed;

    /**
     * Creates the locks of a node, without starting a thread.
     *
     * @param timeoutNanos the value of {@code operation.timeout}
     * @param leaseClock a {@link LeaseClock}, on which holders count their leases
     */
    public NodeLocks(
            NodeId node, GridClient client, long timeoutNanos, ListenerThreads threads, LongSupplier leaseClock) {
        this.runtime = new LockRuntime(node, client, timeoutNanos, threads, leaseClock);
    }

    /** Reports that locks have changed. A client reports only those that it follows. Does not block. */
    public void changed(Locks locks) {
        runtime.waiters.changed(locks);
    }

    /**
     * Returns the scope of a bundle, which lasts until {@link #bundleStopped}.
     *
     * @param bundle the bundle's name; empty in plain Java
     */
    public synchronized LockScope scope(String bundle) {
        LockScope scope = scopes.computeIfAbsent(bundle, name -> new LockScope(runtime, name));
        if (singletonsClosed) {
            scope.closeSingletons();
        }
        if (closed) {
            scope.closeLocks();
        }
        return scope;
    }

    /** Stops the singletons of a bundle, and notifies the holders of its locks, which are no longer renewed. */
    public void bundleStopped(String bundle) {
        LockScope scope;
        synchronized (this) {
            scope = scopes.get(bundle);
        }
        if (scope != null) {
            SingletonRunner.closeAll(scope.closeSingletons());
            List<RenewedLock> locks = scope.closeLocks();
            locks.forEach(RenewedLock::lose);
            long deadline = Waits.deadline(HOLDER_GRACE_NANOS);
            locks.forEach(lock -> lock.awaitCallbacks(deadline)); // a refresh may follow, and unload their classes
            warnUnlessClosed(locks, System.nanoTime(), "its bundle has stopped");
            synchronized (this) {
                scopes.remove(bundle, scope);
            }
        }
    }

    /** Tells all singletons to stop, and refuses new ones. Does not wait. */
    public void beginStoppingSingletons() {
        singletons().forEach(SingletonRunner::requestClose);
    }

    /** Stops all singletons and waits for them. Locks can still be acquired. */
    public void stopSingletons() {
        SingletonRunner.closeAll(singletons());
    }

    /** The singletons that have not stopped within their grace periods, by name. */
    public List<OverdueSingleton> overdueSingletons() {
        return runtime.singletons.stream()
                .flatMap(singleton -> singleton.overdue().stream())
                .sorted(Comparator.comparing(OverdueSingleton::name))
                .limit(MAX_OVERDUE)
                .toList();
    }

    /** The tokens of the locks that this node renews. */
    public Set<Long> renewedTokens() {
        List<LockScope> all;
        synchronized (this) {
            all = List.copyOf(scopes.values());
        }
        return Stream.concat(
                        all.stream().flatMap(LockScope::locks),
                        runtime.singletons.stream().flatMap(SingletonRunner::lock))
                .filter(RenewedLock::isHeld)
                .map(RenewedLock::token)
                .collect(Collectors.toSet());
    }

    /** See {@link io.ngrid.spi.view.NodeView#breakLock}. */
    public Optional<BrokenLock> breakLock(String name, long token) {
        Names.checkLock(name);
        if (token < 0) {
            throw new IllegalArgumentException(
                    "a token of " + token + " is not allowed: give the holder's token, or 0 for any holder");
        }
        GridClient client = runtime.client;
        Result.Locked broken = Failures.expect(
                Result.Locked.class,
                ClusterCalls.write(client, new LockAction.Break(name, token), runtime.timeoutNanos));
        return broken.token() == 0
                ? Optional.empty()
                : Optional.of(new BrokenLock(broken.token(), TimeUnit.NANOSECONDS.toMillis(broken.remainingNanos())));
    }

    /**
     * Acquires a lock for the longest lease. It stays held when this node closes.
     *
     * @return the token; 0 if the lock has another holder
     */
    public long acquireUnrenewed(String name, String owner) {
        GridClient client = runtime.client;
        LockAction acquire = new LockAction.Acquire(name, UUID.randomUUID(), owner, LockAction.MAX_LEASE_NANOS);
        LongSupplier attempt =
                () -> Failures.expect(Result.Locked.class, ClusterCalls.write(client, acquire, runtime.timeoutNanos))
                        .token();
        // The second entry follows every entry that the leader proposed before it had applied the first.
        return attempt.getAsLong() == 0 ? 0 : attempt.getAsLong();
    }

    /** Releases a lock of {@link #acquireUnrenewed}, which another node may have acquired. */
    public void release(String name, long token) {
        Failures.expect(
                Result.Flag.class,
                ClusterCalls.write(runtime.client, new LockAction.Release(name, token), runtime.timeoutNanos));
    }

    private synchronized List<SingletonRunner> singletons() {
        singletonsClosed = true;
        return scopes.values().stream()
                .flatMap(scope -> scope.closeSingletons().stream())
                .toList();
    }

    private synchronized List<RenewedLock> locks() {
        closed = true;
        return scopes.values().stream()
                .flatMap(scope -> scope.closeLocks().stream())
                .toList();
    }

    /** A holder that has not closed its lock may still be working, even if its loss callbacks have returned. */
    private void warnUnlessClosed(List<RenewedLock> locks, long deadline, String reason) {
        for (RenewedLock lock : locks) {
            if (!lock.awaitClose(deadline)) {
                LOG.warn(
                        "event=lock_not_released node={} lock={}: {}, but its holder has not closed it, so it may stay"
                                + " held until its lease expires",
                        runtime.node,
                        LockNames.inLog(lock.name()),
                        reason);
            }
        }
    }

    /** Stops the singletons, notifies the holders, and waits for their releases. The node must still serve calls. */
    public void close() {
        stopSingletons();
        runtime.singletons.forEach(SingletonRunner::nodeClosed);
        List<RenewedLock> locks = locks();
        locks.forEach(RenewedLock::lose);
        warnUnlessClosed(locks, Waits.deadline(HOLDER_GRACE_NANOS), "its node closes");
        int unfinished = runtime.releases.finish(Waits.deadline(RELEASE_GRACE_NANOS));
        if (unfinished > 0) {
            LOG.warn(
                    "event=lock_not_released node={} locks={}: the cluster did not respond, so they may stay held until"
                            + " their leases expire",
                    runtime.node,
                    unfinished);
        }
        runtime.close();
    }
}
