package io.ngrid.shell;

import io.ngrid.spi.view.Actor;
import java.security.AccessController;
import java.security.Principal;
import java.util.stream.Stream;
import javax.security.auth.Subject;
import org.jspecify.annotations.Nullable;

/** The user who runs the current command. */
final class CurrentUser {
    private CurrentUser() {}

    /** Returns null if a bundle runs the command without a login. */
    @SuppressWarnings("removal") // Subject.current exists since Java 18, and Subject.getSubject can fail since Java 23.
    static @Nullable Subject subject() {
        if (Runtime.version().feature() < 18) {
            return Subject.getSubject(AccessController.getContext());
        }
        try {
            return (Subject) Subject.class.getMethod("current").invoke(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot determine the user of the command", e);
        }
    }

    static boolean hasRole(Subject user, String role) {
        return names(user, "RolePrincipal").anyMatch(role::equals);
    }

    static Actor actor() {
        Subject user = subject();
        String name =
                user == null ? "" : names(user, "UserPrincipal").findFirst().orElse("");
        return new Actor(name, Actor.Channel.SHELL);
    }

    private static Stream<String> names(Subject user, String type) {
        return user.getPrincipals().stream()
                .filter(principal -> principal.getClass().getSimpleName().equals(type))
                .map(Principal::getName);
    }
}
