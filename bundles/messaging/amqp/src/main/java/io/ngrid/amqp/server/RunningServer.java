package io.ngrid.amqp.server;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.LocalLogin;
import io.ngrid.amqp.settings.AmqpSettings;
import io.ngrid.api.ClientConnection;
import io.ngrid.api.ClientGateway.Counter;
import io.ngrid.api.NGridException;
import io.ngrid.api.NGridNode;
import io.ngrid.spi.callback.TaskTimer;
import io.ngrid.spi.callback.Uninterruptibly;
import io.ngrid.spi.gateway.GatewayHealth;
import io.ngrid.spi.gateway.Policies;
import io.ngrid.spi.gateway.PolicyHolder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import shaded.io.ngrid.amqp.netty.util.NetUtil;

/** Owns a server's threads and ports. */
final class RunningServer implements AmqpServer, GatewayHealth, PolicyHolder.Mutable {
    private static final Duration MAINTENANCE_INTERVAL = Duration.ofSeconds(1);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

    private final ServerContext context;
    private final ServerThreads threads = new ServerThreads();
    private final EventLoops loops = new EventLoops(threads);
    private final TaskTimer maintenance = new TaskTimer("ngrid-amqp-port");
    private final TaskTimer loginChecks = new TaskTimer("ngrid-amqp-login-check");
    private final UserRealm users;
    private final @Nullable PublicPort publicPort;
    private volatile @Nullable Listener localPort;

    private RunningServer(AmqpConfig config, Backend backend) {
        context = new ServerContext(config, backend);
        users = new UserRealm(config, context.events().loginFailures(), threads.factory("login"));
        publicPort = config.get(AmqpSettings.PORT) == AmqpConfig.OFF ? null : new PublicPort(context, loops, users);
    }

    static RunningServer start(AmqpConfig config, Backend backend) {
        RunningServer server = new RunningServer(config, backend);
        PublicPort port = server.publicPort;
        if (port != null) {
            port.maintain();
            server.maintenance.repeat(MAINTENANCE_INTERVAL.toNanos(), port::maintain);
            server.maintenance.repeat(MAINTENANCE_INTERVAL.toNanos(), new OutageWatch(server.context));
        }
        if (!config.get(AmqpSettings.LOGIN_CHECK_INTERVAL).isZero()) {
            LoginChecks checks = new LoginChecks(server.context, server.users);
            server.loginChecks.repeat(checks.tick().toNanos(), checks);
        }
        CallerThreads.clean();
        return server;
    }

    ServerContext context() {
        return context;
    }

    @Override
    public int port() {
        return publicPort == null ? -1 : publicPort.port();
    }

    @Override
    public void bind(NGridNode node) {
        context.backend().bind(node);
    }

    @Override
    public void unbind(NGridNode node) {
        context.backend().unbind(node);
    }

    @Override
    public void updateAccess(AmqpConfig config) {
        context.updateAccess(config);
    }

    @Override
    public Policies policies() {
        return context.policies();
    }

    @Override
    public void replace(Policies policies) {
        context.replace(policies);
    }

    @Override
    public synchronized LocalLogin issueLogin(String user, Set<String> roles) {
        if (context.isClosing()) {
            throw new NGridException("The AMQP server is closed");
        }
        Listener listener = localPort;
        if (listener == null) {
            try {
                InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
                listener = Listener.open(anyPort, context, loops, this::localLogin, null);
            } catch (IOException e) {
                throw new NGridException("The AMQP server cannot open a loopback port: " + e.getMessage(), e);
            }
            localPort = listener;
        }
        return context.localRealm().issue("amqp://" + describe(listener), user, roles);
    }

    /** An application may pass its own user to the connection factory that uses the local port. */
    private CompletableFuture<Optional<Login>> localLogin(String user, String password) {
        Optional<Login> issued = context.localRealm().login(user, password);
        return issued.isPresent() ? CompletableFuture.completedFuture(issued) : users.login(user, password);
    }

    private static String describe(Listener listener) {
        InetSocketAddress address = listener.address();
        return NetUtil.toSocketAddressString(NetUtil.toAddressString(address.getAddress()), address.getPort());
    }

    @Override
    public String protocol() {
        return "amqp";
    }

    @Override
    public String endpoint() {
        Listener local = localPort;
        return publicPort != null ? publicPort.endpoint() : local != null ? describe(local) : "off";
    }

    @Override
    public boolean isTls() {
        return publicPort != null
                && context.config().get(AmqpSettings.TLS_CERTIFICATE).isPresent();
    }

    @Override
    public Optional<String> problem() {
        return publicPort == null ? Optional.empty() : publicPort.problem().or(context::outage);
    }

    @Override
    public Report health() {
        return new Report(
                context.warnings(),
                publicPort == null ? 0 : publicPort.certificateExpiryMillis(),
                context.events().missed().count());
    }

    @Override
    public long count(Counter counter) {
        return context.events().count(counter);
    }

    @Override
    public List<ClientConnection> connections() {
        return context.connections().stream()
                .filter(connection -> connection.view().isShown())
                .<ClientConnection>map(AdmittedConnection::view)
                .sorted(Comparator.comparingLong(ClientConnection::id))
                .toList();
    }

    @Override
    public synchronized void close() {
        if (context.isClosing()) {
            return;
        }
        context.beginClosing();
        try {
            if (publicPort != null) {
                publicPort.close();
            }
            Listener local = localPort;
            if (local != null) {
                local.close();
            }
            dismissConnections();
            context.backend().close();
        } finally {
            maintenance.close();
            loginChecks.close();
            users.shutdown();
            loops.shutdown();
            threads.join(CLOSE_TIMEOUT);
            CallerThreads.clean();
        }
    }

    /** If the cluster does not respond in time, the leases of what the clients have held expire instead. */
    private void dismissConnections() {
        List<AdmittedConnection> open = context.connections();
        open.forEach(connection -> connection.dismiss(ServerContext.shutdown()));
        CountDownLatch remaining = new CountDownLatch(open.size());
        for (AdmittedConnection connection : open) {
            var _ = connection.finished().thenRun(remaining::countDown);
        }
        Uninterruptibly.until(
                System.nanoTime() + CLOSE_TIMEOUT.toNanos(), nanos -> remaining.await(nanos, TimeUnit.NANOSECONDS));
    }
}
