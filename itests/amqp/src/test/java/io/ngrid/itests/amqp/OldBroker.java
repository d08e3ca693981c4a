package io.ngrid.itests.amqp;

import io.ngrid.testkit.Ports;
import jakarta.jms.ConnectionFactory;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.artemis.api.jms.ActiveMQJMSClient;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.artemis.core.server.ActiveMQServers;
import org.apache.activemq.broker.BrokerService;
import org.apache.activemq.command.ActiveMQQueue;

/**
 * An embedded broker with an AMQP port.
 *
 * @param factory the broker's own client, with its own protocol
 * @param size the broker's count of the messages in the queue
 */
record OldBroker(int amqpPort, ConnectionFactory factory, Callable<Long> size, AutoCloseable server)
        implements AutoCloseable {

    static OldBroker activeMq(Path directory, String queue) throws Exception {
        int[] ports = Ports.free(2);
        BrokerService broker = new BrokerService();
        broker.setPersistent(false);
        broker.setUseJmx(false);
        broker.setUseShutdownHook(false);
        broker.setDataDirectoryFile(directory.toFile());
        broker.addConnector("amqp://127.0.0.1:" + ports[0]);
        broker.addConnector("tcp://127.0.0.1:" + ports[1]);
        broker.start();
        return new OldBroker(
                ports[0],
                new ActiveMQConnectionFactory("tcp://127.0.0.1:" + ports[1]),
                () -> broker.getDestination(new ActiveMQQueue(queue))
                        .getDestinationStatistics()
                        .getMessages()
                        .getCount(),
                broker::stop);
    }

    static OldBroker artemis(Path directory, String queue) throws Exception {
        int port = Ports.free(1)[0];
        String address = "tcp://127.0.0.1:" + port;
        ConfigurationImpl configuration = new ConfigurationImpl();
        configuration.setBrokerInstance(directory.toFile());
        configuration
                .setPersistenceEnabled(false)
                .setSecurityEnabled(false)
                .setJMXManagementEnabled(false)
                .setMaxDiskUsage(-1)
                .addAcceptorConfiguration("all", address);
        ActiveMQServer server = ActiveMQServers.newActiveMQServer(configuration);
        server.start();
        return new OldBroker(
                port,
                ActiveMQJMSClient.createConnectionFactory(address, "old"),
                () -> server.locateQueue(queue).getMessageCount(),
                server::stop);
    }

    @Override
    public void close() throws Exception {
        server.close();
    }
}
