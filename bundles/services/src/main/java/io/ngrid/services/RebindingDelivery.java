package io.ngrid.services;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.AtomicResult;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryId;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import io.ngrid.api.consumer.PipelinedDelivery;
import io.ngrid.api.consumer.TimedDelivery;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A delivery that survives a restart of the node that received it. The lease belongs to the cluster, so the next node
 * of this container can settle it.
 *
 * @param <E> the type of the element
 */
final class RebindingDelivery<E> implements Delivery<E>, TimedDelivery, PipelinedDelivery {
    private final Delivery<E> received;
    private final NGridNode receivedBy;
    private final CallTarget queue;
    private final CurrentNode nodes;

    RebindingDelivery(Delivery<E> received, NGridNode receivedBy, CallTarget queue, CurrentNode nodes) {
        this.received = received;
        this.receivedBy = receivedBy;
        this.queue = queue;
        this.nodes = nodes;
    }

    /** Created per call, because most deliveries need it once or never. */
    @SuppressWarnings("unchecked")
    private Delivery<E> proxy() {
        return (Delivery<E>) Proxy.newProxyInstance(
                Delivery.class.getClassLoader(),
                new Class<?>[] {Delivery.class},
                new RetryingInvocationHandler(new DeliveryTarget<>(received, queue), nodes));
    }

    /** Rebinds the delivery to a given node. */
    private record DeliveryTarget<E>(Delivery<E> received, CallTarget queue) implements CallTarget {
        @Override
        @SuppressWarnings("unchecked")
        public Object resolve(NGridNode node) {
            return ((DistributedQueue<E>) queue.resolve(node)).resume(received);
        }

        @Override
        public String name() {
            return queue.name();
        }

        @Override
        public boolean refreshFrom(NGridNode node) {
            return queue.refreshFrom(node);
        }
    }

    @Override
    public E element() {
        return received.element();
    }

    @Override
    public long sequence() {
        return received.sequence();
    }

    @Override
    public int attempt() {
        return received.attempt();
    }

    @Override
    public Map<String, String> headers() {
        return received.headers();
    }

    @Override
    public Optional<String> orderingKey() {
        return received.orderingKey();
    }

    @Override
    public DeliveryId id() {
        return received.id();
    }

    @Override
    public AtomicPart acking() {
        return received.acking();
    }

    @Override
    public void ack() {
        proxy().ack();
    }

    /** Only the node that received it can start the acknowledgement. If that node then closes, the worker calls {@link #ack}. */
    @Override
    public @Nullable PendingAck startAck(boolean beforeReceive) {
        return nodes.get() == receivedBy && received instanceof PipelinedDelivery pipelined
                ? pipelined.startAck(beforeReceive)
                : null;
    }

    @Override
    public boolean hasBacklog() {
        return received instanceof PipelinedDelivery pipelined && pipelined.hasBacklog();
    }

    @Override
    public void nack(Duration delay, String reason) {
        proxy().nack(delay, reason);
    }

    @Override
    public void release(Duration delay) {
        proxy().release(delay);
    }

    @Override
    public AtomicResult ackWith(AtomicPart... others) {
        return proxy().ackWith(others);
    }

    @Override
    public void extend(Duration lease) {
        proxy().extend(lease);
    }

    @Override
    public void reject(String reason) {
        proxy().reject(reason);
    }

    @Override
    public CompletableFuture<Void> ackAsync() {
        return proxy().ackAsync();
    }

    @Override
    public CompletableFuture<Void> extendAsync(Duration lease) {
        return proxy().extendAsync(lease);
    }

    @Override
    public CompletableFuture<Void> releaseAsync() {
        return proxy().releaseAsync();
    }

    @Override
    public String toString() {
        return received.toString();
    }

    @Override
    public void handlingStarted(long nowNanos) {
        if (received instanceof TimedDelivery timed) {
            timed.handlingStarted(nowNanos);
        }
    }
}
