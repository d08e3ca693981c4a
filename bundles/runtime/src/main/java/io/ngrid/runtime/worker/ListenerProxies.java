package io.ngrid.runtime.worker;

import io.ngrid.api.BatchListener;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.QueueListener;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Selects the method through which a worker calls a Spring proxy. The proxy passes a default method on to its target, whose own call of the
 * handler would then have no advice, such as a transaction. Spring's types are known by name, because applications use it without the starter too.
 *
 * @since 1.13
 */
public final class ListenerProxies {
    /** Lets a framework check a proxy, and report its {@link ListenerRuns}. */
    @FunctionalInterface
    public interface Inspector {
        /**
         * Prepares a proxy for a worker. It can be called repeatedly.
         *
         * @param proxy the proxy
         * @param handler the method that the worker calls
         * @param source identifies the listener in an error message
         * @return the proxy, or an equivalent one
         */
        Object inspect(Object proxy, Method handler, String source);
    }

    private static volatile Inspector inspector = (proxy, handler, source) -> proxy;

    private ListenerProxies() {}

    /**
     * Replaces the inspector.
     *
     * @param framework applies to the workers that start later
     */
    public static void setInspector(Inspector framework) {
        inspector = framework;
    }

    /**
     * Returns the listener that a worker must call.
     *
     * @param listener the application's listener
     * @param source identifies it in an error message
     * @param <E> the type of the elements
     * @return the argument, unless that is a proxy
     * @throws ConfigurationException if the proxy cannot pass elements to its target safely
     */
    public static <E> QueueListener<E> resolve(QueueListener<E> listener, String source) {
        if (!isProxy(listener.getClass())) {
            return listener;
        }
        Class<?> target = targetOf(listener);
        for (Class<?> kind : List.of(BatchListener.class, DeliveryListener.class)) {
            if (kind.isAssignableFrom(target) && !kind.isInstance(listener)) {
                throw new ConfigurationException(source + " has a proxy that hides the interface " + kind.getName()
                        + " of " + target.getName() + "; add that interface to the proxy, or proxy the class");
            }
        }
        Method handler = handlerOf(listener, target);
        requireProxied(listener, handler.getName(), source, handler.getParameterTypes());
        if (Stream.of(target.getAnnotations(), handler.getAnnotations())
                .flatMap(Stream::of)
                .anyMatch(each ->
                        each.annotationType().getName().equals("org.springframework.scheduling.annotation.Async"))) {
            throw asynchronous(source, target);
        }
        @SuppressWarnings("unchecked")
        QueueListener<E> proxy = (QueueListener<E>) inspector.inspect(listener, handler, source);
        if (proxy instanceof BatchListener<E> batches) {
            return (BatchListener<E>) batches::onBatch;
        }
        return handler.getName().equals("onElement") ? proxy::onElement : proxy;
    }

    /**
     * Refuses a final method, which would run on the proxy instead of its target, without advice and with empty fields.
     *
     * @param listener the listener, which need not be a proxy
     * @param name the name of a method of its interface
     * @param source identifies the listener in the error message
     * @param parameters the types of the method's parameters
     */
    public static void requireProxied(QueueListener<?> listener, String name, String source, Class<?>... parameters) {
        Class<?> type = listener.getClass();
        if (!isProxy(type)) {
            return;
        }
        // The method with the erased parameter is only the compiler's bridge to the application's.
        boolean hidden = Stream.of(type.getMethods())
                .filter(method -> method.getName().equals(name) && method.getParameterCount() == parameters.length)
                .anyMatch(method -> Modifier.isFinal(method.getModifiers()) && !isProxy(method.getDeclaringClass()));
        if (hidden) {
            throw new ConfigurationException(source + " has a proxy that hides the method " + name + " of "
                    + type.getSuperclass().getName() + "; remove the modifier final from that method");
        }
    }

    /**
     * Describes a listener whose proxy returns at once, so that an element would be acknowledged even if the method fails.
     *
     * @param source identifies the listener
     * @param listener its class
     * @return the refusal
     */
    public static ConfigurationException asynchronous(String source, Class<?> listener) {
        return new ConfigurationException(
                source + " has a listener with @Async, which would lose the elements that fail; remove it from "
                        + listener.getName() + ", and set the worker's concurrency");
    }

    private static Method handlerOf(QueueListener<?> proxy, Class<?> target) {
        try {
            if (proxy instanceof BatchListener) {
                return (BatchListener.class.isAssignableFrom(target) ? target : BatchListener.class)
                        .getMethod("onBatch", List.class);
            }
            Class<?> type = QueueListener.class.isAssignableFrom(target) ? target : QueueListener.class;
            Method onDelivery = type.getMethod("onDelivery", Delivery.class);
            // A lazy proxy may know only an abstract type of its target, whose class can still override the method.
            return onDelivery.getDeclaringClass() == QueueListener.class && !Modifier.isAbstract(type.getModifiers())
                    ? type.getMethod("onElement", Object.class)
                    : onDelivery;
        } catch (NoSuchMethodException e) {
            throw new AssertionError(e);
        }
    }

    private static Class<?> targetOf(Object proxy) {
        Class<?> type = proxy.getClass();
        Class<?> decorating = interfaceOf(type, "org.springframework.core.DecoratingProxy");
        if (decorating != null) {
            try {
                type = (Class<?>) decorating.getMethod("getDecoratedClass").invoke(proxy);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("cannot find the target of " + type.getName(), e);
            }
        }
        while (isProxy(type)) {
            type = type.getSuperclass();
        }
        return type;
    }

    private static boolean isProxy(Class<?> type) {
        return !type.isInterface() && interfaceOf(type, "org.springframework.aop.SpringProxy") != null;
    }

    private static @Nullable Class<?> interfaceOf(Class<?> type, String name) {
        return Stream.of(type.getInterfaces())
                .filter(each -> each.getName().equals(name))
                .findFirst()
                .orElse(null);
    }
}
