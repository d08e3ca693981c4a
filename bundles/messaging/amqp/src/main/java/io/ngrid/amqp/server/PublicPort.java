package io.ngrid.amqp.server;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.settings.AmqpSettings;
import io.ngrid.api.Printable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import shaded.io.ngrid.amqp.netty.util.NetUtil;

/** Keeps the configured port open: it retries a port that cannot be opened, and reloads renewed TLS files. */
final class PublicPort {
    private static final Logger LOG = LoggerFactory.getLogger(AmqpServer.class);

    private final ServerContext server;
    private final AmqpConfig config;
    private final EventLoops loops;
    private final Realm realm;
    private volatile @Nullable ServerTls tls;
    private volatile @Nullable Listener listener;
    private volatile @Nullable String problem;
    private volatile int port = -1;
    private boolean closed;

    PublicPort(ServerContext server, EventLoops loops, Realm realm) {
        this.server = server;
        this.config = server.config();
        this.loops = loops;
        this.realm = realm;
    }

    int port() {
        return port;
    }

    String endpoint() {
        return NetUtil.toSocketAddressString(
                config.get(AmqpSettings.HOST), port > 0 ? port : config.get(AmqpSettings.PORT));
    }

    Optional<String> problem() {
        return Optional.ofNullable(problem).or(this::refusedCertificate);
    }

    private Optional<String> refusedCertificate() {
        return Optional.ofNullable(tls)
                .map(current -> current.loader().refusal())
                .filter(reason -> !reason.isEmpty())
                .map(reason -> "The AMQP server keeps its previous certificate: " + reason);
    }

    /** In epoch milliseconds; 0 while no certificate is loaded. */
    long certificateExpiryMillis() {
        ServerTls current = tls;
        return current == null ? 0 : current.loader().credentials().expires().toEpochMilli();
    }

    /** Blocks for files and name resolution. */
    synchronized void maintain() {
        if (closed) {
            return;
        }
        try {
            if (tls != null) {
                tls.loader().refresh();
            } else if (config.get(AmqpSettings.TLS_CERTIFICATE).isPresent()) {
                tls = ServerTls.load(config);
            }
            if (listener == null) {
                Listener opened = Listener.open(resolve(), server, loops, realm, tls);
                listener = opened;
                problem = null;
                port = opened.address().getPort();
                LOG.info("The AMQP server listens on {} {} TLS", endpoint(), tls == null ? "without" : "with");
            }
            problem = null;
        } catch (IOException | RuntimeException e) {
            String text = Printable.message(
                    listener == null
                            ? "The AMQP server cannot listen on " + endpoint() + ", and keeps trying: " + e.getMessage()
                            : "The AMQP server keeps its previous certificate: " + e.getMessage());
            if (!text.equals(problem)) {
                LOG.warn("{}", text);
            }
            problem = text;
        }
    }

    private InetSocketAddress resolve() throws IOException {
        InetAddress address = InetAddress.getByName(config.get(AmqpSettings.HOST));
        if (!address.isLoopbackAddress() && tls == null && !config.get(AmqpSettings.INSECURE)) {
            throw new IOException("an address beyond loopback requires tls.certificate, or insecure = true");
        }
        return new InetSocketAddress(address, config.get(AmqpSettings.PORT));
    }

    synchronized void close() {
        closed = true;
        Listener open = listener;
        if (open != null) {
            open.close();
        }
    }
}
