package io.ngrid.api.kryo;

import java.io.Externalizable;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The methods with which a class customizes Java serialization. The codec stores only fields, so it applies
 * {@code readResolve} and relies on {@link RoundTripCheck} to verify that the other hooks are unnecessary.
 */
final class SerializationHooks {
    private final boolean writes;
    private final boolean replaces;
    private final @Nullable Method readResolve;
    private final List<StoredField> fields;

    private SerializationHooks(Class<?> type) {
        Method resolve = find(type, "readResolve");
        boolean writeReplace = find(type, "writeReplace") != null;
        writes = writeReplace
                || Externalizable.class.isAssignableFrom(type)
                || find(type, "writeObject", ObjectOutputStream.class) != null;
        replaces = writeReplace || resolve != null;
        // A record is rebuilt by its constructor, and its fields cannot be restored after the call.
        boolean applies = resolve != null
                && !type.isRecord()
                && (resolve.getDeclaringClass() == type || !Modifier.isPrivate(resolve.getModifiers()))
                && resolve.trySetAccessible();
        readResolve = applies ? resolve : null;
        fields = applies ? StoredField.of(type) : List.of();
    }

    /** Returns the hooks of a class, or null if it declares none outside the JDK. */
    static @Nullable SerializationHooks of(Class<?> type) {
        if (!Serializable.class.isAssignableFrom(type) || type.isEnum() || PlainForm.isJdk(type)) {
            return null;
        }
        SerializationHooks hooks = new SerializationHooks(type);
        return hooks.writes || hooks.replaces || find(type, "readObject", ObjectInputStream.class) != null
                ? hooks
                : null;
    }

    private static @Nullable Method find(Class<?> type, String name, Class<?>... parameters) {
        for (Class<?> current = type; current != null && !PlainForm.isJdk(current); current = current.getSuperclass()) {
            Method method = declared(current, name, parameters);
            if (method != null) {
                return method;
            }
        }
        return null;
    }

    private static @Nullable Method declared(Class<?> type, String name, Class<?>... parameters) {
        try {
            Method method = type.getDeclaredMethod(name, parameters);
            return Modifier.isStatic(method.getModifiers()) ? null : method;
            // a method signature may refer to a class from an optional import
        } catch (NoSuchMethodException | LinkageError e) {
            return null;
        }
    }

    /** Whether Java serialization may write more than the fields. */
    boolean writes() {
        return writes;
    }

    /** Whether Java serialization may return another instance, such as a constant. */
    boolean replaces() {
        return replaces;
    }

    /**
     * Applies {@code readResolve} to a decoded object. Stored data must stay readable and keep its values, so this
     * ignores a failure, reverts changes to stored fields, and discards a result whose stored fields differ.
     */
    Object resolve(Object decoded) {
        if (readResolve == null) {
            return decoded;
        }
        Object[] stored = fields.stream().map(field -> field.get(decoded)).toArray();
        Object resolved;
        try {
            resolved = readResolve.invoke(decoded);
        } catch (ReflectiveOperationException e) {
            resolved = decoded;
        }
        for (int i = 0; i < stored.length; i++) {
            fields.get(i).set(decoded, stored[i]);
        }
        if (resolved == null || resolved.getClass() != decoded.getClass()) {
            return decoded;
        }
        for (int i = 0; i < stored.length; i++) {
            if (!DeepComparison.same(stored[i], fields.get(i).get(resolved))) {
                return decoded;
            }
        }
        return resolved;
    }
}
