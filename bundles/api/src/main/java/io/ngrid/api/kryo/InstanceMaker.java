package io.ngrid.api.kryo;

import com.esotericsoftware.kryo.io.Output;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes objects of ordinary classes: by the constructor without arguments where there is one, else without any. A class that
 * extends a collection or map of the JDK has its elements stored before its own fields.
 */
final class InstanceMaker extends ObjectMaker {
    private final Class<?> type;
    private final List<StoredField> fields;

    /** Whether it is a collection or map whose elements are not in its own fields. */
    private final boolean hasContents;

    /** Why objects of the class cannot be stored. */
    private final @Nullable String problem;

    private boolean tried;

    InstanceMaker(Class<?> type, List<StoredField> fields) {
        this.type = type;
        this.fields = fields;
        Class<?> jdk = type;
        while (jdk != null && !PlainForm.isJdk(jdk)) {
            jdk = jdk.getSuperclass();
        }
        boolean collection = Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
        boolean extendsOne = jdk != null && jdk != Object.class && !Modifier.isAbstract(jdk.getModifiers());
        hasContents = collection && (extendsOne || hasTransient(jdk));
        problem = hasContents ? contentsProblem() : problem(jdk);
    }

    /** Why objects of a class cannot be stored that extends one of the JDK with fields, as an exception does; else null. */
    static @Nullable String stateOfTheJdk(Class<?> type) {
        if (type.isEnum()
                || type.isArray()
                || Collection.class.isAssignableFrom(type)
                || Map.class.isAssignableFrom(type)) {
            return null;
        }
        for (Class<?> at = type; at != null; at = at.getSuperclass()) {
            for (Field field : PlainForm.isJdk(at) ? at.getDeclaredFields() : new Field[0]) {
                if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0) {
                    return "class " + type.getName() + " extends " + at.getName()
                            + ", whose fields cannot be read; store a record or class that extends nothing of the JDK";
                }
            }
        }
        return null;
    }

    /** Such a collection keeps its elements where its fields do not tell them. */
    private boolean hasTransient(@Nullable Class<?> jdk) {
        return ownFields(jdk).anyMatch(field -> Modifier.isTransient(field.getModifiers()));
    }

    private Stream<Field> ownFields(@Nullable Class<?> jdk) {
        return Stream.<Class<?>>iterate(type, at -> at != null && at != jdk, Class::getSuperclass)
                .flatMap(at -> Arrays.stream(at.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers()));
    }

    private @Nullable String contentsProblem() {
        boolean map = Map.class.isAssignableFrom(type);
        boolean grows = Arrays.stream(type.getMethods())
                .anyMatch(method -> method.getName().equals(map ? "put" : "add")
                        && method.getParameterCount() == (map ? 2 : 1)
                        && !Modifier.isAbstract(method.getDeclaringClass().getModifiers()));
        boolean made = Arrays.stream(type.getDeclaredConstructors()).anyMatch(with -> with.getParameterCount() == 0);
        return grows && made
                ? null
                : "class " + type.getName()
                        + " is a collection that cannot be made empty and filled; give it a constructor"
                        + " without arguments, or copy it into a collection of java.util";
    }

    /** Looks for state that the fields of the class do not show. */
    private @Nullable String problem(@Nullable Class<?> jdk) {
        String hidden = stateOfTheJdk(type);
        if (hidden != null) {
            return hidden;
        }
        if (Date.class.isAssignableFrom(type)) {
            return "class " + type.getName() + " extends java.util.Date, whose time only Java serialization can store;"
                    + " use java.util.Date or java.time.Instant";
        }
        return ownFields(jdk)
                        .anyMatch(
                                field -> field.isSynthetic() && field.getName().startsWith("val$"))
                ? "class " + type.getName()
                        + " is declared in a method and uses its variables; declare it as a class of its own"
                : null;
    }

    @Override
    void write(Level1Kryo kryo, Output output, Object object) {
        if (problem != null) {
            throw new Refusal(problem);
        }
        if (!tried) {
            try {
                kryo.newInstance(type);
            } catch (RuntimeException | LinkageError e) {
                Throwable root = e;
                while (root.getCause() != null) {
                    root = root.getCause();
                }
                throw new Refusal(
                        "class " + type.getName() + " could not be read back, its constructor fails: " + root);
            }
            tried = true;
        }
        if (hasContents) {
            writeContents(kryo, output, object);
        }
    }

    private void writeContents(Level1Kryo kryo, Output output, Object object) {
        Object order = Sorted.orderOf(object);
        Object fresh = Sorted.orderOf(kryo.newInstance(type));
        if (order != fresh && (order == null || fresh == null || order.getClass() != fresh.getClass())) {
            throw new Refusal("the comparator of a " + type.getName()
                    + " is not the one that its constructor without arguments gives it");
        }
        if (object instanceof Map<?, ?> map) {
            Entries.write(kryo, output, map, kryo.forKeys() && order == null);
        } else {
            Elements.write(kryo, output, (Collection<?>) object, kryo.forKeys() && object instanceof java.util.Set);
        }
    }

    @Override
    @SuppressWarnings("unchecked") // its elements were in such an object
    Object begin(Level1Kryo kryo, BoundedInput input) {
        Object object = kryo.newInstance(type);
        if (hasContents && object instanceof Map) {
            Map<Object, Object> map = (Map<Object, Object>) object;
            map.clear();
            Entries.read(kryo, input, map);
        } else if (hasContents) {
            Collection<Object> collection = (Collection<Object>) object;
            collection.clear();
            collection.addAll(Elements.read(kryo, input));
        }
        return object;
    }

    @Override
    void set(Object begun, int field, @Nullable Object value) {
        try {
            fields.get(field).set(begun, value);
        } catch (IllegalArgumentException | NullPointerException e) {
            throw misfit(fields.get(field), value, e);
        }
    }

    @Override
    Object finish(Object begun) {
        return begun;
    }
}
