package io.ngrid.api.kryo;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.esotericsoftware.kryo.io.Output;
import io.ngrid.api.Printable;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The fields of one stored value that its classes lack, from its decoding until its replacement is written. A decoded object keeps its
 * fields wherever it is moved. A new object gets those of the object of its class that was in the same field or under the same map key.
 */
final class UnknownFields {
    /**
     * A field in its stored form.
     *
     * @param layouts the field names that were declared for each class outside the value, to which the value can refer
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Skipped(String name, byte[] value, Map<Class<?>, List<String>> layouts) {
        /** The value cannot be rewritten, because its classes may be unknown. It must therefore mean the same in its new place. */
        void write(Level1Kryo kryo, Output output) {
            Map<Class<?>, List<String>> current = kryo.declaredNames();
            for (Class<?> type : Stream.concat(layouts.keySet().stream(), current.keySet().stream())
                    .toList()) {
                if (!Objects.equals(layouts.get(type), current.get(type)) && mayReuseLayout(kryo, type)) {
                    throw new UnsupportedValueException("the stored field " + Printable.value(name)
                            + ", which its class lacks, cannot be kept, because it holds another version of class "
                            + type.getName() + "; update this value with the class that has the field,"
                            + " or name the field in @RemovedFields to discard it");
                }
            }
            output.writeVarInt(value.length, true);
            output.writeBytes(value);
        }

        /** Looks for the ID of the class and the header 0. The elements of a collection come between them. */
        private boolean mayReuseLayout(Level1Kryo kryo, Class<?> type) {
            Output start = new Output(8);
            start.writeVarInt(kryo.getRegistration(type).getId() + 2, true);
            if (!Collection.class.isAssignableFrom(type) && !Map.class.isAssignableFrom(type)) {
                start.writeByte(0);
            }
            return new String(value, ISO_8859_1).contains(new String(start.toBytes(), ISO_8859_1));
        }
    }

    /**
     * An object as it was decoded, before the application could modify it.
     *
     * @param values by stored name, as returned by {@link #snapshot}
     */
    record Original(Class<?> type, Map<String, @Nullable Object> values, List<Skipped> skipped) {
        Skipped skipped(String name) {
            return skipped.stream()
                    .filter(field -> field.name().equals(name))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private final IdentityHashMap<Object, Original> decoded = new IdentityHashMap<>();
    private final IdentityHashMap<Object, Original> replaced = new IdentityHashMap<>();

    void add(Object object, Original original) {
        decoded.put(object, original);
    }

    /** Returns the {@link Original} of a decoded value, or a map of them for a map, or null. */
    @Nullable
    Object snapshot(@Nullable Object value) {
        if (value instanceof Optional<?> optional) {
            return snapshot(optional.orElse(null));
        } else if (value instanceof Map<?, ?> map && PlainForm.isJdk(value.getClass())) {
            Map<@Nullable Object, @Nullable Object> entries = new HashMap<>();
            map.forEach((key, each) -> entries.put(key, snapshot(each)));
            return entries;
        }
        return decoded.get(value);
    }

    /** Declares that the value that is written next takes the place of a {@link #snapshot}. */
    void replace(@Nullable Object before, @Nullable Object value) {
        if (value instanceof Optional<?> optional) {
            replace(before, optional.orElse(null));
        } else if (value instanceof Map<?, ?> map && before instanceof Map<?, ?> entries) {
            map.forEach((key, each) -> replace(entries.get(key), each));
        } else if (value != null && before instanceof Original original && original.type() == value.getClass()) {
            replaced.put(value, original);
        }
    }

    /** Returns the original of the object that is being written, or null if the object is new. */
    @Nullable
    Original take(Object object) {
        Original before = replaced.remove(object);
        return decoded.getOrDefault(object, before);
    }
}
