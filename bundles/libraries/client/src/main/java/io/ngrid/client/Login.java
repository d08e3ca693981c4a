package io.ngrid.client;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Printable;
import io.ngrid.spi.login.ClientHandshake;
import org.jspecify.annotations.Nullable;

/**
 * A user of the AMQP server, with its password. Immutable. No method reveals the password.
 *
 * @since 1.13
 */
public final class Login {
    private final String user;
    private final byte[] frame;

    private Login(String user, byte[] frame) {
        this.user = user;
        this.frame = frame;
    }

    /**
     * Creates a login.
     *
     * @param user the name in the server's realm
     * @param password its password
     * @return the login
     * @throws ConfigurationException if either is null, as for an unset environment variable, is empty or contains NUL, or if they have more than about 8 KiB together
     */
    public static Login of(@Nullable String user, @Nullable String password) {
        if (user == null
                || password == null
                || user.isEmpty()
                || password.isEmpty()
                || user.contains("\0")
                || password.contains("\0")) {
            throw new ConfigurationException("A login needs a user and a password, and neither may contain NUL");
        }
        byte[] frame = ClientHandshake.login(user, password);
        if (frame.length > ClientHandshake.MAX_FRAME) {
            throw new ConfigurationException("The login of " + Printable.value(user) + " is too long: it must fit into "
                    + ClientHandshake.MAX_FRAME + " bytes");
        }
        return new Login(user, frame);
    }

    /**
     * Returns the user.
     *
     * @return its name
     */
    public String user() {
        return user;
    }

    /** The frame of the handshake, which the caller must not change. */
    byte[] frame() {
        return frame;
    }

    /** Returns the user's name. */
    @Override
    public String toString() {
        return Printable.value(user);
    }
}
