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

/** A field in the first format: the class of its value, then the value. Null is the class 0 alone. */
final class Level0Field {
    private final StoredField field;
    private final GenericType genericType;

    /** Whether it is a primitive or a String, which Kryo writes without regard to type arguments and bound serializers. */
    private final boolean scalar;

    private final @Nullable Serializer<?> bound;

    private Level0Field(Kryo kryo, Class<?> owner, Field declared) {
        field = StoredField.named(declared.getName(), declared);
        genericType = new GenericType(declared.getDeclaringClass(), owner, declared.getGenericType());
        Class<?> resolved = genericType.getType() instanceof Class<?> known ? known : declared.getType();
        scalar = resolved.isPrimitive() || resolved == String.class;
        bound = scalar ? FieldAnnotations.fixedLength(declared) : FieldAnnotations.serializer(kryo, declared);
    }

    /** The stored fields of a class, by name. A field precedes the one that it hides. */
    static List<Level0Field> of(Kryo kryo, Class<?> type) {
        List<Level0Field> fields = new ArrayList<>();
        for (Class<?> at = type; at != null; at = at.getSuperclass()) {
            for (Field field : at.getDeclaredFields()) {
                if (Modifier.isStatic(field.getModifiers()) || field.isSynthetic()) {
                    continue;
                }
                field.setAccessible(true); // also if transient: this refuses a JDK superclass whose state would be lost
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
            throw ObjectMaker.wrongClass(field, stored.getName(), null);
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
        KryoException failure = cause instanceof KryoException own ? own : new KryoException(cause);
        failure.addTrace(name() + " (" + field.field().getDeclaringClass().getName() + ")");
        return failure;
    }
}
