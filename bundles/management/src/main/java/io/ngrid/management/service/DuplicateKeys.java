package io.ngrid.management.service;

import io.ngrid.api.Printable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Finds files with two spellings of one key. Karaf does not deliver such a file, so the bundle that owns it cannot report it. */
final class DuplicateKeys {
    private final @Nullable Path etc;
    private volatile List<String> found = List.of();

    DuplicateKeys(@Nullable Path etc) {
        this.etc = etc;
    }

    /** Reads the files again. */
    synchronized void refresh() {
        if (etc != null) {
            found = in(etc);
        }
    }

    /** The result of the last {@link #refresh}. Does not block. */
    List<String> found() {
        return found;
    }

    /** Returns one message for each duplicate key in NGrid's files in a directory. */
    static List<String> in(Path etc) {
        List<String> found = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(etc, "io.ngrid.*.cfg")) {
            for (Path file : files) {
                check(file, found);
            }
        } catch (IOException e) {
            found.add(Printable.message("the files in " + etc + " cannot be checked: " + e));
        }
        return found.stream().sorted().toList();
    }

    private static void check(Path file, List<String> found) throws IOException {
        Properties properties = new Properties();
        try (InputStream in = Files.newInputStream(file)) {
            properties.load(in);
        } catch (IllegalArgumentException e) {
            return; // a malformed escape, which the owner of the file reports
        }
        Map<String, String> spellings = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (String key : new TreeSet<>(properties.stringPropertyNames())) {
            String other = spellings.put(key, key);
            if (other != null) {
                found.add(Printable.message(file.getFileName() + ": " + other + " and " + key
                        + " are the same key; remove one. Karaf applies no change to this file until then"));
            }
        }
    }
}
