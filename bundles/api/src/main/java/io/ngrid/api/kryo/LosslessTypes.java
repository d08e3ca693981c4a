package io.ngrid.api.kryo;

import com.esotericsoftware.kryo.KryoSerializable;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Identifies classes that the level 0 format always preserves, so that their round trip need not be verified: value
 * types, and records and final classes that contain only such types.
 */
final class LosslessTypes {
    private static final Set<Class<?>> VALUES = Set.of(
            String.class,
            Boolean.class,
            Byte.class,
            Character.class,
            Short.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            byte[].class,
            UUID.class,
            BigDecimal.class,
            BigInteger.class,
            Duration.class,
            Instant.class,
            LocalDate.class,
            LocalTime.class,
            LocalDateTime.class,
            OffsetDateTime.class,
            ZoneOffset.class);

    private final Map<Class<?>, Boolean> cache = new ConcurrentHashMap<>();

    boolean contains(Class<?> type) {
        Boolean lossless = cache.get(type);
        if (lossless == null) {
            lossless = check(type, type, new HashSet<>());
            cache.put(type, lossless);
        }
        return lossless;
    }

    private static boolean check(Class<?> type, Class<?> root, Set<Class<?>> visited) {
        if (type.isPrimitive() || type.isEnum() || VALUES.contains(type)) {
            return true;
        }
        // otherwise the value may be of a subclass
        boolean exact = type == root || Modifier.isFinal(type.getModifiers());
        if (PlainForm.isJdk(type) || type.isArray() || !exact || !visited.add(type)) {
            return false;
        }
        Class<?> parent = type.getSuperclass();
        List<StoredField> fields = StoredField.of(type);
        return (parent == Object.class || parent == Record.class)
                && SerializationHooks.of(type) == null
                && !KryoSerializable.class.isAssignableFrom(type)
                && type.getAnnotations().length == 0 // some annotations change how Kryo writes a class
                && !Collection.class.isAssignableFrom(type)
                && !Map.class.isAssignableFrom(type)
                && fields.stream().allMatch(field -> check(field.type(), root, visited));
    }
}
