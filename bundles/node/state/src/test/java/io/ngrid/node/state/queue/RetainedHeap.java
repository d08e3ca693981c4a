package io.ngrid.node.state.queue;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Adds up the objects that are reachable from a root, as HotSpot lays them out with compressed references. */
final class RetainedHeap {
    private static final Map<Class<?>, Integer> PRIMITIVE_BYTES =
            Map.of(long.class, 8, double.class, 8, short.class, 2, char.class, 2, byte.class, 1, boolean.class, 1);

    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Deque<Object> pending = new ArrayDeque<>();
    private final Map<Class<?>, List<Field>> fields = new HashMap<>();

    private RetainedHeap() {}

    /** The bytes that a root retains in addition to another one. */
    static long of(Object root, Object shared) throws IllegalAccessException {
        RetainedHeap heap = new RetainedHeap();
        heap.add(shared);
        return heap.add(root);
    }

    private long add(Object root) throws IllegalAccessException {
        long total = 0;
        for (pending.add(root); !pending.isEmpty(); ) {
            Object next = pending.removeLast();
            total += seen.add(next) ? aligned(visit(next)) : 0;
        }
        return total;
    }

    private long visit(Object object) throws IllegalAccessException {
        Class<?> type = object.getClass();
        if (object instanceof String text) {
            return 24 + 16 + (long) text.length() * (text.chars().allMatch(c -> c <= 0xff) ? 1 : 2);
        }
        if (object instanceof Object[] elements) {
            Arrays.stream(elements).filter(Objects::nonNull).forEach(pending::add);
        }
        if (type.isArray()) {
            return 16 + (long) Array.getLength(object) * bytes(type.getComponentType());
        }
        long bytes = 12;
        for (Field field : fields.computeIfAbsent(type, RetainedHeap::instanceFields)) {
            bytes += bytes(field.getType());
            Object value = !field.getType().isPrimitive() && field.trySetAccessible() ? field.get(object) : null;
            if (value != null) {
                pending.add(value);
            }
        }
        return bytes;
    }

    private static List<Field> instanceFields(Class<?> type) {
        List<Field> all = new ArrayList<>();
        for (Class<?> each = type; each != null; each = each.getSuperclass()) {
            Collections.addAll(all, each.getDeclaredFields());
        }
        all.removeIf(field -> Modifier.isStatic(field.getModifiers()));
        return all;
    }

    private static int bytes(Class<?> type) {
        return PRIMITIVE_BYTES.getOrDefault(type, 4);
    }

    private static long aligned(long bytes) {
        return (bytes + 7) / 8 * 8;
    }
}
