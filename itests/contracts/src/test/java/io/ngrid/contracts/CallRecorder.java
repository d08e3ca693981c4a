package io.ngrid.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Records the methods of the {@link Api} that a test calls. Calls within NGrid, as from one overload to another, do not count. */
final class CallRecorder {
    private final Set<String> called = ConcurrentHashMap.newKeySet();

    /** Returns a proxy that records calls, also those on its results. Other objects are returned unchanged. */
    @SuppressWarnings("unchecked")
    <T> T recording(T target) {
        for (Api api : Api.values()) {
            if (api.type.isInstance(target)) {
                return (T) Proxy.newProxyInstance(
                        api.type.getClassLoader(), new Class<?>[] {api.type}, new Recording(api, target));
            }
        }
        return target;
    }

    void verifyClaimsOf(Method test) {
        assertThat(Api.claimedBy(test))
                .as("the methods that %s claims to call", test.getName())
                .isNotEmpty()
                .isSubsetOf(called);
    }

    private final class Recording implements InvocationHandler {
        private final Api api;
        private final Object target;

        Recording(Api api, Object target) {
            this.api = api;
            this.target = target;
        }

        @Override
        public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
            called.add(api.signature(method));
            for (int i = 0; i < method.getParameterCount(); i++) {
                if (arguments[i] instanceof Proxy
                        && Proxy.getInvocationHandler(arguments[i]) instanceof Recording other) {
                    arguments[i] = other.target; // a queue must recognize itself
                }
            }
            try {
                return recording(method.invoke(target, arguments));
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }
    }
}
