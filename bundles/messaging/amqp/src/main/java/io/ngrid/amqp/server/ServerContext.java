package io.ngrid.amqp.server;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.LocalLogin;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.settings.AmqpSettings;
import io.ngrid.spi.finding.NodeCondition;
import io.ngrid.spi.gateway.Policies;
import io.ngrid.spi.gateway.Policy;
import io.ngrid.spi.settings.ConfigFile;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.ConnectionError;
import org.jspecify.annotations.Nullable;

/** What the connections of a server share, and the list of the open ones. Thread-safe. */
final class ServerContext {
    /**
     * A restarted server does not reuse the ID of a connection that an operator is about to close. The IDs are not stored, so each
     * process begins at a random one. All have nine digits at first, which keeps lists aligned.
     */
    private static final AtomicLong LAST_ID =
            new AtomicLong(ThreadLocalRandom.current().nextLong(100_000_000, 900_000_000));

    private final AmqpConfig config;
    private final Backend backend;
    private final Events events = new Events();
    private final Memory memory;
    private final LocalRealm localRealm;
    private final String containerId = "ngrid-" + UUID.randomUUID();
    private final Set<AdmittedConnection> connections = ConcurrentHashMap.newKeySet();
    private volatile AmqpConfig rules;
    private volatile Policies policies;
    private volatile boolean closing;
    private volatile @Nullable String outage;
    private int limited;

    ServerContext(AmqpConfig config, Backend backend) {
        this.config = config;
        this.backend = backend;
        memory = new Memory(config.bufferMax());
        localRealm = new LocalRealm(this::revoked);
        rules = config;
        Policies configured = Policies.NONE;
        for (Map<String, String> keys : config.policies()) {
            configured = configured.with(Policy.read(new ConfigFile(keys)));
        }
        policies = configured;
    }

    Policies policies() {
        return policies;
    }

    void replace(Policies changed) {
        policies = changed;
    }

    AmqpConfig config() {
        return config;
    }

    Backend backend() {
        return backend;
    }

    Events events() {
        return events;
    }

    Memory memory() {
        return memory;
    }

    LocalRealm localRealm() {
        return localRealm;
    }

    List<NodeCondition> warnings() {
        return Stream.concat(events.loginFailures().warnings().stream(), events.missed().warning().stream())
                .toList();
    }

    /** Returns the current rights of a login. */
    Access access(Login login) {
        return new Access(login, rules);
    }

    synchronized void updateAccess(AmqpConfig changed) {
        rules = changed;
        connections.forEach(AdmittedConnection::recheck);
    }

    String containerId() {
        return containerId;
    }

    long nextId() {
        return LAST_ID.incrementAndGet();
    }

    boolean isClosing() {
        return closing;
    }

    /**
     * Lists a connection, unless it is listed. Remote clients cannot use up the places of the process's own connections.
     *
     * @throws Refusal if it may not open
     */
    synchronized void admit(AdmittedConnection connection) {
        if (connections.contains(connection)) {
            return;
        }
        LocalLogin credential = connection.login().credential();
        if (closing) {
            throw shutdown();
        }
        if (credential != null && !localRealm.isValid(credential)) {
            throw revocation();
        }
        if (credential == null) {
            String reason = outage;
            if (reason != null) {
                throw new Refusal(ConnectionError.CONNECTION_FORCED, reason);
            }
            if (limited >= config.get(AmqpSettings.CONNECTIONS_MAX)) {
                throw new Refusal(
                        AmqpError.RESOURCE_LIMIT_EXCEEDED,
                        "The server has reached connections.max (" + limited + "): reuse connections, or raise it");
            }
            limited++;
        }
        connections.add(connection);
    }

    synchronized void remove(AdmittedConnection connection) {
        if (connections.remove(connection) && connection.login().credential() == null) {
            limited--;
        }
    }

    List<AdmittedConnection> connections() {
        return List.copyOf(connections);
    }

    Optional<String> outage() {
        return Optional.ofNullable(outage);
    }

    /** Ends and refuses the connections that can use another node. */
    synchronized void beginOutage(String reason) {
        outage = reason;
        for (AdmittedConnection connection : connections) {
            if (connection.login().credential() == null) {
                connection.dismiss(new Refusal(ConnectionError.CONNECTION_FORCED, reason));
            }
        }
    }

    void endOutage() {
        outage = null;
    }

    /** Admits no more connections. */
    synchronized void beginClosing() {
        closing = true;
    }

    static Refusal shutdown() {
        return new Refusal(ConnectionError.CONNECTION_FORCED, "The server is closing: connect to another node");
    }

    private synchronized void revoked(LocalLogin credential) {
        for (AdmittedConnection connection : connections) {
            if (credential.equals(connection.login().credential())) {
                connection.dismiss(revocation());
            }
        }
    }

    private static Refusal revocation() {
        return new Refusal(ConnectionError.CONNECTION_FORCED, "The connection's local login has been revoked");
    }
}
