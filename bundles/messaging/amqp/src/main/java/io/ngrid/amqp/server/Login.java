package io.ngrid.amqp.server;

import io.ngrid.amqp.LocalLogin;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A successful login.
 *
 * @param password what the user has presented, with which the login is checked again; null for a {@link LocalLogin}
 */
record Login(
        String user,
        Set<String> roles,
        @Nullable String password,
        @Nullable LocalLogin credential) {
    Login {
        roles = Set.copyOf(roles);
    }

    /** Omits the password. */
    @Override
    public String toString() {
        return user + " " + roles;
    }
}
