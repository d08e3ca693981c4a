package io.ngrid.node.client.lock;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.HeldLock;
import io.ngrid.node.client.GridClient.WriteResult;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A granted lock, which renews itself until it is lost or released. A lost lock is not released before its holder
 * closes it, so that the holder has the rest of the lease to stop its work.
 */
final class RenewedLock implements HeldLock {
    private static final Logger LOG = LoggerFactory.getLogger(RenewedLock.class);
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final LockRuntime runtime;
    private final String name;
    private final long token;
    private final long leaseNanos;

    // Guarded by this, which is never held during a call or a wait.
    private final LeaseTimer timer;
    private final List<LossCallback> callbacks = new ArrayList<>();
    private Runnable onEnd = () -> {};
    private Future<?> renewal = CompletableFuture.completedFuture(true);
    private Future<?> expiry = renewal;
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
     * Starts renewing.
     *
     * @param ended runs once, when the lock is lost or released; must not block
     */
    synchronized void start(Runnable ended) {
        onEnd = ended;
        schedule();
    }

    private void schedule() {
        long now = runtime.leaseClock.getAsLong();
        expiry.cancel(false);
        expiry = runtime.after(timer.validUntil() - now, this::checkExpiry);
        renewal = runtime.send(timer.renewalDue() - now, this::renew);
    }

    private void checkExpiry() {
        if (!isHeld()) {
            expire();
        }
    }

    private void expire() {
        loseUnexpectedly(
                "no renewal was acknowledged in time; this node was cut off from the cluster, overloaded or paused");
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
                .whenComplete((response, error) -> answered(sentAt, response));
    }

    /** Runs on a lane. */
    private synchronized void answered(long sentAt, @Nullable WriteResult response) {
        if (lost || released) {
            return;
        }
        if (response == null || !(response.result() instanceof Result.Flag renewed)) {
            renewal = runtime.send(RETRY_NANOS, this::renew);
        } else if (renewed.value()) {
            timer.acknowledged(sentAt, runtime.leaseClock.getAsLong());
            schedule();
        } else {
            renewal = runtime.after(0, () -> loseUnexpectedly("the cluster no longer grants it to this holder"));
        }
    }

    private void loseUnexpectedly(String reason) {
        if (lose()) {
            LOG.warn("event=lock_lost node={} lock={} token={}: {}", runtime.node, name, token, reason);
        }
    }

    /** Stops renewing and starts the loss callbacks. Returns false if the lock had already ended. */
    boolean lose() {
        List<LossCallback> waiting;
        Runnable ended;
        synchronized (this) {
            if (lost || released) {
                return false;
            }
            lost = true;
            ended = end();
            waiting = List.copyOf(callbacks);
        }
        ended.run();
        waiting.forEach(LossCallback::start);
        return true;
    }

    private Runnable end() {
        renewal.cancel(false);
        expiry.cancel(false);
        Runnable ended = onEnd;
        onEnd = () -> {};
        return ended;
    }

    /** Waits for the loss callbacks, and returns whether all of them have returned. */
    boolean awaitCallbacks(long deadline) {
        return callbacks().stream().allMatch(callback -> callback.await(deadline));
    }

    private synchronized List<LossCallback> callbacks() {
        return List.copyOf(callbacks);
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
        LossCallback added =
                new LossCallback(runtime.listenerThreads, name, Objects.requireNonNull(callback, "callback"));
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
        ended.run(); // after that, so that a closing node finds either this lock or its release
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
