package io.ngrid.console.servlet;

import io.ngrid.api.Printable;
import io.ngrid.console.auth.Realm;
import io.ngrid.console.http.Failure;
import io.ngrid.spi.login.JaasLogin;
import io.ngrid.spi.login.Principals;
import java.util.Optional;
import java.util.Set;
import javax.security.auth.Subject;
import javax.security.auth.login.LoginException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Karaf's JAAS realm, which also guards the shell and JMX. */
final class JaasRealm implements Realm {
    private static final Logger LOG = LoggerFactory.getLogger(JaasRealm.class);

    private static final JaasLogin KARAF = new JaasLogin("karaf");

    @Override
    public Optional<Set<String>> logIn(String user, String password, String address) {
        Subject subject = new Subject();
        Principals.client("ngrid-console", address).ifPresent(subject.getPrincipals()::add);
        try {
            return KARAF.roles(subject, user, password);
        } catch (JaasLogin.MissingRealmException e) {
            throw Failure.UNAVAILABLE.exception(String.valueOf(e.getMessage()));
        } catch (LoginException e) {
            LOG.warn("the realm cannot check user {}: {}", Printable.value(user), Printable.message(e.getMessage()));
            throw new OutageException(e);
        }
    }
}
