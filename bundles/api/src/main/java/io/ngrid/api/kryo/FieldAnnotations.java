package io.ngrid.api.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.SerializerFactory;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import com.esotericsoftware.kryo.serializers.CollectionSerializer;
import com.esotericsoftware.kryo.serializers.CollectionSerializer.BindCollection;
import com.esotericsoftware.kryo.serializers.FieldSerializer;
import com.esotericsoftware.kryo.serializers.FieldSerializer.Bind;
import com.esotericsoftware.kryo.serializers.MapSerializer;
import com.esotericsoftware.kryo.serializers.MapSerializer.BindMap;
import com.esotericsoftware.kryo.util.Util;
import java.lang.reflect.Field;
import org.jspecify.annotations.Nullable;

/** Interprets the Kryo field annotations that affect the level 0 format. */
@SuppressWarnings({"rawtypes", "unchecked"}) // inherited signatures
final class FieldAnnotations {
    private FieldAnnotations() {}

    static boolean isOmitted(Kryo kryo, Field field) {
        FieldSerializer.Optional optional = field.getAnnotation(FieldSerializer.Optional.class);
        return optional != null && !kryo.getContext().containsKey(optional.value());
    }

    /** Returns the serializer for an int or long field that requests fixed-length encoding, otherwise null. */
    static @Nullable Serializer<?> fixedLength(Field field) {
        Bind bind = field.getAnnotation(Bind.class);
        boolean applies = field.getType() == int.class || field.getType() == long.class;
        return applies && bind != null && !bind.variableLengthEncoding() ? new FixedLength() : null;
    }

    /** Returns the serializer that the field's annotations select, or null. */
    static @Nullable Serializer<?> serializer(Kryo kryo, Field field) {
        BindCollection collection = field.getAnnotation(BindCollection.class);
        if (collection != null) {
            return collection(kryo, collection);
        }
        BindMap map = field.getAnnotation(BindMap.class);
        if (map != null) {
            return map(kryo, map);
        }
        Bind bind = field.getAnnotation(Bind.class);
        return bind == null ? null : create(kryo, bind.valueClass(), bind.serializer(), bind.serializerFactory());
    }

    private static Serializer<?> collection(Kryo kryo, BindCollection bind) {
        CollectionSerializer serializer = new CollectionSerializer();
        serializer.setElementsCanBeNull(bind.elementsCanBeNull());
        serializer.setElementClass(
                nullIfDefault(bind.elementClass(), Object.class),
                create(kryo, bind.elementClass(), bind.elementSerializer(), bind.elementSerializerFactory()));
        return serializer;
    }

    private static Serializer<?> map(Kryo kryo, BindMap bind) {
        MapSerializer serializer = new MapSerializer();
        serializer.setKeysCanBeNull(bind.keysCanBeNull());
        serializer.setKeyClass(
                nullIfDefault(bind.keyClass(), Object.class),
                create(kryo, bind.keyClass(), bind.keySerializer(), bind.keySerializerFactory()));
        serializer.setValuesCanBeNull(bind.valuesCanBeNull());
        serializer.setValueClass(
                nullIfDefault(bind.valueClass(), Object.class),
                create(kryo, bind.valueClass(), bind.valueSerializer(), bind.valueSerializerFactory()));
        return serializer;
    }

    private static @Nullable Serializer<?> create(Kryo kryo, Class type, Class serializer, Class factory) {
        boolean noFactory = factory == SerializerFactory.class;
        if (noFactory && serializer == Serializer.class) {
            return null;
        }
        Class chosen = noFactory ? SerializerFactory.ReflectionSerializerFactory.class : factory;
        return Util.newFactory(chosen, nullIfDefault(serializer, Serializer.class))
                .newSerializer(kryo, nullIfDefault(type, Object.class));
    }

    /** Annotations cannot hold null, so a default value represents it. */
    private static @Nullable Class nullIfDefault(Class value, Class defaultValue) {
        return value == defaultValue ? null : value;
    }

    private static final class FixedLength extends Serializer<Number> {
        @Override
        public void write(Kryo kryo, Output output, Number number) {
            if (number instanceof Long) {
                output.writeLong(number.longValue());
            } else {
                output.writeInt(number.intValue());
            }
        }

        @Override
        public Number read(Kryo kryo, Input input, Class<? extends Number> type) {
            if (Util.getWrapperClass(type) == Long.class) {
                return input.readLong();
            }
            return input.readInt();
        }
    }
}
