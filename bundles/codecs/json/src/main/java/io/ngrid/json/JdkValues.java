package io.ngrid.json;

import com.fasterxml.jackson.core.io.NumberOutput;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.URI;
import java.net.URL;
import java.text.Collator;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Date;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.StampedLock;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Compares objects of the JDK's classes, whose fields cannot be read. */
final class JdkValues {
    private static final Set<Class<?>> SIMPLE = Set.of(
            String.class,
            Boolean.class,
            Character.class,
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            BigInteger.class,
            BigDecimal.class,
            UUID.class);
    private static final Set<Class<?>> PROCESS_LOCAL =
            Set.of(Lock.class, ReadWriteLock.class, StampedLock.class, Executor.class, ThreadLocal.class);

    /** By name, because the module java.desktop may be absent. */
    private static final Set<String> LISTENER_LISTS =
            Set.of("java.beans.PropertyChangeSupport", "java.beans.VetoableChangeSupport");

    private static final Pattern LOWER_CASE_ESCAPE = Pattern.compile("%([a-f].|.[a-f])");

    private JdkValues() {}

    @SuppressWarnings("ReferenceEquality")
    static boolean isJdk(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        return loader == null || loader == ClassLoader.getPlatformClassLoader();
    }

    /** Whether {@code equals} compares the whole state of the values that a field of this type can hold. */
    static boolean isSimple(Class<?> type) {
        return SIMPLE.contains(type)
                || type.isPrimitive()
                || type.getPackageName().equals("java.time");
    }

    /** Whether a field of this type coordinates the threads or listeners of one process, and so holds nothing to store. */
    static boolean isProcessLocal(Class<?> type) {
        return isJdk(type)
                && (PROCESS_LOCAL.stream().anyMatch(each -> each.isAssignableFrom(type))
                        || LISTENER_LISTS.contains(type.getName()));
    }

    static boolean overrides(Class<?> type, String name, Class<?>... parameters) {
        return method(type, name, parameters).getDeclaringClass() != Object.class;
    }

    /** The compiler declares the {@code equals} of a record as final, which is redundant in source code. */
    static boolean hasGeneratedEquals(Class<?> type) {
        return type.isRecord()
                && Modifier.isFinal(method(type, "equals", Object.class).getModifiers());
    }

    private static Method method(Class<?> type, String name, Class<?>... parameters) {
        try {
            return type.getMethod(name, parameters);
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("every class has the method " + name, e);
        }
    }

    /** Whether {@link #same} can compare objects of a class. */
    static boolean isComparable(Class<?> type) {
        return isJdk(type)
                && !Throwable.class.isAssignableFrom(type)
                && (type == Object.class || overrides(type, "equals", Object.class) || overrides(type, "toString"));
    }

    /** Compares two objects of one class. */
    static boolean same(Object a, Object b) {
        if (a instanceof Pattern pattern && pattern.flags() != ((Pattern) b).flags()) {
            return false;
        }
        if (a instanceof StackTraceElement x
                && b instanceof StackTraceElement y) { // Jackson changes the module's details
            return x.getClassName().equals(y.getClassName())
                    && x.getMethodName().equals(y.getMethodName())
                    && x.getLineNumber() == y.getLineNumber();
        }
        if (!(a instanceof URL) && overrides(a.getClass(), "equals", Object.class)) { // URL.equals resolves the host
            return a.equals(b);
        }
        return a.getClass() == Object.class || a.toString().equals(b.toString());
    }

    /** Compares numbers of any two classes. A float or double stands for its shortest decimal, which is what is stored. */
    static boolean sameValue(Number a, Number b) {
        return isFinite(a) && isFinite(b)
                ? decimal(a).compareTo(decimal(b)) == 0
                : !isFinite(a) && !isFinite(b) && Double.compare(a.doubleValue(), b.doubleValue()) == 0;
    }

    private static boolean isFinite(Number number) {
        return !(number instanceof Double || number instanceof Float) || Double.isFinite(number.doubleValue());
    }

