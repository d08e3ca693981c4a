package io.ngrid.spi.settings;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Printable;
import org.jspecify.annotations.Nullable;

/** An error in one setting. It carries the key, so that callers can name the option or variable that the user wrote. */
public final class SettingException extends ConfigurationException {
    private static final long serialVersionUID = 1L;

    private final String key;
    private final String problem;

    /**
     * Creates an error whose message is the prefix, the key, a space and the problem.
     *
     * @param prefix names the source, or is empty
     */
    public SettingException(String prefix, String key, String problem, @Nullable Throwable cause) {
        super(prefix + Printable.value(key) + " " + problem, cause);
        this.key = key;
        this.problem = problem;
    }

    /** The message of an error, for a text that already names the file. */
    public static String withoutSource(Exception error) {
        return Printable.message(
                error instanceof SettingException setting ? setting.key + " " + setting.problem : error.getMessage());
    }

    /** The key of the setting. */
    public String key() {
        return key;
    }

    /** The part of the message that follows the key. */
    public String problem() {
        return problem;
    }
}
