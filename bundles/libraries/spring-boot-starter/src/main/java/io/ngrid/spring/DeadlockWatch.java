package io.ngrid.spring;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.ConnectionProxy;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Marks a transaction as rollback-only when MySQL, MariaDB or H2 has rolled it back, as after a deadlock. They begin another with the next
 * statement, and commit that one. Only the exception shows this, so the connection and its statements are wrapped.
 */
final class DeadlockWatch implements InvocationHandler {
    /** The deadlock of InnoDB, the write conflict of MariaDB, and the deadlock or write conflict of H2. A lock timeout undoes only its statement. */
    private static final Set<Integer> ROLLBACK_CODES = Set.of(1213, 1020, 40001);

    /** Spring has no public way to replace the connection of a transaction. */
    private static final Method SET_CONNECTION = Objects.requireNonNull(
            ReflectionUtils.findMethod(ConnectionHolder.class, "setConnection", Connection.class));

    static {
        ReflectionUtils.makeAccessible(SET_CONNECTION);
    }

    private final Object target;
    private final ConnectionHolder holder;

    private DeadlockWatch(Object target, ConnectionHolder holder) {
        this.target = target;
        this.holder = holder;
    }

    /** Applies until the holder's transaction ends. */
    static void install(ConnectionHolder holder) {
        Connection connection = holder.getConnection();
        if (!isInstalled(connection)) {
            ReflectionUtils.invokeMethod(SET_CONNECTION, holder, wrap(connection, ConnectionProxy.class, holder));
        }
    }

    private static boolean isInstalled(Connection connection) {
        return Proxy.isProxyClass(connection.getClass())
                && Proxy.getInvocationHandler(connection) instanceof DeadlockWatch;
    }

    /** The proxy keeps the driver's own interfaces, to which an application may cast. */
    private static Object wrap(Object target, Class<?> type, ConnectionHolder holder) {
        ClassLoader loader = DeadlockWatch.class.getClassLoader();
        Set<Class<?>> interfaces = ClassUtils.getAllInterfacesForClassAsSet(target.getClass(), loader);
        Class<?>[] visible = Stream.concat(Stream.of(type), interfaces.stream())
                .filter(each -> Modifier.isPublic(each.getModifiers()) && !each.isSealed())
                .distinct()
                .toArray(Class<?>[]::new);
        return Proxy.newProxyInstance(loader, visible, new DeadlockWatch(target, holder));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        if (method.getName().equals("getTargetConnection")) {
            return target;
        } else if (method.getName().equals("equals") && arguments != null) {
            return arguments[0] instanceof Proxy other && equals(Proxy.getInvocationHandler(other));
        }
        try {
            Object result = method.invoke(target, arguments);
            return result instanceof Statement && Statement.class.isAssignableFrom(method.getReturnType())
                    ? wrap(result, method.getReturnType(), holder)
                    : result;
        } catch (InvocationTargetException e) {
            if (e.getTargetException() instanceof SQLException failure) {
                for (Throwable each : failure) {
                    if (each instanceof SQLException cause && ROLLBACK_CODES.contains(cause.getErrorCode())) {
                        holder.setRollbackOnly();
                    }
                }
            }
            throw e.getTargetException();
        }
    }
}
