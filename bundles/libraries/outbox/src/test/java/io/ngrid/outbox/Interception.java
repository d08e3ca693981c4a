package io.ngrid.outbox;

import io.ngrid.api.NGridNode;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.Statement;
import java.util.concurrent.Callable;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Lets a test fail or delay a relay's calls, before or after they take effect. */
interface Interception {
    @Nullable
    Object around(String method, Callable<@Nullable Object> call) throws Exception;

    /** Intercepts the atomic operations. */
    static NGridNode of(NGridNode node, Interception steps) {
        return proxy(
                NGridNode.class,
                node,
                (method, call) -> method.equals("atomically") ? steps.around(method, call) : call.call());
    }

    /** Intercepts {@code executeQuery} and {@code executeUpdate}. */
    static DataSource of(DataSource source, Interception statements) {
        Interception executions =
                (method, call) -> method.startsWith("execute") ? statements.around(method, call) : call.call();
        Interception connections = (method, call) -> {
            Object result = call.call();
            if (result instanceof PreparedStatement prepared) {
                return proxy(PreparedStatement.class, prepared, executions);
            }
            return result instanceof Statement statement ? proxy(Statement.class, statement, executions) : result;
        };
        return proxy(DataSource.class, source, (method, call) -> {
            Object result = call.call();
            return result instanceof Connection connection ? proxy(Connection.class, connection, connections) : result;
        });
    }

    private static <T> T proxy(Class<T> type, Object target, Interception interception) {
        return type.cast(Proxy.newProxyInstance(
                Interception.class.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> interception.around(method.getName(), () -> {
                    try {
                        return method.invoke(target, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause() instanceof Exception cause ? cause : e;
                    }
                })));
    }
}
