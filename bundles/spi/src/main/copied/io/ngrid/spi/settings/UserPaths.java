package io.ngrid.spi.settings;

import io.ngrid.api.Printable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * Checks the paths that users give. Karaf's shell and its configuration files drop single backslashes, which leaves a path such as
 * {@code C:backups}. Windows would resolve that against the current directory of the drive.
 */
public final class UserPaths {
    private static final Pattern DRIVE_RELATIVE = Pattern.compile("[A-Za-z]:(?![/\\\\])");

    private UserPaths() {}

    /** Parses and {@linkplain #check checks} a path. */
    public static Path of(String text) {
        return check(Path.of(text));
    }

    /**
     * Returns the path, which must not have been made absolute yet.
     *
     * @throws IllegalArgumentException if it is relative to a drive. On a system without drives, an existing file may have such a name
     */
    public static Path check(Path path) {
        if (DRIVE_RELATIVE.matcher(path.toString()).lookingAt() && (path.getRoot() != null || !Files.exists(path))) {
            throw new IllegalArgumentException(
                    "the path " + Printable.value(path) + " has no slash after its drive letter."
                            + " Karaf removes single backslashes, so write it with forward slashes, as in C:/ngrid/backups");
        }
        return path;
    }
}
