package io.ngrid.management.jmx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.NGridNode;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.management.ClusterMXBean;
import io.ngrid.management.QueueMXBean;
import io.ngrid.management.TopicMXBean;
import io.ngrid.management.service.ManagementService;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.util.List;
import javax.management.JMException;
import javax.management.JMX;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The MBeans of a real node with a topic, through an MBean server. */
class TopicBeansTest {
    private final MBeanServer server = MBeanServerFactory.newMBeanServer();

    private <T> T proxy(String type, String name, Class<T> bean) throws JMException {
        return JMX.newMXBeanProxy(
                server, new ObjectName("io.ngrid:node=n,type=" + type + (name.isEmpty() ? "" : ",name=" + name)), bean);
    }

    private List<String> registered() throws JMException {
        return server.queryNames(new ObjectName("io.ngrid:name=*,*"), null).stream()
                .map(name -> name.getKeyProperty("type") + " " + name.getKeyProperty("name"))
                .toList();
    }

    @Test
    void topicsAndDurableSubscriptionsHaveBeansAndTemporaryQueuesDoNot(@TempDir Path directory) throws JMException {
        ServerRegistry registry = new ServerRegistry(MBeanServerFactory.newMBeanServer());
        registry.add(server);
        try (NGridNode node = NGridNodes.start(Timeouts.config()
                        .nodeId("n")
                        .port(Ports.free(1)[0])
                        .dataDirectory(directory)
                        .build());
                ManagementService service = new ManagementService((NodeAdmin) node);
                NodeBeans beans = new NodeBeans(service, registry, registry)) {
            await().atMost(Timeouts.HANG).until(node::canServe);
            Runnable refresh = () -> {
                service.monitoring().statusNow();
                beans.refresh();
            };
            refresh.run();
            ClusterMXBean cluster = proxy("Cluster", "", ClusterMXBean.class);
            TopicMXBean topic = proxy("Topic", "orders", TopicMXBean.class);
            QueueMXBean queue = proxy("Queue", "orders.eu", QueueMXBean.class);
            cluster.createTopic("orders", "");
            refresh.run();
            topic.subscribe("eu", "filter=\\<html\\>=eu; capacity=1");
            TemporaryQueue<String> temporary =
                    node.topic("orders", Codecs.string()).subscribeTemporarily(HeaderFilter.ALL, 1_000);
            String name = temporary.queue().name();
            assertThat(topic.publishText("first", "header.<html>=eu; priority=7; ttl=3h"))
                    .isEqualTo("published");
            refresh.run();

            assertThat(registered())
                    .containsExactlyInAnyOrder("Topic orders", "Queue orders.eu", "Queue orders.eu.dlq");
            assertThat(topic.getPublished()).isEqualTo(1);
            assertThat(topic.getFullSubscriptions())
                    .isEqualTo(topic.getDurableSubscriptions())
                    .containsExactly("orders.eu");
            assertThat(topic.getTemporarySubscriptionCount()).isEqualTo(1);
            assertThat(cluster.getTopics())
                    .singleElement()
                    .asString()
                    .startsWith("orders: FULL: orders.eu; 1 published");
            assertThat(queue.getTopic()).isEqualTo("orders");
            assertThat(queue.getFilter()).isEqualTo("\\<html\\>=eu");
            assertThat(queue.readElement(1).priority()).isEqualTo(7);
            assertThat(queue.showElement(1)).contains("priority: 7", "time to live: 3 h");
            assertThat(queue.offerTextWith("second", "priority=1")).isEqualTo("FULL");

            assertThat(cluster.getTemporaryQueues())
                    .singleElement()
                    .asString()
                    .startsWith(name + ": 1 ready; lease ends in")
                    .endsWith("topic orders");
            assertThat(cluster.showTemporaryQueue(name, 0)).contains("content: first");
            assertThatThrownBy(() -> cluster.deleteTemporaryQueue("orders.eu"))
                    .isInstanceOf(IllegalArgumentException.class);
            cluster.deleteTemporaryQueue(name);
            refresh.run();
            assertThat(cluster.getTemporaryQueues()).isEmpty();

            topic.delete(true);
            refresh.run();
            assertThat(registered()).isEmpty();
        }
    }
}
