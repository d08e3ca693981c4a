package io.ngrid.itests.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.Authenticator;
import io.ngrid.amqp.server.AmqpServers;
import io.ngrid.api.ClientConnection;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.jms.client.NGridInitialContextFactory;
import io.ngrid.node.NGridNodes;
import jakarta.jms.ConnectionFactory;
import java.nio.file.Path;
import java.util.Properties;
import javax.naming.Context;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.core.JmsTemplate;

/** Spring's caching factory around a factory from JNDI that has a client ID. */
class SpringClientIdTest {
    @Test
    @SuppressWarnings("BanJNDI") // the name is a constant of a local context
    void theClientIdOfSpringReplacesThatOfJndi(@TempDir Path directory) throws Exception {
        try (NGridNode node = NGridNodes.start(NGridConfig.builder()
                        .nodeId("node-1")
                        .host("127.0.0.1")
                        .port(0)
                        .dataDirectory(directory)
                        .build());
                AmqpServer server = AmqpServers.start(
                        node,
                        AmqpConfig.builder()
                                .port(0)
                                .authenticator(Authenticator.of("app", "secret", "admin"))
                                .build())) {
            Properties file = new Properties();
            file.put(Context.PROVIDER_URL, "amqp://127.0.0.1:" + server.port());
            file.put(Context.SECURITY_PRINCIPAL, "app");
            file.put(Context.SECURITY_CREDENTIALS, "secret");
            file.put("clientID", "jndi");
            ConnectionFactory factory = (ConnectionFactory)
                    new NGridInitialContextFactory().getInitialContext(file).lookup("ConnectionFactory");
            CachingConnectionFactory plain = new CachingConnectionFactory(factory);
            CachingConnectionFactory named = new CachingConnectionFactory(factory);
            named.setClientId("spring");
            try {
                new JmsTemplate(plain).convertAndSend("letters", "first");
                new JmsTemplate(named).convertAndSend("letters", "second");

                assertThat(server.connections())
                        .extracting(ClientConnection::clientId)
                        .containsExactlyInAnyOrder("jndi", "spring");
            } finally {
                plain.destroy();
                named.destroy();
            }
        }
    }
}
