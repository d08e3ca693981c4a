package io.ngrid.json;

import com.fasterxml.jackson.core.StreamReadConstraints;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A record without annotations, whose components Jackson is known to restore. Only its own accessors and constructor can
 * change it, so calling them replaces decoding its JSON.
 */
final class PlainRecord {
    private static final Set<Class<?>> RESTORED = Set.of(
            String.class,
            boolean.class,
            Boolean.class,
            int.class,
            Integer.class,
            long.class,
            Long.class,
            double.class,
            Double.class,
            BigDecimal.class,
            UUID.class,
            Instant.class,
            LocalDate.class,
            LocalDateTime.class);

    /** Far below the scale at which a decimal is written with an exponent that cannot be parsed. */
    private static final int MAX_SCALE = 1_000_000;

    private final Method[] accessors;
    private final Constructor<?> constructor;

    /** Longer JSON may have a number or string that Jackson writes but refuses to read. */
    private final int maxBytes;

    private PlainRecord(Method[] accessors, Constructor<?> constructor) {
        this.accessors = accessors;
        this.constructor = constructor;
        this.maxBytes = List.of(constructor.getParameterTypes()).contains(BigDecimal.class)
                ? StreamReadConstraints.DEFAULT_MAX_NUM_LEN
                : StreamReadConstraints.DEFAULT_MAX_STRING_LEN;
    }

    /** Returns null for any other class. */
    static @Nullable PlainRecord of(Class<?> type) {
        if (!type.isRecord() || !isPlain(type) || type.getDeclaredConstructors().length > 1) {
            return null;
        }
        List<RecordComponent> components = List.of(type.getRecordComponents());
        Method[] accessors =
                components.stream().map(RecordComponent::getAccessor).toArray(Method[]::new);
        Constructor<?> constructor = type.getDeclaredConstructors()[0];
        boolean plain = components.stream()
                        .map(RecordComponent::getType)
                        .allMatch(each -> RESTORED.contains(each) || (each.isEnum() && isPlain(each)))
                // Jackson would take these for further properties, or prefer them to an accessor.
                && Arrays.stream(type.getDeclaredMethods())
                        .noneMatch(method -> method.getName().matches("(get|set|is).+"))
                && Arrays.stream(accessors).allMatch(Method::trySetAccessible)
                && constructor.trySetAccessible();
        return plain ? new PlainRecord(accessors, constructor) : null;
    }

    private static boolean isPlain(Class<?> type) {
        return type.getInterfaces().length == 0
                && Stream.<AnnotatedElement[]>of(
                                new Class<?>[] {type},
                                type.getDeclaredFields(),
                                type.getDeclaredMethods(),
                                type.getDeclaredConstructors(),
                                type.getDeclaredConstructors()[0].getParameters())
                        .flatMap(Arrays::stream)
                        .allMatch(element -> element.getAnnotations().length == 0);
    }

    /** Returns what the record's JSON decodes to, or null if only decoding can tell. */
    @Nullable
    Object copy(Object original, byte[] json) {
        if (json.length > maxBytes) {
            return null;
        }
        try {
            Object[] values = new Object[accessors.length];
            for (int i = 0; i < values.length; i++) {
                values[i] = accessors[i].invoke(original);
                if (values[i] instanceof BigDecimal decimal && Math.abs((long) decimal.scale()) > MAX_SCALE) {
                    return null;
                }
            }
            return constructor.newInstance(values);
        } catch (ReflectiveOperationException e) { // decoding reports it
            return null;
        }
    }
}
