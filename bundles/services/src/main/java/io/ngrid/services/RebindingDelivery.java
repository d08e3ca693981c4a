package io.ngrid.services;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.AtomicResult;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryId;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.JobId;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NotExecutedException;
import io.ngrid.runtime.ForwardingDelivery;
import io.ngrid.runtime.Growth;
import io.ngrid.runtime.QueueTraits;
import io.ngrid.runtime.StackTraceText;
import io.ngrid.runtime.Standing;
import io.ngrid.runtime.WorkerDelivery;
import io.ngrid.runtime.WorkerDelivery.PendingAck;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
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
final class RebindingDelivery<E> implements Delivery<E>, WorkerDelivery, ForwardingDelivery<E> {
    private record Binding<E>(NGridNode node, Delivery<E> delivery) {}

    private final Delivery<E> received;
    private final CallTarget queue;
    private final CurrentNode nodes;

    /** The delivery on the latest node that was asked. It knows of the extensions through that node. */
    private volatile Binding<E> binding;

    RebindingDelivery(Delivery<E> received, NGridNode receivedBy, CallTarget queue, CurrentNode nodes) {
        this.received = received;
        this.binding = new Binding<>(receivedBy, received);
        this.queue = queue;
        this.nodes = nodes;
    }

    @SuppressWarnings("unchecked")
    private synchronized Delivery<E> boundTo(NGridNode node) {
        if (binding.node() != node) {
            binding = new Binding<>(node, ((DistributedQueue<E>) queue.resolve(node)).resume(binding.delivery()));
        }
        return binding.delivery();
    }

    /** The delivery on the current node. While there is none, that on the last node still times the lease. */
    private Delivery<E> latest() {
        NGridNode node = nodes.get();
        Binding<E> last = binding;
        try {
            return node == null || node == last.node() ? last.delivery() : boundTo(node);
        } catch (RuntimeException e) { // the node is closing or cannot open the queue; calls to the cluster report it
            return last.delivery();
        }
    }

    @SuppressWarnings("unchecked")
    private Delivery<E> proxy() {
        return proxy(Delivery.class);
    }

    /** Created per call, because most deliveries need it once or never. */
    private <T> T proxy(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                new RetryingInvocationHandler(new DeliveryTarget(), nodes)));
    }

    /** Rebinds the delivery to a given node. */
    private final class DeliveryTarget implements CallTarget {
        @Override
        public Object resolve(NGridNode node) {
            return boundTo(node);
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
    public Delivery<E> delegate() {
        return latest();
    }

    @Override
    public E element() {
        return received.element();
    }

    @Override
    public Delivery<E> withoutContent() {
        Binding<E> last = binding;
        return new RebindingDelivery<>(last.delivery().withoutContent(), last.node(), queue, nodes);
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
    public Optional<JobId> jobId() {
        return received.jobId();
    }

    @Override
    public boolean isLastAttempt() {
        return latest().isLastAttempt();
    }

    @Override
    public Optional<byte[]> attachment() {
        return received.attachment();
    }

    @Override
    public int priority() {
        return received.priority();
    }

    @Override
    public Optional<Duration> timeToLive() {
        return received.timeToLive();
    }

    @Override
    public DeliveryId id() {
        return received.id();
    }

    @Override
    public AtomicPart acking() {
        return binding.delivery().acking();
    }

    @Override
    public void ack() {
        proxy().ack();
    }

    /** Waits for the next node while this one is being replaced. If the node closes without executing it, it is repeated on the next one. */
    @Override
    public PendingAck startAck(List<AtomicPart> parts, boolean withNext) {
        Delivery<E> current = current();
        if (current == null) {
            return PendingAck.completed(this, parts);
        }
        PendingAck started = WorkerDelivery.of(current).startAck(parts, withNext);
        return () -> {
            try {
                return started.await();
            } catch (NotExecutedException e) {
                if (!RetryingInvocationHandler.isNodeClosed(e)) {
                    throw e;
                }
                return ackWith(parts.toArray(AtomicPart[]::new));
            }
        };
    }

    @Override
    public CompletableFuture<?> startRelease() {
        Delivery<E> current = current();
        return current == null ? releaseAsync() : WorkerDelivery.of(current).startRelease();
    }

    private @Nullable Delivery<E> current() {
        Binding<E> last = binding;
        return nodes.get() == last.node() ? last.delivery() : null;
    }

    /** Fails while the node is being replaced, and the worker retries. */
    @Override
    public CompletableFuture<Boolean> startRenewal(Duration lease, Duration timeout) {
        return WorkerDelivery.of(latest()).startRenewal(lease, timeout);
    }

    @Override
    public QueueTraits traits() {
        return WorkerDelivery.of(latest()).traits();
    }

    @Override
    public Growth growth(List<DeliveryId> batch, int keyBacklog, long waitNanos) {
        return WorkerDelivery.of(latest()).growth(batch, keyBacklog, waitNanos);
    }

    @Override
    public boolean isHeld() {
        return latest().isHeld();
    }

    @Override
    public Standing standing() {
        return WorkerDelivery.of(latest()).standing();
    }

    @Override
    public String node() {
        return WorkerDelivery.of(binding.delivery()).node();
    }

    @Override
    public long remainingLeaseNanos() {
        return WorkerDelivery.of(binding.delivery()).remainingLeaseNanos();
    }

    @Override
    public void nack(Duration delay, String reason) {
        proxy().nack(delay, reason);
    }

    @Override
    public void fail(Duration delay, String reason, StackTraceText trace) {
        proxy(WorkerDelivery.class).fail(delay, reason, trace);
    }

    @Override
    public void release(Duration delay) {
        proxy().release(delay);
    }

    @Override
    public void backOff(Duration delay) {
        proxy(WorkerDelivery.class).backOff(delay);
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
        WorkerDelivery.of(binding.delivery()).handlingStarted(nowNanos);
    }

    @Override
    public void handlingEnded(long nowNanos) {
        WorkerDelivery.of(binding.delivery()).handlingEnded(nowNanos);
    }

    @Override
    public void reportHolder(String holder, boolean handling) {
        binding.delivery().reportHolder(holder, handling);
    }
}
