package io.ngrid.contracts;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Expiry;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.JobId;
import io.ngrid.api.LossPolicy;
import io.ngrid.api.MapListener;
import io.ngrid.api.MapPosition;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridListener;
import io.ngrid.api.NGridNode;
import io.ngrid.api.Names;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OperationId;
import io.ngrid.api.QueueAdmin;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueListener;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.Schedule;
import io.ngrid.api.TopicSettings;
import io.ngrid.api.Versioned;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A valid call of each method of the node, queue, topic, map and lock. The arguments follow from the parameter types. */
final class SampleCalls {
    /** The element, key and value that {@link #prepare} stores. */
    static final String OLD = "old";

    private static final Map<String, Sample> SAMPLES = samples();

    private final String name;
    private final Delivery<String> delivery;
    private final AtomicPart part;

    private SampleCalls(String name, Delivery<String> delivery, AtomicPart part) {
        this.name = name;
        this.delivery = delivery;
        this.part = part;
    }

    /** Creates a topic, a map with an entry, and a queue with a leased and a ready element. */
    static SampleCalls prepare(NGridNode node, String name) {
        node.createTopic(TopicSettings.of(name, "string"));
        node.map(name, Codecs.string(), Codecs.string()).put(OLD, OLD);
        DistributedQueue<String> queue = node.queue(name, Codecs.string());
        queue.offer("leased", OfferOptions.NONE.withOrderingKey("key"));
        queue.add(OLD);
        return new SampleCalls(
                name, queue.receiveAsync(1, Contract.HOUR, Contract.HOUR).join().get(0), queue.offering("new"));
    }

    static List<String> signaturesExcept(Set<String> omitted) {
        return SAMPLES.keySet().stream()
                .filter(signature -> !omitted.contains(signature))
                .toList();
    }

    /** {@code close} is omitted, because it would end the other calls. */
    private static Map<String, Sample> samples() {
        Map<String, Sample> all = new TreeMap<>();
        for (Api api : EnumSet.complementOf(EnumSet.of(Api.HELD_LOCK, Api.HELD_ENTRY))) {
            api.methods().forEach(method -> all.put(api.signature(method), new Sample(api, method)));
        }
        all.remove("NGridNode.close()");
        return all;
    }

    private record Sample(Api api, Method method) {}

    /** Calls a method, and returns its exception or a description of its result. */
    Object outcome(Subject subject, String signature) {
        Sample sample = SAMPLES.get(signature);
        Method method = sample.method();
        Object[] arguments =
                Stream.of(method.getParameters()).map(this::argument).toArray();
        try {
            return describe(method.invoke(target(subject, sample.api()), arguments));
        } catch (InvocationTargetException | ExecutionException e) {
            return e.getCause();
        } catch (Exception e) {
            return e;
        }
    }

    private Object target(Subject subject, Api api) {
        return switch (api) {
            case NODE -> subject.node();
            case QUEUE -> subject.queue(name);
            case TOPIC -> subject.topic(name);
            case MAP -> subject.map(name, Codecs.string());
            case LOCK -> subject.node().lock(name, Contract.HOUR);
            case HELD_LOCK, HELD_ENTRY -> throw new IllegalArgumentException("a held lock or entry ends with its node");
        };
    }

    /** Evaluates lazy results, closes resources, and omits names and indexes, which differ between equal calls. */
    private String describe(Object result) throws Exception {
        if (result instanceof Future<?> future) {
            return describe(future.get());
        } else if (result instanceof Optional<?> optional) {
            return describe(optional.orElse(null));
        } else if (result instanceof Stream<?> stream) {
            return describe(stream.iterator());
        } else if (result instanceof Spliterator<?> spliterator) {
            return describe(Spliterators.iterator(spliterator));
        } else if (result instanceof Object[] array) {
            return describe(List.of(array));
        } else if (result instanceof Collection<?> collection && !(result instanceof DistributedQueue)) {
            return describe(collection.iterator());
        } else if (result instanceof Iterator<?> iterator) {
            List<String> elements = new ArrayList<>();
            while (iterator.hasNext()) {
                elements.add(describe(iterator.next()));
            }
            return elements.toString();
        } else if (result instanceof Delivery<?> leased) {
            return "delivery of " + leased.element();
        } else if (result instanceof Versioned<?> versioned) {
            return "version of " + versioned.value();
        } else if (result instanceof AutoCloseable resource) {
            resource.close();
            return "a resource";
        } else if (result instanceof DistributedQueue<?> queue) {
            return describe(queue.name());
        } else if (result instanceof QueueAdmin) {
            return "a QueueAdmin";
        } else if (result instanceof AtomicPart) {
            return result.getClass().getSimpleName();
        }
        return String.valueOf(result).replace(name, "NAME");
    }

