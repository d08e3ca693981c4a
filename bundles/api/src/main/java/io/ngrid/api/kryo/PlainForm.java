package io.ngrid.api.kryo;

import java.lang.reflect.Modifier;
import java.time.ZoneId;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Maps non-public JDK classes to the public class as which they are decoded: views, unmodifiable, synchronized and
 * checked collections, and the results of {@code List.of}. No field can be declared with such a class, so every field
 * that holds one can also hold its plain form.
 */
final class PlainForm {
    /** Plain forms by interface. The first match wins. */
    private static final Map<Class<?>, Class<?>> FORMS = new LinkedHashMap<>();

    static {
        FORMS.put(EnumSet.class, EnumSet.class);
        FORMS.put(ZoneId.class, ZoneId.class);
        FORMS.put(Map.Entry.class, AbstractMap.SimpleEntry.class);
        FORMS.put(SortedSet.class, TreeSet.class);
        FORMS.put(Set.class, LinkedHashSet.class);
        FORMS.put(List.class, ArrayList.class);
        FORMS.put(Queue.class, LinkedList.class);
        FORMS.put(Collection.class, ArrayList.class);
        FORMS.put(SortedMap.class, TreeMap.class);
        FORMS.put(Map.class, LinkedHashMap.class);
    }

    private PlainForm() {}

    static @Nullable Class<?> of(Class<?> type) {
        if (type.isArray()) {
            return Object[].class;
        }
        if (!type.isEnum() && Enum.class.isAssignableFrom(type)) {
            return type.getSuperclass(); // the enum of a constant with a body
        }
        if (!isJdk(type) || Modifier.isPublic(type.getModifiers())) {
            return null;
        }
        for (Map.Entry<Class<?>, Class<?>> form : FORMS.entrySet()) {
            if (form.getKey().isAssignableFrom(type)) {
                return form.getValue();
            }
        }
        return null;
    }

    /**
     * Returns the class under which a key stores a collection or map. Equal collections share one class if the field
     * can hold it.
     */
    static Class<?> inKey(Object value, Class<?> field) {
        Class<?> form = value instanceof List
                ? ArrayList.class
                : value instanceof Set ? LinkedHashSet.class : value instanceof Map ? LinkedHashMap.class : null;
        return form != null && isJdk(value.getClass()) && field.isAssignableFrom(form) ? form : value.getClass();
    }

    static boolean isJdk(Class<?> type) {
        String module = type.getModule().getName();
        return module != null && (module.startsWith("java.") || module.startsWith("jdk."));
    }
}
