package io.ngrid.node.settings;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.Printable;
import io.ngrid.spi.settings.ConfigKey;
import io.ngrid.spi.settings.Value;
import org.jspecify.annotations.Nullable;

/**
 * A node setting that {@link NGridConfig#options} holds as text, so that the API does not have to know it.
 *
 * @param defaultValue the text that applies if the option is not set; empty if the code that reads the option computes the default
 */
public record NodeOption<T>(String key, Value<T> parser, String defaultValue) {
    /** Returns the configured value or the default, and null if there is neither. */
    public @Nullable T in(NGridConfig config) {
        String configured = config.options().getOrDefault(key, "").strip();
        String text = configured.isEmpty() ? defaultValue : configured;
        try {
            return text.isEmpty() ? null : parser.reader().apply(text);
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException(refusal(text), e);
        } catch (ConfigurationException e) {
            throw new ConfigurationException(refusal(text) + " (" + e.getMessage() + ")", e);
        }
    }

    private String refusal(String text) {
        return key + " = " + Printable.of(text) + " is not allowed: " + parser.allowed();
    }

    /** Returns the option's entry for {@link NodeSettings#SECTIONS}. */
    ConfigKey<NGridConfig.Builder> configKey() {
        return ConfigKey.of(key, validated(), this::set).byDefault(defaultValue);
    }

    /** Like {@link #configKey}, for fields that tabs may separate. */
    ConfigKey<NGridConfig.Builder> configKeyOfFields() {
        return ConfigKey.ofFields(key, validated(), this::set).byDefault(defaultValue);
    }

    private Value<String> validated() {
        return parser.with(parser.allowed(), text -> {
            var _ = parser.reader().apply(text);
            return text;
        });
    }

    /** The default is not stored, so that adding it to a file does not change the configuration. */
    private void set(NGridConfig.Builder config, String text) {
        if (!text.equals(defaultValue)) {
            config.option(key, text);
        }
    }
}
