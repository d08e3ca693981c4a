package io.ngrid.node.client.queue;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.AtomicResult;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryId;
import io.ngrid.api.JobId;
import io.ngrid.api.Names;
import io.ngrid.api.Printable;
import io.ngrid.node.client.AtomicSteps;
import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.DurationLimits;
import io.ngrid.node.client.Failures;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.AttemptCount;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.metrics.ConsumerMeter;
import io.ngrid.node.state.DeliveryPredictions;
import io.ngrid.node.state.DeliveryStanding;
import io.ngrid.node.state.ExpectedElements;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.queue.QueueProfile;
import io.ngrid.runtime.Growth;
import io.ngrid.runtime.QueueTraits;
import io.ngrid.runtime.RetryDelays;
import io.ngrid.runtime.StackTraceText;
import io.ngrid.runtime.Standing;
import io.ngrid.runtime.WorkerDelivery;
import io.ngrid.runtime.WorkerDelivery.PendingAck;
import io.ngrid.spi.gateway.GatewayDelivery;
import io.ngrid.spi.gateway.Settlement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An element that a caller of this node has received under a lease. */
final class ClusterDelivery<E> implements Delivery<E>, WorkerDelivery, GatewayDelivery {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterDelivery.class);

    private final GridClient client;
    private final long timeoutNanos;
    private final DeliveryRef id;
    private final int attempt;
    private final long attemptCount;
    private final Envelope envelope;

    // Shared with the copies that QueueReceiver.resume makes.
    final ConsumerMeter.Handling handling;
    final DeliveryLease lease;

    /** Null after {@link #withoutContent}. */
    final @Nullable E element;

    private volatile boolean ofWorker;

    ClusterDelivery(
            GridClient client,
            long timeoutNanos,
            DeliveryRef id,
            long attemptCount,
            @Nullable E element,
            Envelope envelope,
            ConsumerMeter.Handling handling,
            DeliveryLease lease) {
        this.lease = lease;
        this.envelope = envelope;
        this.handling = handling;
        this.client = client;
        this.timeoutNanos = timeoutNanos;
        this.id = id;
        this.attemptCount = attemptCount;
        this.attempt = AttemptCount.attempt(attemptCount);
        this.element = element;
    }

    @Override
    public E element() {
        if (element == null) {
            throw new IllegalStateException(this + " has dropped its content");
        }
        return element;
    }

    @Override
    public Delivery<E> withoutContent() {
        Envelope rest = new Envelope(
                envelope.orderingKey(), envelope.job(), Map.of(), envelope.priority(), envelope.ttlNanos(), null, 0);
        return new ClusterDelivery<>(client, timeoutNanos, id, attemptCount, null, rest, handling, lease);
    }

    @Override
    public long sequence() {
        return id.sequence();
    }

    @Override
    public int attempt() {
        return attempt;
    }

    @Override
    public int lostDeliveries() {
        return AttemptCount.losses(attemptCount);
    }

    @Override
    public boolean neverExpires() {
        return AttemptCount.isExempt(attemptCount);
    }

    @Override
    public Map<String, String> headers() {
        return envelope.headers();
    }

    @Override
    public Optional<String> orderingKey() {
        return Optional.ofNullable(envelope.orderingKey());
    }

    @Override
    public Optional<JobId> jobId() {
        return envelope.jobId();
    }

    @Override
    public boolean isLastAttempt() {
        return traits().isLastAttempt() && !isSuperseded();
    }

    private boolean isSuperseded() {
        GridState replica = client.state();
        return replica != null && DeliveryStanding.isSuperseded(replica, id);
    }

    @Override
    public Optional<byte[]> attachment() {
        return envelope.copyOfAttachment();
    }

    @Override
    public int priority() {
        return envelope.priority();
    }

    @Override
    public Optional<Duration> timeToLive() {
        return envelope.ttlNanos() == 0 ? Optional.empty() : Optional.of(Duration.ofNanos(envelope.ttlNanos()));
    }

    DeliveryRef ref() {
        return id;
    }

    @Override
    public DeliveryId id() {
        return new DeliveryId(id.created(), id.sequence(), id.receipt());
    }

    @Override
    public boolean isHeld() {
        return standing().isLeased();
    }

    @Override
    public Standing standing() {
        Standing known = lease.standing(client.state(), id);
        return known == Standing.HELD
                        && client.remote() != null
                        && client.catalog().pausedAfter(id.queue()) >= id.receipt()
                ? Standing.PAUSED
                : known;
    }

    @Override
    public String node() {
        return client.node();
    }

    @Override
    public long remainingLeaseNanos() {
        return lease.remainingNanos();
    }

    @Override
    public void ack() {
        handling.end(System.nanoTime(), true);
        requireValid(settle(new DeliveryAction.Ack(id)));
    }

    @Override
    public void handlingEnded(long nowNanos) {
        handling.end(nowNanos, true);
    }

    @Override
    public PendingAck startAck(List<AtomicPart> others, boolean withNext) {
        if (!others.isEmpty()) {
            return startStep(others, withNext);
        }
        handling.end(System.nanoTime(), true);
        Supplier<GridClient.WriteResult> response = ClusterCalls.startWrite(
                client, new DeliveryAction.Ack(id), List.of(), timeoutNanos, withNext || freesElement());
        return () -> {
            requireValid(settled(response.get()));
            return AtomicResult.DONE;
        };
    }

    private PendingAck startStep(List<AtomicPart> others, boolean withNext) {
        List<AtomicPart> parts = new ArrayList<>(others.size() + 1);
        parts.add(acking());
        parts.addAll(others);
        Supplier<AtomicResult> step = new AtomicSteps(client, timeoutNanos).start(null, parts, withNext);
        return () -> {
            AtomicResult result = step.get();
            if (!result.isDone()) {
                return new AtomicResult(result.status(), result.part() - 1);
            }
            lease.end();
            return result;
        };
    }

    /** The next receive of its consumer may then be only moments away. */
    boolean freesElement() {
        GridState state = client.state();
        return state != null && ExpectedElements.followsAck(state, id);
    }

    @Override
    public QueueTraits traits() {
        return DeliveryPredictions.traits(client.catalog(), client.state(), id, attempt);
    }

    @Override
    public Growth growth(List<DeliveryId> batch, int keyBacklog, long waitNanos) {
        return DeliveryPredictions.growth(client.state(), id, batch, keyBacklog, waitNanos);
    }

    @Override
    public boolean hasConcurrentKey() {
        QueueProfile queue = client.catalog().queue(id.queue());
        return queue != null && queue.hasConcurrentKeys();
    }

    @Override
    public void nack(Duration delay, String reason) {
        endAttempt(delay, reason, null);
    }

    /** An element whose time to live has ended gets no further attempt either. */
    @Override
    public void fail(Duration delay, String reason, StackTraceText trace) {
        boolean isLast = client.deadLettersAfter(id.queue(), attempt) != null || standing() == Standing.EXPIRED;
        endAttempt(delay, reason, isLast ? trace : null);
    }

    private void endAttempt(Duration delay, String reason, @Nullable StackTraceText trace) {
        handling.end(System.nanoTime(), true);
        String shortReason = FailureReports.reason(reason);
        DeliveryAction.Failing nack = new DeliveryAction.Nack(id, DurationLimits.delay(delay), true, shortReason);
        if (settled(FailureReports.send(client, nack, trace, timeoutNanos))) {
            logIfLastAttempt(shortReason);
        }
    }

    private void logIfLastAttempt(String reason) {
        String deadLetterQueue = client.deadLettersAfter(id.queue(), attempt);
        if (deadLetterQueue != null) {
            LOG.warn(
                    "queue={} sequence={} attempt={} dead_letters=1 kept=\"in queue {}\" reason=\"{}\": this was its last attempt",
                    id.queue(),
                    id.sequence(),
                    attempt,
                    deadLetterQueue,
                    Printable.of(reason));
        } else if (Names.isTemporary(id.queue()) && traits().isLastAttempt()) {
            LOG.warn(
                    "queue={} sequence={} attempt={} dropped=1 reason=\"{}\": this was its last attempt, and a temporary queue keeps no dead letters",
                    id.queue(),
                    id.sequence(),
                    attempt,
                    Printable.of(reason));
        }
    }

    /** Returns the element as an {@linkplain ClusterCalls#writeInternal internal write}. The result is whether the delivery was valid. */
    CompletableFuture<Boolean> startReturn(long delayNanos, boolean counted, String reason, long nanos) {
        handling.end(System.nanoTime(), counted);
        DeliveryAction.Nack action = new DeliveryAction.Nack(id, delayNanos, counted, reason);
        return ClusterCalls.writeInternal(client, action, nanos, response -> {
            boolean valid = settled(response);
            if (valid && counted) {
                logIfLastAttempt(reason);
            }
            return valid;
        });
    }

    /** Like {@link #startReturn}, for any end of the delivery. */
    CompletableFuture<Boolean> startSettlement(Settlement settlement, long nanos, boolean withNext) {
        String reason = FailureReports.reason(settlement.reason());
        DeliveryAction.Abandon.Cause cause = switch (settlement.kind()) {
            case INTERRUPT -> DeliveryAction.Abandon.Cause.INTERRUPTED;
            case LOSE -> DeliveryAction.Abandon.Cause.LOST;
            case EXPIRE -> DeliveryAction.Abandon.Cause.EXPIRED;
            case ACK, REJECT, FAIL, RELEASE -> null;
        };
        long delay = DurationLimits.delay(settlement.delay());
        if (cause != null) {
            handling.end(System.nanoTime(), false);
            return ClusterCalls.writeInternal(
                    client, new DeliveryAction.Abandon(id, cause, delay), nanos, this::settled);
        }
        if (settlement.kind().returns()) {
            return startReturn(delay, settlement.kind() != Settlement.Kind.RELEASE, reason, nanos);
        }
        handling.end(System.nanoTime(), true);
        DeliveryAction action = settlement.kind() == Settlement.Kind.ACK
                ? new DeliveryAction.Ack(id)
                : new DeliveryAction.Reject(id, reason);
        return ClusterCalls.writeInternal(client, action, nanos, withNext, this::settled);
    }

    /** Like {@link #startReturn}, for an extension. */
    CompletableFuture<Boolean> startExtension(long leaseNanos, long nanos) {
        DeliveryAction.Extend action = new DeliveryAction.Extend(id, leaseNanos);
        return ClusterCalls.writeInternal(client, action, nanos, extending(action));
    }

    /** It may overtake the settlement of this delivery, which then ends the longer lease. */
    @Override
    public CompletableFuture<Boolean> startRenewal(Duration duration, Duration timeout) {
        DeliveryAction.Extend action = new DeliveryAction.Extend(id, DurationLimits.lease(duration));
        Function<GridClient.WriteResult, Boolean> observer = extending(action);
        return client.renew(action, timeout.toNanos()).thenApply(observer);
    }

    @Override
    public CompletableFuture<?> startRelease() {
        return startReturn(0, false, "", timeoutNanos);
    }

    @Override
    public void release(Duration delay) {
        long nanos = DurationLimits.delay(delay);
        if (nanos == 0 || envelope.orderingKey() == null) {
            backOff(delay);
            return;
        }
        handling.end(System.nanoTime(), false);
        settle(new DeliveryAction.Release(id, nanos));
    }

    @Override
    public void backOff(Duration delay) {
        handling.end(System.nanoTime(), false);
        settle(new DeliveryAction.Nack(id, DurationLimits.delay(delay), false, ""));
    }

    @Override
    public AtomicResult ackWith(AtomicPart... others) {
        return startStep(List.of(others), false).await();
    }

    @Override
    public void extend(Duration duration) {
        DeliveryAction.Extend action = new DeliveryAction.Extend(id, DurationLimits.lease(duration));
        Function<GridClient.WriteResult, Boolean> observer = extending(action);
        requireValid(observer.apply(ClusterCalls.write(client, action, timeoutNanos)));
    }

    @Override
    public void reject(String reason) {
        handling.end(System.nanoTime(), true);
        String shortReason = FailureReports.reason(reason);
        requireValid(settle(
                ofWorker ? rejection(client, id, attempt, shortReason) : new DeliveryAction.Reject(id, shortReason)));
    }

    /** A rejected dead letter would be ready again immediately and without limit, so it is returned with a backoff. */
    static DeliveryAction.Failing rejection(GridClient client, DeliveryRef id, int attempt, String reason) {
        QueueProfile queue = client.catalog().queue(id.queue());
        if (queue == null || queue.origin() == null) {
            return new DeliveryAction.Reject(id, reason);
        }
        Duration delay = RetryDelays.afterReturn(attempt, ThreadLocalRandom.current());
        return new DeliveryAction.Nack(id, delay.toNanos(), true, reason);
    }

    @Override
    public CompletableFuture<Void> ackAsync() {
        handling.end(System.nanoTime(), true);
        return writeAsync(new DeliveryAction.Ack(id), response -> lease.end(), true);
    }

    @Override
    public CompletableFuture<Void> extendAsync(Duration duration) {
        DeliveryAction.Extend action = new DeliveryAction.Extend(id, DurationLimits.lease(duration));
        Function<GridClient.WriteResult, Boolean> observer = extending(action);
        return writeAsync(
                action,
                response -> {
                    var _ = observer.apply(response);
                },
                true);
    }

    @Override
    public CompletableFuture<Void> releaseAsync() {
        handling.end(System.nanoTime(), false);
        return writeAsync(new DeliveryAction.Nack(id, 0, false, ""), response -> lease.end(), false);
    }

    @Override
    public AtomicPart acking() {
        handling.end(System.nanoTime(), true);
        return new AtomicPart.Ack(id.queue(), id());
    }

    /** Returns whether the delivery was still valid. Bypasses lazy creation, which would bring back a deleted queue. */
    private boolean settle(DeliveryAction.Settling action) {
        return settled(ClusterCalls.write(client, action, timeoutNanos));
    }

    private boolean settled(GridClient.WriteResult response) {
        lease.end();
        return wasValid(response);
    }

    private CompletableFuture<Void> writeAsync(
            DeliveryAction.Settling action, Consumer<GridClient.WriteResult> observer, boolean mustBeValid) {
        return ClusterCalls.writeAsync(client, action, timeoutNanos, observer, response -> {
            boolean valid = wasValid(response);
            if (mustBeValid) {
                requireValid(valid);
            }
            return null;
        });
    }

    private static boolean wasValid(GridClient.WriteResult response) {
        return !response.isUnknownName() && response.flag();
    }

    private void requireValid(boolean valid) {
        if (!valid) {
            throw Failures.staleDelivery(id);
        }
    }

    @Override
    public String toString() {
        return "Delivery[queue=" + id.queue() + ", sequence=" + id.sequence() + ", attempt=" + attempt + "]";
    }

    @Override
    public void handlingStarted(long nowNanos) {
        ofWorker = true;
        handling.restart(nowNanos);
    }

    @Override
    public void reportHolder(String holder, boolean started) {
        handling.heldBy(Objects.requireNonNull(holder, "holder"), started, System.nanoTime());
    }

    /** Called before an extension is sent. Returns the observer of its response, whose result is whether the delivery was valid. */
    private Function<GridClient.WriteResult, Boolean> extending(DeliveryAction.Extend action) {
        handling.extended(System.nanoTime(), action.leaseNanos());
        Runnable extended = lease.extending(action.leaseNanos(), client.state(), id);
        return response -> {
            if (wasValid(response)) {
                extended.run();
            } else {
                handling.lost();
                lease.end();
            }
            return wasValid(response);
        };
    }
}
