package io.ngrid.api.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.serializers.CompatibleFieldSerializer;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Kryo's serializer of objects in the first format. Kryo passes over a stored null, so that the field would keep what the
 * constructor gave it; here each stored field starts at null.
 */
final class FieldsWithNull<T> extends CompatibleFieldSerializer<T> {
    private final @Nullable SerializationHooks hooks;

    @SuppressWarnings("rawtypes") // as declared there
    FieldsWithNull(Kryo kryo, Class type) {
        super(kryo, type);
        hooks = SerializationHooks.of(type);
    }

    @Override
    public T read(Kryo kryo, Input input, Class<? extends T> type) {
        T object = super.read(kryo, input, type);
        return hooks == null ? object : type.cast(hooks.resolve(object));
    }

    @Override
    protected T create(Kryo kryo, Input input, Class<? extends T> type) {
        if (kryo.getGraphContext().get(this) == null) {
            BoundedSerializers.checkNext(input); // the number of names, for which Kryo allocates next
        }
        T object = super.create(kryo, input, type);
        @Nullable Set<String> stored = null;
        String before = "";
        for (CachedField field : getFields()) {
            // Of several fields with one name, one hidden by a subclass, Kryo sets the first only.
            boolean never = field.getName().equals(before);
            before = field.getName();
            try {
                if (!never
                        && !field.getField().getType().isPrimitive()
                        && field.getField().get(object) != null) {
                    stored = stored == null ? storedNames(kryo, input) : stored;
                    if (stored.contains(field.getName())) {
                        field.getField().set(object, null);
                    }
                }
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(field + " was accessible", e);
            }
        }
        return object;
    }

    /** The names come with the first object of the class, right where the input stands. */
    private Set<String> storedNames(Kryo kryo, Input input) {
        Set<String> names = new HashSet<>();
        if (kryo.getGraphContext().get(this) instanceof CachedField[] told) {
            for (CachedField field : told) {
                if (field != null) {
                    names.add(field.getName());
                }
            }
            return names;
        }
        int start = input.position();
        for (int left = input.readVarInt(true); left > 0; left--) {
            names.add(input.readString());
        }
        input.setPosition(start);
        return names;
    }
}
