package io.ngrid.amqp.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.api.ClientConnection;
import io.ngrid.jms.client.NGridConnectionFactory;
import io.ngrid.jms.client.NGridInitialContextFactory;
import jakarta.jms.Connection;
import jakarta.jms.IllegalStateException;
import jakarta.jms.IllegalStateRuntimeException;
import jakarta.jms.InvalidClientIDException;
import jakarta.jms.InvalidClientIDRuntimeException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Topic;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import javax.naming.Context;
import javax.naming.NamingException;
import javax.naming.spi.NamingManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.messaginghub.pooled.jms.JmsPoolConnectionFactory;

/** The client ID of a JNDI property is a default, and that of the option {@code jms.clientID} is fixed. */
class JndiClientIdTest extends LinksFixture {
    @Override
    AmqpCluster start(Path directory) {
        return AmqpCluster.start(directory, 1);
    }

    private NGridConnectionFactory factory() throws NamingException {
        return factory("clientID", "");
    }

    @SuppressWarnings("BanJNDI") // the name is a constant of a local context
    private NGridConnectionFactory factory(String key, String options) throws NamingException {
        Properties file = new Properties();
        file.put(Context.PROVIDER_URL, cluster.uri(1) + options);
        file.put(Context.SECURITY_PRINCIPAL, AmqpCluster.USER);
        file.put(Context.SECURITY_CREDENTIALS, AmqpCluster.PASSWORD);
        file.put(key, name);
        return (NGridConnectionFactory)
                new NGridInitialContextFactory().getInitialContext(file).lookup("ConnectionFactory");
    }

    private List<String> idsOnTheServer() {
        return cluster.server(1).connections().stream()
                .map(ClientConnection::clientId)
                .toList();
    }

    private void assertIsReplaceable(Connection connection, String id) throws JMSException {
        try (connection) {
            assertThat(connection.getClientID()).isEqualTo(name);
            connection.setClientID(id);
            connection.start();
            assertThat(connection.getClientID()).isEqualTo(id);
            assertThat(idsOnTheServer()).contains(id);
            assertThatThrownBy(() -> connection.setClientID("again")).isInstanceOf(IllegalStateException.class);
        }
    }

    private void assertIsFixed(NGridConnectionFactory factory, String id) throws JMSException {
        try (Connection connection = factory.createConnection()) {
            assertThatThrownBy(() -> connection.setClientID("other")).isInstanceOf(IllegalStateException.class);
            assertThat(connection.getClientID()).isEqualTo(id);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "clientID",
                "connection.ConnectionFactory.clientID",
                "property.connectionfactory.ConnectionFactory.ClientID",
                "default.connectionfactory.clientID"
            })
    void setClientIdReplacesEachProperty(String key) throws Exception {
        assertIsReplaceable(factory(key, "").createConnection(), name);
        assertIsReplaceable(factory(key, "?jms.closeTimeout=9000").createConnection(), "other");
    }

    @Test
    void eachKindOfConnectionTakesItsOwnIdWhileTheDefaultIsInUse() throws Exception {
        NGridConnectionFactory factory = factory();
        try (Connection holder = factory.createConnection()) {
            holder.start();
            assertThat(idsOnTheServer()).contains(name);
            assertIsReplaceable(factory.createConnection(), "plain");
            assertIsReplaceable(factory.createQueueConnection(), "queue");
            assertIsReplaceable(factory.createTopicConnection(), "topic");
            try (JMSContext context = factory.createContext()) {
                assertThat(context.getClientID()).isEqualTo(name);
                context.setClientID("context");
                assertThat(context.getClientID()).isEqualTo("context");
                assertThat(idsOnTheServer()).contains("context");
            }
        }
    }

