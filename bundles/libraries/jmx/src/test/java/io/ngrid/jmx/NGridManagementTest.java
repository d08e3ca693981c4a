package io.ngrid.jmx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.Authenticator;
import io.ngrid.amqp.server.AmqpServers;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeClosedException;
import io.ngrid.management.NodeMXBean;
import io.ngrid.management.QueueMXBean;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.testing.TestNode;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import javax.management.JMException;
import javax.management.JMX;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NGridManagementTest {
    private static final MBeanServer PLATFORM = ManagementFactory.getPlatformMBeanServer();

    @TempDir
    Path directory;

    private NGridNode start(String id, String data) {
        return NGridNodes.start(NGridConfig.builder()
                .nodeId(id)
                .port(0)
                .dataDirectory(directory.resolve(data))
                .build());
    }

    private static Set<ObjectName> beansOf(MBeanServer server, String node) throws JMException {
        return server.queryNames(new ObjectName("io.ngrid:node=" + node + ",*"), null);
    }

    private static QueueMXBean queue(MBeanServer server, String node, String name) throws JMException {
        ObjectName bean = new ObjectName("io.ngrid:type=Queue,node=" + node + ",name=" + name);
        await().atMost(Timeouts.HANG).until(() -> server.isRegistered(bean));
        return JMX.newMXBeanProxy(server, bean, QueueMXBean.class);
    }

    @Test
    void nodeRegistersNothingByItself() throws JMException {
        try (NGridNode node = start("plain", "a")) {
            node.queue("orders", Codecs.string()).add("order-1");

            assertThat(beansOf(PLATFORM, "plain")).isEmpty();
        }
    }

    @Test
    void deadLetterIsRetriedThroughJmxAndAudited() throws JMException {
        try (NGridNode node = start("retrying", "a")) {
            NGridManagement management = NGridManagement.start(node);
            DistributedQueue<String> orders = node.queue("orders", Codecs.string());
            orders.add("order-1");
            orders.receive(Timeouts.HANG, Duration.ofMinutes(1)).orElseThrow().reject("no stock");
            await().atMost(Timeouts.HANG)
                    .untilAsserted(() -> assertThat(management.metrics()).contains("code=\"dead-letters\""));

            assertThat(queue(PLATFORM, "retrying", "orders").retryElement(1)).isEqualTo("requeued");

            assertThat(orders.poll()).isEqualTo("order-1");
            await().atMost(Timeouts.HANG)
                    .untilAsserted(() ->
                            assertThat(((NodeAdmin) node).events().toString()).contains("(unauthenticated)"));
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void aVoterMayStopOnlyWhileBothOthersRun() throws JMException {
        try (TestCluster cluster =
                new TestCluster(directory, 3, NGridNodes::start).start().awaitReady()) {
            MBeanServer server = MBeanServerFactory.newMBeanServer();
            var _ = NGridManagement.start(cluster.node(2), server);
            NodeMXBean node =
                    JMX.newMXBeanProxy(server, new ObjectName("io.ngrid:type=Node,node=node-2"), NodeMXBean.class);
            await().atMost(Timeouts.HANG)
                    .ignoreException(IllegalStateException.class)
                    .until(() -> node.checkMayStop().equals("the cluster does not need this node"));

            cluster.stop(1);

            await().atMost(Timeouts.HANG)
                    .untilAsserted(() -> assertThatThrownBy(node::checkMayStop)
                            .isInstanceOf(IllegalStateException.class)
                            .hasMessage("this node may not stop now: writes need 2 of 3 voters, and 1 would remain:"
                                    + " node-1 is unreachable"));
        }
    }

    @Test
    void closingOneOfSeveralNodesUnregistersOnlyItsBeans() throws JMException {
        try (NGridNode other = start("staying", "b")) {
            var _ = NGridManagement.start(other);
            NGridManagement management;
            try (NGridNode node = start("leaving", "a")) {
                management = NGridManagement.start(node);
                node.queue("orders", Codecs.string()).add("order-1");
                queue(PLATFORM, "leaving", "orders");
            }

            assertThat(beansOf(PLATFORM, "leaving")).isEmpty();
            assertThat(beansOf(PLATFORM, "staying")).hasSize(2);
            assertThat(management.metrics()).contains("ngrid_node_running 0.0");
            await().atMost(Timeouts.HANG)
                    .untilAsserted(() -> assertThat(Thread.getAllStackTraces().keySet())
                            .noneMatch(thread -> thread.getName().contains("leaving")));
            try (NGridNode again = start("leaving", "a")) {
                assertThat(NGridManagement.start(again).metrics()).contains("ngrid_node_running 1.0");
            }
        }
    }

    @Test
    void managementCanBeClosedAndStartedAgain() throws JMException {
        try (NGridNode node = start("again", "a")) {
            NGridManagement first = NGridManagement.start(node);
            first.close();
            assertThat(beansOf(PLATFORM, "again")).isEmpty();

            var _ = NGridManagement.start(node);
            first.close();

            assertThat(beansOf(PLATFORM, "again")).hasSize(2);
        }
        assertThat(beansOf(PLATFORM, "again")).isEmpty();
    }

    @Test
    void secondManagementOfANodeOrNameIsRefusedWithoutHarm() throws JMException {
        MBeanServer own = MBeanServerFactory.newMBeanServer();
        try (NGridNode node = start("twin", "a")) {
            var _ = NGridManagement.start(node);
            try (NGridNode twin = start("twin", "b")) {
                assertThatThrownBy(() -> NGridManagement.start(node, own))
                        .isInstanceOf(ConfigurationException.class)
                        .hasMessageContaining("managed already");
                assertThatThrownBy(() -> NGridManagement.start(twin))
                        .isInstanceOf(ConfigurationException.class)
                        .hasMessageContaining("different MBean servers");

                var _ = NGridManagement.start(twin, own);
                assertThat(beansOf(own, "twin")).hasSize(2);
            }

            assertThat(beansOf(own, "twin")).isEmpty();
            assertThat(beansOf(PLATFORM, "twin")).hasSize(2);
        }
    }

    @Test
    void closedNodeIsRefused() throws JMException {
        NGridNode node = start("closed", "a");
        node.close();

        assertThatThrownBy(() -> NGridManagement.start(node)).isInstanceOf(NodeClosedException.class);
        assertThat(beansOf(PLATFORM, "closed")).isEmpty();
    }

    @Test
    void amqpServerAppearsAndDisappears() throws JMException {
        ObjectName gateways = new ObjectName("io.ngrid:type=Gateway,node=serving,*");
        AmqpConfig config = AmqpConfig.builder()
                .port(0)
                .authenticator(Authenticator.of("shop", "secret", "admin"))
                .build();
        try (NGridNode node = start("serving", "a");
                AmqpServer server = AmqpServers.start(node, config)) {
            NGridManagement management = NGridManagement.start(node);

            management.addServer(server);
            await().atMost(Timeouts.HANG)
                    .until(() -> PLATFORM.queryNames(gateways, null).size() == 1);
            management.removeServer(server);
            await().atMost(Timeouts.HANG)
                    .until(() -> PLATFORM.queryNames(gateways, null).isEmpty());
        }
    }

    @Test
    void nodeOfATestIsAViewAndCanBeManagedAcrossARestart() throws JMException {
        MBeanServer own = MBeanServerFactory.newMBeanServer();
        try (TestNode test = TestNode.start();
                NGridManagement management = NGridManagement.start(test.node(), own)) {
            test.queue("orders", Codecs.string()).add("order-1");
            NodeAdmin view = (NodeAdmin) test.node();

            test.restart();

            assertThat(view.statusNow().queue("orders").orElseThrow().size()).isOne();
            QueueMXBean orders = queue(own, view.status().node().value(), "orders");
            await().atMost(Timeouts.HANG).until(() -> orders.getReady() == 1);
            assertThat(management.metrics()).contains("ngrid_has_leader 1.0");
        }
    }
}
