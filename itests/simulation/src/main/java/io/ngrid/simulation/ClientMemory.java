package io.ngrid.simulation;

import io.ngrid.node.loop.group.ReplicatedGroup;
import io.ngrid.spi.Member;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds what a node's relay and leader keep for clients, by walking their objects. Unlike their own counters, this also sees what they forget to
 * count or to remove.
 */
final class ClientMemory {
    private static final List<String> WALKED = List.of(
            "io.ngrid.node.loop.leader.",
            "io.ngrid.node.loop.relay.",
            "io.ngrid.node.loop.RelayTraffic",
            "io.ngrid.node.client.remote.",
            "io.ngrid.node.rpc.",
            "io.ngrid.node.command.");

    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            List<Field> fields = Stream.of(type.getDeclaredFields())
                    .filter(field -> !Modifier.isStatic(field.getModifiers())
                            && !field.getType().isPrimitive())
                    .toList();
            fields.forEach(field -> field.setAccessible(true));
            return fields;
        }
    };

    /** The size of all arrays of bytes. */
    long bytes;

    /** The classes that refer to a client. */
    final Set<String> holders = new TreeSet<>();

    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());

    static ClientMemory of(SimulatedNode node) {
        Object context = field(node.engine(), "node");
        ClientMemory memory = new ClientMemory();
        memory.walk(field(context, "relays"), "");
        if (field(Objects.requireNonNull(context), "group") instanceof ReplicatedGroup group) {
            memory.walk(group.leadership(), "");
        }
        return memory;
    }

    private static @Nullable Object field(@Nullable Object owner, String name) {
        Objects.requireNonNull(owner);
        return read(
                FIELDS.get(owner.getClass()).stream()
                        .filter(field -> field.getName().equals(name))
                        .findAny()
                        .orElseThrow(),
                owner);
    }

    private static @Nullable Object read(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private void walk(@Nullable Object value, String holder) {
        if (value == null || !seen.add(value)) {
            return;
        }
        String type = value.getClass().getName();
        switch (value) {
            case byte[] array -> bytes += array.length;
            case ByteBuffer buffer -> walk(buffer.array(), holder);
            case Member member when member.isClient() -> holders.add(holder);
            case Map<?, ?> map ->
                map.forEach((key, each) -> {
                    walk(key, holder);
                    walk(each, holder);
                });
            case Collection<?> all -> all.forEach(each -> walk(each, holder));
            default -> {
                if (type.endsWith(".RelayedClient")) {
                    holders.add(holder);
                }
                if (WALKED.stream().anyMatch(type::startsWith) && !type.endsWith(".ElementReader")) {
                    FIELDS.get(value.getClass())
                            .forEach(field -> walk(read(field, value), type + "." + field.getName()));
                }
            }
        }
    }
}
