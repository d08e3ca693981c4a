package io.ngrid.json;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts from the copy of Jackson that an application's classes use to the codec's. In OSGi the two are different
 * classes with the same names, and possibly of different versions.
 */
final class ForeignJackson {
    private static final ClassLoader OWN = ObjectMapper.class.getClassLoader();
    private static final Pattern ANNOTATION_DESCRIPTOR =
            Pattern.compile("L((?:com/fasterxml/jackson/(?:databind/)?|tools/jackson/databind/)annotation/\\w+);");

    private ForeignJackson() {}

    /** Whether a class belongs to, or extends a class of, another copy of Jackson. */
    static boolean isPartOf(@Nullable Class<?> type) {
        if (type == null) {
            return false;
        }
        if (isJackson(type)) {
            return load(type.getName(), OWN) != type;
        }
        for (Class<?> implemented : type.getInterfaces()) {
            if (isPartOf(implemented)) {
                return true;
            }
        }
        return isPartOf(type.getSuperclass());
    }

    private static boolean isJackson(Class<?> type) {
        return type.getName().startsWith("com.fasterxml.jackson.")
                || type.getName().startsWith("tools.jackson.");
    }

    static @Nullable Class<?> load(String name, @Nullable ClassLoader loader) {
        try {
            return Class.forName(name, false, loader);
        } catch (ClassNotFoundException e) {
            return null;
        }
    }

    /**
     * Rejects a class with Jackson annotations that would have no effect. It reads the class file, because reflection
     * silently omits an annotation whose class is missing.
     */
    static void checkAnnotationsApply(Class<?> type) {
        Matcher descriptors = ANNOTATION_DESCRIPTOR.matcher(classFile(type));
        while (descriptors.find()) {
            String name = descriptors.group(1).replace('/', '.');
            if (load(name, OWN) == null || name.startsWith("tools.")) {
                throw new IllegalArgumentException("class " + type.getName() + " uses @" + name
                        + ", which the codec's Jackson does not have; remove it, or register a codec of your own");
            }
            if (load(name, type.getClassLoader()) == null) {
                throw new IllegalArgumentException("class " + type.getName() + " uses @" + name
                        + ", which its class loader cannot load; import or embed that package, and refresh the bundle");
            }
        }
    }

    private static String classFile(Class<?> type) {
        try (InputStream in = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            return in == null ? "" : new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the class file of " + type.getName(), e);
        }
    }

    /** Copies an annotation. Attributes that its version lacks get their defaults. */
    static <A extends Annotation> A convert(Annotation foreign, Class<A> own) {
        Map<String, Object> values = new HashMap<>();
        for (Method attribute : own.getDeclaredMethods()) {
            values.put(attribute.getName(), attribute.getDefaultValue());
        }
        for (Method attribute : foreign.annotationType().getDeclaredMethods()) {
            try {
                Object value = attribute.invoke(foreign);
                if (!Objects.deepEquals(value, attribute.getDefaultValue())) {
                    values.put(
                            attribute.getName(),
                            convertValue(
                                    value, own.getMethod(attribute.getName()).getReturnType()));
                }
            } catch (ReflectiveOperationException e) {
                throw new IllegalArgumentException(
                        "the codec's Jackson does not support this value of " + attribute.getName() + " in @"
                                + own.getSimpleName() + "; remove it, or register a codec of your own",
                        e);
            }
        }
        return own.cast(Proxy.newProxyInstance(
                own.getClassLoader(), new Class<?>[] {own}, (proxy, method, args) -> switch (method.getName()) {
                    case "annotationType" -> own;
                    case "equals" -> proxy == args[0];
                    case "hashCode" -> System.identityHashCode(proxy);
                    case "toString" -> foreign.toString();
                    default -> values.get(method.getName());
                }));
    }

    private static Object convertValue(Object value, Class<?> target) throws ReflectiveOperationException {
        if (value instanceof Object[] foreign) {
            Object[] own = (Object[]) Array.newInstance(target.getComponentType(), foreign.length);
            for (int i = 0; i < own.length; i++) {
                own[i] = convertValue(foreign[i], target.getComponentType());
            }
            return own;
        } else if (value instanceof Enum<?> constant) {
            return target.getField(constant.name()).get(null);
        } else if (value instanceof Annotation nested) {
            return convert(nested, target.asSubclass(Annotation.class));
        } else if (value instanceof Class<?> type && isPartOf(type)) {
            if (isJackson(type)) {
                return Class.forName(type.getName(), false, OWN);
            }
            throw new IllegalArgumentException(
                    "an annotation names " + type.getName() + ", which extends another copy of"
                            + " Jackson than the codec's; use @JsonCreator and @JsonValue, or register a codec of your own");
        }
        return value;
    }
}
