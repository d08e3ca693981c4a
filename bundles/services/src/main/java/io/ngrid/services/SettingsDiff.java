package io.ngrid.services;

import io.ngrid.api.Printable;
import java.time.Duration;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Describes the settings in which a file differs from the cluster, in the syntax of the file, along with the command
 * that would update the cluster.
 */
final class SettingsDiff {
    private static final String UNBOUNDED = String.valueOf(Long.MAX_VALUE);
    private static final List<String> TIME_UNITS = List.of("d", "h", "m", "s");
    private static final long[] UNIT_MILLIS = {86_400_000, 3_600_000, 60_000, 1_000};
    private static final String SIZE_PREFIXES = "KMGT";

    private final String object;
    private final String name;
    private final StringJoiner keys = new StringJoiner(", ");
    private final StringBuilder options = new StringBuilder();
    private boolean requiresEmpty;

    /**
     * Creates an empty set of differences.
     *
     * @param object "queue" or "map"
     */
    SettingsDiff(String object, String name) {
        this.object = object;
        this.name = name;
    }

    /** Compares a setting that can be changed at any time. */
    SettingsDiff compare(String key, @Nullable Object file, @Nullable Object cluster) {
        String requested = text(file);
        String actual = text(cluster);
        if (!requested.equals(actual)) {
            keys.add(describe(key, requested) + " (cluster: " + (isUnset(actual) ? "not set" : Printable.value(actual))
                    + ")");
            options.append(option(
                    key,
                    key.equals("capacity") && requested.equals(String.valueOf(Long.MAX_VALUE)) ? "none" : requested));
        }
        return this;
    }

    /** Compares a setting that cannot be changed. */
    SettingsDiff compareFixed(String key, String file, String cluster) {
        if (!file.equals(cluster)) {
            keys.add(describe(key, file) + " (cluster: " + Printable.value(cluster) + ", which cannot be changed)");
        }
        return this;
    }

    /**
     * Compares a codec and its classes, which can be changed only while nothing is stored. For the same codec, one list
     * is a prefix of the other, so the file can only lack classes, which the cluster must keep.
     */
    SettingsDiff compare(
            String codecKey,
            String codec,
            String clusterCodec,
            String classesKey,
            List<String> classes,
            List<String> clusterClasses) {
        if (!codec.equals(clusterCodec)) {
            requiresEmpty = true;
            compare(codecKey, codec, clusterCodec);
            compare(classesKey, String.join(",", ClassEntry.stored(classes)), String.join(",", clusterClasses));
        } else if (classes.size() < clusterClasses.size()) {
            List<String> missing = clusterClasses.subList(classes.size(), clusterClasses.size());
            keys.add(classesKey + " lacks the trailing classes " + Printable.value(String.join(", ", missing)));
        }
        return this;
    }

    boolean isEmpty() {
        return keys.length() == 0;
    }

    @Override
    public String toString() {
        if (options.isEmpty()) {
            return keys.toString();
        }
        return keys + "; to change the cluster" + (requiresEmpty ? " while the " + object + " is empty" : "") + ": "
                + command(object, options.toString(), name);
    }

    /** Returns the command that sets the classes of a queue or map. */
    static String command(String object, String name, String classesKey, List<String> classes) {
        return command(object, option(classesKey, String.join(",", ClassEntry.stored(classes))), name);
    }

    private static String command(String object, String options, String name) {
        return "ngrid:" + object + "-set" + options + " " + name;
    }

    /**
     * Options are named after the keys. Quoting keeps the shell from treating $ as a variable and brackets as a list.
     */
    private static String option(String key, String value) {
        return " --" + key.replace('.', '-') + " " + (value.matches("[\\w.,-]+") ? value : "'" + value + "'");
    }

    private static String describe(String key, String value) {
        return key + (isUnset(value) ? " is not set" : " = " + Printable.value(value));
    }

    private static boolean isUnset(String value) {
        return value.isEmpty() || value.equals(UNBOUNDED);
    }

    private static String text(@Nullable Object value) {
        return value == null ? "" : value instanceof Duration time ? text(time) : value.toString();
    }

    private static String text(Duration time) {
        long millis = time.toMillis();
        for (int i = 0; i < UNIT_MILLIS.length; i++) {
            if (millis % UNIT_MILLIS[i] == 0) {
                return millis / UNIT_MILLIS[i] + TIME_UNITS.get(i);
            }
        }
        return millis + "ms";
    }

    /** Formats a byte count in the largest unit that divides it evenly. */
    static @Nullable String size(@Nullable Long bytes) {
        if (bytes == null) {
            return null;
        }
        int power = Math.min(Long.numberOfTrailingZeros(bytes) / 10, SIZE_PREFIXES.length());
        return power == 0
                ? bytes.toString()
                : (bytes >> (10 * power)) + SIZE_PREFIXES.substring(power - 1, power) + "B";
    }
}
