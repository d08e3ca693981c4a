package io.ngrid.console.auth;

import java.util.Optional;
import java.util.Set;

/** Checks passwords. */
public interface Realm {
    /**
     * Returns the names of a user's roles, or nothing if the login fails. May block.
     *
     * @param address the IP address of the client, for the realm's own audit
     * @throws OutageException if the realm cannot reach its users
     */
    Optional<Set<String>> logIn(String user, String password, String address);

    /** The realm cannot decide whether a password is correct. */
    final class OutageException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        /** Creates an exception with the realm's failure. */
        public OutageException(Throwable cause) {
            super(cause);
        }
    }
}
