package io.ngrid.node.osgi;

import io.ngrid.spi.settings.KarafParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Explains a missing configuration: the file does not exist, Karaf silently failed to parse it, or the configuration was deleted. */
final class MissingFile {
    private static final String NAME = NodeComponent.PID + ".cfg";

    private MissingFile() {}

    static String reason(@Nullable KarafPaths karaf) {
        Path file = karaf == null ? Path.of("etc", NAME) : karaf.etc().resolve(NAME);
        Path copy = LastGoodFile.copyOf(file);
        if (!Files.exists(file)) {
            return "it has no configuration; restore " + file + (Files.exists(copy) ? " from " + copy : "");
        }
        return isParsable(file)
                ? "its configuration was deleted, as with config:delete. To apply " + file
                        + " again, save that file or restart Karaf"
                : file
                        + ": Karaf cannot read it. Look for a single backslash before a u, as in D:\\users; use / instead";
    }

    private static boolean isParsable(Path file) {
        try {
            KarafParser.unresolved(file);
            return true;
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
    }
}
