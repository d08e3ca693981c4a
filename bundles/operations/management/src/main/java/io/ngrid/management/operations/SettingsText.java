package io.ngrid.management.operations;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Printable;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.settings.ClassEntry;
import io.ngrid.spi.settings.Setting;
import io.ngrid.spi.settings.Setting.Role;
import io.ngrid.spi.settings.SettingException;
import io.ngrid.spi.settings.SettingsTable;
import io.ngrid.spi.settings.SettingsTable.CodecKeys;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads and writes the settings of queues, topics and maps as text, with the keys of their configuration files. */
public final class SettingsText {
    private SettingsText() {}

    public static <S> Map<String, String> of(SettingsTable<S> table, S settings) {
        Map<String, String> text = new LinkedHashMap<>();
        table.all().forEach(setting -> text.put(setting.key(), setting.text(settings)));
        return text;
    }

    /** Applies the given settings and keeps the others. */
    public static <S> S apply(SettingsTable<S> table, Map<String, String> changes, S current) {
        Set<String> keys = of(table, current).keySet();
        for (String key : changes.keySet()) {
            if (!keys.contains(key)) {
                throw new ConfigurationException(
                        "there is no setting " + Printable.value(key) + "; allowed: " + String.join(", ", keys));
            }
        }
        S next = current;
        for (Setting<S, ?> setting : table.all()) {
            String text = changes.get(setting.key());
            if (text == null || (text.isEmpty() && setting.role() == Role.DEAD_LETTERS)) {
                continue;
            }
            // A queue without a topic shows an empty one, so that value ends a subscription.
            Object value = text.isEmpty() && setting.key().equals("topic") ? null : setting.parseTyped(text);
            // Forms submit defaults too. Leaving a newer setting unset allows other changes below its feature level.
            if (setting.level() <= FeatureLevel.OLDEST_SERVED || !Objects.equals(value, setting.effective(current))) {
                next = setting.with(next, value);
            }
        }
        for (CodecKeys<S> codec : table.codecs()) {
            checkClasses(codec, current, next);
        }
        return next;
    }

    private static <S> void checkClasses(CodecKeys<S> keys, S current, S next) {
        List<String> stored = keys.classes(current);
        // The node treats an empty list as "unchanged".
        if (keys.classes(next).isEmpty()
                && !stored.isEmpty()
                && keys.codec(next).equals(keys.codec(current))
                && keys.takesClasses(current)) {
            throw new ConfigurationException(
                    "the class list of codec " + keys.codec(current) + " cannot be removed; give the new list instead");
        }
        for (String entry : keys.classes(next)) {
            // Earlier releases recorded such an entry, and the other settings must remain changeable.
            if (entry.contains("=") && !stored.contains(entry)) {
                throw new SettingException(
                        "",
                        keys.classes().key(),
                        Printable.value(entry) + " is not allowed: only files can declare a rename. Give the former"
                                + " name alone here, and write the rename in the file of each container",
                        null);
            }
        }
    }

    /** Lists the settings that differ, with their old and new values. */
    static String differences(Map<String, String> before, Map<String, String> after) {
        return after.entrySet().stream()
                .filter(entry -> !entry.getValue().equals(before.get(entry.getKey())))
                .map(entry ->
                        entry.getKey() + " from '" + before.get(entry.getKey()) + "' to '" + entry.getValue() + "'")
                .collect(Collectors.joining(", "));
    }

    /**
     * Compares a request to create a queue or map with the one that exists.
     *
     * @param requested all settings of the request, with defaults
     * @param given the settings that the caller has specified
     * @throws ConfigurationException with all differences
     */
    static <S> void requireSame(
            SettingsTable<S> table, Map<String, String> existing, S requested, Map<String, String> given) {
        String differences = table.all().stream()
                .filter(setting -> setting.role() == Role.CODEC
                        || setting.role() == Role.ALWAYS_SET
                        || !given.getOrDefault(setting.key(), "").isBlank())
                .filter(setting ->
                        !satisfies(setting, existing.getOrDefault(setting.key(), ""), setting.text(requested)))
                .map(setting -> setting.key() + " is '" + existing.get(setting.key()) + "', not '"
                        + setting.text(requested) + "'")
                .collect(Collectors.joining("; "));
        if (!differences.isEmpty()) {
            throw new ConfigurationException(table.kind() + " " + table.name(requested)
                    + " exists already with other settings, and was not changed: " + Printable.of(differences)
                    + "; to change it, an admin runs ngrid:" + table.kind() + "-set");
        }
    }

    /** Applications may have appended to a class list, and a nested class has two spellings. */
    private static boolean satisfies(Setting<?, ?> setting, String existing, String requested) {
        return setting.role() == Role.CLASSES
                ? normalized(existing).startsWith(normalized(requested))
                : existing.equals(requested);
    }

    private static String normalized(String classes) {
        return Stream.of(classes.split(", "))
                .map(name -> ClassEntry.normalized(name) + ", ")
                .collect(Collectors.joining());
    }
}
