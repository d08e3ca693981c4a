package io.ngrid.api.kryo;

import java.util.Arrays;
import java.util.Collections;
import java.util.Locale;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Finds a map or set that ignores letter case inside a JDK wrapper. The wrapper hides its comparator, so its {@link PlainForm} would not have it. */
final class WrappedKeys {

    private WrappedKeys() {}

    /**
     * Rejects a wrapper that finds a key under another spelling.
     *
     * @param keys the wrapper if it is a set, otherwise its keys
     * @param items the snapshot of its elements or entries that is about to be written
     */
    static void check(Object wrapper, Set<?> keys, Object[] items, UnaryOperator<Object> keyOf) {
        for (Object item : items) {
            if (!(keyOf.apply(item) instanceof String text)) {
                return;
            }
            String upper = text.toUpperCase(Locale.ROOT);
            String other = upper.equals(text) ? text.toLowerCase(Locale.ROOT) : upper;
            if (!other.equals(text)) {
                if (finds(keys, other) && Arrays.stream(items).map(keyOf).noneMatch(other::equals)) {
                    throw UnsupportedValueException.lossy(
                            "the " + wrapper.getClass().getName()
                                    + " would no longer ignore letter case; store the TreeMap or TreeSet itself, or wrap it as a sorted one");
                }
                return;
            }
        }
    }

    private static boolean finds(Set<?> keys, String key) {
        try {
            return keys.contains(key);
        } catch (RuntimeException e) { // a comparator may accept only certain strings
            return false;
        }
    }

    /** Whether a collection or map may wrap another. The results of {@code Map.of} and {@code Set.of} do not. */
    static boolean isWrapper(Object container) {
        return container.getClass().getNestHost() == Collections.class;
    }
}
