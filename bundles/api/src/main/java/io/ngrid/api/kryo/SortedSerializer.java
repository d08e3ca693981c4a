package io.ngrid.api.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Serializes a collection or map together with its comparator, which must be the natural order, its reverse,
 * {@link String#CASE_INSENSITIVE_ORDER} or an instance of a registered class.
 */
final class SortedSerializer extends Serializer<Object> {
    private static final int NATURAL = 0;
    private static final int REVERSE = 1;
    private static final int CASE_INSENSITIVE = 2;
    private static final int CUSTOM = 3;

    private final Function<@Nullable Comparator<Object>, Object> factory;

    /**
     * Creates the serializer for one class.
     *
     * @param factory creates an empty collection or map
     */
    SortedSerializer(Function<@Nullable Comparator<Object>, Object> factory) {
        this.factory = factory;
    }

    @Override
    public void write(Kryo kryo, Output output, Object sorted) {
        writeComparator(kryo, output, comparatorOf(sorted));
        if (sorted instanceof Map<?, ?> map) {
            EntriesSerializer.write(kryo, output, map, false);
        } else {
            ElementsSerializer.write(kryo, output, (Collection<?>) sorted, false);
        }
    }

    static @Nullable Comparator<?> comparatorOf(Object sorted) {
        if (sorted instanceof SortedSet<?> set) {
            return set.comparator();
        }
        if (sorted instanceof SortedMap<?, ?> map) {
            return map.comparator();
        }
        if (sorted instanceof PriorityQueue<?> queue) {
            return queue.comparator();
        }
        return sorted instanceof PriorityBlockingQueue<?> queue ? queue.comparator() : null;
    }

    private static void writeComparator(Kryo kryo, Output output, @Nullable Comparator<?> comparator) {
        if (comparator == null || comparator == Comparator.naturalOrder()) {
            output.writeByte(NATURAL);
        } else if (comparator == Collections.reverseOrder()) {
            output.writeByte(REVERSE);
        } else if (comparator == String.CASE_INSENSITIVE_ORDER) {
            output.writeByte(CASE_INSENSITIVE);
        } else {
            output.writeByte(CUSTOM);
            try {
                kryo.writeClassAndObject(output, comparator);
            } catch (UnsupportedValueException e) {
                throw new UnsupportedValueException(
                        "a sorted collection has a comparator that cannot be stored, of class "
                                + comparator.getClass().getName()
                                + "; use the natural order, its reverse, or a comparator of a registered class");
            }
        }
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // the comparator was stored with these elements
    private static @Nullable Comparator<Object> readComparator(Kryo kryo, Input input) {
        return switch (input.readByte()) {
            case NATURAL -> null;
            case REVERSE -> (Comparator) Collections.reverseOrder();
            case CASE_INSENSITIVE -> (Comparator) String.CASE_INSENSITIVE_ORDER;
            default -> (Comparator<Object>) kryo.readClassAndObject(input);
        };
    }

    @Override
    @SuppressWarnings({"unchecked", "rawtypes"}) // inherited signature
    public Object read(Kryo kryo, Input input, Class type) {
        Object sorted = factory.apply(readComparator(kryo, input));
        if (sorted instanceof Map) {
            return EntriesSerializer.read(kryo, input, (Map<Object, Object>) sorted);
        }
        ((Collection<Object>) sorted).addAll(ElementsSerializer.read(kryo, input));
        return sorted;
    }
}
