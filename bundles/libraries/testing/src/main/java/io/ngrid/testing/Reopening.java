package io.ngrid.testing;

import io.ngrid.api.Codec;
import io.ngrid.api.DistributedLock;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.HeldEntry;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueAdmin;
import io.ngrid.node.client.ListenerHost;
import io.ngrid.node.schedule.Scheduler;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.gateway.GatewayHost;
import io.ngrid.spi.held.EntryOwner;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Keeps a handle usable across restarts, like an OSGi service: it repeats the call that returned the handle. */
final class Reopening implements InvocationHandler {
    private static final Set<Class<?>> HANDLES = Set.of(
            DistributedQueue.class,
            DistributedTopic.class,
            DistributedMap.class,
            DistributedLock.class,
            QueueAdmin.class);

    private interface Opener {
        Object open() throws Throwable;
    }

    private final Supplier<NGridNode> current;
    private final EntryOwner entries;
    private final Opener opener;

    /** The codec of a topic, which its subscriptions share. */
    private final @Nullable Codec<?> codec;

    /** A map returns the same view each time, because that of its values compares by identity. */
    private final Map<Method, Object> views = new ConcurrentHashMap<>();

    // Guarded by this.
    private @Nullable NGridNode openedOn;
    private @Nullable Object target;

    private Reopening(Supplier<NGridNode> current, EntryOwner entries, Opener opener, @Nullable Codec<?> codec) {
        this.entries = entries;
        this.codec = codec;
        this.current = current;
        this.opener = opener;
    }

    static NGridNode node(Supplier<NGridNode> current, EntryOwner entries) {
        Class<?>[] types = {
            NGridNode.class, GatewayHost.class, NodeAdmin.class, ListenerHost.class, Scheduler.Host.class
        };
        return (NGridNode) Proxy.newProxyInstance(
                GatewayHost.class.getClassLoader(), types, new Reopening(current, entries, current::get, null));
    }

    /** Whether a handle stems from another result of {@link #node} than the given one. */
    @SuppressWarnings("ReferenceEquality")
    static boolean isFromAnotherNode(Object handle, NGridNode node) {
        Reopening handler = of(handle);
        return handler != null && handler.current != Objects.requireNonNull(of(node)).current;
    }

    /** The object that has served the last call on a handle. */
    static @Nullable Object lastTarget(Object handle) {
        Reopening handler = of(handle);
        if (handler == null) {
            return handle;
        }
        synchronized (handler) {
            return handler.target;
        }
    }

    private static @Nullable Reopening of(@Nullable Object handle) {
        return handle instanceof Proxy && Proxy.getInvocationHandler(handle) instanceof Reopening handler
                ? handler
                : null;
    }

    private <T> T as(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, this));
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public @Nullable Object invoke(Object proxy, Method method, @Nullable Object @Nullable [] given) throws Throwable {
        @Nullable Object[] arguments = given == null ? new Object[0] : given;
        if (method.getDeclaringClass() == Object.class && !(proxy instanceof Map || proxy instanceof Set)) {
            return switch (method.getName()) {
                case "equals" -> proxy == arguments[0];
                case "hashCode" -> System.identityHashCode(proxy);
                default -> target().toString();
            };
        }
        if (method.isBridge() && proxy instanceof NGridNode) { // a method of Grid, whose return type the node narrows
            return InvocationHandler.invokeDefault(proxy, method, arguments);
        }
        if (method.getDeclaringClass() == NodeAdmin.class && method.getName().equals("attach")) {
            return true; // a restart closes the current node, but must not close its management
        }
        if (method.getReturnType() == HeldEntry.class) {
            return entries.hold((DistributedMap<?, ?>) proxy, arguments);
        }
        boolean isMapView = proxy instanceof Map && Collection.class.isAssignableFrom(method.getReturnType());
        if (!isMapView && !HANDLES.contains(method.getReturnType())) {
            return call(method, arguments);
        }
        Opener again = () -> Objects.requireNonNull(call(method, arguments));
        if (codec != null) { // subscribing again would undo a later change of the filter, or a deletion
            String name = ((DistributedQueue<?>) again.open()).name();
            Codec<?> shared = codec;
            again = () -> current.get().queue(name, shared);
        }
        boolean isTopic = method.getReturnType() == DistributedTopic.class;
        Reopening handle = new Reopening(current, entries, again, isTopic ? (Codec<?>) arguments[1] : null);
        var _ = handle.target(); // the call has its effect, or fails, now
        Object opened = handle.as(method.getReturnType());
        return isMapView ? views.computeIfAbsent(method, view -> opened) : opened;
    }

    private @Nullable Object call(Method method, @Nullable Object[] arguments) throws Throwable {
        @Nullable Object[] unwrapped = arguments.clone();
        for (int i = 0; i < unwrapped.length; i++) {
            Reopening handler = of(unwrapped[i]); // a queue must recognize itself, as in drainTo
            unwrapped[i] = handler == null ? unwrapped[i] : handler.target();
        }
        try {
            return method.invoke(target(), unwrapped);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private synchronized Object target() throws Throwable {
        NGridNode node = current.get();
        if (target == null || node != openedOn) {
            target = opener.open();
            openedOn = node;
        }
        return target;
    }
}
