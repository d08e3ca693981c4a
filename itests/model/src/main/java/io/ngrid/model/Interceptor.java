package io.ngrid.model;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A dynamic proxy that intercepts one method of an object and forwards all others. */
final class Interceptor {
    /** The original call. */
    @FunctionalInterface
    interface Call {
        @Nullable
        Object proceed() throws Throwable;
    }

    /** Runs in place of the intercepted call. */
    @FunctionalInterface
    interface Around {
        @Nullable
        Object call(Object[] arguments, Call call) throws Throwable;
    }

    private Interceptor() {}

    /** Returns a proxy for {@code target} that passes calls of the named method to {@code around}. */
    static <T> T on(Class<T> type, T target, String method, Around around) {
        if (Arrays.stream(type.getMethods())
                .noneMatch(candidate -> candidate.getName().equals(method))) {
            throw new IllegalArgumentException(type + " has no method " + method);
        }
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, invoked, arguments) -> {
                    Call call = () -> {
                        try {
                            return invoked.invoke(target, arguments);
                        } catch (InvocationTargetException e) {
                            throw e.getCause() == null ? e : e.getCause();
                        }
                    };
                    return invoked.getName().equals(method)
                            ? around.call(arguments == null ? new Object[0] : arguments, call)
                            : call.proceed();
                }));
    }
}
