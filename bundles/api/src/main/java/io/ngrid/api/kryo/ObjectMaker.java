package io.ngrid.api.kryo;

import com.esotericsoftware.kryo.KryoException;
import com.esotericsoftware.kryo.io.Output;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Makes an object again, in three steps: begin, set fields, finish. */
abstract class ObjectMaker {
    static ObjectMaker of(Class<?> type, List<StoredField> fields) {
        return type.isRecord() ? new RecordMaker(type, fields) : new InstanceMaker(type, fields);
    }

    /** Refuses what could not be made again; writes what the object holds besides its fields. */
    abstract void write(Level1Kryo kryo, Output output, Object object);

    abstract Object begin(Level1Kryo kryo, BoundedInput input);

    abstract void set(Object begun, int field, @Nullable Object value);

    abstract Object finish(Object begun);

    static KryoException misfit(StoredField field, @Nullable Object value, Throwable cause) {
        return wrongClass(field, value == null ? "null" : value.getClass().getName(), cause);
    }

    static KryoException wrongClass(StoredField field, String stored, @Nullable Throwable cause) {
        return new KryoException(
                "field " + field.name() + " of "
                        + field.field().getDeclaringClass().getName() + " is a "
                        + field.type().getName() + " and cannot take the stored " + stored,
                cause);
    }
}
