package io.ngrid.spi.login;

import io.ngrid.api.Printable;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A JAAS realm of the container. It tells a wrong password from a realm that cannot check it. */
public record JaasLogin(String realm) {
    private static final Logger LOG = LoggerFactory.getLogger(JaasLogin.class);

    /**
     * Karaf's LDAP and JDBC modules throw the same type for an outage and for a wrong password, and omit the cause. Any other message counts
     * as a wrong password. The LDAP result codes 1, 3, 51, 52 and 80 mean that the server has failed or is busy. JAAS reports a module's unchecked
     * exception by its stack trace.
     */
    private static final Pattern OUTAGE = Pattern.compile(String.join(
            "|",
            "Can't connect to the LDAP server",
            "Can't get user .* roles",
            "Authentication failed: (?=[^ ]+:[0-9]+|Connection |LDAP (connection|response) |(simple|anonymous) bind failed)",
            "Authentication failed: \\[LDAP: error code (1|3|51|52|80)\\b",
            "Error has occurred while retrieving credentials from database:(?!login failed|User |Password for )",
            "Users file not found",
            "Unable to load user properties file",
            "No LoginModule found",
            "[\\w.$]+\\.\\w*(Exception|Error)\\b"));

    /**
     * Checks a password, and blocks while the realm does.
     *
     * @param subject receives the principals
     * @return the user's roles; empty if the user is unknown or the password is wrong
     * @throws LoginException if the realm is missing, as during a start, or cannot reach its users
     */
    public Optional<Set<String>> roles(Subject subject, String user, String password) throws LoginException {
        // JAAS loads the login module through the context class loader.
        Thread thread = Thread.currentThread();
        ClassLoader original = thread.getContextClassLoader();
        thread.setContextClassLoader(Principals.LOADER);
        try {
            return logIn(context(subject, callbacks -> answer(callbacks, user, password)), user);
        } finally {
            thread.setContextClassLoader(original);
        }
    }

    private LoginContext context(Subject subject, CallbackHandler handler) throws LoginException {
        try {
            return new LoginContext(realm, subject, handler);
        } catch (LoginException | SecurityException e) {
            throw new MissingRealmException(
                    "the JAAS realm " + Printable.value(realm) + " is not available: " + e.getMessage());
        }
    }

    /** The realm is not registered, so no login module has seen the password. */
    public static final class MissingRealmException extends LoginException {
        private static final long serialVersionUID = 1;

        MissingRealmException(String message) {
            super(message);
        }
    }

    private Optional<Set<String>> logIn(LoginContext context, String user) throws LoginException {
        try {
            context.login();
        } catch (LoginException e) {
            if (e.getCause() instanceof IOException
                    || OUTAGE.matcher(String.valueOf(e.getMessage())).lookingAt()) {
                throw e;
            }
            LOG.debug("the realm rejected user {}", Printable.value(user), Printable.trace(e));
            return Optional.empty();
        }
        return Optional.of(Principals.roles(context.getSubject()));
    }

    private static void answer(Callback[] callbacks, String user, String password) throws UnsupportedCallbackException {
        for (Callback callback : callbacks) {
            if (callback instanceof NameCallback name) {
                name.setName(user);
            } else if (callback instanceof PasswordCallback secret) {
                secret.setPassword(password.toCharArray());
            } else {
                throw new UnsupportedCallbackException(callback);
            }
        }
    }
}
