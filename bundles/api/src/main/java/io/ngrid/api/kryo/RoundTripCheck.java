package io.ngrid.api.kryo;

import static io.ngrid.api.kryo.DeepComparison.equal;
import static io.ngrid.api.kryo.DeepComparison.same;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Refuses objects of one class that would lose state because the codec does not run their {@link SerializationHooks}. Every
 * object is checked, as the answer depends on its value. A transient field may hold state or merely a cache, and {@code equals}
 * may be missing or partial, so Java serialization is the reference: what it keeps, the codec must keep.
 */
final class RoundTripCheck {
    private final Class<?> type;
    private final SerializationHooks hooks;
    private final List<StoredField> fields;

    RoundTripCheck(Class<?> type, SerializationHooks hooks) {
        this.type = type;
        this.hooks = hooks;
        // The codec stores the elements of a set or map; the layout of its table may differ from copy to copy.
        boolean table = Set.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
        this.fields = DeepComparison.fieldsOf(type).stream()
                .filter(field -> !(table && field.type().isArray()))
                .toList();
    }

    /**
     * Throws a {@link Refusal} if the object would come back changed.
     *
     * @param codec encodes and decodes an object
     */
    void check(Object original, UnaryOperator<Object> codec) {
        Object decoded;
        try {
            decoded = codec.apply(original);
        } catch (RuntimeException e) {
            throw refusal("it could not be read back (" + e + ")");
        }
        boolean equal = equal(original, decoded);
        if (equal && !hooks.writes()) {
            return;
        }
        if (decoded.getClass() != type) { // the first format replaces some collections, and verifies them separately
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
                throw lost(changed.get(0));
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
                throw lost(field);
            }
        }
        if (equal(original, reference)) {
            throw refusal("it would not come back equal");
        }
    }

    /** Finds state that the hooks write for the original, and would not write for the decoded object. */
    private void checkWrittenState(
            Object original, Object decoded, Object reference, List<StoredField> changed, UnaryOperator<Object> codec) {
        Object actual = javaCopy(decoded, codec);
        if (actual == null) {
            throw lost(changed.get(0));
        }
        for (StoredField field : changed) {
            if (!same(field.get(reference), field.get(actual))) {
                // A field that differs in every copy, such as a load time, is not written state.
                Object second = javaCopy(original, codec);
                if (second == null || same(field.get(reference), field.get(second))) {
                    throw lost(field);
                }
            }
        }
    }

    /** A copy of the same class, or null if Java serialization gives none. */
    private @Nullable Object javaCopy(Object object, UnaryOperator<Object> codec) {
        Object copy = JavaSerialization.copy(object, part -> {
            try {
                return codec.apply(part);
            } catch (RuntimeException e) { // the class of a transient field need not be registered
                return part;
            }
        });
        return type.isInstance(copy) ? copy : null;
    }

    private Refusal lost(StoredField field) {
        return refusal("its field " + field.name() + " would come back changed");
    }

    private Refusal refusal(String consequence) {
        return Refusal.ofLoss("class " + type.getName()
                + " relies on Java serialization, which the codec does not use, so " + consequence
                + "; copy its content into a record or a collection of java.util, or implement KryoSerializable");
    }
}
