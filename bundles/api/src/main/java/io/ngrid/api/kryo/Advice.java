package io.ngrid.api.kryo;

import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/** What to do about an object that the codec cannot store. */
final class Advice {
    static final String WITHOUT_UNSAFE = "its serializer uses sun.misc.Unsafe, which this JVM denies; for Kryo's own"
            + " serializers, start the JVM with -Dkryo.unsafe=false";

    /** Classes of the JDK, by the beginning of their names, and what to use instead. */
    private static final Map<String, String> INSTEAD = new LinkedHashMap<>();

    static {
        INSTEAD.put("java.util.concurrent.atomic.", "a field of int, long or boolean, or the value that it holds");
        INSTEAD.put("java.lang.StringBu", "String");
        INSTEAD.put("java.sql.", "java.time.Instant or java.time.LocalDate");
        INSTEAD.put("java.util.GregorianCalendar", "java.time.ZonedDateTime");
        INSTEAD.put("sun.util.calendar.", "java.time.ZoneId");
        INSTEAD.put("java.util.SimpleTimeZone", "java.time.ZoneId");
        INSTEAD.put("java.util.regex.", "its text, a String");
        INSTEAD.put("java.io.File", "its path, a String");
        INSTEAD.put("sun.nio.fs.", "its path, a String");
        INSTEAD.put("java.net.URL", "java.net.URI");
        INSTEAD.put("java.util.WeakHashMap", "java.util.HashMap; a WeakHashMap loses its entries");
        INSTEAD.put("java.util.IdentityHashMap", "java.util.HashMap; objects that come back are other ones");
        INSTEAD.put("java.util.stream.", "its toList()");
        INSTEAD.put("java.nio.", "byte[]");
    }

    private Advice() {}

    static String on(Class<?> found) {
        boolean isConstant = !found.isEnum() && Enum.class.isAssignableFrom(found) && found != Enum.class;
        Class<?> type = isConstant ? found.getSuperclass() : found; // a constant with a body has a class of its own
        String name = type.getTypeName();
        if (type.isHidden() || type.isSynthetic() || Proxy.isProxyClass(type)) {
            return "class " + name
                    + " has no name of its own, it is a lambda or a proxy; store a record or class instead";
        }
        if (type.isAnonymousClass()) {
            return "class " + name + " is anonymous; "
                    + (Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type)
                            ? "copy it into a collection of java.util"
                            : "declare it as a class of its own");
        }
        if (PlainForm.isJdk(type) && !type.isEnum() && !Modifier.isAbstract(type.getModifiers())) {
            return "class " + name + " of the JDK is not stored; use " + instead(name);
        }
        String hidden = InstanceMaker.stateOfTheJdk(type);
        return hidden != null ? hidden : register(name(type));
    }

    static boolean isUnsafeDenied(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        StackTraceElement[] stack = root.getStackTrace();
        return root instanceof UnsupportedOperationException
                && stack.length > 0
                && stack[0].getClassName().equals("sun.misc.Unsafe");
    }

    static String register(String name) {
        return "class " + name + " is not registered; add it at the end of the codec's classes: " + name;
    }

    /** What to do about a refusal of the first format, where the second one takes the object. */
    static String untilLevel1(String reason) {
        String unknown = "Class is not registered: ";
        int at = reason.indexOf(unknown);
        String name = at < 0 ? "" : reason.substring(at + unknown.length());
        if (at >= 0 && (name.endsWith("[]") || !name.startsWith("java."))) {
            return register(
                    name.matches("(Boolean|Byte|Char|Short|Int|Long|Float|Double|Object)\\w*\\[].*")
                            ? "java.lang." + name
                            : name);
        }
        return (at < 0 ? reason : "class " + name + " is not known to all nodes")
                + "; this cluster or map still has feature level 0, from level 1 on it can be stored: upgrade all nodes, or"
                + " use what all know, such as java.util.ArrayList, HashMap or TreeMap";
    }

    private static String instead(String name) {
        for (Map.Entry<String, String> entry : INSTEAD.entrySet()) {
            if (name.startsWith(entry.getKey())) {
                return entry.getValue();
            }
        }
        return "a record or class of your own that holds what matters of it, or declare its field transient";
    }

    /** As it is written in a list of classes. */
    private static String name(Class<?> type) {
        return type.isArray() ? name(type.getComponentType()) + "[]" : type.getName();
    }
}
