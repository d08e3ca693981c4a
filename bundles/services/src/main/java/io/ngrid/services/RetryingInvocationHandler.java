package io.ngrid.services;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.MapListener;
import io.ngrid.api.MapSubscription;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.QueueConsumer;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A queue or map that outlives its node: a call goes to the node of the moment, waits within its time-out while there is
 * none, and is made again on the next one if a node closed without executing it. Every other outcome is the caller's.
 *
 * <p>An {@link InvocationHandler}, because the eighty-odd methods of both interfaces differ in nothing that matters here
 * but time-out, interruption and asynchrony, which their signatures tell.
 */
final class RetryingInvocationHandler implements InvocationHandler {
    /** More than one operation each, or elements handed to the caller on the way: a part may have been done. */
    private static final Set<String> NOT_REPEATED = Set.of(
            "addAll", "drainTo", "forEach", "putAll", "redrive", "removeAll", "removeIf", "replaceAll", "retainAll");

    /** Live views of a map: they outlive the node as the map does. */
    private static final Set<String> VIEWS = Set.of("keySet", "values", "entrySet");

    /** Of a queue: both would never end with the queue itself. */
    private static final Set<String> TAKES_OTHERS = Set.of("addAll", "drainTo");

    /** Of a queue: has a lease behind its time-out. */
    private static final Set<String> LENDS = Set.of("receive");

    /** Of a queue, a delivery and a map: the time at their end is no time-out. */
    private static final Set<String> TELLS_TIMES =
            Set.of("offerDelayed", "offering", "nack", "release", "extend", "extendAsync", "put");

    private static final long FOREVER = Long.MAX_VALUE / 2;
    private static final Duration LONGEST = Duration.ofNanos(FOREVER);

    private final Target target;
    private final CurrentNode nodes;
    private final boolean view;
    private final Map<String, Object> views = new ConcurrentHashMap<>();
    private final Set<LastingSubscription> subscriptions = ConcurrentHashMap.newKeySet();
    private volatile boolean released;

    RetryingInvocationHandler(Target target, CurrentNode nodes) {
        this(target, nodes, false);
    }

    private RetryingInvocationHandler(Target target, CurrentNode nodes, boolean view) {
        this.target = target;
        this.nodes = nodes;
        this.view = view;
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, @Nullable Object @Nullable [] arguments)
            throws Throwable {
        @Nullable Object[] args = arguments == null ? new Object[0] : arguments;
        if (method.getDeclaringClass() == Object.class) {
            return objectMethod(proxy, method, args);
        }
        if (args.length == 0 && method.getName().equals("name")) {
            return target.name();
        }
        if (args.length == 0 && VIEWS.contains(method.getName())) {
            return views.computeIfAbsent(method.getName(), name -> view(method));
        }
        if (args.length == 2
                && args[0] instanceof QueueConsumer worker
                && method.getName().equals("closeOnBundleStop")) {
            nodes.workers().add(worker, target);
            if (released) {
                worker.close();
            }
            return null;
        }
        if (released && method.getReturnType() == MapSubscription.class) {
            throw new IllegalStateException(
                    "cannot add a listener: the service of " + target + " was released; get the service again");
        }
        if (TAKES_OTHERS.contains(method.getName())) {
            refuseItself(args[0]);
        }
        if (method.getReturnType() == CompletableFuture.class || hasOwnTimeout(method)) {
            for (Object argument : args) {
                Objects.requireNonNull(argument);
            }
        }
        if (method.getReturnType() == CompletableFuture.class) {
            AsyncCall call = new AsyncCall(
                    nodes,
                    node -> (CompletableFuture<?>) Objects.requireNonNull(made(node, method, args)),
                    timeout(method, args));
            nodes.submit(call, null);
            return call.result();
        }
        return waiting(method, args);
    }

    /** Maps and sets are compared by what they hold, as java.util says; queues, and the values of a map, by identity. */
    private @Nullable Object objectMethod(Object proxy, Method method, @Nullable Object[] args) throws Throwable {
        boolean comparesContents = isComparedByContents(proxy);
        return switch (method.getName()) {
            case "equals" ->
                proxy == args[0]
                        || (comparesContents
                                && isComparedByContents(args[0])
                                && Boolean.TRUE.equals(waiting(method, args)));
            case "hashCode" -> comparesContents ? waiting(method, args) : System.identityHashCode(proxy);
            default -> view ? waiting(method, args) : target.toString();
        };
    }

    private static boolean isComparedByContents(@Nullable Object object) {
        return object instanceof Map || object instanceof Set;
    }

    /** Services of one container are of one cluster: those of one name are the same queue, whichever bundle has them. */
    private void refuseItself(@Nullable Object elements) {
        if (!view
                && elements instanceof DistributedQueue<?>
                && Proxy.isProxyClass(elements.getClass())
                && Proxy.getInvocationHandler(elements) instanceof RetryingInvocationHandler other
                && other.nodes == nodes
                && other.target.name().equals(target.name())) {
            throw new IllegalArgumentException("queue " + target.name() + " cannot be moved or added to itself");
        }
    }

