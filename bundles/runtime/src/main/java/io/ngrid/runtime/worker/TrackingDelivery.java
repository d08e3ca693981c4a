package io.ngrid.runtime.worker;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.AtomicResult;
import io.ngrid.api.BatchListener;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryId;
import io.ngrid.api.JobId;
import io.ngrid.api.Printable;
import io.ngrid.api.QueueListener;
import io.ngrid.api.StaleDeliveryException;
import io.ngrid.runtime.CapacityReachedException;
import io.ngrid.runtime.ForwardingDelivery;
import io.ngrid.runtime.WorkerDelivery.PendingAck;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The delivery passed to a listener. Records what the listener does with it, on any thread. */
final class TrackingDelivery<E> implements Delivery<E>, ForwardingDelivery<E> {
    /** The state of the latest atomic step that acknowledges this delivery. */
    private enum Step {
        NONE,
        /** Prepared, in progress, not applied, or of unknown outcome. */
        OPEN,
        DUPLICATE
    }

    private static final Logger LOG = LoggerFactory.getLogger(TrackingDelivery.class);
    private static final ThreadLocal<@Nullable Delivery<?>> CURRENT = new ThreadLocal<>();
    private static final ThreadLocal<@Nullable List<? extends TrackingDelivery<?>>> CALL = new ThreadLocal<>();

    private final HeldDelivery<E> held;
    private final Delivery<E> delivery;
    private final ListenerEvents events;
    private final @Nullable ConsumerThread receivingEarly;
    private final ListenerTransactions transactions;
    private volatile boolean reportedLost;
    private volatile boolean deadLetter;

    // Guarded by this.
    private Step step = Step.NONE;
    private @Nullable DeliveryId id;
    private @Nullable Throwable refusal;
    private @Nullable AddedParts added;
    private boolean returned;
    private boolean ackAwaitsCommit;
    private boolean rolledBack;

    /** @param receivingEarly the listener's thread; null if the next element is never received before the listener has returned */
    TrackingDelivery(
            HeldDelivery<E> held,
            ListenerEvents events,
            @Nullable ConsumerThread receivingEarly,
            ListenerTransactions transactions) {
        this.held = held;
        this.delivery = held.delivery();
        this.events = events;
        this.receivingEarly = receivingEarly;
        this.transactions = transactions;
    }

    HeldDelivery<E> held() {
        return held;
    }

    static @Nullable Delivery<?> current() {
        return CURRENT.get();
    }

    /** The deliveries of the listener that this thread is running, if any. */
    static @Nullable List<? extends TrackingDelivery<?>> ofCurrentCall() {
        return CALL.get();
    }

    /** Makes these the result of {@link #ofCurrentCall}, and returns the action that restores the earlier one. */
    static Runnable joinCall(List<? extends TrackingDelivery<?>> deliveries) {
        List<? extends TrackingDelivery<?>> earlier = CALL.get();
        CALL.set(deliveries);
        return () -> CALL.set(earlier);
    }

    ListenerTransactions transactions() {
        return transactions;
    }

    /** Calls a listener. Only a {@link BatchListener} can be passed several deliveries. */
    static <E> void pass(List<TrackingDelivery<E>> deliveries, QueueListener<E> listener) throws Exception {
        ListenerTransactions transactions = deliveries.getFirst().transactions;
        CALL.set(deliveries);
        try {
            transactions.prepareCall(listener.getClass());
            if (listener instanceof BatchListener<E> batches) {
                batches.onBatch(List.copyOf(deliveries));
            } else {
                CURRENT.set(deliveries.getFirst());
                listener.onDelivery(deliveries.getFirst());
            }
        } finally {
            CURRENT.set(null); // keeps the thread's map entry, which every element needs
            CALL.set(null);
            deliveries.forEach(TrackingDelivery::listenerReturned);
        }
        String problem = transactions.problem();
        if (problem != null && !deliveries.stream().allMatch(TrackingDelivery::isSettled)) {
            throw notCommitted(problem);
        }
    }

    private static IllegalStateException notCommitted(String problem) {
        return new IllegalStateException("the listener has returned, but " + problem
                + "; to finish the element, call reject, or ack afterwards");
    }

    /** The failure of a listener that has not repeated the acknowledgement or the parts that a rollback has discarded; otherwise null. */
    synchronized @Nullable Exception rollbackFailure() {
        return rolledBack && !isSettled() && added == null && step == Step.NONE
                ? notCommitted("a rollback has discarded its acknowledgement")
                : null;
    }

    private synchronized void listenerReturned() {
        returned = true;
        if (id != null) {
            StepOutcomes.remove(id);
        }
    }

    /** Whether the listener settled the delivery, or tried to after it had become stale. */
    boolean isSettled() {
        return held.isSettled();
    }

    /**
     * Whether a normal return of the listener does not imply that the work is done. After a duplicate it does, since
     * the output exists, and a retry would add it again once the queue has forgotten the key.
     */
    synchronized boolean isUnfinished() {
        return step == Step.OPEN || (step == Step.NONE && reportedLost);
    }

