package io.ngrid.jms.backlog;

import static java.util.Objects.requireNonNull;

import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.InvalidClientIDException;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageEOFException;
import jakarta.jms.MessageProducer;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Session;
import jakarta.jms.StreamMessage;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import jakarta.jms.TextMessage;
import jakarta.jms.Topic;
import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An object of the broker's own client. That client has a separate class loader, and either {@code javax.jms} or another copy of
 * {@code jakarta.jms}, so it is called by reflection, or through a {@linkplain #as view} with this program's JMS interfaces.
 */
final class Foreign implements InvocationHandler {
    private static final List<Class<?>> VIEWS = List.of(
            ConnectionFactory.class,
            Connection.class,
            Session.class,
            MessageConsumer.class,
            MessageProducer.class,
            QueueBrowser.class,
            Destination.class,
            Queue.class,
            Topic.class,
            TemporaryQueue.class,
            TemporaryTopic.class,
            Message.class,
            BytesMessage.class,
            MapMessage.class,
            ObjectMessage.class,
            StreamMessage.class,
            TextMessage.class);

    private static final ClassValue<Map<String, List<Method>>> METHODS = new ClassValue<>() {
        @Override
        protected Map<String, List<Method>> computeValue(Class<?> type) {
            return Stream.of(type.getMethods()).collect(Collectors.groupingBy(Method::getName));
        }
    };

    private static final ClassValue<Class<?>[]> INTERFACES = new ClassValue<>() {
        @Override
        protected Class<?>[] computeValue(Class<?> type) {
            return VIEWS.stream().filter(view -> corresponds(type, view)).toArray(Class<?>[]::new);
        }
    };

    private final Object target;

    /** @param target an object, a view of one, or a class whose static methods are meant */
    Foreign(Object target) {
        this.target = unwrap(target);
    }

    /** Returns a view that has all JMS interfaces of the object. */
    <T> T as(Class<T> type) {
        return type.cast(
                Proxy.newProxyInstance(Foreign.class.getClassLoader(), INTERFACES.get(target.getClass()), this));
    }

    /** Calls a method that returns another object of the client. */
    Foreign get(String method, @Nullable Object... arguments) throws JMSException {
        return new Foreign(requireNonNull(call(method, arguments), method));
    }

    <T> T value(Class<T> type, String method) throws JMSException {
        return type.cast(requireNonNull(call(method), method));
    }

    @Nullable
    Object call(String name, @Nullable Object... arguments) throws JMSException {
        Object[] plain = new Object[arguments.length];
        for (int i = 0; i < plain.length; i++) {
            Object argument = arguments[i];
            if (argument != null) {
                plain[i] = unwrap(argument);
            }
        }
        Class<?> type = target instanceof Class<?> statics ? statics : target.getClass();
        try {
            for (Method method : METHODS.get(type).getOrDefault(name, List.of())) {
                if (accepts(method, plain)) {
                    method.setAccessible(true); // its class need not be public
                    return method.invoke(target, plain);
                }
            }
            throw new NoSuchMethodException(type.getName() + "." + name);
        } catch (InvocationTargetException e) {
            throw translate(e.getTargetException());
        } catch (ReflectiveOperationException e) {
            throw new JMSException("this version of the broker's client is not supported (" + e + ")");
        }
    }

    @Override
    public @Nullable Object invoke(Object view, Method method, Object @Nullable [] arguments) throws JMSException {
        Object result = arguments == null ? call(method.getName()) : call(method.getName(), arguments);
        return result != null && VIEWS.contains(method.getReturnType())
                ? new Foreign(result).as(method.getReturnType())
                : result;
    }

    private static Object unwrap(Object object) {
        Object handler = Proxy.isProxyClass(object.getClass()) ? Proxy.getInvocationHandler(object) : object;
        return handler instanceof Foreign foreign ? foreign.target : object;
    }

    private static boolean accepts(Method method, Object[] arguments) {
        MethodType boxed =
                MethodType.methodType(void.class, method.getParameterTypes()).wrap();
        return boxed.parameterCount() == arguments.length
                && IntStream.range(0, arguments.length)
                        .allMatch(i ->
                                arguments[i] == null || boxed.parameterType(i).isInstance(arguments[i]));
    }

    private static boolean corresponds(@Nullable Class<?> type, Class<?> jms) {
        return type != null
                && (type.getName().replace("javax.", "jakarta.").equals(jms.getName())
                        || corresponds(type.getSuperclass(), jms)
                        || Stream.of(type.getInterfaces()).anyMatch(each -> corresponds(each, jms)));
    }

    private static JMSException translate(Throwable failure) {
        Class<?> type = failure.getClass();
        String text = corresponds(type, JMSException.class) ? failure.getMessage() : failure.toString();
        if (corresponds(type, MessageEOFException.class)) {
            return new MessageEOFException(text);
        } else if (corresponds(type, JMSSecurityException.class)) {
            return new JMSSecurityException(text);
        }
        return corresponds(type, InvalidClientIDException.class)
                ? new InvalidClientIDException(text)
                : new JMSException(text);
    }
}
