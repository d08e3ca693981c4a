package io.ngrid.amqp.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.api.ClientLink;
import io.ngrid.api.DistributedQueue;
import io.ngrid.jms.client.NGridConnectionFactory;
import io.ngrid.jms.client.NGridInitialContextFactory;
import io.ngrid.jms.client.NGridObjectFactory;
import io.ngrid.testkit.Ports;
import io.ngrid.testlog.LogCapture;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import javax.naming.CompositeName;
import javax.naming.ConfigurationException;
import javax.naming.Context;
import javax.naming.InitialContext;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;
import javax.naming.Reference;
import javax.naming.StringRefAddr;
import javax.naming.spi.NamingManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** NGrid's factory as containers and frameworks configure, store and observe it. */
class AdministeredFactoryTest extends LinksFixture {
    @Override
    AmqpCluster start(Path directory) {
        return AmqpCluster.start(directory, 1);
    }

    private NGridConnectionFactory bean() {
        NGridConnectionFactory factory = new NGridConnectionFactory();
        factory.setPassword(AmqpCluster.PASSWORD);
        factory.setUser(AmqpCluster.USER);
        factory.setAddresses(cluster.uri(1));
        return factory;
    }

    private void assertWorks(Object factory) {
        try (JMSContext context = ((ConnectionFactory) factory).createContext()) {
            context.createProducer().send(context.createQueue(name), "text");
            assertThat(context.createConsumer(context.createQueue(name)).receiveBody(String.class, HANG))
                    .isEqualTo("text");
        }
    }

