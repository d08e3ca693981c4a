package io.ngrid.node.client.session;

import io.ngrid.api.OverloadedException;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeclarationAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.OwnerAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.state.GatewayClaims;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Bounds the pending calls of a node, so that no call is queued behind one that waits for it [R7]. Thread-safe.
 *
 * <p>Automatic renewals, settlements, receives, and all other calls have separate limits. A call that starts to wait for an
 * element or for room returns its capacity, so only calls that the leader is about to answer hold any. The element of a
 * waiting offer belongs to a blocked thread, which would keep it in memory anyway.
 */
final class CallAdmission {
    /** The waiting calls that a queue may have for elements, and again for room, however many the node has. */
    static final int WAITING_PER_QUEUE = 64;

    /** The wait of a thread that must not block. */
    static final LongSupplier NO_WAIT = () -> 0;

    private final int maxCalls;
    private final CallLimiter settling;
    private final CallLimiter receiving;
    private final CallLimiter others;
    private final CallLimiter renewing;

    /** The renewals of deliveries are numerous, and must not use up the limit of the others. */
    private final CallLimiter extending;

    /** Polled elements that become dead letters are in memory already, and refusing them would lose their only copy. */
    private final CallLimiter unlimited = new CallLimiter(Integer.MAX_VALUE, Long.MAX_VALUE);

    private final Supplier<BacklogLimit> backlogLimit;

    /** A further limit on the other calls, which follows the drain rate. It applies only to threads that may block [R8]. */
    private final CallLimiter paced;

    private final Runnable wakePaced;

    /** Shared by the two limiters of the other calls, so that a call contends only once. */
    private final ReentrantLock othersLock = new ReentrantLock();

    // Guarded by this. They count the calls that may wait, from their admission to their completion.
    private final Map<WaitingCalls.Key, Integer> waiting = new HashMap<>();
    private int allWaiting;

    CallAdmission(int maxCalls, long maxBytes, Supplier<BacklogLimit> backlogLimit) {
        this.backlogLimit = backlogLimit;
        paced = new CallLimiter(maxCalls, this::backlogBytes, true, othersLock);
        wakePaced = paced::onLimitRaised;
        renewing = new CallLimiter(maxCalls, maxBytes / 4);
        extending = new CallLimiter(maxCalls, maxBytes / 4);
        this.maxCalls = maxCalls;
        settling = new CallLimiter(maxCalls, maxBytes / 4);
        receiving = new CallLimiter(maxCalls, maxBytes / 4);
        others = new CallLimiter(maxCalls, () -> maxBytes, false, othersLock);
    }

    /**
     * Admits a call.
     *
     * @param waitNanos supplies how much longer it may block
     * @param interruptible see {@link CallLimiter#acquire}
     * @throws OverloadedException if there is no capacity in time
     */
    void admit(PendingCall<?> call, LongSupplier waitNanos, boolean interruptible) throws InterruptedException {
        boolean admitted = false;
        try {
            if (call instanceof PendingWrite write && write.waits()) {
                addWaiting(write);
            }
            CallLimiter limiter = call instanceof PendingWrite write ? limiter(write) : others;
            call.inBacklog = limiter == others;
            if (call.inBacklog && waitNanos != NO_WAIT && backlogBytes() != Long.MAX_VALUE) {
                acquirePaced(call, waitNanos, interruptible);
            } else {
                acquire(
                        limiter,
                        call,
                        limiter == renewing || limiter == extending ? NO_WAIT : waitNanos,
                        interruptible);
            }
            call.limiter = limiter;
            admitted = true;
        } finally {
            if (!admitted) {
                onCompleted(call);
            }
        }
    }

    private void acquirePaced(PendingCall<?> call, LongSupplier waitNanos, boolean interruptible)
            throws InterruptedException {
        othersLock.lock();
        try {
            call.paced = paced.tryAcquire(call.weight);
            if (!call.paced && !NonBlockingThreads.includeCurrent()) {
                backlogLimit.get().addListener(wakePaced);
                acquire(paced, call, waitNanos, interruptible);
                call.paced = true;
            }
            acquire(others, call, waitNanos, interruptible);
        } finally {
            othersLock.unlock();
        }
    }

    private long backlogBytes() {
        return backlogLimit.get().bytes();
    }

