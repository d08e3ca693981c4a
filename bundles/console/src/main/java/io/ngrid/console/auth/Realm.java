package io.ngrid.console.auth;

import java.util.Optional;
import java.util.Set;

/** Checks passwords. */
public interface Realm {
    /**
     * Returns the names of a user's roles, or nothing if the login fails. May block.
     *
     * @param address the IP address of the client, for the realm's own audit
     */
    Optional<Set<String>> logIn(String user, String password, String address);
}
