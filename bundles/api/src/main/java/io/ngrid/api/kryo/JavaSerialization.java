package io.ngrid.api.kryo;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.Serializable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Determines what Java serialization would preserve of an application object. It deserializes only bytes that it has
 * just written, never stored or received ones, and does not load classes by name.
 */
final class JavaSerialization {
    private record Placeholder(int index) implements Serializable {}

    private final Queue<Class<?>> classes = new ArrayDeque<>();
    private final List<Object> notSerializable = new ArrayList<>();

    private JavaSerialization() {}

    /**
     * Returns a copy, or null if serialization fails.
     *
     * @param copyPart copies the parts that are not serializable
     */
    static @Nullable Object copy(Object object, UnaryOperator<Object> copyPart) {
        JavaSerialization serialization = new JavaSerialization();
        try {
            return serialization.read(serialization.write(object), copyPart);
        } catch (IOException | ClassNotFoundException | RuntimeException | AssertionError e) {
            return null;
        }
    }

    /** Returns the serialized form, or null if serialization fails. */
    static byte @Nullable [] bytes(Object object) {
        try {
            return new JavaSerialization().write(object);
        } catch (IOException | RuntimeException e) {
            return null;
        }
    }

    private byte[] write(Object object) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes) {
            {
                enableReplaceObject(true);
            }

            @Override
            protected void annotateClass(Class<?> type) {
                classes.add(type);
            }

            @Override
            protected void annotateProxyClass(Class<?> type) {
                classes.add(type);
            }

            @Override
            protected Object replaceObject(Object part) {
                if (part instanceof Serializable) {
                    return part;
                }
                notSerializable.add(part);
                return new Placeholder(notSerializable.size() - 1);
            }
        }) {
            out.writeObject(object);
        }
        return bytes.toByteArray();
    }

    private Object read(byte[] bytes, UnaryOperator<Object> copyPart) throws IOException, ClassNotFoundException {
        try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes)) {
            {
                enableResolveObject(true);
            }

            @Override
            protected Class<?> resolveClass(ObjectStreamClass descriptor) {
                return classes.remove();
            }

            @Override
            protected Class<?> resolveProxyClass(String[] interfaces) {
                return classes.remove();
            }

            @Override
            protected Object resolveObject(Object part) {
                return part instanceof Placeholder placeholder
                        ? copyPart.apply(notSerializable.get(placeholder.index()))
                        : part;
            }
        }) {
            return in.readObject();
        }
    }
}
