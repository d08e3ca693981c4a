package io.ngrid.api;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a setting, name or address is invalid or conflicts with the settings stored in the cluster. The message
 * names the setting, its value and the allowed values.
 */
public class ConfigurationException extends NGridException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the given message. */
    public ConfigurationException(String message) {
        super(message);
    }

    /**
     * Creates an exception with the given message and cause.
     *
     * @param cause the cause, or {@code null}
     */
    public ConfigurationException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
