package io.ngrid.amqp.osgi;

import io.ngrid.amqp.Authenticator;
import io.ngrid.api.Printable;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import org.apache.karaf.jaas.boot.principal.RolePrincipal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks logins against a JAAS realm of Karaf. */
record JaasAuthenticator(String realm) implements Authenticator {
    private static final Logger LOG = LoggerFactory.getLogger(JaasAuthenticator.class);

    /** A missing realm, as during a start, throws: clients then try again, whereas a wrong password ends their failover. */
    @Override
    public Set<String> authenticate(String user, String password) throws LoginException {
        // JAAS loads Karaf's login module through the context class loader.
        Thread thread = Thread.currentThread();
        ClassLoader original = thread.getContextClassLoader();
        thread.setContextClassLoader(RolePrincipal.class.getClassLoader());
        try {
            return roles(new LoginContext(realm, new Subject(), asked -> answer(asked, user, password)), user);
        } finally {
            thread.setContextClassLoader(original);
        }
    }

    /** A realm may be registered later, so its absence is no error of the configuration. */
    Optional<String> problem() {
        try {
            if (Configuration.getConfiguration().getAppConfigurationEntry(realm) != null) {
                return Optional.empty();
            }
        } catch (SecurityException e) {
            LOG.debug("JAAS has no configuration", e);
        }
        return Optional.of("No user can log in, because the JAAS realm " + Printable.value(realm)
                + " does not exist. Set realm in etc/" + AmqpFile.NAME + " to one that jaas:realm-list shows.");
    }

    private static Set<String> roles(LoginContext context, String user) {
        try {
            context.login();
        } catch (LoginException e) {
            LOG.debug("the realm rejected user {}", Printable.value(user), Printable.trace(e));
            return Set.of();
        }
        return context.getSubject().getPrincipals(RolePrincipal.class).stream()
                .map(RolePrincipal::getName)
                .collect(Collectors.toSet());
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
