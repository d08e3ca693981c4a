package io.ngrid.json;

import static io.ngrid.json.ClassState.NONE_IGNORED;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import io.ngrid.json.ClassState.Role;
import io.ngrid.json.ClassState.Slot;
import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Compares one object with its decoded copy, field by field, because {@code equals} may be missing or partial. In all methods,
 * {@code a} is the original and {@code b} is the copy. A comparison returns the first difference, or null if there is none.
 */
@SuppressWarnings("ReferenceEquality")
final class StateComparison {
    /**
     * The recursion limit is twice the JSON's limit of 1,000 levels, because each level may have a wrapper such as Optional. It also applies to
     * fields that are not stored, whose depth the JSON does not limit.
     */
    private static final int MAX_DEPTH = 2_000;

    private static final Difference TOO_DEEP = Difference.of("it is nested too deeply; flatten it");

    /** Cycles are rare, so the visited objects are recorded only after this depth has been reached. */
    private static final int UNTRACKED_DEPTH = 16;

    /** The classes in a key whose {@code equals} may ignore a stored field, so that equal keys could have different bytes. */
    final List<Class<?>> withCustomEquals = new ArrayList<>();

    private final Function<Class<?>, ClassState> states;

    /** Whether the object is a map key. Two keys must have the same bytes if and only if they are equal, which needs stricter checks. */
    private final boolean keys;

    /** Whether the compared values belong to a field that is not stored. Within such values, every field is compared. */
    private final boolean unstored;

    private @Nullable Map<Object, Object> visited;
    private int depth;

    StateComparison(Function<Class<?>, ClassState> states, boolean keys) {
        this(states, keys, false);
    }

    private StateComparison(Function<Class<?>, ClassState> states, boolean keys, boolean unstored) {
        this.states = states;
        this.keys = keys;
        this.unstored = unstored;
    }

    /**
     * Compares two values, except the properties that {@code ignored} accepts. Each level of nesting adds this method to the stack, so checks that
     * need no recursion belong in separate methods.
     */
    @Nullable
    Difference compare(@Nullable Object a, @Nullable Object b, Predicate<String> ignored) {
        if (a instanceof Record
                && b != null
                && !unstored
                && states.apply(a.getClass()).isSimpleCopy(a, b)) {
            return null;
        }
        if (a == null || b == null || a instanceof Enum<?> || JdkValues.isSimple(a.getClass())) {
            return scalars(a, b);
        }
        if (a == b || !enter(a, b)) {
            return null;
        }
        Difference difference;
        if (depth > MAX_DEPTH) {
            difference = TOO_DEEP;
        } else if (a instanceof Collection<?> x && b instanceof Collection<?> y && !isCustom(a)) {
            difference = container(a, b, collections(x, y, ignored));
        } else if (a instanceof Map<?, ?> x && b instanceof Map<?, ?> y && !isCustom(a)) {
            difference = container(a, b, maps(x, y, ignored));
        } else if (a instanceof Object[] x && a.getClass() == b.getClass()) {
            difference = collections(Arrays.asList(x), Arrays.asList((Object[]) b), ignored);
        } else if (hasFields(a) && a.getClass() == b.getClass()) {
            difference = objects(a, b, ignored);
        } else {
            difference = others(a, b, ignored);
        }
        depth--;
        if (difference != null && visited != null) {
            visited.remove(a);
        }
        return difference;
    }

    /** Starts the comparison of a pair. Returns false if that pair was already compared, or if a cycle has led back to it. */
    private boolean enter(Object a, Object b) {
        if (visited == null && depth == UNTRACKED_DEPTH) {
            visited = new IdentityHashMap<>();
        }
        if (visited != null && visited.put(a, b) == b) {
            return false;
        }
        depth++;
        return true;
    }

    private static boolean hasFields(Object value) {
        return !JdkValues.isJdk(value.getClass()) && !(value instanceof JsonNode);
    }

    private boolean isCustom(Object value) {
        return !keys && !JdkValues.isJdk(value.getClass()) && states.apply(value.getClass()).custom;
    }

