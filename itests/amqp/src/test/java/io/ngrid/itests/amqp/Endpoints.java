package io.ngrid.itests.amqp;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.Authenticator;
import io.ngrid.amqp.server.AmqpServers;
import io.ngrid.api.NGridNode;
import io.ngrid.node.NGridNodes;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** The AMQP servers of a {@link TestCluster} of three nodes, as other projects' clients address them. */
final class Endpoints implements AutoCloseable {
    static final int NODES = 3;
    static final String USER = "tester";
    static final String PASSWORD = "secret";
    static final Authenticator LOGIN = Authenticator.of(USER, PASSWORD, "admin");

    private final TestCluster nodes;
    private final List<AmqpServer> servers = new ArrayList<>();
    private final List<AtomicInteger> logins = new ArrayList<>();
    private final ServerCertificate certificate;

    Endpoints(Path directory) {
        this(directory, null);
    }

    /** Uses TLS, unless the certificate is null. */
    Endpoints(Path directory, ServerCertificate certificate) {
        this.certificate = certificate;
        nodes = new TestCluster(directory, NODES, NGridNodes::start).start().awaitReady();
        for (NGridNode node : nodes.all()) {
            AtomicInteger count = new AtomicInteger();
            logins.add(count);
            Authenticator counting = (user, password) -> {
                count.incrementAndGet();
                return LOGIN.authenticate(user, password);
            };
            AmqpConfig.Builder config = AmqpConfig.builder().port(0).authenticator(counting);
            if (certificate != null) {
                config.settings(Map.of(
                        "tls.certificate",
                        certificate.keyStore().toString(),
                        "tls.password.file",
                        certificate.passwordFile().toString()));
            }
            servers.add(AmqpServers.start(node, config.build()));
        }
    }

    /** The last node, which is the last choice of clients. */
    NGridNode node() {
        return nodes.node(NODES);
    }

    List<String> addresses() {
        return servers.stream().map(server -> address(server.port())).toList();
    }

    private String address(int port) {
        return (certificate == null ? "amqp://127.0.0.1:" : "amqps://localhost:") + port;
    }

    /** The number of logins on each node. */
    List<Integer> logins() {
        return logins.stream().map(AtomicInteger::get).toList();
    }

    /** The variables that the manual's examples read. The first address refuses connections, like a node that is down. */
    Map<String, String> environment() throws IOException {
        String all = address(Ports.free(1)[0]) + "," + String.join(",", addresses());
        String jms = Example.page(Example.QPID_JMS).replaceAll("(?s).*export NGRID_JMS=\"([^\"]+)\".*", "$1");
        Map<String, String> environment = new HashMap<>(certificate == null ? Map.of() : certificate.trust());
        environment.put("NGRID_NODES", all);
        environment.put("NGRID_JMS", jms.replace("$NGRID_NODES", all));
        environment.put("NGRID_USER", USER);
        environment.put("NGRID_PASSWORD", PASSWORD);
        return environment;
    }

    @Override
    public void close() {
        servers.forEach(AmqpServer::close);
        nodes.close();
    }
}
