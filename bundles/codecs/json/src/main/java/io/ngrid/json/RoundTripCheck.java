package io.ngrid.json;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.ngrid.api.CodecException;
import io.ngrid.json.ClassState.Role;
import io.ngrid.json.ClassState.Slot;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Decides whether the decoded copy of an object is good enough for the object to be stored. Thread-safe. */
final class RoundTripCheck {
    private final ObjectMapper mapper;
    private final boolean untyped;
    private final boolean keys;
    private final Function<Object, byte[]> write;
    private final Function<byte[], Object> read;
    private final KeyVariants variants;
    private final @Nullable PlainRecord plain;
    private final Map<Class<?>, ClassState> states = new ConcurrentHashMap<>();

    RoundTripCheck(
            ObjectMapper mapper,
            Class<?> type,
            boolean keys,
            Function<Object, byte[]> write,
            Function<byte[], Object> read) {
        this.mapper = mapper;
        this.untyped = type == Object.class;
        this.keys = keys;
        this.write = write;
        this.read = read;
        this.variants = new KeyVariants(mapper.getFactory());
        this.plain = PlainRecord.of(type);
    }

    private ClassState state(Class<?> type) {
        ClassState known = states.get(type);
        return known != null
                ? known
                : states.computeIfAbsent(type, key -> new ClassState(key, mapper.getSerializationConfig()));
    }

    /** Whether the object is known to be restored, without decoding its JSON. */
    boolean isPlain(Object object, byte[] bytes) {
        Object copy = plain == null ? null : plain.copy(object, bytes);
        return copy != null && state(object.getClass()).isSimpleCopy(object, copy);
    }

    /** Returns the reason to reject the object, or null. */
    @Nullable
    Difference compare(Object object, Object copy, byte[] bytes) throws IOException {
        if (untyped && !keys) {
            return asPlainJson(object, copy);
        }
        if (object instanceof Record && state(object.getClass()).isSimpleCopy(object, copy)) {
            return null;
        }
        StateComparison comparison = new StateComparison(this::state, keys);
        Difference difference = comparison.compare(object, copy, ClassState.NONE_IGNORED);
        return difference == null && keys ? asKey(object, copy, bytes, comparison.withCustomEquals) : difference;
    }

    /** Unequal keys cannot share their bytes if each key equals what its bytes decode to. */
    private @Nullable Difference asKey(Object key, Object copy, byte[] bytes, List<Class<?>> withCustomEquals)
            throws IOException {
        boolean equal = withCustomEquals.isEmpty() || key.equals(copy);
        // If two copies are unequal too, equals compares an identity, such as that of an array, and the state decides.
        if (!equal && copy.equals(read.apply(bytes))) {
            return Difference.of("it would be decoded as an unequal key; store everything that equals compares");
        }
        if (!Arrays.equals(bytes, write.apply(copy))) {
            return Difference.of("its JSON changes when it is decoded and encoded again; use a record of strings, whole"
                    + " numbers, enums or dates");
        }
        return withCustomEquals.isEmpty() || !equal
                ? null
                : variants.find(bytes, withCustomEquals, variant -> outcome(key, bytes, variant));
    }

    private KeyVariants.Outcome outcome(Object key, byte[] bytes, byte[] variant) {
        try {
            Object changed = read.apply(variant);
            if (!key.equals(changed)) {
                return KeyVariants.Outcome.DISTINCT;
            }
            // Only a key that would be accepted counts, so a null that is omitted becomes the field's default.
            Object other = read.apply(write.apply(changed));
            byte[] otherBytes = write.apply(other);
            boolean secondEntry = key.equals(other)
                    && !Arrays.equals(bytes, otherBytes)
                    && new StateComparison(this::state, true)
                                    .compare(other, read.apply(otherBytes), ClassState.NONE_IGNORED)
                            == null;
            return secondEntry ? KeyVariants.Outcome.SECOND_ENTRY : KeyVariants.Outcome.INCONCLUSIVE;
        } catch (CodecException | NullPointerException e) { // the class does not allow this variant
            return KeyVariants.Outcome.DISTINCT;
        }
    }

    /** A codec without a type decodes to maps, lists and scalars by design, so only lost digits and lost fields count. */
    private @Nullable Difference asPlainJson(@Nullable Object object, @Nullable Object json) {
        if (object == null || json == null) {
            return null;
        } else if (object instanceof Optional<?> optional) {
            return asPlainJson(optional.orElse(null), json);
        } else if (JdkValues.isFinerThanMillis(object)) {
            return Difference.ofValue(object, json);
        } else if (object instanceof Object[] array && json instanceof List<?> list) {
            return asPlainJson(Arrays.asList(array), list);
        } else if (!JdkValues.isJdk(object.getClass())) {
            return json instanceof Map<?, ?> members ? asMembers(object, members) : null;
        } else if (object instanceof Map<?, ?> map && json instanceof Map<?, ?> members) {
            return map.size() == members.size() ? pairwise(map.values(), members.values(), members.keySet()) : null;
        } else if (object instanceof Collection<?> elements && json instanceof List<?> list) {
            return elements.size() == list.size() ? pairwise(elements, list, null) : null;
        }
        return null;
    }

    private @Nullable Difference asMembers(Object object, Map<?, ?> members) {
        for (Slot slot : state(object.getClass()).slots) {
            Difference difference =
                    slot.role() == Role.STORED ? asPlainJson(slot.get(object), members.get(slot.property())) : null;
            if (difference != null) {
                return difference.at(slot.field().getName());
            }
        }
        return unwrittenField(object, members);
    }

    /** Finds a field whose value no reader can get from the members, not even one that has the object's class. */
    private @Nullable Difference unwrittenField(Object object, Map<?, ?> members) {
        ClassState state = state(object.getClass());
        List<Slot> unwritten = state.slots.stream()
                .filter(slot -> slot.role() == Role.PRIVATE || slot.role() == Role.OVERLOOKED)
                .toList();
        Object copy = unwritten.isEmpty() ? null : asInstance(object.getClass(), members);
        for (Slot slot : unwritten) {
            // Without a copy, it is unknown whether a getter with another name writes the field.
            boolean kept = copy == null
                    ? !state.otherGetters.isEmpty() || slot.holdsProcessLocal(object) || slot.isUnset(object)
                    : new StateComparison(this::state, false).isRestored(slot, object, copy)
                            || isReturnedByAGetter(slot, object, state);
            if (!kept) {
                return Difference.ofUnknownField(slot.field().getName());
            }
        }
        return null;
    }

    /** Returns null for a class that Jackson can only write, which is enough for a codec without a type. */
    private @Nullable Object asInstance(Class<?> type, Map<?, ?> members) {
        try {
            return type.cast(mapper.convertValue(members, type));
        } catch (IllegalArgumentException | ClassCastException | CodecException e) {
            return null;
        }
    }

    private static boolean isReturnedByAGetter(Slot slot, Object owner, ClassState state) {
        return state.otherGetters.values().stream()
                .anyMatch(getter -> Objects.deepEquals(getter.getValue(owner), slot.get(owner)));
    }

    private @Nullable Difference pairwise(Collection<?> objects, Collection<?> json, @Nullable Collection<?> names) {
        Iterator<?> copies = json.iterator();
        int position = 0;
        for (Object object : objects) {
            Difference difference = asPlainJson(object, copies.next());
            if (difference != null) {
                return difference.at(names == null ? position : names.toArray()[position]);
            }
            position++;
        }
        return null;
    }
}
