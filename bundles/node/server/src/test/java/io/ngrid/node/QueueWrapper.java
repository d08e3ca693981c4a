package io.ngrid.node;

import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedQueue;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An application's wrapper of a queue or a delivery. It forwards the calls, and implements only the public interface. */
final class QueueWrapper implements InvocationHandler {
    private final Object target;
    private final boolean wrapsDeliveries;

    private QueueWrapper(Object target, boolean wrapsDeliveries) {
        this.target = target;
        this.wrapsDeliveries = wrapsDeliveries;
    }

    @SuppressWarnings("unchecked") // the proxy has the elements of its target
    static <E> DistributedQueue<E> around(DistributedQueue<E> queue, boolean wrapsDeliveries) {
        return new QueueWrapper(queue, wrapsDeliveries).as(DistributedQueue.class);
    }

    private <T> T as(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, this));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        if (method.getName().equals("consume")) { // a forwarded call would start the worker on the target
            return InvocationHandler.invokeDefault(proxy, method, arguments);
        }
        try {
            Object result = method.invoke(
                    target,
                    Stream.ofNullable(arguments)
                            .flatMap(Stream::of)
                            .map(QueueWrapper::unwrap)
                            .toArray());
            return wrapsDeliveries ? wrap(result) : result;
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private static @Nullable Object wrap(@Nullable Object value) {
        return switch (value) {
            case Delivery<?> delivery -> new QueueWrapper(delivery, true).as(Delivery.class);
            case List<?> list -> list.stream().map(QueueWrapper::wrap).toList();
            case Optional<?> optional -> optional.map(QueueWrapper::wrap);
            case CompletableFuture<?> future -> future.thenApply(QueueWrapper::wrap);
            case null, default -> value;
        };
    }

    private static @Nullable Object unwrap(@Nullable Object value) {
        return switch (value) {
            case Proxy proxy when Proxy.getInvocationHandler(proxy) instanceof QueueWrapper wrapper -> wrapper.target;
            case Collection<?> all -> all.stream().map(QueueWrapper::unwrap).toList();
            case null, default -> value;
        };
    }
}