    @Test
    void theFirstUseFixesTheDefault() throws Exception {
        try (Connection connection = factory().createConnection()) {
            assertThatThrownBy(() -> connection.setClientID("")).isInstanceOf(InvalidClientIDException.class);
            connection.createSession().close();
            assertThatThrownBy(() -> connection.setClientID("late")).isInstanceOf(IllegalStateException.class);
            assertThat(connection.getClientID()).isEqualTo(name);
        }
        try (JMSContext context = factory().createContext();
                JMSContext sibling = context.createContext(JMSContext.AUTO_ACKNOWLEDGE)) {
            sibling.start();
            assertThatThrownBy(() -> context.setClientID("late")).isInstanceOf(IllegalStateRuntimeException.class);
            assertThat(context.getClientID()).isEqualTo(name);
        }
    }

    @Test
    void theDefaultSelectsTheSubscriptionOfAFixedId() throws Exception {
        Topic topic;
        try (JMSContext context = factory("clientID", "?jms.clientID=" + name).createContext()) {
            topic = context.createTopic(name);
            context.createDurableConsumer(topic, "audit").close();
            context.createProducer().send(topic, "kept");
        }
        try (JMSContext context = factory().createContext()) {
            assertThat(context.createDurableConsumer(topic, "audit").receiveBody(String.class, HANG))
                    .isEqualTo("kept");
        }
    }

    @Test
    void aSecondConnectionWithTheDefaultIsRefused() throws Exception {
        // Each attempt waits for the ID to become free.
        NGridConnectionFactory factory = factory("clientID", "?failover.startupMaxReconnectAttempts=1");
        try (Connection first = factory.createConnection();
                Connection second = factory.createConnection();
                JMSContext third = factory.createContext()) {
            first.setClientID(name);
            assertThatThrownBy(second::start).isInstanceOf(InvalidClientIDException.class);
            assertThatThrownBy(third::createProducer).isInstanceOf(InvalidClientIDRuntimeException.class);
            assertThatThrownBy(second::createSession).isInstanceOf(JMSException.class);
            first.createSession().close();
        }
    }

    @Test
    void theOptionOfTheAddressesStaysFixed() throws Exception {
        assertIsFixed(factory("clientID", "?jms.clientID=own"), "own");
        assertIsFixed(factory("clientID", "?jms.clientID=" + name), name);

        NGridConnectionFactory changed = factory();
        changed.setAddresses(cluster.uri(1) + "?jms.clientID=changed");
        assertIsFixed(changed, "changed");
    }

    @Test
    void aStoredFactoryKeepsTheKindOfItsId() throws Exception {
        for (NGridConnectionFactory copy : copies(factory())) {
            assertIsReplaceable(copy.createConnection(), "other");
        }
        for (NGridConnectionFactory copy : copies(factory("clientID", "?jms.clientID=own"))) {
            assertIsFixed(copy, "own");
        }
    }

    private static List<NGridConnectionFactory> copies(NGridConnectionFactory factory) throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(factory);
        }
        return List.of(
                (NGridConnectionFactory)
                        new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject(),
                (NGridConnectionFactory) NamingManager.getObjectInstance(factory.getReference(), null, null, null));
    }

    @Test
    void aPoolCanReplaceTheDefault() throws Exception {
        JmsPoolConnectionFactory pool = new JmsPoolConnectionFactory();
        pool.setConnectionFactory(factory());
        try (Connection connection = pool.createConnection()) {
            connection.setClientID("pooled");
            connection.start();
            assertThat(idsOnTheServer()).contains("pooled").doesNotContain(name);
        } finally {
            pool.stop();
        }
    }

    @Test
    void aReconnectionKeepsTheId() throws Exception {
        try (JMSContext byDefault = factory().createContext();
                JMSContext replaced = factory().createContext()) {
            replaced.setClientID("replaced");
            Topic topic = byDefault.createTopic(name);
            List<JMSConsumer> subscribers = List.of(
                    byDefault.createDurableConsumer(topic, "audit"), replaced.createDurableConsumer(topic, "audit"));

            cluster.restartServer(1);

            await().untilAsserted(() -> assertThat(idsOnTheServer()).contains(name, "replaced"));
            byDefault.createProducer().send(topic, "after");
            for (JMSConsumer subscriber : subscribers) {
                assertThat(subscriber.receiveBody(String.class, HANG)).isEqualTo("after");
            }
        }
    }
}
