package io.ngrid.api.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.KryoException;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import com.esotericsoftware.kryo.serializers.CollectionSerializer;
import com.esotericsoftware.kryo.serializers.DefaultArraySerializers;
import com.esotericsoftware.kryo.serializers.DefaultSerializers;
import com.esotericsoftware.kryo.serializers.ImmutableCollectionsSerializers;
import com.esotericsoftware.kryo.serializers.MapSerializer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Variants of Kryo's collection, map and array serializers for the level 0 format that validate a stored count against
 * the remaining bytes before allocating. They write the same bytes as the originals.
 */
@SuppressWarnings("rawtypes") // inherited signatures
final class BoundedSerializers {
    /** Counts up to this limit always pass, because nulls and objects without fields may occupy no bytes. */
    private static final int ALWAYS_ALLOWED = 1 << 20;

    private BoundedSerializers() {}

    static Serializer<?> of(Serializer<?> delegate) {
        Class<?> type = delegate.getClass();
        if (type == CollectionSerializer.class) {
            return new CheckedCollections();
        }
        if (type == MapSerializer.class) {
            return new CheckedMaps();
        }
        if (type == DefaultSerializers.ArraysAsListSerializer.class) {
            return new CheckedCopies(true, Arrays::asList);
        }
        if (type == ImmutableCollectionsSerializers.JdkImmutableListSerializer.class) {
            return new CheckedCopies(false, List::of);
        }
        if (type == ImmutableCollectionsSerializers.JdkImmutableSetSerializer.class) {
            return new CheckedCopies(false, Set::of);
        }
        if (type.getEnclosingClass() == DefaultArraySerializers.class) {
            return new CheckedArrays(delegate);
        }
        return delegate;
    }

    /** Validates the next count without consuming it. Kryo stores the array length plus one, or 0 for null. */
    static void checkNext(Input input) {
        int start = input.position();
        int stored = input.readVarInt(true);
        check(input, stored == 0 ? 0 : stored - 1);
        input.setPosition(start);
    }

    private static void check(Input input, int count) {
        if (count < 0 || count > Math.max(ALWAYS_ALLOWED, input.limit() - input.position())) {
            throw new KryoException(
                    "invalid count " + count + " with " + (input.limit() - input.position()) + " bytes remaining");
        }
    }

    private static final class CheckedCollections extends CollectionSerializer<Collection> {
        @Override
        protected Collection create(Kryo kryo, Input input, Class<? extends Collection> type, int size) {
            check(input, size);
            return super.create(kryo, input, type, size);
        }
    }

    private static final class CheckedCopies extends CollectionSerializer<Collection> {
        private final Function<Object[], Collection> copy;

        CheckedCopies(boolean nullable, Function<Object[], Collection> copy) {
            this.copy = copy;
            setElementsCanBeNull(nullable);
        }

        @Override
        protected Collection create(Kryo kryo, Input input, Class<? extends Collection> type, int size) {
            check(input, size);
            return new ArrayList<>(size);
        }

        @Override
        public Collection read(Kryo kryo, Input input, Class<? extends Collection> type) {
            return copy.apply(super.read(kryo, input, type).toArray());
        }
    }

    private static final class CheckedMaps extends MapSerializer<Map> {
        @Override
        protected Map create(Kryo kryo, Input input, Class<? extends Map> type, int size) {
            check(input, size);
            return super.create(kryo, input, type, size);
        }
    }

    private static final class CheckedArrays extends Serializer<Object> {
        private final Serializer<Object> delegate;

        @SuppressWarnings("unchecked") // Kryo selected it for this class
        CheckedArrays(Serializer<?> delegate) {
            this.delegate = (Serializer<Object>) delegate;
            setAcceptsNull(true);
        }

        @Override
        public void write(Kryo kryo, Output output, Object array) {
            delegate.write(kryo, output, array);
        }

        @Override
        @SuppressWarnings("unchecked") // inherited signature
        public Object read(Kryo kryo, Input input, Class type) {
            checkNext(input);
            return delegate.read(kryo, input, type);
        }
    }
}
