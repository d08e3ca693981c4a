package io.ngrid.api.kryo;

import java.io.Serializable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Compares objects with {@code equals}, and falls back to comparing their contents, which classes that do not override
 * it require.
 */
final class DeepComparison {
    /** Pairs that match or are currently being compared. Breaks cycles. */
    private final IdentityHashMap<Object, Object> assumed = new IdentityHashMap<>();

    private final Map<Class<?>, List<StoredField>> fields = new HashMap<>();

    private DeepComparison() {}

    static boolean same(@Nullable Object a, @Nullable Object b) {
        try {
            return equal(a, b) || new DeepComparison().matches(a, b);
        } catch (RuntimeException e) { // a collection that has lost its state may fail to iterate
            return false;
        }
    }

    /** An object that has lost its state may throw in {@code equals}. */
    static boolean equal(@Nullable Object a, @Nullable Object b) {
        try {
            return Objects.equals(a, b) && Objects.equals(b, a);
        } catch (RuntimeException e) {
            return false;
        }
    }

    /** Returns the instance fields declared outside the JDK, including transient ones. */
    static List<StoredField> fieldsOf(Class<?> type) {
        return StoredField.instanceFields(type).stream()
                .filter(Field::trySetAccessible)
                .map(field -> StoredField.named(field.getName(), field))
                .toList();
    }

    private boolean matches(@Nullable Object a, @Nullable Object b) {
        if (a == null || b == null) {
            return a == b;
        }
        if (assumed.get(a) == b || equal(a, b)) {
            return true;
        }
        assumed.put(a, b);
        boolean matches = contentMatches(a, b);
        if (!matches) {
            assumed.remove(a);
        }
        return matches;
    }

    private boolean contentMatches(Object a, Object b) {
        if (a instanceof Object[] left && b instanceof Object[] right) {
            return inOrder(left, right);
        } else if (a instanceof Map<?, ?> left && b instanceof Map<?, ?> right) {
            return inAnyOrder(left.entrySet().toArray(), right.entrySet().toArray());
        } else if (a instanceof Set<?> left && b instanceof Set<?> right) {
            return inAnyOrder(left.toArray(), right.toArray());
        } else if (a instanceof Collection<?> left && b instanceof Collection<?> right) {
            return inOrder(left.toArray(), right.toArray());
        } else if (a instanceof Map.Entry<?, ?> left && b instanceof Map.Entry<?, ?> right) {
            return matches(left.getKey(), right.getKey()) && matches(left.getValue(), right.getValue());
        } else if (a instanceof Optional<?> left && b instanceof Optional<?> right) {
            return matches(left.orElse(null), right.orElse(null));
        } else if (a.getClass() != b.getClass() || a instanceof Enum) {
            return false;
        } else if (PlainForm.isJdk(a.getClass())) { // its fields are not accessible
            return a instanceof Serializable
                    ? Arrays.equals(JavaSerialization.bytes(a), JavaSerialization.bytes(b))
                    : text(a).equals(text(b));
        }
        for (StoredField field : fields.computeIfAbsent(a.getClass(), DeepComparison::fieldsOf)) {
            if (!matches(field.get(a), field.get(b))) {
                return false;
            }
        }
        return true;
    }

    private static String text(Object object) {
        return object.toString().replace("@" + Integer.toHexString(System.identityHashCode(object)), "");
    }

    private boolean inOrder(Object[] left, Object[] right) {
        boolean matches = left.length == right.length;
        for (int i = 0; matches && i < left.length; i++) {
            matches = matches(left[i], right[i]);
        }
        return matches;
    }

    private boolean inAnyOrder(Object[] left, Object[] right) {
        if (left.length != right.length) {
            return false;
        }
        Map<Integer, Collection<Optional<Object>>> candidates = new HashMap<>();
        for (Object element : right) {
            candidates
                    .computeIfAbsent(hash(element), hash -> new ArrayDeque<>())
                    .add(Optional.ofNullable(element));
        }
        return Arrays.stream(left)
                .allMatch(element -> removeMatch(element, candidates.getOrDefault(hash(element), List.of())));
    }

    private boolean removeMatch(@Nullable Object element, Collection<Optional<Object>> candidates) {
        for (Iterator<Optional<Object>> iterator = candidates.iterator(); iterator.hasNext(); ) {
            if (matches(element, iterator.next().orElse(null))) {
                iterator.remove();
                return true;
            }
        }
        return false;
    }

    /** A hash that is equal for a copy and its original, so that matching large sets is not quadratic. */
    private int hash(@Nullable Object element) {
        Object key = element instanceof Map.Entry<?, ?> entry ? entry.getKey() : element;
        if (key == null || PlainForm.isJdk(key.getClass())) {
            return valueHash(key);
        }
        int hash = 0;
        for (StoredField field : fields.computeIfAbsent(key.getClass(), DeepComparison::fieldsOf)) {
            hash = 31 * hash + (Modifier.isTransient(field.field().getModifiers()) ? 0 : valueHash(field.get(key)));
        }
        return hash;
    }

    private static int valueHash(@Nullable Object value) {
        return value instanceof Comparable && PlainForm.isJdk(value.getClass())
                ? value.toString().hashCode()
                : 0;
    }
}
