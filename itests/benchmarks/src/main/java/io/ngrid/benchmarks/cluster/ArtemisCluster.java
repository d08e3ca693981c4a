package io.ngrid.benchmarks.cluster;

import static org.awaitility.Awaitility.await;

import io.ngrid.benchmarks.stores.ArtemisStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.activemq.artemis.core.config.ClusterConnectionConfiguration;
import org.apache.activemq.artemis.core.config.Configuration;
import org.apache.activemq.artemis.core.config.HAPolicyConfiguration;
import org.apache.activemq.artemis.core.config.ha.ReplicaPolicyConfiguration;
import org.apache.activemq.artemis.core.config.ha.ReplicatedPolicyConfiguration;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.artemis.core.server.JournalType;
import org.apache.activemq.artemis.core.server.impl.ActiveMQServerImpl;

/**
 * An ActiveMQ Artemis primary with one backup. A send is acknowledged once the primary has synced its journal and the
 * backup has received the message. The backup does not sync.
 */
public final class ArtemisCluster implements Cluster {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** Lets an AMQP producer always have 1,000 messages in flight. */
    private static final String CREDITS = "?amqpCredits=2000;amqpLowCredits=1000";

    private final ActiveMQServer primary;
    private final ActiveMQServer backup;
    private final ArtemisCaller caller;

    ArtemisCluster(Path directory, int[] ports) throws Exception {
        primary = startServer(true, directory.resolve("primary"), ports[0], ports[1]);
        backup = startServer(false, directory.resolve("backup"), ports[1], ports[0]);
        await("the backup to be in sync").atMost(TIMEOUT).until(primary::isReplicaSync);
        caller = new ArtemisCaller(url(ports[0]));
    }

    /** Starts one server of a pair. */
    public static ActiveMQServer startServer(boolean isPrimary, Path directory, int port, int otherPort)
            throws Exception {
        HAPolicyConfiguration policy =
                isPrimary ? new ReplicatedPolicyConfiguration() : new ReplicaPolicyConfiguration();
        ActiveMQServer server = new ActiveMQServerImpl(config(directory, port, otherPort, policy));
        server.start();
        return server;
    }

    private static String url(int port) {
        return "tcp://127.0.0.1:" + port;
    }

    private static Configuration config(Path directory, int port, int other, HAPolicyConfiguration policy)
            throws Exception {
        return new ConfigurationImpl()
                .setSecurityEnabled(false)
                .setJMXManagementEnabled(false)
                .setMaxDiskUsage(-1) // by default, it blocks producers once the disk is 90% full
                .setBindingsDirectory(directory.resolve("bindings").toString())
                .setJournalDirectory(directory.resolve("journal").toString())
                .setPagingDirectory(directory.resolve("paging").toString())
                .setLargeMessagesDirectory(directory.resolve("large").toString())
                .setJournalType(ArtemisStore.asynchronous() ? JournalType.ASYNCIO : JournalType.NIO)
                .setJournalBufferTimeout_AIO(ArtemisStore.TIMEOUT_NANOS)
                .setJournalBufferTimeout_NIO(ArtemisStore.TIMEOUT_NANOS)
                .addAcceptorConfiguration("network", url(port) + CREDITS)
                .addConnectorConfiguration("self", url(port))
                .addConnectorConfiguration("other", url(other))
                .addClusterConfiguration(new ClusterConnectionConfiguration()
                        .setName("pair")
                        .setConnectorName("self")
                        .setStaticConnectors(List.of("other")))
                .setHAPolicyConfiguration(policy);
    }

    @Override
    public Client follower() {
        return caller;
    }

    @Override
    public String healthProblem() {
        return primary.isReplicaSync() ? "" : "the backup has lost the primary";
    }

    @Override
    public void close() throws Exception {
        caller.close();
        backup.stop();
        primary.stop();
    }
}
