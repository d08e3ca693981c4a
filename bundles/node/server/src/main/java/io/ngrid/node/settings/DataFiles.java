package io.ngrid.node.settings;

import java.nio.file.Files;
import java.nio.file.Path;

/** Recognizes a data directory without opening it. */
public final class DataFiles {
    private DataFiles() {}

    /**
     * An unreadable directory counts as containing data, so that the node fails with the cause instead of starting
     * empty.
     */
    public static boolean holdsData(Path directory) {
        return !Files.notExists(directory.resolve("identity")) || holdsGroup(directory);
    }

    /** Whether the directory has the files of a cluster. That of a node that waits for its cluster to form has only an identity. */
    public static boolean holdsGroup(Path directory) {
        return !Files.notExists(directory.resolve("group-0"));
    }
}
