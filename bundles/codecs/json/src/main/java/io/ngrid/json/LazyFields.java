package io.ngrid.json;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;

/** Makes an object fill its caches, so that it can be compared with one that has been used. */
final class LazyFields {
    private LazyFields() {}

    /** Calls {@code hashCode}, {@code toString}, the public getters, and a method with the name of the field. */
    static void fill(Object object, Field field) {
        String name = field.getName().replaceAll("(?i)cached?|lazy|_", "");
        for (Class<?> type = object.getClass(); !JdkValues.isJdk(type); type = type.getSuperclass()) {
            for (Method method : type.getDeclaredMethods()) {
                if (isAccessor(method, name) && method.trySetAccessible()) {
                    call(method, object);
                }
            }
        }
    }

    /** Other methods could have effects, or set a field that holds state. */
    private static boolean isAccessor(Method method, String field) {
        String name = method.getName();
        return method.getParameterCount() == 0
                && method.getReturnType() != void.class
                && !Modifier.isStatic(method.getModifiers())
                && (name.replaceFirst("^(get|is)(?=\\p{Lu})", "").equalsIgnoreCase(field)
                        || (Modifier.isPublic(method.getModifiers())
                                && name.matches("hashCode|toString|(get(?!And\\p{Lu})|is)\\p{Lu}.*")));
    }

    private static void call(Method method, Object object) {
        try {
            method.invoke(object);
        } catch (ReflectiveOperationException e) {
            // The cache stays empty, and the comparison reports the field.
        }
    }
}
