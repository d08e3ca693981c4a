package io.ngrid.contracts;

import io.ngrid.api.DistributedLock;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.HeldEntry;
import io.ngrid.api.HeldLock;
import io.ngrid.api.NGridNode;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The interfaces of which every method needs a {@link Case}. */
enum Api {
    NODE(NGridNode.class, Case::node),
    QUEUE(DistributedQueue.class, Case::queue),
    TOPIC(DistributedTopic.class, Case::topic),
    MAP(DistributedMap.class, Case::map),
    LOCK(DistributedLock.class, Case::lock),
    HELD_LOCK(HeldLock.class, Case::heldLock),
    HELD_ENTRY(HeldEntry.class, Case::heldEntry);

    final Class<?> type;
    private final Function<Case, String> claims;

    Api(Class<?> type, Function<Case, String> claims) {
        this.type = type;
        this.claims = claims;
    }

    /** Includes the methods that the interface inherits from {@code java.util}. */
    Stream<Method> methods() {
        return Stream.of(type.getMethods())
                .filter(method -> !Modifier.isStatic(method.getModifiers()))
                .sorted(Comparator.comparing(this::signature));
    }

    /** Returns a text such as {@code DistributedQueue.poll(long,TimeUnit)}. */
    String signature(Method method) {
        return qualified(Stream.of(method.getParameterTypes())
                .map(Class::getSimpleName)
                .collect(Collectors.joining(",", method.getName() + "(", ")")));
    }

    /** Returns the signatures in a list that is separated by whitespace. */
    Stream<String> signatures(String list) {
        return Stream.of(list.split("\\s+", -1))
                .filter(entry -> !entry.isEmpty())
                .map(this::qualified);
    }

    private String qualified(String signature) {
        return type.getSimpleName() + "." + signature;
    }

    static List<String> claimedBy(Method test) {
        return Stream.of(values())
                .flatMap(api -> api.signatures(api.claims.apply(test.getAnnotation(Case.class))))
                .toList();
    }
}
