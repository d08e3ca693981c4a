package io.ngrid.node.client.lock;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.HeldLock;
import io.ngrid.api.PermissionDeniedException;
import io.ngrid.node.client.LossCallback;
import io.ngrid.node.command.LockAction;
import io.ngrid.runtime.LeaseTimer;
import io.ngrid.spi.callback.ListenerThread;
import io.ngrid.spi.callback.OutOfMemory;
import io.ngrid.spi.callback.TaskTimer;
import io.ngrid.spi.callback.Uninterruptibly;
import io.ngrid.spi.tls.Causes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A granted lock, which renews itself until it is lost or released. Only its holder releases it, also after a loss:
 * nothing else shows that the work has ended. Otherwise the holder has the rest of the lease to stop that work.
 */
final class RenewedLock implements HeldLock {
    private static final Logger LOG = LoggerFactory.getLogger(RenewedLock.class);

    /** Timers stand still while the machine is suspended, so the lease is checked at least this often. */
    private static final long CHECK_NANOS = Waits.SECOND;

    private static final Runnable NOTHING = () -> {};

    private final LockRuntime runtime;
    private final String name;
    private final long token;
    private final long leaseNanos;
    private final CountDownLatch closed = new CountDownLatch(1);

    // Guarded by this, which is never held during a call or a wait.
    private final LeaseTimer timer;
    private final List<LossCallback> callbacks = new ArrayList<>();
    private Runnable onEnd = NOTHING;
    private TaskTimer.@Nullable Task renewal;
    private TaskTimer.@Nullable Task nextCheck;
    private @Nullable Runnable unfollow;
    private boolean lost;
    private boolean released;

    /** The failure of the latest renewal, if that was for lack of a permission. */
    private volatile @Nullable PermissionDeniedException denial;

    RenewedLock(LockRuntime runtime, String name, long token, long leaseNanos, long sentAt) {
        this.runtime = runtime;
        this.name = name;
        this.token = token;
        this.leaseNanos = leaseNanos;
        this.timer = new LeaseTimer(leaseNanos, sentAt);
    }

    /**
     * Starts renewing. If this runs out of memory, the lock is not renewed.
     *
     * @param ended runs when the lock is lost or released, and again if it runs out of memory; must not block
     */
    synchronized void start(Runnable ended) {
        try {
            scheduleRenewal();
            scheduleCheck();
        } catch (Error e) {
            cancelTimers();
            throw e;
        }
        onEnd = ended;
    }

    private synchronized void scheduleRenewal() {
        if (!lost && !released) {
            long nanos = timer.renewalDue() - runtime.leaseClock.getAsLong();
            TaskTimer.Task next = runtime.after(nanos, this::renew); // first, so that a failure keeps the old one [D5]
            cancel(renewal);
            renewal = next;
        }
    }

    private synchronized void scheduleCheck() {
        if (!lost && !released) {
            long now = runtime.leaseClock.getAsLong();
            if (timer.isDue(now)) { // a suspend has delayed it
                scheduleRenewal();
            }
            nextCheck = runtime.after(Math.min(timer.validUntil() - now, CHECK_NANOS), this::check);
        }
    }

    private void cancelTimers() {
        cancel(renewal);
        cancel(nextCheck);
    }

    private static void cancel(TaskTimer.@Nullable Task task) {
        if (task != null) {
            task.cancel();
        }
    }

    private void check() {
        if (!isHeld()) {
            PermissionDeniedException denied = denial;
            loseUnexpectedly(
                    denied != null
                            ? "its renewal was " + denied.getMessage()
                            : "no renewal was acknowledged in time; this node was cut off from the cluster, overloaded, paused or suspended");
        } else if (runtime.waiters.isBroken(name, token)) {
            loseUnexpectedly("an operator has broken it");
        } else {
            follow();
            scheduleCheck();
        }
    }

    /** A client sees a break only in the lock's view, which a short hold does not need. */
    private synchronized void follow() {
        if (unfollow == null && !lost && !released) {
            unfollow = runtime.follow(name);
        }
    }

