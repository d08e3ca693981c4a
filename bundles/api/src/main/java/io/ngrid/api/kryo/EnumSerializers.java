package io.ngrid.api.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.KryoException;
import com.esotericsoftware.kryo.Registration;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.util.EnumMap;
import java.util.EnumSet;
import org.jspecify.annotations.Nullable;

/**
 * Serializers for EnumSet and EnumMap. They store the enum class, even for an empty collection, and the constants by
 * name.
 */
@SuppressWarnings({"unchecked", "rawtypes"}) // the enum class is known only at run time
final class EnumSerializers {
    private EnumSerializers() {}

    private static Class readEnum(Kryo kryo, Input input) {
        Registration registration = kryo.readClass(input);
        if (registration == null || !registration.getType().isEnum()) {
            throw new KryoException("an EnumSet or EnumMap lacks its enum class");
        }
        return registration.getType();
    }

    static final class EnumSetSerializer extends Serializer<EnumSet> {
        @Override
        public void write(Kryo kryo, Output output, EnumSet set) {
            EnumSet nonEmpty = set.isEmpty() ? EnumSet.complementOf(set) : set;
            if (nonEmpty.isEmpty()) {
                throw new UnsupportedValueException("an EnumSet of an enum without constants");
            }
            kryo.writeClass(output, ((Enum) nonEmpty.iterator().next()).getDeclaringClass());
            ElementsSerializer.write(kryo, output, set, false);
        }

        @Override
        public EnumSet read(Kryo kryo, Input input, Class type) {
            EnumSet set = EnumSet.noneOf(readEnum(kryo, input));
            set.addAll(ElementsSerializer.read(kryo, input));
            return set;
        }
    }

    static final class EnumMapSerializer extends Serializer<EnumMap> {
        @Override
        public void write(Kryo kryo, Output output, EnumMap map) {
            kryo.writeClass(
                    output,
                    map.isEmpty()
                            ? KeyTypeProbe.of(map)
                            : ((Enum) map.keySet().iterator().next()).getDeclaringClass());
            EntriesSerializer.write(kryo, output, map, false);
        }

        @Override
        public EnumMap read(Kryo kryo, Input input, Class type) {
            return EntriesSerializer.read(kryo, input, new EnumMap(readEnum(kryo, input)));
        }
    }

    /** Finds the key type of an empty EnumMap, which only Java serialization exposes. */
    private static final class KeyTypeProbe extends ObjectOutputStream {
        private @Nullable Class<?> type;

        private KeyTypeProbe() throws IOException {
            super(OutputStream.nullOutputStream());
        }

        static Class<?> of(EnumMap<?, ?> map) {
            try (KeyTypeProbe stream = new KeyTypeProbe()) {
                stream.writeObject(map);
                if (stream.type != null) {
                    return stream.type;
                }
            } catch (IOException e) {
                throw new UnsupportedValueException(
                        "cannot determine the key type of an empty EnumMap: " + e.getMessage());
            }
            throw new UnsupportedValueException("cannot determine the key type of an empty EnumMap");
        }

        @Override
        protected void annotateClass(Class<?> described) {
            if (described.isEnum()) {
                type = described;
            }
        }
    }
}
