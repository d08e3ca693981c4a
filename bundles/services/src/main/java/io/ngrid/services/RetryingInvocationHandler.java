package io.ngrid.services;

import io.ngrid.api.Codec;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.MapListener;
import io.ngrid.api.MapSubscription;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.SharedTopic;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.spi.held.EntryOwner;
import java.lang.ref.Reference;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Implements the proxy for a queue, topic, map, map view or delivery that survives node restarts. A call goes to the current
 * node, waits up to its timeout while there is none, and is retried on the next node if a node closed without executing
 * it. Any other outcome is passed to the caller. {@link CallPolicy} defines the differences between methods.
 */
final class RetryingInvocationHandler implements InvocationHandler {
    private static final long FOREVER = Long.MAX_VALUE / 2;
    private static final Duration MAX_TIMEOUT = Duration.ofNanos(FOREVER);

    private final CallTarget target;
    private final CurrentNode nodes;
    private final boolean view;
    private final EntryOwner entries;
    private final Map<Method, Object> views = new ConcurrentHashMap<>();
    private final Set<RebindingSubscription> subscriptions = ConcurrentHashMap.newKeySet();
    private volatile @Nullable TopicSubscriptions topicSubscriptions;
    private volatile boolean released;

    RetryingInvocationHandler(CallTarget target, CurrentNode nodes) {
        this(target, nodes, false);
    }

    private RetryingInvocationHandler(CallTarget target, CurrentNode nodes, boolean view) {
        this.target = target;
        this.nodes = nodes;
        this.view = view;
        this.entries = new EntryOwner(nodes.heldEntries(), target.bundle());
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, @Nullable Object @Nullable [] arguments)
            throws Throwable {
        @Nullable Object[] args = arguments == null ? new Object[0] : arguments;
        if (method.getDeclaringClass() == Object.class) {
            return objectMethod(proxy, method, args);
        }
        CallPolicy policy = CallPolicy.of(method);
        return switch (policy) {
            case NAME -> target.name();
            case VIEW -> views.computeIfAbsent(method, this::view);
            case ON_PROXY -> InvocationHandler.invokeDefault(proxy, method, args);
            case REGISTER_CONSUMER -> {
                register((QueueConsumer) Objects.requireNonNull(args[0], "consumer"));
                yield null;
            }
            case HOLD -> entries.hold((DistributedMap<?, ?>) proxy, args);
            case TRANSFER -> {
                rejectSelf(args[0]);
                yield forward(method, policy, args);
            }
            case NO_WAIT, RETRY, RETRY_WITHOUT_CODEC, TIMED, TIMED_WITH_LEASE, NO_RETRY, NO_RETRY_WITHOUT_CODEC ->
                forward(method, policy, args);
        };
    }

    private void register(QueueConsumer consumer) {
        nodes.workers().add(consumer, target);
        if (released) {
            consumer.close();
        }
    }

    private @Nullable Object forward(Method method, CallPolicy policy, @Nullable Object[] args) throws Throwable {
        Class<?> returned = method.getReturnType();
        if (released && (returned == MapSubscription.class || returned == TemporaryQueue.class)) {
            throw new IllegalStateException(
                    "cannot " + (returned == TemporaryQueue.class ? "subscribe" : "add a listener")
                            + ": the service of " + target + " was released; get the service again");
        }
        boolean async = returned == CompletableFuture.class;
        if (async || policy.hasTimeoutParameter()) {
            for (Object argument : args) {
                Objects.requireNonNull(argument);
            }
        }
        return async
                ? callAsync(method, policy, args)
                : callBlocking(method, policy, withRecordedOptions(method, args));
    }

    /** Whether an asynchronous method adds, replaces or removes data, and does not just read or settle it. */
    private static boolean changesData(Method method) {
        String name = method.getName();
        return !Delivery.class.equals(method.getDeclaringClass())
                && !name.startsWith("receive")
                && !name.startsWith("get");
    }

    private CompletableFuture<?> callAsync(Method method, CallPolicy policy, @Nullable Object[] args) {
        if (args.length > 0
                && args[0] instanceof Collection<?> items
                && Collection.class.isAssignableFrom(method.getParameterTypes()[0])) {
            // The caller may reuse its collection while the call waits for a node. The copy rejects null elements,
            // as a node does.
            args[0] = List.copyOf(items);
        }
        long timeout = timeoutNanos(method, policy, args);
        long deadline = System.nanoTime() + timeout;
        AsyncCall.Body body = new AsyncCall.Body() {
            @Override
            public CompletableFuture<?> on(NGridNode node) throws Throwable {
                awaitCodecs(node, policy, System.nanoTime());
                return (CompletableFuture<?>) Objects.requireNonNull(
                        invokeOn(node, method, withRemainingTimeout(method, policy, args, deadline)));
            }

            @Override
            public @Nullable Object result(@Nullable Object value, NGridNode node) {
                // A call without a codec returns only deliveries that the caller passed in, which are already
                // wrapped.
                return policy.needsCodec() ? wrapDeliveries(value, node) : value;
            }
        };
        AsyncCall call = new AsyncCall(nodes, body, timeout);
        if (changesData(method)) {
            target.writes().add(call.result()); // the write may reach a node after its caller has failed
        }
        nodes.submit(call, null);
        return call.result();
    }

