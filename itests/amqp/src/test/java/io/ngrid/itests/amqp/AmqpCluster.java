package io.ngrid.itests.amqp;

import static org.awaitility.Awaitility.await;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.Authenticator;
import io.ngrid.amqp.server.AmqpServers;
import io.ngrid.api.NGridNode;
import io.ngrid.node.NGridNodes;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** Three nodes in this process, each with an AMQP server. */
final class AmqpCluster implements AutoCloseable {
    static final int NODES = 3;
    static final String USER = "tester";
    static final String PASSWORD = "secret";
    static final Authenticator LOGIN = Authenticator.of(USER, PASSWORD, "admin");

    private final List<NGridNode> nodes = new ArrayList<>();
    private final List<AmqpServer> servers = new ArrayList<>();
    private final List<AtomicInteger> logins = new ArrayList<>();
    private final ServerCertificate certificate;

    AmqpCluster(Path directory) {
        this(directory, null);
    }

    /** Uses TLS, unless the certificate is null. */
    AmqpCluster(Path directory, ServerCertificate certificate) {
        this.certificate = certificate;
        int[] ports = Ports.free(NODES);
        String[] peers =
                Arrays.stream(ports).mapToObj(port -> "127.0.0.1:" + port).toArray(String[]::new);
        for (int i = 0; i < NODES; i++) {
            String id = "node-" + (i + 1);
            NGridNode node = NGridNodes.start(Timeouts.config()
                    .nodeId(id)
                    .port(ports[i])
                    .peers(peers)
                    .dataDirectory(directory.resolve(id))
                    .build());
            nodes.add(node);
            AtomicInteger count = new AtomicInteger();
            logins.add(count);
            Authenticator counting = (user, password) -> {
                count.incrementAndGet();
                return LOGIN.authenticate(user, password);
            };
            AmqpConfig.Builder config = AmqpConfig.builder().port(0).authenticator(counting);
            if (certificate != null) {
                config.tlsCertificate(certificate.keyStore()).tlsPasswordFile(certificate.passwordFile());
            }
            servers.add(AmqpServers.start(node, config.build()));
        }
        await().until(() -> nodes.stream().allMatch(NGridNode::canServe));
    }

    /** The last node, which is the last choice of clients. */
    NGridNode node() {
        return nodes.get(NODES - 1);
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
        String jms = Example.page(Example.CLIENTS).replaceAll("(?s).*export NGRID_JMS=\"([^\"]+)\".*", "$1");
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
        nodes.forEach(NGridNode::close);
    }
}
