package io.ngrid.shell;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Printable;
import io.ngrid.spi.admin.ChangeResult;
import io.ngrid.spi.settings.SettingException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The options of a create, set or offer command, as keys and values. */
final class SettingsOptions {
    static final String SETTING = "--setting";
    static final String SETTING_HELP =
            "Any key of the configuration file with its value, as 'KEY=VALUE'; may be repeated";

    private final Map<String, String> settings = new LinkedHashMap<>();

    /** How the user named each key. */
    private final Map<String, String> spellings = new HashMap<>();

    /** Adds a setting if the option that is named after it was given. */
    SettingsOptions with(String key, @Nullable String value) {
        if (value != null) {
            add(key, value, "--" + key.replace('.', '-'));
        }
        return this;
    }

    /** Adds the values of {@link #SETTING}. */
    SettingsOptions withPairs(@Nullable List<String> pairs) {
        return withPairs(SETTING, "", pairs);
    }

    /** Adds the values of a repeated option, each with a prefix before its key. */
    SettingsOptions withPairs(String option, String prefix, @Nullable List<String> pairs) {
        for (String pair : Objects.requireNonNullElse(pairs, List.<String>of())) {
            String[] parts = pair.split("=", 2);
            if (parts.length < 2) {
                throw new IllegalArgumentException(
                        option + " " + Printable.value(pair) + " is not allowed; allowed: KEY=VALUE");
            }
            add(prefix + parts[0].strip(), parts[1].strip(), option + " " + parts[0].strip());
        }
        return this;
    }

    private void add(String key, String value, String spelling) {
        if (settings.put(key, value) != null) {
            throw new IllegalArgumentException("the setting " + Printable.value(key) + " is given twice");
        }
        spellings.put(key, spelling);
    }

    /** Passes the settings to an operation. An error about a key names the option that the user typed. */
    <T> T applyTo(Function<Map<String, String>, T> operation) {
        try {
            return operation.apply(settings);
        } catch (SettingException e) {
            throw new ConfigurationException(spellings.getOrDefault(e.key(), e.key()) + " " + e.problem(), e);
        }
    }

    /** Scripts that create a queue or map repeatedly expect the same answer each time. */
    static String creationResult(Output out, ChangeResult result) {
        return (out.isTerminal() ? result : ChangeResult.Simple.CREATED).text();
    }
}