    private @Nullable Difference scalars(@Nullable Object a, @Nullable Object b) {
        if (a == null || b == null) {
            return a == b || (a != null && isCustom(a)) ? null : Difference.ofValue(a, b);
        } else if (a instanceof Enum<?> constant) {
            ClassState state = states.apply(constant.getDeclaringClass());
            if (keys && !unstored && state.aliasedConstants.contains(constant.name())) {
                return Difference.ofAlias();
            } else if (a == b || (!keys && state.custom)) {
                return null;
            }
            return constant.getDeclaringClass().isInstance(b) ? Difference.ofValue(a, b) : Difference.ofClass(a, b);
        } else if (a.getClass() != b.getClass()) {
            return sameNumber(a, b) ? null : Difference.ofClass(a, b);
        }
        return a.equals(b) ? null : Difference.ofValue(a, b);
    }

    private @Nullable Difference others(Object a, Object b, Predicate<String> ignored) {
        Class<?> type = a.getClass();
        if (a instanceof JsonNode x && b instanceof JsonNode y) {
            return x.equals(this::compareLeaves, y) ? null : Difference.ofValue(a, b);
        } else if (a instanceof Map.Entry<?, ?> x && b instanceof Map.Entry<?, ?> y && JdkValues.isJdk(type)) {
            Difference key = compare(x.getKey(), y.getKey(), NONE_IGNORED);
            return key != null ? key : compare(x.getValue(), y.getValue(), ignored);
        } else if (type != b.getClass()) {
            return sameNumber(a, b) || isCustom(a) ? null : Difference.ofClass(a, b);
        } else if (type.isArray()) {
            return Objects.deepEquals(a, b) ? null : Difference.ofValue(a, b);
        } else if (a instanceof Optional<?> x) {
            return compare(x.orElse(null), ((Optional<?>) b).orElse(null), ignored);
        } else if (a instanceof AtomicReference<?> x) {
            return compare(x.get(), ((AtomicReference<?>) b).get(), ignored);
        } else if (!JdkValues.isComparable(type)) {
            // The getters of an object that is not stored, such as a stream, must not be called.
            return unstored ? Difference.ofValue(a, b) : objects(a, b, ignored);
        }
        String remedy = keys && !unstored ? JdkValues.otherSpellings(a) : null;
        if (remedy != null) {
            return Difference.of("an equal " + type.getName() + " can have another text; " + remedy);
        }
        return JdkValues.same(a, b) ? null : Difference.ofValue(a, b);
    }

    private int compareLeaves(JsonNode a, JsonNode b) {
        return a.equals(b) || (a.isNumber() && b.isNumber() && sameNumber(a.numberValue(), b.numberValue())) ? 0 : 1;
    }

    /** A number in a field of type Object or Number may change its class, except in a key, where 1 and 1L are unequal. */
    private boolean sameNumber(Object a, Object b) {
        return !keys
                && a instanceof Number x
                && b instanceof Number y
                && JdkValues.isJdk(a.getClass())
                && JdkValues.isJdk(b.getClass())
                && JdkValues.sameValue(x, y);
    }

    // ---- collections, maps and arrays

    /** A container may be decoded as another implementation, provided that it keeps its order and the fields that its class adds. */
    private @Nullable Difference container(Object a, Object b, @Nullable Difference content) {
        Comparator<?> order = JdkValues.order(b);
        if (order != null
                ? !sameOrder(JdkValues.order(a), order)
                : a instanceof Collection<?> x && JdkValues.isHeap(x)) {
            return Difference.ofOrder(a);
        }
        if (order == null
                && (JdkValues.ignoresSpelling(JdkValues.order(a))
                        || (content == null && JdkValues.losesOtherCase(a, b)))) {
            return Difference.of("its lookups would no longer ignore letter case or accents; store normalized keys in"
                    + " a plain collection, or apply the comparator in the constructor or setter");
        }
        if (JdkValues.losesDefaults(a, b)) {
            return Difference.of("the properties would lose their defaults; copy these into the entries");
        }
        if (content != null || JdkValues.isJdk(a.getClass())) {
            return content;
        }
        if (a.getClass() == b.getClass()) {
            return objects(a, b, NONE_IGNORED);
        }
        Class<?> base = a.getClass();
        while (!JdkValues.isJdk(base)) {
            base = base.getSuperclass();
        }
        // Only a subclass of a concrete JDK container adds state. In other classes, such as Guava's, the fields hold
        // the elements.
        boolean addsFields = base != Object.class
                && !Modifier.isAbstract(base.getModifiers())
                && states.apply(a.getClass()).slots.stream()
                        .anyMatch(slot -> slot.role() == Role.STORED || slot.role() == Role.OVERLOOKED);
        return addsFields ? Difference.ofClass(a, b) : null;
    }

