package io.ngrid.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.QueueAdmin;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CallPolicyTest {
    private static final List<Method> METHODS = Stream.of(
                    DistributedQueue.class,
                    DistributedTopic.class,
                    DistributedMap.class,
                    Delivery.class,
                    QueueAdmin.class,
                    Set.class,
                    Collection.class)
            .flatMap(type -> interceptedMethods(type).stream())
            .filter(method -> method.getDeclaringClass() != Object.class)
            .toList();

    /** Calls every method of a real proxy, to collect exactly the objects that an invocation handler receives. */
    private static List<Method> interceptedMethods(Class<?> type) {
        List<Method> intercepted = new ArrayList<>();
        Object proxy = Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, args) -> {
            intercepted.add(method);
            return defaultValue(method.getReturnType());
        });
        for (Method method : type.getMethods()) {
            if (!Modifier.isStatic(method.getModifiers())) {
                Object[] args = Arrays.stream(method.getParameterTypes())
                        .map(CallPolicyTest::defaultValue)
                        .toArray();
                try {
                    method.invoke(proxy, args);
                } catch (ReflectiveOperationException e) {
                    throw new IllegalStateException("cannot call " + method, e);
                }
            }
        }
        return intercepted;
    }

    private static Object defaultValue(Class<?> type) {
        return type == void.class ? null : Array.get(Array.newInstance(type, 1), 0);
    }

    @Test
    void everyProxiedMethodHasPolicy() {
        assertThat(METHODS).isNotEmpty();
        assertThat(METHODS.stream().filter(method -> !CallPolicy.isDefinedFor(method)))
                .as("methods that must be added to CallPolicy")
                .isEmpty();
    }

    @Test
    void timeoutIndexPointsToDurationOrTimeUnit() {
        assertThat(METHODS)
                .filteredOn(method -> CallPolicy.of(method).hasTimeoutParameter())
                .isNotEmpty()
                .allSatisfy(method -> assertThat(
                                method.getParameterTypes()[CallPolicy.of(method).timeoutIndex(method)])
                        .isIn(Duration.class, TimeUnit.class));
    }

    @Test
    void onlyMethodsThatWaitAreTimed() {
        assertThat(METHODS).allSatisfy(method -> {
            List<Class<?>> parameters = List.of(method.getParameterTypes());
            boolean waits = List.of(method.getExceptionTypes()).contains(InterruptedException.class)
                    && (parameters.contains(Duration.class) || parameters.contains(TimeUnit.class));
            assertThat(CallPolicy.of(method).hasTimeoutParameter())
                    .isEqualTo(waits || method.getName().equals("receiveAsync"));
        });
    }

    @Test
    void methodsThatNeitherEncodeNorDecodeNeedNoCodec() {
        assertThat(METHODS.stream()
                        .filter(method -> !CallPolicy.of(method).needsCodec())
                        .map(Method::getName)
                        .distinct())
                .containsExactlyInAnyOrder(
                        "size",
                        "sizeAsLong",
                        "isEmpty",
                        "remainingCapacity",
                        "clear",
                        "redrive",
                        "resume",
                        "pause",
                        "isPaused",
                        "isStrictlyOrdered",
                        "extendAllAsync",
                        "releaseAllAsync",
                        "nackAllAsync",
                        "subscribe",
                        "subscribeTemporarily",
                        "subscriptions");
    }

    /** {@link AsyncCall} always retries, so it cannot implement a policy that forbids it. */
    @Test
    void asyncMethodsAreRetried() {
        assertThat(METHODS)
                .filteredOn(method -> method.getReturnType() == CompletableFuture.class)
                .isNotEmpty()
                .allMatch(
                        method -> Set.of(CallPolicy.RETRY, CallPolicy.RETRY_WITHOUT_CODEC, CallPolicy.TIMED_WITH_LEASE)
                                .contains(CallPolicy.of(method)));
    }
}
