package io.ngrid.api.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Serializes a collection as a sequence of elements. */
final class ElementsSerializer extends Serializer<Collection<?>> {
    private final Function<List<Object>, Collection<Object>> factory;
    private final boolean sorted;

    /**
     * Creates the serializer for one collection class.
     *
     * @param factory creates the collection; may retain the list
     * @param sorted whether element order is irrelevant, so that elements are written in canonical order
     */
    ElementsSerializer(Function<List<Object>, Collection<Object>> factory, boolean sorted) {
        this.factory = factory;
        this.sorted = sorted;
    }

    @Override
    public void write(Kryo kryo, Output output, Collection<?> collection) {
        Object[] elements = collection.toArray();
        if (WrappedKeys.isWrapper(collection) && collection instanceof Set<?> set) {
            WrappedKeys.check(set, set, elements, UnaryOperator.identity());
        }
        writeSnapshot(kryo, output, elements, sorted);
    }

    /** Writes a snapshot, because another thread may modify the collection concurrently. */
    static void write(Kryo kryo, Output output, Collection<?> collection, boolean sorted) {
        writeSnapshot(kryo, output, collection.toArray(), sorted);
    }

    private static void writeSnapshot(Kryo kryo, Output output, Object[] elements, boolean sorted) {
        output.writeVarInt(elements.length, true);
        if (!sorted) {
            for (Object element : elements) {
                kryo.writeClassAndObject(output, element);
            }
            return;
        }
        byte[][] encoded = new byte[elements.length][];
        for (int i = 0; i < encoded.length; i++) {
            Output item = new Output(64, -1);
            kryo.writeClassAndObject(item, elements[i]);
            encoded[i] = item.toBytes();
        }
        writeSorted(output, encoded);
    }

    static void writeSorted(Output output, byte[][] encoded) {
        Arrays.sort(encoded, Arrays::compareUnsigned);
        for (byte[] item : encoded) {
            output.writeBytes(item);
        }
    }

    @Override
    @SuppressWarnings("rawtypes") // inherited signature
    public Collection<?> read(Kryo kryo, Input input, Class type) {
        return factory.apply(read(kryo, input));
    }

    static List<Object> read(Kryo kryo, Input input) {
        int size = ((BoundedInput) input).readCount();
        List<Object> elements = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            elements.add(kryo.readClassAndObject(input));
        }
        return elements;
    }
}