    private Object argument(Parameter parameter) {
        String method = parameter.getDeclaringExecutable().getName();
        return switch (parameter.getType().getSimpleName()) {
            case "String" -> method.equals("resumeTemporaryQueue") ? Names.ofTemporary(new UUID(1, 1)) : name;
            case "Object" -> method.equals("equals") ? Map.of(OLD, OLD) : method.equals("addAndGet") ? "counter" : OLD;
            case "boolean" -> true;
            case "int" -> 1;
            case "long" -> 1L;
            case "JobId" -> JobId.of("absent");
            case "TimeUnit" -> TimeUnit.MILLISECONDS;
            case "Duration" -> method.equals("tryAcquire") ? Duration.ZERO : Contract.HOUR;
            case "Collection", "List" -> new ArrayList<>(List.of(element(parameter)));
            case "Map" -> Map.of("new", "new");
            case "Object[]" -> new String[0];
            case "Class" -> SampleCalls.class;
            case "CompletionStage" -> new CompletableFuture<>();
            case "IntFunction" -> (IntFunction<String[]>) String[]::new;
            case "Function" -> (Function<Object, Object>) any -> method.equals("offerAll") ? OfferOptions.NONE : "new";
            case "BiFunction" -> (BiFunction<Object, Object, Object>) (first, second) -> "new";
            case "Predicate" -> (Predicate<Object>) any -> true;
            case "Consumer" -> (Consumer<Object>) any -> {};
            case "BiConsumer" -> (BiConsumer<Object, Object>) (key, value) -> {};
            case "NGridListener" -> (NGridListener) node -> {};
            case "MapListener" -> (MapListener<Object, Object>) (key, value, index) -> {};
            case "QueueListener" -> (QueueListener<Object>) element -> {};
            case "QueueConsumer" -> (QueueConsumer) () -> {};
            case "ClusterSingleton" -> new RecordingSingleton();
            case "Codec" -> Codecs.string();
            case "QueueSettings" -> QueueSettings.of(name, "string");
            case "TopicSettings" -> TopicSettings.of(name, "string");
            case "MapSettings" -> MapSettings.of(name, "string", "string");
            case "ConsumerSettings" -> ConsumerSettings.DEFAULT;
            case "OfferOptions" -> OfferOptions.NONE;
            case "HeaderFilter" -> HeaderFilter.ALL;
            case "Expiry" -> Expiry.KEEP;
            case "LossPolicy" -> LossPolicy.HOLD_AGAIN;
            case "MapPosition" -> MapPosition.START;
            case "OperationId" -> new OperationId(name, 1);
            case "Delivery" -> delivery;
            case "Schedule" -> Schedule.of(name, "0 0 29 2 *", ZoneOffset.UTC);
            case "AtomicPart" -> part;
            case "AtomicPart[]" -> new AtomicPart[] {part};
            default -> throw new IllegalArgumentException("add a sample argument for " + parameter + " of " + method);
        };
    }

    private Object element(Parameter collection) {
        String type = collection.getParameterizedType().getTypeName();
        if (type.contains("AtomicPart")) {
            return part;
        } else if (type.contains("Delivery")) {
            return delivery;
        }
        return type.contains("Long") ? (Object) (delivery.sequence() + 1) : OLD;
    }
}