    private void renew() {
        long now = runtime.leaseClock.getAsLong();
        if (isHeld()) {
            var _ = timer.renew(
                            now,
                            () -> runtime.client
                                    .renew(new LockAction.Renew(name, token, leaseNanos), leaseNanos)
                                    .thenAccept(response -> answered(now, response.flag())))
                    .whenComplete((_, failure) -> {
                        denial = failure == null ? null : Causes.find(failure, PermissionDeniedException.class);
                        scheduleRenewal();
                    });
            scheduleRenewal();
        }
    }

    /** Runs on a lane. */
    private synchronized void answered(long sentAt, boolean renewed) {
        if (renewed) {
            timer.acknowledged(sentAt, runtime.leaseClock.getAsLong());
        } else {
            runtime.after(
                    0,
                    () -> loseUnexpectedly(
                            "the cluster refused its renewal: its lease has expired, or an operator has broken it"));
        }
    }

    private void loseUnexpectedly(String reason) {
        if (lose()) {
            LOG.warn(
                    "event=lock_lost node={} lock={} token={}: {}", runtime.node, LockNames.inLog(name), token, reason);
        }
    }

    /** Stops renewing and starts the loss callbacks. Returns false if the lock had already ended. */
    boolean lose() {
        Runnable notify;
        synchronized (this) {
            if (lost || released) {
                return false;
            }
            List<LossCallback> waiting = List.copyOf(callbacks);
            Runnable ended = onEnd;
            notify = () -> {
                ended.run();
                waiting.forEach(this::report);
            };
            lost = true; // after the allocations, so that a call that fails can be repeated [D5]
            end();
        }
        OutOfMemory.retry(notify);
        return true;
    }

    /** If no thread is available, the timer tries again until one is. */
    private void report(LossCallback callback) {
        try {
            callback.report(1);
        } catch (OutOfMemoryError e) {
            runtime.after(LeaseTimer.RETRY_NANOS, () -> callback.report(1));
            LOG.warn(
                    "event=listener_failed lock={}: cannot start a thread to report its loss; retrying",
                    LockNames.inLog(name),
                    e);
        }
    }

    private Runnable end() {
        cancelTimers();
        if (unfollow != null) {
            unfollow.run();
            unfollow = null;
        }
        Runnable ended = onEnd;
        onEnd = NOTHING;
        return ended;
    }

    /** Waits for the loss callbacks to return. */
    void awaitCallbacks(long deadline) {
        callbacks().forEach(callback -> callback.await(deadline));
    }

    /** Waits for the holder to close the lock, and returns whether it has. */
    boolean awaitClose(long deadline) {
        return Uninterruptibly.until(deadline, nanos -> closed.await(nanos, TimeUnit.NANOSECONDS));
    }

    private synchronized List<LossCallback> callbacks() {
        return List.copyOf(callbacks);
    }

    /** Estimates how long the lease lasts in the cluster without another renewal. Negative once it has expired. */
    synchronized long nanosToExpiry() {
        return timer.expiry() - runtime.leaseClock.getAsLong();
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public long token() {
        return token;
    }

    @Override
    public synchronized boolean isHeld() {
        return !lost && !released && timer.isValid(runtime.leaseClock.getAsLong());
    }

    @Override
    public AtomicPart holding() {
        return new AtomicPart.Holding(name, token);
    }

    @Override
    public void onLost(Runnable callback) {
        ListenerThread.Call once = Objects.requireNonNull(callback, "callback")::run;
        LossCallback added =
                new LossCallback(runtime.listenerThreads, "lock-" + name, callback, () -> OutOfMemory.call(once));
        synchronized (this) {
            if (released) {
                return;
            }
            callbacks.add(added);
            if (!lost) {
                return;
            }
        }
        report(added);
    }

    /** Releases the lock in the background. */
    Future<?> release() {
        Runnable ended;
        synchronized (this) {
            if (released) {
                return CompletableFuture.completedFuture(true);
            }
            released = true;
            ended = end();
        }
        callbacks().forEach(LossCallback::cancel);
        Future<?> confirmed = runtime.releases.release(name, token);
        // After that, so that a closing node finds either this lock or its release.
        ended.run();
        closed.countDown();
        return confirmed;
    }

    @Override
    public void close() {
        try {
            Waits.done(release(), Math.min(leaseNanos, runtime.timeoutNanos));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public String toString() {
        return "lock " + name + " with token " + token;
    }
}