    @Test
    void survivesSerializationAndAReference() throws Exception {
        NGridConnectionFactory factory = bean();
        assertWorks(factory);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(factory);
        }
        assertWorks(new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject());
        assertWorks(NamingManager.getObjectInstance(factory.getReference(), null, null, null));
        Reference foreign = factory.getReference();
        foreign.add(new StringRefAddr("clientID", "shop"));
        assertThatThrownBy(() -> NamingManager.getObjectInstance(foreign, null, null, null))
                .hasMessageContaining("jms.clientID");
        assertThatThrownBy(new NGridConnectionFactory()::createConnection).hasMessageContaining("property addresses");
    }

    @Test
    @SuppressWarnings("BanJNDI") // the names are constants of a local context
    void anInitialContextHasFactoriesAndDestinations() throws Exception {
        Properties file = new Properties();
        file.putAll(Map.of(
                Context.INITIAL_CONTEXT_FACTORY,
                NGridInitialContextFactory.class.getName(),
                Context.SECURITY_PRINCIPAL,
                AmqpCluster.USER,
                Context.SECURITY_CREDENTIALS,
                AmqpCluster.PASSWORD,
                "connectionFactory.jms/shop",
                cluster.uri(1),
                "topic.jms/news",
                "news "));
        Context context = new InitialContext(file);
        assertWorks(context.lookup("jms/shop"));
        assertThat(((Topic) context.lookup("jms/news")).getTopicName()).isEqualTo("news");
        assertThat(((Queue) context.lookup("dynamicQueues/a.b")).getQueueName()).isEqualTo("a.b");
        assertThat(((Topic) context.lookup("dynamicTopics/a.b")).getTopicName()).isEqualTo("a.b");
        for (String invalid : List.of("${NOT_SET_ANYWHERE}", "amqp://ann:secret@a")) {
            file.put(Context.PROVIDER_URL, invalid);
            assertThatThrownBy(() -> new InitialContext(file))
                    .hasMessageContaining(Context.PROVIDER_URL)
                    .hasMessageNotContaining("secret");
        }
    }

    private Context names(String... properties) throws NamingException {
        Properties file = new Properties();
        file.put(Context.PROVIDER_URL, cluster.uri(1));
        file.put(Context.SECURITY_PRINCIPAL, AmqpCluster.USER);
        file.put(Context.SECURITY_CREDENTIALS, AmqpCluster.PASSWORD);
        for (String property : properties) {
            String[] parts = property.split("=", 2);
            file.put(parts[0], parts[1]);
        }
        return new NGridInitialContextFactory().getInitialContext(file);
    }

    @SuppressWarnings("BanJNDI") // the names are constants of a local context
    private static Object lookUp(Context context, String name) throws NamingException {
        return context.lookup(name);
    }

    @Test
    void jndiReplacesEachVariableOrRefusesIt() throws Exception {
        String version = System.getProperty("java.version");
        System.setProperty("ngrid.test.empty", "");
        Map<String, String> expansions = Map.of(
                "${java.version}.orders.${java.version}",
                version + ".orders." + version,
                "${NOT_SET_ANYWHERE:-orders}",
                "orders",
                "${ngrid.test.empty:-orders}",
                "orders",
                "${java.version:-orders}",
                version,
                "$${java.version}",
                "${java.version}");
        for (var each : expansions.entrySet()) {
            assertThat(((Queue) lookUp(names("queue.q=" + each.getKey()), "q")).getQueueName())
                    .isEqualTo(each.getValue());
        }
        for (String invalid : List.of("a.${NOT_SET_ANYWHERE}", "${java.version", "${a b}", "${A:-${B}}")) {
            assertThatThrownBy(() -> names("topic.t=" + invalid))
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessageContaining("topic.t");
        }
        assertThat(lookUp(names(Context.SECURITY_CREDENTIALS + "=a${b}"), "ConnectionFactory"))
                .extracting("password")
                .isEqualTo("a${b}");
        Reference resource = new Reference(
                Queue.class.getName(),
                new StringRefAddr("physicalName", "${stage}.orders"),
                NGridObjectFactory.class.getName(),
                null);
        assertThatThrownBy(() -> NamingManager.getObjectInstance(resource, null, null, null))
                .hasMessageContaining("${stage}.orders");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "property.connectionfactory.shop.eu.clientID",
                "default.connectionFactory.clientID",
                "connection.shop.eu.clientID",
                "clientID"
            })
    void jndiAppliesAClientId(String key) throws Exception {
        Context names = names(
                "connectionfactory.shop=" + cluster.uri(1) + "?jms.clientID=own",
                "connectionfactory.shop.eu=" + cluster.uri(1),
                key + "=billing & more");
        for (var each : Map.of("shop", "own", "shop.eu", "billing & more").entrySet()) {
            try (Connection connection = ((ConnectionFactory) lookUp(names, each.getKey())).createConnection()) {
                assertThat(connection.getClientID()).isEqualTo(each.getValue());
            }
        }
    }

    @Test
    void jndiRefusesAnUnknownPropertyOfAFactory() {
        assertThatThrownBy(() -> names("property.connectionfactory.ConnectionFactory.clientName=billing"))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("clientName");
    }

    @Test
    void jndiPrefersTheOwnPropertiesOfAFactory() throws Exception {
        String own = "property.connectionfactory.";
        Context names = names(
                Context.SECURITY_PRINCIPAL + "=unknown",
                Context.SECURITY_CREDENTIALS + "=wrong",
                "clientID=common",
                own + "ConnectionFactory.username=" + AmqpCluster.USER,
                own + "ConnectionFactory.password=" + AmqpCluster.PASSWORD,
                own + "ConnectionFactory.ClientID=own",
                "connectionfactory.shop=" + cluster.uri(1) + "?jms.username=" + AmqpCluster.USER,
                own + "shop.password=" + AmqpCluster.PASSWORD,
                own + "shop.clientID=${NOT_SET_ANYWHERE:-}");
        try (Connection first = ((ConnectionFactory) lookUp(names, "ConnectionFactory")).createConnection();
                Connection second = ((ConnectionFactory) lookUp(names, "shop")).createConnection()) {
            assertThat(first.getClientID()).isEqualTo("own");
            assertThat(second.getClientID()).isNull();
        }
    }

    @Test
    void jndiReportsPropertiesThatWouldHaveNoEffect() throws Exception {
        assertThatThrownBy(() -> names("default.connectionfactory.remoteURI=amqp://other"))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("connectionfactory.NAME");
        try (LogCapture log = LogCapture.start()) {
            names("connection.mistyped.clientID=billing", "queue.news=a", "topic.news=b");
            assertThat(log.text())
                    .contains(
                            "connection.mistyped.clientID is ignored", "queue.news and topic.news bind the same name");
        }
    }

    @Test
    @SuppressWarnings("BanJNDI") // the names are constants of a local context
    void jndiFindsANameThatExtendsAnotherInEachForm() throws Exception {
        Context names = names("queue.jms/orders=all", "queue.jms/orders/eu=eu", "queue.j/a=all", "queue.j/a/b=eu");
        for (List<String> path : List.of(List.of("jms", "orders", "eu"), List.of("j", "a", "b"))) {
            Context folder = (Context) lookUp(names, path.get(0));
            assertThat(folder.getNameInNamespace()).isEqualTo(path.get(0));
            assertThat(((Queue) lookUp(folder, path.get(1))).getQueueName()).isEqualTo("all");
            assertThat(((Queue) lookUp(folder, path.get(1) + "/" + path.get(2))).getQueueName())
                    .isEqualTo("eu");
        }
        Queue dynamic = (Queue) names.lookup(new CompositeName("dynamicQueues").add("a/b"));
        assertThat(dynamic.getQueueName()).isEqualTo("a/b");
        assertThatThrownBy(() -> lookUp(names, "a:b")).isInstanceOf(NameNotFoundException.class);
    }

    @Test
    void jndiNeverReturnsTheDestinationOfAnotherName() throws Exception {
        Context names = names("queue.orders=orders", "queue.jms/orders=orders");
        for (String address : List.of("orders", "orders/eu", "orders/eu/1", "a/b", "a", "a:b")) {
            assertThat(((Queue) lookUp(names, "dynamicQueues/" + address)).getQueueName())
                    .isEqualTo(address);
            assertThat(((Topic) lookUp((Context) lookUp(names, "dynamicTopics"), address)).getTopicName())
                    .isEqualTo(address);
        }
        Context folder = (Context) lookUp(names, "jms");
        assertThat(((Queue) lookUp(folder, "orders")).getQueueName()).isEqualTo("orders");
        assertThatThrownBy(() -> lookUp(folder, "orders/eu")).isInstanceOf(NameNotFoundException.class);
        for (String unbound : List.of("orders/eu", "jms/orders/eu", "ConnectionFactory/eu")) {
            assertThatThrownBy(() -> lookUp(names, unbound)).isInstanceOf(NameNotFoundException.class);
        }
    }

    @Test
    void aConnectionConsumerNeedsAPool() throws Exception {
        Connection connection = cluster.ngrid(cluster.uri(1));
        Queue jobs = connection.createSession().createQueue(name);
        assertThatThrownBy(() -> connection.createConnectionConsumer(jobs, null, null, 1))
                .hasMessageContaining("needs a ServerSessionPool");
    }

    @Test
    void aRefusedConnectionConsumerCreatesNoSubscription() throws Exception {
        Connection connection = cluster.ngrid(cluster.uri(1));
        Session session = connection.createSession();
        Topic news = session.createTopic(name);

        assertThatThrownBy(() -> connection.createSharedDurableConnectionConsumer(news, name, null, null, 1))
                .hasMessageContaining("ServerSessionPool");
        assertThatThrownBy(() -> connection.createDurableConnectionConsumer(news, name, null, () -> null, 1))
                .isInstanceOf(jakarta.jms.IllegalStateException.class)
                .hasMessageContaining("clientID");

        assertThatThrownBy(() -> session.unsubscribe(name)).isInstanceOf(InvalidDestinationException.class);
    }

    @Test
    void aWrongPasswordFailsTheCreationAndAStoppedNodeDoesNot() throws Exception {
        NGridConnectionFactory factory = bean();
        assertWorks(factory);
        String stopped = "amqp://127.0.0.1:" + Ports.free(1)[0];
        factory.setAddresses(stopped + "," + cluster.uri(1));
        assertThatThrownBy(() -> factory.createConnection(AmqpCluster.USER, "mistyped"))
                .isInstanceOf(JMSSecurityException.class)
                .hasMessageNotContaining("mistyped");
        factory.setAddresses(stopped);
        factory.createConnection().close();
    }

    @Test
    void reportsWhetherItIsConnectedAndLogsWhyNot() throws Exception {
        NGridConnectionFactory factory = bean();
        factory.setAddresses(cluster.uri(1) + "?transport.trustStorePassword=" + AmqpCluster.PASSWORD);
        try (LogCapture log = LogCapture.start();
                Connection connection = factory.createConnection()) {
            assertThat(factory.isConnected()).isFalse();
            connection.start();
            assertThat(factory.isConnected()).isTrue();
            cluster.server(1).close();
            try {
                await().until(() -> log.text().contains("Cannot connect to " + cluster.uri(1) + ": "));
                assertThat(factory.isConnected()).isFalse();
            } finally {
                cluster.restartServer(1);
            }
            await().until(factory::isConnected);
            assertThat(log.text() + factory + connection).doesNotContain(AmqpCluster.PASSWORD);
        }
        assertThat(factory.isConnected()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCachedProducerWorksAgainWhenItsQueueIsRecreated(boolean failsOver) throws Exception {
        name += failsOver;
        queue();
        Session session = cluster.ngrid(cluster.uri(1)).createSession();
        MessageProducer cached = producer(session);
        for (String round : numbers(0, 2)) {
            cluster.node(1).deleteQueue(name, true);
            if (failsOver) {
                cluster.restartServer(1);
            }
            await().until(() -> links(1, ClientLink.Role.PRODUCER).isEmpty());
            assertThatThrownBy(() -> send(session, cached, List.of("refused")))
                    .isInstanceOf(InvalidDestinationException.class);
            DistributedQueue<String> recreated = queue();
            send(session, cached, List.of(round));
            assertThat(recreated).containsExactly(round);
        }
        cached.close();
        await().until(() -> links(1, ClientLink.Role.PRODUCER).isEmpty());
    }

    @Test
    void anAllowListMayHaveSpacesOrComeFromASystemProperty() throws Exception {
        String property = "org.apache.qpid.jms.deserialization.allow_list";
        List<Connection> connections = new ArrayList<>(
                List.of(cluster.ngrid(cluster.uri(1) + "?jms.deserializationPolicy.allowList=java.lang, java.io")));
        System.setProperty(property, "java.io");
        try {
            connections.add(cluster.ngrid(cluster.uri(1)));
        } finally {
            System.clearProperty(property);
        }
        for (Connection connection : connections) {
            try (Session session = connection.createSession()) {
                producer(session).send(session.createObjectMessage(new File("allowed")));
                assertThat(next(consumer(session)).getBody(File.class)).hasName("allowed");
            }
        }
    }

    @Test
    void whileItIsDisconnectedOnlyAnEmptyCommitReturns() throws Exception {
        queue().addAll(numbers(0, 5));
        NGridConnectionFactory factory = bean();
        try (JMSContext context = factory.createContext();
                JMSContext transacted = context.createContext(JMSContext.SESSION_TRANSACTED)) {
            Enumeration<?> browsed =
                    context.createBrowser(context.createQueue(name)).getEnumeration();
            var producer = transacted.createProducer();
            Set<String> texts = new TreeSet<>();
            Caller browser;
            Caller commit;
            cluster.server(1).close();
            try {
                await().until(() -> !factory.isConnected());
                transacted.commit();
                producer.send(transacted.createQueue(name), "dropped");
                commit = new Caller(transacted::commit).awaitBlocked();
                browser = new Caller(() -> {
                            while (browsed.hasMoreElements()) {
                                texts.add(text((Message) browsed.nextElement()));
                            }
                        })
                        .awaitBlocked();
            } finally {
                cluster.restartServer(1);
            }
            assertThat(commit.join()).hasMessageContaining("rolled back");
            assertThat(browser.join()).isNull();
            assertThat(texts).containsExactlyElementsOf(numbers(0, 5));
        }
    }
}
