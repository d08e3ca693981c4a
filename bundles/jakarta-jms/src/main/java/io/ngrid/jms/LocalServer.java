package io.ngrid.jms;

import java.net.URI;
import java.util.HashSet;
import java.util.Set;
import org.apache.qpid.jms.provider.failover.FailoverProvider;
import org.jspecify.annotations.Nullable;

/**
 * The address and the credential of this container's AMQP server, which change whenever it starts. Connections know only
 * the address of a running server, so the credential never reaches a process that has taken over an old port.
 * Thread-safe.
 */
final class LocalServer {
    private final Set<FailoverProvider> providers = new HashSet<>();
    private @Nullable URI address;
    private String user = "";
    private String password = "";

    /** Directs all connections to a server, given as {@code amqp://USER:PASSWORD@HOST:PORT}. */
    synchronized void started(URI login) {
        stopped();
        String[] credential = login.getUserInfo().split(":", 2);
        user = credential[0];
        password = credential[1];
        // The bundle does not contain Netty's native transports.
        URI current = URI.create("amqp://" + login.getHost() + ":" + login.getPort()
                + "?transport.useEpoll=false&transport.useKQueue=false&amqp.saslMechanisms=PLAIN");
        address = current;
        providers.forEach(provider -> provider.add(current));
    }

    synchronized void stopped() {
        URI previous = address;
        if (previous != null) {
            providers.forEach(provider -> provider.remove(previous));
            address = null;
        }
    }

    synchronized void add(FailoverProvider provider) {
        providers.add(provider);
        if (address != null) {
            provider.add(address);
        }
    }

    synchronized void remove(FailoverProvider provider) {
        providers.remove(provider);
    }

    synchronized String user() {
        return user;
    }

    synchronized String password() {
        return password;
    }
}
