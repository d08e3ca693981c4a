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
 * Instantiates ordinary classes, through the no-argument constructor if there is one and otherwise without any
 * constructor. A subclass of a JDK collection or map has its elements stored before its own fields.
 */
final class ClassInstantiator extends Instantiator {
    private final Class<?> type;
    private final List<StoredField> fields;

    /** Whether the class is a collection or map whose elements are not held in its own stored fields. */
    private final boolean hasContents;

    /** Why instances cannot be stored, or null if they can. */
    private final @Nullable String problem;

    private boolean constructorChecked;

    ClassInstantiator(Class<?> type, List<StoredField> fields) {
        this.type = type;
        this.fields = fields;
        Class<?> jdk = type;
        while (jdk != null && !PlainForm.isJdk(jdk)) {
            jdk = jdk.getSuperclass();
        }
        boolean collection = Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
        boolean extendsConcreteClass = jdk != null && jdk != Object.class && !Modifier.isAbstract(jdk.getModifiers());
        hasContents = collection && (extendsConcreteClass || hasTransient(jdk));
        problem = hasContents ? contentsProblem() : problem(jdk);
    }

    /**
     * Returns why a class cannot be stored if it inherits fields from a JDK class, as exceptions do; otherwise null.
     */
    static @Nullable String inheritedStateProblem(Class<?> type) {
        if (type.isEnum()
                || type.isArray()
                || Collection.class.isAssignableFrom(type)
                || Map.class.isAssignableFrom(type)) {
            return null;
        }
        for (Class<?> current = type; current != null; current = current.getSuperclass()) {
            for (Field field : PlainForm.isJdk(current) ? current.getDeclaredFields() : new Field[0]) {
                if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0) {
                    return "class " + type.getName() + " extends " + current.getName()
                            + ", whose fields cannot be read; store a record or class that does not extend a JDK class";
                }
            }
        }
        return null;
    }

    /** A collection with transient fields keeps its elements outside its stored fields. */
    private boolean hasTransient(@Nullable Class<?> jdk) {
        return ownFields(jdk).anyMatch(field -> Modifier.isTransient(field.getModifiers()));
    }

    private Stream<Field> ownFields(@Nullable Class<?> jdk) {
        return Stream.<Class<?>>iterate(type, current -> current != null && current != jdk, Class::getSuperclass)
                .flatMap(current -> Arrays.stream(current.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers()));
    }

    private @Nullable String contentsProblem() {
        boolean map = Map.class.isAssignableFrom(type);
        boolean modifiable = Arrays.stream(type.getMethods())
                .anyMatch(method -> method.getName().equals(map ? "put" : "add")
                        && method.getParameterCount() == (map ? 2 : 1)
                        && !Modifier.isAbstract(method.getDeclaringClass().getModifiers()));
        boolean hasNoArgConstructor = Arrays.stream(type.getDeclaredConstructors())
                .anyMatch(constructor -> constructor.getParameterCount() == 0);
        return modifiable && hasNoArgConstructor
                ? null
                : "class " + type.getName() + " is a collection that cannot be created empty and then filled; give it a"
                        + " no-argument constructor, or copy it into a collection of java.util";
    }

    /** Looks for state that is not visible in the fields of the class. */
    private @Nullable String problem(@Nullable Class<?> jdk) {
        String inherited = inheritedStateProblem(type);
        if (inherited != null) {
            return inherited;
        }
        if (Date.class.isAssignableFrom(type)) {
            return "class " + type.getName() + " extends java.util.Date, whose time only Java serialization can store;"
                    + " use java.util.Date or java.time.Instant";
        }
        return ownFields(jdk)
                        .anyMatch(
                                field -> field.isSynthetic() && field.getName().startsWith("val$"))
                ? "class " + type.getName()
                        + " is a local class that captures variables; declare it as a top-level or nested class"
                : null;
    }

    @Override
    void write(Level1Kryo kryo, Output output, Object object) {
        if (problem != null) {
            throw new UnsupportedValueException(problem);
        }
        if (!constructorChecked) {
            try {
                kryo.newInstance(type);
            } catch (RuntimeException | LinkageError e) {

                throw new UnsupportedValueException("class " + type.getName()
                        + " could not be decoded because its constructor fails: " + Advice.rootCause(e));
            }
            constructorChecked = true;
        }
        if (hasContents) {
            writeContents(kryo, output, object);
        }
    }

    private void writeContents(Level1Kryo kryo, Output output, Object object) {
        Object comparator = SortedSerializer.comparatorOf(object);
        Object defaultComparator = SortedSerializer.comparatorOf(kryo.newInstance(type));
        if (comparator != defaultComparator
                && (comparator == null
                        || defaultComparator == null
                        || comparator.getClass() != defaultComparator.getClass())) {
            throw new UnsupportedValueException("the comparator of a " + type.getName()
                    + " differs from the one that its no-argument constructor sets");
        }
        if (object instanceof Map<?, ?> map) {
            EntriesSerializer.write(kryo, output, map, kryo.forKeys() && comparator == null);
        } else {
            ElementsSerializer.write(
                    kryo, output, (Collection<?>) object, kryo.forKeys() && object instanceof java.util.Set);
        }
    }

    @Override
    @SuppressWarnings("unchecked") // the elements came from an object of this class
    Object begin(Level1Kryo kryo, BoundedInput input) {
        Object object = kryo.newInstance(type);
        if (hasContents && object instanceof Map) {
            Map<Object, Object> map = (Map<Object, Object>) object;
            map.clear();
            EntriesSerializer.read(kryo, input, map);
        } else if (hasContents) {
            Collection<Object> collection = (Collection<Object>) object;
            collection.clear();
            collection.addAll(ElementsSerializer.read(kryo, input));
        }
        return object;
    }

    @Override
    void set(Object partial, int field, @Nullable Object value) {
        try {
            fields.get(field).set(partial, value);
        } catch (IllegalArgumentException | NullPointerException e) {
            throw typeMismatch(fields.get(field), value, e);
        }
    }

    @Override
    Object finish(Object partial) {
        return partial;
    }
}
