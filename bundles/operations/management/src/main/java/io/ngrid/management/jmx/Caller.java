package io.ngrid.management.jmx;

import io.ngrid.spi.view.Actor;
import java.security.AccessController;
import java.security.Principal;
import java.util.Set;
import javax.management.remote.JMXPrincipal;
import javax.security.auth.Subject;
import org.jspecify.annotations.Nullable;

/** Identifies the user of the current JMX call. */
final class Caller {
    /** The user of a call without a login, as from the same JVM or from a locally attached JConsole. */
    static final String UNAUTHENTICATED = "(unauthenticated)";

    /** Compared by name, so that the bundle also resolves outside Karaf. Karaf's roles and groups are principals too. */
    private static final String KARAF_USER = "org.apache.karaf.jaas.boot.principal.UserPrincipal";

    private Caller() {}

    static Actor actor() {
        Subject subject = subject();
        Set<Principal> principals = subject == null ? Set.of() : subject.getPrincipals();
        String user = principals.stream()
                .filter(principal -> principal instanceof JMXPrincipal
                        || principal.getClass().getName().equals(KARAF_USER))
                .map(Principal::getName)
                .findFirst()
                .orElse(UNAUTHENTICATED);
        return new Actor(user, Actor.Channel.JMX);
    }

    /** Subject.current exists since Java 18, and Subject.getSubject can fail since Java 23. */
    @SuppressWarnings("removal")
    private static @Nullable Subject subject() {
        if (Runtime.version().feature() < 18) {
            return Subject.getSubject(AccessController.getContext());
        }
        try {
            return (Subject) Subject.class.getMethod("current").invoke(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot determine the user of the JMX call", e);
        }
    }
}
