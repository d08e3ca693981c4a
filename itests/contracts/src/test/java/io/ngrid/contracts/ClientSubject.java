package io.ngrid.contracts;

import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.Grid;
import io.ngrid.api.NGridClient;
import io.ngrid.api.NGridNode;
import io.ngrid.api.SharedMap;
import io.ngrid.api.SharedTopic;
import io.ngrid.node.remote.RemoteGrid;
import io.ngrid.testkit.Timeouts;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A client in the types of a node, so that the same cases run on it. The calls of the shared types go to the client. The others, with which a case
 * prepares or observes its objects, go to its relay.
 */
final class ClientSubject implements Subject, AutoCloseable {
    private static final Map<Class<?>, Class<?>> SHARED_TYPES = Map.of(
            NGridNode.class,
            Grid.class,
            DistributedMap.class,
            SharedMap.class,
            DistributedTopic.class,
            SharedTopic.class);

    private final Container relay;
    private @Nullable NGridClient client;

    ClientSubject(Container relay) {
        this.relay = relay;
    }

    /** Whether a case checks only what a client can do. */
    static boolean canRun(Method test) {
        List<String> claimed = Api.claimedBy(test);
        return !test.getAnnotation(Case.class).closesNode()
                && !test.getAnnotation(Case.class).changesSettings()
                && Stream.of(Api.values())
                        .allMatch(api -> api.methods()
                                .filter(method -> claimed.contains(api.signature(method)))
                                .allMatch(method -> api != Api.HELD_ENTRY && inSharedType(api.type, method) != null));
    }

    private static @Nullable Method inSharedType(Class<?> type, Method method) {
        try {
            return SHARED_TYPES.getOrDefault(type, type).getMethod(method.getName(), method.getParameterTypes());
        } catch (NoSuchMethodException _) {
            return null;
        }
    }

    @Override
    public NGridNode node() {
        if (client == null) {
            client = RemoteGrid.connect("contracts", new DirectDialer(relay::plain), Timeouts.HANG, Timeouts.HANG);
        }
        return (NGridNode) combined(NGridNode.class, client, relay::plain);
    }

    private static Object combined(Class<?> type, Object shared, Callable<Object> onNode) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> {
            Method own = method.getDeclaringClass() == Object.class ? method : inSharedType(type, method);
            try {
                if (own == null) {
                    return method.invoke(onNode.call(), arguments);
                }
                Object result = own.invoke(shared, arguments);
                Class<?> nodeType = result instanceof SharedMap
                        ? DistributedMap.class
                        : result instanceof SharedTopic ? DistributedTopic.class : null;
                return nodeType == null || type != NGridNode.class
                        ? result
                        : combined(nodeType, result, () -> method.invoke(onNode.call(), arguments));
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
    }

    @Override
    public void restart() {
        close();
    }

    @Override
    public void close() {
        if (client != null) {
            client.close();
            client = null;
        }
    }
}
