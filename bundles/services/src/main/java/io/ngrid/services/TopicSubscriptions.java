package io.ngrid.services;

import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import io.ngrid.api.TemporaryQueue;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The subscriptions that one bundle has opened through a topic service. They are released with that service. Thread-safe. */
final class TopicSubscriptions {
    private final OpenObject<?> topic;
    private final CurrentNode nodes;
    private final Map<String, RetryingInvocationHandler> durable = new ConcurrentHashMap<>();
    private final Map<String, TemporaryQueue<?>> temporary = new ConcurrentHashMap<>();

    TopicSubscriptions(OpenObject<?> topic, CurrentNode nodes) {
        this.topic = topic;
        this.nodes = nodes;
    }

    /** Returns a proxy for the queue of a durable subscription. */
    DistributedQueue<Object> durable(String queue) {
        return proxy(durable.computeIfAbsent(queue, this::handler));
    }

    /** Wraps a temporary subscription that a node has just created. */
    TemporaryQueue<Object> temporary(TemporaryQueue<?> created, NGridNode node) {
        String name = created.queue().name();
        RetryingInvocationHandler handler = handler(name);
        RebindingTemporaryQueue queue = new RebindingTemporaryQueue(
                created, node, proxy(handler), nodes, next -> topic.resumeTemporary(next, name), () -> {
                    handler.release();
                    temporary.remove(name);
                });
        temporary.put(name, queue);
        nodes.keep(queue);
        return queue;
    }

    private RetryingInvocationHandler handler(String queue) {
        OpenObject<?> target = topic.subscription(queue);
        nodes.register(target);
        return new RetryingInvocationHandler(target, nodes);
    }

    @SuppressWarnings("unchecked")
    private static DistributedQueue<Object> proxy(RetryingInvocationHandler handler) {
        return (DistributedQueue<Object>) Proxy.newProxyInstance(
                DistributedQueue.class.getClassLoader(), new Class<?>[] {DistributedQueue.class}, handler);
    }

    /** Whether an owner or worker still needs to learn of a deletion. */
    boolean isInUse() {
        return !temporary.isEmpty() || durable.values().stream().anyMatch(RetryingInvocationHandler::hasListeners);
    }

    /** Closes the workers of all subscriptions, and deletes the temporary ones. */
    void release() {
        nodes.workers().close(queue -> queue instanceof OpenObject<?> open && open.isSubscriptionOf(topic));
        durable.values().forEach(RetryingInvocationHandler::release);
        temporary.values().forEach(TemporaryQueue::close);
    }
}