    /** See {@link StepOutcomes#begin}. */
    void beginStep() {
        recordStep(null); // first, so that a listener that catches the exception does not lose the step's other parts
        if (transactions.isOpen()) {
            throw new IllegalStateException("ackWith and acking() would lose the element if the listener's open"
                    + " transaction rolled back; pass the other parts to addToAck");
        }
    }

    /** See {@link StepOutcomes#record}. */
    synchronized void recordStep(AtomicResult.@Nullable Status status) {
        requireNoAddedParts("atomically");
        step = status == AtomicResult.Status.DUPLICATE ? Step.DUPLICATE : Step.OPEN;
        refusal = status == AtomicResult.Status.FULL ? new CapacityReachedException() : null;
        if (status == AtomicResult.Status.DONE) {
            held.markSettled();
        }
    }

    /** See {@link StepOutcomes#failed}. */
    synchronized void recordFailedStep(RuntimeException failure) {
        refusal = Failure.refusalIn(failure);
    }

    /** Why NGrid refused the latest step, if that reason passes; otherwise null. */
    synchronized @Nullable Throwable refusal() {
        return refusal;
    }

    private void settle(Runnable call) {
        try {
            call.run();
            held.markSettled();
        } catch (StaleDeliveryException e) {
            held.markSettled();
            throw e;
        }
    }

    @Override
    public E element() {
        return delivery.element();
    }

    @Override
    public long sequence() {
        return delivery.sequence();
    }

    @Override
    public int attempt() {
        return delivery.attempt();
    }

    @Override
    public Map<String, String> headers() {
        return delivery.headers();
    }

    @Override
    public Optional<String> orderingKey() {
        return delivery.orderingKey();
    }

    @Override
    public Optional<JobId> jobId() {
        return delivery.jobId();
    }

    @Override
    public boolean isLastAttempt() {
        return delivery.isLastAttempt();
    }

    @Override
    public Optional<byte[]> attachment() {
        return delivery.attachment();
    }

    @Override
    public int priority() {
        return delivery.priority();
    }

    @Override
    public Optional<Duration> timeToLive() {
        return delivery.timeToLive();
    }

    @Override
    public Delivery<E> delegate() {
        return delivery;
    }

    @Override
    public void onReturned() {
        held.markSettled();
    }

    @Override
    public synchronized DeliveryId id() {
        if (id == null) {
            id = delivery.id();
            if (!returned) {
                StepOutcomes.add(id, this);
            }
        }
        return id;
    }

    @Override
    public boolean isHeld() {
        if (isSettled() || reportedLost || !delivery.isHeld()) {
            reportedLost = true;
            return false;
        }
        return true;
    }

    @Override
    public void ack() {
        requireNoAddedParts("ack");
        if (!ackAfterCommit(this::ackCommitted)) {
            ackNow();
        }
    }

    /** Returns false if no transaction is open. */
    private synchronized boolean ackAfterCommit(Runnable ack) {
        boolean earlier = ackAwaitsCommit;
        ackAwaitsCommit = transactions.record(new ListenerTransactions.Effect() {
            @Override
            public void commit() {
                if (!isSettled()) {
                    ack.run();
                }
            }

            @Override
            public void undo(boolean outermost) {
                restore(earlier, 0, outermost);
            }
        });
        return ackAwaitsCommit;
    }

    /** An exception would suggest that the commit has failed. The worker repeats a failed acknowledgement when the listener has returned. */
    private void ackCommitted() {
        try {
            ackNow();
        } catch (RuntimeException e) {
            logFailedAck(e);
        }
    }

    private void startCommittedAck() {
        var _ = startAck().whenComplete((done, failure) -> {
            if (failure != null) {
                logFailedAck(failure);
            }
        });
    }

    private void logFailedAck(Throwable failure) {
        LOG.warn("cannot acknowledge {} after the commit: {}", this, Printable.message(failure.getMessage()));
    }

    private synchronized void restore(boolean awaitedCommit, int parts, boolean outermost) {
        ackAwaitsCommit = awaitedCommit;
        added = added == null ? null : added.first(parts);
        rolledBack |= outermost;
    }

    synchronized void discardAcknowledgement() {
        rolledBack = true;
    }

    /** Returns an action that forgets the parts which the listener adds from now on, and the rollbacks which discard them. */
    synchronized Runnable checkpoint() {
        int parts = added == null ? 0 : added.parts().size();
        boolean wasRolledBack = rolledBack;
        return () -> {
            synchronized (this) {
                if (!returned) {
                    restore(ackAwaitsCommit, parts, false);
                    rolledBack = wasRolledBack;
                }
            }
        };
    }

    private void ackNow() {
        settle(() -> {
            var _ = acknowledge(List.of(), () -> {
                delivery.ack();
                return AtomicResult.DONE;
            });
        });
    }

