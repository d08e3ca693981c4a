package io.ngrid.node.client.lock;

import io.ngrid.api.NGridException;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OperationTimeoutException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.PermissionDeniedException;
import io.ngrid.api.StorageFullException;
import io.ngrid.node.client.Failures;
import io.ngrid.node.client.GridClient.WriteResult;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.lock.LockState;
import io.ngrid.spi.Backoff;
import io.ngrid.spi.callback.Uninterruptibly;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One call that acquires a lock. All its attempts use the same holder ID, so an attempt with an unknown outcome can be
 * repeated. Used once, by one thread.
 */
final class Acquisition {
    private static final long FIRST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** How long to wait beyond the timeout of a call. Only a stuck event loop takes that long to complete it. */
    private static final long GRACE_NANOS = 5 * Waits.SECOND;

    /** After this time, the successor of a local holder joins the cluster's queue, although its attempt will fail. */
    private static final long SHORT_HOLD_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /**
     * A first attempt that another thread has sent behind the release of the previous holder.
     *
     * @param before the lock in the replica at that time
     */
    private record Sent(LockAction request, @Nullable LockState before, long at, CompletableFuture<WriteResult> call) {}

    private final LockRuntime runtime;
    private final LockAction.Acquire action;
    private final BooleanSupplier cancelled;
    private final boolean interruptible;
    private @Nullable CompletableFuture<WriteResult> call;

    private final Thread caller = Thread.currentThread();
    private final CompletableFuture<Sent> sentBehindRelease = new CompletableFuture<>();

    /** Whether the cluster may have granted the lock without the caller receiving it. */
    private boolean uncertain;

    private long yieldNanos;

    /** Set by the first refusal, so that a free lock costs a client no view. */
    private @Nullable Runnable unfollow;
    /** Null for a caller that takes a free lock without regard to other waiters. */
    private LockTurns.@Nullable Turn turn;

    /** The time that the last request was sent, on the lease clock. */
    private long sentAt;

    Acquisition(
            LockRuntime runtime,
            String lock,
            String owner,
            long leaseNanos,
            BooleanSupplier cancelled,
            boolean interruptible) {
        this.runtime = runtime;
        this.action = new LockAction.Acquire(lock, UUID.randomUUID(), owner, leaseNanos);
        this.cancelled = cancelled;
        this.interruptible = interruptible;
    }

    /** Makes it wait for this time whenever the lock becomes free, so that other callers get it first. */
    Acquisition yielding(long nanos) {
        yieldNanos = nanos;
        return this;
    }

    /** Like {@link #run}, after the threads and nodes that have waited longer [Q54]. */
    @Nullable
    RenewedLock runInTurn(long waitNanos) throws InterruptedException {
        if (waitNanos <= 0) {
            return run(0);
        }
        long deadline = Waits.deadline(waitNanos);
        LockTurns.Turn own = runtime.turns.join(action.lock(), this::sendBehindRelease);
        RenewedLock granted = null;
        boolean claimed = false;
        Sent first = null;
        try {
            turn = own;
            own.await(deadline, cancelled);
            if (own.previousToken != 0) {
                runtime.waiters.awaitEnd(
                        action.lock(),
                        own.previousToken,
                        Waits.deadline(Math.min(SHORT_HOLD_NANOS, deadline - System.nanoTime())),
                        sentBehindRelease::isDone);
            }
            claimed = own.claim();
            first = claimed ? null : awaitSending();
            granted = run(deadline, first);
            return granted;
        } finally {
            if (!claimed && first == null && !own.claim()) { // this thread leaves while the attempt is being sent
                var _ = sentBehindRelease.thenAccept(sent -> runtime.releases.abandon(action, sent.call, false));
            }
            own.leave(granted == null ? 0 : granted.token());
        }
    }

    /** Runs on the thread that has just sent the release. */
    private void sendBehindRelease() {
        try {
            LockAction request = new LockAction.Await(action, true);
            LockState before = runtime.waiters.current(action.lock());
            long at = runtime.leaseClock.getAsLong();
            sentBehindRelease.complete(
                    new Sent(request, before, at, runtime.client.write(request, runtime.timeoutNanos)));
        } finally {
            sentBehindRelease.cancel(false); // after a failure, the caller makes the attempt itself
            LockSupport.unpark(caller);
        }
    }

    /** The sender can be blocked while the node has too many pending calls, as this thread's own attempt would be. */
    private @Nullable Sent awaitSending() throws InterruptedException {
        if (interruptible) {
            var _ = Waits.done(sentBehindRelease, Waits.FOREVER);
        }
        try {
            return sentBehindRelease.join();
        } catch (CancellationException e) {
            uncertain = true;
            return null;
        }
    }

    /** Returns null if the lock has another holder at the end of the wait. */
    @Nullable
    RenewedLock run(long waitNanos) throws InterruptedException {
        return run(Waits.deadline(waitNanos), null);
    }

    private @Nullable RenewedLock run(long deadline, @Nullable Sent first) throws InterruptedException {
        call = first == null ? null : first.call;
        try {
            return repeat(deadline, first);
        } catch (InterruptedException | RuntimeException | Error e) {
            if (call != null) {
                runtime.releases.abandon(action, call, uncertain);
            }
            throw e;
        } finally {
            if (unfollow != null) {
                unfollow.run();
            }
        }
    }

