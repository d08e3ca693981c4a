package io.ngrid.amqp.osgi;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.LocalLogin;
import io.ngrid.amqp.Permission;
import io.ngrid.amqp.server.CallerThreads;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Printable;
import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.finding.NodeCondition;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The service that gives the JMS bundles a login for a set of roles, as {@code amqp://USER:PASSWORD@HOST:PORT}. It is valid
 * while the service is registered. Any bundle could use the node directly, so this grants nothing new.
 *
 * <p>An empty set stands for an empty {@code roles} in the JMS file, whose meaning depends on {@code strict.access}. The
 * service's properties are set again whenever the same roles may get another answer.
 */
final class LocalLogins implements Function<Set<String>, URI>, BiPredicate<String, String> {
    static final Map<String, String> PROPERTIES = Map.of("ngrid.local.login", "amqp");

    private final Map<Set<String>, LocalLogin> issued = new ConcurrentHashMap<>();
    private final AmqpServer server;
    private volatile AmqpConfig config;
    private volatile boolean rolesAreEmpty;

    LocalLogins(AmqpServer server, AmqpConfig config) {
        this.server = server;
        this.config = config;
    }

    void updateAccess(AmqpConfig next) {
        config = next;
    }

    /** Both JMS bundles read the same file, so the last login that was granted represents both. */
    List<NodeCondition> warnings() {
        return rolesAreEmpty && !config.strictAccess()
                ? List.of(NodeCondition.of(
                                FindingType.ACCESS_NOT_STRICT,
                                "The JMS connection factories have the role admin only because roles is empty in io.ngrid.jms.cfg.")
                        .withAdvice(
                                "Add the line roles = admin, or other roles, to etc/io.ngrid.jms.cfg. Then set strict.access = true in etc/"
                                        + AmqpFile.NAME + ", which refuses an empty value."))
                : List.of();
    }

    /** Whether a pooled connection of this user may be lent again. As for an open one, an outage of the realm does not prevent that. */
    @Override
    public boolean test(String user, String password) {
        try {
            return config.loginCheckInterval().isZero()
                    || !config.authenticator().authenticate(user, password).isEmpty();
        } catch (Exception outage) {
            return true;
        }
    }

    private boolean hasPermission(String role) {
        return Stream.of(Permission.values())
                .anyMatch(permission -> !config.patterns(role, permission).isEmpty());
    }

    @Override
    public URI apply(Set<String> configured) {
        if (configured.isEmpty() && config.strictAccess()) {
            throw new ConfigurationException("roles is empty, which strict.access in " + AmqpFile.NAME
                    + " does not allow; name the roles, as in roles = admin");
        }
        Set<String> roles = configured.isEmpty() ? Set.of("admin") : configured;
        if (roles.stream().noneMatch(this::hasPermission)) {
            throw new ConfigurationException("none of the roles " + Printable.value(roles) + " has a permission in "
                    + AmqpFile.NAME + "; correct the key roles, or set role.ROLE.send or role.ROLE.consume");
        }
        LocalLogin login = issued.computeIfAbsent(Set.copyOf(roles), key -> server.issueLogin("ngrid-jms", key));
        CallerThreads.clean();
        rolesAreEmpty = configured.isEmpty();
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
