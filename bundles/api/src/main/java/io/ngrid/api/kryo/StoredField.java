package io.ngrid.api.kryo;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A field whose value is stored.
 *
 * @param name its name as it is stored; that of a superclass is followed by {@code @} and the superclass's simple name, so that
 *     either class may gain a field that the other has
 * @param field the field, accessible
 * @param type its declared class
 * @param zero what it holds before anything is set, null for a reference
 */
record StoredField(
        String name, Field field, Class<?> type, @Nullable Object zero) {
    private static final String INHERITED = "@";

    private static final Map<Class<?>, Object> ZEROS = Map.of(
            boolean.class,
            false,
            byte.class,
            (byte) 0,
            char.class,
            (char) 0,
            short.class,
            (short) 0,
            int.class,
            0,
            long.class,
            0L,
            float.class,
            0f,
            double.class,
            0d);

    /** The fields of a class and of its superclasses up to the JDK's, by name: their order must not depend on the compiler. */
    static List<StoredField> of(Class<?> type) {
        List<StoredField> fields = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (Class<?> at = type; at != null && !PlainForm.isJdk(at); at = at.getSuperclass()) {
            for (Field field : at.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())
                        && !Modifier.isTransient(field.getModifiers())
                        && !field.isSynthetic()) {
                    field.setAccessible(true);
                    String name = field.getName() + (at == type ? "" : INHERITED + at.getSimpleName());
                    while (!names.add(name)) {
                        name += "^";
                    }
                    fields.add(named(name, field));
                }
            }
        }
        fields.sort(Comparator.comparing(StoredField::name));
        return fields;
    }

    static StoredField named(String name, Field field) {
        return new StoredField(name, field, field.getType(), ZEROS.get(field.getType()));
    }

    /** A stored name without the class that declares the field. */
    static String simple(String name) {
        int end = name.indexOf(INHERITED);
        return end < 0 ? name : name.substring(0, end);
    }

    String simpleName() {
        return simple(name);
    }

    boolean isInherited() {
        return name.contains(INHERITED);
    }

    @Nullable
    Object get(Object object) {
        try {
            return field.get(object);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(field + " was accessible", e);
        }
    }

    void set(Object object, @Nullable Object value) {
        try {
            field.set(object, value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(field + " was accessible", e);
        }
    }

    /** Whether a value is what a field holds before anything is set; a negative zero is not. */
    boolean isZero(@Nullable Object value) {
        return value == null || value.equals(zero);
    }
}