    private @Nullable RenewedLock repeat(long deadline, @Nullable Sent first) throws InterruptedException {
        Backoff backoff = new Backoff(FIRST_PAUSE_NANOS, Waits.SECOND);
        for (Sent sent = first; ; sent = null) {
            checkAllowed();
            boolean last = sent == null && deadline - System.nanoTime() <= 0;
            LockAction request = sent == null ? request(last) : sent.request;
            LockState before = sent == null ? runtime.waiters.current(action.lock()) : sent.before;
            Result.Locked locked;
            try {
                locked = attempt(request, sent);
            } catch (Outage outage) {
                if (deadline - System.nanoTime() <= 0) {
                    throw outage.error;
                }
                TimeUnit.NANOSECONDS.sleep(Math.min(backoff.nextNanos(), deadline - System.nanoTime()));
                continue;
            }
            if (locked.token() != 0) {
                return new RenewedLock(runtime, action.lock(), locked.token(), action.leaseNanos(), sentAt);
            } else if (last || (request instanceof LockAction.Acquire && deadline - System.nanoTime() <= 0)) {
                return null;
            }
            unfollow = unfollow == null ? runtime.follow(action.lock()) : unfollow;
            long remaining = Math.max(locked.remainingNanos(), FIRST_PAUSE_NANOS);
            runtime.waiters.await(
                    action.lock(),
                    lock -> !lock.equals(before) && isWorthTrying(request, lock),
                    remaining,
                    backoff.nextNanos(),
                    deadline,
                    cancelled);
            TimeUnit.NANOSECONDS.sleep(yieldNanos);
        }
    }

    /** The last attempt takes a reserved lock, because an empty result means that the lock has a holder. */
    private LockAction request(boolean last) {
        boolean queues = turn != null && (!last || turn.isAlone());
        return queues ? new LockAction.Await(action, !last) : action;
    }

    /** A node that has missed its turn must join the queue again. */
    private boolean isWorthTrying(LockAction request, LockState lock) {
        if (request instanceof LockAction.Acquire) {
            return lock.isReleased();
        }
        String node = runtime.node.value();
        return !lock.queue().nodes().contains(node)
                || (lock.isReleased() && lock.queue().isTurnOf(node));
    }

    private void checkAllowed() throws InterruptedException {
        if (interruptible && Thread.interrupted()) {
            throw new InterruptedException("interrupted before lock " + action.lock() + " was acquired");
        }
        if (cancelled.getAsBoolean()) {
            throw LockScope.closed(action.lock());
        }
    }

    /** Repeats a grant that arrives late, as after an election, because the caller would lose it almost at once. */
    private Result.Locked attempt(LockAction request, @Nullable Sent first) throws InterruptedException, Outage {
        long deadline = Waits.deadline(runtime.timeoutNanos);
        for (Sent sent = first; ; sent = null) {
            sentAt = sent == null ? runtime.leaseClock.getAsLong() : sent.at;
            Result.Locked locked =
                    Failures.expect(Result.Locked.class, sent == null ? write(request) : await(sent.call));
            uncertain = locked.token() != 0;
            if (!uncertain || runtime.leaseClock.getAsLong() - sentAt < action.leaseNanos() / 2) {
                return locked;
            } else if (deadline - System.nanoTime() <= 0) {
                throw new Outage(new NotExecutedException("not executed: the cluster took more than half of the lease"
                        + " to grant lock " + action.lock() + "; try again, or use a longer lease"));
            }
        }
    }

    private WriteResult write(LockAction request) throws InterruptedException, Outage {
        call = send(() -> runtime.client.write(request, runtime.timeoutNanos));
        return await(call);
    }

    private <T> CompletableFuture<T> send(Supplier<CompletableFuture<T>> request) {
        boolean interrupted = !interruptible && Thread.interrupted();
        CompletableFuture<T> sent = request.get();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return sent;
    }

    private <T> T await(CompletableFuture<T> sent) throws InterruptedException, Outage {
        runtime.client.awaited(sent);
        long nanos = runtime.timeoutNanos + GRACE_NANOS;
        boolean done = interruptible
                ? Waits.done(sent, nanos)
                : Uninterruptibly.until(Waits.deadline(nanos), left -> Waits.done(sent, left));
        if (!done) {
            throw new OperationTimeoutException(
                    "outcome unknown: this node's event loop did not complete the call in time");
        }
        try {
            return sent.join();
        } catch (CancellationException e) {
            checkAllowed();
            throw new NotExecutedException("not executed: interrupted while too many operations were pending", e);
        } catch (CompletionException e) {
            if (!(e.getCause() instanceof NGridException error)) {
                throw e;
            }
            error.fillInStackTrace(); // show the caller's stack, not the event loop's
            uncertain |= error instanceof OutcomeUnknownException;
            if (error instanceof NodeClosedException
                    || error instanceof StorageFullException
                    || error instanceof PermissionDeniedException) {
                throw error;
            }
            throw new Outage(error);
        }
    }

    /** A failure that a caller who is willing to wait does not see, unlike a refusal by the state machine. */
    private static final class Outage extends Exception {
        private static final long serialVersionUID = 1;

        final NGridException error;

        Outage(NGridException error) {
            super(null, error, false, false);
            this.error = error;
        }
    }
}
