package io.ngrid.node.client.map;

import io.ngrid.api.Codec;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Looks for an equal key with other bytes. It builds keys that differ in one field with a {@link KeyFactory}, which finds an {@code equals}
 * that ignores a field, letter case, padding, a decimal's scale or the order of a list. It also finds a stored field that is a cache.
 */
final class KeyVariants<K> {
    /** Bounds the work for a key with many parts. */
    private static final int MAX_ATTEMPTS = 256;

    /** Its values are of JDK classes, so they do not retain this bundle. */
    private static final ClassValue<List<Field>> STORED_FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            return findStoredFields(type);
        }
    };

    /** The position of a value in the key. */
    private interface Slot {
        /** Whether the key with this replacement is equal to the stored one, but has other bytes. */
        boolean ignores(@Nullable Object replacement) throws ReflectiveOperationException;
    }

    /** @param aspect what it changes, as the beginning of a phrase that ends with the field */
    private record Change(String aspect, @Nullable Object value) {}

    private final Codec<K> keys;
    private final byte[] stored;
    private final int level;
    private int attempts;

    KeyVariants(Codec<K> keys, byte[] stored, int level) {
        this.keys = keys;
        this.stored = stored;
        this.level = level;
    }

    /** Describes the first stored part that can change without making the key unequal, or returns null. */
    @Nullable
    String findIgnored() {
        try {
            String cache = findCache();
            return cache != null ? cache : searchParts(decodeStored(), decodeStored(), "", this::isSecondForm);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("a key can no longer be built", e);
        }
    }

    /** Empties each field of a copy, so that the result does not depend on whether the application's key has filled it. */
    @SuppressWarnings("ReferenceEquality")
    private @Nullable String findCache() throws ReflectiveOperationException {
        K key = decodeStored();
        if (key == decodeStored()) {
            return null; // a constant must not be modified
        }
        KeyFactory factory = KeyFactory.of(key);
        Object unused = factory == null ? null : factory.build(null, null);
        for (Field field : storedFields(key.getClass())) {
            Object empty = Array.get(Array.newInstance(field.getType(), 1), 0);
            if (Modifier.isFinal(field.getModifiers())
                    || (unused != null && !Objects.equals(empty, field.get(unused)))) {
                continue; // no key has this field empty
            }
            K emptied = decodeStored();
            field.set(emptied, empty);
            K filled = decodeStored();
            field.set(filled, empty);
            fillCaches(filled, field);
            if (!Objects.equals(empty, field.get(filled))
                    && (attempt(this::isSecondForm, emptied) || attempt(this::isSecondForm, filled))) {
                return "the field " + field.getName();
            }
        }
        return null;
    }

    /** Calls the methods that fill a cache without other effects: {@code hashCode}, {@code toString} and the accessor of the field. */
    private static void fillCaches(Object key, Field field) {
        String name = field.getName().replaceAll("(?i)cached?|lazy|_", "");
        for (Method method : field.getDeclaringClass().getDeclaredMethods()) {
            if (method.getName().matches("hashCode|toString|(?i)(get|is)?" + Pattern.quote(name))
                    && method.getParameterCount() == 0
                    && method.getReturnType() != void.class
                    && method.trySetAccessible()) {
                try {
                    method.invoke(key);
                } catch (ReflectiveOperationException e) {
                    // The method needs the value, so the field is not its cache.
                }
            }
        }
    }

    private K decodeStored() {
        return keys.decode(stored.clone());
    }

    /** Compares fresh copies, because the variant may have transient fields that were derived from its former value. */
    @SuppressWarnings("unchecked") // a variant has the class of the key, or is a collection like it
    private boolean isSecondForm(@Nullable Object variant) {
        if (variant == null) {
            return false;
        }
        byte[] bytes = keys.encode((K) variant, level);
        return !Arrays.equals(bytes, stored) && keys.decode(bytes).equals(decodeStored());
    }

    /** @param twin the same part of a second copy. If both are one object, it is a constant that must not be modified */
    @SuppressWarnings("ReferenceEquality")
    private @Nullable String searchParts(@Nullable Object part, @Nullable Object twin, String path, Slot slot)
            throws ReflectiveOperationException {
        if (part == null || twin == null || part == twin || part.getClass() != twin.getClass()) {
            return null;
        }
        if (part instanceof List || part instanceof Set) {
            List<Object> elements = new ArrayList<>((Collection<?>) part);
            return elements.isEmpty()
                    ? null
                    : searchParts(
                            elements.get(0), ((Collection<?>) twin).iterator().next(), path, first -> {
                                List<Object> changed = new ArrayList<>(elements);
                                changed.set(0, first);
                                return slot.ignores(part instanceof Set ? new LinkedHashSet<>(changed) : changed);
                            });
        }
        KeyFactory factory = KeyFactory.of(part);
        if (factory == null) {
            return null;
        }
        Object rebuilt = factory.build(null, null);
        for (Field field : storedFields(part.getClass())) {
            // For example, the time of creation. It comes first, because every variant would differ in it too.
            if (!Objects.deepEquals(field.get(part), field.get(rebuilt)) && attempt(slot, rebuilt)) {
                return "the field " + path + field.getName();
            }
        }
        for (Field field : storedFields(part.getClass())) {
            if (!factory.takes(field)) {
                continue;
            }
            String name = path + field.getName();
            Object value = field.get(part);
            Slot inner = replacement -> slot.ignores(factory.build(field, replacement));
            for (Change change : changes(value, field.getType())) {
                if (attempts++ < MAX_ATTEMPTS && attempt(inner, change.value())) {
                    return change.aspect() + "the field " + name;
                }
            }
            String nested = searchParts(value, field.get(twin), name + ".", inner);
            if (nested != null) {
                return nested;
            }
        }
        return null;
    }

    private static boolean attempt(Slot slot, @Nullable Object replacement) {
        try {
            return slot.ignores(replacement);
        } catch (ReflectiveOperationException | RuntimeException e) {
            return false; // the class or the codec rejects the variant, so it is not a key
        }
    }

    /** Omits the fields of the JDK's classes, even if the JVM's options make them accessible. */
    static List<Field> storedFields(Class<?> type) {
        return type.getName().startsWith("java.") ? List.of() : STORED_FIELDS.get(type);
    }

    private static List<Field> findStoredFields(Class<?> type) {
        return Stream.<Class<?>>iterate(
                        type, each -> each != null && !each.getName().startsWith("java."), Class::getSuperclass)
                .flatMap(each -> Stream.of(each.getDeclaredFields()))
                .filter(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
                .filter(field -> !field.isSynthetic() && field.trySetAccessible())
                .toList();
    }

    private static List<Change> changes(@Nullable Object value, Class<?> type) {
        if (value == null) {
            return Stream.<Object>of("x", 1, 1L, true)
                    .filter(type::isInstance)
                    .map(sample -> new Change("", sample))
                    .toList();
        }
        List<Change> changes = new ArrayList<>(List.of(new Change("", other(value))));
        if (value instanceof String text) {
            changes.add(new Change("the letter case of ", text.toUpperCase(Locale.ROOT)));
            changes.add(new Change("the letter case of ", text.toLowerCase(Locale.ROOT)));
            changes.add(new Change("trailing spaces in ", text + " "));
        } else if (value instanceof BigDecimal number) {
            changes.add(new Change("the scale of ", number.setScale(number.scale() + 1)));
        } else if (value instanceof List<?> list) {
            List<Object> reversed = new ArrayList<>(list);
            Collections.reverse(reversed);
            changes.add(new Change("the order of ", reversed));
        }
        return changes;
    }

    /** Another value of a primitive type or a text; null for all other types. */
    private static @Nullable Object other(Object value) {
        if (value instanceof String text) {
            return text + "x";
        } else if (value instanceof Boolean flag) {
            return !flag;
        } else if (value instanceof Character letter) {
            return letter == '1' ? '2' : '1';
        } else if (value instanceof Byte number) {
            return (byte) (number + 1);
        } else if (value instanceof Short number) {
            return (short) (number + 1);
        } else if (value instanceof Integer number) {
            return number + 1;
        } else if (value instanceof Long number) {
            return number + 1;
        } else if (value instanceof Float number) {
            return number + 1;
        } else if (value instanceof Double number) {
            return number + 1;
        }
        return null;
    }
}
