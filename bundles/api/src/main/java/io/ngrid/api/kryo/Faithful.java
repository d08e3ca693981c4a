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
 * Classes whose objects the first format always gives back as they were, so that nobody needs to look: values, and records
 * and final classes that hold nothing else.
 */
final class Faithful {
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

    private final Map<Class<?>, Boolean> known = new ConcurrentHashMap<>();

    boolean is(Class<?> type) {
        Boolean faithful = known.get(type);
        if (faithful == null) {
            faithful = check(type, type, new HashSet<>());
            known.put(type, faithful);
        }
        return faithful;
    }

    private static boolean check(Class<?> type, Class<?> whole, Set<Class<?>> open) {
        if (type.isPrimitive() || type.isEnum() || VALUES.contains(type)) {
            return true;
        }
        boolean exact = type == whole || Modifier.isFinal(type.getModifiers()); // else it may be a subclass
        if (PlainForm.isJdk(type) || type.isArray() || !exact || !open.add(type)) {
            return false;
        }
        Class<?> parent = type.getSuperclass();
        List<StoredField> fields = StoredField.of(type);
        return (parent == Object.class || parent == Record.class)
                && SerializationHooks.of(type) == null
                && !KryoSerializable.class.isAssignableFrom(type)
                && type.getAnnotations().length == 0 // some of them change how Kryo writes a class
                && !Collection.class.isAssignableFrom(type)
                && !Map.class.isAssignableFrom(type)
                && fields.stream().allMatch(field -> check(field.type(), whole, open));
    }
}
