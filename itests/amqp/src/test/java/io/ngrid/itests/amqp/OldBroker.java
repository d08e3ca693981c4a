package io.ngrid.itests.amqp;

import io.ngrid.testkit.Ports;
import jakarta.jms.ConnectionFactory;
import java.nio.file.Path;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.artemis.api.jms.ActiveMQJMSClient;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.artemis.core.server.ActiveMQServers;
import org.apache.activemq.artemis.core.settings.impl.AddressSettings;
import org.apache.activemq.broker.BrokerService;
import org.apache.activemq.command.ActiveMQQueue;

/**
 * An embedded broker with an AMQP port.
 *
 * @param factory the broker's own client, with its own protocol
 */
record OldBroker(int amqpPort, ConnectionFactory factory, Sizes sizes, AutoCloseable server) implements AutoCloseable {

    /** A queue that Artemis does not create for a client. */
    static final String MISSING = "missing";

    interface Sizes {
        /** The broker's count of the messages in a queue. */
        long of(String queue) throws Exception;
    }

    static OldBroker activeMq(Path directory) throws Exception {
        int[] ports = Ports.free(2);
        BrokerService broker = new BrokerService();
        broker.setPersistent(false);
        broker.setSchedulerSupport(true);
        broker.setUseJmx(false);
        broker.setUseShutdownHook(false);
        broker.setDataDirectoryFile(directory.toFile());
        broker.addConnector("amqp://127.0.0.1:" + ports[0]);
        broker.addConnector("tcp://127.0.0.1:" + ports[1]);
        broker.start();
        return new OldBroker(
                ports[0],
                new ActiveMQConnectionFactory("tcp://127.0.0.1:" + ports[1]),
                queue -> broker.getDestination(new ActiveMQQueue(queue))
                        .getDestinationStatistics()
                        .getMessages()
                        .getCount(),
                broker::stop);
    }

    static OldBroker artemis(Path directory) throws Exception {
        int port = Ports.free(1)[0];
        String address = "tcp://127.0.0.1:" + port;
        ConfigurationImpl configuration = new ConfigurationImpl();
        configuration.setBrokerInstance(directory.toFile());
        configuration
                .setPersistenceEnabled(false)
                .setSecurityEnabled(false)
                .setJMXManagementEnabled(false)
                .setMaxDiskUsage(-1)
                .addAddressSetting(
                        MISSING,
                        new AddressSettings().setAutoCreateQueues(false).setAutoCreateAddresses(false))
                .addAcceptorConfiguration("all", address);
        ActiveMQServer server = ActiveMQServers.newActiveMQServer(configuration);
        server.start();
        return new OldBroker(
                port,
                ActiveMQJMSClient.createConnectionFactory(address, "old"),
                queue -> server.locateQueue(queue).getMessageCount(),
                server::stop);
    }

    @Override
    public void close() throws Exception {
        server.close();
    }
}
