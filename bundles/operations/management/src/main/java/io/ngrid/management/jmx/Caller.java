package io.ngrid.management.jmx;

import io.ngrid.spi.view.Actor;
import java.security.Principal;
import java.util.Set;
import javax.management.remote.JMXPrincipal;
import javax.security.auth.Subject;

/** Identifies the user of the current JMX call. */
final class Caller {
    /** The user of a call without a login, as from the same JVM or from a locally attached JConsole. */
    static final String UNAUTHENTICATED = "(unauthenticated)";

    /** Compared by name, so that the bundle also resolves outside Karaf. Karaf's roles and groups are principals too. */
    private static final String KARAF_USER = "org.apache.karaf.jaas.boot.principal.UserPrincipal";

    private Caller() {}

    static Actor actor() {
        Subject subject = Subject.current();
        Set<Principal> principals = subject == null ? Set.of() : subject.getPrincipals();
        String user = principals.stream()
                .filter(principal -> principal instanceof JMXPrincipal
                        || principal.getClass().getName().equals(KARAF_USER))
                .map(Principal::getName)
                .findFirst()
                .orElse(UNAUTHENTICATED);
        return new Actor(user, Actor.Channel.JMX);
    }
}