    @SuppressWarnings("unchecked")
    private static @Nullable Object[] withRecordedOptions(Method method, @Nullable Object[] args) {
        if (method.getName().equals("offerAll") && args.length == 2 && args[1] instanceof Function<?, ?> options) {
            args[1] = new RecordedOptions((Function<Object, OfferOptions>) options);
        }
        return args;
    }

    /** Maps and sets compare by content, as java.util requires. Queues and map value views compare by identity. */
    private @Nullable Object objectMethod(Object proxy, Method method, @Nullable Object[] args) throws Throwable {
        boolean comparesContents = isComparedByContents(proxy);
        return switch (method.getName()) {
            case "equals" ->
                proxy == args[0]
                        || (comparesContents
                                && isComparedByContents(args[0])
                                && Boolean.TRUE.equals(callBlocking(method, CallPolicy.RETRY, args)));
            case "hashCode" ->
                comparesContents ? callBlocking(method, CallPolicy.RETRY, args) : System.identityHashCode(proxy);
            default -> view ? callBlocking(method, CallPolicy.RETRY, args) : target.toString();
        };
    }

    private static boolean isComparedByContents(@Nullable Object object) {
        return object instanceof Map || object instanceof Set;
    }

    /** All services in a container use one cluster, so proxies with the same name refer to the same queue. */
    private void rejectSelf(@Nullable Object elements) {
        if (!view
                && elements instanceof DistributedQueue<?>
                && Proxy.isProxyClass(elements.getClass())
                && Proxy.getInvocationHandler(elements) instanceof RetryingInvocationHandler other
                && other.nodes == nodes
                && other.target.name().equals(target.name())) {
            throw new IllegalArgumentException("queue " + target.name() + " cannot be moved or added to itself");
        }
    }

