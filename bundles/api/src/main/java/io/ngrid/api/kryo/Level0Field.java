package io.ngrid.api.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.KryoException;
import com.esotericsoftware.kryo.Registration;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import com.esotericsoftware.kryo.util.Generics.GenericType;
import com.esotericsoftware.kryo.util.Util;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A field in the level 0 format: the class ID of the value, then the value. Null is class ID 0 with no value. */
final class Level0Field {
    private final StoredField field;
    private final GenericType genericType;

    /** Whether the field is a primitive or a String, for which Kryo ignores type arguments and bound serializers. */
    private final boolean scalar;

    private final @Nullable Serializer<?> bound;

    private Level0Field(Kryo kryo, Class<?> owner, Field declared) {
        field = StoredField.named(declared.getName(), declared);
        genericType = new GenericType(declared.getDeclaringClass(), owner, declared.getGenericType());
        Class<?> resolved = genericType.getType() instanceof Class<?> known ? known : declared.getType();
        scalar = resolved.isPrimitive() || resolved == String.class;
        bound = scalar ? FieldAnnotations.fixedLength(declared) : FieldAnnotations.serializer(kryo, declared);
    }

    /** Returns the stored fields of a class, sorted by name. A field precedes any field that it hides. */
    static List<Level0Field> of(Kryo kryo, Class<?> type) {
        List<Level0Field> fields = new ArrayList<>();
        for (Class<?> current = type; current != null; current = current.getSuperclass()) {
            for (Field field : current.getDeclaredFields()) {
                if (Modifier.isStatic(field.getModifiers()) || field.isSynthetic()) {
                    continue;
                }
                field.setAccessible(true); // even if transient: rejects a JDK superclass whose state would be lost
                if (!Modifier.isTransient(field.getModifiers()) && !FieldAnnotations.isOmitted(kryo, field)) {
                    fields.add(new Level0Field(kryo, type, field));
                }
            }
        }
        fields.sort(Comparator.comparing(Level0Field::name));
        return fields;
    }

    String name() {
        return field.name();
    }

    Field field() {
        return field.field();
    }

    void clear(Object object) {
        if (!field.type().isPrimitive()) {
            field.set(object, null);
        }
    }

    void write(Kryo kryo, Output output, Object object) {
        Object value = field.get(object);
        if (value == null) {
            kryo.writeClass(output, null);
            return;
        }
        Registration registration = kryo.writeClass(output, value.getClass());
        try {
            enter(kryo);
            kryo.writeObject(output, value, serializer(registration));
            leave(kryo);
        } catch (RuntimeException | Error e) {
            throw failure(e);
        }
    }

    void read(Kryo kryo, Input input, Object object) {
        Registration registration = kryo.readClass(input);
        if (registration == null) {
            return;
        }
        Class<?> stored = registration.getType();
        if (!Util.isAssignableTo(stored, field.type())) {
            throw Instantiator.wrongClass(field, stored.getName(), null);
        }
        try {
            enter(kryo);
            Object value = kryo.readObject(input, stored, serializer(registration));
            leave(kryo);
            field.set(object, value);
        } catch (RuntimeException | Error e) {
            throw failure(e);
        }
    }

    private Serializer<?> serializer(Registration registration) {
        return bound != null ? bound : registration.getSerializer();
    }

    private void enter(Kryo kryo) {
        if (!scalar) {
            kryo.getGenerics().pushGenericType(genericType);
        }
    }

    private void leave(Kryo kryo) {
        if (!scalar) {
            kryo.getGenerics().popGenericType();
        }
    }

    private KryoException failure(Throwable cause) {
        KryoException failure = cause instanceof KryoException kryoException ? kryoException : new KryoException(cause);
        failure.addTrace(name() + " (" + field.field().getDeclaringClass().getName() + ")");
        return failure;
    }
}
