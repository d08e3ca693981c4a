package io.ngrid.spi.login;

import java.text.Normalizer;

/** The user and password with which Karaf ships. Everyone knows them, so NGrid's servers accept them only from this machine. */
public final class ShippedLogin {
    public static final String USER = "karaf";
    public static final String PASSWORD = "karaf";

    /** Explains a refusal in the log. The client must get the answer to a wrong password. */
    public static final String REASON =
            "the user karaf with the password karaf is accepted only from a loopback address, and not"
                    + " through a proxy; give the client another user, or change that password in etc/users.properties";

    private ShippedLogin() {}

    /**
     * Returns whether a login must be refused. Call it before asking the realm, so that neither the answer nor its delay shows whether the
     * realm has this password.
     *
     * @param address the client's IP address; any other text counts as another machine
     */
    public static boolean isRefused(String user, String password, String address) {
        return password.equals(PASSWORD) && isUser(user) && !Loopback.matches(address);
    }

    /** Directories and databases can ignore case, accents, spaces and invisible characters when they look up a name. */
    private static boolean isUser(String name) {
        return Normalizer.normalize(name, Normalizer.Form.NFKD)
                .replaceAll("[\\p{C}\\p{M}\\p{Z}]", "")
                .equalsIgnoreCase(USER);
    }
}