    private @Nullable Object callBlocking(Method method, CallPolicy policy, @Nullable Object[] args) throws Throwable {
        long deadline = System.nanoTime() + timeoutNanos(method, policy, args);
        boolean interruptible = List.of(method.getExceptionTypes()).contains(InterruptedException.class);
        boolean interrupted = false;
        NGridNode failed = null;
        try {
            while (true) {
                NGridNode node;
                List<Codec<?>> codecs;
                try {
                    node = nodes.await(failed, deadline);
                    codecs = awaitCodecs(node, policy, deadline);
                } catch (InterruptedException e) { // nothing has been sent
                    if (interruptible) {
                        throw e;
                    }
                    interrupted = true;
                    continue;
                }
                try {
                    Object result = invokeOn(node, method, withRemainingTimeout(method, policy, args, deadline));
                    return SharedTopic.class.isAssignableFrom(method.getDeclaringClass())
                            ? wrapSubscription(result, node)
                            : wrapResult(result, node, args);
                } catch (NotExecutedException e) {
                    if (!isNodeClosed(e) || !policy.allowsRetry()) {
                        throw e;
                    }
                    failed = node;
                    if (interruptible && !policy.hasTimeoutParameter()) { // put and take: only each attempt is bounded
                        deadline = System.nanoTime() + nodes.operationTimeoutNanos();
                    }
                } finally {
                    Reference.reachabilityFence(codecs);
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private List<Codec<?>> awaitCodecs(NGridNode node, CallPolicy policy, long deadline) throws InterruptedException {
        return policy.needsCodec() ? target.awaitCodecs(node, deadline) : List.of();
    }

    @SuppressWarnings("unchecked")
    private @Nullable Object wrapResult(@Nullable Object result, NGridNode node, @Nullable Object[] args) {
        if (!(result instanceof MapSubscription first)) {
            return wrapDeliveries(result, node);
        }
        MapListener<Object, Object> listener = (MapListener<Object, Object>) Objects.requireNonNull(args[0]);
        MapSubscription subscription = new RebindingSubscription(first, node, target, nodes, listener, subscriptions);
        if (released) { // the service was released while the listener was being added
            subscription.close();
        }
        return subscription;
    }

    private @Nullable Object wrapSubscription(@Nullable Object result, NGridNode node) {
        Object wrapped = result;
        if (result instanceof DistributedQueue<?> queue) {
            wrapped = topicSubscriptions().durable(queue.name());
        } else if (result instanceof TemporaryQueue<?> queue) {
            wrapped = topicSubscriptions().temporary(queue, node);
        }
        if (released && wrapped != result) { // the service was released during the subscription
            release();
        }
        return wrapped;
    }

    /** Returns the subscriptions that were made through this proxy, which must represent a topic. */
    synchronized TopicSubscriptions topicSubscriptions() {
        TopicSubscriptions current = topicSubscriptions;
        if (current == null) {
            current = new TopicSubscriptions((OpenObject<?>) target, nodes);
            topicSubscriptions = current;
        }
        return current;
    }

    boolean hasListeners() {
        TopicSubscriptions ofTopic = topicSubscriptions;
        return !subscriptions.isEmpty()
                || entries.isUsed()
                || nodes.workers().hasAny(target)
                || (ofTopic != null && ofTopic.isInUse());
    }

    /** Closes the held entries, subscriptions and workers of a bundle that no longer uses the service. */
    void release() {
        released = true;
        entries.release();
        subscriptions.forEach(MapSubscription::close);
        nodes.workers().close(target::equals);
        TopicSubscriptions ofTopic = topicSubscriptions;
        if (ofTopic != null) {
            ofTopic.release();
        }
    }

    /** Wraps deliveries so that they survive node restarts too. */
    private @Nullable Object wrapDeliveries(@Nullable Object result, NGridNode node) {
        if (result instanceof Optional<?> optional) {
            return optional.map(value -> wrapDeliveries(value, node));
        } else if (result instanceof Delivery<?> delivery && !(delivery instanceof RebindingDelivery)) {
            return new RebindingDelivery<>(delivery, node, target, nodes);
        } else if (result instanceof List<?> list && !list.isEmpty() && list.getFirst() instanceof Delivery<?>) {
            return list.stream().map(value -> wrapDeliveries(value, node)).toList();
        }
        return result;
    }

    /** Invokes the method, and retries if it failed because the cluster's settings differ from the cached ones. */
    private @Nullable Object invokeOn(NGridNode node, Method method, @Nullable Object[] args) throws Throwable {
        try {
            return args.length == 2 && args[1] instanceof RecordedOptions options
                    ? method.invoke(target.resolve(node), args[0], options.forAttempt())
                    : method.invoke(target.resolve(node), args);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof ConfigurationException && target.refreshFrom(node)) {
                return invokeOn(node, method, args);
            }
            throw e.getCause() instanceof ConfigurationException rejection
                    ? target.explain(rejection)
                    : Objects.requireNonNull(e.getCause());
        }
    }

    /** Whether a call failed because its node closed, including while the queue or map was being created. */
    static boolean isNodeClosed(Throwable error) {
        return error instanceof NodeClosedException
                || error instanceof NotExecutedException && error.getCause() instanceof NodeClosedException;
    }

    private Object view(Method method) {
        Class<?> type = method.getReturnType();
        CallTarget viewTarget = new CallTarget() {
            @Override
            public Object resolve(NGridNode node) {
                try {
                    return Objects.requireNonNull(method.invoke(target.resolve(node)));
                } catch (InvocationTargetException e) {
                    if (e.getCause() instanceof RuntimeException error) {
                        throw error;
                    }
                    throw new IllegalStateException(method + " failed", e.getCause());
                } catch (IllegalAccessException e) {
                    throw new IllegalStateException(method + " is not accessible", e);
                }
            }

            @Override
            public List<Codec<?>> awaitCodecs(NGridNode node, long deadlineNanos) throws InterruptedException {
                return target.awaitCodecs(node, deadlineNanos);
            }

            @Override
            public String name() {
                return target.name();
            }

            @Override
            public boolean refreshFrom(NGridNode node) {
                return target.refreshFrom(node);
            }
        };
        return Proxy.newProxyInstance(
                RetryingInvocationHandler.class.getClassLoader(),
                new Class<?>[] {type},
                new RetryingInvocationHandler(viewTarget, nodes, true));
    }

    private long timeoutNanos(Method method, CallPolicy policy, @Nullable Object[] args) {
        if (!policy.hasTimeoutParameter()) {
            return policy == CallPolicy.NO_WAIT ? 0 : nodes.operationTimeoutNanos();
        }
        int index = policy.timeoutIndex(method);
        Object timeout = Objects.requireNonNull(args[index]);
        if (timeout instanceof Duration duration) {
            return duration.isNegative() ? 0 : duration.compareTo(MAX_TIMEOUT) > 0 ? FOREVER : duration.toNanos();
        }
        long nanos = ((TimeUnit) timeout).toNanos((Long) Objects.requireNonNull(args[index - 1]));
        return Math.clamp(nanos, 0, FOREVER); // either extreme would overflow the deadline
    }

    /** Returns the arguments with the timeout replaced by the time that remains until the deadline. */
    private static @Nullable Object[] withRemainingTimeout(
            Method method, CallPolicy policy, @Nullable Object[] args, long deadline) {
        if (!policy.hasTimeoutParameter()) {
            return args;
        }
        int index = policy.timeoutIndex(method);
        long remainingNanos = Math.max(0, deadline - System.nanoTime());
        @Nullable Object[] updated = args.clone();
        if (args[index] instanceof Duration) {
            updated[index] = Duration.ofNanos(remainingNanos);
        } else {
            updated[index - 1] = remainingNanos;
            updated[index] = TimeUnit.NANOSECONDS;
        }
        return updated;
    }
}