    private static boolean sameOrder(@Nullable Comparator<?> a, Comparator<?> b) {
        return a == null || a.equals(b) || a.getClass() == b.getClass();
    }

    private @Nullable Difference collections(Collection<?> a, Collection<?> b, Predicate<String> ignored) {
        if (a instanceof Set<?> != b instanceof Set<?>) {
            return Difference.ofClass(a, b);
        } else if (a.size() != b.size()) {
            return Difference.ofSize(a.size(), b.size());
        } else if (a instanceof Set<?>) {
            Map<@Nullable Object, @Nullable Object> unmatched = index(b);
            int position = 0;
            for (Object element : a) {
                Difference difference = compare(element, counterpart(element, unmatched, ignored), ignored);
                if (difference != null) {
                    return difference.at(position);
                }
                position++;
            }
            return null;
        }
        Iterator<?> copies = b.iterator();
        int position = 0;
        for (Object element : a) {
            Difference difference = compare(element, copies.next(), ignored);
            if (difference != null) {
                return difference.at(position);
            }
            position++;
        }
        return null;
    }

    private @Nullable Difference maps(Map<?, ?> a, Map<?, ?> b, Predicate<String> ignored) {
        if (a.size() != b.size() && ignored == NONE_IGNORED) {
            return Difference.ofSize(a.size(), b.size());
        }
        Map<@Nullable Object, @Nullable Object> unmatched = index(b.keySet());
        for (Map.Entry<?, ?> entry : a.entrySet()) {
            if (entry.getKey() instanceof String name && ignored.test(name)) {
                continue;
            }
            Object key = counterpart(entry.getKey(), unmatched, NONE_IGNORED);
            if (compare(entry.getKey(), key, NONE_IGNORED) != null) {
                return Difference.ofKey();
            }
            Difference difference = compare(entry.getValue(), b.get(key), ignored);
            if (difference != null) {
                return difference.at(entry.getKey());
            }
        }
        return null;
    }

    private static Map<@Nullable Object, @Nullable Object> index(Collection<?> elements) {
        Map<@Nullable Object, @Nullable Object> index = new LinkedHashMap<>();
        elements.forEach(element -> index.put(element, element));
        return index;
    }

    /** Removes and returns the unmatched copy of an element. It prefers an equal copy, then one with the same state, then the first. */
    private @Nullable Object counterpart(
            @Nullable Object element, Map<@Nullable Object, @Nullable Object> unmatched, Predicate<String> ignored) {
        if (unmatched.isEmpty() || unmatched.containsKey(element)) {
            return unmatched.remove(element);
        }
        for (Object candidate : unmatched.keySet()) {
            if (compare(element, candidate, ignored) == null) {
                return unmatched.remove(candidate);
            }
        }
        return unmatched.remove(unmatched.keySet().iterator().next());
    }

    // ---- beans and records

    private @Nullable Difference objects(Object a, Object b, Predicate<String> ignored) {
        ClassState state = states.apply(a.getClass());
        if (keys && !unstored) {
            if (state.hasCustomEquals && !withCustomEquals.contains(a.getClass())) {
                withCustomEquals.add(a.getClass());
            }
            for (Map.Entry<String, AnnotatedMember> aliased : state.aliasedGetters.entrySet()) {
                if (aliased.getValue().getValue(a) != null) {
                    return Difference.ofAlias().at(aliased.getKey());
                }
            }
        }
        List<Slot> lost = new ArrayList<>();
        for (Slot slot : state.slots) {
            boolean excluded = slot.role() == Role.EXCLUDED || ignored.test(slot.property());
            if (!excluded && (slot.role() == Role.STORED || unstored)) {
                Difference difference = compare(slot.get(a), slot.get(b), slot.ignored());
                AnnotatedMember getter = unstored ? null : slot.getter();
                if (difference != null
                        && slot.get(a) == null
                        && getter != null
                        && getter.getRawType().isPrimitive()) {
                    return Difference.ofNullWrapper(getter.getRawType())
                            .at(slot.field().getName());
                }
                if (difference != null
                        && !isDefaultedByGetter(slot, a, b, state)
                        && !(unstored && isCache(slot, a, b))) {
                    return difference.at(slot.field().getName());
                }
            } else if ((!excluded || (keys && !unstored)) && !exactly(slot.get(a), slot.get(b))) {
                lost.add(excluded ? slot.excluded() : slot);
            }
        }
        // After the loop, because filling one cache can fill others.
        lost.removeIf(slot -> slot.role() != Role.EXCLUDED && isCache(slot, a, b));
        Difference difference = lost.isEmpty() ? null : lostFields(a, b, state, lost, ignored);
        return difference == null && state.opaque ? unreadableFields(a, b, state, ignored) : difference;
    }

