package io.ngrid.node.osgi;

import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Explains a missing configuration: either the file does not exist, or Karaf silently failed to parse it. */
final class MissingFile {
    private static final String NAME = NodeComponent.PID + ".cfg";

    private MissingFile() {}

    static String reason(@Nullable KarafPaths karaf) {
        Path file = karaf == null ? Path.of("etc", NAME) : karaf.etc().resolve(NAME);
        Path copy = LastGoodFile.copyOf(file);
        return Files.exists(file)
                ? file
                        + ": Karaf cannot read it. Look for a single backslash before a u, as in D:\\users; use / instead"
                : "it has no configuration; restore " + file + (Files.exists(copy) ? " from " + copy : "");
    }
}
