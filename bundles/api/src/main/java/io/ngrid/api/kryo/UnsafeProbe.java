package io.ngrid.api.kryo;

import com.esotericsoftware.kryo.DefaultSerializer;
import com.esotericsoftware.kryo.serializers.FieldSerializer;
import com.esotericsoftware.kryo.util.Util;
import io.ngrid.api.ConfigurationException;
import java.lang.reflect.Field;
import java.util.List;

/**
 * Prevents Kryo from probing {@code sun.misc.Unsafe}, which prints a warning. Kryo reads its system
 * property once, during initialization, so the property is set only for that moment.
 */
final class UnsafeProbe {
    private static final String PROPERTY = "kryo.unsafe";

    private static boolean decided;
    private static boolean skipped;

    private UnsafeProbe() {}

    /** Must be called before any other use of Kryo. */
    static synchronized void skipFor(List<Class<?>> classes) {
        Class<?> dependent = classes.stream()
                .filter(UnsafeProbe::formatDependsOnUnsafe)
                .findFirst()
                .orElse(null);
        if (!decided && dependent == null && System.getProperty(PROPERTY) == null) {
            System.setProperty(PROPERTY, "false");
            try {
                skipped = !Util.isUnsafeAvailable();
            } finally {
                System.clearProperty(PROPERTY);
            }
        }
        decided = true;
        if (skipped && dependent != null) {
            throw new ConfigurationException("classes lists " + dependent.getName()
                    + ", whose @Bind on a String field Kryo ignores with sun.misc.Unsafe and applies without it. Start the JVM with -D"
                    + PROPERTY + "=true to keep its stored bytes");
        }
    }

    private static boolean formatDependsOnUnsafe(Class<?> type) {
        if (!type.isAnnotationPresent(DefaultSerializer.class)) {
            return false;
        }
        for (Class<?> current = type; current != null; current = current.getSuperclass()) {
            for (Field field : current.getDeclaredFields()) {
                if (field.getType() == String.class && field.isAnnotationPresent(FieldSerializer.Bind.class)) {
                    return true;
                }
            }
        }
        return false;
    }
}
