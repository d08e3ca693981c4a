package io.ngrid.jms.provider;

import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.qpid.jms.meta.JmsConnectionInfo;
import org.apache.qpid.jms.provider.ProviderException;
import org.apache.qpid.jms.provider.ProviderFutureFactory;
import org.apache.qpid.jms.provider.exceptions.ProviderClosedException;
import org.apache.qpid.jms.provider.exceptions.ProviderConnectionSecuritySaslException;
import org.apache.qpid.jms.provider.exceptions.ProviderIOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the physical connections of one provider, one at a time, and logs why attempts fail. Thread-safe. */
final class Dialer {
    private static final Logger LOG = LoggerFactory.getLogger(NGridProvider.class);

    /** A server delays the answer to a failed login by a second, and a new JVM needs time to load its classes. */
    private static final Duration PROMPT_ANSWER = Duration.ofSeconds(5);

    private static final Duration WARN_INTERVAL = Duration.ofMinutes(1);

    private final Map<String, String> options;
    private final Map<URI, InetAddress> working;

    /** The IP address of each server at which this provider has last logged in. */
    private final Map<URI, InetAddress> used = new ConcurrentHashMap<>();

    /** Completes with the refusal of the login, or with null after a login or a failed attempt at every server. */
    private final CompletableFuture<@Nullable ProviderException> firstRound = new CompletableFuture<>();

    private final AtomicInteger untried;

    /** A provider without fixed servers follows the one in its container, whose restarts are no reason for a warning. */
    private final boolean isRemote;

    /** The latest cause for each address that has failed since the last connection. Guarded by this, like the next field. */
    private final Map<String, String> causes = new LinkedHashMap<>();

    private long warningDueNanos;

    private volatile @Nullable JmsConnectionInfo info;
    private volatile boolean closed;

    /** @param working the IP address of each server that has last opened a connection. A factory's providers share this map */
    Dialer(int servers, Map<String, String> options, Map<URI, InetAddress> working) {
        this.untried = new AtomicInteger(servers);
        this.isRemote = servers > 0;
        this.options = options;
        this.working = working;
    }

    void start(JmsConnectionInfo connection) {
        info = connection;
    }

    /** Blocks briefly, and returns the refusal of the login if a server has answered with one. */
    @Nullable
    ProviderException awaitLogin() {
        try {
            return firstRound.get(PROMPT_ANSWER.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        } catch (TimeoutException | ExecutionException e) {
            return null;
        }
    }

    /** Blocks until it has logged in at one of a server's IP addresses. */
    PhysicalConnection connect(URI server, ProviderFutureFactory futures) throws ProviderException {
        try {
            PhysicalConnection connection = tryAddresses(server, futures);
            firstRound.complete(null);
            return connection;
        } catch (ProviderException e) {
            if (isRefusedLogin(e) || untried.decrementAndGet() <= 0) {
                firstRound.complete(isRefusedLogin(e) ? e : null);
            }
            throw e;
        }
    }

    private PhysicalConnection tryAddresses(URI server, ProviderFutureFactory futures) throws ProviderException {
        ProviderException failure = new ProviderClosedException("The connection is closed");
        for (InetAddress ip : resolve(server)) {
            if (closed || isRefusedLogin(failure)) {
                break;
            }
            PhysicalConnection connection = PhysicalConnection.to(server, ip, options, futures);
            try {
                connection.connect(Objects.requireNonNull(info));
                used.put(server, ip);
                return connection;
            } catch (ProviderException e) {
                connection.close();
                failure = e;
                failed(
                        server.getHost().contains(ip.getHostAddress())
                                ? server.toString()
                                : server + " at " + ip.getHostAddress(),
                        e);
            }
        }
        throw failure;
    }

    /** The address that was used last comes last, because its node may accept logins although it cannot serve. */
    private List<InetAddress> resolve(URI server) throws ProviderException {
        try {
            List<InetAddress> all = Arrays.asList(InetAddress.getAllByName(server.getHost()));
            int first = used.containsKey(server)
                    ? all.indexOf(used.get(server)) + 1
                    : Math.max(0, all.indexOf(working.get(server)));
            Collections.rotate(all, -first);
            return all;
        } catch (UnknownHostException e) {
            ProviderException failure = new ProviderIOException("The host is unknown: " + e.getMessage(), e);
            failed(server.toString(), failure);
            throw failure;
        }
    }

    static boolean isRefusedLogin(ProviderException failure) {
        return failure instanceof ProviderConnectionSecuritySaslException login && !login.isSysTempFailure();
    }

    /** Logs the first failure of each address, and the latest causes at intervals while no attempt succeeds. */
    synchronized void failed(String address, ProviderException failure) {
        long now = System.nanoTime();
        if (causes.isEmpty()) {
            warningDueNanos = now + WARN_INTERVAL.toNanos();
        }
        String cause = String.valueOf(failure.getMessage()).replaceAll("\\p{Cntrl}", " ");
        if (causes.put(address, cause) == null && isRemote) {
            LOG.warn("Cannot connect to {}: {}", address, cause);
        }
        if (now - warningDueNanos >= 0) {
            warningDueNanos = now + WARN_INTERVAL.toNanos();
            LOG.warn(
                    "No node of NGrid accepts the connection, and its calls are waiting. The latest causes are {}",
                    causes);
        }
    }

    /** Notes that a server has opened the connection. */
    synchronized void opened(URI server) {
        causes.clear();
        working.put(server, Objects.requireNonNull(used.get(server)));
    }

    /** Prevents further attempts. */
    void close() {
        closed = true;
    }
}
