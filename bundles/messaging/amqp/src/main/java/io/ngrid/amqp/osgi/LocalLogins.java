package io.ngrid.amqp.osgi;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.LocalLogin;
import io.ngrid.amqp.server.CallerThreads;
import io.ngrid.amqp.settings.AmqpSettings;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Printable;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * The service that gives the JMS bundles a login for a set of roles, as {@code amqp://USER:PASSWORD@HOST:PORT}. It is valid
 * while the service is registered. Any bundle could use the node directly, so this grants nothing new.
 *
 * <p>The service's properties are set again whenever the same roles may get another answer.
 */
final class LocalLogins implements Function<Set<String>, URI>, BiPredicate<String, String> {
    static final Map<String, String> PROPERTIES = Map.of("ngrid.local.login", "amqp");

    private final Map<Set<String>, LocalLogin> issued = new ConcurrentHashMap<>();
    private final AmqpServer server;
    private volatile AmqpConfig config;

    LocalLogins(AmqpServer server, AmqpConfig config) {
        this.server = server;
        this.config = config;
    }

    void updateAccess(AmqpConfig next) {
        config = next;
    }

    /** Whether a pooled connection of this user may be lent again. As for an open one, an outage of the realm does not prevent that. */
    @Override
    public boolean test(String user, String password) {
        try {
            return config.get(AmqpSettings.LOGIN_CHECK_INTERVAL).isZero()
                    || !config.authenticator().authenticate(user, password).isEmpty();
        } catch (Exception outage) {
            return true;
        }
    }

    @Override
    public URI apply(Set<String> roles) {
        if (roles.stream().noneMatch(role -> AmqpFile.hasPermission(config, role))) {
            throw new ConfigurationException("none of the roles " + Printable.value(roles) + " has a permission in "
                    + AmqpFile.NAME + "; correct the key roles, or add the line role.ROLE.send = PATTERNS or"
                    + " role.ROLE.consume = PATTERNS there");
        }
        LocalLogin login = issued.computeIfAbsent(Set.copyOf(roles), key -> server.issueLogin("ngrid-jms", key));
        CallerThreads.clean();
        URI address = URI.create(login.uri());
        try {
            String credential = login.user() + ":" + login.password();
            return new URI(address.getScheme(), credential, address.getHost(), address.getPort(), null, null, null);
        } catch (URISyntaxException e) {
            // Without the cause, which contains the password.
            throw new IllegalStateException("The local login for " + address + " is malformed: " + e.getReason());
        }
    }
}
