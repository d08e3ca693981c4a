package io.ngrid.node.backup.json;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Base64;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Objects of a codec as JSON, for people and other programs: fields by their names, whatever their access. It is never read
 * back, as the types are lost.
 */
final class ObjectRenderer {
    /** The text is too long. */
    private static final class TooLong extends RuntimeException {
        private static final long serialVersionUID = 1L;

        TooLong() {
            super(null, null, false, false);
        }
    }

    private final JsonText text = new JsonText();
    private final int longest;

    private ObjectRenderer(int longest) {
        this.longest = longest;
    }

    /** Returns null if it would be longer than so many characters, about, or lies too deep for this thread. */
    static @Nullable String of(Object object, int longest) {
        ObjectRenderer shown = new ObjectRenderer(longest);
        try {
            shown.value(object);
        } catch (TooLong | StackOverflowError e) {
            return null;
        }
        return shown.text.toString();
    }

    private void value(@Nullable Object value) {
        if (text.length() > longest) {
            throw new TooLong();
        }
        if (value == null || value instanceof Boolean) {
            text.raw(String.valueOf(value));
        } else if (value instanceof Number number) {
            String digits = number.toString();
            if (digits.matches("-?(0|[1-9][0-9]*)(\\.[0-9]+)?([eE][+-]?[0-9]+)?")) {
                text.raw(digits);
            } else { // not a number, or infinite
                text.string(digits);
            }
        } else if (value instanceof Enum<?> constant) {
            text.string(constant.name());
        } else if (value instanceof byte[] bytes) {
            text.string(Base64.getEncoder().encodeToString(bytes));
        } else if (value instanceof Optional<?> optional) {
            value(optional.orElse(null));
        } else if (value instanceof Map<?, ?> map) {
            map(map);
        } else if (value instanceof Collection<?> collection) {
            list(collection);
        } else if (value.getClass().isArray()) {
            Object[] elements = new Object[Array.getLength(value)];
            for (int i = 0; i < elements.length; i++) {
                elements[i] = Array.get(value, i);
            }
            list(java.util.Arrays.asList(elements));
        } else if (isOfJdk(value.getClass())) { // times, UUIDs and the like
            text.string(value.toString());
        } else {
            fields(value);
        }
    }

    private void list(Collection<?> elements) {
        text.raw("[");
        String comma = "";
        for (Object element : elements) {
            text.raw(comma);
            value(element);
            comma = ",";
        }
        text.raw("]");
    }

    private void map(Map<?, ?> map) {
        boolean hasNames = map.keySet().stream().allMatch(String.class::isInstance);
        text.raw(hasNames ? "{" : "[");
        String comma = "";
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            if (hasNames) {
                text.name(String.valueOf(entry.getKey()));
                value(entry.getValue());
            } else {
                text.raw(comma).raw("{").name("key");
                value(entry.getKey());
                text.name("value");
                value(entry.getValue());
                text.raw("}");
                comma = ",";
            }
        }
        text.raw(hasNames ? "}" : "]");
    }

    private void fields(Object object) {
        text.raw("{");
        Set<String> names = new HashSet<>();
        for (Class<?> type = object.getClass(); type != null && !isOfJdk(type); type = type.getSuperclass()) {
            for (Field field : List.of(type.getDeclaredFields())) {
                if (!Modifier.isStatic(field.getModifiers()) && !Modifier.isTransient(field.getModifiers())) {
                    // a field may hide one of a superclass
                    text.name(
                            names.add(field.getName())
                                    ? field.getName()
                                    : type.getSimpleName() + "." + field.getName());
                    value(read(field, object));
                }
            }
        }
        text.raw("}");
    }

    private static @Nullable Object read(Field field, Object object) {
        try {
            field.setAccessible(true);
            return field.get(object);
        } catch (IllegalAccessException | RuntimeException e) {
            return "(" + e.getClass().getSimpleName() + ")";
        }
    }

    private static boolean isOfJdk(Class<?> type) {
        return type.getClassLoader() == null || type.getClassLoader() == ClassLoader.getPlatformClassLoader();
    }
}
