package io.ngrid.amqp.osgi;

import io.ngrid.amqp.Authenticator;
import io.ngrid.api.Printable;
import io.ngrid.spi.login.JaasLogin;
import java.util.Optional;
import java.util.Set;
import javax.security.auth.Subject;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks logins against a JAAS realm of the container. */
record JaasAuthenticator(String realm) implements Authenticator {
    private static final Logger LOG = LoggerFactory.getLogger(JaasAuthenticator.class);

    /** An outage throws: clients then try again, whereas a wrong password ends their failover. */
    @Override
    public Set<String> authenticate(String user, String password) throws LoginException {
        return new JaasLogin(realm).roles(new Subject(), user, password).orElse(Set.of());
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
                + " does not exist. Set realm in etc/" + AmqpFile.NAME
                + " to one that jaas:realm-list shows. Outside Karaf, name an entry of the JVM's login configuration.");
    }
}
