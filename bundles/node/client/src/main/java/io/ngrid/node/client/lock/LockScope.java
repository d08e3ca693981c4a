package io.ngrid.node.client.lock;

import io.ngrid.api.ClusterSingleton;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DistributedLock;
import io.ngrid.api.HeldLock;
import io.ngrid.api.Names;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.Printable;
import io.ngrid.api.SingletonRegistration;
import io.ngrid.runtime.BundleWrites;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The locks and singletons of one bundle, or of a plain Java application, which end together. Thread-safe. */
public final class LockScope {
    private static final int MAX_OWNER = 100;

    private final LockRuntime runtime;
    private final String bundle;
    private final BundleWrites writes;
    private final Set<RenewedLock> held = ConcurrentHashMap.newKeySet();
    private final Set<SingletonRunner> singletons = ConcurrentHashMap.newKeySet();

    // Written while holding this, so that nothing is added after the sets have been copied for closing.
    private volatile boolean locksClosed;
    private boolean singletonsClosed;

    LockScope(LockRuntime runtime, String bundle) {
        this.runtime = runtime;
        this.bundle = bundle;
        this.writes = BundleWrites.of(bundle);
    }

    /** See {@link io.ngrid.api.NGridNode#lock(String, Duration)}. */
    public DistributedLock lock(String name, Duration lease) {
        return new NamedLock(Names.checkLock(name), leaseNanos(lease));
    }

    /** See {@link io.ngrid.api.NGridNode#singleton(String, Duration, Duration, ClusterSingleton)}. */
    public synchronized SingletonRegistration singleton(
            String name, Duration lease, Duration shutdownGrace, ClusterSingleton singleton) {
        SingletonRunner runner = new SingletonRunner(
                runtime,
                Names.checkLock(name),
                owner("singleton " + singleton.getClass().getName()),
                leaseNanos(lease),
                graceNanos(shutdownGrace),
                singleton,
                singletons::remove);
        if (singletonsClosed) {
            throw closed(name);
        }
        runner.start();
        singletons.add(runner);
        return runner;
    }

    private static long leaseNanos(Duration lease) {
        if (lease.compareTo(DistributedLock.MIN_LEASE) < 0 || lease.compareTo(DistributedLock.MAX_LEASE) > 0) {
            throw new IllegalArgumentException(
                    "a lease of " + Printable.duration(lease) + " is not allowed for a lock: 1 s to 1 h");
        }
        return lease.toNanos();
    }

    private static long graceNanos(Duration grace) {
        if (grace.isNegative() || grace.compareTo(ConsumerSettings.MAX_SHUTDOWN_GRACE) > 0) {
            throw new IllegalArgumentException(
                    "a shutdown grace of " + Printable.duration(grace) + " is not allowed for a singleton: 0 s to 1 h");
        }
        return grace.toNanos();
    }

    /** Describes a holder to operators. */
    private String owner(String detail) {
        return (bundle.isEmpty() ? detail : bundle + " " + detail)
                .codePoints()
                .limit(MAX_OWNER)
                .map(c -> c >= ' ' && c <= '~' ? c : '?')
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    static NodeClosedException closed(String lock) {
        return new NodeClosedException("not executed: cannot acquire lock " + lock
                + ": the node is closing, or the calling bundle has stopped");
    }

    /** Refuses new singletons, and returns the existing ones. */
    synchronized List<SingletonRunner> closeSingletons() {
        singletonsClosed = true;
        return List.copyOf(singletons);
    }

    Stream<RenewedLock> locks() {
        return held.stream();
    }

    /** Refuses new acquisitions, and returns the held locks. */
    synchronized List<RenewedLock> closeLocks() {
        locksClosed = true;
        runtime.waiters.wakeAll();
        runtime.turns.wakeAll();
        return List.copyOf(held);
    }

    private void adopt(RenewedLock lock) {
        if (!startUnlessClosed(lock)) {
            var _ = lock.release(); // outside the monitor, because it can block
            throw closed(lock.name());
        }
    }

    private synchronized boolean startUnlessClosed(RenewedLock lock) {
        if (locksClosed) {
            return false;
        }
        try {
            held.add(lock);
            lock.start(() -> held.remove(lock));
            return true;
        } catch (Error e) { // the caller gets no handle, so the lease must expire
            held.remove(lock);
            throw e;
        }
    }

    private final class NamedLock implements DistributedLock {
        private final String name;
        private final long leaseNanos;

        NamedLock(String name, long leaseNanos) {
            this.name = name;
            this.leaseNanos = leaseNanos;
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public Optional<HeldLock> tryAcquire() {
            try {
                return acquire(0, false);
            } catch (InterruptedException e) {
                throw new IllegalStateException("a single uninterruptible attempt does not wait", e);
            }
        }

        @Override
        public Optional<HeldLock> tryAcquire(Duration wait) throws InterruptedException {
            return acquire(TimeUnit.NANOSECONDS.convert(Objects.requireNonNull(wait, "wait")), true);
        }

        @Override
        public HeldLock acquire() throws InterruptedException {
            return acquire(Waits.FOREVER, true).orElseThrow();
        }

        private Optional<HeldLock> acquire(long waitNanos, boolean interruptible) throws InterruptedException {
            String owner = owner("thread " + Thread.currentThread().getName());
            Acquisition acquisition =
                    new Acquisition(runtime, name, owner, leaseNanos, () -> locksClosed, interruptible);
            if (locksClosed) {
                throw closed(name);
            }
            CompletableFuture<Boolean> ended = runtime.releases.track(); // a closing node must release a late grant
            try {
                Optional<RenewedLock> granted = Optional.ofNullable(acquisition.runInTurn(waitNanos));
                Optional<HeldLock> result = granted.map(lock -> lock); // nothing may fail once it is renewed
                if (granted.isPresent()) {
                    writes.add();
                }
                granted.ifPresent(LockScope.this::adopt);
                return result;
            } finally {
                ended.complete(true);
            }
        }

        @Override
        public String toString() {
            return "lock " + name;
        }
    }
}
