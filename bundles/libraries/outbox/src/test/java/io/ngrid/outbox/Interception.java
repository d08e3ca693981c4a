package io.ngrid.outbox;

import io.ngrid.api.Grid;
import io.ngrid.api.NGridNode;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Lets a test fail or delay a relay's calls, before or after they take effect. */
interface Interception {
    @Nullable
    Object around(String method, Callable<@Nullable Object> call) throws Exception;

    /** Hides what only a node has. */
    static Grid asGrid(NGridNode node) {
        return proxy(Grid.class, node, (_, call) -> call.call());
    }

    /** Intercepts the atomic operations. */
    static NGridNode of(NGridNode node, Interception steps) {
        return proxy(
                NGridNode.class,
                node,
                (method, call) -> method.equals("atomically") ? steps.around(method, call) : call.call());
    }

    /** Intercepts the execution of statements, and passes their SQL as the method. */
    static DataSource of(DataSource source, Interception statements) {
        Interception executions = (method, call) ->
                method.startsWith("execute ") ? statements.around(method.substring(8), call) : call.call();
        Interception connections = (method, call) -> {
            Object result = call.call();
            if (result instanceof PreparedStatement prepared) {
                return proxy(PreparedStatement.class, prepared, executions);
            }
            return result instanceof Statement statement ? proxy(Statement.class, statement, executions) : result;
        };
        return wrapping(source, connections);
    }

    static DataSource routing(Supplier<DataSource> target) {
        return proxy(DataSource.class, target, (method, call) -> target.get().getConnection());
    }

    static DataSource refusing(SQLException failure) {
        return proxy(DataSource.class, failure, (method, call) -> {
            throw failure;
        });
    }

    /** Makes the connections report another database. */
    static DataSource ofProduct(DataSource source, String product) {
        Interception metaData = (method, call) -> method.equals("getDatabaseProductName") ? product : call.call();
        Interception connections = (method, call) -> {
            Object result = call.call();
            return result instanceof DatabaseMetaData data ? proxy(DatabaseMetaData.class, data, metaData) : result;
        };
        return wrapping(source, connections);
    }

    private static DataSource wrapping(DataSource source, Interception connections) {
        return proxy(DataSource.class, source, (method, call) -> {
            Object result = call.call();
            return result instanceof Connection connection ? proxy(Connection.class, connection, connections) : result;
        });
    }

    private static String nameOf(String method, Object @Nullable [] arguments) {
        return method.startsWith("execute") ? "execute " + (arguments == null ? "" : arguments[0]) : method;
    }

    private static <T> T proxy(Class<T> type, Object target, Interception interception) {
        return type.cast(Proxy.newProxyInstance(
                Interception.class.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> interception.around(nameOf(method.getName(), arguments), () -> {
                    try {
                        return method.invoke(target, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause() instanceof Exception cause ? cause : e;
                    }
                })));
    }
}
