package io.ngrid.node.client.lock;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.HeldLock;
import io.ngrid.node.client.GridClient.WriteResult;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.Result;
import io.ngrid.spi.callback.OutOfMemory;
import io.ngrid.spi.callback.TaskTimer;
import io.ngrid.spi.callback.Uninterruptibly;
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
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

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
    private long renewalNanoTime;
    private TaskTimer.@Nullable Task nextCheck;
    private boolean lost;
    private boolean released;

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
            schedule();
        } catch (Error e) {
            cancelTimers();
            throw e;
        }
        onEnd = ended;
    }

    private void schedule() {
        long now = runtime.leaseClock.getAsLong();
        renewAfter(timer.renewalDue() - now);
        scheduleCheck(now);
    }

    private void renewAfter(long nanos) {
        TaskTimer.Task next = runtime.send(nanos, this::renew); // first, so that a failure keeps the old one [D5]
        cancel(renewal);
        renewal = next;
        renewalNanoTime = Waits.deadline(nanos);
    }

    private void scheduleCheck(long now) {
        TaskTimer.Task next = runtime.after(Math.min(timer.validUntil() - now, CHECK_NANOS), this::check);
        cancel(nextCheck);
        nextCheck = next;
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
            expire();
        } else if (runtime.waiters.isBroken(name, token)) {
            loseUnexpectedly("an operator has broken it");
        } else {
            continueChecking();
        }
    }

    private synchronized void continueChecking() {
        if (lost || released) {
            return;
        }
        long now = runtime.leaseClock.getAsLong();
        boolean delayedBySuspend = now - timer.renewalDue() >= 0 && renewalNanoTime - System.nanoTime() > RETRY_NANOS;
        if (delayedBySuspend) {
            renewAfter(0);
        }
        scheduleCheck(now);
    }

    private void expire() {
        loseUnexpectedly(
                "no renewal was acknowledged in time; this node was cut off from the cluster, overloaded, paused"
                        + " or suspended");
    }

    private void renew() {
        long sentAt = runtime.leaseClock.getAsLong();
        long remaining = remainingNanos();
        if (remaining <= 0) {
            expire();
            return;
        }
        var unused = runtime.client
                .write(new LockAction.Renew(name, token, leaseNanos), remaining)
                .whenComplete((response, error) -> onResponse(sentAt, response));
    }

    /** The future that calls this would swallow an error, and no further renewal would be sent [D5]. */
    private void onResponse(long sentAt, @Nullable WriteResult response) {
        while (true) {
            try {
                answered(sentAt, response);
                return;
            } catch (Error e) {
                OutOfMemory.backOff(e);
            }
        }
    }

    /** Runs on a lane. */
    private synchronized void answered(long sentAt, @Nullable WriteResult response) {
        if (lost || released) {
            return;
        }
        if (response == null || !(response.result() instanceof Result.Flag renewed)) {
            renewAfter(RETRY_NANOS);
        } else if (renewed.value()) {
            timer.acknowledged(sentAt, runtime.leaseClock.getAsLong());
            schedule();
        } else {
            renewal = runtime.after(
                    0,
                    () -> loseUnexpectedly(
                            "the cluster refused its renewal: its lease has expired, or an operator has broken it"));
        }
    }

    private void loseUnexpectedly(String reason) {
        if (lose()) {
            LOG.warn("event=lock_lost node={} lock={} token={}: {}", runtime.node, name, token, reason);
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
                waiting.forEach(LossCallback::start);
            };
            lost = true; // after the allocations, so that a call that fails can be repeated [D5]
            end();
        }
        OutOfMemory.retry(notify);
        return true;
    }

    private Runnable end() {
        cancelTimers();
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

    private synchronized long remainingNanos() {
        return lost || released ? 0 : timer.validUntil() - runtime.leaseClock.getAsLong();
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
        LossCallback added = new LossCallback(runtime, name, Objects.requireNonNull(callback, "callback"));
        synchronized (this) {
            if (released) {
                return;
            }
            callbacks.add(added);
            if (!lost) {
                return;
            }
        }
        added.start();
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
