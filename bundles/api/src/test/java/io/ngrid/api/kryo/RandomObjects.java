package io.ngrid.api.kryo;

import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/** Generates random instances of given classes, and flattens objects for comparison. */
@SuppressWarnings({"unchecked", "rawtypes"}) // types are known only at run time
final class RandomObjects {
    private final Random random;
    private int budget;

    RandomObjects(long seed) {
        random = new Random(seed);
    }

    <T> T of(Class<T> type) {
        budget = 60;
        Object value = null;
        while (value == null) {
            value = value(type);
        }
        return (T) value;
    }

    private Object value(Type type) {
        if (type instanceof ParameterizedType generic) {
            return generic((Class<?>) generic.getRawType(), generic.getActualTypeArguments());
        }
        Class<?> rawType = (Class<?>) type;
        if (!rawType.isPrimitive() && (random.nextInt(6) == 0 || budget-- < 0)) {
            return null;
        }
        if (rawType == Object.class) {
            return value(List.of(String.class, Integer.class, UUID.class, int[].class)
                    .get(random.nextInt(4)));
        }
        if (rawType.isEnum()) {
            return rawType.getEnumConstants()[random.nextInt(rawType.getEnumConstants().length)];
        }
        if (rawType.isArray()) {
            Object array = Array.newInstance(rawType.getComponentType(), random.nextInt(4));
            for (int i = 0; i < Array.getLength(array); i++) {
                Array.set(array, i, value(rawType.getComponentType()));
            }
            return array;
        }
        Object simple = simple(rawType);
        return simple != null ? simple : object(rawType);
    }

    private Object simple(Class<?> type) {
        int number = random.nextInt(4) == 0 ? random.nextInt() : random.nextInt(3);
        return switch (type.getSimpleName()) {
            case "int", "Integer" -> number;
            case "long", "Long" -> (long) number << random.nextInt(32);
            case "double", "Double" -> number / 8.0;
            case "boolean", "Boolean" -> number > 0;
            case "String" -> random.nextInt(40) == 0 ? "long €".repeat(random.nextInt(300)) : "text" + number;
            case "UUID" -> new UUID(number, number);
            case "Instant" -> Instant.ofEpochSecond(number, 5);
            case "ZonedDateTime" ->
                // within the hour that repeats when Berlin leaves daylight saving time
                Instant.ofEpochSecond(1729985400 + random.nextInt(7200)).atZone(ZoneId.of("Europe/Berlin"));
            default -> null;
        };
    }

    private Object object(Class<?> type) {
        try {
            if (type.isRecord()) {
                RecordComponent[] components = type.getRecordComponents();
                Object[] values = new Object[components.length];
                for (int i = 0; i < values.length; i++) {
                    values[i] = value(components[i].getGenericType());
                }
                Constructor<?> constructor = type.getDeclaredConstructors()[0];
                constructor.setAccessible(true);
                return constructor.newInstance(values);
            }
            Constructor<?> constructor = type.getDeclaredConstructor();
            constructor.setAccessible(true);
            Object object = constructor.newInstance();
            if (object instanceof Collection collection) {
                collection.add(value(String.class));
            }
            for (StoredField field : StoredField.of(type)) {
                if (random.nextInt(5) > 0) {
                    field.set(object, value(field.field().getGenericType()));
                }
            }
            return object;
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }

    private Object generic(Class<?> type, Type[] arguments) {
        if (random.nextInt(6) == 0 || budget-- < 0) {
            return null;
        }
        if (type == Optional.class) {
            return Optional.ofNullable(value(arguments[0]));
        }
        if (Map.class.isAssignableFrom(type)) {
            Map map = type == EnumMap.class ? new EnumMap((Class) arguments[0]) : new HashMap<>();
            for (int remaining = random.nextInt(4); remaining > 0; remaining--) {
                Object key = value(arguments[0]);
                if (key != null) {
                    map.put(key, value(arguments[1]));
                }
            }
            return type == EnumMap.class ? map : anyOf(map, new TreeMap<>(map), Collections.unmodifiableMap(map));
        }
        List<Object> list = new ArrayList<>();
        for (int remaining = random.nextInt(4); remaining > 0; remaining--) {
            list.add(value(arguments[0]));
        }
        if (type == Set.class) {
            list.removeIf(element -> element == null);
            return anyOf(new HashSet<>(list), new LinkedHashSet<>(list), new TreeSet<>(list));
        }
        return anyOf(list, Collections.unmodifiableList(list), list.stream().toList(), list.subList(0, list.size()));
    }

    private Object anyOf(Object... choice) {
        return choice[random.nextInt(choice.length)];
    }

    /** Converts an object to nested maps of its fields, so that different versions of a class can be compared. */
    static Object flatten(Object value) {
        if (value == null || value instanceof Enum) {
            return String.valueOf(value);
        }
        if (value.getClass().isArray()) {
            List<Object> parts = new ArrayList<>();
            for (int i = 0; i < Array.getLength(value); i++) {
                parts.add(flatten(Array.get(value, i)));
            }
            return parts;
        }
        Map<String, Object> parts = new LinkedHashMap<>();
        if (value instanceof Optional<?> optional) {
            return List.of(flatten(optional.orElse(null)));
        }
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, one) -> parts.put("key " + flatten(key), flatten(one)));
            return new TreeMap<>(parts);
        }
        if (value instanceof Set<?> set) {
            return set.stream()
                    .map(RandomObjects::flatten)
                    .map(String::valueOf)
                    .sorted()
                    .toList();
        }
        if (value instanceof Collection<?> collection) {
            parts.put(
                    "elements", collection.stream().map(RandomObjects::flatten).toList());
        }
        if (PlainForm.isJdk(value.getClass())) {
            return parts.isEmpty() ? value : parts.get("elements");
        }
        StoredField.of(value.getClass()).forEach(field -> parts.put(field.name(), flatten(field.get(value))));
        return parts;
    }

    /** Whether two flattened objects are equal in all fields that both versions have. */
    static boolean commonFieldsEqual(Object one, Object other) {
        if (one instanceof Map<?, ?> a && other instanceof Map<?, ?> b) {
            return a.keySet().stream()
                    .allMatch(key -> !b.containsKey(key) || commonFieldsEqual(a.get(key), b.get(key)));
        }
        if (one instanceof List<?> a && other instanceof List<?> b) {
            return a.size() == b.size()
                    && Arrays.equals(a.toArray(), b.toArray(), (x, y) -> commonFieldsEqual(x, y) ? 0 : 1);
        }
        return one.equals(other);
    }
}