    /** A getter may compute its field on first use, or return a default for null. */
    private boolean isDefaultedByGetter(Slot slot, Object a, Object b, ClassState state) {
        AnnotatedMember getter = slot.getter();
        return !unstored
                && getter != null
                && (slot.get(a) == null || slot.get(b) == null)
                && compare(getter.getValue(a), getter.getValue(b), slot.ignored()) == null
                && (!state.hasEquals || a.equals(b));
    }

    private boolean exactly(@Nullable Object a, @Nullable Object b) {
        try {
            return new StateComparison(states, keys, true).compare(a, b, NONE_IGNORED) == null;
        } catch (RuntimeException | StackOverflowError e) { // the value is not stored, so Jackson may not support it
            return false;
        }
    }

    /** Whether the copy has the state of a field that Jackson does not find, for example from its constructor. */
    boolean isRestored(Slot slot, Object a, Object b) {
        return exactly(slot.get(a), slot.get(b)) || isRecreated(slot, a, b) || isCache(slot, a, b);
    }

    /** Whether both objects have the same value once they have filled their caches, so that the field holds nothing to store. */
    private boolean isCache(Slot slot, Object a, Object b) {
        if (Modifier.isFinal(slot.field().getModifiers())) {
            return false;
        }
        if (slot.isUnset(a)) {
            LazyFields.fill(a, slot.field());
        }
        LazyFields.fill(b, slot.field());
        return exactly(slot.get(a), slot.get(b));
    }

    /** A lock or a similar object holds nothing to store, so the copy only needs one of its own. */
    private static boolean isRecreated(Slot slot, Object a, Object b) {
        return slot.holdsProcessLocal(a) && slot.holdsProcessLocal(b);
    }

    private @Nullable Difference lostFields(
            Object a, Object b, ClassState state, List<Slot> lost, Predicate<String> ignored) {
        boolean unequal = state.hasEquals && !a.equals(b);
        for (Slot slot : lost) {
            String name = slot.field().getName();
            if (unequal && equalsDetects(slot, a, b, state)) {
                return Difference.ofLostField(name, "and equals detects that");
            }
            if (slot.role() != Role.EXCLUDED && !isRecreated(slot, a, b)) {
                // A getter with a different name may expose the field, and then shows which part of it is lost.
                Difference visible = slot.role() == Role.PRIVATE ? getters(a, b, state, ignored) : null;
                return visible == null
                        ? Difference.ofUnknownField(name)
                        : Difference.ofLostField(name, "so that " + visible.path() + " changes");
            }
        }
        return null;
    }

    /**
     * Whether the loss of this field alone makes {@code equals} fail. The test uses a new instance that differs only in this field, because the
     * decoded copy may also differ in permitted ways.
     */
    private static boolean equalsDetects(Slot lost, Object a, Object b, ClassState state) {
        try {
            Constructor<?> constructor = a.getClass().getDeclaredConstructor();
            if (state.opaque || !constructor.trySetAccessible()) {
                return true;
            }
            Object probe = constructor.newInstance();
            for (Slot slot : state.slots) {
                slot.field().set(probe, slot.get(slot.field().equals(lost.field()) ? b : a));
            }
            return !a.equals(probe);
        } catch (ReflectiveOperationException e) { // no instance can be built, so any lost field may be the cause
            return true;
        }
    }

    private @Nullable Difference unreadableFields(Object a, Object b, ClassState state, Predicate<String> ignored) {
        Difference difference = unstored ? null : getters(a, b, state, ignored);
        return difference == null && state.hasEquals && !a.equals(b) ? Difference.ofValue(a, b) : difference;
    }

    private @Nullable Difference getters(Object a, Object b, ClassState state, Predicate<String> ignored) {
        for (Map.Entry<String, AnnotatedMember> property : state.otherGetters.entrySet()) {
            if (ignored.test(property.getKey())) {
                continue;
            }
            AnnotatedMember getter = property.getValue();
            Object value = getter.getValue(a);
            Difference difference = compare(value, getter.getValue(b), NONE_IGNORED);
            // A getter whose result differs between two calls, such as an age, does not show state.
            if (difference != null && exactly(value, getter.getValue(a))) {
                return difference.at(property.getKey());
            }
        }
        return null;
    }
}
