package io.ngrid.api.kryo;

import com.esotericsoftware.kryo.KryoException;
import com.esotericsoftware.kryo.io.Output;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Instantiates records through their canonical constructor. A missing component is null or 0. */
final class RecordInstantiator extends Instantiator {
    private final List<StoredField> fields;
    private final Constructor<?> constructor;
    private final Object[] zeros;

    /** The constructor parameter index of each field. */
    private final int[] positions;

    RecordInstantiator(Class<?> type, List<StoredField> fields) {
        this.fields = fields;
        RecordComponent[] components = type.getRecordComponents();
        zeros = new Object[components.length];
        positions = new int[components.length];
        Class<?>[] types = new Class<?>[components.length];
        for (int i = 0; i < components.length; i++) {
            types[i] = components[i].getType();
            for (int f = 0; f < fields.size(); f++) {
                if (fields.get(f).field().getName().equals(components[i].getName())) {
                    positions[f] = i;
                    zeros[i] = fields.get(f).zero();
                }
            }
        }
        try {
            constructor = type.getDeclaredConstructor(types);
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(type + " lacks its canonical constructor", e);
        }
        constructor.setAccessible(true);
    }

    @Override
    void write(Level1Kryo kryo, Output output, Object object) {}

    @Override
    Object begin(Level1Kryo kryo, BoundedInput input) {
        return zeros.clone();
    }

    @Override
    void set(Object partial, int field, @Nullable Object value) {
        ((Object[]) partial)[positions[field]] = value;
    }

    @Override
    Object finish(Object partial) {
        Object[] values = (Object[]) partial;
        try {
            return constructor.newInstance(values);
        } catch (IllegalArgumentException e) {
            for (int i = 0; i < positions.length; i++) {
                Object value = values[positions[i]];
                if (!accepts(fields.get(i).type(), value)) {
                    throw typeMismatch(fields.get(i), value, e);
                }
            }
            throw e;
        } catch (InvocationTargetException e) {
            throw new KryoException(
                    "the constructor of " + constructor.getDeclaringClass().getName() + " rejects the stored values: "
                            + e.getCause(),
                    e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(constructor + " is no longer accessible", e);
        }
    }

    /**
     * Whether a parameter of this type accepts the value. For primitives, an array store applies the same widening
     * rules.
     */
    private static boolean accepts(Class<?> type, @Nullable Object value) {
        if (value == null || !type.isPrimitive()) {
            return value == null ? !type.isPrimitive() : type.isInstance(value);
        }
        try {
            Array.set(Array.newInstance(type, 1), 0, value);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