    /** Sends an acknowledgement of the listener, if possible together with the receive of the next element. */
    private AtomicResult acknowledge(List<AtomicPart> parts, Supplier<AtomicResult> alone) {
        // A listener can keep its delivery, and use it during a later call.
        return receivingEarly != null && receivingEarly.isHandling(held)
                ? events.acknowledge(receivingEarly, held.port(), parts, alone)
                : alone.get();
    }

    @Override
    public synchronized void addToAck(AtomicPart... parts) {
        String obstacle = obstacleToAddedParts();
        if (obstacle != null) {
            throw new IllegalStateException("cannot add parts to the acknowledgement of " + this + ", because "
                    + obstacle + "; call addToAck from the listener, in place of ack, ackWith and acking");
        }
        int earlier = added == null ? 0 : added.parts().size();
        added = AddedParts.append(added, parts);
        var _ = transactions.record(outermost -> restore(false, earlier, outermost));
    }

    private @Nullable String obstacleToAddedParts() {
        if (returned) {
            return "its listener has returned";
        } else if (isSettled() || ackAwaitsCommit) {
            return "it is settled";
        }
        return step == Step.NONE ? null : "it was used in another step";
    }

    synchronized boolean hasAddedParts() {
        return added != null;
    }

    /** Another acknowledgement would remove the element without those parts. */
    private synchronized void requireNoAddedParts(String method) {
        if (added != null) {
            throw new IllegalStateException("cannot call " + method + " on " + this
                    + " after addToAck; return from the listener instead, which acknowledges it with those parts");
        }
    }

    /** Starts the step of the added parts. Waiting for it has the effects of {@link #ackWith} on this object. */
    PendingAck startAddedParts(boolean withNext) {
        PendingAck started = takeAddedParts().start(held.port(), withNext);
        return () -> {
            recordStep(null);
            AtomicResult result = finishStep(started::await);
            if (result.status() == AtomicResult.Status.LOCK_LOST) { // only the log can report these results
                recordRefusal("the lock of a part from holding() was no longer held when the listener had returned;"
                        + " if the listener releases that lock, use ackWith instead of addToAck");
            } else if (result.status() == AtomicResult.Status.CHANGED) {
                recordRefusal(
                        "a part from expecting() has found another version; if that is frequent, use ackWith instead of addToAck, and repeat it");
            }
            return result;
        };
    }

    private synchronized AddedParts takeAddedParts() {
        AddedParts parts = Objects.requireNonNull(added);
        added = null;
        return parts;
    }

    private synchronized void recordRefusal(String reason) {
        refusal = new IllegalStateException(reason);
    }

    @Override
    public void nack(Duration delay, String reason) {
        boolean isLast = held.port().traits().isLastAttempt();
        settle(() -> delivery.nack(delay, reason));
        deadLetter = isLast;
    }

    @Override
    public void release(Duration delay) {
        events.release(delivery, delay, () -> settle(() -> delivery.release(delay)));
    }

    @Override
    public AtomicResult ackWith(AtomicPart... others) {
        requireNoAddedParts("ackWith");
        beginStep();
        return finishStep(() -> acknowledge(List.of(others), () -> delivery.ackWith(others)));
    }

    /** Records the outcome of a step whose start has been recorded. */
    private AtomicResult finishStep(Supplier<AtomicResult> call) {
        try {
            AtomicResult result = call.get();
            recordStep(result.status());
            return result;
        } catch (StaleDeliveryException e) {
            held.markSettled();
            throw e;
        } catch (RuntimeException e) {
            recordFailedStep(e);
            throw e;
        }
    }

    @Override
    public void extend(Duration lease) {
        delivery.extend(lease);
    }

    @Override
    public void reject(String reason) {
        settle(() -> delivery.reject(reason));
        deadLetter = true;
    }

    /** Whether the listener itself has made the element a dead letter. */
    boolean isDeadLetter() {
        return deadLetter;
    }

    @Override
    public CompletableFuture<Void> ackAsync() {
        requireNoAddedParts("ackAsync");
        // A future that waited for the commit would block a listener that joins it.
        return ackAfterCommit(this::startCommittedAck) ? CompletableFuture.completedFuture(null) : startAck();
    }

    private CompletableFuture<Void> startAck() {
        held.markSettled();
        return delivery.ackAsync();
    }

    @Override
    public CompletableFuture<Void> extendAsync(Duration lease) {
        return delivery.extendAsync(lease);
    }

    @Override
    public CompletableFuture<Void> releaseAsync() {
        held.markSettled();
        return delivery.releaseAsync();
    }

    @Override
    public synchronized AtomicPart acking() {
        requireNoAddedParts("acking");
        if (step == Step.NONE) {
            step = Step.OPEN;
        }
        AtomicPart part = delivery.acking();
        return part instanceof AtomicPart.Ack ack ? new AtomicPart.Ack(ack.queue(), id()) : part;
    }

    @Override
    public String toString() {
        return delivery.toString();
    }

    @Override
    public void reportHolder(String holder, boolean handling) {
        delivery.reportHolder(holder, handling);
    }
}