    /** See {@link io.ngrid.node.client.GridClient#awaitBacklog}. */
    boolean awaitBacklog(long bytes, CompletableFuture<?> sent, long timeoutNanos, PendingCall.Owner owner)
            throws InterruptedException {
        BacklogLimit limit = backlogLimit.get();
        if (bytes < limit.bytes() || NonBlockingThreads.includeCurrent()) {
            return false;
        }
        CountDownLatch ended = new CountDownLatch(1);
        Runnable end = ended::countDown;
        owner.onCallerBlocked(true);
        try {
            limit.addListener(end);
            var _ = sent.thenRun(end);
            return bytes >= limit.bytes() && ended.await(timeoutNanos, TimeUnit.NANOSECONDS);
        } finally {
            owner.onCallerBlocked(false);
            limit.removeListener(end);
        }
    }

    private static void acquire(CallLimiter limiter, PendingCall<?> call, LongSupplier waitNanos, boolean interruptible)
            throws InterruptedException {
        if (limiter.tryAcquire(call.weight)) {
            return;
        }
        call.owner.onCallerBlocked(true);
        try {
            if (!limiter.acquire(call.weight, target(call), waitNanos.getAsLong(), interruptible)) {
                throw new OverloadedException("not executed: too many operations are pending on this node");
            }
        } finally {
            call.owner.onCallerBlocked(false);
        }
    }

    /** See {@link io.ngrid.node.client.GridClient#hasCapacity}. */
    boolean hasCapacity() {
        return settling.isHalfEmpty()
                && receiving.isHalfEmpty()
                && others.isHalfEmpty()
                && others.bytes() < backlogBytes() / 2;
    }

    /** Returns the capacity of a call that starts to wait. Idempotent. */
    void onWaiting(PendingCall<?> call) {
        if (!call.paced) {
            release(call);
            return;
        }
        othersLock.lock();
        try {
            release(call);
            paced.release(call.weight);
            call.paced = false;
        } finally {
            othersLock.unlock();
        }
    }

    private static void release(PendingCall<?> call) {
        CallLimiter limiter = call.limiter;
        if (limiter != null) {
            limiter.release(call.weight);
            call.limiter = null;
        }
    }

    /** Returns all that a call holds. Idempotent. */
    void onCompleted(PendingCall<?> call) {
        onWaiting(call);
        if (call instanceof PendingWrite write && write.countedAs != null) {
            removeWaiting(write);
        }
    }

    private synchronized void addWaiting(PendingWrite call) {
        WaitingCalls.Key key = WaitingCalls.key(call);
        int own = waiting.getOrDefault(key, 0);
        if (allWaiting >= maxCalls && own >= WAITING_PER_QUEUE) {
            throw new OverloadedException("not executed: " + allWaiting + " calls are waiting on this node, " + own
                    + " of them for queue " + key.queue() + ". Start fewer receives or blocking offers at a time");
        }
        waiting.put(key, own + 1);
        allWaiting++;
        call.countedAs = key;
    }

    private synchronized void removeWaiting(PendingWrite call) {
        waiting.computeIfPresent(call.countedAs, (key, count) -> count == 1 ? null : count - 1);
        allWaiting--;
        call.countedAs = null;
    }

    private CallLimiter limiter(PendingWrite write) {
        Action action = write.action;
        if (write.renews) {
            return action instanceof DeliveryAction.Extend ? extending : renewing;
        }
        if (action instanceof DeliveryAction.AddDeadLetters) {
            return unlimited;
        }
        if (write.turnOnly || write.consumes()) {
            return receiving;
        }
        boolean settles = action instanceof DeliveryAction.Settling
                || (action instanceof CompositeAction.Atomically step && step.onlyAcknowledges())
                || action instanceof LockAction
                || action instanceof CatalogAction.RenewTemporary
                || action instanceof MapAction.Touch
                || action instanceof OwnerAction.Release
                || GatewayClaims.isClaim(action);
        return settles ? settling : others;
    }

    private static String target(PendingCall<?> call) {
        return call instanceof PendingWrite write ? target(write.action) : "";
    }

    /** Names the queue or map of the actions that can be large. All other calls take one turn together. */
    private static String target(Action action) {
        return switch (action) {
            case CompositeAction.Idempotent once -> target(once.action());
            case CompositeAction.Atomically step -> firstTarget(step.steps());
            case CompositeAction.OfferEach each -> firstTarget(each.offers());
            case MapAction write -> "map " + write.map();
            case QueueAction.Adding offer -> offer.queue();
            case DeliveryAction _,
                    QueueAction _,
                    CompositeAction _,
                    LockAction _,
                    ElementAction _,
                    CatalogAction _,
                    DeclarationAction _,
                    RestoreAction _ -> "";
        };
    }

    private static String firstTarget(List<? extends Action> parts) {
        return parts.stream()
                .map(CallAdmission::target)
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElse("");
    }
}
