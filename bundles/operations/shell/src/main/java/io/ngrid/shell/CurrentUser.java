package io.ngrid.shell;

import io.ngrid.spi.view.Actor;
import java.security.Principal;
import java.util.stream.Stream;
import javax.security.auth.Subject;

/** The user who runs the current command. */
final class CurrentUser {
    private CurrentUser() {}

    static boolean hasRole(Subject user, String role) {
        return names(user, "RolePrincipal").anyMatch(role::equals);
    }

    static Actor actor() {
        Subject user = Subject.current();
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
