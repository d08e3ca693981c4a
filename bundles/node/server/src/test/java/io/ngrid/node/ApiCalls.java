package io.ngrid.node;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.ClusterSingleton;
import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedLock;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.ElementState;
import io.ngrid.api.Expiry;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.HeldEntry;
import io.ngrid.api.HeldLock;
import io.ngrid.api.JobId;
import io.ngrid.api.LossPolicy;
import io.ngrid.api.MapPosition;
import io.ngrid.api.MapSettings;
import io.ngrid.api.MapSubscription;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OperationId;
import io.ngrid.api.QueueAdmin;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueScan;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.Schedule;
import io.ngrid.api.ScheduleRegistration;
import io.ngrid.api.SingletonRegistration;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.api.TopicSettings;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Prepares a valid call of any method of the API, on objects that no other call uses. */
final class ApiCalls {
    private static final Duration LEASE = Duration.ofMinutes(30);
    private static final Codec<String> TEXT = Codecs.string();

    private final NGridNode node;
    private final String name;
    private final boolean exists;

    /** @param exists whether the queue, topic or map of the call is created first */
    ApiCalls(NGridNode node, String name, boolean exists) {
        this.node = node;
        this.name = name;
        this.exists = exists;
    }

    /** Needs a quorum, unlike the call that it returns. */
    Callable<@Nullable Object> prepare(Class<?> type, Method method) throws InterruptedException {
        Object target = target(type);
        List<Object> arguments = new ArrayList<>();
        for (int i = 0; i < method.getParameterCount(); i++) {
            arguments.add(argument(method, i));
        }
        return () -> {
            try {
                return method.invoke(target, arguments.toArray());
            } catch (InvocationTargetException e) {
                throw e.getCause() instanceof Exception cause ? cause : e;
            }
        };
    }

    private Object target(Class<?> type) throws InterruptedException {
        Map<Class<?>, Source> sources = Map.ofEntries(
                Map.entry(NGridNode.class, () -> node),
                Map.entry(DistributedQueue.class, this::queue),
                Map.entry(DistributedMap.class, this::map),
                Map.entry(DistributedTopic.class, this::topic),
                Map.entry(DistributedLock.class, () -> node.lock(name, LEASE)),
                Map.entry(HeldLock.class, () -> node.lock(name, LEASE).acquire()),
                Map.entry(HeldEntry.class, () -> map().hold("key", "1", LEASE)),
                Map.entry(Delivery.class, this::delivery),
                Map.entry(QueueAdmin.class, () -> queue().admin()),
                Map.entry(QueueScan.class, () -> queue().admin().scan()),
                Map.entry(QueueConsumer.class, this::consumer),
                Map.entry(MapSubscription.class, () -> map().addListener((key, value, index) -> {})),
                Map.entry(TemporaryQueue.class, () -> node.temporaryQueue(TEXT)),
                Map.entry(ScheduleRegistration.class, () -> node.schedule(schedule(), queue().offering("1"))),
                Map.entry(
                        SingletonRegistration.class,
                        () -> node.singleton(name, LEASE, ignoring(ClusterSingleton.class))));
        return Objects.requireNonNull(sources.get(type), type.getName()).get();
    }

    private interface Source {
        Object get() throws InterruptedException;
    }

    private DistributedQueue<String> queue() {
        DistributedQueue<String> queue = node.queue(name, TEXT);
        if (exists) {
            var _ = queue.size();
        }
        return queue;
    }

    private DistributedMap<String, String> map() {
        DistributedMap<String, String> map = node.map(name, TEXT, TEXT);
        if (exists) {
            var _ = map.size();
        }
        return map;
    }

    private DistributedTopic<String> topic() {
        if (exists) {
            node.createTopic(TopicSettings.of(name, "string"));
        }
        return node.topic(name, TEXT);
    }

    private Delivery<String> delivery() throws InterruptedException {
        queue().add("1");
        return queue().receive(Duration.ZERO, LEASE).orElseThrow();
    }

