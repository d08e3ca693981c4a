package io.ngrid.amqp.consume;

import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryId;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Implements the few methods of a wide interface that a test needs. */
final class Stubs {
    /** The answer of a method without a result, or with the result null. */
    static final Object NOTHING = new Object();

    /** Runs the default implementation of a method, and fails the test if there is none. */
    static final Object DEFAULT = new Object();

    private Stubs() {}

    /** @param answers maps the name and the arguments of a method to its result */
    static <T> T of(Class<T> type, BiFunction<String, Object[], Object> answers) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            Object answer = answers.apply(method.getName(), arguments);
            if (!DEFAULT.equals(answer)) {
                return NOTHING.equals(answer) ? null : answer;
            } else if (method.isDefault()) {
                return InvocationHandler.invokeDefault(proxy, method, arguments);
            }
            throw new AssertionError("Unexpected call of " + method);
        };
        return type.cast(Proxy.newProxyInstance(Stubs.class.getClassLoader(), new Class<?>[] {type}, handler));
    }

    /** Runs the effect of a method whose result is not used. */
    static Object run(Runnable effect) {
        effect.run();
        return NOTHING;
    }

    @SuppressWarnings("unchecked")
    static Delivery<byte[]> delivery(long sequence, @Nullable String group) {
        return of(Delivery.class, (method, arguments) -> switch (method) {
            case "sequence" -> sequence;
            case "id" -> new DeliveryId(1, sequence, sequence);
            case "orderingKey" -> Optional.ofNullable(group);
            case "toString" -> "delivery " + sequence;
            default -> DEFAULT;
        });
    }
}
