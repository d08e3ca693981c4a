package io.ngrid.itests.amqp;

import io.ngrid.testkit.Ports;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Topic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.api.jms.ActiveMQJMSClient;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.security.CheckType;
import org.apache.activemq.artemis.core.security.Role;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.artemis.core.server.ActiveMQServers;
import org.apache.activemq.artemis.core.server.JournalType;
import org.apache.activemq.artemis.core.settings.impl.AddressSettings;
import org.apache.activemq.artemis.spi.core.security.ActiveMQSecurityManager;
import org.apache.activemq.broker.BrokerFilter;
import org.apache.activemq.broker.BrokerPlugin;
import org.apache.activemq.broker.BrokerService;
import org.apache.activemq.broker.ConnectionContext;
import org.apache.activemq.command.ActiveMQQueue;
import org.apache.activemq.command.ProducerInfo;
import org.apache.activemq.plugin.StatisticsBrokerPlugin;
import org.apache.activemq.transport.TransportFactory;
import org.apache.activemq.transport.amqp.AmqpTransportFactory;

/**
 * An embedded broker with an AMQP port.
 *
 * @param client a directory with the jars of its own client
 * @param factory the broker's own client, with its own protocol
 */
record OldBroker(
        int amqpPort,
        int ownPort,
        Path client,
        ConnectionFactory factory,
        ConnectionFactory compressing,
        Sizes sizes,
        AutoCloseable server)
        implements AutoCloseable {

    /** A queue that Artemis does not create for a client. */
    static final String MISSING = "missing";

    /** Artemis discards a message at its first failed delivery if its queue's name starts with this. */
    static final String FRAGILE = "fragile.";

    /** The user and password for a restricted broker. */
    static final String LOGIN = "old";

    /** Artemis keeps the dead letters of a queue whose name starts with this, in the queue {@code DLQ.NAME}. */
    static final String GUARDED = "guarded.";

    /** A queue whose name starts with this has a dead-letter address in Artemis, but no queue receives its messages. */
    static final String DANGLING = "dangling.";

    interface Sizes {
        /** The broker's count of the messages in a queue. */
        long of(String queue) throws Exception;
    }

    static OldBroker activeMq(Path directory) throws Exception {
        return activeMq(directory, "native", new StatisticsBrokerPlugin());
    }

    /** It refuses requests for statistics, and converts the messages of AMQP clients when it stores them. */
    static OldBroker restrictedActiveMq(Path directory) throws Exception {
        return activeMq(directory, "jms", next -> new BrokerFilter(next) {
            @Override
            public void addProducer(ConnectionContext context, ProducerInfo producer) throws Exception {
                if (producer.getDestination() instanceof Topic) {
                    throw new SecurityException("The user may not send to topics");
                }
                super.addProducer(context, producer);
            }
        });
    }

    private static OldBroker activeMq(Path directory, String transformer, BrokerPlugin... plugins) throws Exception {
        int[] ports = Ports.free(2);
        BrokerService broker = new BrokerService();
        broker.setBrokerName("old-" + ports[0]);
        // A shared factory would attach the AMQP ports of all brokers to the latest one.
        TransportFactory.registerTransportFactory("amqp", new AmqpTransportFactory());
        broker.setPlugins(plugins);
        broker.setPersistent(false);
        broker.setSchedulerSupport(true);
        broker.setUseJmx(false);
        broker.setUseShutdownHook(false);
        broker.setDataDirectoryFile(directory.toFile());
        broker.addConnector("amqp://127.0.0.1:" + ports[0] + "?transport.transformer=" + transformer);
        broker.addConnector("tcp://127.0.0.1:" + ports[1]);
        broker.start();
        String address = "tcp://127.0.0.1:" + ports[1] + "?jms.trustAllPackages=true";
        return new OldBroker(
                ports[0],
                ports[1],
                client(directory, "activemq-client|hawtbuf|jakarta.jms"),
                new ActiveMQConnectionFactory(address),
                new ActiveMQConnectionFactory(address + "&jms.useCompression=true"),
                queue -> broker.getDestination(new ActiveMQQueue(queue))
                        .getDestinationStatistics()
                        .getMessages()
                        .getCount(),
                broker::stop);
    }

    static OldBroker artemis(Path directory) throws Exception {
        return artemis(directory, false);
    }

    /** @param restricted whether it requires {@link #LOGIN}, and refuses management requests */
    static OldBroker artemis(Path directory, boolean restricted) throws Exception {
        int port = Ports.free(1)[0];
        String address = "tcp://127.0.0.1:" + port;
        ConfigurationImpl configuration = new ConfigurationImpl();
        configuration.setBrokerInstance(directory.toFile());
        configuration
                .setJournalType(JournalType.NIO) // large messages need the journal
                .setJournalDatasync(false)
                .addAddressSetting(FRAGILE + "#", new AddressSettings().setMaxDeliveryAttempts(1))
                .setSecurityEnabled(restricted)
                .setJMXManagementEnabled(false)
                .setMaxDiskUsage(-1)
                .addAddressSetting(
                        MISSING,
                        new AddressSettings().setAutoCreateQueues(false).setAutoCreateAddresses(false))
                .addAddressSetting(
                        GUARDED + "#",
                        new AddressSettings()
                                .setDeadLetterAddress(SimpleString.of("DLQ"))
                                .setAutoCreateDeadLetterResources(true))
                .addAddressSetting(DANGLING + "#", new AddressSettings().setDeadLetterAddress(SimpleString.of("void")))
                .addAcceptorConfiguration("all", address);
        ActiveMQServer server = ActiveMQServers.newActiveMQServer(configuration);
        server.setSecurityManager(new ActiveMQSecurityManager() {
            @Override
            public boolean validateUser(String user, String password) {
                return LOGIN.equals(user) && LOGIN.equals(password);
            }

            @Override
            public boolean validateUserAndRole(String user, String password, Set<Role> roles, CheckType check) {
                return validateUser(user, password) && check != CheckType.MANAGE;
            }
        });
        server.start();
        return new OldBroker(
                port,
                port,
                client(directory, "artemis|activemq-client|netty|commons|jakarta.jms"),
                ActiveMQJMSClient.createConnectionFactory(address, "old")
                        .setUser(LOGIN)
                        .setPassword(LOGIN),
                ActiveMQJMSClient.createConnectionFactory(address + "?compressLargeMessage=true", "compressing")
                        .setUser(LOGIN)
                        .setPassword(LOGIN),
                queue -> server.locateQueue(queue).getMessageCount(),
                server::stop);
    }

    /** Returns a directory with SLF4J, and the jars of the test whose names start with a pattern. */
    static Path client(Path directory, String names) throws IOException {
        Path lib = Files.createDirectories(directory.resolve("lib"));
        for (Path jar : ClientLibrary.testClassPath()) {
            if (jar.getFileName().toString().matches("(slf4j|" + names + ").*\\.jar")) {
                Files.copy(jar, lib.resolve(jar.getFileName()));
            }
        }
        return lib;
    }

    @Override
    public void close() throws Exception {
        server.close();
    }
}
