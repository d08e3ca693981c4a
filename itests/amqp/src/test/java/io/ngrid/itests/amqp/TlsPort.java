package io.ngrid.itests.amqp;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.server.AmqpServers;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.gateway.GatewayHealth;
import io.ngrid.spi.view.NodeReport;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A running TLS port that uses the files {@code certificate}, {@code key}, {@code trusted} and {@code password} of a directory.
 *
 * @param refusals supplies the reason why the files are not in use, or an empty text
 */
record TlsPort(int number, Supplier<String> refusals, LongSupplier expiryMillis, Runnable stop)
        implements AutoCloseable {
    /** A node checks its files every ten election timeouts. As the only voter, it cannot lose an election. */
    private static final Duration ELECTION_TIMEOUT = Duration.ofMillis(100);

    static TlsPort ofNode(Path files) throws IOException {
        int port = Ports.free(1)[0];
        NGridNode node = NGridNodes.start(node(files, port)
                .tlsCertificate(files.resolve("certificate"))
                .tlsKey(files.resolve("key"))
                .tlsTrusted(files.resolve("trusted"))
                .tlsPasswordFile(files.resolve("password"))
                .build());
        NodeAdmin view = (NodeAdmin) node;
        return new TlsPort(
                port,
                () -> String.join("; ", view.refusedFiles()),
                () -> view.reports().stream()
                        .mapToLong(NodeReport::certificateExpiryMillis)
                        .sum(),
                node::close);
    }

    static TlsPort ofAmqp(Path files, boolean clientCertificates) throws IOException {
        AmqpConfig.Builder config = AmqpConfig.builder()
                .port(0)
                .authenticator(Endpoints.LOGIN)
                .settings(Map.of(
                        "tls.certificate",
                        files.resolve("certificate").toString(),
                        "tls.key",
                        files.resolve("key").toString(),
                        "tls.password.file",
                        files.resolve("password").toString()));
        if (clientCertificates) {
            config.settings(Map.of("tls.trusted", files.resolve("trusted").toString()));
        }
        NGridNode node = NGridNodes.start(node(files, Ports.free(1)[0]).build());
        AmqpServer server = AmqpServers.start(node, config.build());
        TlsPort port = new TlsPort(
                server.port(),
                () -> server.problem().orElse(""),
                () -> ((GatewayHealth) server).health().certificateExpiryMillis(),
                () -> {
                    server.close();
                    node.close();
                });
        if (server.port() < 0) { // unlike a node, the server starts and keeps trying
            try (port) {
                throw new IOException(port.refusal());
            }
        }
        return port;
    }

    private static NGridConfig.Builder node(Path files, int port) {
        return Timeouts.config()
                .electionTimeout(ELECTION_TIMEOUT)
                .heartbeat(ELECTION_TIMEOUT.dividedBy(5))
                .nodeId("node-1")
                .host("127.0.0.1")
                .port(port)
                .dataDirectory(files.resolve("data"));
    }

    String refusal() {
        return refusals.get();
    }

    Instant expiry() {
        return Instant.ofEpochMilli(expiryMillis.getAsLong());
    }

    @Override
    public void close() {
        stop.run();
    }
}
