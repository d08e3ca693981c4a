package io.ngrid.spi.settings;

import io.ngrid.api.Printable;
import io.ngrid.spi.settings.Setting.Role;
import io.ngrid.spi.settings.SettingsTable.CodecKeys;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;

/**
 * Describes the settings in which a declaration differs from the cluster, in the syntax of a file, along with the command
 * that would update the cluster.
 */
public final class SettingsDiff {
    private static final String SIZE_PREFIXES = "KMGT";

    private final String object;
    private final String name;
    private final StringJoiner keys = new StringJoiner(", ");
    private final StringBuilder options = new StringBuilder();
    private boolean requiresEmpty;

    private SettingsDiff(String object, String name) {
        this.object = object;
        this.name = name;
    }

    /** Compares the codecs and their class lists. */
    public static <S> SettingsDiff ofCodecs(SettingsTable<S> table, S file, S cluster) {
        SettingsDiff diff = new SettingsDiff(table.kind(), table.name(file));
        table.codecs().forEach(codec -> diff.compare(codec, file, cluster));
        return diff;
    }

    /** Compares the other settings that have the declared keys. */
    public static <S> SettingsDiff ofValues(SettingsTable<S> table, List<String> keys, S file, S cluster) {
        SettingsDiff diff = new SettingsDiff(table.kind(), table.name(file));
        for (Setting<S, ?> setting : table.values()) {
            if (!keys.contains(setting.key())) {
                continue;
            }
            if (setting.role() == Role.DEAD_LETTERS) {
                diff.compareFixed(
                        setting, setting.text(file), Objects.toString(setting.get(cluster), diff.name + ".dlq"));
            } else {
                diff.compare(setting, text(setting, file), text(setting, cluster));
            }
        }
        return diff;
    }

    /** Compares a setting that can be changed at any time. */
    private void compare(Setting<?, ?> setting, String file, String cluster) {
        if (!file.equals(cluster)) {
            keys.add(setting.key() + (isUnset(setting, file) ? " is not set" : " = " + Printable.value(file))
                    + " (cluster: " + (isUnset(setting, cluster) ? "not set" : Printable.value(cluster)) + ")");
            options.append(option(setting, file));
        }
    }

    private void compareFixed(Setting<?, ?> setting, String file, String cluster) {
        if (!file.equals(cluster)) {
            keys.add(setting.key() + " = " + file + " (cluster: " + cluster + ", which cannot be changed)");
        }
    }

    /**
     * Compares a codec and its classes, which can be changed only while nothing is stored. For the same codec, one list
     * is a prefix of the other, so the file can only lack classes, which the cluster must keep.
     */
    private <S> void compare(CodecKeys<S> codec, S file, S cluster) {
        List<String> classes = codec.classes(file);
        List<String> clusterClasses = codec.classes(cluster);
        if (!codec.codec(file).equals(codec.codec(cluster))) {
            requiresEmpty = true;
            compare(codec.codec(), codec.codec(file), codec.codec(cluster));
            compare(codec.classes(), String.join(",", ClassEntry.stored(classes)), String.join(",", clusterClasses));
        } else if (classes.size() < clusterClasses.size()) {
            List<String> missing = clusterClasses.subList(classes.size(), clusterClasses.size());
            keys.add(codec.classes().key() + " lacks the trailing classes "
                    + Printable.value(String.join(", ", missing)));
        }
    }

    /** Whether there is no difference. */
    public boolean isEmpty() {
        return keys.length() == 0;
    }

    @Override
    public String toString() {
        if (options.isEmpty()) {
            return keys.toString();
        }
        return keys + "; to change the cluster" + (requiresEmpty ? " while " + unused(object) : "") + ": "
                + command(object, options.toString(), name);
    }

    /** Returns the condition under which the codec of a queue, topic or map can change. */
    public static String unused(String object) {
        return "the " + object + (object.equals("topic") ? " has no subscriptions" : " is empty");
    }

    /** Returns the command that sets the classes of a queue or map. */
    public static String command(String object, String name, Setting<?, ?> setting, List<String> classes) {
        return command(object, option(setting, String.join(",", ClassEntry.stored(classes))), name);
    }

    /** Returns the command that changes a codec, and keeps its classes. */
    public static String command(String object, String name, CodecKeys<?> keys, String codec, List<String> classes) {
        String kept = classes.isEmpty() ? "" : option(keys.classes(), String.join(",", classes));
        return command(object, option(keys.codec(), codec) + kept, name);
    }

    private static String command(String object, String options, String name) {
        return "ngrid:" + object + "-set" + options + " " + name;
    }

    /** Quoting keeps the shell from treating $ as a variable and brackets as a list. */
    private static String option(Setting<?, ?> setting, String value) {
        String option = setting.option();
        String argument = option == null ? setting.key() + "=" + value : value;
        return " " + Objects.requireNonNullElse(option, "--setting") + " "
                + (argument.matches("[\\w.,-]+") ? argument : "'" + argument + "'");
    }

    private static boolean isUnset(Setting<?, ?> setting, String value) {
        return value.isEmpty() || (setting.role() != Role.CODEC && value.equals(Setting.NONE));
    }

    private static <S> String text(Setting<S, ?> setting, S settings) {
        return setting.key().endsWith(".bytes") && setting.get(settings) instanceof Long bytes
                ? size(bytes)
                : setting.text(settings);
    }

    /** Formats a byte count in the largest unit that divides it evenly. */
    private static String size(long bytes) {
        int power = Math.min(Long.numberOfTrailingZeros(bytes) / 10, SIZE_PREFIXES.length());
        return power == 0
                ? String.valueOf(bytes)
                : (bytes >> (10 * power)) + SIZE_PREFIXES.substring(power - 1, power) + "B";
    }
}
