package io.ngrid.spi.settings;

import java.lang.constant.ClassDesc;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An entry in a class list: {@code com.acme.Order}, or {@code com.acme.Order = com.acme.orders.Order} for a class that
 * was renamed or moved. The cluster knows only the first name.
 *
 * @param stored the name recorded in the cluster
 * @param local the name of the class in this bundle
 */
public record ClassEntry(String stored, String local) {
    private static final Pattern ARRAY = Pattern.compile("(\\[+)(?:L(.+);|([ZBCSIJFD]))");

    public static ClassEntry of(String entry) {
        int equals = entry.indexOf('=');
        return equals < 0
                ? new ClassEntry(entry.trim(), entry.trim())
                : new ClassEntry(
                        entry.substring(0, equals).trim(),
                        entry.substring(equals + 1).trim());
    }

    /** Returns the names to record in the cluster. */
    public static List<String> stored(List<String> entries) {
        return entries.stream().map(entry -> of(entry).stored()).toList();
    }

    /** Whether both names denote the same class. */
    public boolean isStoredAs(String name) {
        return normalized(stored).equals(normalized(name));
    }

    /**
     * Returns one spelling for all names of a class. A nested class may be written with a dot, and a program may have
     * recorded an array in the form of {@link Class#getName}.
     */
    public static String normalized(String name) {
        Matcher array = ARRAY.matcher(name);
        if (!array.matches()) {
            return name.replace('$', '.');
        }
        String component = array.group(2) != null
                ? array.group(2)
                : ClassDesc.ofDescriptor(array.group(3)).displayName();
        return component.replace('$', '.') + "[]".repeat(array.group(1).length());
    }

    /**
     * Loads the class. Supports arrays, and nested classes written with a dot.
     *
     * @throws ClassNotFoundException if the loader cannot find the class
     */
    public Class<?> load(ClassLoader loader) throws ClassNotFoundException {
        String name = local;
        int dimensions = 0;
        for (; name.endsWith("[]"); name = name.substring(0, name.length() - 2).trim()) {
            dimensions++;
        }
        Class<?> type = dimensions > 0 ? loadComponent(name, loader) : loadClass(name, loader);
        for (; dimensions > 0; dimensions--) {
            type = type.arrayType();
        }
        return type;
    }

    private static Class<?> loadComponent(String name, ClassLoader loader) throws ClassNotFoundException {
        for (Class<?> primitive : List.of(
                boolean.class, byte.class, char.class, short.class, int.class, long.class, float.class, double.class)) {
            if (primitive.getName().equals(name)) {
                return primitive;
            }
        }
        return loadClass(name, loader);
    }

    private static Class<?> loadClass(String name, ClassLoader loader) throws ClassNotFoundException {
        try {
            return Class.forName(name, false, loader);
        } catch (ClassNotFoundException e) {
            for (String nested = name; nested.indexOf('.') >= 0; ) {
                int dot = nested.lastIndexOf('.');
                nested = nested.substring(0, dot) + '$' + nested.substring(dot + 1);
                try {
                    return Class.forName(nested, false, loader);
                } catch (ClassNotFoundException outer) {
                    e.addSuppressed(outer);
                }
            }
            throw e;
        }
    }
}
