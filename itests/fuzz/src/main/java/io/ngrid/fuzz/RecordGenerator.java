package io.ngrid.fuzz;

import io.ngrid.node.command.Slice;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Generates random records of any type by reflection, so that new messages are fuzzed automatically. Strings come from
 * a small set, so that names often match.
 */
final class RecordGenerator {
    private static final int TRIES = 1_000;
    private static final int MAX_DEPTH = 8;
    private static final List<String> TEXTS = List.of("q", "m", "orders", "q.dlq", "bytes", "string", "127.0.0.1");

    private final SplittableRandom random;
    private final Set<Class<?>> excluded;

    /**
     * @param excluded types that cannot be built from random components
     */
    RecordGenerator(SplittableRandom random, Class<?>... excluded) {
        this.random = random;
        this.excluded = Set.of(excluded);
    }

    /** The components are invalid together, or nested too deeply. */
    private static final class InvalidValue extends Exception {
        private static final long serialVersionUID = 1L;
    }

    /** Generates a value of a record type, or of a type that a sealed interface permits. */
    <T> T of(Class<T> type) {
        for (int i = 0; i < TRIES; i++) {
            try {
                return type.cast(generate(type, 0));
            } catch (InvalidValue e) {
                // retry with other components
            }
        }
        throw new IllegalStateException("no " + type + " could be built from random components");
    }

    private Object generate(Class<?> type, int depth) throws InvalidValue {
        if (depth > MAX_DEPTH || excluded.contains(type)) {
            throw new InvalidValue();
        }
        if (type.isSealed() && type.isInterface()) {
            Class<?>[] permitted = type.getPermittedSubclasses();
            return generate(permitted[random.nextInt(permitted.length)], depth + 1);
        }

        if (!type.isRecord()) {
            throw new InvalidValue();
        }
        RecordComponent[] components = type.getRecordComponents();
        @Nullable Object[] arguments = new @Nullable Object[components.length];
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = component(components[i].getAnnotatedType(), depth + 1);
        }
        try {
            Constructor<?> constructor = type.getDeclaredConstructor(
                    Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            return constructor.newInstance(arguments);
        } catch (InvocationTargetException e) {
            throw new InvalidValue();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private @Nullable Object component(AnnotatedType annotated, int depth) throws InvalidValue {
        if (annotated.isAnnotationPresent(Nullable.class) && random.nextInt(4) == 0) {
            return null;
        }
        Type type = annotated.getType();
        if (type == long.class || type == Long.class) {
            return number();
        } else if (type == int.class || type == Integer.class) {
            return (int) number();
        } else if (type == boolean.class || type == Boolean.class) {
            return random.nextBoolean();
        } else if (type == byte[].class) {
            return Mutator.randomBytes(random.nextInt(20), random);
        } else if (type == Slice.class) {
            return Slice.of(Mutator.randomBytes(random.nextInt(20), random));
        } else if (type == String.class) {
            return TEXTS.get(random.nextInt(TEXTS.size()));
        } else if (type == UUID.class) {
            return new UUID(random.nextLong(), random.nextLong());
        } else if (type instanceof ParameterizedType generic && generic.getRawType() == List.class) {
            AnnotatedType elementType = ((AnnotatedParameterizedType) annotated).getAnnotatedActualTypeArguments()[0];
            List<@Nullable Object> elements = new ArrayList<>();
            for (int i = random.nextInt(4); i > 0; i--) {
                elements.add(component(elementType, depth + 1));
            }
            return elements;
        } else if (type instanceof Class<?> other && other.isEnum()) {
            return other.getEnumConstants()[random.nextInt(other.getEnumConstants().length)];
        } else if (type instanceof Class<?> other) {
            return generate(other, depth);
        }
        throw new InvalidValue();
    }

    /** Favours small numbers, which are valid more often. */
    private long number() {
        return switch (random.nextInt(8)) {
            case 0 -> random.nextLong();
            case 1 -> random.nextBoolean() ? Long.MAX_VALUE : Long.MIN_VALUE;
            case 2 -> -random.nextInt(3);
            default -> random.nextInt(1, 10);
        };
    }
}
