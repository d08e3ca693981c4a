package io.ngrid.node.client.map;

import io.ngrid.api.Codec;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Looks for an equal key with other bytes, by changing one field of a decoded key at a time. This finds an {@code equals} that ignores
 * a field, such as a cached hash code, or letter case, padding, a decimal's scale or the order of a list.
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
            return searchParts(decodeStored(), decodeStored(), "", this::isSecondForm);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("a field is no longer accessible", e);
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
        for (Field field : storedFields(part.getClass())) {
            String name = path + field.getName();
            Object value = field.get(part);
            Slot inner = replacement -> ignores(slot, part, field, replacement);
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

    private static boolean ignores(Slot slot, Object owner, Field field, @Nullable Object replacement)
            throws ReflectiveOperationException {
        if (owner instanceof Record) {
            return slot.ignores(withComponent(owner, field.getName(), replacement));
        }
        Object original = field.get(owner);
        field.set(owner, replacement);
        try {
            return slot.ignores(owner);
        } finally {
            field.set(owner, original);
        }
    }

    private static Object withComponent(Object record, String name, @Nullable Object replacement)
            throws ReflectiveOperationException {
        RecordComponent[] components = record.getClass().getRecordComponents();
        Class<?>[] types = new Class<?>[components.length];
        @Nullable Object[] values = new Object[components.length];
        for (int i = 0; i < components.length; i++) {
            Field field = record.getClass().getDeclaredField(components[i].getName());
            field.setAccessible(true);
            types[i] = field.getType();
            values[i] = field.getName().equals(name) ? replacement : field.get(record);
        }
        Constructor<?> constructor = record.getClass().getDeclaredConstructor(types);
        constructor.setAccessible(true);
        return constructor.newInstance(values);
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
            // The field may be a cache that has not been filled yet.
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
