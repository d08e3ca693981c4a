package io.ngrid.felix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.node.NGridNodes;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.ServiceReference;

/** The container's node is node-1; the other nodes run in plain Java. */
@Tag("hosts")
class ClusterReadyIT {
    private static final String READY = "(objectClass=io.ngrid.api.ClusterReady)";
    private static final String NODE = "(objectClass=io.ngrid.api.NGridNode)";
    private static final String ORDERS = "(ngrid.queue=orders)";
    private static final String SERVED = "served";

    @TempDir
    Path directory;

    /** Node 1 runs in the container. The tests start and close the others with these settings. */
    private TestCluster nodes;

    /** The result of a write inside each registration of the service. */
    private final BlockingQueue<String> activations = new LinkedBlockingQueue<>();

    private Container container;
    private volatile boolean quorumExpected;

    @BeforeEach
    void start() throws Exception {
        nodes = new TestCluster(directory, 3, NGridNodes::start)
                .with(config -> config.electionTimeout(Timeouts.SHORT_ELECTION));
        container = new Container(directory.resolve("cache"));
        container.configure("io.ngrid.queue~orders", Map.of("name", "orders", "codec", "string"));
        container.reference(ORDERS);
        container.onRegistration(READY, () -> activations.add(quorumExpected ? write() : "too early"));
    }

    @AfterEach
    void stop() throws Exception {
        container.close();
    }

    @SuppressWarnings("unchecked")
    private String write() {
        try {
            ((Queue<String>) container.service(ORDERS)).add("from an activation");
            return SERVED;
        } catch (RuntimeException e) {
            return e.toString();
        }
    }

    private String[] peers(int count) {
        return nodes.addresses(IntStream.rangeClosed(1, count).toArray());
    }

    private void configureNode(int voters, Map<String, String> more) throws Exception {
        Map<String, String> settings = new HashMap<>(Map.of(
                "port",
                "" + nodes.config(1).port(),
                "peers",
                String.join(",", peers(voters)),
                "operation.timeout",
                "30s",
                "data.directory",
                directory.resolve("node-1").toString()));
        settings.putAll(more);
        container.configure("io.ngrid.node", settings);
    }

    /** Calls a getter of the container's node, whose API classes are not those of the test. */
    private String node(String getter) throws Exception {
        Class<?> api = container.bundle("io.ngrid.api").loadClass(NGridNode.class.getName());
        return String.valueOf(api.getMethod(getter).invoke(container.service(NODE)));
    }

    private void awaitNode(String getter, String value) {
        await(getter + " = " + value).atMost(Container.TIMEOUT).until(() -> node(getter), value::equals);
    }

    /** The thread that registers the queue has by then also decided on ClusterReady, at least once. */
    private void restartServices() throws Exception {
        container.bundle("io.ngrid.services").stop();
        container.bundle("io.ngrid.services").start();
        container.reference("(&" + ORDERS + "(ngrid.node=node-1))");
        container.configure("io.ngrid.queue~later", Map.of("name", "later"));
        container.reference("(ngrid.queue=later)");
    }

    @Test
    void isRegisteredFromFirstQuorumUntilServicesStop() throws Exception {
        configureNode(2, Map.of());
        awaitNode("state", "FORMING");
        assertThat(container.has(READY)).isFalse();
        NGridConfig second = nodes.builder(2).peers(peers(2)).build();

        quorumExpected = true;
        try (NGridNode node = NGridNodes.start(second)) {
            assertThat(activations.take()).isEqualTo(SERVED);
            assertThat(node.queue("orders", Codecs.string()).size()).isEqualTo(1);
        }
        quorumExpected = false;
        ServiceReference<?> ready = container.reference(READY);
        awaitNode("canServe", "false");
        configureNode(2, Map.of("operation.timeout", "31s"));
        container.reference("(ngrid.operation.timeout=31000)");
        for (String name :
                List.of("spi", "transport", "election", "replication", "nqueue-storage", "node", "management")) {
            container.update(container.bundle("io.ngrid." + name));
            container.reference(NODE);
            assertThat(container.reference(READY)).as(name).isSameAs(ready);
        }

        restartServices();
        assertThat(container.has(READY)).isFalse();
        quorumExpected = true;
        try (NGridNode node = NGridNodes.start(second)) {
            assertThat(activations.take()).isEqualTo(SERVED);
            assertThat(node.queue("orders", Codecs.string()).size()).isEqualTo(2);
        }
        assertThat(activations).isEmpty();
    }

    @Test
    void aLeaderWithoutAWriteQuorumIsNotEnough() throws Exception {
        quorumExpected = true;
        configureNode(3, Map.of("replication.quorum", "3"));
        NGridConfig third = nodes.builder(3).replicationQuorum(3).build();
        try (NGridNode second =
                NGridNodes.start(nodes.builder(2).replicationQuorum(3).build())) {
            try (NGridNode node = NGridNodes.start(third)) {
                assertThat(activations.take()).isEqualTo(SERVED);
                assertThat(node.queue("orders", Codecs.string()).size()).isEqualTo(1);
            }
            quorumExpected = false;
            await("a leader that cannot commit writes")
                    .atMost(Container.TIMEOUT)
                    .until(() -> node("leader").matches(".*node-[12].*")
                            && node("canServe").equals("false"));
            restartServices();
            assertThat(container.has(READY)).isFalse();

            quorumExpected = true;
            try (NGridNode node = NGridNodes.start(third)) {
                assertThat(activations.take()).isEqualTo(SERVED);
                assertThat(node.members()).isEqualTo(second.members());
            }
        }
    }

    @Test
    void aNewNodeThatJoinsAsALearnerCanServe() throws Exception {
        try (NGridNode voter =
                NGridNodes.start(nodes.builder(2).peers(peers(0)).insecure(true).build())) {
            Queue<String> orders = voter.queue("orders", Codecs.string());
            orders.add("before the learner");
            quorumExpected = true;
            configureNode(2, Map.of());
            assertThat(activations.take()).isEqualTo(SERVED);
            assertThat(orders).containsExactly("before the learner", "from an activation");
            assertThat(voter.members()).containsExactly(voter.id());
        }
    }
}
