package org.apache.karaf.jaas.boot;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.AbstractMap;
import java.util.Map;
import java.util.Set;
import javax.security.auth.Subject;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The variables of a shell session, as its line reader sees them. Only the name of the history file differs:
 *
 * <ul>
 *   <li>Each user has a separate file, because an admin's commands can contain passwords.
 *   <li>An assignment in the shell does not change it. Otherwise any user could append lines to any file, such as {@code users.properties}.
 * </ul>
 */
@NullMarked
public final class NGridHistory extends AbstractMap<String, Object> {
    private static final String FILE = "history-file";

    private final Map<String, Object> session;
    private @Nullable Object sharedFile;
    private @Nullable String user;

    private NGridHistory(Map<String, Object> session) {
        this.session = session;
    }

    /** Returns the view for the line reader. */
    public static Map<String, Object> protect(Map<String, Object> session) {
        return new NGridHistory(session);
    }

    @Override
    public synchronized @Nullable Object put(String name, Object value) {
        if (name.equals(FILE)) {
            sharedFile = value;
            return null;
        }
        return session.put(name, value);
    }

    @Override
    public @Nullable Object get(@Nullable Object name) {
        return FILE.equals(name) ? file() : session.get(name);
    }

    /** Karaf creates and closes a session without a login, so this keeps the user who reads the first line. */
    private synchronized @Nullable String file() {
        Subject login = Subject.current();
        if (user == null && login != null) {
            user = NGridLogins.names(login, "UserPrincipal").findFirst().orElse(null);
        }
        // Karaf appends a dot and the name of a child instance, so the user needs another separator.
        return user == null || sharedFile == null ? null : sharedFile + "@" + URLEncoder.encode(user, UTF_8);
    }

    @Override
    public boolean containsKey(@Nullable Object name) {
        return get(name) != null;
    }

    @Override
    public Set<Entry<String, Object>> entrySet() {
        return session.entrySet();
    }
}
