package io.ngrid.console.servlet;

import io.ngrid.api.Printable;
import io.ngrid.console.auth.Realm;
import io.ngrid.console.http.Failure;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import org.apache.karaf.jaas.boot.principal.ClientPrincipal;
import org.apache.karaf.jaas.boot.principal.RolePrincipal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Karaf's JAAS realm, which also guards the shell and JMX. */
final class JaasRealm implements Realm {
    private static final Logger LOG = LoggerFactory.getLogger(JaasRealm.class);

    @Override
    public Optional<Set<String>> logIn(String user, String password, String address) {
        Subject subject = new Subject();
        subject.getPrincipals().add(new ClientPrincipal("ngrid-console", address));
        // JAAS loads Karaf's login module through the context class loader, which differs between HTTP servers.
        Thread thread = Thread.currentThread();
        ClassLoader original = thread.getContextClassLoader();
        thread.setContextClassLoader(RolePrincipal.class.getClassLoader());
        try {
            context(subject, callbacks -> answer(callbacks, user, password)).login();
            return Optional.of(subject.getPrincipals(RolePrincipal.class).stream()
                    .map(RolePrincipal::getName)
                    .collect(Collectors.toSet()));
        } catch (LoginException e) {
            LOG.debug("the realm rejected user {}", Printable.value(user), Printable.trace(e));
            return Optional.empty();
        } finally {
            thread.setContextClassLoader(original);
        }
    }

    /** A realm that is missing, as during a start, must neither count as a wrong password nor end sessions. */
    private static LoginContext context(Subject subject, CallbackHandler handler) {
        try {
            return new LoginContext("karaf", subject, handler);
        } catch (LoginException | SecurityException e) {
            throw Failure.UNAVAILABLE.exception("the JAAS realm karaf is not available: " + e.getMessage());
        }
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
