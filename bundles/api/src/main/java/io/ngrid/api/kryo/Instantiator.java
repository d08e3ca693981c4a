package io.ngrid.api.kryo;

import com.esotericsoftware.kryo.KryoException;
import com.esotericsoftware.kryo.io.Output;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reconstructs a decoded object in three steps: begin, set each field, finish. */
abstract class Instantiator {
    static Instantiator of(Class<?> type, List<StoredField> fields) {
        return type.isRecord() ? new RecordInstantiator(type, fields) : new ClassInstantiator(type, fields);
    }

    /** Rejects an object that could not be reconstructed, and writes any state that it holds outside its fields. */
    abstract void write(Level1Kryo kryo, Output output, Object object);

    abstract Object begin(Level1Kryo kryo, BoundedInput input);

    abstract void set(Object partial, int field, @Nullable Object value);

    abstract Object finish(Object partial);

    static KryoException typeMismatch(StoredField field, @Nullable Object value, Throwable cause) {
        return wrongClass(field, value == null ? "null" : value.getClass().getName(), cause);
    }

    static KryoException wrongClass(StoredField field, String stored, @Nullable Throwable cause) {
        return new KryoException(
                "field " + field.name() + " of "
                        + field.field().getDeclaringClass().getName() + " is a "
                        + field.type().getName() + " and cannot hold the stored " + stored,
                cause);
    }
}
