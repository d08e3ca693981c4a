package io.ngrid.amqp;

import io.ngrid.api.NGridNode;
import io.ngrid.spi.gateway.GatewayHost;
import io.ngrid.spi.gateway.GatewayNode;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.function.UnaryOperator;

/** Changes what a real node tells the server. */
public final class Intercepted {
    private Intercepted() {}

    /** Returns a node that changes each result of one method of {@link GatewayNode}. */
    public static NGridNode node(NGridNode node, String name, UnaryOperator<Object> change) {
        GatewayNode gateway = ((GatewayHost) node).gateway();
        Class<?>[] types = {GatewayNode.class, GatewayHost.class};
        return (NGridNode) Proxy.newProxyInstance(
                Intercepted.class.getClassLoader(), types, (proxy, method, arguments) -> {
                    try {
                        return switch (method.getName()) {
                            case "gateway" -> proxy;
                            case "equals" -> System.identityHashCode(proxy) == System.identityHashCode(arguments[0]);
                            default -> {
                                Object result = method.invoke(gateway, arguments);
                                yield method.getName().equals(name) ? change.apply(result) : result;
                            }
                        };
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }
}