    private @Nullable Object waiting(Method method, @Nullable Object[] args) throws Throwable {
        long deadline = System.nanoTime() + timeout(method, args);
        boolean interruptible = List.of(method.getExceptionTypes()).contains(InterruptedException.class);
        boolean interrupted = false;
        NGridNode failed = null;
        try {
            while (true) {
                NGridNode node;
                try {
                    node = nodes.await(failed, deadline);
                } catch (InterruptedException e) { // nothing has been sent
                    if (interruptible) {
                        throw e;
                    }
                    interrupted = true;
                    continue;
                }
                try {
                    return lasting(made(node, method, withRemaining(method, args, deadline)), node, args);
                } catch (NotExecutedException e) {
                    if (!closed(e) || NOT_REPEATED.contains(method.getName())) {
                        throw e;
                    }
                    failed = node;
                    if (interruptible && !hasOwnTimeout(method)) { // put and take: only each attempt is bounded
                        deadline = System.nanoTime() + nodes.operationTimeoutNanos();
                    }
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @SuppressWarnings("unchecked")
    private @Nullable Object lasting(@Nullable Object result, NGridNode node, @Nullable Object[] args) {
        if (!(result instanceof MapSubscription first)) {
            return lasting(result);
        }
        MapListener<Object, Object> listener = (MapListener<Object, Object>) Objects.requireNonNull(args[0]);
        MapSubscription subscription = new LastingSubscription(first, node, target, nodes, listener, subscriptions);
        if (released) { // while the listener was being added
            subscription.close();
        }
        return subscription;
    }

    boolean hasListeners() {
        return !subscriptions.isEmpty() || nodes.workers().hasAny(target);
    }

    /** Closes the subscriptions and workers of a bundle that no longer uses the service. */
    void release() {
        released = true;
        subscriptions.forEach(MapSubscription::close);
        nodes.workers().close(target::equals);
    }

    /** Deliveries outlive the node too. */
    private @Nullable Object lasting(@Nullable Object result) {
        if (result instanceof Optional<?> optional) {
            return optional.map(this::lasting);
        } else if (result instanceof Delivery<?> delivery) {
            return new LastingDelivery<>(delivery, target, nodes);
        } else if (result instanceof List<?> list && !list.isEmpty() && list.get(0) instanceof Delivery<?>) {
            return list.stream().map(this::lasting).toList();
        }
        return result;
    }

    /** Makes a call; once more if the settings turn out to be others than the file's. */
    private @Nullable Object made(NGridNode node, Method method, @Nullable Object[] args) throws Throwable {
        try {
            return method.invoke(target.on(node), args);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof ConfigurationException && target.learn(node)) {
                return made(node, method, args);
            }
            throw Objects.requireNonNull(e.getCause());
        }
    }

    /** Whether a call failed because its node closed, be it only before the queue or map was created. */
    static boolean closed(Throwable trouble) {
        return trouble instanceof NodeClosedException
                || trouble instanceof NotExecutedException && trouble.getCause() instanceof NodeClosedException;
    }

    private Object view(Method method) {
        Class<?> type = method.getReturnType();
        Target set = new Target() {
            @Override
            public Object on(NGridNode node) {
                try {
                    return Objects.requireNonNull(method.invoke(target.on(node)));
                } catch (InvocationTargetException e) {
                    if (e.getCause() instanceof RuntimeException trouble) {
                        throw trouble;
                    }
                    throw new IllegalStateException(method + " failed", e.getCause());
                } catch (IllegalAccessException e) {
                    throw new IllegalStateException(method + " is not accessible", e);
                }
            }

            @Override
            public String name() {
                return target.name();
            }

            @Override
            public boolean learn(NGridNode node) {
                return target.learn(node);
            }
        };
        return Proxy.newProxyInstance(
                RetryingInvocationHandler.class.getClassLoader(),
                new Class<?>[] {type},
                new RetryingInvocationHandler(set, nodes, true));
    }

    /** The call's own time-out, or that of operations. */
    private long timeout(Method method, @Nullable Object[] args) {
        if (method.getName().equals("getLocal")) { // never waits
            return 0;
        }
        int own = ownTimeout(method);
        if (own >= 0 && args[own] instanceof Duration duration) {
            return duration.isNegative() ? 0 : duration.compareTo(LONGEST) > 0 ? FOREVER : duration.toNanos();
        }
        if (own >= 1 && args[own] instanceof TimeUnit unit && args[own - 1] instanceof Long time) {
            return Math.min(unit.toNanos(time), FOREVER);
        }
        return nodes.operationTimeoutNanos();
    }

    private static boolean hasOwnTimeout(Method method) {
        return ownTimeout(method) >= 0;
    }

    /** Position of the Duration or TimeUnit that says how long a call may wait, or -1. Leases and delays are none. */
    private static int ownTimeout(Method method) {
        Class<?>[] types = method.getParameterTypes();
        int last = types.length - 1;
        if (LENDS.contains(method.getName())) {
            return last - 1; // before the lease
        }
        boolean ends = last >= 0 && (types[last] == Duration.class || types[last] == TimeUnit.class);
        return ends && !TELLS_TIMES.contains(method.getName()) ? last : -1;
    }

    /** The arguments, with a time-out less what has passed of it. */
    private static @Nullable Object[] withRemaining(Method method, @Nullable Object[] args, long deadline) {
        if (!hasOwnTimeout(method)) {
            return args;
        }
        int own = ownTimeout(method);
        Class<?>[] types = method.getParameterTypes();
        @Nullable Object[] rest = args.clone();
        long left = Math.max(0, deadline - System.nanoTime());
        rest[own] = types[own] == Duration.class ? Duration.ofNanos(left) : TimeUnit.NANOSECONDS;
        if (types[own] == TimeUnit.class) {
            rest[own - 1] = left;
        }
        return rest;
    }
}
