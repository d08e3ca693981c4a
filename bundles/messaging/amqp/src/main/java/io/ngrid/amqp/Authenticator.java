package io.ngrid.amqp;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Checks the user name and password of a connection. It is called on dedicated threads, possibly concurrently, and may
 * block.
 *
 * @since 1.5
 */
@FunctionalInterface
public interface Authenticator {
    /**
     * Checks a login.
     *
     * @param user the user name, which is not empty
     * @param password the password, which is not empty
     * @return the user's roles, or an empty set if the user is unknown or the password is wrong
     * @throws Exception if the check is impossible now; the client then gets a temporary failure
     */
    Set<String> authenticate(String user, String password) throws Exception;

    /** Returns an authenticator that knows one user. */
    static Authenticator of(String user, String password, String... roles) {
        byte[] expected =
                Objects.requireNonNull(password, "the password is not set").getBytes(StandardCharsets.UTF_8);
        Set<String> granted = Set.copyOf(List.of(roles));
        return (name, given) ->
                MessageDigest.isEqual(given.getBytes(StandardCharsets.UTF_8), expected) && name.equals(user)
                        ? granted
                        : Set.of();
    }

    /** Returns an authenticator that asks another one about the logins that this one refuses. */
    default Authenticator or(Authenticator other) {
        return (user, password) -> {
            Set<String> roles = authenticate(user, password);
            return roles.isEmpty() ? other.authenticate(user, password) : roles;
        };
    }
}
