package io.ngrid.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/** The incompatibilities with the last release that the checks of the API accept. The upgrade notes name a replacement for each. */
public final class RemovedMembers {
    private RemovedMembers() {}

    /** Returns the names of whole types, and those of members in the form of {@link #name}. */
    public static List<String> all() throws IOException {
        try (InputStream in = requireNonNull(RemovedMembers.class.getResourceAsStream("removed-members.txt"))) {
            return new String(in.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .toList();
        }
    }

    /** Names a method, or a constructor if {@code member} is {@code <init>}. */
    public static String name(String type, String member, int parameters) {
        return type + "#" + member + "/" + parameters;
    }
}
