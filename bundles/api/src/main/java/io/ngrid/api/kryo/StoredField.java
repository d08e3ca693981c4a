package io.ngrid.api.kryo;

import io.ngrid.api.ConfigurationException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A field whose value is stored.
 *
 * @param name the stored name; an inherited field has the suffix {@code @} plus the simple name of its declaring class,
 *     so that a class and its superclass can declare fields of the same name
 * @param field the field, made accessible
 * @param type the declared type
 * @param zero the default value of the type; null for a reference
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

    /**
     * Returns the fields of a class and its non-JDK superclasses, sorted by name so that the order does not depend on
     * the compiler.
     */
    static List<StoredField> of(Class<?> type) {
        List<StoredField> fields = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (Field field : instanceFields(type)) {
            if (!Modifier.isTransient(field.getModifiers())) {
                field.setAccessible(true);
                Class<?> owner = field.getDeclaringClass();
                String name = RenamedFields.namesOf(field).getFirst()
                        + (owner == type ? "" : INHERITED + owner.getSimpleName());
                requireUnique(name, field, fields);
                while (!names.add(name)) {
                    name += "^";
                }
                fields.add(named(name, field));
            }
        }
        fields.sort(Comparator.comparing(StoredField::name));
        return fields;
    }

    private static void requireUnique(String name, Field field, List<StoredField> others) {
        for (StoredField other : others) {
            if (other.name().equals(name) && other.field().getDeclaringClass() == field.getDeclaringClass()) {
                throw new ConfigurationException("the fields " + other.field().getName() + " and " + field.getName()
                        + " of class " + field.getDeclaringClass().getName() + " are both stored as " + simple(name)
                        + "; give one of them another name with @StoredAs");
            }
        }
    }

    /** Returns the non-synthetic instance fields of a class, followed by those of its non-JDK superclasses. */
    static List<Field> instanceFields(Class<?> type) {
        return Stream.<Class<?>>iterate(
                        type, current -> current != null && !PlainForm.isJdk(current), Class::getSuperclass)
                .flatMap(current -> Stream.of(current.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers()) && !field.isSynthetic())
                .toList();
    }

    static StoredField named(String name, Field field) {
        return new StoredField(name, field, field.getType(), ZEROS.get(field.getType()));
    }

    /** Strips the declaring class from a stored name. */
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
            throw new IllegalStateException(field + " is no longer accessible", e);
        }
    }

    void set(Object object, @Nullable Object value) {
        try {
            field.set(object, value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(field + " is no longer accessible", e);
        }
    }

    /** Whether a value is the default value of this field's type. Negative zero is not. */
    boolean isZero(@Nullable Object value) {
        return value == null || value.equals(zero);
    }
}
