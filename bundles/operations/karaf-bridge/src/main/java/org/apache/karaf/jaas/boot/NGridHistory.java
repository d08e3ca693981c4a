package org.apache.karaf.jaas.boot;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.Optional;
import javax.security.auth.Subject;
import org.jspecify.annotations.NullMarked;

/** Separates the shell histories of the users, because an admin's commands can contain passwords. */
@NullMarked
public final class NGridHistory {
    private NGridHistory() {}

    /** Returns the current user's file, given the one that Karaf would use for all users. */
    public static Path ofUser(Path shared) {
        String user = Optional.ofNullable(Subject.current())
                .flatMap(login -> NGridLogins.names(login, "UserPrincipal").findFirst())
                .orElse("");
        // Karaf appends a dot and the name of a child instance, so the user needs another separator.
        return shared.resolveSibling(shared.getFileName() + "@" + URLEncoder.encode(user, UTF_8));
    }
}
