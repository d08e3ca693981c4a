package io.ngrid.jms;

import io.ngrid.api.NodeClosedException;
import jakarta.jms.JMSException;
import java.net.URI;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import org.apache.qpid.jms.provider.failover.FailoverProvider;
import org.jspecify.annotations.Nullable;

/**
 * The address and the credential of this container's AMQP server, which change whenever it starts. Connections know only
 * the address of a running server, so the credential never reaches a process that has taken over an old port.
 * Thread-safe.
 */
final class LocalServer {
    /** How long a new connection waits for a server. */
    static final Duration WAIT = Duration.ofSeconds(30);

    private final Set<FailoverProvider> providers = new HashSet<>();
    private @Nullable URI address;
    private String user = "";
    private String password = "";
    private volatile BiPredicate<String, String> passwordCheck = (name, secret) -> true;

    /** Directs all connections to a server, given as {@code amqp://USER:PASSWORD@HOST:PORT}. */
    synchronized void started(URI login, BiPredicate<String, String> check) {
        passwordCheck = check;
        stopped();
        String[] credential = login.getUserInfo().split(":", 2);
        user = credential[0];
        password = credential[1];

        URI current = URI.create("amqp://" + login.getHost() + ":" + login.getPort());
        address = current;
        providers.forEach(provider -> provider.add(current));
        notifyAll();
    }

    synchronized void awaitRunning() throws JMSException {
        long deadline = System.nanoTime() + WAIT.toNanos();
        try {
            while (address == null) {
                long left = deadline - System.nanoTime();
                if (left <= 0) {
                    JMSException absent = new JMSException("NGrid's AMQP server has not started within "
                            + WAIT.toSeconds() + " s. Check ngrid:status and the state of the bundle io.ngrid.amqp.");
                    absent.initCause(new NodeClosedException("the AMQP server is not running"));
                    throw absent;
                }
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new JMSException("The thread was interrupted while it waited for NGrid's AMQP server.");
        }
    }

    synchronized void stopped() {
        URI previous = address;
        if (previous != null) {
            providers.forEach(provider -> provider.remove(previous));
            address = null;
        }
    }

    /** Returns whether the server is running. */
    synchronized boolean add(FailoverProvider provider) {
        providers.add(provider);
        if (address != null) {
            provider.add(address);
        }
        return address != null;
    }

    synchronized void remove(FailoverProvider provider) {
        providers.remove(provider);
    }

    /** Asks the realm whether a login is still valid, and blocks for that. */
    boolean accepts(String name, String secret) {
        return passwordCheck.test(name, secret);
    }

    synchronized String user() {
        return user;
    }

    synchronized String password() {
        return password;
    }
}
