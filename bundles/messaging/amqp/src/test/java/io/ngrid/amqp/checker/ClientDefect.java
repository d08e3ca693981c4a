package io.ngrid.amqp.checker;

import jakarta.jms.ConnectionFactory;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/** A plant that changes the calls of a client's connections, sessions, producers and consumers. */
interface ClientDefect extends Plant {
    @Nullable
    Object call(Object target, Method method, Object[] arguments) throws Throwable;

    @Override
    default ConnectionFactory factory(Client client, String addresses, Scenario scenario) {
        return wrap(ConnectionFactory.class, client.factory(addresses, scenario));
    }

    private <T> T wrap(Class<T> type, Object target) {
        return Reflection.proxy(type, (method, arguments) -> {
            Object result = call(target, method, arguments);
            return result instanceof AutoCloseable ? wrap(method.getReturnType(), result) : result;
        });
    }
}
