package io.ngrid.json;

import static java.lang.invoke.MethodType.methodType;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Objects;

/**
 * Compares the fields of two objects of one class with {@code equals}, much faster than reflection. A record's own
 * {@code equals} would do, but the JDK softly refers to a component class of the last one that it linked, and so to its bundle.
 */
final class FieldEquality {
    private final MethodHandle allEqual;

    /** Takes accessible fields. */
    FieldEquality(List<Field> fields) {
        MethodHandles.Lookup lookup = MethodHandles.lookup();
        MethodHandle all = constant(true);
        try {
            MethodHandle equals =
                    lookup.findStatic(Objects.class, "equals", methodType(boolean.class, Object.class, Object.class));
            for (Field field : fields) {
                MethodHandle getter = lookup.unreflectGetter(field).asType(methodType(Object.class, Object.class));
                all = MethodHandles.guardWithTest(
                        MethodHandles.filterArguments(equals, 0, getter, getter), all, constant(false));
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + fields, e);
        }
        allEqual = all;
    }

    private static MethodHandle constant(boolean value) {
        return MethodHandles.dropArguments(MethodHandles.constant(boolean.class, value), 0, Object.class, Object.class);
    }

    boolean test(Object a, Object b) {
        try {
            return (boolean) allEqual.invokeExact(a, b);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("equals threw a checked exception", e);
        }
    }
}