    private static BigDecimal decimal(Number number) {
        if (number instanceof Double value) {
            return new BigDecimal(NumberOutput.toString(value.doubleValue(), true));
        } else if (number instanceof Float value) {
            return new BigDecimal(NumberOutput.toString(value.floatValue(), true));
        }
        return number instanceof BigDecimal value ? value : new BigDecimal(number.toString());
    }

    /** Whether a timestamp has more digits than the milliseconds that Jackson writes. */
    static boolean isFinerThanMillis(Object value) {
        return value instanceof Date date
                && date.getClass().getName().equals("java.sql.Timestamp")
                && date.toInstant().getNano() % 1_000_000 != 0;
    }

    /** The order that a collection or map keeps its content in, or null if it is not sorted. */
    static @Nullable Comparator<?> order(Object container) {
        Comparator<?> comparator;
        if (container instanceof SortedSet<?> set) {
            comparator = set.comparator();
        } else if (container instanceof SortedMap<?, ?> map) {
            comparator = map.comparator();
        } else if (container instanceof PriorityQueue<?> queue) {
            comparator = queue.comparator();
        } else if (container instanceof PriorityBlockingQueue<?> queue) {
            comparator = queue.comparator();
        } else {
            return null;
        }
        return comparator == null ? Comparator.<String>naturalOrder() : comparator;
    }

    /** Whether properties have defaults that their copy lacks. Jackson writes only the entries. */
    static boolean losesDefaults(Object original, Object copy) {
        return original instanceof Properties properties
                && properties.stringPropertyNames().stream()
                        .filter(name -> !properties.containsKey(name))
                        .anyMatch(name -> !(copy instanceof Properties other
                                && Objects.equals(properties.getProperty(name), other.getProperty(name))));
    }

    /** Whether the order of iteration differs from the order of removal. */
    static boolean isHeap(Collection<?> collection) {
        return collection instanceof PriorityQueue<?> || collection instanceof PriorityBlockingQueue<?>;
    }

    /** The remedy if a value is not the one spelling that is allowed for all values equal to it, otherwise null. */
    static @Nullable String otherSpellings(Object value) {
        if (value instanceof URL) {
            return "use java.net.URI";
        } else if (value instanceof InetAddress && !value.toString().startsWith("/")) {
            return "use an address without a host name";
        } else if (value instanceof URI uri
                && (hasUpperCase(uri.getScheme())
                        || hasUpperCase(uri.getHost())
                        || LOWER_CASE_ESCAPE.matcher(uri.toString()).find())) {
            return "write the scheme and host in lower case, and escapes in upper case";
        }
        return null;
    }

    private static boolean hasUpperCase(@Nullable String text) {
        return text != null && !text.equals(text.toLowerCase(Locale.ROOT));
    }

    /** Whether a map or set finds a key in another letter case, and its copy does not. A wrapper hides its comparator, so only a lookup shows this. */
    static boolean losesOtherCase(Object original, Object copy) {
        if (original.getClass().getNestHost() != Collections.class) {
            return false;
        }
        for (Object key : keys(copy)) {
            if (!(key instanceof String text)) {
                return false;
            }
            String upper = text.toUpperCase(Locale.ROOT);
            String other = upper.equals(text) ? text.toLowerCase(Locale.ROOT) : upper;
            if (!other.equals(text)) {
                return finds(keys(original), other) && !keys(copy).contains(other);
            }
        }
        return false;
    }

    private static boolean finds(Set<?> keys, String key) {
        try {
            return keys.contains(key);
        } catch (RuntimeException e) { // a comparator may accept only certain strings
            return false;
        }
    }

    private static Set<?> keys(Object container) {
        return container instanceof Map<?, ?> map ? map.keySet() : container instanceof Set<?> set ? set : Set.of();
    }

    /** Whether a comparator finds unequal strings equal, so that a copy without it would answer lookups differently. */
    static boolean ignoresSpelling(@Nullable Comparator<?> order) {
        return String.CASE_INSENSITIVE_ORDER.equals(order)
                || (order instanceof Collator collator && collator.getStrength() < Collator.TERTIARY);
    }
}
