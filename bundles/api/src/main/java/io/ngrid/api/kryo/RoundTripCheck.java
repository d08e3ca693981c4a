package io.ngrid.api.kryo;

import static io.ngrid.api.kryo.DeepComparison.equal;
import static io.ngrid.api.kryo.DeepComparison.same;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Rejects objects of one class that would lose state because the codec does not run their {@link SerializationHooks}.
 * Every object is checked, because the result depends on its value. A transient field may hold real state or just a
 * cache, and {@code equals} may be missing or partial, so Java serialization serves as the reference: the codec must
 * preserve whatever it preserves.
 */
final class RoundTripCheck {
    private final Class<?> type;
    private final SerializationHooks hooks;
    private final List<StoredField> fields;

    RoundTripCheck(Class<?> type, SerializationHooks hooks) {
        this.type = type;
        this.hooks = hooks;
        // The codec stores the elements of a set or map; the layout of its hash table may differ between copies.
        boolean table = Set.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
        this.fields = DeepComparison.fieldsOf(type).stream()
                .filter(field -> !(table && field.type().isArray()))
                .toList();
    }

    /**
     * Throws {@link UnsupportedValueException} if the object would not survive a round trip.
     *
     * @param codec encodes and then decodes an object
     */
    void check(Object original, UnaryOperator<Object> codec) {
        Object decoded;
        try {
            decoded = codec.apply(original);
        } catch (RuntimeException e) {
            throw rejection("it could not be decoded again (" + e + ")");
        }
        boolean equal = equal(original, decoded);
        if (equal && !hooks.writes()) {
            return;
        }
        if (decoded.getClass() != type) { // the level 0 format replaces some collections and verifies them separately
            return;
        }
        List<StoredField> changed = fields.stream()
                .filter(field -> !same(field.get(original), field.get(decoded)))
                .toList();
        if (changed.isEmpty() && (equal || !hooks.replaces())) {
            return;
        }
        Object reference = javaCopy(original, codec);
        if (reference == null) {
            if (!equal && !changed.isEmpty()) {
                throw fieldLost(changed.getFirst());
            }
            return;
        }
        if (!equal) {
            checkRestoredState(original, decoded, reference, changed);
        }
        if (hooks.writes() && !changed.isEmpty()) {
            checkWrittenState(original, decoded, reference, changed, codec);
        }
    }

    /** Finds state that Java serialization restores and the codec does not. */
    private void checkRestoredState(Object original, Object decoded, Object reference, List<StoredField> changed) {
        for (StoredField field : changed) {
            Object restored = field.get(reference);
            if (!field.isZero(restored) && (field.get(decoded) == null || same(field.get(original), restored))) {
                throw fieldLost(field);
            }
        }
        if (equal(original, reference)) {
            throw rejection("the decoded object would not equal the original");
        }
    }

    /** Finds state that the hooks write for the original but would not write for the decoded object. */
    private void checkWrittenState(
            Object original, Object decoded, Object reference, List<StoredField> changed, UnaryOperator<Object> codec) {
        Object actual = javaCopy(decoded, codec);
        if (actual == null) {
            throw fieldLost(changed.getFirst());
        }
        for (StoredField field : changed) {
            if (!same(field.get(reference), field.get(actual))) {
                // A field that differs in every copy, such as a load time, is not serialized state.
                Object second = javaCopy(original, codec);
                if (second == null || same(field.get(reference), field.get(second))) {
                    throw fieldLost(field);
                }
            }
        }
    }

    /** Returns a copy of the same class, or null if Java serialization does not produce one. */
    private @Nullable Object javaCopy(Object object, UnaryOperator<Object> codec) {
        Object copy = JavaSerialization.copy(object, part -> {
            try {
                return codec.apply(part);
            } catch (RuntimeException e) { // the class of a transient field does not have to be registered
                return part;
            }
        });
        return type.isInstance(copy) ? copy : null;
    }

    private UnsupportedValueException fieldLost(StoredField field) {
        return rejection("its field " + field.name() + " would not be preserved");
    }

    private UnsupportedValueException rejection(String consequence) {
        return UnsupportedValueException.lossy("class " + type.getName()
                + " relies on Java serialization, which the codec does not use, so " + consequence
                + "; copy its content into a record or a collection of java.util, or implement KryoSerializable");
    }
}
