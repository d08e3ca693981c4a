package io.ngrid.node.client.queue;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.AtomicResult;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryId;
import io.ngrid.api.Printable;
import io.ngrid.api.consumer.PipelinedDelivery;
import io.ngrid.api.consumer.TimedDelivery;
import io.ngrid.node.client.AtomicSteps;
import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.DurationLimits;
import io.ngrid.node.client.Failures;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.Result;
import io.ngrid.node.metrics.ConsumerMeter;
import io.ngrid.node.state.GridState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An element that a caller of this node has received under a lease. */
final class ClusterDelivery<E> implements Delivery<E>, TimedDelivery, PipelinedDelivery {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterDelivery.class);

    private final GridClient client;
    private final long timeoutNanos;
    private final DeliveryRef id;
    private final int attempt;
    private final E element;
    private final Envelope envelope;

    /** Shared with the copies that {@link QueueReceiver#resume} makes. */
    final ConsumerMeter.Handling handling;

    ClusterDelivery(
            GridClient client,
            long timeoutNanos,
            DeliveryRef id,
            int attempt,
            E element,
            Envelope envelope,
            ConsumerMeter.Handling handling) {
        this.envelope = envelope;
        this.handling = handling;
        this.client = client;
        this.timeoutNanos = timeoutNanos;
        this.id = id;
        this.attempt = attempt;
        this.element = element;
    }

    @Override
    public E element() {
        return element;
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
    public Map<String, String> headers() {
        return envelope.headers();
    }

    @Override
    public Optional<String> orderingKey() {
        return Optional.ofNullable(envelope.orderingKey());
    }

    @Override
    public DeliveryId id() {
        return new DeliveryId(id.created(), id.sequence(), id.receipt());
    }

    @Override
    public void ack() {
        handling.end(System.nanoTime(), true);
        requireValid(write(new DeliveryAction.Ack(id)));
    }

    @Override
    public PendingAck startAck(boolean beforeReceive) {
        handling.end(System.nanoTime(), true);
        Supplier<GridClient.WriteResult> response =
                ClusterCalls.startWrite(client, new DeliveryAction.Ack(id), timeoutNanos, beforeReceive);
        return () -> requireValid(wasValid(response.get()));
    }

    @Override
    public boolean hasBacklog() {
        GridState state = client.state();
        if (state == null) {
            return false;
        }
        long ready = state.readyCount(id.queue());
        // Until this node has applied the receive, it counts this element as ready.
        return ready > 1
                || (ready == 1
                        && state.hasElements(new Result.Received(
                                id.created(), id.receipt(), List.of(id.sequence()), List.of((long) attempt))));
    }

    @Override
    public void nack(Duration delay, String reason) {
        handling.end(System.nanoTime(), true);
        String shortReason = DeliveryAction.truncateReason(reason);
        if (write(new DeliveryAction.Nack(id, DurationLimits.delay(delay), true, shortReason))) {
            String deadLetterQueue = client.deadLettersAfter(id.queue(), attempt);
            if (deadLetterQueue != null) {
                LOG.warn(
                        "queue={} sequence={} attempt={} dead_letters=1 kept=\"in queue {}\" reason=\"{}\": this was its last attempt",
                        id.queue(),
                        id.sequence(),
                        attempt,
                        deadLetterQueue,
                        Printable.of(shortReason));
            }
        }
    }

    @Override
    public void release(Duration delay) {
        handling.end(System.nanoTime(), false);
        write(new DeliveryAction.Nack(id, DurationLimits.delay(delay), false, ""));
    }

    @Override
    public AtomicResult ackWith(AtomicPart... others) {
        List<AtomicPart> parts = new ArrayList<>(others.length + 1);
        parts.add(acking());
        parts.addAll(List.of(others));
        AtomicResult result = new AtomicSteps(client, timeoutNanos).run(null, parts);
        return result.isDone() ? result : new AtomicResult(result.status(), result.part() - 1);
    }

    @Override
    public void extend(Duration lease) {
        requireValid(write(extension(lease)));
    }

    @Override
    public void reject(String reason) {
        handling.end(System.nanoTime(), true);
        requireValid(write(new DeliveryAction.Reject(id, DeliveryAction.truncateReason(reason))));
    }

    @Override
    public CompletableFuture<Void> ackAsync() {
        handling.end(System.nanoTime(), true);
        return settleAsync(new DeliveryAction.Ack(id), true);
    }

    @Override
    public CompletableFuture<Void> extendAsync(Duration lease) {
        return settleAsync(extension(lease), true);
    }

    @Override
    public CompletableFuture<Void> releaseAsync() {
        handling.end(System.nanoTime(), false);
        return settleAsync(new DeliveryAction.Nack(id, 0, false, ""), false);
    }

    @Override
    public AtomicPart acking() {
        handling.end(System.nanoTime(), true);
        return new AtomicPart.Ack(id.queue(), id());
    }

    /** Returns whether the delivery was still valid. Bypasses lazy creation, which would bring back a deleted queue. */
    private boolean write(DeliveryAction.Settling action) {
        return wasValid(ClusterCalls.write(client, action, timeoutNanos));
    }

    private CompletableFuture<Void> settleAsync(DeliveryAction.Settling action, boolean mustBeValid) {
        return ClusterCalls.writeAsync(client, action, timeoutNanos, response -> {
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
        handling.restart(nowNanos);
    }

    private DeliveryAction.Extend extension(Duration lease) {
        long nanos = DurationLimits.lease(lease);
        handling.extended(System.nanoTime(), nanos);
        return new DeliveryAction.Extend(id, nanos);
    }
}
