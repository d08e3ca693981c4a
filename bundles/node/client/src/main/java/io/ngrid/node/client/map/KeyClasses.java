package io.ngrid.node.client.map;

import io.ngrid.api.Codec;
import io.ngrid.api.Printable;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the classes in the keys of one codec whose {@code equals} ignores something that is stored, or whose hash code is lost. It
 * remembers classes only by name, because their bundle may be stopped. Thread-safe.
 */
final class KeyClasses {
    /** One key is not enough, because a text without letters or a list of one element hides what is ignored. */
    private static final int KEYS_PER_CLASS = 16;

    /** Bounds the work for a key with many parts. */
    private static final int MAX_PARTS = 256;

    /** The hash codes of the encoded keys in which a class has passed. */
    private final Map<String, Set<Integer>> passed = new ConcurrentHashMap<>();

    private final Map<String, String> causes = new ConcurrentHashMap<>();

    /** Returns why the key could miss its entry and the remedy, or null. The text omits the key, which can be personal data. */
    @Nullable
    String cause(Codec<?> keys, Object key, byte[] encoded, int level) {
        List<Object> parts = parts(key);
        for (int i = parts.size() - 1; i >= 0; i--) { // inner parts first, so that no class is blamed for its content
            Object part = parts.get(i);
            if (part instanceof Enum
                    || KeyVariants.storedFields(part.getClass()).isEmpty()) {
                continue;
            }
            String type = part.getClass().getName();
            Set<Integer> samples = passed.computeIfAbsent(type, unused -> ConcurrentHashMap.newKeySet());
            if (samples.size() < KEYS_PER_CLASS
                    && !causes.containsKey(type)
                    && !samples.contains(Arrays.hashCode(encoded))) {
                String found = examine(keys, part, level);
                if (found != null) {
                    causes.put(type, found);
                }
            }
            String cause = causes.get(type);
            if (cause != null) {
                return cause;
            }
        }
        for (Object part : parts) { // afterwards, so that every object of a class in this key is examined
            Set<Integer> samples = passed.get(part.getClass().getName());
            if (samples != null && samples.size() < KEYS_PER_CLASS) {
                samples.add(Arrays.hashCode(encoded));
            }
        }
        return null;
    }

    @SuppressWarnings("unchecked") // kryo encodes any registered class as a key
    private static <K> @Nullable String examine(Codec<K> keys, Object part, int level) {
        String type = Printable.value(part.getClass().getName());
        try {
            byte[] bytes = keys.encode((K) part, level);
            String ignored = new KeyVariants<>(keys, bytes, level).findIgnored();
            if (ignored != null) {
                return "equals of class " + type + " ignores " + Printable.value(ignored)
                        + ", which is stored. Compare the whole value in equals, normalize it in the constructor, or"
                        + " declare the field transient if it is filled on first use. Iterate over the map to copy"
                        + " existing entries into a new one";
            }
            K copy = keys.decode(bytes.clone());
            // If two copies differ too, the class has the hash code of Object.
            return part.equals(copy)
                            && part.hashCode() != copy.hashCode()
                            && copy.hashCode() == keys.decode(bytes).hashCode()
                    ? "a decoded key of class " + type + " has another hash code than the original. Compute the hash"
                            + " code in hashCode, not in the constructor. The stored keys stay valid"
                    : null;
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
            return null; // the application's serializer may store this part in another form
        }
    }

    /** The key and the objects in it, from the outside in. */
    private static List<Object> parts(Object key) {
        List<Object> parts = new ArrayList<>();
        parts.add(key);
        for (int i = 0; i < parts.size(); i++) {
            Object part = parts.get(i);
            if (part instanceof Collection<?> elements) {
                addAll(parts, elements);
            } else if (part instanceof Map<?, ?> map) {
                addAll(parts, map.keySet());
                addAll(parts, map.values());
            } else if (part instanceof Object[] array) {
                addAll(parts, Arrays.asList(array));
            } else if (part instanceof Optional<?> optional) {
                add(parts, optional.orElse(null));
            } else if (!(part instanceof Enum)) {
                addFields(parts, part);
            }
        }
        return parts;
    }

    private static void addFields(List<Object> parts, Object owner) {
        for (Field field : KeyVariants.storedFields(owner.getClass())) {
            try {
                add(parts, field.getType().isPrimitive() ? null : field.get(owner));
            } catch (IllegalAccessException e) {
                throw new IllegalStateException("cannot read " + field, e);
            }
        }
    }

    private static void addAll(List<Object> parts, Collection<?> elements) {
        elements.stream().limit(MAX_PARTS).forEach(element -> add(parts, element));
    }

    private static void add(List<Object> parts, @Nullable Object part) {
        if (part != null && !(part instanceof String) && parts.size() < MAX_PARTS) {
            parts.add(part);
        }
    }
}
