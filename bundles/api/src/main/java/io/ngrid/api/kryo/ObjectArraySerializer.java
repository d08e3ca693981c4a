package io.ngrid.api.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.KryoException;
import com.esotericsoftware.kryo.Registration;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.lang.reflect.Array;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;

/** Serializes object arrays of any dimension. An array of a known class does not need its own ID. */
final class ObjectArraySerializer extends Serializer<Object[]> {
    /**
     * Component classes that have no ID, or share one with another class. The positions are part of the format: only
     * append.
     */
    private static final List<Class<?>> COMPONENTS = List.of(
            Object.class,
            Boolean.class,
            Byte.class,
            Character.class,
            Short.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            Number.class,
            CharSequence.class,
            Comparable.class,
            Iterable.class,
            Collection.class,
            List.class,
            Set.class,
            SortedSet.class,
            Queue.class,
            Deque.class,
            Map.class,
            SortedMap.class,
            Map.Entry.class);

    private static final int ARRAY = 31;
    private static final int FIRST_ID = 32;

    @Override
    public void write(Kryo kryo, Output output, Object[] array) {
        writeComponent(kryo, output, array.getClass().getComponentType());
        writeElements(kryo, output, array);
    }

    private static void writeComponent(Kryo kryo, Output output, Class<?> component) {
        int position = COMPONENTS.indexOf(component);
        if (position >= 0) {
            output.writeVarInt(position, true);
            return;
        }
        Registration registration = ((Level1ClassResolver) kryo.getClassResolver()).exactRegistration(component);
        if (registration != null) {
            output.writeVarInt(FIRST_ID + registration.getId(), true);
        } else if (component.isArray()) {
            output.writeVarInt(ARRAY, true);
            writeComponent(kryo, output, component.getComponentType());
        } else {
            throw new UnsupportedValueException(Advice.forClass(component));
        }
    }

    /** Whether arrays of this component class can be written without their own ID. */
    static boolean supports(Level1ClassResolver classes, Class<?> component) {
        return COMPONENTS.contains(component)
                || classes.exactRegistration(component) != null
                || (component.isArray() && supports(classes, component.getComponentType()));
    }

    private static void writeElements(Kryo kryo, Output output, Object[] array) {
        output.writeVarInt(array.length, true);
        for (Object element : array) {
            kryo.writeClassAndObject(output, element);
        }
    }

    @Override
    @SuppressWarnings("rawtypes") // inherited signature
    public Object[] read(Kryo kryo, Input input, Class type) {
        return readElements(kryo, input, readComponent(kryo, input));
    }

    private static Class<?> readComponent(Kryo kryo, Input input) {
        int dimensions = 0;
        int code = input.readVarInt(true);
        for (; code == ARRAY; code = input.readVarInt(true)) {
            dimensions++;
        }
        Registration registration = code < FIRST_ID ? null : kryo.getRegistration(code - FIRST_ID);
        if (registration == null && (code < 0 || code >= COMPONENTS.size()) || dimensions > 250) {
            throw new KryoException("an array of an unknown class, number " + (code - FIRST_ID));
        }
        Class<?> component = registration != null ? registration.getType() : COMPONENTS.get(code);
        for (; dimensions > 0; dimensions--) {
            component = component.arrayType();
        }
        return component;
    }

    private static Object[] readElements(Kryo kryo, Input input, Class<?> component) {
        Object[] array = (Object[]) Array.newInstance(component, ((BoundedInput) input).readCount());
        for (int i = 0; i < array.length; i++) {
            array[i] = kryo.readClassAndObject(input);
        }
        return array;
    }

    /** Serializes an array class that is registered explicitly. Its component class may be abstract or unregistered. */
    static final class Registered extends Serializer<Object[]> {
        @Override
        public void write(Kryo kryo, Output output, Object[] array) {
            writeElements(kryo, output, array);
        }

        @Override
        @SuppressWarnings("rawtypes") // inherited signature
        public Object[] read(Kryo kryo, Input input, Class type) {
            return readElements(kryo, input, type.getComponentType());
        }
    }
}
