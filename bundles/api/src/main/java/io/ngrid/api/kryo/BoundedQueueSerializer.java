package io.ngrid.api.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.KryoException;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.function.IntFunction;

/** Serializes a blocking queue together with its capacity. */
final class BoundedQueueSerializer extends Serializer<BlockingQueue<Object>> {
    /** An ArrayBlockingQueue allocates its full capacity up front. */
    private static final int MAX_ARRAY_CAPACITY = 1 << 20;

    private final IntFunction<BlockingQueue<Object>> factory;
    private final int maxCapacity;

    private BoundedQueueSerializer(IntFunction<BlockingQueue<Object>> factory, int maxCapacity) {
        this.factory = factory;
        this.maxCapacity = maxCapacity;
    }

    static BoundedQueueSerializer linked(IntFunction<BlockingQueue<Object>> factory) {
        return new BoundedQueueSerializer(factory, Integer.MAX_VALUE);
    }

    static BoundedQueueSerializer array(IntFunction<BlockingQueue<Object>> factory) {
        return new BoundedQueueSerializer(factory, MAX_ARRAY_CAPACITY);
    }

    @Override
    public void write(Kryo kryo, Output output, BlockingQueue<Object> queue) {
        List<Object> elements = List.of(queue.toArray());
        int capacity = Math.clamp((long) elements.size() + queue.remainingCapacity(), 1, Integer.MAX_VALUE);
        if (capacity > maxCapacity) {
            throw new UnsupportedValueException("a " + queue.getClass().getName() + " has a capacity of " + capacity
                    + "; allowed: up to " + maxCapacity);
        }
        output.writeVarInt(capacity, true);
        ElementsSerializer.write(kryo, output, elements, false);
    }

    @Override
    @SuppressWarnings("rawtypes") // inherited signature
    public BlockingQueue<Object> read(Kryo kryo, Input input, Class type) {
        int capacity = input.readVarInt(true);
        if (capacity < 1 || capacity > maxCapacity) {
            throw new KryoException("invalid queue capacity " + capacity);
        }
        BlockingQueue<Object> queue = factory.apply(capacity);
        queue.addAll(ElementsSerializer.read(kryo, input));
        return queue;
    }
}
