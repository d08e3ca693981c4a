package io.ngrid.api.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.util.Map;
import java.util.function.Supplier;

/** Serializes a map as a sequence of keys and values. */
final class EntriesSerializer extends Serializer<Map<?, ?>> {
    private final Supplier<Map<Object, Object>> factory;
    private final boolean sorted;

    /**
     * Creates the serializer for one map class.
     *
     * @param factory creates an empty map
     * @param sorted whether entry order is irrelevant, so that entries are written in canonical order
     */
    EntriesSerializer(Supplier<Map<Object, Object>> factory, boolean sorted) {
        this.factory = factory;
        this.sorted = sorted;
    }

    @Override
    public void write(Kryo kryo, Output output, Map<?, ?> map) {
        Object[] entries = map.entrySet().toArray();
        if (WrappedKeys.isWrapper(map)) {
            WrappedKeys.check(map, map.keySet(), entries, entry -> ((Map.Entry<?, ?>) entry).getKey());
        }
        writeSnapshot(kryo, output, entries, sorted);
    }

    /** Writes a snapshot, because another thread may modify the map concurrently. */
    static void write(Kryo kryo, Output output, Map<?, ?> map, boolean sorted) {
        writeSnapshot(kryo, output, map.entrySet().toArray(), sorted);
    }

    private static void writeSnapshot(Kryo kryo, Output output, Object[] entries, boolean sorted) {
        output.writeVarInt(entries.length, true);
        byte[][] encoded = new byte[sorted ? entries.length : 0][];
        for (int i = 0; i < entries.length; i++) {
            Map.Entry<?, ?> entry = (Map.Entry<?, ?>) entries[i];
            Output entryOutput = sorted ? new Output(64, -1) : output;
            kryo.writeClassAndObject(entryOutput, entry.getKey());
            kryo.writeClassAndObject(entryOutput, entry.getValue());
            if (sorted) {
                encoded[i] = entryOutput.toBytes();
            }
        }
        ElementsSerializer.writeSorted(output, encoded);
    }

    @Override
    @SuppressWarnings("rawtypes") // inherited signature
    public Map<?, ?> read(Kryo kryo, Input input, Class type) {
        return read(kryo, input, factory.get());
    }

    static <M extends Map<Object, Object>> M read(Kryo kryo, Input input, M map) {
        for (int remaining = ((BoundedInput) input).readCount(); remaining > 0; remaining--) {
            Object key = kryo.readClassAndObject(input);
            map.put(key, kryo.readClassAndObject(input));
        }
        return map;
    }
}
