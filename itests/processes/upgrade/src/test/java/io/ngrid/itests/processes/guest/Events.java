package io.ngrid.itests.processes.guest;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** The file in which the bundles of the packages below this one record what they do. Each bundle embeds this class. */
public final class Events {
    public static final String FILE = "guest-events";

    private Events() {}

    public static void add(String event) {
        try {
            Files.writeString(inBase(FILE), event + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static Path inBase(String file) {
        return Path.of(System.getProperty("karaf.base"), file);
    }
}