    private QueueConsumer consumer() {
        return queue().consume(ConsumerSettings.DEFAULT, element -> {});
    }

    private Schedule schedule() {
        return Schedule.of(name, "0 0 1 1 *", ZoneOffset.UTC);
    }

    private Object argument(Method method, int position) throws InterruptedException {
        Class<?> type = method.getParameterTypes()[position];
        String generic = method.getGenericParameterTypes()[position].getTypeName();
        if (type == Duration.class) {
            return isLease(method, position) ? LEASE : Duration.ofMillis(50);
        } else if (type == AtomicPart.class) {
            return node.queue(name, TEXT).offering("1");
        } else if (type == AtomicPart[].class) {
            return new AtomicPart[] {queue().offering("1")};
        } else if (type == Delivery.class) {
            return delivery();
        } else if (type == QueueConsumer.class) {
            return consumer();
        } else if (type == Collection.class || type == List.class) {
            Object item = generic.contains("Delivery")
                    ? delivery()
                    : generic.contains("AtomicPart") ? queue().offering("1") : generic.contains("Long") ? 1L : "1";
            return new ArrayList<>(List.of(item));
        } else if (type == String.class && method.getName().equals("resumeTemporaryQueue")) {
            TemporaryQueue<String> abandoned = node.temporaryQueue(TEXT);
            abandoned.abandon();
            return abandoned.queue().name();
        } else if (type == Function.class) {
            return (Function<Object, Object>) element -> generic.contains("OfferOptions") ? OfferOptions.NONE : "1";
        }
        Object value = constants().get(type);
        return value != null ? value : ignoring(type);
    }

    private static boolean isLease(Method method, int position) {
        boolean waitsFirst = Arrays.asList(method.getParameterTypes()).indexOf(Duration.class) == position
                && method.getName()
                        .matches("offer|poll|pollBatch|receive|receiveAsync|tryAcquire|awaitTermination|nextAsync");
        return !waitsFirst;
    }

    private Map<Class<?>, Object> constants() {
        return Map.ofEntries(
                Map.entry(Object.class, "1"),
                Map.entry(Object[].class, new Object[0]),
                Map.entry(String.class, name),
                Map.entry(int.class, 1),
                Map.entry(long.class, 1L),
                Map.entry(boolean.class, true),
                Map.entry(Class.class, ApiCalls.class),
                Map.entry(TimeUnit.class, TimeUnit.MILLISECONDS),
                Map.entry(Map.class, Map.of("1", "1")),
                Map.entry(BiFunction.class, (BiFunction<Object, Object, Object>) (first, second) -> "1"),
                Map.entry(IntFunction.class, (IntFunction<Object[]>) Object[]::new),
                Map.entry(CompletionStage.class, new CompletableFuture<>()),
                Map.entry(Codec.class, TEXT),
                Map.entry(ConsumerSettings.class, ConsumerSettings.DEFAULT),
                Map.entry(ElementState.class, ElementState.READY),
                Map.entry(Expiry.class, Expiry.after(LEASE)),
                Map.entry(HeaderFilter.class, HeaderFilter.ALL),
                Map.entry(JobId.class, JobId.of("job")),
                Map.entry(LossPolicy.class, LossPolicy.HOLD_AGAIN),
                Map.entry(MapPosition.class, MapPosition.START),
                Map.entry(MapSettings.class, MapSettings.of(name, "string", "string")),
                Map.entry(OfferOptions.class, OfferOptions.NONE),
                Map.entry(OperationId.class, new OperationId(name, 1)),
                Map.entry(QueueSettings.class, QueueSettings.of(name, "string")),
                Map.entry(Schedule.class, schedule()),
                Map.entry(TopicSettings.class, TopicSettings.of(name, "string")));
    }

    /** A listener or function that does nothing. */
    private static <T> T ignoring(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(
                ApiCalls.class.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "hashCode" -> System.identityHashCode(proxy);
                    case "equals" -> proxy == arguments[0];
                    case "toString" -> type.getSimpleName();
                    default -> method.getReturnType() == boolean.class ? false : null;
                }));
    }
}
