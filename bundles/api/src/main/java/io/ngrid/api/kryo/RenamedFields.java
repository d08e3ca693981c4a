package io.ngrid.api.kryo;

import com.esotericsoftware.kryo.KryoException;
import io.ngrid.api.Printable;
import io.ngrid.api.RemovedFields;
import io.ngrid.api.StoredAs;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Decides what a stored name means if no field of the class is written under it. */
final class RenamedFields {
    /** A renamed field can also have changed between these types. */
    private static final List<Class<?>> NUMBERS =
            List.of(Byte.class, Short.class, Integer.class, Long.class, Float.class, Double.class);

    private final Class<?> type;
    private final Set<String> declared = new HashSet<>();

    RenamedFields(Class<?> type) {
        this.type = type;
        for (Class<?> each = type; each != null; each = each.getSuperclass()) {
            RemovedFields removed = each.getDeclaredAnnotation(RemovedFields.class);
            if (removed != null) {
                declared.addAll(List.of(removed.value()));
            }
        }
        StoredField.instanceFields(type).stream()
                .filter(field -> field.isAnnotationPresent(StoredAs.class))
                .forEach(field -> declared.addAll(namesOf(field)));
    }

    /** The names under which a field is read. It is written under the first. */
    static List<String> namesOf(Field field) {
        StoredAs former = field.getAnnotation(StoredAs.class);
        return former == null
                ? List.of(field.getName())
                : Stream.concat(Stream.of(former.value()), Stream.of(field.getName()))
                        .toList();
    }

    /** Whether an annotation has the name, so that it cannot belong to a newer version of the class. */
    boolean isDeclared(String stored) {
        return declared.contains(StoredField.simple(stored));
    }

    /**
     * Throws if a skipped value fits a field that the bytes lack. The bytes do not show whether one field was renamed, or one was removed
     * and another added.
     */
    void requireNoRename(String stored, Class<?> value, List<Field> missing) {
        for (Field field : missing) {
            if (canHold(field.getType(), value)) {
                String name = Printable.value(StoredField.simple(stored));
                throw new KryoException("class " + type.getName() + " lacks the stored field " + name
                        + ", and the stored object lacks the field " + field.getName()
                        + ". If the field was renamed, annotate it with @StoredAs(\"" + name
                        + "\"). Otherwise annotate the class with @RemovedFields(\"" + name
                        + "\"). If a newer class wrote the object, read it with that class");
            }
        }
    }

    private static boolean canHold(Class<?> field, Class<?> value) {
        if (value == Object[].class) { // the class under which most arrays are stored
            return field.isAssignableFrom(value) || value.isAssignableFrom(field);
        }
        return boxed(field).isAssignableFrom(boxed(value)) || NUMBERS.containsAll(List.of(boxed(field), boxed(value)));
    }

    private static Class<?> boxed(Class<?> type) {
        return MethodType.methodType(type).wrap().returnType();
    }
}
