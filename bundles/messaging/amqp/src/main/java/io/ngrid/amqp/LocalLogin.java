package io.ngrid.amqp;

/**
 * A random credential for clients inside the server's process. It works only on a loopback port without TLS, which
 * does not depend on the configured port. That port also accepts the users of the {@link Authenticator}.
 *
 * @since 1.5
 */
public interface LocalLogin extends AutoCloseable {
    /**
     * Returns the address to connect to, which stays the same until the server closes.
     *
     * @return an address such as {@code amqp://127.0.0.1:40123}
     */
    String uri();

    /**
     * Returns the user name.
     *
     * @return the name under which the login was issued
     */
    String user();

    /** Returns the password. */
    String password();

    /** Revokes the credential, and starts to close the connections that have used it. */
    @Override
    void close();
}
