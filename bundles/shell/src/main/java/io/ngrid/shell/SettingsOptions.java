package io.ngrid.shell;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Printable;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The options of a create or set command, as configuration keys and values. */
final class SettingsOptions {
    private final Map<String, String> settings = new LinkedHashMap<>();

    /** Adds a setting if its option was given. */
    SettingsOptions with(String key, @Nullable String value) {
        if (value != null) {
            settings.put(key, value);
        }
        return this;
    }

    /** Passes the settings to an operation. An error about a key names the option that the user typed. */
    String applyTo(Function<Map<String, String>, String> operation) {
        try {
            return operation.apply(settings);
        } catch (ConfigurationException e) {
            String message = String.valueOf(e.getMessage());
            for (Map.Entry<String, String> setting : settings.entrySet()) {
                String key = setting.getKey();
                if (message.startsWith(key + " " + Printable.value(setting.getValue()) + " is not allowed")) {
                    throw new ConfigurationException("--" + key.replace('.', '-') + message.substring(key.length()), e);
                }
            }
            throw e;
        }
    }

    /** Scripts that create a queue or map repeatedly expect the same answer each time. */
    static String creationResult(Output out, String result) {
        return out.isTerminal() ? result : "created";
    }
}
