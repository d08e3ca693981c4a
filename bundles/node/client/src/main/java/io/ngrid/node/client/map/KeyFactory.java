package io.ngrid.node.client.map;

import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds objects like one part of a key, in the ways that are open to the application: with a constructor, setters and accessible fields.
 * A field that the class derives or normalizes therefore never has a value that the class would not give it.
 */
final class KeyFactory {
    /** Bounds the search for the fields that belong to the parameters of a constructor. */
    private static final int MAX_CALLS = 64;

    private final Object model;
    private final Constructor<?> constructor;
    private final List<Field> parameters;

    private KeyFactory(Object model, Constructor<?> constructor, List<Field> parameters) {
        this.model = model;
        this.constructor = constructor;
        this.parameters = parameters;
    }

    /** Returns null if no constructor takes the values of the fields and stores them unchanged. */
    static @Nullable KeyFactory of(Object model) {
        List<Field> fields = KeyVariants.storedFields(model.getClass());
        return Stream.of(model.getClass().getDeclaredConstructors())
                .filter(constructor -> !fields.isEmpty() && isOpen(constructor) && constructor.trySetAccessible())
                .sorted(Comparator.comparingInt(constructor -> -constructor.getParameterCount()))
                .flatMap(constructor -> {
                    List<List<Field>> found = new ArrayList<>();
                    addAssignments(constructor.getParameterTypes(), fields, List.of(), found, new int[1]);
                    return found.stream().map(parameters -> new KeyFactory(model, constructor, parameters));
                })
                .filter(KeyFactory::keepsItsArguments)
                .findFirst()
                .orElse(null);
    }

    /** The arguments of a private constructor may have been derived by a factory method. */
    private static boolean isOpen(Constructor<?> constructor) {
        return !Modifier.isPrivate(constructor.getModifiers())
                || constructor.getParameterCount() == 0
                || constructor.getDeclaringClass().isRecord();
    }

    /** Finds the ways to pass a different field for each parameter, starting with the order of declaration. */
    private static void addAssignments(
            Class<?>[] types, List<Field> fields, List<Field> chosen, List<List<Field>> found, int[] deadEnds) {
        if (chosen.size() == types.length) {
            found.add(chosen);
            return;
        }
        for (Field field : fields) {
            if (found.size() + deadEnds[0] < MAX_CALLS
                    && !chosen.contains(field)
                    && accepts(types[chosen.size()], field)) {
                List<Field> longer =
                        Stream.concat(chosen.stream(), Stream.of(field)).toList();
                addAssignments(types, fields, longer, found, deadEnds);
            }
        }
        deadEnds[0] += found.isEmpty() ? 1 : 0;
    }

    private static boolean accepts(Class<?> parameter, Field field) {
        return boxed(parameter).isAssignableFrom(boxed(field.getType()));
    }

    private static Class<?> boxed(Class<?> type) {
        return MethodType.methodType(type).wrap().returnType();
    }

    private boolean keepsItsArguments() {
        try {
            Object built = build(null, null);
            for (Field field : parameters) {
                if (!Objects.deepEquals(field.get(model), field.get(built))) {
                    return false;
                }
            }
            return true;
        } catch (ReflectiveOperationException | RuntimeException e) {
            return false; // the class rejects the values in this order
        }
    }

    /** Whether the application can choose the value of a field. */
    boolean takes(Field field) {
        return parameters.contains(field) || setter(field) != null || isAssignable(field);
    }

    /** Builds an object from the values of the model, and from the replacement for one field unless that field is null. */
    Object build(@Nullable Field changed, @Nullable Object replacement) throws ReflectiveOperationException {
        @Nullable Object[] arguments = new Object[parameters.size()];
        for (int i = 0; i < arguments.length; i++) {
            Field field = parameters.get(i);
            arguments[i] = field.equals(changed) ? replacement : field.get(model);
        }
        Object built = constructor.newInstance(arguments);
        for (Field field : KeyVariants.storedFields(model.getClass())) {
            Object value = field.equals(changed) ? replacement : field.get(model);
            if (parameters.contains(field) || Objects.deepEquals(value, field.get(built))) {
                continue;
            }
            Method setter = setter(field);
            if (setter != null) {
                setter.invoke(built, value);
            } else if (isAssignable(field)) {
                field.set(built, value);
            }
        }
        return built;
    }

    /** A class with a constructor for its values often omits {@code private} and {@code final} from a field that it derives. */
    private boolean isAssignable(Field field) {
        int modifiers = field.getModifiers();
        return !Modifier.isFinal(modifiers)
                && (Modifier.isPublic(modifiers) || (!Modifier.isPrivate(modifiers) && parameters.isEmpty()));
    }

    private static @Nullable Method setter(Field field) {
        return Arrays.stream(field.getDeclaringClass().getDeclaredMethods())
                .filter(method -> method.getName().equalsIgnoreCase("set" + field.getName())
                        && method.getParameterCount() == 1
                        && accepts(method.getParameterTypes()[0], field)
                        && (method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC)) == 0
                        && method.trySetAccessible())
                .findFirst()
                .orElse(null);
    }
}
